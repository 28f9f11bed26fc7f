/**
 * Asks the user before the page unloads while `hasUnsavedWork` holds.
 * @returns a function that removes the guard
 */
export function guardUnload(hasUnsavedWork: () => boolean): () => void {
  const removal = new AbortController();
  window.addEventListener('beforeunload', (event) => hasUnsavedWork() && event.preventDefault(), { signal: removal.signal });
  return () => removal.abort();
}
