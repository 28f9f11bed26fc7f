/** Reads and writes run files (`*.etcdscope.json`), and reports errors with their line. */
import { type Bytes, fail, ok, type Result, readText, utf8Encode } from '../base/index.ts';
import { readRun, writeRun } from './format/run.ts';
import type { RunReadError } from './model/errors.ts';
import { MAX_FILE_BYTES, MAX_JSON_VALUES } from './model/limits.ts';
import type { SavedRun } from './model/savedRun.ts';
import { findInJson, parseJson } from './validation/parseJson.ts';
import { print } from './validation/printJson.ts';
import { keysOf, pathOf, type ShapeError } from './validation/shape.ts';

export interface ReadRun {
  readonly run: SavedRun;
  /** Unknown fields that were ignored, for display: `consoles.colour`, or `jornal (journal?)` for a likely misspelling. */
  readonly ignored: readonly string[];
  /** The first ignored field that is a likely misspelling, as an error for callers that reject such a file. */
  readonly misspelling?: RunReadError;
}

/**
 * Serializes a run and checks that it can be read back. Fails if the run exceeds `model/limits.ts`.
 *
 * @param schemaUrl see {@link writeRunFile}
 */
export function toRunFile(run: SavedRun, schemaUrl?: (fileName: string) => string): Result<Bytes, RunReadError> {
  const file = writeRunFile(run, schemaUrl);
  const read = readRunFile(file);
  if (read.ok) return ok(file);
  // The file was never written, so a line number would not help.
  return fail(read.error.code === 'content' ? { ...read.error, line: 0 } : read.error);
}

/**
 * Serializes a run without checking it.
 *
 * @param run must be within `model/limits.ts`, or the file cannot be read back
 * @param schemaUrl gives the URL of a JSON Schema in `public/`, for editors
 */
export function writeRunFile(run: SavedRun, schemaUrl?: (fileName: string) => string): Bytes {
  return utf8Encode(`${print(writeRun(run, schemaUrl))}\n`);
}

/** Decodes and parses a run file. */
export function readRunFile(file: Bytes): Result<ReadRun, RunReadError> {
  if (file.length > MAX_FILE_BYTES) return fail({ code: 'long', unit: 'bytes', count: file.length, most: MAX_FILE_BYTES });
  const text = readText(file);
  return text.ok ? readRunText(text.value) : fail({ code: 'encoding', flaw: text.error });
}

export function readRunText(text: string): Result<ReadRun, RunReadError> {
  const json = parseJson(text, MAX_JSON_VALUES);
  if (!json.ok) {
    const { code, at } = json.error;
    const line = lineOf(text, at);
    if (code === 'many') return fail({ code: 'long', unit: 'things', count: MAX_JSON_VALUES + 1, most: MAX_JSON_VALUES });
    const name = text.slice(at + 1, text.indexOf('"', at + 1));
    if (code === 'twice') return fail({ code: 'content', path: name, line, problem: { code: 'twice', value: name } });
    const column = at - text.slice(0, at).lastIndexOf('\n');
    return fail({ code: 'syntax', line, column, found: String.fromCodePoint(text.codePointAt(at) ?? 0).replace('\0', '') });
  }
  const run = readRun(json.value);
  if (!run.ok) return fail(run.error.code === 'content' ? locate(run.error, text) : run.error);
  const ignored = run.value.ignored.map((flaw) => {
    const suggestion = suggestionOf(flaw);
    return suggestion === undefined ? pathOf(flaw.trail) : `${pathOf(flaw.trail)} (${suggestion}?)`;
  });
  const misspelled = run.value.ignored.find((flaw) => suggestionOf(flaw) !== undefined);
  return ok({ run: run.value.run, ignored, ...(misspelled && { misspelling: locate(misspelled, text) }) });
}

function suggestionOf({ problem }: ShapeError): string | undefined {
  return problem.code === 'unknown' ? problem.suggestion : undefined;
}

function locate({ trail, problem }: ShapeError, text: string): RunReadError {
  return { code: 'content', path: pathOf(trail), line: lineOf(text, findInJson(text, keysOf(trail))), problem };
}

function lineOf(text: string, at: number): number {
  return text.slice(0, at).split('\n').length;
}
