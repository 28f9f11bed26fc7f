/** Version history chart: a ribbon per key with a bar per version, above a ruler that selects the revision to show. */
import { type KeyboardEvent, type PointerEvent, useLayoutEffect, useRef, useState } from 'react';
import {
  type KeyRibbon,
  keyRibbon,
  type PastLease,
  type PastStore,
  type RevisionOrigin,
  type RibbonBar,
} from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { PHONE, useMedia } from '../../../core/hooks.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import { keyTail } from '../../log/layout.ts';
import { LeaseRing } from '../leases/LeaseRing.tsx';
import styles from './Keys.module.css';
import { useRevisionEntries, useRevisionHighlight } from './revisionHooks.ts';
import { type RevisionScale, revisionAt, revisionScale, rulerTicks, slotAt } from './revisionScale.ts';

/** Width of the key column and heights of a row, px. */
const LABEL = 72;
const ROW = 44;
const ROW_SHORT = 34;
const ROW_TOUCH = 52;
/** Rows rendered beyond the visible ones. */
const OVERSCAN = 3;
/** Minimum width of a bar for each of its texts, px. */
const MIN_VALUE_WIDTH = 30;
const MIN_VERSION_WIDTH = 30;
const MIN_TERM_WIDTH = 84;
const MIN_DELETED_WIDTH = 62;
/** Space needed for the texts before and after the handle, px. The text before it may also use the key column. */
const SPACE_BEFORE = 66;
const SPACE_AFTER = 80;
/** A bar's padding and the width of one character, px. */
const BAR_PADDING = 13;
const CHARACTER = 7.3;
/** Size of the lease ring at the end of a ribbon, and the minimum width of a bar that shows one, px. */
const LEASE_RING = 24;
const MIN_RING_WIDTH = 72;
/** Maximum number of characters shown of a key. */
const KEY_TEXT = 9;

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
  const [size, setSize] = useState({ width: 340, height: 176 });
  const [scrolled, setScrolled] = useState(0);
  const [first, setFirst] = useState<number | undefined>(undefined);
  const short = useMedia('(max-height: 759px)');
  const row = phone ? ROW_TOUCH : short ? ROW_SHORT : ROW;

  useLayoutEffect(() => {
    const element = rows.current;
    if (element === null) return;
    const measure = () => setSize({ width: element.clientWidth - LABEL, height: element.clientHeight });
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);

  const scale = revisionScale(size.width, oldestShown(store), store.revision, first, revision);
  const from = Math.max(0, Math.floor(scrolled / row) - OVERSCAN);
  const to = Math.min(store.keys.length, Math.ceil((scrolled + size.height) / row) + OVERSCAN);
  const ribbons = store.keys.slice(from, to).map((key) => keyRibbon(key, store, scale.first, scale.last));
  const made = useRevisionEntries(ribbons.flatMap((ribbon) => ribbon.bars.map((bar) => bar.from)));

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
      {isCompacted && <i className={styles.compaction} style={{ left: LABEL + compactedAt }} />}
      <i className={styles.handleLine} style={{ left: LABEL + handleAt }} />
    </>
  );
  return (
    <div className={styles.ribbons} data-rows={phone ? 'touch' : short ? 'short' : undefined}>
      <p className={styles.above}>
        {isCompacted && (
          <b
            className={styles.compactedText}
            data-compacted={store.compactRevision}
            style={textBeside(LABEL + compactedAt, size.width + LABEL)}
          >
            {messages.compacted(store.compactRevision)}
          </b>
        )}
        {!isCompacted && <span className={styles.hueNote}>{messages.hue}</span>}
      </p>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: handles the wheel, and arrow keys for the buttons inside */}
      <div
        ref={rows}
        className={styles.rows}
        data-arrows="own"
        onScroll={(event) => setScrolled(event.currentTarget.scrollTop)}
        onWheel={(event) => {
          const by = event.shiftKey ? event.deltaY : event.deltaX;
          if (Math.abs(by) > 2) setFirst(Math.max(oldestShown(store), scale.first + Math.sign(by)));
        }}
        onKeyDown={moveFocus}
      >
        <div className={styles.sheet} style={{ height: store.keys.length * row }}>
          {isCompacted && <i className={styles.hatch} style={{ left: LABEL, width: Math.max(0, compactedAt) }} />}
          <ul aria-label={messages.ribbons}>
            {ribbons.map((ribbon, i) => (
              <Ribbon
                key={ribbon.key}
                ribbon={ribbon}
                top={(from + i) * row}
                scale={scale}
                made={made}
                leases={leases}
                isFollowed={ribbon.key === followed}
              />
            ))}
          </ul>
          {lines}
        </div>
      </div>
      <Ruler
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
        {isCompacted && <i className={styles.compaction} style={{ left: LABEL + compactedAt }} />}
      </Ruler>
    </div>
  );
}

interface RibbonProps {
  readonly ribbon: KeyRibbon;
  readonly top: number;
  readonly scale: RevisionScale;
  readonly made: ReadonlyMap<number, RevisionOrigin>;
  readonly leases: readonly PastLease[];
  readonly isFollowed: boolean;
}

function Ribbon({ ribbon, top, scale, made, leases, isFollowed }: RibbonProps) {
  const messages = useMessages().panels.keys;
  const { pageState } = useApp();
  const highlightOf = useRevisionHighlight();
  const current = ribbon.bars.at(-1);
  const leaseId = current?.isCurrent === true && current.kind === 'value' ? current.version.lease : '';
  const isAtEnd = current !== undefined && current.to === scale.last + 1;
  const fitsRing = isAtEnd && slotAt(scale, current.to) - slotAt(scale, Math.max(current.from, scale.first)) >= MIN_RING_WIDTH;
  const lease = fitsRing ? leases.find((each) => each.id === leaseId) : undefined;
  return (
    <li
      className={styles.ribbon}
      aria-label={messages.ribbon(ribbon.key)}
      style={{ top }}
      data-key={ribbon.key}
      data-followed={isFollowed || undefined}
    >
      <button
        type="button"
        className={styles.label}
        tabIndex={-1}
        title={messages.follow(ribbon.key)}
        onClick={() => pageState.getState().followKey(ribbon.key)}
      >
        {keyTail(ribbon.key, KEY_TEXT)}
      </button>
      {ribbon.bars.map((bar) => (
        <Bar
          key={bar.from}
          bar={bar}
          ribbonKey={ribbon.key}
          scale={scale}
          made={made.get(bar.from)}
          lit={highlightOf(bar.from)}
          reserved={lease !== undefined && bar.isCurrent ? LEASE_RING + 6 : 0}
        />
      ))}
      {lease !== undefined && (
        <span className={styles.lease} style={{ left: LABEL + slotAt(scale, scale.last + 1) - LEASE_RING - 6 }}>
          <LeaseRing lease={lease} size={LEASE_RING} />
        </span>
      )}
    </li>
  );
}

interface BarProps {
  readonly bar: RibbonBar;
  readonly ribbonKey: string;
  readonly scale: RevisionScale;
  readonly made: RevisionOrigin | undefined;
  readonly lit: 'selected' | 'lit' | undefined;
  /** Width at its end that is kept free of text, px. */
  readonly reserved: number;
}

function Bar({ bar, ribbonKey, scale, made, lit, reserved }: BarProps) {
  const messages = useMessages().panels.keys;
  const { selection } = useApp();
  const begins = bar.from >= scale.first;
  const left = slotAt(scale, Math.max(bar.from, scale.first));
  const right = slotAt(scale, Math.min(bar.to, scale.last + 1));
  const width = Math.max(4, right - left - 2);
  const term = made?.term ?? 0;
  const { value, version } = bar.version;
  const target = { type: 'revision' as const, revision: bar.from };
  const label =
    bar.kind === 'deleted'
      ? messages.deletion(ribbonKey, bar.from, term)
      : messages.value(ribbonKey, value, version, bar.from, term);
  return (
    <button
      type="button"
      className={styles.bar}
      data-bar
      data-kind={bar.kind}
      data-revision={bar.from}
      data-hue={termHue(term)}
      data-term={term === 0 ? undefined : term}
      data-begins={begins || undefined}
      data-lit={lit}
      aria-label={label}
      aria-pressed={lit === 'selected'}
      title={label}
      style={{ left: LABEL + left, width }}
      onClick={() => {
        const { select } = selection.getState();
        select(lit === 'selected' ? undefined : target);
      }}
      onPointerEnter={() => selection.getState().hover(target)}
      onPointerLeave={() => selection.getState().hover(undefined)}
      onFocus={(event) => {
        if (event.currentTarget.matches(':focus-visible')) selection.getState().hover(target);
      }}
      onBlur={() => selection.getState().hover(undefined)}
    >
      {bar.kind === 'deleted' ? (
        width >= MIN_DELETED_WIDTH && <span className={styles.deleted}>{messages.deleted}</span>
      ) : (
        <>
          {width >= MIN_VALUE_WIDTH && <b className={styles.value}>{valueHead(value, width - BAR_PADDING - reserved)}</b>}
          {width >= MIN_VERSION_WIDTH && (
            <span className={styles.version}>
              {width - reserved >= MIN_TERM_WIDTH ? messages.version(version, term) : messages.versionShort(version)}
            </span>
          )}
        </>
      )}
    </button>
  );
}

interface RulerProps {
  readonly scale: RevisionScale;
  readonly revision: number;
  readonly oldest: number;
  readonly newest: number;
  /** The handle's x within the plot, px. */
  readonly at: number;
  readonly onRevision: (revision: number) => void;
  readonly children: React.ReactNode;
}

function Ruler({ scale, revision, oldest, newest, at, onRevision, children }: RulerProps) {
  const messages = useMessages().panels.keys;
  const track = useRef<HTMLDivElement>(null);
  const width = slotAt(scale, scale.last + 1);

  const move = (event: PointerEvent) => {
    const box = track.current?.getBoundingClientRect();
    if (box !== undefined) onRevision(Math.max(oldest, Math.min(newest, revisionAt(scale, event.clientX - box.left - LABEL))));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const next = {
      ArrowLeft: revision - 1,
      ArrowDown: revision - 1,
      ArrowRight: revision + 1,
      ArrowUp: revision + 1,
      PageUp: revision + 10,
      PageDown: revision - 10,
      Home: oldest,
      End: newest,
    }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    onRevision(Math.max(oldest, Math.min(newest, next)));
  };
  const isNewest = revision === newest;
  return (
    <div
      ref={track}
      className={styles.ruler}
      role="slider"
      tabIndex={0}
      data-arrows="own"
      aria-label={messages.ruler}
      aria-valuemin={oldest}
      aria-valuemax={newest}
      aria-valuenow={revision}
      aria-valuetext={messages.rulerValue(revision, newest)}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        move(event);
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) move(event);
      }}
      onKeyDown={onKeyDown}
    >
      <span className={styles.rulerName}>{messages.revision}</span>
      <i className={styles.axis} style={{ left: LABEL, width }} />
      {rulerTicks(scale)
        .filter((tick) => Math.abs(tick - revision) * scale.slot >= 4) /* the handle shows its own number */
        .map((tick) => (
          <span key={tick} className={styles.mark} style={{ left: LABEL + slotAt(scale, tick) + scale.slot / 2 }}>
            {tick}
          </span>
        ))}
      {children}
      <i className={styles.handleLine} style={{ left: LABEL + at }} />
      <span className={styles.handle} style={{ left: LABEL + at }}>
        {revision}
      </span>
      {(isNewest || at > SPACE_BEFORE) && (
        <span className={styles.handleText} data-side="before" style={{ left: LABEL + at }}>
          {isNewest ? messages.drag : messages.asItWas}
        </span>
      )}
      {!isNewest && width - at > SPACE_AFTER && (
        <span className={styles.handleText} data-side="after" style={{ left: LABEL + at }}>
          {messages.ofNewest(newest)}
        </span>
      )}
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

/** Arrow keys move the focus between the bars of a key, and to the keys above and below. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const from = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-bar]') : null;
  if (from === null) return;
  const ribbon = from.closest('[data-key]');
  const bars = [...(ribbon?.querySelectorAll<HTMLElement>('[data-bar]') ?? [])];
  const inRow = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  const across = { ArrowUp: 'previousElementSibling', ArrowDown: 'nextElementSibling' }[event.key];
  let to: HTMLElement | undefined;
  if (inRow !== undefined) to = bars[bars.indexOf(from) + inRow];
  else if (across !== undefined) {
    let next = ribbon?.[across as 'previousElementSibling' | 'nextElementSibling'] ?? null; // the only values of `across`
    while (next !== null && !next.matches('[data-key]')) next = next[across as 'previousElementSibling' | 'nextElementSibling']; // as above
    const left = from.offsetLeft;
    const others = [...(next?.querySelectorAll<HTMLElement>('[data-bar]') ?? [])];
    to = others.findLast((bar) => bar.offsetLeft <= left) ?? others[0];
  } else return;
  event.preventDefault();
  to?.focus();
}

/** Truncates a value to `width` px with an ellipsis, and shows control characters as a dot. */
function valueHead(value: string, width: number): string {
  const maxLength = Math.max(1, Math.floor(width / CHARACTER));
  const shown = [...value.slice(0, 100)].map((character) => (character < ' ' ? '·' : character));
  return shown.length <= maxLength ? shown.join('') : `${shown.slice(0, maxLength - 1).join('')}…`;
}
