/**
 * Random runs for the tests of the list of changes: the disturbances and commands of `sim --claims`, with lasting watches and
 * leases.
 */
import { below, chance, createPrng, pick } from '../../../src/base/index.ts';
import { createRandomConsoles } from '../../../src/cli/sim/claims/drawCommands.ts';
import { drawSteps, END, START } from '../../../src/cli/sim/claims/drawSteps.ts';
import { electionTimeoutOf, MAX_ROWS } from '../../../src/cli/sim/claims/fork.ts';
import { drawPlan, MEMBER_NAMES } from '../../../src/cli/sim/claims/moments.ts';
import { collectRun, etcdctl, memberAt, pausable } from '../../../src/console/index.ts';
import {
  actInline,
  advanceInline,
  checkReleased,
  createCallers,
  createInlineRun,
  createMonitor,
  type InlineRun,
  isAtRowBudget,
  type JournalEntry,
  MILLISECOND,
  type ReleasedOutput,
  type Row,
  type Scenario,
  SECOND,
} from '../../../src/sim/index.ts';

export interface RecordedRun {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  readonly rows: readonly Row[];
  readonly end: number;
}

/** Clients that the commands of `sim --claims` do not use. */
const WATCHERS = [7, 8];
const LEASE_CLIENT = 9;
export const FIRST_CALL = 200_000;

/** Consoles that run etcdctl lines. `dispatch` must get all output of the run. */
export function createConsoles(run: InlineRun) {
  const callers = createCallers({
    live: () => run.kernel.now,
    act: (action) => actInline(run, action) !== undefined,
    ordinalOf: (endpoint) => memberAt(endpoint, MEMBER_NAMES),
    firstCall: FIRST_CALL,
  });
  return {
    dispatch: ({ notifications, actions }: ReleasedOutput) => callers.dispatch(notifications, run.kernel.now, actions),
    enter(client: number, line: string, members: readonly number[]) {
      const target = pausable(callers.of(client));
      callers.of(client).onPause((isPaused) => (isPaused ? target.pause() : target.resume()));
      return collectRun(
        etcdctl(line.split(' '), { env: {}, endpoints: members.map((each) => `n${each}:2379`) }),
        target,
        '',
        false,
      );
    },
  };
}

export function randomRun(seed: number): RecordedRun {
  const plan = drawPlan(seed);
  const scenario = seed % 5 === 2 ? withAutoCompaction(plan.scenario) : plan.scenario;
  const prng = createPrng(seed, 'changes');
  const run = createInlineRun(scenario, { maxRows: MAX_ROWS });
  const monitor = createMonitor(run);
  const random = createRandomConsoles(run);
  const own = createConsoles(run);
  const member = () => 1 + below(prng, scenario.members);
  const agenda: { readonly at: number; readonly act: () => unknown }[] = [];
  const add = (at: number, act: () => unknown) => agenda.push({ at, act });
  for (const { at, actions } of drawSteps(seed, scenario.members, plan.disturbances))
    add(at, () => actions(run).map((action) => actInline(run, action)));
  for (let at = START / 2; at < END + SECOND; at += below(prng, pick(prng, [40, 1_000]) * MILLISECOND))
    add(at, () => random.act(monitor.clients.model));
  for (const client of WATCHERS) {
    const line = `watch ${pick(prng, ['k --prefix', 'k --prefix', 'k0', 'k --prefix --rev=1'])}`;
    add(START - below(prng, SECOND), () => own.enter(client, line, chance(prng, 1, 2) ? [member()] : [member(), member()]));
    const [begin, end] = pick(prng, [['pauseClient', 'resumeClient'] as const, ['isolateClient', 'rejoinClient'] as const]);
    const at = START + below(prng, 3 * (END - START));
    if (at > END) continue;
    add(at, () => actInline(run, { type: begin, client }));
    add(at + below(prng, 3 * SECOND), () => actInline(run, { type: end, client }));
  }
  add(START - below(prng, SECOND), () => own.enter(LEASE_CLIENT, `lease grant ${2 + below(prng, 6)}`, [member()]));
  const from = member();
  const to = member();
  if (from !== to) add(END, () => actInline(run, { type: 'dropNext', message: 'MsgHeartbeat', links: [[from, to]] }));
  add(END + 4 * SECOND, () => undefined);
  const rows: Row[] = [];
  for (const { at, act } of agenda.sort((a, b) => a.at - b.at)) {
    const released = advanceInline(run, Math.max(Math.round((at * electionTimeoutOf(scenario)) / SECOND), run.kernel.now + 1));
    checkReleased(monitor, released);
    for (const row of released.rows) rows.push(row);
    if (isAtRowBudget(run.kernel)) break;
    for (const consoles of [random, own]) consoles.dispatch(released);
    act();
  }
  return { scenario, journal: run.kernel.journal, rows, end: run.kernel.now };
}

function withAutoCompaction(scenario: Scenario): Scenario {
  return { ...scenario, options: { ...scenario.options, autoCompaction: { mode: 'periodic', period: 4 * SECOND } } };
}
