/** The annotations above the timeline chart or on the scrubber. A click seeks to one, and a drag moves it in time. */

import { type PointerEvent, type RefObject, useEffect, useRef } from 'react';
import type { Mark } from '../../../workers/index.ts';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosedUntil } from '../../core/disclosureContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useArrangement, useLanguage, useRun, useRunState } from '../../core/hooks.ts';
import { startDrag, TOUCH_TOLERANCE } from '../../core/pointer/drag.ts';
import { seekOrPlayTo, shownTime } from '../../core/run/annotationNavigation.ts';
import { createScrub } from '../../core/run/movePlayhead.ts';
import { localize, withAnnotation } from '../annotations/annotationHelpers.ts';
import styles from './AnnotationRow.module.css';
import { PIN_WIDTH, type Plot, timeOf, xOf } from './geometry.ts';

interface AnnotationRowProps {
  /** Receives the callback that the timeline calls whenever its plot changes. */
  readonly onPlot: RefObject<((plot: Plot) => void) | undefined>;
  /** Draws each annotation as an icon on top of the scrubber, in place of a row with their texts. */
  readonly asPins: boolean;
}

/** The gap between two annotations, px. */
const GAP = 4;
/** Longer texts are truncated, since they never fit. */
const MAX_TEXT_LENGTH = 200;

export function AnnotationRow({ onPlot, asPins }: AnnotationRowProps) {
  const labels = useMessages().annotations;
  const language = useLanguage();
  const { actions, arrangement, scheduler, tokens } = useApp();
  const run = useRun();
  const marks = useRunState((state) => state.annotations.marks);
  const currentAnnotations = useArrangement(({ notes }) => notes);
  const until = useDisclosedUntil();
  const row = useRef<HTMLElement>(null);
  const plot = useRef<Plot>(undefined);

  useEffect(() => {
    onPlot.current = (next) => {
      plot.current = next;
      if (row.current !== null) place(row.current, next, marks, PIN_WIDTH * tokens.scale());
    };
    scheduler.invalidate();
    return () => {
      onPlot.current = undefined;
    };
  }, [onPlot, scheduler, marks, tokens]);

  const seek = (time: number) => {
    arrangement.dispatch({ type: 'set', phoneTab: 'stage' });
    seekOrPlayTo(run, time);
    scheduler.wake();
  };
  const onPointerDown = ({ currentTarget, nativeEvent }: PointerEvent<HTMLElement>, mark: Mark) => {
    const scrub = createScrub(run, scheduler, () => plot.current && onPlot.current?.(plot.current));
    let to: number | undefined;
    startDrag(currentTarget, nativeEvent, {
      tolerance: nativeEvent.pointerType === 'mouse' ? undefined : TOUCH_TOLERANCE,
      onMove({ clientX }) {
        if (plot.current === undefined || row.current === null) return;
        // Previews the target time during the drag.
        scrub.moveTo(timeOf(plot.current, clientX - row.current.getBoundingClientRect().left));
        to = shownTime(run);
        currentTarget.style.translate = `${xOf(plot.current, to)}px`;
      },
      onDrop() {
        scrub.drop();
        if (to !== undefined) move(mark, to);
      },
      onCancel: scrub.cancel,
    });
  };
  const move = (mark: Mark, to: number) => {
    actions.setAnnotations(['movedAnnotation', mark.at, to], withAnnotation(marks, { ...mark, at: to }, mark));
  };

  return (
    <nav ref={row} className={styles.row} aria-label={labels.row} data-control data-pins={asPins || undefined}>
      {marks.map((mark, i) => {
        const text = mark.at > until ? labels.later : localize(language, mark.text).slice(0, MAX_TEXT_LENGTH);
        return (
          <button
            // biome-ignore lint/suspicious/noArrayIndexKey: annotations are sorted by time and have no unique field
            key={i}
            type="button"
            className={styles.mark}
            data-mark={mark.type}
            data-time={mark.at}
            aria-current={currentAnnotations.includes(mark) ? 'step' : undefined}
            aria-label={labels.goTo(formatClock(mark.at), text)}
            title={asPins ? `${text}\n${labels.goTitle}` : labels.goTitle}
            onPointerDown={(event) => onPointerDown(event, mark)}
            onClick={() => seek(mark.at)}
          >
            {mark.type === 'question' && <b>?</b>}
            {asPins ? mark.type !== 'question' && <Icon name="mark" /> : <span className={styles.text}>{text}</span>}
          </button>
        );
      })}
    </nav>
  );
}

/** Positions the annotations directly in the DOM, since this may run in every frame. Each may extend up to the next. */
function place(row: HTMLElement, plot: Plot, marks: readonly Mark[], pinWidth: number): void {
  const places = marks.map(({ at }) => xOf(plot, at));
  // The notes before and after an action are 1 µs apart, and would cover each other at any zoom.
  marks.forEach(({ at }, i) => {
    if (marks[i - 1]?.at === at - 1) places[i] = (places[i - 1] ?? 0) + pinWidth;
  });
  marks.forEach(({ at }, i) => {
    const element = row.children[i];
    const x = places[i] ?? 0;
    if (!(element instanceof HTMLElement)) return;
    const isVisible = x >= plot.left - 1 && xOf(plot, at) <= plot.right;
    element.hidden = !isVisible;
    if (!isVisible) return;
    const next = Math.min(plot.right, places[i + 1] ?? plot.right);
    element.style.translate = `${x.toFixed(1)}px`;
    const room = Math.round((places[i + 1] ?? Number.POSITIVE_INFINITY) - x);
    element.toggleAttribute('data-narrow', room < pinWidth);
    element.style.maxWidth = `${Math.max(0, Math.min(room, pinWidth), next - x - GAP).toFixed(0)}px`;
  });
}
