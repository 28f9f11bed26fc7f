/** Finds the annotation times at which playback pauses. */
import { stopsOf } from '../../runs/model/stops.ts';
import type { RunAnnotations } from '../shared/runSetup.ts';

type Marks = RunAnnotations['marks'];

/** The first annotation time after `time`; Infinity if there is none. */
export function nextAnnotationTime(marks: Marks, time: number): number {
  return stopsOf(marks).find(({ at }) => at > time)?.at ?? Number.POSITIVE_INFINITY;
}

/** The last annotation time before `time`; 0 if there is none. */
export function previousAnnotationTime(marks: Marks, time: number): number {
  return stopsOf(marks).findLast(({ at }) => at < time)?.at ?? 0;
}
