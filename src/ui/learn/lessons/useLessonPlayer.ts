/** The React context and hooks that give lesson components the lesson player and its state. */
import { createContext, useContext, useSyncExternalStore } from 'react';
import { assert } from '../../../base/index.ts';
import type { LessonPlayer } from './lessonPlayer.ts';
import type { LessonState } from './lessonState.ts';

export const LessonPlayerContext = createContext<LessonPlayer | undefined>(undefined);

export function useLessonPlayer(): LessonPlayer {
  const leader = useContext(LessonPlayerContext);
  assert(leader !== undefined, 'lesson components are rendered inside the lesson player context', {});
  return leader;
}

/** Briefly undefined while the lesson closes. */
export function useLessonState(): LessonState | undefined {
  const { store } = useLessonPlayer();
  const read = () => store.getState().led;
  return useSyncExternalStore(store.subscribe, read, read);
}
