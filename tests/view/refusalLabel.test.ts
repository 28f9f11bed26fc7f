/** The label of a voter that has ignored a candidate, while a rival goes on to win. */
import { expect, it } from 'vitest';
import { freshScenario, MILLISECOND, SECOND } from '../../src/sim/index.ts';
import { roleLabelOf } from '../../src/view/stageSelectors.ts';
import { openInlineRun } from '../ui/inlineRun.ts';

it('does not return when the rival’s pre-vote ends', async () => {
  const run = openInlineRun(freshScenario(5, 19), [], 4 * SECOND);
  run.act({ type: 'crash', member: run.frame().lastLeader });
  const labels: (string | undefined)[] = [];
  for (let time = 4950 * MILLISECOND; time <= 5100 * MILLISECOND; time += 5 * MILLISECOND) {
    await run.advanceTo(time);
    const frame = run.frame();
    const [, voter] = frame.members;
    const label = voter && roleLabelOf(frame, voter)?.type;
    if (label !== labels.at(-1)) labels.push(label);
  }
  expect(labels).toEqual(['ignored', undefined, 'voted']);
});
