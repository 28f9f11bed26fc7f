/**
 * Stores the pass of a built-in drill or of a lesson's challenge. A run does not store which one it came from, so it is recognized
 * by its story, or its rules and scenario. That also works after a reload, and for a recent or saved run.
 */
import { DRILLS, LESSONS, loadDrill, loadLesson } from '../../../lessons/index.ts';
import type { Run } from '../../../workers/index.ts';
import type { Activity } from '../../core/stores/activity.ts';
import { saveProgress } from '../../persistence/courseProgress.ts';
import { matchesChallenge } from '../../session/challengeOfRun.ts';

/** Never rejects. Does nothing if the run's challenge is not built in. */
export async function saveCoursePass(run: Run, activity: Activity): Promise<void> {
  // The attempt may have begun in an earlier version of the lesson, with other rules.
  if (activity.type === 'lesson' && activity.where === 'challenge' && activity.position !== undefined)
    return saveProgress(activity.position.id, { isMet: true });
  const all = [
    ...DRILLS.map((summary) => ({ ...summary, load: loadDrill, isDone: true })),
    ...LESSONS.map((summary) => ({ ...summary, load: loadLesson, isDone: false })),
  ];
  // Each is a chunk of its own. The title finds the right one first, unless the user has changed it.
  const { title, challenge } = run.state().annotations;
  const named = all.filter((each) => title.includes(each.title.en) || title.includes(each.title.zh));
  for (const { id, load, isDone } of new Set([...named, ...all])) {
    const loaded = await load(id).catch(() => undefined);
    if (loaded?.challenge === undefined) continue;
    // An earlier version of a drill may have had other rules. Editing a goal drops the story.
    const isSameDrill = 'story' in loaded && loaded.story.en === challenge?.story?.en;
    if (isSameDrill || matchesChallenge(run, loaded.challenge)) return saveProgress(id, { isDone, isMet: true });
  }
}
