// @vitest-environment happy-dom
/** An input method's keys reach no handler, and shortcuts are matched whatever the layout. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { blockInputMethodKeys, shortcutKeyOf } from '../../../../src/ui/core/keyboard/keyEvents.ts';

/** Presses a key in a field. Returns how many of the listeners on the field, the document and the window saw it. */
function press(init: KeyboardEventInit) {
  blockInputMethodKeys();
  const field = document.body.appendChild(document.createElement('input'));
  const listener = vi.fn();
  for (const target of [field, document, window]) target.addEventListener('keydown', listener, true);
  onTestFinished(() => {
    for (const target of [document, window]) target.removeEventListener('keydown', listener, true);
    field.remove();
  });
  const hasDefault = field.dispatchEvent(new KeyboardEvent('keydown', { bubbles: true, cancelable: true, ...init }));
  return { seen: listener.mock.calls.length, hasDefault };
}

it.each([
  ['Chrome', { isComposing: true, keyCode: 229 }],
  ['Safari', { isComposing: false, keyCode: 229 }],
  ['a browser that keeps the key code', { isComposing: true, keyCode: 13 }],
])('stops the keys of an input method in %s', (_, init) => {
  for (const key of ['Enter', 'Escape']) expect(press({ key, ...init })).toEqual({ seen: 0, hasDefault: false });
  for (const key of ['ArrowUp', 'Tab', 'Unidentified', 'n']) expect(press({ key, ...init })).toEqual({ seen: 0, hasDefault: true });
});

it('passes other keys on', () => {
  expect(press({ key: 'Enter', keyCode: 13 })).toEqual({ seen: 3, hasDefault: true });
});

it.each([
  ['Caps Lock', 'C', 'KeyC', 'c'],
  ['Russian', 'с', 'KeyC', 'c'],
  ['Russian with Caps Lock', 'К', 'KeyR', 'r'],
  ['Greek', 'λ', 'KeyL', 'l'],
  ['a Thai vowel mark', 'ี', 'KeyU', 'u'],
  ['a Persian digit', '۳', 'Digit3', '3'],
  ['Russian beyond the US letters', 'ж', 'Semicolon', 'ж'],
  ['Dvorak', 'j', 'KeyC', 'j'],
  ['Dvorak punctuation', "'", 'KeyQ', "'"],
  ['AZERTY', 'z', 'KeyW', 'z'],
  ['AZERTY punctuation', '?', 'KeyM', '?'],
  ['an AZERTY accent', 'é', 'Digit2', 'é'],
  ['Turkish with Caps Lock', 'İ', 'Quote', 'i'],
  ['Caps Lock as Esc', 'Escape', 'CapsLock', 'Escape'],
  ['a dead key', 'Dead', 'KeyE', 'Dead'],
])('matches the key of %s', (_, key, code, expected) => {
  expect(shortcutKeyOf({ key, code })).toBe(expected);
});
