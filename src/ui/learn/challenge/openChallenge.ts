/** Opens a challenge on the page, without a lesson around it. */

import { type Challenge, playingChallenge } from '../../../lessons/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { openSaved } from '../../session/importRun.ts';
import type { Replacement } from '../../session/replaceRun.ts';
import { challengeSessionOf } from './challengeSession.ts';

/**
 * Replaces the current run with the challenge's start. The task, hints and verdict appear above the headline.
 */
export function openChallenge(app: AppServices, challenge: Challenge, options: Pick<Replacement, 'activity' | 'info'>): void {
  // The rules apply from the first action, even if the bar's chunk is still loading.
  challengeSessionOf(app);
  openSaved(app, playingChallenge(challenge), options);
}
