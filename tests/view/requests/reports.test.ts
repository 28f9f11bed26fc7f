/** The entry and request reports of real runs agree with the responses that the clients received. */
import { describe, expect, it } from 'vitest';
import { below, createPrng } from '../../../src/base/index.ts';
import type { ApiRequest, Compare, TxnOperation, TxnRequest, TxnResponse } from '../../../src/engine/server/index.ts';
import { createHistory, type History, MILLISECOND, replayHistory, SECOND } from '../../../src/sim/index.ts';
import { entryReport, requestReport, type TxnReport } from '../../../src/view/index.ts';
import { scaled, seedsOf } from '../../scale.ts';
import {
  act,
  ask,
  type Cluster,
  createCluster,
  createLedCluster,
  endOf,
  followersOf,
  get,
  healAll,
  isolate,
  leaderOf,
  pass,
  put,
  watch,
} from '../../sim/support.ts';
import { why } from '../why/answerLines.ts';

function historyOf({ run: { kernel } }: Cluster): History {
  const history = createHistory(kernel.scenario);
  replayHistory(history, kernel.journal, kernel.now);
  return history;
}

function reportOf(history: History, call: number, time = history.run.kernel.now) {
  const report = requestReport(history, time, call);
  if (report === undefined) throw new Error(`no report of call ${call}`);
  return report;
}

const partsOf = (history: History, call: number) =>
  reportOf(history, call).parts.map(({ kind, duration, isComplete }) => `${kind} ${duration / 1000}${isComplete ? '' : '…'}`);
const entryOf = (history: History, { term, index }: { term: number; index: number }, rivals: number[] = []) =>
  entryReport(history, history.run.kernel.now, term, index, rivals);
const operation = (request: ApiRequest) => request as TxnOperation; // only puts and gets are passed
const valueIs = (key: string, value: string): Compare => ({ key, rangeEnd: '', result: 'equal', target: 'value', value });

describe('time', { tags: 'long' }, () => {
  it('follows a put, a read and a watch through a healthy cluster', () => {
    const cluster = createLedCluster(3, { scenario: { jitter: 0 } });
    const leader = leaderOf(cluster);
    const [follower = 0] = followersOf(cluster);
    const [direct = 0, forwarded = 0, read = 0, local = 0, stream = 0] = (
      [
        [put('a', '1'), leader],
        [put('a', '2'), follower],
        [get('a'), follower],
        [get('a', { serializable: true }), follower],
        [watch('a'), follower],
      ] as const
    ).map(([request, member]) => {
      const call = ask(cluster, request, [member]);
      pass(cluster, 200 * MILLISECOND);
      return call;
    });
    const history = historyOf(cluster);
    const replication = ['replicate 10', 'fsync 2', 'acknowledge 10'];
    expect(partsOf(history, direct)).toEqual(['client 1', ...replication, 'apply 0', 'reply 1']);
    expect(partsOf(history, forwarded)).toEqual(['client 1', 'forward 10', ...replication, 'commit 10', 'apply 0', 'reply 1']);
    expect(partsOf(history, read)).toEqual(['client 1', 'readIndex 40', 'apply 0', 'reply 1']);
    expect(partsOf(history, local)).toEqual(['client 1', 'serve 0', 'reply 1']);
    expect(reportOf(history, stream)).toMatchObject({ state: 'streaming', total: 2 * MILLISECOND });
    const { begunAt } = reportOf(history, direct);
    expect(requestReport(history, begunAt, direct)).toBeUndefined();
    expect(reportOf(history, direct, begunAt + 5_001)).toMatchObject({ state: 'waiting', total: 5_000 });
  });

  it('names the wait for a leader, for a quorum and for another endpoint', () => {
    const cluster = createCluster(3, { scenario: { jitter: 0 } });
    pass(cluster, 10 * MILLISECOND);
    const early = ask(cluster, put('a', '1'), [1]);
    pass(cluster, 4 * SECOND);
    const leader = leaderOf(cluster);
    const [first = 0, second = 0] = followersOf(cluster);
    act(cluster, { type: 'crash', member: first });
    const retried = ask(cluster, put('a', '2'), [first, leader]);
    pass(cluster, 200 * MILLISECOND);
    act(cluster, { type: 'crash', member: second });
    const stuck = ask(cluster, put('a', '3'), [leader], { timeout: 500 * MILLISECOND });
    pass(cluster, SECOND);
    const history = historyOf(cluster);
    expect(reportOf(history, early).parts[1]).toMatchObject({ kind: 'noLeader', isComplete: true });
    expect(partsOf(history, retried).slice(0, 2)).toEqual(['retry 2', 'client 1']);
    expect(partsOf(history, stuck)).toEqual(['client 1', 'quorum 499…']);
    expect(reportOf(history, stuck).state).toBe('timeout');
  });
});

describe('entries', { tags: 'long' }, () => {
  it('keeps an overwritten entry, and links it with its replacement', () => {
    const cluster = createLedCluster(3);
    const old = leaderOf(cluster);
    isolate(cluster, [old]);
    const call = ask(cluster, put('color', '\xffred'), [old]);
    pass(cluster, 4 * SECOND);
    healAll(cluster);
    pass(cluster, 2 * SECOND);
    const history = historyOf(cluster);
    const { term = 0, index = 0 } = reportOf(history, call).entry ?? {};
    const newer = cluster.entries.find((entry) => entry.index === index && entry.term > term)?.term ?? 0;
    expect(entryOf(history, { term, index }, [newer, 99])).toMatchObject({
      fields: expect.arrayContaining([{ name: 'value', value: '"\\xffred"' }]),
      otherTerms: [newer],
    });
    expect(entryOf(history, { term: newer, index }, [term])).toMatchObject({ content: { type: 'empty' }, otherTerms: [term] });
    expect(entryReport(history, 5 * SECOND - 1, term, index, [newer])?.otherTerms).toEqual([]);
  });

  it('decodes bootstrap entries and membership changes, and hides password hashes', () => {
    const cluster = createLedCluster(3, { scenario: { boot: 'etcd' } });
    const calls = (
      [
        { type: 'authUserAdd', name: 'alice', password: 'secret', noPassword: false },
        { type: 'memberAdd', peerUrls: ['http://n4:2380'], isLearner: true },
      ] as const
    ).map((request) => {
      pass(cluster, 3 * SECOND);
      return ask(cluster, request, [leaderOf(cluster)]);
    });
    pass(cluster, 200 * MILLISECOND);
    const history = historyOf(cluster);
    const [user, learner] = calls.map((call) => entryOf(history, reportOf(history, call).entry ?? { term: 0, index: 0 }));
    expect(user?.fields).toContainEqual({ name: 'hashedPassword', value: undefined });
    expect(learner?.content).toEqual({ type: 'confChange', changes: [{ type: 'addLearner', member: 'n4' }], isBootstrap: false });
    expect(entryOf(history, { term: 1, index: 1 })?.content).toMatchObject({ changes: [{ type: 'add' }], isBootstrap: true });
  });

  it('finds the entries that a scenario starts with', () => {
    const logs = { 1: { terms: [1, 2], term: 2, vote: 0, commit: 0 } };
    const cluster = createCluster(3, { scenario: { logs } });
    pass(cluster, 10 * MILLISECOND);
    expect(entryOf(historyOf(cluster), { term: 2, index: 2 })?.fields).toContainEqual({ name: 'key', value: '"i2"' });
  });

  it('reports the actual values of compares up to the first that fails', () => {
    const cluster = createLedCluster(3);
    ask(cluster, put('a', '1'), [1]);
    pass(cluster, 200 * MILLISECOND);
    const nested: TxnRequest = { type: 'txn', compare: [valueIs('a', '1'), valueIs('b', '')], success: [], failure: [] };
    const compare = [valueIs('a', '1'), valueIs('a', '2'), valueIs('a', '1')];
    const call = ask(cluster, { type: 'txn', compare, success: [nested], failure: [operation(put('a', '3')), nested] }, [1]);
    pass(cluster, 200 * MILLISECOND);
    const history = historyOf(cluster);
    const { txn, entry = { term: 0, index: 0 } } = reportOf(history, call);
    const result = (holds: boolean) => ({ result: { holds, witness: { actual: '"1"' } } });
    expect(txn).toMatchObject({
      succeeded: false,
      compares: [result(true), result(false), { result: undefined }],
      success: [{ succeeded: undefined }],
      // The nested compares see the store as it was before the put.
      failure: [{ type: 'put' }, { succeeded: false, compares: [result(true), { result: { holds: false, exists: false } }] }],
    });
    expect(entryOf(history, entry)?.txn).toEqual(txn);
  });
});

function expectSameBranches(report: TxnReport, response: TxnResponse): void {
  expect(report.succeeded).toBe(response.succeeded);
  expect(report.compares.every(({ result }) => result?.holds)).toBe(response.succeeded);
  for (const [at, step] of (response.succeeded ? report.success : report.failure).entries()) {
    const inner = response.responses[at];
    expect(inner?.type).toBe(step.type);
    if (step.type === 'txn' && inner?.type === 'txn') expectSameBranches(step, inner);
  }
}

it('sums the parts to the latency and takes the response’s branches, in runs with faults', {
  tags: 'long',
  timeout: scaled(40_000),
}, () => {
  const kinds = new Set<string>();
  for (const seed of seedsOf(4)) {
    const prng = createPrng(seed, 'requests');
    const cluster = createCluster(3, { seed });
    const member = () => 1 + below(prng, 3);
    const value = () => String(below(prng, 2));
    const txn = (success: TxnOperation[]): TxnRequest => ({
      type: 'txn',
      compare: [valueIs('a', value())],
      success,
      failure: success,
    });
    const startTimes = new Map<number, number>();
    for (let step = 0; step < 40; step++) {
      const fault = below(prng, 16);
      if (fault === 0) isolate(cluster, [leaderOf(cluster) || 1]);
      else if (fault === 1) act(cluster, { type: 'crash', member: member() });
      else if (fault < 4) healAll(cluster);
      else if (fault < 10) act(cluster, { type: 'restart', member: member() });
      const requests = [put('a', value()), get('a'), txn([operation(get('a'))]), txn([txn([]), operation(put('a', value()))])];
      startTimes.set(ask(cluster, requests[below(prng, 4)] ?? get('a'), [member(), member()]), cluster.run.kernel.now);
      pass(cluster, (1 + below(prng, 400)) * MILLISECOND);
    }
    const history = historyOf(cluster);
    for (const [call, at] of startTimes) {
      const { parts, total, state, txn: report } = reportOf(history, call);
      const end = endOf(cluster, call);
      const where = `seed ${seed}, call ${call}`;
      expect(state, where).toBe(end?.outcome.type ?? 'waiting');
      expect(total, where).toBe((end?.time ?? history.run.kernel.now - 1) - at);
      expect(
        parts.reduce((sum, { duration }) => sum + duration, 0),
        where,
      ).toBe(total);
      for (const { kind } of parts) kinds.add(kind);
      if (end?.outcome.type !== 'ok') continue;
      expect(
        parts.filter(({ isComplete }) => !isComplete),
        where,
      ).toEqual([]);
      if (report !== undefined && end.outcome.response.type === 'txn') expectSameBranches(report, end.outcome.response);
    }
  }
  expect([...kinds]).toEqual(expect.arrayContaining(['retry', 'noLeader', 'forward', 'fsync', 'readIndex']));
});

it('reports a complete download of a snapshot as a success', () => {
  const cluster = createLedCluster(3);
  const call = ask(cluster, { type: 'snapshot' }, [1]);
  pass(cluster, SECOND);
  expect(reportOf(historyOf(cluster), call).state).toBe('ok');
  expect(why(cluster, { type: 'call', call }).join(' ')).not.toMatch(/cancel/i);
});
