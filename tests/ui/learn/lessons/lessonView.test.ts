// @vitest-environment happy-dom
/** The views of a lesson's stops, during playback, and after the student has taken over. */
import { expect, it } from 'vitest';
import { LESSONS, loadLesson } from '../../../../src/lessons/index.ts';
import { isViewShown } from '../../../../src/ui/core/arrangement/arrange.ts';
import { createPageState } from '../../../../src/ui/core/stores/pageState.ts';
import { followFirstKey } from '../../../../src/ui/learn/lessons/player/followFirstKey.ts';
import { buttonOf, stateAt } from '../../../../src/ui/learn/lessons/player/lessonState.ts';
import { createLessonStore } from '../../../../src/ui/learn/lessons/player/playerState.ts';
import { stepsOf, subjectAt } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { publishLessonView } from '../../../../src/ui/learn/lessons/publishLessonView.ts';
import { releasedLesson } from '../../../released/course.ts';
import { LAPTOP, PHONE, TALL, visit } from '../../core/arrangement/page.ts';

function playerOf(id: string, size = LAPTOP) {
  const page = visit(size);
  const lesson = releasedLesson(id);
  const steps = stepsOf(lesson);
  const firstStopOn = (region: string) => steps.findIndex((_, at) => subjectAt(steps, at)?.region === region);
  return { ...page, steps, firstStopOn, go: page.goTo.bind(undefined, lesson) };
}

it('opens a panel on its subject, keeps it during playback, and closes it on a step back', () => {
  const { shown, selection, go } = playerOf('L16');
  go(3);
  go(3, { where: 'between' });
  expect([shown().panels, selection.getState().selected]).toEqual([['inspector'], { type: 'call', call: 2 }]);
  expect(shown().focusTarget).toBeUndefined();
  go(1);
  expect([shown().panels, selection.getState().selected]).toEqual([[], undefined]);
});

it('keeps what the user opens at a stop while they take over, but not for the next stop', () => {
  const { shown, dispatch, go } = playerOf('L10');
  go(0);
  dispatch({ type: 'showPanel', panel: 'rules' });
  go(0, { where: 'branch' });
  dispatch({ type: 'showRegion', region: 'store' });
  expect(shown()).toMatchObject({ panels: ['rules'], view: 'store' });
  go(0);
  expect(shown()).toMatchObject({ panels: ['rules'], view: 'log' });
  go(1);
  expect(shown().panels).toEqual([]);
});

it('shows the view beside the text on a phone, and the cluster during playback unless the Store follows', () => {
  const { shown, steps, go } = playerOf('L17', PHONE);
  go(0);
  expect(shown()).toMatchObject({ phoneTab: 'stage', inlineView: 'store', storeDetails: 'keys' });
  go(0, { where: 'between' });
  expect(shown().inlineView).toBe('store');
  go(steps.length - 2, { where: 'between' });
  expect(shown().inlineView).toBeUndefined();
});

it.each([LAPTOP, PHONE])('keeps the last stop’s Store at the ending, in %o', (size) => {
  const { shown, steps, go } = playerOf('L17', size);
  go(steps.length - 1);
  expect([shown().subject?.region, shown().outlined]).toEqual(['store', undefined]);
});

it('keeps the Store for later stops about the cluster, but not on a phone, in place of the log, or in the next scene', () => {
  const released = releasedLesson('L17');
  const cluster = { type: 'caption', text: 'Look.', of: 'stage', draw: [] } as const;
  const store = { ...cluster, show: { view: 'store', member: 2 } } as const;
  const scenes = [[cluster, store, cluster, cluster, { ...cluster, draw: ['log'] as const }, cluster, store], [cluster]].flatMap(
    (marks) => released.scenes.slice(0, 1).map((scene) => ({ ...scene, marks: marks.map((mark, at) => ({ ...mark, at })) })),
  );
  const storesIn = ({ goTo, shown }: ReturnType<typeof visit>) =>
    stepsOf({ scenes }).map((_, at) => {
      goTo({ ...released, scenes }, at);
      return isViewShown(shown(), 'store') || shown().inlineView === 'store' ? shown().storeMember : '-';
    });
  expect(storesIn(visit(LAPTOP)).join('')).toBe('-222--2--');
  expect(storesIn(visit(PHONE)).join('')).toBe('-2----2--');
});

it('shows the member’s store and the request that a stop names, until the student acts', () => {
  const store = playerOf('L23');
  store.go(store.firstStopOn('store'), { isTakenOver: true });
  expect(store.shown()).toMatchObject({ view: 'store', storeMember: 3 });
  store.go(store.firstStopOn('store'), { where: 'branch' });
  expect(store.shown()).toMatchObject({ view: 'store', storeMember: 0, drawn: { clients: true, headline: true } });
  const request = playerOf('L16');
  request.go(3, { where: 'branch' });
  expect(request.selection.getState().selected).toBeUndefined();
});

it.each([
  [LAPTOP, false, 'leases'],
  [LAPTOP, true, undefined],
  [TALL, true, 'leases'],
])(
  'opens the table that a step names only if the chart keeps its height (%o, presentation mode: %s)',
  (size, isOn, storeDetails) => {
    const { shown, dispatch, settings, go } = playerOf('L20', size);
    settings.getState().setPresentationMode(isOn);
    go(0);
    for (const isOpen of [false, true]) {
      dispatch({ type: 'setConsoleOpen', isOpen });
      expect(shown()).toMatchObject({ view: 'store', storeDetails });
    }
  },
);

it('offers the action that a button names, and only at its step', async () => {
  const page = visit();
  const store = createLessonStore();
  const lesson = await loadLesson('intro');
  publishLessonView(page, store);
  const actionAt = (at: number, where: 'step' | 'between') => {
    store.setState({ current: { ...stateAt(lesson, undefined, at, []), where } });
    return page.pageState.getState().stepAction;
  };
  const steps = stepsOf(lesson);
  const first = steps.findIndex((_, at) => buttonOf({ steps, at, where: 'step' }));
  expect(actionAt(first, 'step')).toMatchObject({ type: 'call', request: { type: 'put' } });
  expect(actionAt(first, 'between')).toBeUndefined();
  const other = steps.findIndex((_, at) => !buttonOf({ steps, at, where: 'step' }));
  expect(actionAt(other, 'step')).toBeUndefined();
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
