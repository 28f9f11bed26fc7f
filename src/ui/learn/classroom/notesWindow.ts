/** Opens the presenter notes in a second window. */

export function notesUrl(name: string): string {
  return `?notes=${encodeURIComponent(name)}`;
}

/** Must be called from a click. @returns false if the browser blocked the popup */
export function openNotes(name: string): boolean {
  // The window is named after the class, so opening it again brings it to the front.
  return window.open(notesUrl(name), `notes ${name}`, 'popup,width=1040,height=760') !== null;
}
