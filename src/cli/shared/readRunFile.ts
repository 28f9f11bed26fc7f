/** Reads the run file of `serve --run` and `trace`. */
import type { Bytes } from '../../base/index.ts';
import { ENGLISH, formatRunReadError } from '../../i18n/index.ts';
import { readRunFile, type SavedRun } from '../../runs/index.ts';
import { UsageError } from './parseArguments.ts';
import { readFileBytes } from './readInputFiles.ts';

/**
 * Throws {@link UsageError} if the file is invalid.
 * @param command the prefix of the warning about unknown fields
 */
export function readRun(path: string, command: string): SavedRun {
  const { run, ignored } = decodeRun(readFileBytes(path), path);
  if (ignored.length > 0) process.stderr.write(`${command}: ${path}: ignoring unknown fields: ${ignored.join(', ')}\n`);
  return run;
}

/** Throws {@link UsageError}, which calls the file `name`. */
export function decodeRun(file: Bytes, name: string): { readonly run: SavedRun; readonly ignored: readonly string[] } {
  const read = readRunFile(file);
  if (read.ok) return read.value;
  const { why, where } = formatRunReadError(ENGLISH, read.error);
  throw new UsageError([name, where, why].filter((part) => part !== '').join(': '));
}
