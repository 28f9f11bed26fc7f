/** A clicker's two keys in a run with annotations, outside the lesson player. Each function returns whether it has used the key. */

import { isRevealed, seekOrPlayTo, shownAnnotations } from '../run/annotationNavigation.ts';
import { type AnnotationStores, findAnnotatedBranch, returnToAnnotatedBranch } from './annotatedBranch.ts';

/** Reveals the answer of an open question, or else plays to the next annotation. During playback it skips there. */
export function clickForward({ runs, pageState }: AnnotationStores): boolean {
  const { run, isInAssignment } = runs.getState();
  const { annotations, playing } = run.state();
  const { answered, answer } = pageState.getState();
  const shown = shownAnnotations(run);
  const question = shown.find((mark) => mark.type === 'question');
  const next = annotations.marks.find(({ at }) => at > run.playhead());
  if (question !== undefined && !isInAssignment && !isRevealed(question, answered)) {
    for (const [i, { isRight }] of question.answers.entries()) if (isRight) answer(question, i);
  } else if (playing && next !== undefined) seekOrPlayTo(run, next.at);
  else if (next !== undefined || shown.length > 0) run.play();
  else return false;
  return true;
}

/** Hides a revealed answer, or else jumps to the previous annotation, in the branch that has the later ones too. */
export function clickBack(app: AnnotationStores): boolean {
  const { run } = app.runs.getState();
  const { answered } = app.pageState.getState();
  const shown = shownAnnotations(run);
  const revealed = shown.find((mark) => isRevealed(mark, answered));
  const previous = run.state().annotations.marks.findLast(({ at }) => at < (shown[0]?.at ?? run.playhead()));
  const branch = findAnnotatedBranch(app);
  if (revealed !== undefined) app.pageState.setState({ answered: new Map(answered).set(revealed, []) });
  else if (branch !== undefined && (previous?.at ?? 0) <= branch.at) returnToAnnotatedBranch(app, branch);
  else if (previous !== undefined) run.seek(previous.at);
  else return false;
  return true;
}
