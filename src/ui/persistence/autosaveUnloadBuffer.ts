/**
 * IndexedDB writes are lost on unload, so autosave's last changes go synchronously to sessionStorage. After a reload they are moved
 * into the database.
 */
import type { AutosaveDelta } from './autosaveRecords.ts';

const KEY = 'etcdscope.tail';

export function stashDelta(change: AutosaveDelta): void {
  try {
    window.sessionStorage.setItem(KEY, JSON.stringify(change));
  } catch {
    // Storage is full or forbidden.
  }
}

/** Removes the stashed changes, and returns them if they belong to `tab`. */
export function takeStashedDelta(tab: string): AutosaveDelta | undefined {
  const text = window.sessionStorage.getItem(KEY);
  window.sessionStorage.removeItem(KEY);
  const tail = text === null ? undefined : (JSON.parse(text) as AutosaveDelta); // only `stashDelta` writes this key
  return tail?.place.tab === tab ? tail : undefined;
}
