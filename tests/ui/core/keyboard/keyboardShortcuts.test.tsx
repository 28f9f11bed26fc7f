// @vitest-environment happy-dom
/** Key presses reach components' shortcuts in the order of the table, whatever the order in which the components were mounted. */
import { act, type ReactNode } from 'react';
import { expect, it } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { useShortcut } from '../../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import { type ComponentShortcut, SHORTCUTS } from '../../../../src/ui/core/keyboard/shortcutTable.ts';
import { createTestRoot } from '../../testRoot.ts';

function setUp() {
  const page = document.body.appendChild(document.createElement('div'));
  const root = createTestRoot(page);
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
  return { Bind, press, render: (children: ReactNode) => act(() => root.render(children)) };
}

it('gives a key to one mounted handler that accepts it', () => {
  const { Bind, press, render } = setUp();
  const older = <Bind key="older" id="classNext" />;
  render([older, <Bind key="newer" id="classNext" />]);
  expect(press('PageDown')).toEqual(['classNext']);
  render([older, <Bind key="newer" id="classNext" accepts={false} />]);
  expect(press('PageDown')).toEqual(['classNext']);
  render([]);
  expect(press('PageDown')).toEqual([]);
});

it('leaves other keys to a field, to an element that uses them, and to the browser with a modifier', () => {
  const { Bind, press, render } = setUp();
  render(
    <>
      <Bind id="classNext" />
      <Bind id="notesReveal" />
      <input />
      <button type="button" />
      <div role="tab" tabIndex={0} onKeyDown={(event) => event.preventDefault()} />
    </>,
  );
  // A click in an earlier file would leave the arrow keys to playback.
  press('Tab');
  document.querySelector('button')?.focus();
  expect([press('PageDown'), press('Enter'), press('ArrowRight', 'button')].flat()).toEqual([
    'classNext',
    'notesReveal',
    'classNext',
  ]);
  expect([press('ArrowRight', 'input'), press('ArrowRight', '[role="tab"]'), press('Enter', 'button')].flat()).toEqual([]);
  expect(press('PageDown', 'input'), 'a clicker works in the vote field').toEqual(['classNext']);
  expect([{ ctrlKey: true }, { metaKey: true }, { altKey: true }].flatMap((more) => press('PageDown', undefined, more))).toEqual(
    [],
  );
});

it('matches a letter with Caps Lock and on a non-Latin layout', () => {
  const { Bind, press, render } = setUp();
  render(<Bind id="chooseAnswer" />);
  for (const key of ['A', 'ф', 'α']) expect(press(key, undefined, { code: 'KeyA' })).toEqual(['chooseAnswer']);
});

it('lists each description of the help once', () => {
  expect(SHORTCUTS.flatMap(({ help }) => help?.[1] ?? [])).toEqual(Object.keys(ENGLISH.help.shortcuts));
});
