/** Stores the pass of a built-in drill or of a lesson's challenge. */
import type { Run } from '../../../workers/index.ts';
import type { Activity } from '../../core/stores/activity.ts';
import { saveProgress } from '../../persistence/courseProgress.ts';
import { BUILT_IN_CHALLENGES, challengesNamedBy, findChallenge } from './builtInChallenges.ts';

/** Never rejects. Does nothing if the run's challenge is not built in. */
export async function saveCoursePass(run: Run, activity: Activity): Promise<void> {
  // The attempt may have begun in an earlier version of the lesson, with other rules.
  if (activity.type === 'lesson' && activity.where === 'challenge' && activity.position !== undefined)
    return saveProgress(activity.position.id, { isMet: true });
  const found = await findChallenge(run, new Set([...challengesNamedBy(run), ...BUILT_IN_CHALLENGES]));
  if (found !== undefined) saveProgress(found.id, { isDone: found.kind === 'drill', isMet: true });
}
