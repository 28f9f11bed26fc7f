/** The React context and hooks that give lesson components the lesson player and its state. */
import { createContext, useContext, useSyncExternalStore } from 'react';
import { assert } from '../../../base/index.ts';
import type { Leader } from './lessonPlayer.ts';
import type { Led } from './lessonState.ts';

export const LeaderContext = createContext<Leader | undefined>(undefined);

export function useLeader(): Leader {
  const leader = useContext(LeaderContext);
  assert(leader !== undefined, 'lesson components are rendered inside the lesson player context', {});
  return leader;
}

/** Briefly undefined while the lesson closes. */
export function useLed(): Led | undefined {
  const { store } = useLeader();
  const read = () => store.getState().led;
  return useSyncExternalStore(store.subscribe, read, read);
}
