/** Selects the rows of the list. They change with the list of changes, and when the playhead passes an action. */
import { useMemo, useState } from 'react';
import { shallow } from 'zustand/shallow';
import { changeRowsOf } from '../../../view/index.ts';
import { endedProgramsOf } from '../../core/consoles/endedPrograms.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useFrame, usePublishedFrame, useRun, useStore, useTimedFrame } from '../../core/hooks.ts';
import { countUpTo, earlierRowsOf, type ListRow, laterRowsOf, listRowsOf, type OutlineRow } from './listRows.ts';

interface ListRows {
  readonly rows: readonly ListRow[];
  /** The number of rows up to the playhead. */
  readonly reachedCount: number;
  /** Older changes have been dropped. */
  readonly isTruncated: boolean;
}

export function useListRows(): ListRows {
  const run = useRun();
  const { exampleCalls } = run;
  const { future } = useDisclosure();
  const programs = useStore(endedProgramsOf(run));
  const ended = useTimedFrame(({ time }) => programs.filter(({ at }) => at <= time), shallow);
  const passedCount = usePublishedFrame(({ time }) =>
    future && !run.state().atLive ? countUpTo(run.timeline().events, time) : undefined,
  );
  const [known] = useState(() => new WeakMap());
  const frame = useFrame(
    (each) => each,
    (one, other) => one.changeList === other.changeList,
  );
  return useMemo(() => {
    const { rows, isTruncated } = changeRowsOf(frame, exampleCalls, known);
    const { events } = run.timeline();
    const isOwn = ({ event }: OutlineRow) => event.call === undefined || event.call > exampleCalls;
    const droppedCount = isTruncated ? countUpTo(events, (frame.changeList[0]?.at ?? 0) - 1) : 0;
    const reached = [...earlierRowsOf(events, droppedCount).filter(isOwn), ...listRowsOf(rows, ended)];
    const later = passedCount === undefined ? [] : laterRowsOf(events, passedCount).filter(isOwn);
    return { rows: [...reached, ...later], reachedCount: reached.length, isTruncated };
  }, [run, frame, exampleCalls, known, ended, passedCount]);
}
