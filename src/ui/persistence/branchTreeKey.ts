/** Records in sessionStorage whether this tab has stored branches, so that a reload knows without opening the branch database. */

const KEY = 'etcdscope.branches';

/** The key of the stored tree, which is a tab name. Undefined: there is none. */
export function storedTreeKey(): string | undefined {
  try {
    return window.sessionStorage.getItem(KEY) ?? undefined;
  } catch {
    return undefined; // forbidden
  }
}

export function setStoredTreeKey(tab: string | undefined): void {
  try {
    if (tab === undefined) window.sessionStorage.removeItem(KEY);
    else window.sessionStorage.setItem(KEY, tab);
  } catch {
    // Forbidden or full: a reload restores only the current branch.
  }
}
