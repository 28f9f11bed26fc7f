// @vitest-environment happy-dom
/** The list of changes over a running cluster: when the page has it, and what its rows say. */
import { flushSync } from 'react-dom';
import { expect, test } from 'vitest';
import { freshScenario } from '../../../../src/sim/index.ts';
import { AppProvider, type AppServices } from '../../../../src/ui/core/appContext.tsx';
import { DrawnContext } from '../../../../src/ui/core/views/drawnContext.ts';
import { drawnIn, type ViewMode } from '../../../../src/ui/core/views/drawnParts.ts';
import { Changes } from '../../../../src/ui/regions/changes/Changes.tsx';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { openInlineRun } from '../../inlineRun.ts';
import { consolesOf, createInlineApp, pass } from '../../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../../testRoot.ts';

const runOf = (app: AppServices) => app.runs.getState().run;

/** n1 leads. */
async function openCluster(): Promise<AppServices> {
  const app = createInlineApp(false);
  const scenario = { ...freshScenario(3, 1), jitter: 0, electionTimeouts: { 1: [10], 2: [19], 3: [19] } };
  replaceRun(app, { run: openInlineRun(scenario, [], 2_000_000), activity: { type: 'free' } });
  await pass(app, 0.1);
  return app;
}

/** @returns a function that reads the texts of the elements that match a selector */
function show(app: AppServices, viewMode: ViewMode = 'detailed'): (selector: string) => string[] {
  const element = document.createElement('div');
  const root = createTestRoot(element, { usesAct: false });
  return (selector) => {
    flushSync(() =>
      root.render(
        <AppProvider app={app}>
          <DrawnContext value={drawnIn({ viewMode })}>
            <Changes />
          </DrawnContext>
        </AppProvider>,
      ),
    );
    return [...element.querySelectorAll(selector)].map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());
  };
}

async function enter(app: AppServices, line: string, seconds: number): Promise<void> {
  const consoles = consolesOf(app).getState();
  consoles.submit(consoles.activateIdle(), line);
  await pass(app, seconds);
}

test('names the clients of commands once there are several', async () => {
  const app = await openCluster();
  const read = show(app);
  await enter(app, 'watch pet', 0.2);
  expect(read('[data-row="action"]')).toEqual(['You watch pet']);
  await enter(app, 'put pet cat', 0.2);
  expect(read('[data-row="action"]')).toEqual(['You watch pet client 1', 'You put pet cat client 2']);
});

test('Detailed counts an open entry, and keeps that line until a row takes its place', async () => {
  const app = await openCluster();
  const [read, readSimple] = [show(app), show(app, 'simple')];
  expect(read('[data-tally]')).toEqual([]);
  await enter(app, 'put pet cat --endpoints=n2:2379', 0.001);
  const seen: string[] = [];
  for (let i = 0; i < 60; i++) {
    await runOf(app).advanceTo(runOf(app).live() + 2_000);
    const [tally = 'none'] = read('[data-tally]');
    if (tally !== seen.at(-1)) seen.push(tally);
    if (tally.startsWith('Entry')) expect(readSimple('[data-tally]')).toEqual([]);
  }
  expect(seen).toEqual(['none', expect.stringMatching(/^Entry \d+ needs 2 of 3 members$/), '', 'none']);
});

test('says that older changes are no longer listed', async () => {
  const app = await openCluster();
  const read = show(app);
  expect(read('p')[0]).toMatch(/^Your actions will be listed/);
  await enter(app, 'put pet cat', 0.2);
  expect(read('p:not([data-now])')).toEqual([]);
  runOf(app).actAll(Array.from({ length: 200 }, (_, i) => ({ type: i % 2 === 0 ? 'pause' : 'resume', member: 3 })));
  await pass(app, 0.1);
  expect(read('p')[0]).toMatch(/^Older changes/);
});

test('a note keeps the quorum card', async () => {
  const app = await openCluster();
  const run = runOf(app);
  expect(app.arrangement.getState().hasChanges).toBe(true);
  run.setAnnotations({ ...run.state().annotations, marks: [{ type: 'caption', at: run.live() - 1, text: 'Look.' }] });
  expect(app.arrangement.getState().hasChanges).toBe(false);
});

test('a translator leaves the keys and values of a result alone', async () => {
  const app = await openCluster();
  await enter(app, 'put dog c.t*', 0.2);
  expect(show(app)('[data-row="change"] [translate="no"]')).toEqual(['dog', 'c.t*']);
});
