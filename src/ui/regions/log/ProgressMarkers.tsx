/** A leader's nextIndex and matchIndex for one follower, drawn below that follower's row of the log. */

import { useRef } from 'react';
import { deepEqual, memberName } from '../../../base/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useFrame } from '../../core/hooks.ts';
import { scrollToShow } from '../../core/rendering/scrollToShow.ts';
import { useAfterLayout } from '../../core/rendering/useAfterLayout.ts';
import { describedFollower } from './describeRepair.ts';
import { ProgressIcon } from './icons.tsx';
import { boundaryAfter, type LogLayout } from './layout.ts';
import styles from './Progress.module.css';

interface ProgressMarkersProps {
  /** Ordinals; `selected` is 0 if no member is. */
  readonly leader: number;
  readonly member: number;
  readonly selected: number;
  readonly layout: LogLayout;
}

const MARKERS = ['match', 'next'] as const;

export function ProgressMarkers({ leader, member, selected, layout }: ProgressMarkersProps) {
  const text = useMessages().progress;
  const name = memberName(leader);
  const progress = useFrame((frame) => frame.members[leader - 1]?.progress[member - 1], deepEqual);
  const isDescribed = useFrame(({ members }) => {
    const owner = members[leader - 1];
    return owner !== undefined && describedFollower(owner, selected) === member;
  });
  const track = useRef<HTMLSpanElement>(null);
  const isRevealed = useRef(false);
  useAfterLayout(
    track,
    (element) => {
      // The track is also resized with the columns, which must not undo the user's scrolling.
      if (isDescribed && !isRevealed.current) revealRow(element);
      isRevealed.current = isDescribed;
    },
    [isDescribed, progress === undefined],
  );
  if (progress === undefined) return undefined;
  const { match, next, state, repair } = progress;
  const { first, last } = layout;
  /** The centre of an index's column, or the edge beyond which it lies. */
  const xOf = (index: number) => boundaryAfter(index - first + 0.5, layout);
  const span = (from: number, to: number) => ({ left: xOf(from), width: xOf(to) - xOf(from) });
  /** Markers outside the visible range are listed at its edge, with their indexes. */
  const outside = (markers: readonly (typeof MARKERS)[number][]) =>
    markers.map((marker) => (
      <span key={marker} className={styles.pair}>
        <ProgressIcon marker={marker} />
        {progress[marker]}
      </span>
    ));
  // The label at the right edge would cover a dot in the last columns, so it lists that marker too.
  const after = next > last ? MARKERS.filter((marker) => progress[marker] >= last - 1) : [];
  return (
    <>
      <span className="visually-hidden">{text.markers(name, progress)}</span>
      <span
        ref={track}
        className={styles.track}
        style={{ width: xOf(last + 1) }}
        aria-hidden="true"
        data-match-index={match}
        data-next-index={next}
        data-progress-state={state}
      >
        <span className={styles.matched} style={span(first - 1, match)} />
        {repair?.step === 'retried' && <span className={styles.jump} style={span(next, repair.from)} />}
        {MARKERS.filter((marker) => progress[marker] >= first && !after.includes(marker)).map((marker) => (
          <span key={marker} className={styles.marker} style={{ left: xOf(progress[marker]) }}>
            <ProgressIcon marker={marker} />
          </span>
        ))}
        <span className={styles.before} style={{ minWidth: xOf(first - 1) }}>
          {outside(MARKERS.filter((marker) => progress[marker] < first))}
        </span>
        {after.length > 0 && <span className={styles.after}>{outside(after)} →</span>}
      </span>
    </>
  );
}

/** Scrolls a log that is too low for its rows to the row of these markers. */
function revealRow(track: HTMLElement): void {
  scrollToShow(track);
  scrollToShow(track.closest('tr'));
}
