/** Tracks whether the focused element was reached by keyboard. If it was clicked, the playback keys are not meant for it. */
import { isFocusFree } from './focusRecovery.ts';

/** Keys that move the focus. */
const NAVIGATION_KEYS = /^(Tab|Arrow.*|Home|End)$/;

let isByKeyboard = true;
/** The input that is moving the focus. Undefined: a script. */
let cause: 'pointer' | 'navigation' | 'key' | undefined;

export function isKeyboardFocus(): boolean {
  return isByKeyboard;
}

/** Focuses a control that the user has not chosen. As after a click, Space and the arrows then still control playback. */
export function parkFocus(control: HTMLElement): void {
  control.focus({ preventScroll: true });
  isByKeyboard = false;
}

/** Starts to follow the pointer and the focus. Keys are reported through {@link recordKeyPress}. Idempotent. */
export function trackFocusOrigin(): void {
  for (const type of ['pointerdown', 'mousedown', 'click']) window.addEventListener(type, onPointer, true);
  window.addEventListener('focusin', onFocus);
}

export function recordKeyPress(key: string): void {
  // After a click, Space controls playback and does not operate the focused element.
  if (isByKeyboard || key !== ' ') setCause(NAVIGATION_KEYS.test(key) ? 'navigation' : 'key');
}

function onPointer(event: Event): void {
  // Enter and Space fire a click without a count.
  if (event.type === 'click' && event instanceof UIEvent && event.detail === 0) return;
  isByKeyboard = false;
  setCause('pointer');
}

function onFocus({ target, relatedTarget }: FocusEvent): void {
  if (isFocusFree()) return;
  const involves = (selector: string) => [target, relatedTarget].some((each) => each instanceof Element && each.closest(selector));
  // Keep the previous value if a key opened or closed something, or if a dialog took or restored the focus.
  if (cause === 'key' || (cause !== 'pointer' && involves('dialog'))) return;
  // A menu's focus also follows the pointer.
  if (cause === undefined && involves('[role="menu"]')) return;
  isByKeyboard = cause !== 'pointer';
}

/** Sets `cause` until the event and its default action are over. */
function setCause(next: typeof cause): void {
  cause = next;
  setTimeout(() => {
    cause = undefined;
  });
}
