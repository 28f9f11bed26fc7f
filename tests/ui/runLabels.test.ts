/** What the stage, the timeline and the comparison say about a run. */

import { expect, it, onTestFinished } from 'vitest';
import { prefixEnd } from '../../src/base/index.ts';
import { DEFAULT_RANGE_OPTIONS } from '../../src/engine/kv/index.ts';
import type { ApiRequest, RangeRequest } from '../../src/engine/server/index.ts';
import { ENGLISH, formatResultLines, formatStep } from '../../src/i18n/index.ts';
import { loadLabRun } from '../../src/lessons/index.ts';
import {
  type Action,
  callLabel,
  callText,
  createHistory,
  eventLogOf,
  freshScenario,
  replayHistory,
  SECOND,
  withSwitches,
} from '../../src/sim/index.ts';
import { describeCallState } from '../../src/ui/core/format/describeCall.ts';
import { linksAcross } from '../../src/ui/core/run/linkLists.ts';
import { firstDifference, frameDifferences } from '../../src/ui/features/compare/runDifferences.ts';
import {
  bandLeaderAt,
  clientCalls,
  type Frame,
  formatCallFrame,
  isOutdated,
  logEnd,
  resultOf,
  uncommittedPut,
} from '../../src/view/index.ts';
import { nextStep } from '../../src/view/steps/findStep.ts';
import { savedRunSetup } from '../../src/workers/shared/runSetup.ts';
import { askAt } from '../view/observedRun.ts';
import { createSceneRun, openInlineRun, put } from './inlineRun.ts';

function open(...args: Parameters<typeof openInlineRun>) {
  const run = openInlineRun(...args);
  onTestFinished(run.dispose);
  return run;
}

const get = (key: string, options: Partial<RangeRequest> = {}): RangeRequest => ({
  ...DEFAULT_RANGE_OPTIONS,
  type: 'range',
  key,
  rangeEnd: '',
  serializable: false,
  ...options,
});
const PREFIX = { rangeEnd: prefixEnd('/') };

it.each([
  [get('/a'), 'get /a', 'new'],
  [get('/a', { revision: 2 }), 'get /a --rev=2', 'old'],
  [get('/c', { serializable: true }), 'get /c --consistency=s', 'no key'],
  [get('/', PREFIX), 'get / --prefix', '2 keys'],
  [get('/', { ...PREFIX, countOnly: true }), 'get / --prefix --count-only', '2 keys'],
  [get('/', { ...PREFIX, limit: 1, sortOrder: 'descend' }), 'get / --prefix --limit=1 --order=DESCEND', '1 of 2 keys'],
  [get('/a', { rangeEnd: '/ab', keysOnly: true }), 'get /a /ab --keys-only', '1 key'],
  [{ type: 'deleteRange', key: '/a', rangeEnd: '\0', prevKv: false }, 'del /a --from-key', '2 deleted'],
] satisfies [ApiRequest, string, string][])('labels a call with its flags and its result: %#', (request, label, result) => {
  const call = { ...put(4, 1, '', ''), request, text: callText(request) } as Action; // `put` returns a call
  const actions = [put(1, 1, '/a', 'old'), put(2, 1, '/a', 'new'), put(3, 1, '/b', 'x'), call];
  const journal = actions.map((action, order) => ({ at: 3 * SECOND + order * 100_000, order, action }));
  const run = open(freshScenario(1, 1), journal, 3.4 * SECOND);
  const frame = run.frame();
  const shown = frame.calls.filter(({ id }) => id === 4);
  expect(shown.map((each) => formatCallFrame(each))).toEqual([label]);
  expect(run.timeline().events.at(-1)?.text).toBe(label);
  expect(shown.map((each) => describeCallState(frame, each, ENGLISH))).toEqual([result]);
});

it('shows a client on each side of a partition, and tells an old and an uncommitted value from the newest', () => {
  const journal = [{ at: 3 * SECOND, order: 0, action: put(1, 1, 'name', 'etcd') }];
  const old = open(freshScenario(3, 1), journal, 3.5 * SECOND)
    .frame()
    .members.find(({ role }) => role === 'leader')?.ordinal;
  const [cutOff = 0, other = 0, third = 0] = [old, ...[1, 2, 3].filter((member) => member !== old)];
  const links = [other, third].flatMap((member) => [[cutOff, member] as const, [member, cutOff] as const]);
  const steps: readonly (readonly [number, Action])[] = [
    [4, { type: 'cut', cause: 'wall:1', links }],
    [4.1, put(2, cutOff, 'name', 'lost')],
    [8, { ...put(3, other, 'name', 'etcd'), client: 2 } as Action], // `put` returns a call
    [12, { ...put(4, third, 'x', '1'), client: 2 } as Action], // as above
  ];
  const all = [...journal, ...steps.map(([at, action], i) => ({ at: Math.round(at * SECOND), order: i + 1, action }))];
  const frameAt = (seconds: number) => open(freshScenario(3, 1), all, seconds * SECOND).frame();
  const clientsAt = (frame: Frame) =>
    [cutOff, other, third].map((member) => clientCalls(frame, member, 0).map(({ id, state }) => `${id} ${state}`));
  const frame = frameAt(9);
  expect(clientsAt(frame)).toEqual([['2 open'], ['3 ok'], []]);
  expect(frame.members.filter((member) => isOutdated(frame, member, 'name')).map(({ ordinal }) => ordinal)).toEqual([cutOff]);
  const pendingIn = (each: Frame) => each.members.flatMap((member) => uncommittedPut(each, member, 'name') ?? []);
  expect([frameAt(4.5), frame].map(pendingIn)).toEqual([['lost'], []]);
  expect(clientsAt(frameAt(13))).toEqual([['2 timeout'], [], ['4 ok']]);
  expect(clientsAt(frameAt(43))).toEqual([['2 timeout'], [], ['4 ok']]);
});

it('captions the last step of a txn with the branch that ran', () => {
  const compare = [{ key: 'a', rangeEnd: '', target: 'version', result: 'equal', version: 1 }] as const;
  const action = askAt(1, 1, { type: 'txn', compare, success: [], failure: [get('a')] });
  const scenario = freshScenario(1, 1);
  const journal = [{ at: 3 * SECOND, order: 0, action }];
  const end = 4 * SECOND;
  const history = createHistory(scenario);
  replayHistory(history, journal, end);
  const frame = open(scenario, journal, end).frame();
  const step = nextStep(eventLogOf(history), (resultOf(frame, 1)?.at ?? 0) - 1, end);
  const result = resultOf(frame, 1);
  const lines = step && formatStep(ENGLISH, step, { clock: String, resultOf: () => result && formatResultLines(ENGLISH, result) });
  expect(lines).toEqual({ statement: 'version("a") = "1" was false, so the failure branch ran.', reason: 'At revision 1.' });
});

it('keeps a text that was given to a call', () => {
  expect(callLabel({ request: get('/', PREFIX), text: 'list the jobs' })).toBe('list the jobs');
});

it.each(['healed', 'election'] as const)('ends a term’s leadership when its leader steps down or stops: %s', (scene) => {
  const run = createSceneRun(scene);
  onTestFinished(run.dispose);
  const { bands, segments } = run.timeline();
  const leaderSegment = segments.find(({ member, role }) => member === 1 && role === 'leader');
  const band = bands.find(({ term }) => term === leaderSegment?.term);
  const end = leaderSegment?.to ?? 0;
  expect([end - 1, end].map((time) => band && bandLeaderAt(band, time))).toEqual([1, 0]);
});

it.each([
  ['split', [[1, 2], [3, 4], [5]]],
  ['cut', [[1], [2], [3]]],
])('has a %s on the timeline of five members for the links between %j', (expected, groups) => {
  const action: Action = { type: 'cut', cause: 'hand', links: linksAcross(groups) };
  const run = open(freshScenario(5, 1), [{ at: SECOND, order: 0, action }], 2 * SECOND);
  expect(run.timeline().events).toMatchObject([{ kind: 'cut', action: { is: expected } }]);
});

it('finds the first difference of two runs in a commit index, long before their roles differ', async () => {
  const { scenario, journal, end } = (await loadLabRun('commit-old-term-entries')).run;
  const unsafe = open(scenario, journal, end);
  const restored = open(withSwitches(scenario, []), journal, end);
  const first = firstDifference(unsafe, restored) ?? 0;
  const differingAt = (time: number) => {
    for (const run of [unsafe, restored]) run.seek(time);
    return frameDifferences(unsafe.frame(), restored.frame()).members.length;
  };
  expect([Math.floor(first / 1_000), differingAt(first - 1), differingAt(first)]).toEqual([2_011, 0, 1]);
});

it('opens a run that has not begun with its members running and their logs', () => {
  const logs = { 1: { terms: [1, 1, 2], term: 2, vote: 0, commit: 0 }, 2: { terms: [1], term: 2, vote: 0, commit: 0 } };
  const { scenario, journal, openAt, place } = savedRunSetup({
    title: '',
    scenario: { ...freshScenario(3, 1), logs },
    journal: [],
    end: 0,
    place: { at: 0, isPlaying: false },
    consoles: { tabs: [], front: 0 },
    marks: [],
    digests: [],
  });
  const { members } = open(scenario, journal, openAt).frame();
  expect(members.map(({ health, log }) => `${health} ${logEnd(log)}`)).toEqual(['up 3', 'up 1', 'up 0']);
  expect(place?.at).toBe(openAt);
});
