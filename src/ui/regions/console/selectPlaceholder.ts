/** Selects the first placeholder of a proposed command in the prompt. */
import { findPlaceholder } from '../../../console/index.ts';

/** Without a placeholder, the caret goes to the end. */
export function selectFirstPlaceholder(input: HTMLInputElement): void {
  const end = input.value.length;
  const { from, to } = findPlaceholder(input.value) ?? { from: end, to: end };
  input.focus();
  input.setSelectionRange(from, to);
  // Browsers do not scroll to a selection that a script sets. The font is monospaced.
  input.scrollLeft = (input.scrollWidth * from) / end - input.clientWidth / 2;
}
