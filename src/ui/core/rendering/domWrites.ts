/** DOM writes for painters that skip unchanged values, because writing the same value still invalidates styles. */

export function writeText(element: Element | null, text: string): void {
  if (element === null || element.textContent === text) return;
  // Updating the text node leaves the DOM tree unchanged.
  if (element.firstChild instanceof Text && element.childNodes.length === 1) element.firstChild.data = text;
  else element.textContent = text;
}

export function writeAttribute(element: Element | null | undefined, name: string, value: string): void {
  if (element?.getAttribute(name) !== value) element?.setAttribute(name, value);
}
