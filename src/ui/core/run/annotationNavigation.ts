/** Finds the annotations at the playhead and jumps between them. Part of the first view; the annotation UI is lazy-loaded. */
import type { Mark, RunPlayback } from '../../../workers/index.ts';

/** In order. A run shared from its past opens 1 µs after the shared moment, so annotations 1 µs before the playhead count too. */
export function annotationsAt(marks: readonly Mark[], playhead: number): readonly Mark[] {
  const at = marks.findLast((mark) => mark.at <= playhead)?.at ?? Number.NEGATIVE_INFINITY;
  return at < playhead - 1 ? [] : marks.filter((mark) => mark.at === at);
}

/** Goes to the next or the previous annotation. @returns false if there is none */
export function goToAnnotation(run: RunPlayback, isBack: boolean): boolean {
  const { marks } = run.state().annotations;
  const playhead = run.playhead();
  const mark = isBack ? marks.findLast(({ at }) => at < playhead - 1) : marks.find(({ at }) => at > playhead);
  if (mark !== undefined) seekOrPlayTo(run, mark.at);
  return mark !== undefined;
}

/** Seeks to `time`, and plays on if that is beyond the live edge. */
export function seekOrPlayTo(run: RunPlayback, time: number): void {
  run.seek(time);
  if (time > run.live()) run.play();
}
