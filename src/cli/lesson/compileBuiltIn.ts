/**
 * Compiles the built-in lessons, drills, scenes and lab runs from `src/lessons/sources/` into the files of `src/lessons/compiled/`.
 * The catalog is derived from the source files.
 */
import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  assembleLesson,
  type ChallengeSource,
  type Compiled,
  compile,
  compileChallenge,
  compileMenuScene,
  type LessonSource,
  type ReportEntry,
  readDrill,
  readMenuScene,
  readSource,
} from '../../compiler/index.ts';
import { type Catalog, type Challenge, type CompiledDrill, type CompiledLesson, INTRO_ID } from '../../lessons/index.ts';
import { writeRun } from '../../runs/index.ts';
import type { UnsafeSwitch } from '../../sim/index.ts';
import { readTextFile } from '../shared/readInputFiles.ts';

const FOLDER = join(import.meta.dirname, '../../lessons');

/** A file of `compiled/`. */
export interface CompiledFile {
  readonly path: string;
  readonly text: string;
}

export interface BuiltInLesson {
  readonly id: string;
  readonly source: LessonSource;
  readonly compiled: Compiled;
}

/** A drill or a scene. */
export interface BuiltInChallenge {
  readonly id: string;
  readonly source: ChallengeSource;
  readonly compiled: Challenge;
  readonly report: readonly ReportEntry[];
  readonly file: CompiledFile;
}

/**
 * Reads every source without playing it. Lessons follow the introduction by chapter, drills and scenes by `order`, and ties by id.
 */
export function readCatalog(): Catalog {
  const ids = readdirSync(join(FOLDER, 'sources'), { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.yaml'));
  const readFolder = <T>(folder: string, read: (text: string, file: string) => T) =>
    ids
      .filter((path) => dirname(path) === folder)
      .map((path) => basename(path, '.yaml'))
      .sort()
      .map((id) => ({ ...readBuiltIn(folder === '.' ? id : `${folder}/${id}`, read), id }));
  return {
    lessons: readFolder('.', readSource)
      .map(({ id, node, chapter, minutes, title }) => ({
        id,
        chapter: chapter || node.fail('chapter is missing'),
        minutes,
        title,
      }))
      .sort((a, b) => Number(b.id === INTRO_ID) - Number(a.id === INTRO_ID) || a.chapter - b.chapter),
    drills: readFolder('drills', readDrill)
      .sort((a, b) => a.order - b.order)
      .map(({ id, minutes, title }) => ({ id, minutes, title })),
    scenes: readFolder('scenes', readMenuScene)
      .sort((a, b) => a.order - b.order)
      .map(({ id, title, challenge: { text }, endings }) => ({
        id,
        title,
        text,
        ...(endings && { endings: endings.map((ending) => ({ ...ending, when: ending.when.text })) }),
      })),
  };
}

/** @param id the path below `sources/`, without `.yaml` */
export async function compileLesson(id: string, isInCourse = true): Promise<BuiltInLesson> {
  const source = readBuiltIn(id, readSource);
  return { id, source, compiled: await compile(source, isInCourse) };
}

export async function compileDrill(id: string): Promise<BuiltInChallenge> {
  const { title, minutes, story, challenge: source } = readBuiltIn(`drills/${id}`, readDrill);
  const report: ReportEntry[] = [];
  const compiled = await compileChallenge(title, source, report);
  const json: CompiledDrill = { id, minutes, title, story, challenge: { ...compiled, run: writeRun(compiled.run) } };
  return { id, source, compiled, report, file: jsonFile(`drills/${id}`, json) };
}

export async function compileScene(id: string): Promise<BuiltInChallenge> {
  const { title, challenge: source } = readBuiltIn(`scenes/${id}`, readMenuScene);
  const report: ReportEntry[] = [];
  const compiled = await compileMenuScene(title, source, report);
  return { id, source, compiled, report, file: jsonFile(`scenes/${id}`, writeRun(compiled.run)) };
}

export function compileLabRun(name: UnsafeSwitch): Promise<BuiltInLesson> {
  return compileLesson(`lab/${name}`, false);
}

export function catalogFile(catalog: Catalog): CompiledFile {
  return jsonFile('heads', catalog);
}

export function lessonFile({ id, source, compiled }: BuiltInLesson): CompiledFile {
  if (compiled.challenge === undefined && id !== INTRO_ID) source.node.fail('challenge is missing');
  const json: CompiledLesson = assembleLesson(id, source, compiled, writeRun);
  return jsonFile(`lessons/${id}`, json);
}

/** The contents of `compiled/lab.json`. Each run opens at its first caption. */
export function compiledLabFile(runs: readonly BuiltInLesson[]): string {
  const entries = runs.map(({ id, source: { node, title }, compiled }) => {
    const run = compiled.scenes[0] ?? node.fail('has no steps');
    const place = { at: run.marks[0]?.at ?? run.place.at, isPlaying: false };
    return [basename(id), { title, run: writeRun({ ...run, place }) }];
  });
  return jsonFile('lab', Object.fromEntries(entries)).text;
}

export function compiledPath(name: string): string {
  return join(FOLDER, 'compiled', name);
}

function jsonFile(name: string, json: unknown): CompiledFile {
  return { path: compiledPath(`${name}.json`), text: `${JSON.stringify(json, undefined, 1)}\n` };
}

function readBuiltIn<T>(name: string, read: (text: string, file: string) => T): T {
  return read(readTextFile(join(FOLDER, 'sources', `${name}.yaml`)), `src/lessons/sources/${name}.yaml`);
}
