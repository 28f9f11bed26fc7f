/** "Why?" beside the headline, and chains of causes that lead with the user's action. */
import { expect, it } from 'vitest';
import { type Action, MILLISECOND, SECOND } from '../../../src/sim/index.ts';
import { answerWhy, explain, headlineQuestions, type WhySource, type WhySubject } from '../../../src/view/index.ts';
import { clusterStateAt } from '../../../src/view/why/clusterState.ts';
import { scaled } from '../../scale.ts';
import { randomRun } from '../../sim/causality/randomRun.ts';
import { act, ask, type Cluster, createLedCluster, healAll, isolate, pass, put } from '../../sim/support.ts';
import { sourceOf, why } from './answerLines.ts';
import { TEXTS } from './texts.ts';

function ledByN1(scenario = {}): Cluster {
  return createLedCluster(3, { scenario: { electionTimeouts: { 1: [10], 2: [14], 3: [17] }, ...scenario } });
}

/** The answer to the headline's first question. */
function whyHeadline(cluster: Cluster): string[] {
  const answers = questionsAt(sourceOf(cluster), cluster.run.kernel.now).map((subject) => why(cluster, subject));
  return answers.find((lines) => lines.length > 0) ?? [];
}

function questionsAt(source: WhySource, time: number): WhySubject[] {
  const unnamed = clusterStateAt(source, time).model.frame;
  const frame = { ...unnamed, members: unnamed.members.map((member) => ({ ...member, name: `n${member.ordinal}` })) };
  return headlineQuestions(frame, explain(frame), source.history.run.kernel.journal);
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
] satisfies [string, Action[], number, RegExp][])('names the fault behind %s', (_name, faults, seconds, fault) => {
  const cluster = ledByN1();
  for (const each of faults) act(cluster, each);
  pass(cluster, seconds * SECOND);
  const lines = whyHeadline(cluster);
  expect(lines.join('\n')).toMatch(fault);
  expect(lines.at(-1)).toMatch(/^← User action/);
});

it('explains why a member is behind by the fault that has ended', () => {
  const cluster = ledByN1();
  act(cluster, crash(3));
  pass(cluster, 100 * MILLISECOND);
  ask(cluster, put('a', '1'), [1]);
  pass(cluster, SECOND);
  act(cluster, { type: 'restart', member: 3 });
  pass(cluster, MILLISECOND);
  expect(why(cluster, { type: 'lag', leader: 1, member: 3 })).toMatchInlineSnapshot(`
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

it('has an answer for every headline of a random run', { timeout: scaled(30_000) }, () => {
  for (let seed = 1; seed <= scaled(1); seed++) {
    const source = sourceOf(randomRun(seed, 10 * SECOND).history);
    const times = Array.from({ length: 20 }, (_, i) => 3_000 + i * 497 * MILLISECOND);
    const isAnswered = (time: number) =>
      questionsAt(source, time).some((subject) => answerWhy(source, time, subject, false)?.statements.length);
    expect([seed, times.filter((time) => !isAnswered(time))]).toEqual([seed, []]);
  }
});

it('lists a member that has panicked among the faults', () => {
  const cluster = ledByN1();
  act(cluster, crash(2));
  act(cluster, { type: 'wipe', member: 2 });
  act(cluster, { type: 'startExisting', member: 2 });
  pass(cluster, SECOND);
  expect(why(cluster, { type: 'faults' })).toContain('n2 is not running.');
  expect(why(cluster, { type: 'faults' }, 'zh')).toContain('n2 没在运行。');
  const answer = answerWhy(sourceOf(cluster), cluster.run.kernel.now, { type: 'faults' }, true);
  expect(answer?.chain[0]?.reason).toMatchObject({ type: 'stop', member: 2, how: 'panic' });
});
