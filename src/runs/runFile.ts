/** Reads and writes run files (`*.etcdscope.json`), and reports errors with their line. */
import { type Bytes, fail, ok, type Result, readText, utf8Encode } from '../base/index.ts';
import { readRun, writeRun } from './format/run.ts';
import { locateError, parseJsonText, suggestionOf, withoutLine } from './jsonText.ts';
import type { RunReadError } from './model/errors.ts';
import { MAX_FILE_BYTES } from './model/limits.ts';
import type { SavedRun } from './model/savedRun.ts';
import { print } from './validation/printJson.ts';
import { pathOf } from './validation/shape.ts';

export interface ReadRun {
  readonly run: SavedRun;
  /** Unknown fields that were ignored, for display: `consoles.colour`, or `jornal (journal?)` for a likely misspelling. */
  readonly ignored: readonly string[];
}

/**
 * Serializes a run and checks that it can be read back. Fails if the run exceeds `model/limits.ts`.
 *
 * @param schemaUrl see {@link writeRunFile}
 */
export function toRunFile(run: SavedRun, schemaUrl?: (fileName: string) => string): Result<Bytes, RunReadError> {
  const file = writeRunFile(run, schemaUrl);
  const read = withoutLine(readRunFile(file));
  return read.ok ? ok(file) : read;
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
  return text === undefined ? fail({ code: 'encoding' }) : readRunText(text);
}

export function readRunText(text: string): Result<ReadRun, RunReadError> {
  const json = parseJsonText(text);
  if (!json.ok) return json;
  const run = readRun(json.value);
  if (!run.ok) return fail(run.error.code === 'content' ? locateError(run.error, text) : run.error);
  const ignored = run.value.ignored.map((problem) => {
    const suggestion = suggestionOf(problem);
    return suggestion === undefined ? pathOf(problem.trail) : `${pathOf(problem.trail)} (${suggestion}?)`;
  });
  return ok({ run: run.value.run, ignored });
}
