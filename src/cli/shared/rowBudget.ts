/** The row budget of the commands that replay a run file: `--max-rows`, and the error for a run that exceeds it. */
import { ENGLISH, formatRunReadError } from '../../i18n/index.ts';
import { minRows, type SavedRun } from '../../runs/index.ts';
import { MAX_RUN_ROWS, SECOND, type SimTime } from '../../sim/index.ts';
import { integerOption, type ParsedArgs, UsageError } from './parseArguments.ts';

/** @param stoppedAt how far the run was replayed; omitted: it was refused without a replay */
export function rowBudgetError(maxRows: number, stoppedAt?: SimTime): UsageError {
  const { why } = formatRunReadError(ENGLISH, { code: 'rows', most: maxRows });
  const stopped = stoppedAt === undefined ? '' : ` The replay stopped at ${stoppedAt / SECOND} s.`;
  return new UsageError(`${why}${stopped} Raise the limit with --max-rows.`);
}

/** The value of `--max-rows`. Throws {@link UsageError} if the run is certain to exceed it before `until`. */
export function rowBudgetFor(args: ParsedArgs, run: SavedRun, until: SimTime): number {
  const maxRows = integerOption(args, 'max-rows', MAX_RUN_ROWS, 1, Number.MAX_SAFE_INTEGER);
  if (minRows(run, until) > maxRows) throw rowBudgetError(maxRows);
  return maxRows;
}
