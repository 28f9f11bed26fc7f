// The table of cluster settings: validation, storage in the scenario, network presets, and journals for another cluster size.
import { expect, test } from 'vitest';
import {
  applySettings,
  NETWORK_NAMES,
  readRun,
  resizeJournal,
  type SettingValues,
  settingsOf,
  writeRun,
} from '../../src/runs/index.ts';
import type { Action, Links, Scenario } from '../../src/sim/index.ts';
import { defaultScenario, exampleRunSetup } from '../../src/workers/shared/runSetup.ts';

const DEFAULTS = defaultScenario(1);

function scenarioWith(settings: Partial<SettingValues>, base = DEFAULTS): Scenario {
  const applied = applySettings(base, settings);
  if (!applied.ok) throw new Error(JSON.stringify(applied.error));
  return applied.value;
}

test('unchanged settings leave the scenario as it is', () => {
  expect(scenarioWith({ ...settingsOf(DEFAULTS), 'election-timeout': ' 1,000 ', 'snapshot-count': '0' })).toEqual(DEFAULTS);
});

test('full-width digits and punctuation are understood', () => {
  const typed = { members: '７', 'fsync-time': '０。５', 'snapshot-count': '２，０００', 'quota-backend-bytes': '－１' };
  expect(scenarioWith(typed)).toMatchObject({ members: 7, diskSync: 500, snapshotCount: 2_000, quotaBytes: -1 });
});

test.each<[keyof SettingValues, string, string, string?]>([
  ['members', '10', 'domain'],
  ['members', '', 'domain'],
  ['members', '2.5', 'domain'],
  ['heartbeat-interval', '0', 'domain'],
  ['heartbeat-interval', '201', 'ratio', 'election-timeout'],
  ['election-timeout', '499', 'ratio'],
  ['election-timeout', '50001', 'domain'],
  ['fsync-time', '1,5', 'domain'],
  ['fsync-time', '0,500', 'domain'],
  ['fsync-time', '1e3', 'domain'],
  ['network', 'custom', 'domain'],
])('%s "%s" is refused', (flag, text, code, reportedFlag = flag) => {
  expect(applySettings(DEFAULTS, { [flag]: text })).toMatchObject({ ok: false, error: [{ flag: reportedFlag, code }] });
});

test.each(NETWORK_NAMES)('every setting survives the run format, with the network %s', (network) => {
  const settings: SettingValues = {
    members: '7',
    'pre-vote': 'false',
    'check-quorum': 'false',
    'heartbeat-interval': '7',
    'election-timeout': '35',
    'snapshot-count': '10',
    'snapshot-catchup-entries': '1',
    'quota-backend-bytes': '-1',
    'fsync-time': '0.123',
    'one-entry': 'true',
    network,
  };
  const place = { at: 1, isPlaying: false };
  const run = { title: '', marks: [], journal: [], end: 1, place, consoles: { tabs: [], front: 0 }, digests: [] };
  const read = readRun(writeRun({ ...run, scenario: scenarioWith(settings) }));
  expect(read.ok && settingsOf(read.value.run.scenario)).toEqual(settings);
});

test('a change of size redraws the zones, and a change of timing scales pinned timeouts', () => {
  const five = scenarioWith({ network: 'two-sites' }, { ...DEFAULTS, electionTimeouts: { 1: [12] } });
  expect([five.uneven['1>3'], five.uneven['3>4'], five.latency]).toEqual([250, undefined, 40_000]);
  const three = scenarioWith({ members: '3', 'election-timeout': '2000' }, five);
  expect([three.uneven['1>2'], three.uneven['1>3'], three.electionTimeouts]).toEqual([250, undefined, { 1: [24] }]);
});

const between = (one: readonly number[], other: readonly number[]): Links =>
  one.flatMap((a) => other.flatMap((b) => [[a, b] as const, [b, a] as const]));
const resized = (members: number, ...actions: Action[]) => {
  const { journal, ...counts } = resizeJournal(
    actions.map((action, order) => ({ at: order, order, action })),
    DEFAULTS,
    members,
  );
  return { actions: journal.map(({ action }) => action), ...counts };
};

test('a smaller cluster skips the faults of members that it lacks, and takes their requests at n1', () => {
  const put = exampleRunSetup(DEFAULTS).journal.flatMap(({ action }) => (action.type === 'call' ? [action] : []))[0];
  if (put === undefined) throw new Error('no example put');
  const isolate = { type: 'cut', cause: 'isolate:1' } as const;
  expect(
    resized(3, { type: 'crash', member: 4 }, { ...isolate, links: between([1], [2, 3, 4, 5]) }, { ...put, endpoints: [5] }),
  ).toEqual({
    actions: [
      { ...isolate, links: between([1], [2, 3]) },
      { ...put, endpoints: [1] },
    ],
    skipped: 1,
    redirected: 1,
    extended: 0,
  });
});

test('the additional members of a larger cluster join the largest side until the partition is healed', () => {
  const wall = { cause: 'wall:1', links: between([1, 2, 3], [4, 5]) } as const;
  const { actions } = resized(7, { type: 'cut', ...wall }, { type: 'heal', ...wall });
  const expected = between([1, 2, 3, 6, 7], [4, 5]).toSorted();
  expect(actions.map((action) => 'links' in action && action.links.toSorted())).toEqual([expected, expected]);
});
