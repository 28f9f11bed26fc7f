/** Lazy-loads a value that a component can do without, such as translations. */
import { useEffect, useState } from 'react';

/**
 * Returns the value for `key` once it has loaded. Until then, and if its chunk fails to load (offline), the previous value stays.
 *
 * @param key undefined: nothing is loaded
 * @param load must be the same function on every render
 */
export function useLazyValue<Key, T>(key: Key | undefined, load: (key: Key) => Promise<T>, initial: T): T {
  const [value, setValue] = useState(() => initial);
  useEffect(() => {
    if (key === undefined) return;
    let isCurrent = true;
    load(key).then(
      (loaded) => isCurrent && setValue(() => loaded),
      (error: unknown) => console.warn('etcdscope: a chunk could not be loaded', error),
    );
    return () => {
      isCurrent = false;
    };
  }, [key, load]);
  return value;
}
