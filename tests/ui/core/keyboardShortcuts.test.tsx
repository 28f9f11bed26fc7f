// @vitest-environment happy-dom
/** Key presses reach components' shortcuts in the order of the table, whatever the order in which the components were mounted. */
import { act, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished } from 'vitest';
import { ENGLISH, helpMessages } from '../../../src/i18n/index.ts';
import { useShortcut } from '../../../src/ui/core/keyboardShortcuts.ts';
import { type ComponentShortcut, SHORTCUTS } from '../../../src/ui/core/shortcutTable.ts';

function setUp() {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  const page = document.body.appendChild(document.createElement('div'));
  const root = createRoot(page);
  onTestFinished(() => {
    act(() => root.unmount());
    page.remove();
  });
  const calls: string[] = [];
  function Bind({ id, accepts = true }: { readonly id: ComponentShortcut; readonly accepts?: boolean }) {
    useShortcut(id, () => accepts && calls.push(id));
    return undefined;
  }
  /** Returns the handlers that accepted the key. */
  const press = (key: string, selector?: string, more: KeyboardEventInit = {}) => {
    const target = selector === undefined ? page : page.querySelector(selector);
    target?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...more }));
    return calls.splice(0);
  };
  return { Bind, calls, press, render: (children: ReactNode) => act(() => root.render(children)) };
}

it('gives Esc to a tooltip before a menu, and before the focused element', () => {
  const { Bind, calls, press, render } = setUp();
  const field = <input key="field" onKeyDown={() => calls.push('field')} />;
  const menu = <Bind key="menu" id="closeMenu" />;
  const tooltip = <Bind key="tooltip" id="closeTooltip" />;
  for (const order of [
    [menu, tooltip],
    [tooltip, menu],
  ]) {
    render([field]);
    render([field, ...order]);
    expect(press('Escape', 'input')).toEqual(['closeTooltip']);
  }
  render([field, menu, <Bind key="tooltip" id="closeTooltip" accepts={false} />]);
  expect(press('Escape', 'input')).toEqual(['closeMenu']);
  expect(press('Escape', 'input', { isComposing: true })).toEqual(['field']);
  render([field]);
  expect(press('Escape', 'input')).toEqual(['field']);
});

it('leaves other keys to a field, to an element that uses them, and to the browser with a modifier', () => {
  const { Bind, press, render } = setUp();
  render(
    <>
      <Bind id="notesNext" />
      <Bind id="notesReveal" />
      <input />
      <button type="button" />
      <div role="tab" tabIndex={0} onKeyDown={(event) => event.preventDefault()} />
    </>,
  );
  expect([press('PageDown'), press('Enter'), press('ArrowRight', 'button')].flat()).toEqual([
    'notesNext',
    'notesReveal',
    'notesNext',
  ]);
  expect([press('PageDown', 'input'), press('PageDown', '[role="tab"]'), press('Enter', 'button')].flat()).toEqual([]);
  expect([{ ctrlKey: true }, { metaKey: true }, { altKey: true }].flatMap((more) => press('PageDown', undefined, more))).toEqual(
    [],
  );
});

it('lists each description of the help once', () => {
  expect(SHORTCUTS.flatMap(({ help }) => help?.[1] ?? [])).toEqual(Object.keys(helpMessages(ENGLISH).shortcuts));
});
