/** A wipe, a forced cluster or a fast clock excuses only the damage that it can have caused, and that damage is reported. */
import { describe, expect, test } from 'vitest';
import { toId64 } from '../../../src/base/index.ts';
import { type Action, advanceInline, createInlineRun, invariantReport, SECOND } from '../../../src/sim/index.ts';
import { get } from '../support.ts';
import { crash, isolate, journalOf, play, rejoin, restart, type Script, scenarioWith, send, wipe, write } from './monitoredRun.ts';

const join = (member: number): Action => ({ type: 'startExisting', member });
const replaceDisk = (member: number) => [crash(member), wipe(member), join(member)];
const campaign = (member: number): Action => ({ type: 'electionTimeout', members: [member] });
const kindsIn = ({ report }: ReturnType<typeof play>) =>
  report.excused.map(({ kind, cause, member }) => `${kind} ${cause} ${member}`);

describe('a forced cluster', () => {
  const force = [isolate(1), crash(1), { type: 'forceNewCluster', member: 1 } as const];

  test('loses the writes that the old cluster acknowledges afterwards', () => {
    const script: Script = [
      [2, write(1, 'a', '1')],
      [3, ...force],
      [7, write(2, 'a', '2')],
      [8, write(3, 'a', '3')],
      [9, rejoin(1)],
    ];
    const lostBy = (seconds: number) =>
      play(scenarioWith(), script, seconds).report.excused.find(({ kind }) => kind === 'lostWrite');
    expect([lostBy(7), lostBy(8)?.count]).toEqual([undefined, 1]);
    expect(lostBy(12)).toMatchObject({ cause: 'forceNewCluster', member: 1, count: 2, facts: [{ call: 2 }, { call: 3 }] });
  });

  test.each([0.001, 1])('loses a write that is in flight, with advances of %f s', (stride) => {
    const script: Script = [
      [2.5, write(1, 'a', '1')],
      [2.505, isolate(3), crash(3), { type: 'forceNewCluster', member: 3 }],
    ];
    expect(kindsIn(play(scenarioWith(), script, 3, stride * SECOND))).toEqual(['lostWrite forceNewCluster 3']);
  });
});

describe('a wipe', () => {
  test('that loses nothing is no exception', () => {
    const { report } = play(
      scenarioWith(),
      [
        [2, write(1, 'x', '1')],
        [3, ...replaceDisk(3), crash(1), restart(1)],
      ],
      8,
    );
    expect([report.excused, report.invariants.filter(({ undecided }) => undecided > 0)]).toEqual([[], []]);
  });

  test('excuses the write that the member forgot, once its vote elects a leader without it', () => {
    const script: Script = [
      [3, isolate(3), write(1, 'x', '1')],
      [3.2, crash(1), rejoin(3), ...replaceDisk(2)],
      [7, restart(1)],
    ];
    const result = play(scenarioWith(), script, 9);
    expect(result.violations).toEqual([]);
    expect(result.report.excused[0]).toMatchObject({ kind: 'lostWrite', member: 2, count: 1, facts: [{ call: 1 }] });
    expect(kindsIn(result)).toContain('leaderCompleteness wipe 2');
    expect(invariantReport(result.monitor, play(scenarioWith(), script, 3.3).run).excused).toEqual([]);
  });

  test('excuses a second leader that its forgotten vote elects', () => {
    const script: Script = [
      [0, isolate(3)],
      [2, isolate(1), crash(2), wipe(2), restart(2), rejoin(3), campaign(3)],
    ];
    const result = play(scenarioWith(), script, 4);
    expect([result.violations, kindsIn(result)]).toEqual([[], expect.arrayContaining(['electionSafety wipe 2'])]);
  });

  const NEW_LEADER: Script = [
    [2, write(1, 'x', 'old')],
    [2.5, isolate(1)],
    [6, write(2, 'x', 'new')],
  ];

  test('excuses a stale read from a deposed leader that the member follows again', () => {
    const cut: Action = {
      type: 'cut',
      cause: 'isolate:2',
      links: [
        [1, 2],
        [2, 1],
        [2, 3],
        [3, 2],
      ],
    };
    // The deposed leader has never heard from n3, so its heartbeat does not make n3 panic.
    const script: Script = [
      [0, isolate(3)],
      [2.5, rejoin(3)],
      ...NEW_LEADER,
      [7, cut, rejoin(1), ...replaceDisk(3)],
      [7.001, send(1, get('x'))],
    ];
    const result = play(
      scenarioWith(['no-check-quorum']),
      [...script].sort(([a], [b]) => a - b),
      9,
    );
    expect([result.violations, kindsIn(result)]).toEqual([[], expect.arrayContaining(['linearizability wipe 3'])]);
  });

  test('does not excuse a stale read in which the member has no part', () => {
    const script: Script = [...NEW_LEADER, [7, ...replaceDisk(3)], [8, send(1, get('x'))]];
    const { violations, report } = play(scenarioWith(['local-read', 'no-check-quorum']), script, 9);
    expect([violations.map(({ rule }) => rule), report.excused]).toEqual([['linearizability'], []]);
  });
});

test('a restore loses only the writes after its snapshot', () => {
  const scenario = scenarioWith([], { boot: 'etcd' });
  const saving: Script = [
    [2, write(1, 'kept', '1')],
    [2.1, send(1, { type: 'snapshot' })],
  ];
  const { notifications } = advanceInline(createInlineRun(scenario, { journal: journalOf(saving) }), 3 * SECOND);
  const snapshot = notifications
    .map((item) => (item.type === 'message' && 'blob' in item.response ? item.response.blob : ''))
    .join('');
  const restore: Script = [
    [3, ...[1, 2, 3].map(crash), ...[1, 2, 3].map(wipe), { type: 'restore', size: 3, bumpRevision: 0, snapshot }],
  ];
  expect(play(scenario, [...saving, ...restore], 6).report).toMatchObject({ baselines: [{ cause: 'restore' }], excused: [] });
  expect(play(scenario, [...saving, [2.5, write(1, 'lost', '1')], ...restore], 6)).toMatchObject({
    violations: [],
    report: { excused: [{ kind: 'lostWrite', cause: 'restore', count: 1, facts: [{ entry: { key: 'lost' } }] }] },
  });
});

test.each([
  [1, [{ kind: 'leaseNeverEarly', cause: 'clock', member: 1, count: 1 }]],
  [2, []],
])('a fast clock on n%i ends a lease early only if that member is leader', (member, excused) => {
  const script: Script = [
    [2, { type: 'clock', member, rate: 10 }],
    [2.1, send(1, { type: 'leaseGrant', id: toId64(1n), ttl: 20 })],
  ];
  expect(play(scenarioWith(), script, 6)).toMatchObject({ violations: [], report: { excused } });
});
