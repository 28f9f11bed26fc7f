/** The hooks that give lesson components the lesson player and its state. */
import { useSyncExternalStore } from 'react';
import { useApp } from '../../core/appContext.tsx';
import { type LessonPlayer, lessonPlayerOf } from './lessonPlayer.ts';
import type { LessonState } from './player/lessonState.ts';

export function useLessonPlayer(): LessonPlayer {
  return lessonPlayerOf(useApp());
}

/** Briefly undefined while the lesson closes. */
export function useLessonState(): LessonState | undefined {
  const { store } = useLessonPlayer();
  const read = () => store.getState().current;
  return useSyncExternalStore(store.subscribe, read, read);
}
