/** Opens a row's related lesson. The row's primary button waits meanwhile, because opening the next row would cancel the lesson. */
import { createStore } from 'zustand/vanilla';
import type { AppServices } from '../../core/appContext.tsx';
import { perApp } from '../../core/perApp.ts';
import { openLesson } from '../lessons/openLesson.ts';

/** Counts the lessons that are still loading. */
export const loadingLessonsOf = perApp(() => createStore<number>(() => 0));

export function openRelatedLesson(app: AppServices, id: string): Promise<void> {
  const loading = loadingLessonsOf(app);
  loading.setState((count) => count + 1);
  return openLesson(app, id).finally(() => loading.setState((count) => count - 1));
}
