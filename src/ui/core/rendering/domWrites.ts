/** DOM writes for painters that skip unchanged values, because writing the same value still invalidates styles. */

/** Stands in for an element's text once the browser has replaced that with a translation. */
const writtenTexts = new WeakMap<Element, string>();

/** The write follows all painters, because setting the font of a canvas after it would force a layout. */
export function writeText(element: Element | null, text: string): void {
  if (element !== null) queueMicrotask(() => setText(element, text));
}

function setText(element: Element, text: string): void {
  const shown = element.firstElementChild === null ? element.textContent : writtenTexts.get(element);
  writtenTexts.set(element, text);
  if (shown === text) return;
  // Updating the text node leaves the DOM tree unchanged.
  if (element.firstChild instanceof Text && element.childNodes.length === 1) element.firstChild.data = text;
  else element.textContent = text;
}

export function writeAttribute(element: Element | null | undefined, name: string, value: string): void {
  if (element?.getAttribute(name) !== value) element?.setAttribute(name, value);
}
