/**
 * Folding a run whose messages multiply takes work in proportion to its rows.
 *
 * @module-tag long
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { MILLISECOND, SECOND } from '../../src/sim/index.ts';
import { createFrameBuilder, project } from '../../src/view/index.ts';
import { multiplyingMessages, STORM_SCENARIO } from '../multiplyingMessages.ts';
import { openInlineRun } from '../ui/inlineRun.ts';

test('the messages in flight are visited and copied only a few times for each row', () => {
  const run = openInlineRun(STORM_SCENARIO, multiplyingMessages(2 * SECOND, 100), 2_330 * MILLISECOND);
  onTestFinished(() => run.dispose());
  const builder = createFrameBuilder(run.recording());
  const { flights } = builder.fold;
  let visited = 0;
  vi.spyOn(flights, 'values').mockImplementation(() => {
    visited += flights.size;
    return Map.prototype.values.call(flights);
  });
  project(builder, run.live());

  const rows = run.recording().count;
  const copied = builder.keyframes.reduce((sum, keyframe) => sum + keyframe.flights.size, 0);
  expect(flights.size).toBeGreaterThan(20_000);
  expect(copied).toBeLessThan(2 * rows);
  expect(visited).toBeGreaterThan(flights.size);
  expect(visited).toBeLessThan(5 * rows);
});
