/**
 * Persistent storage. Without it a browser may delete the site's data when it needs space, and Safari after a week without a visit.
 */
import { useEffect, useState } from 'react';

/**
 * Whether the browser may delete the stored data; false until it has answered.
 *
 * @param hasWork requests persistent storage, for which Firefox prompts the user
 */
export function useMayEvict(hasWork: boolean): boolean {
  const [mayEvict, setMayEvict] = useState(false);
  useEffect(() => {
    // Plain http has no `navigator.storage`.
    const ask = async (method: 'persisted' | 'persist') => setMayEvict(!(await navigator.storage?.[method]?.().catch(() => false)));
    // The check comes first, because the prompt may never be answered.
    void ask('persisted').then(() => (hasWork ? ask('persist') : undefined));
  }, [hasWork]);
  return mayEvict;
}
