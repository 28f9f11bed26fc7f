/** The answers that a student reads in the classic scenes: each question, its statements, and the root of its chain of causes. */
import { expect, it } from 'vitest';
import { toId64 } from '../../../src/base/index.ts';
import { MILLISECOND, type PresetLog, SECOND } from '../../../src/sim/index.ts';
import { act, ask, type Cluster, createCluster, createLedCluster, healAll, isolate, leaderOf, pass, put, watch } from '../../sim/support.ts';
import { why } from './answerLines.ts';
import { stateOf } from './memberStates.ts';

const TIMEOUTS = { 1: [10], 2: [14], 3: [12], 4: [17], 5: [19] };

function ledByN1(): Cluster {
  return createLedCluster(5, { scenario: { electionTimeouts: TIMEOUTS } });
}

function logOf(terms: string, term: number, vote = 0): PresetLog {
  return { terms: [...terms].map(Number), term, vote, commit: 1 };
}

function passUntil(cluster: Cluster, isReached: () => boolean): void {
  for (let steps = 0; steps < 10_000 && !isReached(); steps++) pass(cluster, MILLISECOND);
}

it('an election after the leader has crashed', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 1 });
  pass(cluster, 3 * SECOND);
  expect([
    why(cluster, { type: 'role', member: 3 }),
    why(cluster, { type: 'term', member: 2 }),
    why(cluster, { type: 'election', term: 2, other: 2 }),
    why(cluster, { type: 'election', term: 2, other: 2 }, 'zh'),
    why(cluster, { type: 'election', term: 2, other: 1 }),
  ]).toMatchInlineSnapshot();
});

it('two candidates in one term', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 1 });
  act(cluster, { type: 'electionTimeout', members: [2, 3, 4, 5] });
  pass(cluster, 200 * MILLISECOND);
  const split = why(cluster, { type: 'role', member: 2 });
  pass(cluster, 3 * SECOND);
  expect([split, why(cluster, { type: 'election', term: 3, other: 2 })]).toMatchInlineSnapshot();
});

it('a put in the minority waits, times out and is overwritten', () => {
  const cluster = ledByN1();
  isolate(cluster, [1, 2]);
  const call = ask(cluster, put('color', 'blue'), [1]);
  pass(cluster, 300 * MILLISECOND);
  const waiting = [why(cluster, { type: 'call', call }), why(cluster, { type: 'call', call }, 'zh')];
  pass(cluster, 5 * SECOND);
  const failed = [why(cluster, { type: 'call', call }), why(cluster, { type: 'role', member: 1 })];
  healAll(cluster);
  pass(cluster, SECOND);
  expect([...waiting, ...failed, why(cluster, { type: 'entry', term: 1, index: 2 })]).toMatchInlineSnapshot();
});

it('Figure 7: a longer log does not win', () => {
  const logs = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];
  const cluster = createLedCluster(7, {
    scenario: {
      electionTimeouts: Object.fromEntries(logs.map((_, i) => [i + 1, [i === 0 ? 10 : 19]])),
      logs: Object.fromEntries(logs.map((terms, i) => [i + 1, logOf(terms, 7)])),
    },
  });
  expect([why(cluster, { type: 'election', term: 8, other: 7 }), why(cluster, { type: 'entry', term: 2, index: 5 })]).toMatchInlineSnapshot();
});

it('Figure 8: an entry on a majority is not committed', () => {
  const logs = { 1: logOf('12', 2, 1), 2: logOf('12', 2, 1), 3: logOf('1', 3, 5), 4: logOf('1', 3, 5), 5: logOf('13', 3, 5) };
  const cluster = createCluster(5, { scenario: { oneEntry: true, logs, electionTimeouts: { 1: [10], 2: [30], 3: [30] } } });
  pass(cluster, MILLISECOND);
  for (const member of [4, 5]) act(cluster, { type: 'crash', member });
  passUntil(cluster, () => leaderOf(cluster) === 1 && stateOf(cluster.run, 1)?.holders(2).length === 3);
  const entry = { type: 'entry', term: 2, index: 2 } as const;
  const onMajority = [why(cluster, entry), why(cluster, entry, 'zh')];
  pass(cluster, SECOND);
  expect([...onMajority, why(cluster, entry)]).toMatchInlineSnapshot();
});

it('a lease expires, and a watch reports the deletion', () => {
  const cluster = ledByN1();
  const lease = toId64(7n);
  const call = ask(cluster, watch('job'), [2], { timeout: undefined });
  ask(cluster, { type: 'leaseGrant', id: lease, ttl: 2 }, [1]);
  pass(cluster, 100 * MILLISECOND);
  ask(cluster, { type: 'put', key: 'job', value: 'x', lease, prevKv: false, ignoreValue: false, ignoreLease: false }, [1]);
  pass(cluster, 3 * SECOND);
  expect([why(cluster, { type: 'lease', term: 1, index: 4 }), why(cluster, { type: 'watchEvent', call, revision: 3 })]).toMatchInlineSnapshot();
});
