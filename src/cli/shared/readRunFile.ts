/** Reads the run file of `serve --run` and `trace`. */
import { ENGLISH, formatRunReadError } from '../../i18n/index.ts';
import { readRunFile, type SavedRun } from '../../runs/index.ts';
import { readFileBytes, UsageError } from './parseArguments.ts';

/**
 * Throws {@link UsageError} if the file is invalid.
 * @param command the prefix of the warning about unknown fields
 */
export function readRun(path: string, command: string): SavedRun {
  const read = readRunFile(readFileBytes(path));
  if (!read.ok) {
    const { why, where } = formatRunReadError(ENGLISH, read.error);
    throw new UsageError([path, where, why].filter((part) => part !== '').join(': '));
  }
  const { run, ignored } = read.value;
  if (ignored.length > 0) process.stderr.write(`${command}: ${path}: ignoring unknown fields: ${ignored.join(', ')}\n`);
  return run;
}
