/** Keeps a second Enter or click from repeating the asynchronous work of a dialog that stays open. */
import { useRef } from 'react';

/** Starts `work`, unless work with the same key is under way. */
type SingleFlight = (key: string, work: () => Promise<void>) => Promise<void>;

export function useSingleFlight(): SingleFlight {
  const keys = useRef(new Set<string>()).current;
  return async (key, work) => {
    if (keys.has(key)) return;
    keys.add(key);
    await work().finally(() => keys.delete(key));
  };
}
