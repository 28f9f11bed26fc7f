/** A new branch does not run the commands that were queued in the old one. */
import { expect, test } from 'vitest';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { serializeToPlayhead } from '../../../../src/ui/session/branches/serializeBranch.ts';
import { consolesOf } from '../../inlineConsoles.ts';
import { openInlineRun } from '../../inlineRun.ts';

test.each([
  ['before', 1.5 * SECOND, []],
  ['during', 2.5 * SECOND, [{ text: 'watch a' }]],
])('a branch that starts %s the running command names the queue', async (_, at, linesAbove) => {
  const run = openInlineRun(freshScenario(1, 1), [], 2 * SECOND);
  const consoles = consolesOf(run, 1);
  consoles.getState().submit(1, 'watch a\nput a 1');
  await run.advanceTo(3 * SECOND);
  run.seek(at);

  const { scenario, journal, live, sessions } = serializeToPlayhead(run, { ...consoles.getState(), open: true });
  const branch = openInlineRun(scenario, journal, live);
  const branchConsoles = consolesOf(branch, 1, sessions);
  await branch.whenIdle();
  expect(branchConsoles.getState().tabs[0]?.session).toMatchObject({
    queue: [],
    lines: [...linesAbove, { hint: { code: 'notRun', commands: ['put a 1'] } }],
  });
});
