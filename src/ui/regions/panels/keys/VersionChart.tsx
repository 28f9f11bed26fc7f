/** Version history chart: a ribbon per key with a bar per version, above a ruler that selects the revision to show. */
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { keyRibbon, type PastLease, type PastStore } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { PHONE, useMedia } from '../../../core/hooks.ts';
import { textWidth } from '../../log/cellText.ts';
import { useRevisionEntries } from '../shared/revisionHooks.ts';
import styles from './Keys.module.css';
import { KeyVersionsRow, moveBarFocus } from './KeyVersionsRow.tsx';
import { RevisionRuler } from './RevisionRuler.tsx';
import { revisionScale, slotAt } from './revisionScale.ts';

/** Heights of a row, px. */
const ROW = 44;
const ROW_SHORT = 34;
const ROW_TOUCH = 52;
/** Rows rendered beyond the visible ones. */
const OVERSCAN = 3;
interface VersionChartProps {
  readonly store: PastStore;
  /** Leases that keys may be attached to. */
  readonly leases: readonly PastLease[];
  /** Oldest revision at which the store can be shown. */
  readonly oldest: number;
  /** The selected revision. */
  readonly revision: number;
  readonly followed: string;
  readonly onRevision: (revision: number) => void;
}

export function VersionChart({ store, leases, oldest, revision, followed, onRevision }: VersionChartProps) {
  const messages = useMessages().panels.keys;
  const phone = useMedia(PHONE);
  const rows = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState({ width: 412, height: 176 });
  const [scrolled, setScrolled] = useState(0);
  const [first, setFirst] = useState<number | undefined>(undefined);
  const short = useMedia('(max-height: 759px)');
  const row = phone ? ROW_TOUCH : short ? ROW_SHORT : ROW;

  useLayoutEffect(() => {
    const element = rows.current;
    if (element === null) return;
    const measure = () => setSize({ width: element.clientWidth, height: element.clientHeight });
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);

  const keyChars = useMemo(() => Math.max(0, ...store.keys.map(({ key }) => textWidth([...key.slice(0, 100)]))), [store.keys]);
  const scale = revisionScale({ width: size.width, keyChars }, oldestShown(store), store.revision, first, revision);
  const from = Math.max(0, Math.floor(scrolled / row) - OVERSCAN);
  const to = Math.min(store.keys.length, Math.ceil((scrolled + size.height) / row) + OVERSCAN);
  const ribbons = store.keys.slice(from, to).map((key) => keyRibbon(key, store, scale.first, scale.last));
  const origins = useRevisionEntries(ribbons.flatMap((ribbon) => ribbon.bars.map((bar) => bar.from)));

  // Scrolls the followed key into view only when it changes, so that the user's own scrolling is not undone.
  const at = store.keys.findIndex((key) => key.key === followed);
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs only when the followed key changes or appears
  useLayoutEffect(() => {
    const element = rows.current;
    if (element === null || at < 0) return;
    const top = at * row;
    if (top < element.scrollTop) element.scrollTop = top;
    else if (top + row > element.scrollTop + element.clientHeight) element.scrollTop = top + row - element.clientHeight;
  }, [followed, at >= 0]);

  const compactedAt = slotAt(scale, store.compactRevision);
  const isCompacted = store.compactRevision > 1 && store.compactRevision >= scale.first;
  const handleAt = slotAt(scale, revision) + scale.slot / 2;
  const lines = (
    <>
      {isCompacted && <i className={styles.compaction} style={{ left: compactedAt }} />}
      <i className={styles.handleLine} style={{ left: handleAt }} />
    </>
  );
  return (
    <div
      className={styles.ribbons}
      data-many={ribbons.length >= 3 || undefined}
      data-rows={phone ? 'touch' : short ? 'short' : undefined}
    >
      <p className={styles.above}>
        {isCompacted && (
          <b className={styles.compactedText} data-compacted={store.compactRevision} style={textBeside(compactedAt, size.width)}>
            {messages.compacted(store.compactRevision)}
          </b>
        )}
        {!isCompacted && <span className={styles.hueNote}>{messages.colourLegend}</span>}
      </p>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: handles the wheel, and arrow keys for the buttons inside */}
      <div
        ref={rows}
        className={styles.rows}
        data-arrows="own"
        onScroll={(event) => setScrolled(event.currentTarget.scrollTop)}
        onWheel={(event) => {
          const delta = event.shiftKey ? event.deltaY : event.deltaX;
          if (Math.abs(delta) > 2) setFirst(Math.max(oldestShown(store), scale.first + Math.sign(delta)));
        }}
        onKeyDown={moveBarFocus}
      >
        <div className={styles.sheet} style={{ height: store.keys.length * row }}>
          {isCompacted && <i className={styles.hatch} style={{ left: scale.left, width: Math.max(0, compactedAt - scale.left) }} />}
          <ul aria-label={messages.versionHistory}>
            {ribbons.map((ribbon, i) => (
              <KeyVersionsRow
                key={ribbon.key}
                ribbon={ribbon}
                top={(from + i) * row}
                scale={scale}
                origins={origins}
                leases={leases}
                isFollowed={ribbon.key === followed}
              />
            ))}
          </ul>
          {lines}
        </div>
      </div>
      <RevisionRuler
        scale={scale}
        revision={revision}
        oldest={oldest}
        newest={store.revision}
        at={handleAt}
        onRevision={(next) => {
          setFirst(undefined);
          if (next < scale.first || next > scale.last || first !== undefined) setFirst(Math.min(scale.first, next));
          onRevision(next);
        }}
      >
        {isCompacted && <i className={styles.compaction} style={{ left: compactedAt }} />}
      </RevisionRuler>
    </div>
  );
}

/** The ruler's first revision: that of the oldest listed version, or the compaction revision if that is older. */
function oldestShown(store: PastStore): number {
  let oldest = store.revision;
  for (const { versions } of store.keys) oldest = Math.min(oldest, versions[0]?.modRevision ?? oldest);
  return Math.max(1, Math.min(oldest, store.compactRevision > 0 ? store.compactRevision : oldest));
}

/** Places a text on the side of a vertical line that has more space. */
function textBeside(at: number, width: number): React.CSSProperties {
  return at > width / 2 ? { right: width - at + 6 } : { left: at + 6 };
}
