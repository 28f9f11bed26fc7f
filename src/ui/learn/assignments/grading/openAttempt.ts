/** Opens a student's attempt as the current run, at its verdict, below a bar that leads back to the results. */
import { type Assignment, type Graded, runOfAttempt } from '../../../../assignments/index.ts';
import { digestOf } from '../../../../base/index.ts';
import type { AppServices } from '../../../core/appContext.tsx';
import { openSaved } from '../../../session/importRun.ts';
import { challengeSessionOf } from '../../challenge/challengeSession.ts';

/** @param index the challenge's position among the items */
export function openAttempt(app: AppServices, { items }: Assignment, graded: Graded, index: number): void {
  const item = items[index];
  const result = graded.items[index];
  const work = graded.submission.items[index];
  if (item?.type !== 'challenge' || result?.type !== 'challenge' || !result.verdict || !work?.attempt) return;
  // Whichever feature had opened this challenge must not take the student's verdict for the user's own.
  challengeSessionOf(app).attach(item.challenge, {});
  const run = { ...runOfAttempt(item.challenge, work.attempt, result.verdict), title: graded.submission.name };
  openSaved(app, run, { activity: { type: 'grading', submission: digestOf(graded.submission), item: index } });
  app.overlay.getState().close('grading');
}
