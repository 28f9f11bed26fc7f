/** Makes key events independent of the user's input method, keyboard layout and Caps Lock. */

/** The `keyCode` of a key that an input method has processed. */
const PROCESS_KEY_CODE = 229;

/**
 * Keeps an input method's keys from every other handler. Must be called before any other `keydown` listener is added to `window`.
 */
export function blockInputMethodKeys(): void {
  window.addEventListener('keydown', blockInputMethodKey, true);
}

function blockInputMethodKey(event: KeyboardEvent): void {
  // Safari ends the composition before the key that ends it is dispatched, so only the key code identifies that key.
  if (!event.isComposing && event.keyCode !== PROCESS_KEY_CODE) return;
  event.stopImmediatePropagation();
  // The input method has had the key already. What remains is the browser's action: submitting a form or closing a dialog.
  if (event.key === 'Enter' || event.key === 'Escape') event.preventDefault();
}

/** `İ` is the capital of `i` on Turkish layouts. */
const LATIN_LETTER = /^[A-Za-zİ]$/;
const OTHER_SCRIPT = /^(?!\p{Script=Latin})(?!\d)[\p{L}\p{M}\p{Nd}]/u;

/**
 * The key to match shortcuts against, with letters in lower case. A Latin layout is followed, wherever it has its letters (Dvorak,
 * AZERTY). A key of another script stands for the US letter or digit at its position, which such keyboards print beside it.
 */
export function shortcutKeyOf({ key, code = '' }: { readonly key: string; readonly code?: string }): string {
  const atPosition = OTHER_SCRIPT.test(key) ? /^(?:Key|Digit)(.)$/.exec(code)?.[1] : undefined;
  const latin = atPosition ?? key;
  return LATIN_LETTER.test(latin) ? latin.toLowerCase().charAt(0) : latin;
}
