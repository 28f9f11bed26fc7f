/** Chooses what the log marks besides a text's mentions: the cells of a step, and the nextIndex of followers under repair. */
import { type RefObject, useMemo, useRef } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { followersUnderRepair, type NextIndexMark, type StepMarks } from '../../../view/index.ts';
import { useFrame } from '../../core/hooks.ts';
import { useIsStepping, useShowsSteps } from '../../core/playhead/useStep.ts';
import { useStepMarks } from '../../core/playhead/useStepMarks.ts';
import { scrollToShow } from '../../core/rendering/scrollToShow.ts';
import { useAfterLayout } from '../../core/rendering/useAfterLayout.ts';

export interface LogMarks extends StepMarks {
  /** The rows have gaps for the signs, the markers and the count. That holds from step to step, so that the rows stay in place. */
  readonly hasGaps: boolean;
  /** The indexes that the log must show, and the member whose row it must show. */
  readonly indexes: readonly number[];
  readonly focusedMember: number | undefined;
}

/**
 * @param keepsHeight there is no room for gaps
 * @param keepsGaps the rows have their gaps even while the user does not step
 */
export function useLogMarks(keepsHeight: boolean, keepsGaps: boolean): LogMarks {
  const marks = useStepMarks();
  const isStepping = useIsStepping();
  const hasGaps = (isStepping || keepsGaps) && !keepsHeight;
  const showsRepairs = useShowsSteps();
  const repaired = useFrame((frame): readonly NextIndexMark[] => (showsRepairs ? followersUnderRepair(frame) : []), deepEqual);
  const read = useMemo(() => [...marks.cells, ...marks.nextIndexes], [marks]);
  const indexes = useMemo(() => read.map(({ index }) => index), [read]);
  return {
    ...marks,
    nextIndexes: [...marks.nextIndexes, ...repaired],
    hasGaps,
    indexes,
    focusedMember: read[0]?.member,
  };
}

/** Scrolls a log that is too low for its rows to that of a member, once. */
export function useRevealedRow(body: RefObject<HTMLElement | null>, member: number | undefined): void {
  const revealed = useRef<number>(undefined);
  useAfterLayout(
    body,
    (element) => {
      // A resize of the log must not undo the user's scrolling.
      if (member !== revealed.current) scrollToShow(element.querySelector(`[data-member-row="${member}"]`));
      revealed.current = member;
    },
    [member],
  );
}
