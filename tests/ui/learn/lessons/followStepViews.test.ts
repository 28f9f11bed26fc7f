/** The view of a lesson step is open however the step is reached, and the user's own layout returns afterwards. */
import { expect, it } from 'vitest';
import { loadLesson } from '../../../../src/lessons/index.ts';
import { createPageState } from '../../../../src/ui/core/stores/pageState.ts';
import { createPanels } from '../../../../src/ui/core/stores/panels.ts';
import { createSelection } from '../../../../src/ui/core/stores/selection.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { createWorkbench, visibleDockView } from '../../../../src/ui/core/stores/workbench.ts';
import { followStepViews } from '../../../../src/ui/learn/lessons/followStepViews.ts';
import { createLessonStore, type LessonState } from '../../../../src/ui/learn/lessons/lessonState.ts';
import { stepsOf } from '../../../../src/ui/learn/lessons/steps.ts';
import { showView } from '../../../../src/ui/regions/annotations/showView.ts';

async function playerOf(id: string, isPhone = false) {
  const stores = { pageState: createPageState(), panels: createPanels(), selection: createSelection() };
  const app = { ...stores, workbench: createWorkbench(createSettings(undefined)), media: () => ({ matches: isPhone }) };
  const store = createLessonStore();
  followStepViews(app, store);
  const lesson = await loadLesson(id);
  const go = (at: number, where: LessonState['where'] = 'step') =>
    store.setState({ current: { lesson, steps: stepsOf(lesson), at, where, chosen: new Map(), isAutoplay: false } });
  return { ...app, go, leave: () => store.setState({ current: undefined }) };
}

it('opens a panel on its subject, keeps it during playback, and closes it on a step back', async () => {
  const { panels, selection, go } = await playerOf('L16');
  go(3);
  go(3, 'between');
  expect([panels.getState().open, selection.getState().selected]).toEqual([['inspector'], { type: 'call', call: 2 }]);
  expect(panels.getState().focusTarget).toBeUndefined();
  go(1);
  expect([panels.getState().open, selection.getState().selected]).toEqual([[], undefined]);
});

it('puts a dock view in place of the console, which returns after the lesson', async () => {
  const { workbench, go, leave } = await playerOf('L01');
  workbench.getState().setConsoleOpen(true);
  go(4);
  expect(visibleDockView(workbench.getState())).toBe('sequence');
  leave();
  expect(workbench.getState()).toMatchObject({ isConsoleOpen: true, dockView: undefined });
});

it('shows the view beside the text on a phone, and the cluster during playback', async () => {
  const { pageState, go } = await playerOf('L17', true);
  go(0);
  expect(pageState.getState()).toMatchObject({ tab: 'stage', inlineView: 'keys' });
  go(0, 'between');
  expect(pageState.getState().inlineView).toBeUndefined();
});

it.each([
  ['L17', 'keys'],
  ['L10', 'log'],
])('keeps the view of %s when a caption of the replaced run closes its own', async (id, inlineView) => {
  const player = await playerOf(id, true);
  const closeCaption = showView(player, { view: 'keys' });
  player.go(0);
  closeCaption();
  expect(player.pageState.getState().inlineView).toBe(inlineView);
});
