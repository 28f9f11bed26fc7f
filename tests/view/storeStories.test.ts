/**
 * The headline for a lease expiry and a compaction, and under other timers.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { toId64 } from '../../src/base/index.ts';
import { defaultPut } from '../../src/console/program/defaultRequests.ts';
import type { ServerOptions } from '../../src/engine/server/index.ts';
import { expiredLeases, type Frame } from '../../src/view/index.ts';
import { wrongFacts } from './facts.ts';
import { askAt, observeActions, type TimedActions } from './observedRun.ts';
import { pageSentences } from './pageSentences.tsx';

const LEASE = toId64(0xabcn);

/** The distinct headlines after the page's example put, and the last frame. */
function play(until: number, timedActions: readonly TimedActions[], options: ServerOptions = {}) {
  const headlines = new Set<string>();
  const frames: Frame[] = [];
  observeActions({ seed: 7, until, timedActions, options, stride: 4 }, ({ frame, run }) => {
    const sentences = pageSentences(frame, ['statement']).map(([, sentence]) => sentence);
    expect(wrongFacts({ frame, run })).toEqual([]);
    headlines.add(sentences.join(' '));
    frames[0] = frame;
  });
  return { texts: [...headlines], frame: frames[0] as Frame }; // there is at least one sample
}

it('reports an expiry with the deleted keys, but not a client’s revocation', () => {
  const other = toId64(0xdefn);
  const { texts, frame } = play(8_200, [
    [4_300, askAt(1, 4, { type: 'leaseGrant', id: LEASE, ttl: 2 }), askAt(1, 5, { type: 'leaseGrant', id: other, ttl: 2 })],
    [4_500, ...['x', 'y', 'z'].map((key, i) => askAt(1, 6 + i, defaultPut(key, 'v', LEASE)))],
    [4_700, askAt(1, 9, { type: 'leaseRevoke', id: other })],
  ]);
  expect(texts.filter((headline) => headline.includes('expired'))).toEqual([
    'A lease expired, which deleted key x and 2 more. No keep-alive reached the leader in time, so it revoked lease abc with entry 22.',
  ]);
  expect(expiredLeases(frame)).toMatchObject([{ id: 'abc', index: 22, keys: ['x', 'y', 'z'] }]);
  expect(expiredLeases({ ...frame, time: frame.time + 60_000_000 })).toEqual([]);
});

it('reports an automatic compaction, and the scenario’s own heartbeat interval', () => {
  const { texts } = play(6_500, [[6_400, { type: 'heal', cause: 'all', links: [[1, 2]] }]], {
    heartbeatInterval: 50_000,
    electionTimeout: 500_000,
    autoCompaction: { mode: 'periodic', period: 1_000_000 },
  });
  expect(texts.join()).toMatch(/discarded the revisions before 4\./);
  expect(texts.join()).toContain('a heartbeat every 50\u00a0ms');
});
