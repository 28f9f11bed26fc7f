/** One key's row in the version chart: its name, a bar per version, and the lease of the current version. */

import type { KeyboardEvent } from 'react';
import { replaceControlChars, truncate } from '../../../../base/index.ts';
import type { KeyRibbon, PastLease, RevisionOrigin, RibbonBar } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { termHue } from '../../../core/theme/termHue.ts';
import { keyEnds } from '../../log/cellText.ts';
import { LeaseRing } from '../leases/LeaseRing.tsx';
import { useRevisionHighlight } from '../shared/revisionHooks.ts';
import styles from './Keys.module.css';
import { CHAR_WIDTH, KEY_GAP, type RevisionScale, slotAt } from './revisionScale.ts';

/** Minimum width of a bar for each of its texts, px. */
const MIN_VALUE_WIDTH = 30;
const MIN_VERSION_WIDTH = 30;
const MIN_TERM_WIDTH = 84;
const MIN_DELETED_WIDTH = 62;
/** A bar's padding, px. */
const BAR_PADDING = 13;
/** Size of the lease ring at the end of a ribbon, and the minimum width of a bar that shows one, px. */
const LEASE_RING = 24;
const MIN_RING_WIDTH = 72;

interface KeyVersionsRowProps {
  readonly ribbon: KeyRibbon;
  readonly top: number;
  readonly scale: RevisionScale;
  readonly origins: ReadonlyMap<number, RevisionOrigin>;
  readonly leases: readonly PastLease[];
  readonly isFollowed: boolean;
}

export function KeyVersionsRow({ ribbon, top, scale, origins, leases, isFollowed }: KeyVersionsRowProps) {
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
      aria-label={messages.keyVersions(ribbon.key)}
      style={{ top }}
      data-key={ribbon.key}
      data-followed={isFollowed || undefined}
    >
      <button
        type="button"
        className={styles.label}
        translate="no"
        style={{ width: scale.left - 2 }}
        tabIndex={-1}
        title={messages.follow(ribbon.key)}
        onClick={() => pageState.getState().followKey(ribbon.key)}
      >
        {keyEnds(ribbon.key, Math.floor((scale.left - KEY_GAP) / CHAR_WIDTH))}
      </button>
      {ribbon.bars.map((bar) => (
        <Bar
          key={bar.from}
          bar={bar}
          keyName={ribbon.key}
          scale={scale}
          origin={origins.get(bar.from)}
          highlight={highlightOf(bar.from)}
          reserved={lease !== undefined && bar.isCurrent ? LEASE_RING + 6 : 0}
        />
      ))}
      {lease !== undefined && (
        <span className={styles.lease} style={{ left: slotAt(scale, scale.last + 1) - LEASE_RING - 6 }}>
          <LeaseRing lease={lease} size={LEASE_RING} />
        </span>
      )}
    </li>
  );
}

interface BarProps {
  readonly bar: RibbonBar;
  readonly keyName: string;
  readonly scale: RevisionScale;
  readonly origin: RevisionOrigin | undefined;
  readonly highlight: 'selected' | 'related' | undefined;
  /** Width at its end that is kept free of text, px. */
  readonly reserved: number;
}

function Bar({ bar, keyName, scale, origin, highlight, reserved }: BarProps) {
  const messages = useMessages().panels.keys;
  const { selection } = useApp();
  const isStartVisible = bar.from >= scale.first;
  const left = slotAt(scale, Math.max(bar.from, scale.first));
  const right = slotAt(scale, Math.min(bar.to, scale.last + 1));
  const width = Math.max(4, right - left - 2);
  const term = origin?.term ?? 0;
  const { value, version } = bar.version;
  const target = { type: 'revision' as const, revision: bar.from };
  const label =
    bar.kind === 'deleted' ? messages.deletion(keyName, bar.from, term) : messages.value(keyName, value, version, bar.from, term);
  return (
    <button
      type="button"
      className={styles.bar}
      data-bar
      data-kind={bar.kind}
      data-revision={bar.from}
      data-hue={termHue(term)}
      data-term={term === 0 ? undefined : term}
      data-begins={isStartVisible || undefined}
      data-related={highlight}
      aria-label={label}
      aria-pressed={highlight === 'selected'}
      title={label}
      style={{ left, width }}
      onClick={() => {
        const { select } = selection.getState();
        select(highlight === 'selected' ? undefined : target);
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
          {width >= MIN_VALUE_WIDTH && (
            <b className={styles.value} translate="no">
              {valueHead(value, width - BAR_PADDING - reserved)}
            </b>
          )}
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

/** Arrow keys move the focus between the bars of a key, and to the keys above and below. */
export function moveBarFocus(event: KeyboardEvent<HTMLElement>): void {
  const from = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-bar]') : null;
  if (from === null) return;
  const ribbon = from.closest('[data-key]');
  const bars = [...(ribbon?.querySelectorAll<HTMLElement>('[data-bar]') ?? [])];
  const inRow = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  const siblingProperty = ({ ArrowUp: 'previousElementSibling', ArrowDown: 'nextElementSibling' } as const)[event.key];
  let to: HTMLElement | undefined;
  if (inRow !== undefined) to = bars[bars.indexOf(from) + inRow];
  else if (siblingProperty !== undefined) {
    let next = ribbon?.[siblingProperty] ?? null;
    while (next !== null && !next.matches('[data-key]')) next = next[siblingProperty];
    const left = from.offsetLeft;
    const others = [...(next?.querySelectorAll<HTMLElement>('[data-bar]') ?? [])];
    to = others.findLast((bar) => bar.offsetLeft <= left) ?? others[0];
  } else return;
  event.preventDefault();
  to?.focus();
}

/** Truncates a value to `width` px with an ellipsis, and shows control characters as a dot. */
function valueHead(value: string, width: number): string {
  const maxLength = Math.max(1, Math.floor(width / CHAR_WIDTH));
  return truncate(replaceControlChars(value.slice(0, 100)), maxLength);
}
