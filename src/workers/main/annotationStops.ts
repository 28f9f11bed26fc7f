/** Finds the annotation times at which playback pauses. */
import type { About } from '../shared/runSetup.ts';

type Marks = About['marks'];

/** The first annotation time after `time`; Infinity if there is none. */
export function stopAfter(marks: Marks, time: number): number {
  return marks.find(({ at }) => at > time)?.at ?? Number.POSITIVE_INFINITY;
}

/** The last annotation time before `time`; 0 if there is none. */
export function stopBefore(marks: Marks, time: number): number {
  return marks.findLast(({ at }) => at < time)?.at ?? 0;
}
