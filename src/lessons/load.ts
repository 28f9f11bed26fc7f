/** Lazy-loads the compiled lessons, drills and scenes, one chunk each, and the lab's runs, which share one. */
import { assert } from '../base/index.ts';
import { type Json, readRun, type SavedRun } from '../runs/index.ts';
import type { UnsafeSwitch } from '../sim/index.ts';
import type { Challenge, Drill, LabRun, Lesson } from './types.ts';

/** A lesson in `compiled/`, with its runs in the run file format. */
export interface CompiledLesson extends Omit<Lesson, 'scenes' | 'challenge'> {
  readonly scenes: readonly Json[];
  readonly challenge?: CompiledChallenge;
}

export interface CompiledDrill extends Omit<Drill, 'challenge'> {
  readonly challenge: CompiledChallenge;
}

type CompiledChallenge = Omit<Challenge, 'run'> & { readonly run: Json };

// The bundler makes a chunk of each file that matches an import's template. `npm run lesson` writes them, with these types.

export async function loadLesson(id: string): Promise<Lesson> {
  const lesson: CompiledLesson = (await import(`./compiled/lessons/${id}.json`)).default;
  return readLesson(lesson);
}

export async function loadDrill(id: string): Promise<Drill> {
  const { challenge, ...drill }: CompiledDrill = (await import(`./compiled/drills/${id}.json`)).default;
  return { ...drill, challenge: { ...challenge, run: runOf(challenge.run) } };
}

export async function loadScene(id: string): Promise<SavedRun> {
  return runOf((await import(`./compiled/scenes/${id}.json`)).default);
}

export async function loadLabRun(name: UnsafeSwitch): Promise<LabRun> {
  const runs: unknown = (await import('./compiled/lab.json')).default;
  const { title, run } = (runs as Readonly<Record<UnsafeSwitch, Omit<LabRun, 'run'> & { readonly run: Json }>>)[name]; // as above
  return { title, run: runOf(run) };
}

/** Throws if one of its runs is invalid. */
export function readLesson({ scenes, challenge, ...summary }: CompiledLesson): Lesson {
  return { ...summary, scenes: scenes.map(runOf), ...(challenge && { challenge: { ...challenge, run: runOf(challenge.run) } }) };
}

function runOf(json: Json): SavedRun {
  const read = readRun(json);
  assert(read.ok, 'a compiled run can be read', read.ok ? {} : { why: JSON.stringify(read.error) });
  return read.value.run;
}
