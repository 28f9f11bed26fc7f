/** `etcdscope sim`: runs seeded random workloads under random faults, and checks all invariants. */
import { setFlagsFromString } from 'node:v8';
import { CHAOS_KINDS, ETCD_SWITCHES, MAX_RUN_ROWS, PAPER_SWITCHES, SECOND } from '../sim/index.ts';
import { isChildProcess } from './shared/childProcesses.ts';
import { invocationOf } from './shared/installation.ts';
import { type ParsedArgs, runCommand, UsageError } from './shared/parseArguments.ts';
import { checkRunFile } from './sim/checkRunFile.ts';
import { checkClaimsAndPrint, checkClaimsAndResults, readClaimsConfig } from './sim/claims/claimsCommand.ts';
import { describeExceptions } from './sim/describeExceptions.ts';
import { violationLines } from './sim/describeViolation.ts';
import { MAX_LISTED_RUNS, readSimConfig, SIM_OPTIONS, type SimConfig } from './sim/parseSimArguments.ts';
import { FAULT_KINDS } from './sim/randomPlan.ts';
import { type RunResult, runSeed } from './sim/runSeed.ts';
import { runSeeds, serveSeeds } from './sim/runSeeds.ts';
import { readSearchConfig, searchAndPrint, serveSearchTasks } from './sim/searchCommand.ts';

const HELP = `usage: ${invocationOf('sim')} [OPTIONS]

Runs a cluster in virtual time with a random workload and random faults, then heals it and reads every acknowledged write
back from every member. Runs are deterministic: the same options give exactly the same run.

  --seed N           random seed (default 1)
  --seeds A..B       one run for each of these seeds
  --members N        cluster size, 1 to 9 (default 5)
  --duration T       virtual duration of the workload and faults, such as 500ms or 2m (default 20s)
  --faults LIST      names from --list, separated by commas; all; or none (default crash,cut,partition)
  --faults chaos     the seed chooses a mix of faults, the snapshot count and, unless given, --members (3 to 7) and --storage
  --unsafe LIST      change rules, by names separated by commas, such as no-fsync; a mistake in Figure 2, such as keep-vote,
                     runs on the Raft paper's cluster, without PreVote and CheckQuorum
  --list             print the names of the faults; with --json also those for --unsafe, in unsafe and paperSwitches
  --clients N        number of clients, 1 to 50 (default 4)
  --rate N           total calls per virtual second, 0 to 1000 (default 10)
  --storage MODE     disk writes: sync, as in etcd, or async (default sync)
  --quota BYTES      storage quota per member, like etcd's --quota-backend-bytes; -1: none (default 2147483648)
  --lives            also add, promote and remove members, transfer leadership, and take frequent snapshots; the seed
                     decides everything but --members (default 3, 5 or 7, by seed) and --duration (default 30s)
  --run FILE         replay a saved run instead, and name the invariants that it violates; takes only --json and --max-rows
  --max-rows N       with --run: the most trace rows to replay (default ${MAX_RUN_ROWS})
  --jobs N           processes that run seeds (default: one for each core if there are more than ${MAX_LISTED_RUNS} seeds, else 1)
  --json             print one JSON object, with a traceHash and counts for each run
  --help             print this help

With --search, it tries short random fault schedules until one violates an invariant, and shrinks that run. The same seed finds the
same counterexample. It takes --unsafe, --seed, --json, --jobs (default: one for each core, up to 8) and these:

  --search           search for a counterexample: --unsafe no-fsync --search --out lost.etcdscope.json
  --preset KIND      etcd (default) or paper, which a mistake in Figure 2 implies. With paper, a run also counts if it is stuck:
                     a repaired majority commits no put for 30 election timeouts
  --timeout T        real time after which the search ends, within 3 more seconds (default 120s)
  --out FILE         write the counterexample as a run file; nothing is written if none is found

With --claims, it tests the page's predictions and advice ("retry", "any 2 may fail", "cannot commit") on copies of random runs. The
seed chooses the settings, faults and membership changes. It also compares what the page says about random commands (revision, stale
or not, lock holder) with an independent model. It takes --seed, --seeds, --jobs, --json and these:

  --claims           test about 20 claims for each seed: --claims --seeds 1..100
  --out FILE         write the run up to the first false claim or result as a run file; nothing is written if none is false

Exit code: 0 all invariants held, 1 one was violated, a run was stuck or a claim was false, 2 invalid arguments,
an invalid file or a run above --max-rows.
Excused damage, such as a write lost to a wipe, and undecided checks leave it at 0; the last line names them.
`;

const BATCH = 100;
/**
 * From this many calls, a run saves memory by collecting garbage more often. V8 otherwise lets the heap grow to four times what is
 * live.
 */
const MANY_CALLS = 20_000;

/** Labels of the counts, in print order. */
const COUNT_LABELS: Readonly<Record<string, string>> = {
  rows: 'rows',
  writesAnswered: 'writes answered',
  readsAnswered: 'reads answered',
  unanswered: 'calls not answered',
  readBack: 'read back',
  leaderChanges: 'changes of leader',
  crashes: 'crashes',
  committed: 'entries committed',
  overwritten: 'entries overwritten',
  snapshots: 'snapshots received',
  lost: 'messages lost',
  undecidedKeys: 'keys undecided',
  changes: 'changes of membership',
  joints: 'joint configurations',
  transfers: 'leaderships handed on',
  joins: 'members joined',
  exits: 'exits of removed members',
  compactions: 'log compactions',
};

process.exitCode = runCommand({ name: 'sim', help: HELP, known: SIM_OPTIONS }, process.argv.slice(2), main);

function main(args: ParsedArgs): number {
  if (args.flags.has('claims')) {
    const claims = readClaimsConfig(args);
    if (isChildProcess()) serveSeeds(checkClaimsAndResults);
    else void checkClaimsAndPrint(claims).then(setExitCode);
    return 0;
  }
  const path = args.values.get('run');
  if (path !== undefined) {
    const { exitCode, output } = checkRunFile(path, args);
    process.stdout.write(output);
    return exitCode;
  }
  if (args.values.has('max-rows')) throw new UsageError('--max-rows needs --run');
  const search = readSearchConfig(args);
  if (search !== undefined) {
    if (isChildProcess()) serveSearchTasks();
    else void searchAndPrint(search).then(setExitCode);
    return 0;
  }
  const config = readSimConfig(args);
  if (config.type !== 'lives' && (config.common.rate * config.common.duration) / SECOND >= MANY_CALLS)
    setFlagsFromString('--heap-growing-percent=25');
  if (args.flags.has('list'))
    process.stdout.write(
      `${config.isJson ? JSON.stringify({ faults: FAULT_KINDS, unsafe: ETCD_SWITCHES, paperSwitches: PAPER_SWITCHES }) : FAULT_KINDS.join('\n')}\n`,
    );
  else if (isChildProcess()) serveSeeds((seed) => runSeed(config, seed));
  else void runAndPrint(config).then(setExitCode);
  return 0;
}

function setExitCode(exitCode: number): void {
  process.exitCode = exitCode;
}

/** @returns the exit code */
async function runAndPrint(config: SimConfig): Promise<number> {
  const { first, last } = config.seeds;
  const isMany = last - first >= MAX_LISTED_RUNS;
  const results: RunResult[] = [];
  let batch: RunResult[] = [];
  await runSeeds(
    config,
    (seed, onProgress) => runSeed(config, seed, onProgress),
    (one) => {
      const { seed } = one.report;
      results.push(one);
      batch.push(one);
      if (config.isJson) return;
      if (!isMany || one.report.violations.length > 0) print(one);
      if (isMany && (seed % BATCH === 0 || seed === last)) {
        process.stdout.write(`seeds ${batch[0]?.report.seed}..${seed}: ${formatCounts(sumOf(batch))}\n`);
        batch = [];
      }
    },
  );
  if (!config.isJson && config.type === 'chaos') {
    const injected = sumOf(results, 'injected');
    process.stdout.write(`faults: ${CHAOS_KINDS.map((kind) => `${injected[kind] ?? 0} ${kind}`).join(', ')}\n`);
  }
  const failedCount = results.filter(({ report }) => report.violations.length > 0).length;
  if (config.isJson) process.stdout.write(`${JSON.stringify(toJson(results, config))}\n`);
  else if (results.length > 1) {
    if (isMany) process.stdout.write(`all: ${formatCounts(sumOf(results))}\n`);
    process.stdout.write(`${results.length} runs, ${failedCount} broken\n`);
  }
  const exceptions = describeExceptions(results.map(({ report }) => report));
  if (!config.isJson && exceptions !== '')
    process.stdout.write(`${failedCount > 0 ? 'also' : 'invariants hold, except'}: ${exceptions}\n`);
  return failedCount > 0 ? 1 : 0;
}

/** A single run's fields are at the top level; several runs are listed in `runs`. */
function toJson(results: readonly RunResult[], config: SimConfig): Record<string, unknown> {
  const runs = results.map(({ report: { elapsed, ...report }, counts, injected }) => ({
    ...report,
    counts,
    injected,
    ranMicroseconds: elapsed,
  }));
  const [only] = runs;
  const settings =
    config.type === 'lives'
      ? { lives: true, duration: config.duration }
      : {
          duration: config.common.duration,
          faults: config.type === 'chaos' ? FAULT_KINDS : [...config.common.faults],
          clients: config.common.clients,
          rate: config.common.rate,
          storage: config.common.storage,
          quota: config.common.quotaBytes, // JSON omits it if undefined
          unsafe: config.common.unsafe?.length ? config.common.unsafe : undefined,
        };
  const options = { ...settings, ok: results.every(({ report }) => report.violations.length === 0) };
  return runs.length === 1 && only !== undefined ? { ...options, ...only } : { ...options, runs };
}

function print({ report, counts, rerunFlags }: RunResult): void {
  const { seed, members, elapsed, violations, thrown, traceHash } = report;
  const lines = [`seed ${seed}: ${members} members, ${(elapsed / SECOND).toFixed(1)} virtual seconds, trace ${traceHash}`];
  lines.push(`  ${formatCounts(counts)}`);
  for (const violation of violations.slice(0, 20)) lines.push(...violationLines(violation));
  if (violations.length > 20) lines.push(`  and ${violations.length - 20} more`);
  for (const stack of thrown) lines.push(stack);
  if (violations.length > 0) lines.push(`  again: npm run sim -- ${rerunFlags}`);
  process.stdout.write(`${lines.join('\n')}\n`);
}

function formatCounts(counts: Readonly<Record<string, number>>): string {
  return Object.entries(COUNT_LABELS)
    .filter(([name]) => counts[name] !== undefined)
    .map(([name, args]) => `${counts[name]} ${args}`)
    .join(', ');
}

function sumOf(results: readonly RunResult[], field: 'counts' | 'injected' = 'counts'): Record<string, number> {
  const sum: Record<string, number> = {};
  for (const result of results)
    for (const [name, count] of Object.entries(result[field] ?? {})) sum[name] = (sum[name] ?? 0) + count;
  return sum;
}
