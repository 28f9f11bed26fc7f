// @vitest-environment happy-dom
/** What a run inherits from the one that it replaces. */
import { expect, it } from 'vitest';
import { resetCluster, showBranch } from '../../../src/ui/session/replaceRun.ts';
import { createSceneRun } from '../inlineRun.ts';
import { createInlineApp } from '../learn/tutorial/inlineApp.ts';

it('gives the chosen speed and the followed key to a branch, but not to another cluster', () => {
  const app = createInlineApp(false);
  const inherited = () => [app.runs.getState().run.state().speed, app.pageState.getState().followedKey];
  app.runs.getState().run.setSpeed(1 / 50);
  app.runs.getState().run.setSpeed(3, true);
  app.pageState.getState().followKey('old');
  showBranch(app, createSceneRun('single'), false);
  expect(inherited()).toEqual([1 / 50, 'old']);
  resetCluster(app, 1);
  expect(inherited()).toEqual(['auto', '']);
});
