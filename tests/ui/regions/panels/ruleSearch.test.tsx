// @vitest-environment happy-dom
/**
 * The Rules panel stays open when the run is replaced, so a rule can be chosen before the run has started.
 *
 * @module-tag long
 */
import { flushSync } from 'react-dom';
import { expect, it, onTestFinished } from 'vitest';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { RulesPanel } from '../../../../src/ui/regions/panels/rules/RulesPanel.tsx';
import { openPageRun } from '../../../../src/workers/mainThread/runImplementation.ts';
import { startWorker } from '../../../workers/mainThread/inlineWorkers.ts';
import { createTestRoot } from '../../testRoot.ts';

it('goes to the use of a rule that was chosen while the run was starting', async () => {
  const openAt = 3 * SECOND;
  const scenario = freshScenario(3, 1);
  const run = openPageRun({ scenario, journal: [], openAt, nextCall: 1, exampleCalls: 0, pacing: 'horizons' }, startWorker);
  onTestFinished(run.dispose);
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  const root = createTestRoot(page, { usesAct: false });
  flushSync(() =>
    root.render(
      <AppProvider app={app}>
        <RulesPanel />
      </AppProvider>,
    ),
  );
  expect(run.state().phase).toBe('starting');
  page.querySelector<HTMLElement>('[data-rule="winElection"] button')?.click();
  await run.whenIdle();
  const election = await run.query('ruleUse', openAt, 'winElection', 'previous');
  await expect.poll(run.playhead).toBe(election?.at);
});
