/** The built-in lessons, drills and scenes (lazy-loaded), and the condition language. */
import type { SavedRun } from '../runs/index.ts';
import type { UnsafeSwitch } from '../sim/index.ts';
import catalogJson from './compiled/heads.json';
import { INTRO_ID, PATHS, type PathId } from './course.ts';
import type { BilingualText, Catalog, Drill, LabRun, Lesson, LessonSummary } from './types.ts';

export { forbiddenKind, kindOf } from './challenges/actionKinds.ts';
export { challengeOf, playingChallenge, runWithChallenge } from './challenges/challenge.ts';
export { isLittleLeft, timeMatters } from './challenges/clock.ts';
export { commandBlocksOf } from './challenges/commandBlocks.ts';
export { deadEndOf } from './challenges/deadEnds.ts';
export { Judge } from './challenges/judge.ts';
export { judgeChallenge } from './challenges/judgeChallenge.ts';
export { type ChallengeVerdict, isPassed, type Outcome } from './challenges/verdict.ts';
export { CLUSTER_FUNCTIONS, environmentOf, type RunPoint } from './conditions/clusterFunctions.ts';
export { type ConditionError, describeUnknown } from './conditions/errors.ts';
export { type ConditionEnvironment, describeActual, type Expression, holds, type Value } from './conditions/evaluate.ts';
export { compileGoal } from './conditions/goal.ts';
export { countInFlight, MESSAGE_FUNCTIONS, MESSAGE_KINDS } from './conditions/messages.ts';
export { compileCondition, type Scope, type Signature } from './conditions/typeCheck.ts';
export {
  CHAPTERS,
  ENTRY_PATH_IDS,
  INTRO_ID,
  INTRO_SECTIONS,
  PATH_IDS,
  PATHS,
  type PathId,
  TOPIC_IDS,
  type TopicId,
} from './course.ts';
export type { CompiledDrill, CompiledLesson } from './load.ts';
export type { BilingualText, Catalog, Challenge, Lesson, LessonSummary, LessonTask, SceneSummary } from './types.ts';

export const CATALOG: Catalog = catalogJson;

/** The introduction is the first lesson, and the others are in the order of their chapters. */
export const { lessons: LESSONS, drills: DRILLS, scenes: SCENES } = CATALOG;

/** Every lesson but the introduction ends with a challenge. */
export const LESSONS_WITH_CHALLENGE: readonly LessonSummary[] = LESSONS.filter(({ id }) => id !== INTRO_ID);

/** @param path undefined: the whole course */
export function lessonsOf(path: PathId | undefined): readonly LessonSummary[] {
  return path === undefined ? LESSONS : PATHS[path].lessons.flatMap((id) => LESSONS.filter((lesson) => lesson.id === id));
}

/** The next lesson on the path, or in the whole course for a lesson that is not on it. Undefined after the last. */
export function lessonAfter(id: string, path?: PathId): LessonSummary | undefined {
  const lessons = lessonsOf(path !== undefined && PATHS[path].lessons.includes(id) ? path : undefined);
  return lessons.find((_, i) => lessons[i - 1]?.id === id);
}

/** Loads the lesson's chunk. Rejects if `id` is not in {@link LESSONS}. */
export async function loadLesson(id: string): Promise<Lesson> {
  return (await import('./load.ts')).loadLesson(id);
}

/** Loads the solution of a lesson's challenge. Undefined if the lesson has no challenge. */
export async function loadSolution(id: string): Promise<BilingualText | undefined> {
  return (await import('./solutions.ts')).SOLUTIONS[id];
}

/** Loads the drill's chunk. Rejects if `id` is not in {@link DRILLS}. */
export async function loadDrill(id: string): Promise<Drill> {
  return (await import('./load.ts')).loadDrill(id);
}

/** Loads the scene's chunk. Rejects if `id` is not in {@link SCENES}. */
export async function loadScene(id: string): Promise<SavedRun> {
  return (await import('./load.ts')).loadScene(id);
}

/** Loads the chunk with the prepared run that shows what a switch breaks. */
export async function loadLabRun(name: UnsafeSwitch): Promise<LabRun> {
  return (await import('./load.ts')).loadLabRun(name);
}
