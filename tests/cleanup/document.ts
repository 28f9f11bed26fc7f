/** Resets the document, address and web storage, which all files with a DOM share. */

const INITIAL_URL: string | undefined = globalThis.location?.href;

export function resetDocument(): void {
  if (INITIAL_URL === undefined) return;
  for (const element of [document.head, document.body]) element.replaceChildren();
  for (const element of [document.documentElement, document.body])
    for (const name of element.getAttributeNames()) element.removeAttribute(name);
  history.replaceState(null, '', INITIAL_URL);
  // Node has web storage of its own, which lacks its methods unless it is given a file.
  for (const area of [localStorage, sessionStorage]) area?.clear?.();
}
