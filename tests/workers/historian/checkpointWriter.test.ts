/**
 * A checkpoint writer that starts from a checkpoint reports the same members, watches, leases and later checkpoints as one that
 * replayed the whole run. Once the earlier history is prepended, it covers that as well.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FAULT_KINDS, planRun } from '../../../src/cli/sim/randomPlan.ts';
import { digestsAt, freshScenario, leasesAt, replayHistory, SECOND, watchesAt } from '../../../src/sim/index.ts';
import {
  type CheckpointWriter,
  createCheckpointWriter,
  prependEarlierHistory,
} from '../../../src/workers/historian/checkpointWriter.ts';
import { type Checkpoint, readCheckpoint } from '../../../src/workers/shared/checkpoint.ts';
import { scaled } from '../../scale.ts';

const END = 15 * SECOND;

/** A checkpoint's content, independent of its packing. */
function contentOf(checkpoint: Checkpoint): unknown {
  const { parts: _parts, ...rest } = checkpoint;
  const { view, notifications, thrown } = readCheckpoint(checkpoint).page();
  const { fold, entries, changes, turns } = view;
  return {
    ...rest,
    notifications,
    thrown,
    position: fold.position,
    calls: fold.calls,
    counts: [entries.end, changes.end, turns.end],
  };
}

test('a history from a checkpoint matches that of the whole run', async () => {
  await fc.assert(
    fc.property(fc.nat(1_000), fc.integer({ min: 1, max: END }), fc.integer({ min: 1, max: END }), (seed, a, b) => {
      const at = Math.min(a, b);
      const later = Math.max(a, b);
      const options = { members: 3, duration: 12 * SECOND, clients: 3, rate: 6 };
      const { scenario, journal } = planRun({ ...options, seed, faults: new Set(FAULT_KINDS) });
      const whole = createCheckpointWriter(scenario);
      const hash = replayHistory(whole.history, journal, END);
      const calls = [1, 2, 5];
      const resumed = createCheckpointWriter(scenario, structuredClone(whole.checkpointAt(at, calls)));
      expect(replayHistory(resumed.history, journal.slice(resumed.history.run.kernel.done), END)).toBe(hash);
      const answersAt = ({ history }: CheckpointWriter, time: number) => [
        digestsAt(history, time),
        watchesAt(history, time),
        leasesAt(history, time),
      ];
      for (const time of [at, later, END]) expect(answersAt(resumed, time)).toEqual(answersAt(whole, time));
      const next = resumed.checkpointAt(later, calls);
      expect(contentOf(next)).toEqual(contentOf(whole.checkpointAt(later, calls)));
      const again = createCheckpointWriter(scenario, next);
      expect(replayHistory(again.history, journal.slice(next.done), END)).toBe(hash);
      expect(answersAt(again, END)).toEqual(answersAt(whole, END));

      const earlier = createCheckpointWriter(scenario);
      replayHistory(
        earlier.history,
        journal.filter((entry) => entry.at < at),
        at,
      );
      prependEarlierHistory(resumed, earlier);
      for (const time of [0, Math.floor(at / 2), at]) expect(answersAt(resumed, time)).toEqual(answersAt(whole, time));
      expect(contentOf(resumed.checkpointAt(Math.floor(at / 3), []))).toEqual(
        contentOf(whole.checkpointAt(Math.floor(at / 3), [])),
      );
      expect(resumed.history.run.kernel.journal).toEqual(journal);
    }),
    { numRuns: scaled(2) },
  );
});

test('a run that resumes from a checkpoint at its row budget stays there', () => {
  const scenario = freshScenario(3, 1);
  const writer = createCheckpointWriter(scenario, undefined, undefined, 200);
  replayHistory(writer.history, [], 60 * SECOND);
  const end = writer.history.run.kernel.now;
  expect(end).toBeLessThan(10 * SECOND);
  for (const at of [end, end - 1]) {
    const { history } = createCheckpointWriter(scenario, writer.checkpointAt(at, []));
    replayHistory(history, [], 60 * SECOND);
    expect(history.run.kernel.now).toBe(end);
  }
});
