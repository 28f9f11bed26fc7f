/** Tests the workbench store: the dock's tabs, their persistence, and maximized regions. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { createWorkbench, DOCK_TABS, isDockTabVisible } from '../../../../src/ui/core/stores/workbench.ts';

/** A visit to the page. `storage.value` holds the stored settings. */
function visit(storage: { value: unknown } = { value: undefined }) {
  const settings = createSettings({
    read: () => storage.value,
    write: (value) => {
      storage.value = JSON.parse(JSON.stringify(value));
    },
  });
  const { getState } = createWorkbench(settings);
  return { settings, workbench: getState, tabs: () => DOCK_TABS.filter((tab) => isDockTabVisible(getState(), tab)) };
}

describe('the dock', () => {
  test('shows one tab at a time in a short window, and closes with its last tab', () => {
    const { workbench, tabs } = visit();
    expect(tabs()).toEqual([]);
    for (const tab of ['console', 'timeline', 'console'] as const) {
      workbench().toggleDockTab(tab);
      expect(tabs()).toEqual([tab]);
    }
    workbench().toggleDockTab('console');
    expect(tabs()).toEqual([]);
  });

  test('stacks the console on a view in a tall window, and keeps the console when the window gets short', () => {
    const { workbench, tabs } = visit();
    workbench().setCanStack(true);
    workbench().toggleDockTab('console');
    workbench().toggleDockTab('timeline');
    expect(tabs()).toEqual(['console', 'timeline']);
    workbench().setCanStack(false);
    expect(tabs()).toEqual(['console']);
  });

  test('returns to the view after a command was typed at the prompt', () => {
    const { workbench, tabs } = visit();
    workbench().showDockTab('timeline');
    workbench().setConsoleOpen(true);
    expect(tabs()).toEqual(['console']);
    workbench().setConsoleOpen(false);
    expect(tabs()).toEqual(['timeline']);
  });

  test('remembers a view that the user opened, but not one that the page revealed', () => {
    const storage = { value: undefined };
    const first = visit(storage);
    first.workbench().revealDockView('timeline');
    expect([first.tabs(), visit(storage).tabs()]).toEqual([['timeline'], []]);
    first.workbench().revealDockView(undefined);
    expect(first.tabs()).toEqual([]);
    visit(storage).workbench().toggleDockTab('timeline');
    expect(visit(storage).tabs()).toEqual(['timeline']);
    visit(storage).workbench().closeDock();
    expect(visit(storage).tabs()).toEqual([]);
  });

  test('ignores an unknown stored view', () => {
    expect(visit({ value: { dockView: 'diagram' } }).workbench().dockView).toBeUndefined();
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
    expect(visit(storage).tabs()).toEqual([]);
    expect(storage.value).toEqual({ ...released, visits: released.visits + 1 });
  });
});

describe('a maximized region', () => {
  test('is restored by the same action, or by opening a tab of the dock', () => {
    const { workbench, tabs } = visit();
    workbench().toggleMaximized('log');
    workbench().toggleMaximized('log');
    expect(workbench().restore()).toBe(false);
    workbench().showDockTab('timeline');
    workbench().toggleMaximized('stage');
    workbench().toggleDockTab('timeline');
    expect([workbench().maximized, tabs()]).toEqual([undefined, ['timeline']]);
  });

  test('is never a closed dock', () => {
    const { workbench, tabs } = visit();
    workbench().toggleMaximized('dock');
    expect(tabs()).toEqual(['console']);
    workbench().toggleDockTab('timeline');
    expect(workbench().maximized).toBe('dock');
    workbench().toggleDockTab('timeline');
    expect(workbench().maximized).toBeUndefined();
  });
});
