// @vitest-environment happy-dom
/** The invariants indicator reads the current run's violations, which must not be missing while the page shows their moment. */
import { expect, it } from 'vitest';
import { loadLabRun } from '../../../src/lessons/index.ts';
import { SECOND } from '../../../src/sim/index.ts';
import { createBranchManager } from '../../../src/ui/session/branches/branchManager.ts';
import { replaceRun } from '../../../src/ui/session/replaceRun.ts';
import { latestViolation } from '../../../src/view/index.ts';
import type { Run } from '../../../src/workers/index.ts';
import { openInlineRun } from '../inlineRun.ts';
import { createInlineApp } from '../learn/tutorial/inlineApp.ts';

const shownBy = (run: Run) => latestViolation(run.state().violations, run.playhead())?.violation;

it.each(['half-is-quorum', 'count-only-own-vote'] as const)('keeps the violation that stopped playback with %s', async (name) => {
  const app = createInlineApp(false);
  const { scenario, journal, end } = (await loadLabRun(name)).run;
  const run = openInlineRun(scenario, journal, 1);
  replaceRun(app, { run, disposesPrevious: true });
  await run.advanceTo(end + SECOND);
  const violation = shownBy(run);
  expect([violation?.time, run.state().atLive]).toEqual([run.playhead(), false]);

  // An action at the stop is one in the past, so it replaces the run.
  const shown: unknown[] = [];
  app.runs.subscribe((next, previous) => next.run !== previous.run && shown.push(shownBy(next.run)));
  await new Promise<void>((resolve) => createBranchManager(app).startBranch(resolve));
  expect(shown).toEqual([violation]);
  run.dispose();
});
