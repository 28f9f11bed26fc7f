// @vitest-environment happy-dom
/** The reducer's actions on the views, the console, the panels and maximized regions, and the stored time view. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { loadLesson, runWithChallenge } from '../../../../src/lessons/index.ts';
import { isViewShown } from '../../../../src/ui/core/arrangement/arrange.ts';
import { NO_CONSOLE_CHOICE, NOTHING_OPENED } from '../../../../src/ui/core/arrangement/opened.ts';
import { followRequests, type OpenedAction } from '../../../../src/ui/core/arrangement/reducer.ts';
import { PANELS, STORE_DETAILS, VIEWS, type ViewId } from '../../../../src/ui/core/views/viewIds.ts';
import { scaled } from '../../../scale.ts';
import { LAPTOP, openRun, PHONE, TALL, visit, WIDE } from './page.ts';

type Page = ReturnType<typeof visit>;

const tabsOf = ({ shown }: Page) => VIEWS.filter((view) => isViewShown(shown(), view));

function toggle(page: Page, view: ViewId) {
  page.dispatch({ type: 'toggleView', view });
  return tabsOf(page);
}

test('a console that fills its column stays open when a view joins it', async () => {
  const page = visit();
  page.goTo(await loadLesson('L02'), 0);
  page.pageState.setState(({ lessonView }) => ({ lessonView: lessonView && { ...lessonView, parts: ['prompt'] } }));
  expect(page.shown()).toMatchObject({ isConsoleFixed: true, desktop: { column: 'console' } });
  toggle(page, 'store');
  expect(page.shown()).toMatchObject({ isConsoleFixed: false, isConsoleOpen: true });
});

test('the selection ends with the user’s run, but outlasts an activity', () => {
  const own = { ...NOTHING_OPENED, selected: { type: 'member', member: 2 }, panelMember: 2 } as const;
  const inLesson = followRequests(
    { own, ...NO_CONSOLE_CHOICE, overrides: {}, runId: 'mine' },
    [{ key: 'stop', isolates: true }],
    'lesson',
  );
  expect(followRequests(inLesson, [], 'mine').own).toEqual(own);
  expect(followRequests(inLesson, [], 'other')).toEqual({
    own: NOTHING_OPENED,
    ...NO_CONSOLE_CHOICE,
    overrides: {},
    runId: 'other',
  });
});

test('the console and the views never open or close each other', async () => {
  const { constantFrom: oneOf } = fc;
  const action = fc.oneof<fc.Arbitrary<OpenedAction>[]>(
    fc.record({ type: oneOf('setConsoleOpen'), isOpen: fc.boolean() }),
    fc.record({ type: oneOf('showRegion'), region: oneOf(...VIEWS) }),
    fc.record({ type: oneOf('toggleView'), view: oneOf(...VIEWS) }),
    fc.record({ type: oneOf('showPanel', 'togglePanel'), panel: oneOf(...PANELS) }),
    fc.record({ type: oneOf('toggleStoreDetails'), details: oneOf(...STORE_DETAILS) }),
  );
  const size = oneOf(LAPTOP, TALL, WIDE, PHONE, { width: 1280, height: 551 });
  const stored = fc.record({ view: oneOf('simple', undefined), hall: fc.boolean() });
  const run = openRun();
  await fc.assert(
    fc.property(size, stored, fc.array(action, { minLength: 10 }), (window, value, actions) => {
      const { dispatch, shown } = visit(window, { value }, run);
      for (const next of actions) {
        const { isConsoleOpen, view, panels, storeDetails } = shown();
        dispatch(next);
        expect(shown()).toMatchObject(next.type === 'setConsoleOpen' ? { view, panels, storeDetails } : { isConsoleOpen });
      }
    }),
    { numRuns: scaled(25) },
  );
});

describe('the right column', () => {
  test('keeps a maximized view when the window gets too low for a panel below it', () => {
    const page = visit(TALL);
    page.dispatch({ type: 'showPanel', panel: 'memberLog' });
    page.dispatch({ type: 'toggleMaximized', region: 'view' });
    page.resize(LAPTOP);
    expect(tabsOf(page)).toEqual(['log']);
  });

  test('keeps the stored time view while Simple switches its own tabs', () => {
    const page = visit(LAPTOP, { value: { view: 'simple', dockView: 'events' } });
    toggle(page, 'store');
    expect(page.settings.getState().timeView).toBe('events');
  });

  test('shows one view at a time, and returns to the log when that is toggled', () => {
    const page = visit();
    const views = ['store', 'timeline', 'timeline'] as const;
    expect(views.map((view) => toggle(page, view))).toEqual([['store'], ['timeline'], ['log']]);
  });

  test('keeps the view and the console when the window gets short', () => {
    const page = visit(TALL);
    page.dispatch({ type: 'setConsoleOpen', isOpen: true });
    toggle(page, 'timeline');
    page.resize(LAPTOP);
    expect([tabsOf(page), page.shown().isConsoleOpen]).toEqual([['timeline'], true]);
  });

  test('stores a view that the user opened, and ignores an unknown one', () => {
    const storage = { value: { dockView: 'diagram' } };
    expect(tabsOf(visit(LAPTOP, storage))).toEqual(['log']);
    toggle(visit(LAPTOP, storage), 'timeline');
    expect(tabsOf(visit(LAPTOP, storage))).toEqual(['timeline']);
    visit(LAPTOP, storage).dispatch({ type: 'closeAll' });
    expect(tabsOf(visit(LAPTOP, storage))).toEqual(['log']);
  });

  test('opens the `dockView` of an older release, and drops its `unusedControls`', () => {
    const storage = { value: { visits: 2, dockView: 'sequence', unusedControls: ['panels', 'faults'] } };
    expect(tabsOf(visit(LAPTOP, storage))).toEqual(['sequence']);
    expect(storage.value).toMatchObject({ visits: 3, dockView: 'sequence' });
    expect(storage.value).not.toHaveProperty('unusedControls');
  });

  test('starts with the log from the settings of release 7237d82, which are written back whole', () => {
    const recorded: { localStorage: { name: string; value: string }[] } = JSON.parse(
      readFileSync('tests/released/recorded/7237d82/storage.json', 'utf8'),
    );
    const released: { visits: number } = {
      ...JSON.parse(recorded.localStorage.find(({ name }) => name === 'etcdscope.settings')?.value ?? ''),
      sizes: { column: 420, panels: 500, console: 260 },
    };
    const storage = { value: released };
    expect(tabsOf(visit(LAPTOP, storage))).toEqual(['log']);
    expect(storage.value).toEqual({ ...released, visits: released.visits + 1 });
  });
});

describe('panels', () => {
  test('are limited to two, or one in a narrow window, where toggling the hidden one shows it', () => {
    const { dispatch, shown, resize } = visit(WIDE);
    for (const panel of ['memberLog', 'invariants', 'rules'] as const) dispatch({ type: 'togglePanel', panel });
    expect(shown()).toMatchObject({ panels: ['invariants', 'rules'], focusTarget: 'rules' });
    resize(LAPTOP);
    dispatch({ type: 'togglePanel', panel: 'invariants' });
    expect(shown().panels).toEqual(['invariants']);
    dispatch({ type: 'togglePanel', panel: 'invariants' });
    expect(shown().panels).toEqual([]);
  });

  test.each([
    ['instead', LAPTOP, []],
    ['below', TALL, ['memberLog']],
    ['beside', WIDE, ['memberLog']],
  ])('are closed by a tab only if they stand in the view’s place: %s', (place, size, panels) => {
    const page = visit(size);
    page.dispatch({ type: 'showPanel', panel: 'memberLog' });
    expect(page.shown().desktop.panels).toBe(place);
    page.dispatch({ type: 'showRegion', region: 'store' });
    expect([tabsOf(page), page.shown().panels]).toEqual([['store'], panels]);
  });
});

test('Simple closes what only Detailed has buttons for, until the user asks, and keeps the stored view', () => {
  const page = visit(LAPTOP, { value: { view: 'simple', dockView: 'events' } });
  const { dispatch, shown, settings } = page;
  const choose = (viewMode: 'simple' | 'detailed') =>
    dispatch({ type: 'chooseView', viewMode, timeView: settings.getState().timeView });
  const views = () => [...tabsOf(page), ...shown().panels, shown().storeMember];
  expect(views()).toEqual(['log', 0]);
  choose('detailed');
  dispatch({ type: 'showPanel', panel: 'rules' });
  dispatch({ type: 'set', storeMember: 1 });
  expect(views()).toEqual(['events', 'rules', 1]);
  choose('simple');
  expect([views(), settings.getState().timeView]).toEqual([['log', 0], 'events']);
  toggle(page, 'history');
  dispatch({ type: 'togglePanel', panel: 'rules' });
  expect(views()).toEqual(['history', 'rules', 0]);
});

describe('a maximized region', () => {
  test('is restored by the same action, or by opening a view', () => {
    const page = visit();
    page.dispatch({ type: 'toggleMaximized', region: 'view' });
    page.dispatch({ type: 'toggleMaximized', region: 'view' });
    expect(page.shown().maximized).toBeUndefined();
    toggle(page, 'timeline');
    page.dispatch({ type: 'toggleMaximized', region: 'stage' });
    expect([toggle(page, 'timeline'), page.shown().maximized]).toEqual([['timeline'], undefined]);
  });

  test('is never a closed console', () => {
    const page = visit();
    page.dispatch({ type: 'toggleMaximized', region: 'console' });
    expect(page.shown()).toMatchObject({ isConsoleOpen: true, maximized: 'console' });
    for (const isOpen of [false, true]) page.dispatch({ type: 'setConsoleOpen', isOpen });
    expect(page.shown().maximized).toBeUndefined();
  });

  test('is shared by the log and the Store, which is never hidden behind another region', () => {
    const { dispatch, shown } = visit();
    dispatch({ type: 'toggleMaximized', region: 'view' });
    dispatch({ type: 'showRegion', region: 'store' });
    expect(shown()).toMatchObject({ maximized: 'view', view: 'store' });
    dispatch({ type: 'toggleMaximized', region: 'quorum' });
    expect(shown().view).toBe('log');
    dispatch({ type: 'showRegion', region: 'store' });
    expect([shown().maximized, isViewShown(shown(), 'store')]).toEqual([undefined, true]);
  });
});

test('a scene or a challenge sets its own view, and the user’s returns afterwards', async () => {
  const page = visit();
  const { run, setActivity } = page.runs.getState();
  const { annotations } = run.state();
  const { challenge } = runWithChallenge((await loadLesson('L08')).challenge ?? expect.unreachable());
  toggle(page, 'store');
  setActivity({ type: 'scene', task: 'splitVote' });
  expect(tabsOf(page)).toEqual(['log']);
  toggle(page, 'timeline');
  page.leave();
  expect(tabsOf(page)).toEqual(['store']);
  run.setAnnotations({ ...annotations, challenge });
  expect(tabsOf(page)).toEqual(['log']);
  run.setAnnotations(annotations);
  expect(tabsOf(page)).toEqual(['store']);
});
