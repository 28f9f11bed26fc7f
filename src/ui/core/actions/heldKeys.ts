/**
 * Holds the keys that are typed while their target, a dialog or the prompt, is still loading. They would otherwise act on the page
 * as shortcuts. Its state is per module, like that of the shortcuts.
 */

interface Hold {
  readonly keys: string[];
  readonly cancel: () => void;
}

let current: Hold | undefined;

/**
 * @param target a selector for the element that is loading
 * @param cancel called if the user presses Esc
 * @returns a function that ends the hold, and types the keys into the focused text field if that is in the target
 */
export function holdKeys(target: string, cancel: () => void = () => {}): () => void {
  const hold: Hold = { keys: [], cancel };
  current = hold;
  return () => {
    if (current !== hold) return;
    current = undefined;
    const field = document.activeElement;
    if (field?.matches(':read-write') && field.closest(target) !== null) void typeKeys(field, hold.keys);
  };
}

/** @returns whether keys are being held, so that nothing else may act on this one */
export function holdKey(key: string): boolean {
  const hold = current;
  if (hold === undefined) return false;
  if (key === 'Escape') {
    current = undefined;
    hold.cancel();
  } else if (key === 'Backspace') hold.keys.pop();
  // An Enter before any text may be a repeat of the one that opened the target.
  else if (key.length === 1 || (key === 'Enter' && hold.keys.length > 0)) hold.keys.push(key);
  return true;
}

async function typeKeys(field: Element, keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    // Enter acts on what the text has rendered, such as the first result of a search.
    if (key === 'Enter') await new Promise(requestAnimationFrame);
    if (document.activeElement !== field) return;
    if (key === 'Enter') field.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    // Unlike setting the value, this fires the input event of a typed key.
    else document.execCommand('insertText', false, key);
  }
}
