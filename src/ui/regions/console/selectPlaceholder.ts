/** Selects the placeholders of a proposed command in the prompt, one after the other. */
import { findPlaceholder, tokenize } from '../../../console/index.ts';

/** Without a placeholder, the caret goes to the end. */
export function selectFirstPlaceholder(input: HTMLInputElement): void {
  const end = input.value.length;
  const { from, to } = findPlaceholder(input.value) ?? { from: end, to: end };
  input.focus();
  input.setSelectionRange(from, to);
  // Browsers do not scroll to a selection that a script sets. The font is monospaced.
  input.scrollLeft = (input.scrollWidth * from) / end - input.clientWidth / 2;
  input.addEventListener('beforeinput', skipToPlaceholder);
}

/** A space typed just before ` VALUE` selects VALUE, so that `put KEY VALUE` is completed by typing `a 1`. */
function skipToPlaceholder(this: HTMLInputElement, event: InputEvent): void {
  const { value, selectionStart: caret, selectionEnd } = this;
  if (event.inputType !== 'insertText' || event.data !== ' ' || caret === null || caret !== selectionEnd) return;
  const next = findPlaceholder(value, caret);
  if (next?.from !== caret + 1 || value[caret] !== ' ' || !tokenize(value.slice(0, caret), () => '').ok) return;
  event.preventDefault();
  this.setSelectionRange(next.from, next.to);
}
