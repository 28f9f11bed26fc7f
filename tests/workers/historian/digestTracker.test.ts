/**
 * The state digest of a replayed run at any moment equals that of a run played up to that moment.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { createHistory, replayHistory, SECOND } from '../../../src/sim/index.ts';
import { createDigestTracker } from '../../../src/workers/historian/digestTracker.ts';
import { preparedState } from '../../runs/lectures.ts';
import { play } from '../../runs/play.ts';

it('is the same regardless of query order', () => {
  const run = preparedState(3);
  const tracker = createDigestTracker();
  const history = createHistory(run.scenario, {
    onRelease: ({ notifications }) => tracker.record(notifications),
    onCheckpoint: () => undefined,
  });
  const entries = run.journal.filter(({ at }) => at < 12 * SECOND);
  replayHistory(history, entries, 12 * SECOND);
  replayHistory(history, run.journal.slice(entries.length), 22 * SECOND);
  const moments = [22 * SECOND, 5_003_217, 1, 11 * SECOND, 18_400_001, 5_003_217];
  expect(moments.map((at) => tracker.at(history, at))).toEqual(moments.map((at) => play(run, at).result));
  expect(tracker.at(history, 5_003_217)).not.toBe(tracker.at(history, 11 * SECOND));
});
