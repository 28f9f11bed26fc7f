/** Reads the arguments and the run file of `trace`, and chooses the format. */
import { parseDuration, type SavedRun } from '../../runs/index.ts';
import { SECOND, type SimTime } from '../../sim/index.ts';
import type { TimeRange } from '../../view/index.ts';
import { type KnownOptions, type ParsedArgs, UsageError } from '../shared/parseArguments.ts';
import { readRun } from '../shared/readRunFile.ts';
import { rowBudgetFor } from '../shared/rowBudget.ts';
import { jsonLines } from './jsonLines.ts';
import { mermaidOfRun } from './mermaidOfRun.ts';
import { shivizLines } from './shivizLines.ts';

export const TRACE_OPTIONS: KnownOptions = { flags: [], values: ['from', 'to', 'format', 'max-rows'] };

type Warn = (text: string) => void;

const FORMATS = new Map<string, (run: SavedRun, range: TimeRange, maxRows: number, warn: Warn) => Iterable<string>>([
  ['json', jsonLines],
  ['mermaid', mermaidOfRun],
  ['shiviz', shivizLines],
]);

/** Throws {@link UsageError} at once. The run is replayed as the lines are read, which throws it at the row budget. */
export function traceLines(args: ParsedArgs, warn: Warn): Iterable<string> {
  const [path, another] = args.operands;
  if (path === undefined) throw new UsageError('no run file given');
  if (another !== undefined) throw new UsageError(`one run file at a time, not also ${another}`);
  const name = args.values.get('format') ?? 'json';
  const format = FORMATS.get(name);
  if (format === undefined) throw new UsageError(`--format is json, mermaid or shiviz, not "${name}"`);
  const from = timeOption(args, 'from') ?? 0;
  const to = timeOption(args, 'to');
  if (to !== undefined && from > to)
    throw new UsageError(`--from ${args.values.get('from')} is after --to ${args.values.get('to')}`);
  const run = readRun(path, 'trace');
  if ((to ?? from) > run.end || run.end === 0)
    warn(`${path}: the run ends at ${run.end / SECOND} s; set "end" in the file to replay more`);
  const range = { from, to: Math.min(to ?? run.end, run.end) };
  return format(run, range, rowBudgetFor(args, run, range.to), warn);
}

/** Seconds (`2.5`), a number with a unit (`500ms`, `2m`), or the page's clock (`01:05.250`). */
function timeOption(args: ParsedArgs, name: string): SimTime | undefined {
  const text = args.values.get(name);
  if (text === undefined) return undefined;
  const [, minutes, seconds = '0'] = /^(\d+):([0-5]\d(?:\.\d+)?)$/.exec(text) ?? /^(\d+(?:\.\d+)?)m$/.exec(text) ?? [];
  if (minutes !== undefined) return Math.round((Number(minutes) * 60 + Number(seconds)) * SECOND);
  const time = parseDuration(/^[\d.]+$/.test(text) ? `${text}s` : text);
  if (time === undefined)
    throw new UsageError(`--${name} is a time of 0 seconds or more, like 2.5, 500ms or 01:05.250, not "${text}"`);
  return time;
}
