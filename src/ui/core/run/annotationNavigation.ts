/** Finds the annotations at the playhead. Part of the first view; the annotation UI is lazy-loaded. */
import { deepEqual } from '../../../base/index.ts';
import type { Mark, RunPlayback } from '../../../workers/index.ts';

export type RunPosition = Pick<RunPlayback, 'playhead' | 'live'>;

/**
 * The last instant whose events are on screen, and so the time of an annotation that is placed now. The live edge has yet to be
 * simulated: the next action gets its time, and would appear in an annotation there.
 */
export function shownTime(run: RunPosition): number {
  return Math.max(0, Math.min(run.playhead(), run.live() - 1));
}

/** The annotations at the playhead, or else at the {@link shownTime}, in order. */
export function annotationsAt(marks: readonly Mark[], run: RunPosition): readonly Mark[] {
  const at = marks.findLast((mark) => mark.at <= run.playhead())?.at ?? Number.NEGATIVE_INFINITY;
  return at < shownTime(run) ? [] : marks.filter((mark) => mark.at === at);
}

/** Empty during playback, and while a run is still replaying to the time at which it opens. */
export function shownAnnotations(run: RunPlayback): readonly Mark[] {
  const { annotations, playing, phase } = run.state();
  return playing || phase === 'starting' ? [] : annotationsAt(annotations.marks, run);
}

/** Whether a correct answer has been chosen. @param answered the answers chosen so far, by question */
export function isRevealed(question: Mark, answered: ReadonlyMap<Mark, readonly number[]>): boolean {
  return question.type === 'question' && (answered.get(question) ?? []).some((answer) => question.answers[answer]?.isRight);
}

/** Seeks to `time`, and plays on if that is beyond the live edge. */
export function seekOrPlayTo(run: RunPlayback, time: number): void {
  run.seek(time);
  if (time > run.live()) run.play();
}

/** Each branch has its own copy of an annotation, or none (-1), and the user may change branches while editing it. */
export function indexOfAnnotation(marks: readonly Mark[], edited: Mark | 'new'): number {
  return edited === 'new' ? -1 : marks.findIndex(({ at, text }) => at === edited.at && deepEqual(text, edited.text));
}
