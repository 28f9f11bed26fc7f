// @vitest-environment happy-dom
/** The dropdown menu: lazy loading, submenus, Esc, the backdrop and global shortcuts. */
import { act } from 'react';
import { expect, it } from 'vitest';
import { Menu, type MenuItem } from '../../../src/ui/components/popups/Menu.tsx';
import { useShortcut } from '../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import { createTestRoot } from '../testRoot.ts';

function find(selector: string): HTMLElement {
  const element = document.querySelector<HTMLElement>(selector);
  if (element === null) throw new Error(`nothing matches ${selector}`);
  return element;
}

const countMenus = () => document.querySelectorAll('[role="menu"]').length;
const click = (selector: string) => act(async () => find(selector).click());
const press = (selector: string, key: string) =>
  act(async () => void find(selector).dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true })));

/** Renders a menu and opens it. Returns the log of chosen items and shortcuts. */
async function openMenu(): Promise<string[]> {
  const page = document.body.appendChild(document.createElement('div'));
  const root = createTestRoot(page);
  const calls: string[] = [];
  const item = (id: string): MenuItem => ({ id, text: id, chosen: undefined, choose: () => calls.push(id) });
  function Owner() {
    useShortcut('chooseAnswer', () => calls.push('shortcut'));
    return <Menu name="test" label="Test" button="Test" choices={[item('plain'), { ...item('more'), submenu: [item('inner')] }]} />;
  }
  await act(async () => root.render(<Owner />));
  await click('[data-menu] > button');
  await act(() => import('../../../src/ui/components/popups/popups.ts'));
  return calls;
}

it('chooses an item of a submenu, closes, and focuses its button', { tags: ['long'] }, async () => {
  const calls = await openMenu();
  await click('[data-choice="more"]');
  await click('[data-choice="inner"]');
  expect([calls, countMenus()]).toEqual([['inner'], 0]);
  expect(document.activeElement).toBe(find('[data-menu] > button'));
});

it('closes one level on each Esc, and suppresses the shortcuts meanwhile', { tags: ['long'] }, async () => {
  const calls = await openMenu();
  await press('[data-choice="more"]', 'ArrowRight');
  await press('[data-choice="inner"]', 'x');
  expect([calls, countMenus()]).toEqual([[], 2]);
  await press('[data-choice="inner"]', 'Escape');
  expect(countMenus()).toBe(1);
  await press('[data-choice="more"]', 'Escape');
  await press('[data-menu] > button', 'x');
  expect([calls, countMenus()]).toEqual([['shortcut'], 0]);
});

it('closes on a click outside, but not on the end of the press that opened it', { tags: ['long'] }, async () => {
  await openMenu();
  const backdrop = '[data-base-ui-portal] > div';
  await click(backdrop);
  expect(countMenus()).toBe(1);
  await act(async () => void find(backdrop).dispatchEvent(new PointerEvent('pointerdown', { bubbles: true })));
  expect(countMenus(), 'the rest of the press must not reach the page').toBe(1);
  await click(backdrop);
  expect(countMenus()).toBe(0);
});
