/** Opens a challenge on the page, without a lesson around it. */

import { type Challenge, loadDrill, loadLesson, playingChallenge } from '../../../lessons/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { SCENE } from '../../core/stores/activity.ts';
import { openSaved } from '../../session/importRun.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import type { Replacement } from '../../session/replaceRun.ts';
import type { ChallengeEntry } from './builtInChallenges.ts';
import { challengeSessionOf } from './challengeSession.ts';

/**
 * Replaces the current run with the challenge's start. The task, hints and verdict appear above the headline.
 */
export function openChallenge(app: AppServices, challenge: Challenge, options: Pick<Replacement, 'activity' | 'info'>): void {
  // The rules apply from the first action, even if the bar's chunk is still loading.
  challengeSessionOf(app);
  openSaved(app, playingChallenge(challenge), options);
}

/** Opens a built-in drill, or a lesson's challenge without the lesson. Rejects if its chunk cannot be loaded. */
export async function openBuiltInChallenge(
  app: AppServices,
  { kind, id }: Pick<ChallengeEntry, 'kind' | 'id'>,
  signal: AbortSignal = beginOpenRequest(app),
): Promise<void> {
  const loaded = await (kind === 'drill' ? loadDrill(id) : loadLesson(id));
  if (signal.aborted || loaded.challenge === undefined) return;
  const run = { ...loaded.challenge.run, title: loaded.title[app.settings.getState().language] };
  openChallenge(app, { ...loaded.challenge, ...('story' in loaded && { story: loaded.story }), run }, { activity: SCENE });
}
