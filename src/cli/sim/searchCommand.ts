/** `etcdscope sim --search`: searches for a counterexample in child processes, and writes it as a run file. */
import { availableParallelism } from 'node:os';
import { ENGLISH } from '../../i18n/index.ts';
import { runOfCounterexample, writeRunFile } from '../../runs/index.ts';
import {
  CLUSTER_PRESETS,
  type ClusterPreset,
  MILLISECOND,
  needsPaperCluster,
  runSearchTask,
  SEARCH_GRACE_MS,
  SECOND,
  type SearchOptions,
  type SearchReport,
  type SearchState,
  type SearchTask,
  type SimTime,
  startCoordinator,
  UNSAFE_SWITCHES,
  type UnsafeSwitch,
} from '../../sim/index.ts';
import { checkWritable, saveRun } from '../serve/outputFiles.ts';
import { forkChildren, sendToParent, showProgress } from '../shared/childProcesses.ts';
import { invocationOf } from '../shared/installation.ts';
import { integerOption, MAX_SEED, type ParsedArgs, UsageError } from '../shared/parseArguments.ts';
import { violationLines } from './describeViolation.ts';
import { durationOf, unsafeOption } from './parseSimArguments.ts';

export interface SearchConfig {
  readonly options: SearchOptions;
  /** Real time, µs. */
  readonly timeout: SimTime;
  readonly out: string | undefined;
  readonly jobs: number;
  readonly isJson: boolean;
}

const SEARCH_ONLY = ['timeout', 'out', 'preset'];
const ALLOWED = [...SEARCH_ONLY, 'search', 'unsafe', 'seed', 'jobs', 'json'];
/** More processes take longer to start than most searches take. */
const MAX_DEFAULT_JOBS = 8;

/** Undefined without `--search`. Throws {@link UsageError}. */
export function readSearchConfig(args: ParsedArgs): SearchConfig | undefined {
  const given = [...args.flags, ...args.values.keys()];
  if (!args.flags.has('search')) {
    const stray = given.find((option) => SEARCH_ONLY.includes(option));
    if (stray !== undefined) throw new UsageError(`--${stray} needs --search`);
    return undefined;
  }
  const other = given.find((option) => !ALLOWED.includes(option));
  if (other !== undefined) throw new UsageError(`--search cannot be combined with --${other}`);
  const [extra] = args.operands;
  if (extra !== undefined) throw new UsageError(`unexpected word ${extra}`);
  const unsafe = unsafeOption(args);
  const out = args.values.get('out');
  if (out !== undefined) checkWritable(out);
  return {
    options: {
      unsafe: UNSAFE_SWITCHES.filter((name) => unsafe.includes(name)),
      seed: integerOption(args, 'seed', 1, 0, MAX_SEED),
      preset: presetOption(args, unsafe),
    },
    timeout: durationOf(args.values.get('timeout') ?? '120s', '--timeout'),
    out,
    jobs: integerOption(args, 'jobs', Math.min(MAX_DEFAULT_JOBS, availableParallelism()), 1, 1_024),
    isJson: args.flags.has('json'),
  };
}

function presetOption(args: ParsedArgs, unsafe: readonly UnsafeSwitch[]): ClusterPreset | undefined {
  const paperSwitch = unsafe.find((name) => needsPaperCluster([name]));
  const text = args.values.get('preset');
  if (text === undefined) return paperSwitch && 'paper';
  const preset = CLUSTER_PRESETS.find((known) => known === text);
  if (preset === undefined) throw new UsageError(`--preset is ${CLUSTER_PRESETS.join(' or ')}, not "${text}"`);
  if (preset !== 'paper' && paperSwitch !== undefined)
    throw new UsageError(`${paperSwitch} runs on the paper's cluster, not with --preset ${preset}`);
  return preset;
}

/** In a child process: runs each task that the parent sends, until it disconnects. */
export function serveSearchTasks(): void {
  process.on('message', (task: SearchTask) => sendToParent(runSearchTask(task, sendToParent)));
}

/** @returns the exit code */
export async function searchAndPrint(config: SearchConfig): Promise<number> {
  const { options, isJson } = config;
  const state = await search(config);
  const { tries, duration } = state;
  const subject = options.unsafe.length === 0 ? 'no unsafe switch' : options.unsafe.join(', ');
  const print = (json: object, lines: readonly string[]) =>
    process.stdout.write(`${isJson ? JSON.stringify({ ...options, ...json }) : lines.join('\n')}\n`);
  if (state.phase !== 'found') {
    const tried = `${tries} schedules (${Math.round(duration / SECOND)} virtual seconds)`;
    print({ ok: true, tries, ranMicroseconds: duration }, [`${subject}, seed ${options.seed}: no violation in ${tried}`]);
    return 0;
  }
  const { found, counterexample, isShrunk } = state;
  const { scenario, journal, violation, stall } = counterexample;
  const explain = ENGLISH.counterexampleSearch.stuck;
  const file = writeRunFile(runOfCounterexample(counterexample, `Counterexample: ${subject}`, explain));
  const failure = config.out === undefined ? undefined : saveRun(config.out, Buffer.from(file, 'latin1'));
  const out = failure === undefined ? config.out : undefined;
  const size = `${journal.length} ${journal.length === 1 ? 'action' : 'actions'} on ${scenario.members} members`;
  const violations = violation === undefined ? [] : [violation];
  const stuck = stall && { ...stall, explanation: explain(stall) };
  // `--run` checks only invariants.
  const check = stuck === undefined ? `, or check it with ${invocationOf('sim')} --run` : '';
  const json = { ok: false, tries: found, members: scenario.members, actions: journal.length, violations, stuck, out };
  print(isShrunk ? json : { ...json, timedOut: true }, [
    `${subject}, seed ${options.seed}: schedule ${found} ${stuck === undefined ? 'violates an invariant' : 'is stuck'}; ${isShrunk ? 'shrunk to' : 'the timeout ended shrinking at'} ${size}`,
    ...violations.flatMap(violationLines),
    ...(stuck === undefined ? [] : [`  ${stuck.explanation}`]),
    ...(config.out === undefined ? ['  --out FILE saves the run'] : []),
    ...(out === undefined ? [] : [`  saved as ${out}: drop it on the page${check}`]),
  ]);
  if (failure !== undefined) process.stderr.write(`sim: ${failure}\n`);
  return 1;
}

/** Resolves with the last state. */
async function search({ options, timeout, jobs }: SearchConfig): Promise<SearchState> {
  const children = forkChildren('sim', jobs);
  let timer: NodeJS.Timeout | undefined;
  try {
    return await new Promise((resolve, reject) => {
      const posts = children.map((child) => (task: SearchTask) => child.send(task));
      const coordinator = startCoordinator(options, posts, (state) => {
        if (state.phase === 'found' || state.phase === 'notFound') resolve(state);
        else
          showProgress(
            state.phase === 'shrinking' ? `shrinking schedule ${state.triesUntilFound} ` : `${state.tries} schedules tried `,
          );
      });
      timer = setTimeout(() => {
        coordinator.stop();
        timer = setTimeout(coordinator.finish, SEARCH_GRACE_MS);
      }, timeout / MILLISECOND);
      for (const [index, child] of children.entries()) {
        child.on('message', (report) => coordinator.receive(index, report as SearchReport)); // sent by `serveSearchTasks`
        child.on('exit', () => reject(new Error('a search process exited')));
      }
    });
  } finally {
    clearTimeout(timer);
    showProgress('');
    for (const child of children) child.kill();
  }
}
