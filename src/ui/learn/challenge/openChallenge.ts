/** Opens a challenge on the page, without a lesson around it. */
import { type Challenge, runWithChallenge } from '../../../lessons/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { RunInfo } from '../../core/stores/recentRuns.ts';
import { importRun } from '../../session/importRun.ts';
import { endTutorial } from '../../session/recentRuns/endTutorial.ts';
import { challengeSessionOf } from './challengeSession.ts';

/**
 * Replaces the current run with the challenge's start, with Undo, and plays. The task, hints and verdict appear above the headline.
 *
 * @param origin how the run counts among the recent runs
 */
export function openChallenge(app: AppServices, challenge: Challenge, origin: Partial<RunInfo> = { isScene: true }): void {
  // The rules apply from the first action, even if the bar's chunk is still loading.
  challengeSessionOf(app);
  endTutorial(app, 'scene');
  const run = { ...runWithChallenge(challenge), place: { at: challenge.run.end, isPlaying: true } };
  importRun(app, '', { ok: true, value: { run, ignored: [] } }, origin);
}
