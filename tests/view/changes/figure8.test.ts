/** The list of changes of the Figure 8 scene, whose faults come several at a time. */
import { expect, test } from 'vitest';
import { loadScene } from '../../../src/lessons/index.ts';
import { actInline, createInlineRun, SECOND } from '../../../src/sim/index.ts';
import { changeRowsOf } from '../../../src/view/index.ts';
import { observe } from '../observedRun.ts';

test('a crash is not repeated under another action, and a member that has only missed a leader does not come back', async () => {
  const { scenario, journal, end } = await loadScene('figure8');
  const run = createInlineRun(scenario, { journal });
  const advance = observe(run);
  advance(end);
  actInline(run, { type: 'restart', member: 5 });
  const activities = changeRowsOf(advance(end + 3 * SECOND).frame).rows.flatMap((row) =>
    row.type === 'change' ? row.activity : [],
  );
  expect(activities.filter(({ type }) => type === 'stopped')).toEqual([]);
  expect(activities.filter(({ type }) => type === 'follows')).toMatchObject([{ members: ['n2'], arrival: 'otherLeader' }]);
});
