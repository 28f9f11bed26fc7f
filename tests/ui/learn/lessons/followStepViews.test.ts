/** The view of a lesson step is open however the step is reached, and the user's own layout returns afterwards. */
import { expect, it } from 'vitest';
import { LESSONS, type Lesson, loadLesson } from '../../../../src/lessons/index.ts';
import { createPageState } from '../../../../src/ui/core/stores/pageState.ts';
import { createPanels } from '../../../../src/ui/core/stores/panels.ts';
import { createSelection } from '../../../../src/ui/core/stores/selection.ts';
import { createSequenceStore } from '../../../../src/ui/core/stores/sequence.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { createStoreView } from '../../../../src/ui/core/stores/storeView.ts';
import { createWorkbench, visibleDockView } from '../../../../src/ui/core/stores/workbench.ts';
import { followStepViews } from '../../../../src/ui/learn/lessons/followStepViews.ts';
import { followFirstKey } from '../../../../src/ui/learn/lessons/player/followFirstKey.ts';
import type { LessonState } from '../../../../src/ui/learn/lessons/player/lessonState.ts';
import { createLessonStore } from '../../../../src/ui/learn/lessons/player/playerState.ts';
import { buttonOf, stepsOf, subjectAt } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { showSubject } from '../../../../src/ui/regions/annotations/showSubject.ts';
import { releasedLesson } from '../../../released/course.ts';

function playerOf(id: string, isPhone = false, lesson: Lesson = releasedLesson(id)) {
  const stores = {
    pageState: createPageState(),
    panels: createPanels(),
    selection: createSelection(),
    settings: createSettings(undefined),
    storeView: createStoreView(),
    sequence: createSequenceStore(),
  };
  const app = { ...stores, workbench: createWorkbench(stores.settings), media: () => ({ matches: isPhone }) };
  const store = createLessonStore();
  followStepViews(app, store);
  const go = (at: number, where: LessonState['where'] = 'step') =>
    store.setState({
      current: {
        lesson,
        steps: stepsOf(lesson),
        at,
        where,
        chosen: new Map(),
        isAutoplay: false,
        isTakenOver: false,
        doneTaskCount: 0,
      },
    });
  return { ...app, steps: stepsOf(lesson), go, leave: () => store.setState({ current: undefined }) };
}

it('opens a panel on its subject, keeps it during playback, and closes it on a step back', () => {
  const { panels, selection, go } = playerOf('L16');
  go(3);
  go(3, 'between');
  expect([panels.getState().open, selection.getState().selected]).toEqual([['inspector'], { type: 'call', call: 2 }]);
  expect(panels.getState().focusTarget).toBeUndefined();
  go(1);
  expect([panels.getState().open, selection.getState().selected]).toEqual([[], undefined]);
});

it('puts a dock view in place of the console, which returns after the lesson', () => {
  const { workbench, steps, go, leave } = playerOf('L05');
  workbench.getState().setConsoleOpen(true);
  go(steps.findIndex((_, at) => subjectAt(steps, at)?.region === 'timeline'));
  expect(visibleDockView(workbench.getState())).toBe('timeline');
  leave();
  expect(workbench.getState()).toMatchObject({ isConsoleOpen: true, dockView: undefined });
});

it('shows the view beside the text on a phone, and the cluster during playback unless the Store follows', () => {
  const { pageState, storeView, steps, go } = playerOf('L17', true);
  go(0);
  expect(pageState.getState()).toMatchObject({ tab: 'stage', subject: { region: 'store' } });
  expect(storeView.getState().details).toBe('keys');
  go(0, 'between');
  expect(pageState.getState().subject?.region).toBe('store');
  go(steps.length - 2, 'between');
  expect(pageState.getState().subject?.region).toBeUndefined();
});

it.each([
  ['L17', 'store'],
  ['L10', 'log'],
])('keeps the view of %s when a caption of the replaced run closes its own', (id, region) => {
  const player = playerOf(id, true);
  const closeCaption = showSubject(player, { region: 'store', member: undefined, needsLog: false, show: undefined });
  player.go(0);
  closeCaption();
  expect(player.pageState.getState().subject?.region).toBe(region);
});

it('keeps the Store open after the lesson’s last step', () => {
  const { storeView, steps, go } = playerOf('L17');
  go(0);
  go(steps.length - 1);
  expect(storeView.getState().isShown).toBe(true);
});

it('keeps the last stop’s Store at the ending on a phone', () => {
  const { pageState, steps, go } = playerOf('L17', true);
  go(steps.length - 1);
  expect(pageState.getState().subject?.region).toBe('store');
});

it('shows the store of the member that a step names, and the log again afterwards', () => {
  const { storeView, steps, go, leave } = playerOf('L23');
  go(steps.findIndex((_, at) => subjectAt(steps, at)?.region === 'store'));
  expect(storeView.getState()).toMatchObject({ isShown: true, member: 3 });
  leave();
  expect(storeView.getState()).toMatchObject({ isShown: false, member: 0, details: undefined });
});

it.each([
  [false, undefined, 'leases'],
  [true, undefined, undefined],
  [true, [], 'leases'],
])(
  'opens the table that a step names only if the chart keeps its height (console: %s, parts: %j)',
  (isConsoleOpen, parts, details) => {
    const { pageState, storeView, workbench, go } = playerOf('L20');
    pageState.getState().setPicture({ stopParts: parts });
    workbench.getState().setConsoleOpen(isConsoleOpen);
    go(0);
    expect(storeView.getState()).toMatchObject({ isShown: true, details });
  },
);

it('shows the log for a step about it, even if the user has switched to the Store', () => {
  const { storeView, go } = playerOf('L10');
  storeView.getState().setShown(true);
  go(0);
  expect(storeView.getState().isShown).toBe(false);
});

it('offers the action that a button names, and only at its step', async () => {
  const { pageState, steps, go } = playerOf('intro', false, await loadLesson('intro'));
  const first = steps.findIndex(buttonOf);
  go(first);
  expect(pageState.getState().stepAction).toMatchObject({ type: 'call', request: { type: 'put' } });
  go(first, 'between');
  expect(pageState.getState().stepAction).toBeUndefined();
  go(steps.findIndex((step) => !buttonOf(step)));
  expect(pageState.getState().stepAction).toBeUndefined();
});

it.each(LESSONS)('every step of $id names its subject', async ({ id }) => {
  const steps = stepsOf(await loadLesson(id));
  expect(steps.filter((step, at) => step.type !== 'end' && subjectAt(steps, at) === undefined)).toEqual([]);
});

it('follows the key that a scene writes first, also in a transaction', () => {
  const pageState = createPageState();
  for (const scene of releasedLesson('L16').scenes.slice(0, 1)) followFirstKey({ pageState }, scene);
  expect(pageState.getState().followedKey).toBe('/lock');
});
