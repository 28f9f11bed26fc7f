/** The labels of the messages that repair a log with a snapshot. */
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { loadScene } from '../../../../src/lessons/index.ts';
import { actInline, createInlineRun, MILLISECOND, SECOND } from '../../../../src/sim/index.ts';
import { flightText } from '../../../../src/ui/regions/stage/flightLabels/labelText.ts';
import { summarizeFlights } from '../../../../src/view/index.ts';
import { observe } from '../../../view/observedRun.ts';

test('the response to a snapshot says that it has been received', async () => {
  const { scenario, journal, end } = await loadScene('farBehind');
  const run = createInlineRun(scenario, { journal });
  const advance = observe(run);
  advance(end);
  actInline(run, { type: 'restart', member: 3 });
  const labels = new Set<string>();
  for (let at = end; at < end + SECOND / 2; at += 3 * MILLISECOND) {
    const { frame } = advance(at);
    for (const summary of summarizeFlights(frame, frame.flights)) labels.add(flightText(summary, ENGLISH).join(' '));
  }
  expect(labels).toContain(ENGLISH.flightLabels.snapshotReceived);
  expect(labels).not.toContain(ENGLISH.flightLabels.other);
});
