/** Lazy-loads the lesson player with its components, and opens lessons. */
import type { AppServices } from '../../core/appContext.tsx';
import { lazyService } from '../../core/lazy/lazyService.ts';
import type { LessonStart } from './lessonState.ts';

let chunk: typeof import('./lessonChunk.ts') | undefined;

export const loadLessonPlayer = lazyService(async (app) => {
  chunk = await import('./lessonChunk.ts');
  return chunk.lessonPlayerOf(app);
});

/** Defined whenever a lesson is open. A lazy component would suspend, and show the headline, which may give an answer away. */
export function loadedLessonViews(): typeof chunk {
  return chunk;
}

/** Resolves when the lesson is on screen. @param id e.g. L05; omitted: the first lesson */
export async function openLesson(app: AppServices, id?: string, start?: LessonStart): Promise<void> {
  await (await loadLessonPlayer(app))?.open(id, start);
}
