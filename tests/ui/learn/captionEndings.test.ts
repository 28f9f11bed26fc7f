// @vitest-environment happy-dom
/** The endings of the Figure 8 scene: each pauses the run once, with a caption about that moment. */

import { expect, test, vi } from 'vitest';
import { assert } from '../../../src/base/index.ts';
import { loadScene, SCENES } from '../../../src/lessons/index.ts';
import type { AppServices } from '../../../src/ui/core/appContext.tsx';
import { annotationsAt } from '../../../src/ui/core/run/annotationNavigation.ts';
import { captionEndings } from '../../../src/ui/learn/scenes/captionEndings.ts';
import { localize } from '../../../src/ui/regions/annotations/annotationHelpers.ts';
import { openSaved } from '../../../src/ui/session/importRun.ts';
import { createInlineApp, pass } from './tutorial/inlineApp.ts';

test.each<[string, (app: AppServices) => unknown, number]>([
  ['(d)', (app) => app.actions.start(5), 1],
  ['(e)', (app) => app.actions.healAll(), 3],
  ['As in (e)', () => undefined, 3],
])('%s pauses with its caption', async (label, act, commitIndex) => {
  const app = createInlineApp(false);
  const scene = await loadScene('figure8');
  openSaved(app, { ...scene, place: { at: scene.end, isPlaying: false } }, { activity: { type: 'scene', task: 'figure8' } });
  await pass(app, 0);
  act(app);
  await pass(app, 6);
  const { run } = app.runs.getState();
  // Animation frames do not run here, so a painter is called once, when it is registered.
  vi.spyOn(app.scheduler, 'register').mockImplementation((painter) => {
    Reflect.apply(painter, undefined, []);
    return () => undefined;
  });
  const summary = SCENES.find(({ id }) => id === 'figure8');
  assert(summary !== undefined, 'the scene is built in');

  run.play();
  captionEndings(app, summary, scene);
  const { marks } = run.state().annotations;
  expect(annotationsAt(marks, run).map(({ text }) => localize('en', text).slice(0, label.length))).toEqual([label]);
  expect([run.state().playing, run.frame().highestCommitIndex]).toEqual([false, commitIndex]);

  // As after a reload.
  run.seek(run.live());
  captionEndings(app, summary, scene);
  expect([run.playhead(), run.state().annotations.marks]).toEqual([run.live(), marks]);
});
