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
  const meaning = createDigestTracker();
  const history = createHistory(run.scenario, {
    onRelease: ({ notifications }) => meaning.record(notifications),
    onCheckpoint: () => undefined,
  });
  const given = run.journal.filter(({ at }) => at < 12 * SECOND);
  replayHistory(history, given, 12 * SECOND);
  replayHistory(history, run.journal.slice(given.length), 22 * SECOND);
  const moments = [22 * SECOND, 5_003_217, 1, 11 * SECOND, 18_400_001, 5_003_217];
  expect(moments.map((at) => meaning.at(history, at))).toEqual(moments.map((at) => play(run, at).meaning));
  expect(meaning.at(history, 5_003_217)).not.toBe(meaning.at(history, 11 * SECOND));
});
