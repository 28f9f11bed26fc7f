/** The built-in lessons and scenes (lazy-loaded), and the condition language. */
import type { SavedRun } from '../runs/index.ts';
import type { UnsafeSwitch } from '../sim/index.ts';
import heads from './compiled/heads.json';
import type { LabRun, Lesson, LessonHead, SceneHead } from './types.ts';

export { challengeOf, runWithChallenge } from './challenges/challenge.ts';
export { Judge } from './challenges/judge.ts';
export { judgeChallenge } from './challenges/judgeChallenge.ts';
export { isPassed, type Outcome, type Verdict } from './challenges/verdict.ts';
export { CLUSTER_FUNCTIONS, factsOf, type RunMoment } from './conditions/clusterFunctions.ts';
export { describeActual, type Expression, holds, type Value, type Vocabulary } from './conditions/evaluate.ts';
export { compileGoal } from './conditions/goal.ts';
export { compileCondition, describeUnknown, type Scope, type Signature } from './conditions/typeCheck.ts';
export type { CompiledLesson } from './load.ts';
export type { BilingualText, Challenge, Lesson, LessonHead, SceneHead } from './types.ts';

/** The lessons of the 45-minute class in order, then Figure 8. */
export const LESSONS: readonly LessonHead[] = heads.lessons;

export const SCENES: readonly SceneHead[] = heads.scenes;

/** Undefined after the last lesson. */
export function lessonAfter(id: string): LessonHead | undefined {
  return LESSONS[1 + LESSONS.findIndex((lesson) => lesson.id === id)];
}

/** Loads the lesson's chunk. Rejects if `id` is not in {@link LESSONS}. */
export async function loadLesson(id: string): Promise<Lesson> {
  return (await import('./load.ts')).loadLesson(id);
}

/** Loads the scene's chunk. Rejects if `id` is not in {@link SCENES}. */
export async function loadScene(id: string): Promise<SavedRun> {
  return (await import('./load.ts')).loadScene(id);
}

/** Loads the chunk with the prepared run that shows what a switch breaks. */
export async function loadLabRun(name: UnsafeSwitch): Promise<LabRun> {
  return (await import('./load.ts')).loadLabRun(name);
}
