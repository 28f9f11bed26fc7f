/** Reads the run file of `serve --run` and `trace`. */
import { ENGLISH, formatRunReadError } from '../../i18n/index.ts';
import { type RunReadError, readRunFile, type SavedRun } from '../../runs/index.ts';
import { readFileBytes, UsageError } from './parseArguments.ts';

/** Throws {@link UsageError} if the file is invalid. @param command the prefix of the warning about unknown fields */
export function readRun(path: string, command: string): SavedRun {
  const read = readRunFile(readFileBytes(path));
  const refuse = (refusal: RunReadError): never => {
    const { why, where } = formatRunReadError(ENGLISH, refusal);
    throw new UsageError([path, where, why].filter((part) => part !== '').join(': '));
  };
  if (!read.ok) return refuse(read.error);
  const { run, ignored, misspelling } = read.value;
  if (misspelling !== undefined) return refuse(misspelling);
  if (ignored.length > 0) process.stderr.write(`${command}: ${path}: ignoring unknown fields: ${ignored.join(', ')}\n`);
  return run;
}
