/**
 * Tracks the lessons that are loading. A class's remote and the companion's primary button wait, because a press would cancel them.
 */
import { createStore } from 'zustand/vanilla';
import type { AppServices } from '../../core/appContext.tsx';
import { perApp } from '../../core/perApp.ts';
import { openLesson } from './openLesson.ts';
import type { PlayedLesson } from './player/assignedLesson.ts';
import type { LessonStart } from './player/lessonState.ts';

/** Counts the lessons that are still loading. */
export const loadingLessonsOf = perApp(() => createStore<number>(() => 0));

export function openTrackedLesson(app: AppServices, lesson: string | PlayedLesson, start?: LessonStart): Promise<void> {
  const loading = loadingLessonsOf(app);
  loading.setState((count) => count + 1);
  return openLesson(app, lesson, start).finally(() => loading.setState((count) => count - 1));
}
