/** Paused members and slow links at a given time, derived from the journal by the same rules as in the simulation. */
import { describe, expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { actionsToRestoreDelays, linkDelayOf, pausesAndDelaysAt, withPaused } from '../../../../src/ui/core/run/pausesAndDelays.ts';
import { explain } from '../../../../src/view/index.ts';
import type { Action, JournalEntry } from '../../../../src/workers/index.ts';
import { quietFrame } from '../../../view/buildFrame.ts';

/** One action a second, from 1 s on. */
function journalOf(...actions: readonly Action[]): JournalEntry[] {
  return actions.map((action, order) => ({ at: (order + 1) * 1_000_000, order, action }));
}

const pausedAt = (journal: readonly JournalEntry[], second: number) => [
  ...pausesAndDelaysAt({ journal: () => journal }, second * 1_000_000).paused,
];

describe('a paused member', () => {
  test('is reported as unresponsive, whether it is the leader or not', () => {
    const frame = quietFrame(3, 1, { time: 1_000_000, lastLeader: 1 });
    const told = (member: number) =>
      ENGLISH.headline.statement(explain(withPaused(frame, { journal: () => journalOf({ type: 'pause', member }) })));
    expect(told(1)).toContain('n1, the leader, is paused.');
    expect(told(2)).toBe('n1 leads term 1. n2 is paused.');
  });
  test('is paused until it resumes or crashes, in whatever order times are queried', () => {
    const journal = journalOf(
      { type: 'pause', member: 2 },
      { type: 'pause', member: 3 },
      { type: 'resume', member: 2 },
      { type: 'crash', member: 3 },
      { type: 'restart', member: 3 },
    );
    expect(pausedAt(journal, 5)).toEqual([]);
    expect([0.9, 1, 2, 3, 4].map((second) => pausedAt(journal, second))).toEqual([[], [2], [2, 3], [3], []]);
    // The journal grows in place.
    journal.push({ at: 6_000_000, order: 5, action: { type: 'pause', member: 1 } });
    expect(pausedAt(journal, 6)).toEqual([1]);
  });

  test('must be running', () => {
    const journal = journalOf({ type: 'crash', member: 2 }, { type: 'pause', member: 2 }, { type: 'restart', member: 2 });
    expect(pausedAt(journal, 3)).toEqual([]);
  });
});

test('a link has the latency of its slower direction, which can be restored', () => {
  const journal = journalOf(
    { type: 'slow', links: [[1, 2]], latency: 50_000 },
    { type: 'slow', links: [[2, 1]], latency: 200_000 },
    { type: 'slow', links: [[2, 1]] },
  );
  const at = (second: number) => pausesAndDelaysAt({ journal: () => journal }, second * 1_000_000);
  expect([0, 1, 2, 3].map((second) => linkDelayOf(at(second), 1, 2))).toEqual([undefined, 50_000, 200_000, 50_000]);
  expect(
    actionsToRestoreDelays(at(3), [
      [1, 2],
      [2, 1],
    ]),
  ).toEqual([
    { type: 'slow', links: [[1, 2]], latency: 50_000 },
    { type: 'slow', links: [[2, 1]] },
  ]);
});
