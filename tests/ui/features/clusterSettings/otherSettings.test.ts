/**
 * Runs under other settings than the defaults: how they open, what the page says of them, and where a comparison finds a
 * difference.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { applySettings, type SettingValues } from '../../../../src/runs/index.ts';
import {
  type Action,
  advanceInline,
  createInlineRun,
  DEFAULT_WORKLOAD,
  type Links,
  packRows,
  SECOND,
} from '../../../../src/sim/index.ts';
import { firstOutcomeDifference } from '../../../../src/ui/session/comparison/outcomeDifference.ts';
import {
  autoSpeedOf,
  createFrameBuilder,
  createRecording,
  explain,
  outcomesOf,
  project,
  record,
} from '../../../../src/view/index.ts';
import { defaultScenario, exampleRunSetup } from '../../../../src/workers/shared/runSetup.ts';

/** The example puts, then an action every 4 s from 5 s on. */
function play(settings: Partial<SettingValues>, ...actions: Action[]) {
  const applied = applySettings(defaultScenario(1), { members: '3', ...settings });
  if (!applied.ok) throw new Error(JSON.stringify(applied.error));
  const { scenario, journal, openAt } = exampleRunSetup(applied.value);
  const own = actions.map((action, i) => ({ at: (5 + 4 * i) * SECOND, order: journal.length + i, action }));
  const end = openAt + (1 + 4 * actions.length) * SECOND;
  const released = advanceInline(createInlineRun(scenario, { journal: [...journal, ...own] }), end);
  const recording = createRecording(scenario.members, scenario);
  record(recording, { ...released, rows: packRows(released.rows) }, end);
  const builder = createFrameBuilder(recording);
  project(builder, end - 1);
  return { outcomes: outcomesOf(recording), frame: builder.frame };
}

function isolate(member: number): Action {
  const links: Links = [1, 2, 3]
    .filter((other) => other !== member)
    .flatMap((other) => [[member, other] as const, [other, member] as const]);
  return { type: 'cut', cause: `isolate:${member}`, links };
}

const differenceOf = (settings: Partial<SettingValues>, ...actions: Action[]) =>
  firstOutcomeDifference(play({}, ...actions).outcomes, play(settings, ...actions).outcomes);

test('the example puts succeed after a long first election', () => {
  const { outcomes } = play({ 'heartbeat-interval': '2000', 'election-timeout': '20000' });
  expect(outcomes.actions.map(({ result }) => result)).toEqual(['ok', 'ok', 'ok']);
});

test('PreVote makes no difference until a follower is isolated', () => {
  expect(differenceOf({ 'pre-vote': 'false' })).toBeUndefined();
  const leaders = [play({}), play({ 'pre-vote': 'false' })].map(({ outcomes }) => outcomes.firstLeader);
  const follower = [1, 2, 3].find((member) => !leaders.includes(member)) ?? 0;
  expect(differenceOf({ 'pre-vote': 'false' }, isolate(follower))).toMatchObject({
    field: 'terms',
    outcomes: [{ at: 5 * SECOND, terms: 0 }, { at: 5 * SECOND }],
  });
});

test('without CheckQuorum an isolated leader stays, and the headline does not say that it is about to step down', () => {
  const action = isolate(play({}).outcomes.firstLeader);
  expect(differenceOf({ 'check-quorum': 'false' }, action)).toMatchObject({
    field: 'leaders',
    outcomes: [{ leaders: 1 }, { leaders: 2 }],
  });
  expect(explain(play({ 'check-quorum': 'false' }, action).frame).why).toMatchObject({ type: 'stepsDown', isImminent: false });
});

test.each<[Partial<SettingValues>, string]>([
  [{ 'quota-backend-bytes': '1' }, 'result'],
  [{ 'snapshot-count': '2', 'snapshot-catchup-entries': '1' }, 'compacts'],
  [{ 'fsync-time': '50' }, 'requestTime'],
])('with %o the example puts differ in %s', (settings, field) => {
  expect(differenceOf(settings)?.field).toBe(field);
});

test('the requests of a workload count towards its outcome', () => {
  const [plain, slow] = [{}, { 'fsync-time': '50' }].map((settings) => {
    const { outcomes } = play(settings, { type: 'workload', ...DEFAULT_WORKLOAD, rate: 5 });
    return { ...outcomes, actions: outcomes.actions.slice(-1) };
  });
  expect(plain && slow && firstOutcomeDifference(plain, slow)?.field).toBe('workloadTime');
});

test('the automatic speed follows the settings', () => {
  const speeds = (settings: Partial<SettingValues>) => {
    const { timing } = play(settings).frame;
    return (['decide', 'idle', 'wait'] as const).map((mode) => autoSpeedOf(mode, timing));
  };
  expect(speeds({})).toEqual([1 / 50, 1 / 10, 1]);
  expect(speeds({ network: 'two-sites', 'heartbeat-interval': '500', 'election-timeout': '5000' })).toEqual([0.08, 0.5, 5]);
});
