/** `etcdscope sim --run FILE`: replays a saved run under the invariant monitor, and reports what was violated. */
import type { SavedRun } from '../../runs/index.ts';
import {
  advanceInline,
  type Baseline,
  checkReleased,
  createInlineRun,
  createMonitor,
  type InvariantReport,
  invariantOf,
  invariantReport,
  isAtRowBudget,
  MAX_RUN_ROWS,
  SECOND,
  type SimTime,
  switchesOf,
  traceDigest,
  type Violation,
  violationsOf,
} from '../../sim/index.ts';
import { type ParsedArgs, UsageError } from '../shared/parseArguments.ts';
import { readRun } from '../shared/readRunFile.ts';
import { rowBudgetError, rowBudgetFor } from '../shared/rowBudget.ts';
import { describeExceptions, exceptionsIn, excusedLines } from './describeExceptions.ts';
import { violationLines } from './describeViolation.ts';

/** A file without `end` ends at its last action, which has then not happened yet. Such a run is played for this much longer. */
const TIME_AFTER_LAST_ACTION = 10 * SECOND;

export interface CheckedFile extends InvariantReport {
  readonly elapsed: SimTime;
  readonly traceHash: string;
  readonly violations: readonly Violation[];
}

/** Throws {@link UsageError} if the run exceeds `maxRows`. */
export function checkSavedRun({ scenario, journal, end }: SavedRun, maxRows = MAX_RUN_ROWS): CheckedFile {
  const run = createInlineRun(scenario, { journal, maxRows });
  const monitor = createMonitor(run);
  const until = (journal.at(-1)?.at ?? 0) < end ? end : end + TIME_AFTER_LAST_ACTION;
  while (run.kernel.now < until && !isAtRowBudget(run.kernel))
    checkReleased(monitor, advanceInline(run, Math.min(until, run.kernel.now + SECOND)));
  const elapsed = run.kernel.now;
  // A run that was saved at its budget is complete at `end`, even with an action pending there.
  if (elapsed < until && elapsed !== end) throw rowBudgetError(maxRows, elapsed);
  return { ...invariantReport(monitor, run), elapsed, traceHash: traceDigest(run.kernel.hash), violations: violationsOf(monitor) };
}

/** Throws {@link UsageError} for a bad file. @returns the exit code and what to print */
export function checkRunFile(path: string, args: ParsedArgs): { readonly exitCode: number; readonly output: string } {
  const other = [...args.values.keys(), ...args.flags].find((option) => !['run', 'json', 'max-rows'].includes(option));
  if (other !== undefined) throw new UsageError(`--run cannot be combined with --${other}: the file describes the whole run`);
  if (args.operands.length > 0) throw new UsageError(`one run file at a time, not also ${args.operands[0]}`);
  const saved = readRun(path, 'sim');
  const checked = checkSavedRun(saved, rowBudgetFor(args, saved, saved.end));
  const output = args.flags.has('json') ? JSON.stringify(toJson(saved, checked)) : describe(path, saved, checked).join('\n');
  return { exitCode: checked.violations.length > 0 ? 1 : 0, output: `${output}\n` };
}

/** The listed invariants that were violated, in order of their first violation. */
function violatedIn({ violations }: CheckedFile): string[] {
  return [...new Set(violations.map(({ rule }) => invariantOf(rule) ?? rule))];
}

function toJson({ scenario }: SavedRun, checked: CheckedFile): object {
  const { elapsed, invariants, ...report } = checked;
  return {
    ok: report.violations.length === 0,
    seed: scenario.seed,
    members: scenario.members,
    unsafe: switchesOf(scenario),
    ranMicroseconds: elapsed,
    violated: violatedIn(checked),
    invariants: invariants.map(({ invariant, checks, undecided }) => ({ invariant, checks, undecided })),
    ...report,
    ...exceptionsIn(checked),
  };
}

const seconds = (time: SimTime): string => `${(time / SECOND).toFixed(3)} s`;

function describe(path: string, { scenario }: SavedRun, checked: CheckedFile): string[] {
  const { elapsed, traceHash, invariants, violations, availability, baselines, panics } = checked;
  const unsafe = switchesOf(scenario);
  const checks = invariants.reduce((sum, each) => sum + each.checks, 0);
  const undecided = invariants.reduce((sum, each) => sum + each.undecided, 0);
  const { leaderlessTotal, leaderlessLongest, oldestWaiting } = availability;
  const waiting =
    oldestWaiting === undefined ? '' : `; call ${oldestWaiting.call} has waited for ${seconds(elapsed - oldestWaiting.since)}`;
  return [
    `${path}: ${scenario.members} members, ${(elapsed / SECOND).toFixed(1)} virtual seconds, trace ${traceHash}`,
    ...(unsafe.length > 0 ? [`  unsafe: ${unsafe.join(', ')}`] : []),
    `  ${checks} checks, ${undecided} undecided`,
    `  no leader for ${seconds(leaderlessTotal)}, at most ${seconds(leaderlessLongest)} at a time${waiting}`,
    ...baselines.map((baseline) => `  ${describeBaseline(baseline)}`),
    ...panics.map(({ member, time, message }) => `  member ${member} panicked at ${seconds(time)}: ${message}`),
    ...checked.excused.flatMap(excusedLines),
    ...violations.flatMap(violationLines),
    ...verdictLines(checked),
  ];
}

/** Scripts read the list after "violated: ", so exceptions get a line before it. */
function verdictLines(checked: CheckedFile): string[] {
  const violated = violatedIn(checked);
  const exceptions = describeExceptions([exceptionsIn(checked)]);
  if (violated.length > 0) return [...(exceptions === '' ? [] : [`also: ${exceptions}`]), `violated: ${violated.join(', ')}`];
  return [exceptions === '' ? 'all invariants hold' : `invariants hold, except: ${exceptions}`];
}

function describeBaseline({ cause, time, member, loss, revision }: Baseline): string {
  if (cause === 'restore' && time === 0)
    return `baseline: a restored snapshot at revision ${revision}; the run has no record of the writes that it lost`;
  const reason = {
    wipe: `a wipe of member ${member}`,
    forceNewCluster: `--force-new-cluster of member ${member}`,
    restore: `a restore at revision ${revision}`,
  }[cause];
  const lost =
    loss === undefined
      ? ''
      : `; lost from index ${loss.fromIndex} on: committed entries ${loss.entryCount}, acknowledged writes ${loss.writeCount}`;
  return `new baseline at ${seconds(time)} after ${reason}${lost}`;
}
