/** Compiles the built-in lessons, scenes and lab runs from `src/lessons/sources/` into the files of `src/lessons/compiled/`. */
import { basename, join } from 'node:path';
import type { BilingualText, Challenge, CompiledLesson, LessonHead, SceneHead } from '../../lessons/index.ts';
import { writeRun } from '../../runs/index.ts';
import type { UnsafeSwitch } from '../../sim/index.ts';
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

/** @param id the path below `sources/`, without `.yaml` */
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

export function compileLabRun(name: UnsafeSwitch): Promise<BuiltInLesson> {
  return compileLesson(`lab/${name}`);
}

/** The contents of `compiled/lab.json`. Each run opens at its first caption. */
export function compiledLabFile(runs: readonly BuiltInLesson[]): string {
  const entries = runs.map(({ id, source: { node, title }, compiled }) => {
    const run = compiled.scenes[0] ?? node.refuse('has no steps');
    const place = { at: run.marks[0]?.at ?? run.place.at, isPlaying: false };
    return [basename(id), { title, run: writeRun({ ...run, place }) }];
  });
  return `${JSON.stringify(Object.fromEntries(entries), undefined, 1)}\n`;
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
