/** Lazy-loads the compiled lessons and scenes, one chunk each, and the lab's runs, which share one. */
import { assert } from '../base/index.ts';
import { type Json, readRun, type SavedRun } from '../runs/index.ts';
import type { UnsafeSwitch } from '../sim/index.ts';
import type { BilingualText, Challenge, LabRun, Lesson, LessonHead } from './types.ts';

/** A lesson in `compiled/`, with its runs in the run file format. */
export interface CompiledLesson extends LessonHead {
  readonly look?: BilingualText;
  readonly scenes: readonly Json[];
  readonly challenge: Omit<Challenge, 'run'> & { readonly run: Json };
}

const LESSON_CHUNKS: Readonly<Record<string, () => Promise<{ readonly default: unknown }>>> = {
  L01: () => import('./compiled/L01.json'),
  L02: () => import('./compiled/L02.json'),
  L05: () => import('./compiled/L05.json'),
  L10: () => import('./compiled/L10.json'),
  L11: () => import('./compiled/L11.json'),
  L12: () => import('./compiled/L12.json'),
  L13: () => import('./compiled/L13.json'),
  L14: () => import('./compiled/L14.json'),
  L18: () => import('./compiled/L18.json'),
};

const SCENE_CHUNKS: Readonly<Record<string, () => Promise<{ readonly default: unknown }>>> = {
  twoLeaders: () => import('./compiled/twoLeaders.json'),
  splitVote: () => import('./compiled/splitVote.json'),
  figure7: () => import('./compiled/figure7.json'),
  farBehind: () => import('./compiled/farBehind.json'),
  leaseEnding: () => import('./compiled/leaseEnding.json'),
  fullStore: () => import('./compiled/fullStore.json'),
};

export async function loadLesson(id: string): Promise<Lesson> {
  const chunk = LESSON_CHUNKS[id];
  assert(chunk !== undefined, 'a lesson is one of the list', { id });
  return readLesson((await chunk()).default as CompiledLesson); // written by `npm run lesson`
}

export async function loadScene(id: string): Promise<SavedRun> {
  const chunk = SCENE_CHUNKS[id];
  assert(chunk !== undefined, 'a scene is one of the list', { id });
  return runOf((await chunk()).default as Json); // as above
}

export async function loadLabRun(name: UnsafeSwitch): Promise<LabRun> {
  const runs: unknown = (await import('./compiled/lab.json')).default;
  const { title, run } = (runs as Readonly<Record<UnsafeSwitch, Omit<LabRun, 'run'> & { readonly run: Json }>>)[name]; // as above
  return { title, run: runOf(run) };
}

/** Throws if one of its runs is invalid. */
export function readLesson({ scenes, challenge, ...head }: CompiledLesson): Lesson {
  return { ...head, scenes: scenes.map(runOf), challenge: { ...challenge, run: runOf(challenge.run) } };
}

function runOf(json: Json): SavedRun {
  const read = readRun(json);
  assert(read.ok, 'a compiled run can be read', read.ok ? {} : { why: JSON.stringify(read.error) });
  return read.value.run;
}
