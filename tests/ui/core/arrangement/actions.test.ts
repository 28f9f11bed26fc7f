// @vitest-environment happy-dom
/** The reducer's actions on the dock, the panels and maximized regions, and the persisted dock view. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { isDockTabShown, isStoreShown } from '../../../../src/ui/core/arrangement/arrange.ts';
import { NOTHING_OPENED } from '../../../../src/ui/core/arrangement/opened.ts';
import { followRequests } from '../../../../src/ui/core/arrangement/reducer.ts';
import { DOCK_TABS, type DockTab } from '../../../../src/ui/core/views/viewIds.ts';
import { LAPTOP, TALL, visit, WIDE } from './page.ts';

type Page = ReturnType<typeof visit>;

const tabsOf = ({ shown }: Page) => DOCK_TABS.filter((tab) => isDockTabShown(shown(), tab));

function toggle(page: Page, tab: DockTab) {
  page.dispatch({ type: 'toggleDockTab', tab });
  return tabsOf(page);
}

test('the selection ends with the user’s run, but outlasts an activity', () => {
  const own = { ...NOTHING_OPENED, selected: { type: 'member', member: 2 }, panelMember: 2 } as const;
  const inLesson = followRequests({ own, overrides: {}, runId: 'mine' }, [{ key: 'stop', isolates: true }], 'lesson');
  expect(followRequests(inLesson, [], 'mine').own).toEqual(own);
  expect(followRequests(inLesson, [], 'other')).toEqual({ own: NOTHING_OPENED, overrides: {}, runId: 'other' });
});

describe('the dock', () => {
  test('shows one tab at a time in a short window, and closes with its last tab', () => {
    const page = visit();
    const tabs = ['console', 'timeline', 'console', 'console'] as const;
    expect(tabs.map((tab) => toggle(page, tab))).toEqual([['console'], ['timeline'], ['console'], []]);
  });

  test('stacks the console on a view in a tall window, and keeps the console when the window gets short', () => {
    const page = visit(TALL);
    toggle(page, 'console');
    expect(toggle(page, 'timeline')).toEqual(['console', 'timeline']);
    page.resize(LAPTOP);
    expect(tabsOf(page)).toEqual(['console']);
  });

  test('returns to the view after a command was typed at the prompt', () => {
    const page = visit();
    toggle(page, 'timeline');
    page.dispatch({ type: 'set', isConsoleOpen: true });
    expect(tabsOf(page)).toEqual(['console']);
    page.dispatch({ type: 'set', isConsoleOpen: false });
    expect(tabsOf(page)).toEqual(['timeline']);
  });

  test('stores a view that the user opened, and ignores an unknown one', () => {
    const storage = { value: { dockView: 'diagram' } };
    expect(tabsOf(visit(LAPTOP, storage))).toEqual([]);
    toggle(visit(LAPTOP, storage), 'timeline');
    expect(tabsOf(visit(LAPTOP, storage))).toEqual(['timeline']);
    visit(LAPTOP, storage).dispatch({ type: 'closeAll' });
    expect(tabsOf(visit(LAPTOP, storage))).toEqual([]);
  });

  test('starts closed from the settings of release 7237d82, which are written back whole', () => {
    const recorded: { localStorage: { name: string; value: string }[] } = JSON.parse(
      readFileSync('tests/released/recorded/7237d82/storage.json', 'utf8'),
    );
    const released: { visits: number } = {
      ...JSON.parse(recorded.localStorage.find(({ name }) => name === 'etcdscope.settings')?.value ?? ''),
      sizes: { column: 420, panels: 500, console: 260 },
    };
    const storage = { value: released };
    expect(tabsOf(visit(LAPTOP, storage))).toEqual([]);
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

  test('take the place of the output in a short window, unless they inspect a command', () => {
    const { dispatch, shown, inspect } = visit();
    dispatch({ type: 'set', isConsoleOpen: true });
    inspect({ type: 'call', call: 1 });
    expect(shown().isConsoleOpen).toBe(true);
    dispatch({ type: 'showPanel', panel: 'rules' });
    expect(shown().isConsoleOpen).toBe(false);
  });
});

test('Simple closes what only Detailed has buttons for, until the user asks, and keeps the stored view', () => {
  const page = visit(LAPTOP, { value: { view: 'simple', dockView: 'events' } });
  const { dispatch, shown, settings } = page;
  const choose = (viewMode: 'simple' | 'detailed') =>
    dispatch({ type: 'chooseView', viewMode, dockView: settings.getState().dockView });
  const views = () => [...tabsOf(page), ...shown().panels, shown().storeMember];
  expect(views()).toEqual([0]);
  choose('detailed');
  dispatch({ type: 'showPanel', panel: 'rules' });
  dispatch({ type: 'set', storeMember: 1 });
  expect(views()).toEqual(['events', 'rules', 1]);
  choose('simple');
  expect([views(), settings.getState().dockView]).toEqual([[0], 'events']);
  toggle(page, 'history');
  dispatch({ type: 'togglePanel', panel: 'rules' });
  expect(views()).toEqual(['history', 'rules', 0]);
});

describe('a maximized region', () => {
  test('is restored by the same action, or by opening a tab of the dock', () => {
    const page = visit();
    page.dispatch({ type: 'toggleMaximized', region: 'log' });
    page.dispatch({ type: 'toggleMaximized', region: 'log' });
    expect(page.shown().maximized).toBeUndefined();
    toggle(page, 'timeline');
    page.dispatch({ type: 'toggleMaximized', region: 'stage' });
    expect([toggle(page, 'timeline'), page.shown().maximized]).toEqual([['timeline'], undefined]);
  });

  test('is never a closed dock', () => {
    const page = visit();
    page.dispatch({ type: 'toggleMaximized', region: 'dock' });
    expect(tabsOf(page)).toEqual(['console']);
    toggle(page, 'timeline');
    expect(page.shown().maximized).toBe('dock');
    toggle(page, 'timeline');
    expect(page.shown().maximized).toBeUndefined();
    page.dispatch({ type: 'toggleMaximized', region: 'dock' });
    for (const isOpen of [false, true]) page.dispatch({ type: 'setConsoleOpen', isOpen });
    expect(page.shown().maximized).toBeUndefined();
  });

  test('is shared by the log and the Store, which is never hidden behind another region', () => {
    const { dispatch, shown } = visit();
    dispatch({ type: 'toggleMaximized', region: 'log' });
    dispatch({ type: 'showRegion', region: 'store' });
    expect(shown().maximized).toBe('store');
    dispatch({ type: 'toggleMaximized', region: 'quorum' });
    expect(shown().showsStore).toBe(false);
    dispatch({ type: 'showRegion', region: 'store' });
    expect([shown().maximized, isStoreShown(shown())]).toEqual([undefined, true]);
  });
});
