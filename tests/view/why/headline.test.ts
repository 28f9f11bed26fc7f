/**
 * "Why?" beside the headline, and chains of causes that lead with the user's action.
 *
 * @module-tag long
 */

import { expect, it } from 'vitest';
import type { Compare, UnaryRequest } from '../../../src/engine/server/index.ts';
import { type Action, type CallAction, MILLISECOND, type Scenario, SECOND } from '../../../src/sim/index.ts';
import { answerWhy, clusterQuestions, type Explanation, explain, frameAfter, headlineQuestion } from '../../../src/view/index.ts';
import { clusterStateAt } from '../../../src/view/why/clusterState.ts';
import { act, ask, type Cluster, createCluster, createLedCluster, get, healAll, isolate, pass, put } from '../../sim/support.ts';
import { headlineText } from '../headlineText.ts';
import { sourceOf, why } from './answerLines.ts';
import { TEXTS } from './texts.ts';

function ledByN1(scenario = {}): Cluster {
  return createLedCluster(3, { scenario: { electionTimeouts: { 1: [10], 2: [14], 3: [17] }, ...scenario } });
}

/** The headline at the end of a run, and the answers to its questions. */
function headlineOf(
  cluster: Cluster,
  language: keyof typeof TEXTS = 'en',
): { explanation: Explanation; text: string; answers: string[][] } {
  const { now, journal } = cluster.run.kernel;
  const unnamed = clusterStateAt(sourceOf(cluster), now).model.frame;
  const frame = { ...unnamed, members: unnamed.members.map((member) => ({ ...member, name: `n${member.ordinal}` })) };
  const explanation = explain(frame, { exampleCalls: 0 });
  return {
    explanation,
    text: headlineText(explanation),
    answers: [headlineQuestion(frame, explanation, journal) ?? []].flat().map((subject) => why(cluster, subject, language)),
  };
}

/** A cluster at 3 s, after the steps: an action, a request to n1, or a number of seconds. */
function play(members: number, scenario: Partial<Scenario>, ...steps: readonly (Action | UnaryRequest | number)[]): Cluster {
  const cluster = createCluster(members, { seed: 21, scenario });
  for (const step of [3, ...steps]) {
    if (typeof step === 'number') pass(cluster, Math.round(step * SECOND));
    else if (step.type === 'put' || step.type === 'txn' || step.type === 'range') ask(cluster, step, [1]);
    else act(cluster, step as Action); // the tests send no other requests
  }
  return cluster;
}

/** @param fact what the large line states */
function expectAnswer(cluster: Cluster, fact: object, en: RegExp, zh: RegExp): void {
  const { activity, leaderStatus } = headlineOf(cluster).explanation;
  expect(activity ?? leaderStatus).toMatchObject(fact);
  expect(headlineOf(cluster).answers[0]?.join('\n')).toMatch(en);
  expect(headlineOf(cluster, 'zh').answers[0]?.join('\n')).toMatch(zh);
}

const crash = (member: number): Action => ({ type: 'crash', member });
const ALL = [1, 2, 3].flatMap((a) => [1, 2, 3].filter((b) => b !== a).map((b) => [a, b] as const));

it.each([
  ['a crashed follower', [crash(3)], 1, /n3 crashed/],
  ['a crashed leader', [crash(1)], 0.5, /n1 crashed/],
  ['an election', [crash(1)], 1.4, /n1 crashed/],
  ['no quorum', [crash(2), crash(3)], 4, /n3 crashed/],
  ['a paused follower', [{ type: 'pause', member: 2 }], 1, /n2 paused/],
  ['a stalled disk and a crash', [{ type: 'disk', member: 2, syncTime: 'stall' }, crash(1)], 6, /n2.*stall/],
  ['a slow disk', [{ type: 'disk', member: 3, syncTime: 400 * MILLISECOND }], 1, /n3.*400/],
  ['a fast clock', [{ type: 'clock', member: 3, rate: 2 }], 1, /n3.*×2/],
  ['lost messages', [{ type: 'loss', links: ALL, percent: 70 }], 0.3, /70%/],
  ['slow links', [{ type: 'slow', links: ALL, latency: 1500 * MILLISECOND }], 5, /slow|latency/i],
] satisfies [string, Action[], number, RegExp][])(
  'names the fault behind %s in the questions about the cluster',
  (_name, faults, seconds, fault) => {
    const cluster = ledByN1();
    for (const each of faults) act(cluster, each);
    pass(cluster, seconds * SECOND);
    const subjects = clusterQuestions(clusterStateAt(sourceOf(cluster), cluster.run.kernel.now).model.frame);
    const lines = subjects.flatMap((subject) => why(cluster, subject));
    expect(lines.join('\n')).toMatch(fault);
    expect(lines.at(-1)).toMatch(/^← User action/);
  },
);

it('explains why a member is behind by the fault that has ended', () => {
  const cluster = ledByN1();
  act(cluster, crash(3));
  pass(cluster, 100 * MILLISECOND);
  ask(cluster, put('a', '1'), [1]);
  pass(cluster, SECOND);
  act(cluster, { type: 'restart', member: 3 });
  pass(cluster, MILLISECOND);
  const subject = { type: 'lag', leader: 1, member: 3 } as const;
  expect(clusterQuestions(clusterStateAt(sourceOf(cluster), cluster.run.kernel.now).model.frame)).toContainEqual(subject);
  expect(why(cluster, subject)).toMatchInlineSnapshot(`
    [
      "Why is n3 behind?",
      "n1’s log ends at index 2, and n3 has acknowledged it up to index 1. A commit needs only a quorum, so a leader does not wait for every member. [Raft §5.3]",
      "At 00:04.101: Fault in effect since 00:04.000: n3 crashed.",
      "← User action: n3 crashed.",
    ]
  `);
});

it.each([1, 2, 3])('traces n%i’s term to the isolation, and folds the timeouts', (member) => {
  const cluster = ledByN1({ preVote: false });
  isolate(cluster, [3], 'isolate:3');
  pass(cluster, 10 * SECOND);
  healAll(cluster);
  pass(cluster, 300 * MILLISECOND);
  const chainOf = (isWhole: boolean) =>
    answerWhy(sourceOf(cluster), cluster.run.kernel.now, { type: 'term', member }, isWhole)
      ?.chain.toReversed()
      .map(({ reason }) => TEXTS.en.summary(reason)) ?? [];
  const whole = chainOf(true);
  expect(whole.slice(0, 2)).toEqual([
    expect.stringMatching(/^User action: n3/),
    expect.stringMatching(/n3.*expired 6 times in a row/),
  ]);
  expect(whole.length).toBeLessThan(10);
  expect(chainOf(false)[0]).toBe(whole[0]);
});

it('traces the term of the election after a disruptive member has returned to its isolation', () => {
  const cluster = ledByN1({ preVote: false });
  isolate(cluster, [3], 'isolate:3');
  ask(cluster, put('a', '1'), [1]);
  pass(cluster, 9 * SECOND);
  healAll(cluster);
  pass(cluster, 5 * SECOND);
  const roots = [1, 2, 3].map((member) => why(cluster, { type: 'term', member }).at(-1));
  expect(roots).toEqual(new Array(3).fill('← User action: n3 isolated.'));
});

it('lists a member that has panicked among the faults', () => {
  const cluster = ledByN1();
  act(cluster, crash(2));
  act(cluster, { type: 'wipe', member: 2 });
  act(cluster, { type: 'startExisting', member: 2 });
  pass(cluster, SECOND);
  expect(why(cluster, { type: 'faults' })).toContain('n2 is not running.');
  expect(why(cluster, { type: 'faults' }, 'zh')).toContain('n2 没有在运行。');
  const answer = answerWhy(sourceOf(cluster), cluster.run.kernel.now, { type: 'faults' }, true);
  expect(answer?.chain[0]?.reason).toMatchObject({ type: 'stop', member: 2, how: 'panic' });
});

const PAPER = { boot: 'lean', preVote: false, checkQuorum: false } as const;
const cut = (...pairs: [number, number][]): Action => ({
  type: 'cut',
  cause: 'hand',
  links: pairs.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]),
});

it('says that the neighbours of a stale leader ignore it', () => {
  expectAnswer(
    play(3, PAPER, cut([2, 3]), 8.3),
    { type: 'twoLeaders', leaders: 2 },
    /^Why can n2 not commit in its term\?\nn2 leads term \d, but n1 is in a later term and ignores its entries\. That leaves it 1 voter \(n2\)/,
    /n1 已进入更高的任期.*只剩 1 个投票节点（n2）/,
  );
  const electionTimeouts = { 1: [10], 2: [19], 3: [19], 4: [19], 5: [12] };
  const five = play(5, { ...PAPER, electionTimeouts }, cut([1, 4], [1, 5]), 5);
  expectAnswer(
    five,
    { type: 'twoLeaders', leaders: 2 },
    /n2 and n3 are in a later term and ignore its entries/,
    /n2、n3 已进入更高的任期/,
  );
  expect(why(five, { type: 'role', member: 1 }).join()).toContain('are in a later term');
});

it('offers the election of an earlier term with its leader, and not again with a candidate', () => {
  const cluster = play(3, PAPER, cut([3, 1], [3, 2]), 5);
  const electionOf = (member: number) =>
    answerWhy(sourceOf(cluster), cluster.run.kernel.now, { type: 'role', member }, false)?.election;
  expect([1, 2, 3].map((member) => electionOf(member)?.winner)).toEqual([2, 2, undefined]);
});

it.each([
  [4, [crash(2)], [1, 3]],
  [6, [crash(2), crash(6)], [1, 3]],
])('tells the votes cast from those received, among %i', (members, faults, candidates) => {
  const cluster = play(members, PAPER, ...faults, { type: 'electionTimeout', members: candidates }, 0.015);
  expect(headlineOf(cluster).text).toMatch(/n1.* 2\b/);
  expectAnswer(cluster, { type: 'splitVote' }, /^Why are the votes of term \d split/, /选票为什么被瓜分/);
  const role = { type: 'role', member: 1 } as const;
  expect(why(cluster, role).join()).toMatch(/n1 has received 1 vote \(n1\).*Voters have cast 2 votes \(n1 and n\d\) for it/);
  expect(why(cluster, role, 'zh').join()).toMatch(/n1 已收到 1 张选票（n1）.*实际已有 2 票/);
});

const valueIs = (key: string, value: string): Compare => ({ key, rangeEnd: '', result: 'equal', target: 'value', value });

it.each([
  [
    [valueIs('a', '9')],
    /^Why did the compare fail\?\nThe compare value\("a"\) = "9" was false \(it was "1"\)/,
    /= "9" 不成立（实际为 "1"）/,
  ],
  [[valueIs('a', '1'), valueIs('b', '1')], /\nThe compare value\("b"\) = "1" was false \(no such key/, /不成立（key 不存在/],
  [[valueIs('a', '1')], /^Why did the success branch run\?\n.* = "1" was true \(it was "1"\)/, /= "1" 成立（实际为 "1"）/],
])('gives the compares that chose the branch of a txn, and the values found: %#', (compare, en, zh) => {
  const txn = { type: 'txn', compare, success: [put('a', '2')], failure: [put('a', '3')] } as UnaryRequest; // puts are operations
  const cluster = play(5, { boot: 'etcd' }, put('a', '1'), 0.3, txn, 0.32);
  expectAnswer(cluster, { result: { type: 'txn' } }, en, zh);
  expect(why(cluster, { type: 'call', call: 2 }).join('\n')).toMatch(en);
});

it('explains the election timers, and not that the leader is down', () => {
  const crashed = play(7, { boot: 'etcd' }, put('a', '1'), 0.3, crash(7), crash(6), crash(5), 0.4);
  const paused = ledByN1();
  act(paused, { type: 'pause', member: 1 });
  pass(paused, 400 * MILLISECOND);
  for (const cluster of [crashed, paused]) {
    const reason = headlineOf(cluster).explanation.why;
    const first = reason.type === 'firstTimer' ? reason.member : undefined;
    const en = new RegExp(
      `^Why has no leader been elected yet\\?\n${first}’s election timer .* is due at .*the next is.*\n← User action`,
    );
    expectAnswer(cluster, { type: 'noLeader', stopped: expect.any(String) }, en, new RegExp(`${first} 的选举计时器.*其次是`));
    expect(headlineOf(cluster).answers).toHaveLength(1);
  }
  expect(why(crashed, { type: 'role', member: 7 }).slice(0, 2)).toEqual(['Why is n7 down?', expect.stringMatching(/^n7 crashed/)]);
});

it('asks nothing when the user has crashed every member', () => {
  const { text, answers } = headlineOf(play(3, {}, crash(1), crash(2), crash(3), 1));
  expect([text, answers]).toEqual([expect.stringContaining('none is running'), []]);
});

it('mentions no login for a request that waits for its member to start', () => {
  const cluster = play(3, { boot: 'etcd' }, crash(1), crash(2), crash(3), 0.5, { type: 'restart', member: 1 }, 0.3, get('a'), 1);
  expectAnswer(
    cluster,
    { type: 'command', command: 'get', completes: 'uncertain' },
    /yet to apply its own start-up entry/,
    /尚未就绪，因为启动后还没能通过 Raft 发布自身信息/,
  );
});

it('asks nothing about a crash that waits for Play, which the run cannot explain yet', () => {
  const cluster = ledByN1();
  const { now, journal } = cluster.run.kernel;
  const frame = frameAfter(clusterStateAt(sourceOf(cluster), now).model.frame, [crash(1)]);
  const explanation = explain(frame, { exampleCalls: 0 });
  expect(explanation.activity).toBeUndefined();
  expect(explanation).toMatchObject({ leaderStatus: { type: 'noLeader', stopped: 'n1' }, why: { type: 'firstTimer' } });
  expect(headlineQuestion(frame, explanation, journal)).toBeUndefined();
});

it('asks about the change of the large line, and not about a leader that it does not name', () => {
  const cluster = ledByN1();
  const questions = () => headlineOf(cluster).answers.map(([question]) => question);
  const watch = { type: 'watch', key: 'a', rangeEnd: '', startRevision: 0, prevKv: false, noPut: false, noDelete: false };
  const request = { ...watch, progressNotify: false, fragment: false } as CallAction['request']; // a watch with the defaults
  act(cluster, {
    type: 'call',
    client: 2,
    call: 500,
    endpoints: [3],
    request,
    timeout: undefined,
    requireLeader: false,
    text: 'watch a',
  });
  pass(cluster, 100 * MILLISECOND);
  isolate(cluster, [3], 'isolate:3');
  pass(cluster, 100 * MILLISECOND);
  ask(cluster, put('a', '1'), [1]);
  pass(cluster, 500 * MILLISECOND);
  expect(headlineOf(cluster).explanation).toMatchObject({ activity: { result: { type: 'put' } }, owner: 1 });
  expect(questions()).toMatchInlineSnapshot(`
    [
      "Why did “put a 1” succeed?",
    ]
  `);
  healAll(cluster);
  pass(cluster, 500 * MILLISECOND);
  expect(headlineOf(cluster).explanation.activity).toMatchObject({ type: 'watchEvents', isLate: true });
  expect(questions()).toMatchInlineSnapshot(`
    [
      "Why was this watch event sent?",
    ]
  `);
});
