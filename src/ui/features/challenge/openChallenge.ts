/** Opens a challenge on the page, with or without a lesson around it. */
import { type Challenge, runWithChallenge } from '../../../lessons/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { RunInfo } from '../../core/stores/recentRuns.ts';
import { importRun } from '../../persistence/importExport/importRun.ts';
import { endTutorial } from '../recentRuns/endTutorial.ts';
import { type ChallengeOwner, challengeSessionOf } from './challengeSession.ts';

export interface OpenOptions extends ChallengeOwner {
  /** If the current run holds this challenge, as after a reload, it stays and only the owner is attached. */
  readonly keepsRun?: boolean;
  /** How the run counts among the recent runs; by default as a scene. */
  readonly origin?: Partial<RunInfo>;
}

/**
 * Replaces the current run with the challenge's start, with Undo, and plays. The task, hints and verdict appear above the headline.
 * @returns a function that detaches the owner
 */
export function openChallenge(app: AppServices, challenge: Challenge, options: OpenOptions = {}): () => void {
  const { keepsRun = false, origin = { isScene: true }, ...owner } = options;
  const session = challengeSessionOf(app);
  if (!keepsRun || !session.isOpen(challenge)) {
    endTutorial(app, 'scene');
    const run = { ...runWithChallenge(challenge), place: { at: challenge.run.end, isPlaying: true } };
    importRun(app, '', { ok: true, value: { run, ignored: [] } }, origin);
  }
  return session.attach(challenge, owner);
}
