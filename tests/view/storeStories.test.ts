/**
 * The headline for a txn, a lease expiry and a compaction, and under other timers.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { toId64 } from '../../src/base/index.ts';
import { defaultDelete, defaultPut } from '../../src/console/program/defaultRequests.ts';
import type { ServerOptions } from '../../src/engine/server/index.ts';
import { expiredLeases, type Frame } from '../../src/view/index.ts';
import { wrongFacts } from './facts.ts';
import { askAt, observeActions, type TimedActions } from './observedRun.ts';
import { pageSentences } from './pageSentences.tsx';

const LEASE = toId64(0xabcn);
const NO_LEASE = toId64(0n);

/** The distinct headlines after the page's example put, each with its first and last time in ms, and the last frame. */
function play(until: number, timedActions: readonly TimedActions[], options: ServerOptions = {}) {
  const headlines = new Map<string, readonly [number, number]>();
  const frames: Frame[] = [];
  observeActions({ seed: 7, until, timedActions, options, stride: 4 }, ({ frame, run }) => {
    const sentences = pageSentences(frame, ['statement']).map(([, sentence]) => sentence);
    expect(wrongFacts({ frame, run })).toEqual([]);
    const headline = sentences.slice(1).join(' ');
    headlines.set(headline, [headlines.get(headline)?.[0] ?? frame.time / 1000, frame.time / 1000]);
    frames[0] = frame;
  });
  return { headlines, texts: [...headlines.keys()], frame: frames[0] as Frame }; // there is at least one sample
}

it('names a txn’s branch and its keys, for long enough to be read', () => {
  const txn = (version: number) =>
    ({
      type: 'txn',
      compare: [{ key: 'a', rangeEnd: '', target: 'version', result: 'equal', version }],
      success: [defaultPut('a', '1', NO_LEASE), defaultPut('b', '2', NO_LEASE), defaultDelete('color')],
      failure: [defaultDelete('b')],
    }) as const;
  const { headlines, texts } = play(5_600, [
    [4_300, askAt(1, 4, txn(0))],
    [5_000, askAt(2, 5, txn(0))],
  ]);
  const [from = 0, to = 0] =
    headlines.get(
      'A txn succeeded. No compare in entry 16 was false, so the success branch ran. Entry 16: It put keys a and b, and deleted key color.',
    ) ?? [];
  expect(to - from).toBeGreaterThan(300);
  expect(texts).toContain(
    'A txn’s compare failed. Entry 17 is committed, but a compare was false, so the failure branch ran. Entry 17: It deleted key b.',
  );
});

it('follows an expiry from its proposal to the deleted keys, but not a client’s revocation', () => {
  const other = toId64(0xdefn);
  const { texts, frame } = play(8_200, [
    [4_300, askAt(1, 4, { type: 'leaseGrant', id: LEASE, ttl: 2 }), askAt(1, 5, { type: 'leaseGrant', id: other, ttl: 2 })],
    [4_500, ...['x', 'y', 'z'].map((key, i) => askAt(1, 6 + i, defaultPut(key, 'v', LEASE)))],
    [4_700, askAt(1, 9, { type: 'leaseRevoke', id: other })],
  ]);
  expect(texts.filter((headline) => headline.includes('lease'))).toEqual([
    'A lease expired. Entry 22 revokes lease abc if it is committed. Its keys stay until the entry is applied.',
    'A lease expired. Entry 22 revoked lease abc. Entry 22: It deleted key x and 2 more.',
  ]);
  expect(expiredLeases(frame)).toMatchObject([{ id: 'abc', index: 22, keys: ['x', 'y', 'z'] }]);
  expect(expiredLeases({ ...frame, time: frame.time + 60_000_000 })).toEqual([]);
});

it('follows a compaction from its request, and reports its effect only if it succeeds', () => {
  const compact = (call: number, revision: number) => askAt(1, call, { type: 'compaction', revision, physical: false });
  const { texts } = play(5_600, [
    [4_300, compact(4, 3)],
    [5_000, compact(5, 99)],
  ]);
  expect(texts.join()).toContain('A compaction is in flight.');
  expect(texts.filter((headline) => headline.includes('Revisions before'))).toEqual([
    'A compaction succeeded. Revisions before 3 can no longer be read or watched. Current values are unaffected.',
  ]);
});

it('reports an automatic compaction, and the scenario’s own heartbeat interval', () => {
  const { texts } = play(6_500, [], {
    heartbeatInterval: 50_000,
    electionTimeout: 500_000,
    autoCompaction: { mode: 'periodic', period: 1_000_000 },
  });
  expect(texts.join()).toMatch(/Automatic compaction ran\. Revisions before 4 /);
  expect(texts.join()).toContain('a heartbeat every 50\u00a0ms');
});
