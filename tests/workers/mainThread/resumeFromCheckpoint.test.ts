/**
 * A checkpoint is only used by the engine build that wrote it, and only for a run that passes through it; otherwise the run is
 * replayed from the start.
 */
import { expect, test } from 'vitest';
import type { JournalEntry } from '../../../src/sim/index.ts';
import { checkpointMatches } from '../../../src/workers/mainThread/resumeFromCheckpoint.ts';
import type { Checkpoint } from '../../../src/workers/shared/checkpoint.ts';

const entry = (at: number, order: number): JournalEntry => ({ at, order, action: { type: 'crash', member: 1 } });
const journal = [entry(10, 0), entry(20, 1), entry(30, 2)];
const from = { engine: 'a', at: 25, done: 2 } as Checkpoint; // only the fields that are read

test('a matching checkpoint is accepted', () => {
  expect(checkpointMatches(from, 'a', { journal, openAt: 25 })).toBe(true);
  // An action at the checkpoint's time comes after the checkpoint.
  expect(checkpointMatches({ ...from, at: 30 }, 'a', { journal, openAt: 40 })).toBe(true);
  expect(checkpointMatches({ ...from, at: 5, done: 0 }, 'a', { journal, openAt: 40 })).toBe(true);
});

test.each([
  ['another engine', from, 'b', 40],
  ['an engine that cannot be told', { ...from, engine: '' }, '', 40],
  ['it is later than where the run opens', from, 'a', 24],
  ['more had been done', { ...from, done: 4 }, 'a', 40],
  ['something else had been done', { ...from, done: 1 }, 'a', 40],
  ['it is before what had been done', { ...from, at: 20 }, 'a', 40],
])('does not match: %s', (_why, checkpoint, engine, openAt) => {
  expect(checkpointMatches(checkpoint, engine, { journal, openAt })).toBe(false);
});
