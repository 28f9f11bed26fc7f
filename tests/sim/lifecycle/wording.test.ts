/** The page does not call a member crashed that ended in another way, and shows it as down until it runs again. */
import { expect, test } from 'vitest';
import { ENGLISH, formatHeadline, loadMessages } from '../../../src/i18n/index.ts';
import { packRows } from '../../../src/sim/index.ts';
import { stopLabelOf } from '../../../src/view/frame/stopLabel.ts';
import { createRecording, explain, faultBandsIn, record, sequenceOf } from '../../../src/view/index.ts';
import { frameOf, memberOf } from '../../view/buildFrame.ts';
import { playCase } from './playCase.ts';

test('texts without the exit reason do not say that a member crashed', async () => {
  const down = { health: 'stopped', ending: 'shutdown' } as const;
  const explanation = explain(frameOf([memberOf(1, '1', 1, { role: 'leader' }), memberOf(2, '1', 1), memberOf(3, '1', 1, down)]));
  for (const messages of [ENGLISH, await loadMessages('zh')]) {
    const { log, chrome, storeDetails } = messages;
    const texts = [
      log.down(stopLabelOf(memberOf(3, '1', 1, down))?.type),
      chrome.roles.stopped,
      storeDetails.stopped('n3'),
      formatHeadline(messages, explanation).statement,
    ];
    expect(texts.join()).not.toMatch(/crash|宕机/);
  }
  expect(stopLabelOf(memberOf(1, '1', 1, { ...down, ending: 'removed' }))).toEqual({ type: 'exited' });
});

test.each([
  [['stop 2', 'wipe 2', 'wait 1', 'start 2', 'wait 1'], [true]],
  [['stop 2', 'wait 1', 'start 2', 'wait 1'], [false]],
  [
    ['stop 2', 'wait 1', 'start 2', 'stop 2', 'wait 1'],
    [false, true],
  ],
])('the band of a stopped member lasts until it boots: %j', (steps, isOpen) => {
  const { history, released } = playCase(steps);
  const { now } = history.run.kernel;
  const recording = createRecording(3);
  for (const output of released) record(recording, { ...output, rows: packRows(output.rows) }, now);
  expect(faultBandsIn(sequenceOf(recording), { from: 0, to: now }).map(({ to }) => to > now)).toEqual(isOpen);
});
