/** Makes a console's output and prompt act as one terminal: wherever the focus is, typing and pasting go to the prompt. */
import type { KeyboardEvent } from 'react';
import { isKeyboardFocus } from '../../core/focus/focusOrigin.ts';
import { shortcutKeyOf } from '../../core/keyboard/keyEvents.ts';
import type { OutputScroll } from './output/useOutputScroll.ts';
import { isEditingChord } from './prompt/lineEditing.ts';

const PROMPT_CHORDS = /^(\S|Backspace|Shift\+Insert|Ctrl\+[clrv]|Ctrl\+Shift\+v|Meta\+v)$/;
/** A user who has tabbed to the output moves through its lines with these. */
const NAVIGATION_CHORDS = /^(Enter|Arrow\w+)$/;

/** Names a key press, as in `Ctrl+Shift+c`. Shift is left out where it only chooses the typed character. */
export function chordOf(event: KeyboardEvent): string {
  const key = shortcutKeyOf(event);
  const hasShift = event.shiftKey && (key.length > 1 || event.ctrlKey || event.metaKey || event.altKey);
  const parts = [event.ctrlKey && 'Ctrl', event.metaKey && 'Meta', event.altKey && 'Alt', hasShift && 'Shift', key];
  return parts.filter(Boolean).join('+');
}

/** Call it in the capture phase, on an element that contains the output and the input. */
export function handleTerminalKey(event: KeyboardEvent, input: HTMLInputElement | null, scroll: OutputScroll): void {
  if (input === null || (event.target instanceof Element && event.target.closest('[role="menu"]'))) return;
  const chord = chordOf(event);
  const isInOutput = event.target === scroll.box.current;
  if (chord === 'Shift+PageUp' || chord === 'Shift+PageDown') {
    event.preventDefault();
    scroll.scrollByPage(chord === 'Shift+PageUp' ? -1 : 1);
  } else if (chord === 'Ctrl+Shift+c') {
    event.preventDefault();
    // Unlike the Clipboard API, this fires the copy event and works without HTTPS.
    document.execCommand('copy');
  } else if (event.target === input) {
    if (chord === 'Enter') scroll.setMode('limit');
  } else if (chord === 'Ctrl+c' && hasSelectedText()) {
    // Once the browser has copied the text, the selection ends, so that the next Ctrl-C interrupts.
    setTimeout(() => input.focus());
  } else if (chord === 'End' && isInOutput) {
    // The browser's smooth scrolling would stop short of output that arrives meanwhile.
    event.preventDefault();
    scroll.setMode('end');
  } else if (
    PROMPT_CHORDS.test(chord) ||
    isEditingChord(chord) ||
    (isInOutput && !isKeyboardFocus() && NAVIGATION_CHORDS.test(chord))
  ) {
    forwardKey(event, input);
  }
}

/** The browser types or pastes into the element that has the focus afterwards. The input's own handlers get a copy of the event. */
function forwardKey(event: KeyboardEvent, input: HTMLInputElement): void {
  event.stopPropagation();
  input.focus();
  const isFocusShortcut = event.key === '/' && input.value === '';
  if (isFocusShortcut || !input.dispatchEvent(new window.KeyboardEvent('keydown', event.nativeEvent))) event.preventDefault();
}

/** The document's selection does not include that of an input. */
export function hasSelectedText(): boolean {
  return getSelection()?.isCollapsed === false;
}
