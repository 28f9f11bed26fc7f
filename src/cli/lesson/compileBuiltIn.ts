/** Compiles the built-in lessons and scenes from `src/lessons/sources/` into the files of `src/lessons/compiled/`. */
import { join } from 'node:path';
import type { BilingualText, Challenge, CompiledLesson, LessonHead, SceneHead } from '../../lessons/index.ts';
import { writeRun } from '../../runs/index.ts';
import { readTextFile } from '../shared/parseArguments.ts';
import { type Compiled, compile, compileChallenge } from './compile.ts';
import { type ChallengeSource, type LessonSource, readMenuScene, readSource } from './readLessonFile.ts';
import type { ReportEntry } from './report.ts';

/** The lessons of the 45-minute class in order, then Figure 8. */
export const LESSON_IDS = ['L01', 'L02', 'L05', 'L11', 'L12', 'L14', 'L13', 'L18', 'L10'] as const;
/** In menu order. */
export const SCENE_IDS = ['twoLeaders', 'splitVote', 'figure7', 'farBehind', 'leaseEnding', 'fullStore'] as const;

const FOLDER = join(import.meta.dirname, '../../lessons');

export interface BuiltInLesson {
  readonly id: string;
  readonly source: LessonSource;
  readonly compiled: Compiled;
}

export interface BuiltInScene {
  readonly id: string;
  readonly title: BilingualText;
  readonly source: ChallengeSource;
  readonly compiled: Challenge;
  readonly report: readonly ReportEntry[];
}

export async function compileLesson(id: string): Promise<BuiltInLesson> {
  const source = readSource(readTextFile(join(FOLDER, 'sources', `${id}.yaml`)), `src/lessons/sources/${id}.yaml`);
  return { id, source, compiled: await compile(source) };
}

export async function compileScene(id: string): Promise<BuiltInScene> {
  const { title, challenge } = readMenuScene(readTextFile(join(FOLDER, 'sources', `${id}.yaml`)), `src/lessons/sources/${id}.yaml`);
  const report: ReportEntry[] = [];
  return { id, title, source: challenge, compiled: await compileChallenge(title, challenge, report), report };
}

/** The contents of `compiled/`, by file name. */
export function compiledFiles(lessons: readonly BuiltInLesson[], scenes: readonly BuiltInScene[]): ReadonlyMap<string, string> {
  const heads: { readonly lessons: readonly LessonHead[]; readonly scenes: readonly SceneHead[] } = {
    lessons: lessons.map(({ id, source: { minutes, title } }) => ({ id, minutes, title })),
    scenes: scenes.map(({ id, title, source: { text } }) => ({ id, title, text })),
  };
  const files: readonly (readonly [string, unknown])[] = [
    ['heads', heads],
    ...lessons.map((lesson) => [lesson.id, toJson(lesson)] as const),
    ...scenes.map(({ id, compiled }) => [id, writeRun(compiled.run)] as const),
  ];
  return new Map(files.map(([name, json]) => [`${name}.json`, `${JSON.stringify(json, undefined, 1)}\n`]));
}

export function compiledPath(name: string): string {
  return join(FOLDER, 'compiled', name);
}

function toJson({ id, source: { node, minutes, title, look }, compiled: { scenes, challenge } }: BuiltInLesson): CompiledLesson {
  return {
    id,
    minutes,
    title,
    ...(look === undefined ? {} : { look }),
    scenes: scenes.map((run) => writeRun(run)),
    challenge: challenge === undefined ? node.refuse('challenge is missing') : { ...challenge, run: writeRun(challenge.run) },
  };
}
