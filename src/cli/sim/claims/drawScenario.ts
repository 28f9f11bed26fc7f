/**
 * Draws the cluster of a seed of `sim --claims`: the defaults, or other values for one, two or many settings. Some have unsafe
 * switches.
 */
import { assert, type Bytes, below, chance, createPrng, type Prng, pick } from '../../../base/index.ts';
import { captureState, encodeSnapshotFile } from '../../../engine/server/index.ts';
import { applySettings, type SettingFlag, type SettingValues } from '../../../runs/index.ts';
import {
  advanceInline,
  conflictingSwitches,
  createInlineRun,
  ETCD_SWITCHES,
  freshScenario,
  PAPER_SWITCHES,
  PRESET_FIELDS,
  type Scenario,
  SECOND,
  shuffled,
  switchesOf,
  type UnsafeSwitch,
  withSwitches,
} from '../../../sim/index.ts';

/** The values to try for each setting. Some come with a second setting, without which they would be refused or have no effect. */
const VALUES: Readonly<Record<Exclude<SettingFlag, 'one-entry'>, readonly Partial<SettingValues>[]>> = {
  members: ['1', '2', '4', '6', '7'].map((members) => ({ members })),
  'pre-vote': [{ 'pre-vote': 'false' }],
  'check-quorum': [{ 'check-quorum': 'false' }],
  'heartbeat-interval': [{ 'heartbeat-interval': '50' }, { 'heartbeat-interval': '200' }],
  'election-timeout': [
    { 'election-timeout': '500' },
    { 'election-timeout': '5000', 'heartbeat-interval': '500' },
    { 'election-timeout': '100', 'heartbeat-interval': '20' },
  ],
  'snapshot-count': [{ 'snapshot-count': '5', 'snapshot-catchup-entries': '2' }],
  'snapshot-catchup-entries': [{ 'snapshot-count': '3', 'snapshot-catchup-entries': '1' }],
  'quota-backend-bytes': [{ 'quota-backend-bytes': '40960' }],
  'fsync-time': ['0', '50', '400', '1500'].map((time) => ({ 'fsync-time': time })),
  network: ['one-rack', 'three-zones', 'two-sites'].map((network) => ({ network })),
};

/** @param hasBackup the cluster starts from a snapshot, which a `restore` needs */
export function drawScenario(seed: number, hasBackup: boolean, isPaper: boolean): Scenario {
  const prng = createPrng(seed, 'settings');
  const base: Scenario = {
    ...freshScenario(pick(prng, [3, 5]), seed),
    boot: chance(prng, 3, 4) ? 'etcd' : 'lean',
    ...(isPaper && PRESET_FIELDS.paper),
    storageWrites: chance(prng, 1, 8) ? 'async' : 'sync',
    // Not one of VALUES, where another row would change the runs of the seeds that tests name.
    ...(seed % 10 === 5 && { oneEntry: true }),
    ...(hasBackup && { snapshot: emptyBackup() }),
  };
  const changed = shuffled(prng, Object.values(VALUES)).slice(0, pick(prng, [0, 0, 1, 1, 2, 2, 4]));
  const scenario = changed.reduce((before, values) => {
    const next = applySettings(before, pick(prng, values));
    // etcd refuses some pairs of heartbeat interval and election timeout.
    return next.ok ? next.value : before;
  }, base);
  const hasLogs = scenario.boot === 'lean' && !hasBackup && chance(prng, 1, 2);
  const drawn = hasLogs ? { ...scenario, logs: drawLogs(prng, scenario.members) } : scenario;
  const switches = drawSwitches(prng, seed, isPaper);
  return switches.length === 0 ? drawn : withSwitches(drawn, [...switchesOf(drawn), ...switches]);
}

/**
 * Every third seed takes the next etcd switch in turn, and every fourth on the paper's cluster a paper switch. Some take a second
 * one.
 */
function drawSwitches(prng: Prng, seed: number, isPaper: boolean): readonly UnsafeSwitch[] {
  const draw = (names: readonly UnsafeSwitch[], turn: number) => [
    ...names.filter((_, i) => i === turn % names.length),
    ...(chance(prng, 1, 4) ? [pick(prng, names)] : []),
  ];
  const etcd = seed % 3 === 0 ? draw(ETCD_SWITCHES, seed / 3) : [];
  const paper = isPaper && seed % 4 === 0 ? draw(PAPER_SWITCHES, seed / 4) : [];
  return [...paper, ...etcd].filter((_, i, all) => conflictingSwitches(all.slice(0, i + 1)) === undefined);
}

/** Logs as in Figure 7: in each of several terms, a member that can be elected appends entries and replicates them to a few. */
function drawLogs(prng: Prng, members: number): NonNullable<Scenario['logs']> {
  let logs: readonly (readonly number[])[] = Array.from({ length: members }, () => [1, 1]);
  const lastTerm = 3 + below(prng, 5);
  const isBehind = (one: readonly number[], other: readonly number[]) =>
    ((one.at(-1) ?? 0) - (other.at(-1) ?? 0) || one.length - other.length) < 0;
  for (let term = 2; term <= lastTerm; term++) {
    const electable = [...logs.entries()].filter(([, log]) => 2 * logs.filter((other) => !isBehind(log, other)).length > members);
    const [leader, before] = pick(prng, electable);
    const leaderLog = [...before, ...new Array<number>(1 + below(prng, 3)).fill(term)];
    logs = logs.map((log, i) => {
      if (i === leader) return leaderLog;
      const sent = chance(prng, 1, 4) ? leaderLog.slice(0, 1 + below(prng, leaderLog.length)) : [];
      return sent.every((each, at) => log[at] === each) ? log : sent;
    });
  }
  return Object.fromEntries(logs.map((terms, i) => [i + 1, { terms, term: lastTerm, vote: 0, commit: 2 }]));
}

/** The snapshot file of an empty store. */
export function emptyBackup(): Bytes {
  const run = createInlineRun(freshScenario(1, 1));
  advanceInline(run, SECOND);
  const host = run.hosts.get(1);
  assert(host !== undefined, 'the only member is running');
  return encodeSnapshotFile(captureState(host.member));
}
