/** Removes parameters from the page's URL, so that a reload does not apply them again. */
export function removeUrlParams(names: readonly string[]): void {
  const url = new URL(window.location.href);
  for (const name of names) url.searchParams.delete(name);
  window.history.replaceState(window.history.state, '', url);
}
