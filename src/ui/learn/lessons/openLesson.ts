/** Lazy-loads the lesson player with its components, and opens lessons. */

import type { AppServices } from '../../core/appContext.tsx';
import { lazyService } from '../../core/lazy/lazyService.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { beginOpenRequest, currentOpenRequest } from '../../session/openRequests.ts';
import { closeGuidedRun } from '../../session/replaceRun.ts';
import type { PlayedLesson } from './player/assignedLesson.ts';
import { isUnplayedLesson } from './player/fileLesson.ts';
import type { LessonStart } from './player/lessonState.ts';
import type { ResumeCause } from './player/resumeDecision.ts';

let chunk: typeof import('./lessonChunk.ts') | undefined;

export const loadLessonPlayer = lazyService(async (app) => {
  chunk = await import('./lessonChunk.ts');
  return chunk.lessonPlayerOf(app);
});

/**
 * Defined once a lesson has opened or resumed. A lazy component would suspend, and show the headline, which may give an answer
 * away.
 */
export function loadedLessonViews(): typeof chunk {
  return chunk;
}

/**
 * Continues the lesson of the tab or of a restored run, or closes it.
 * @param assignmentsOpened an assignment has its own lessons
 */
export async function resumeLesson(app: AppServices, cause: ResumeCause, assignmentsOpened?: Promise<void>): Promise<void> {
  const signal = currentOpenRequest(app);
  const { clusterKey } = app.runs.getState();
  const [player] = await Promise.all([loadLessonPlayer(app), assignmentsOpened]);
  await player?.resume(cause, signal);
  const now = app.runs.getState();
  const hasFailed = now.activity.type === 'lesson' && player?.store.getState().current === undefined;
  if (hasFailed && now.clusterKey === clusterKey) closeGuidedRun(app);
}

/**
 * Resolves when the lesson is on screen, or has been superseded.
 * @param lesson a teacher's, or an id such as L05; omitted: the first lesson
 */
export async function openLesson(
  app: AppServices,
  lesson?: string | PlayedLesson,
  start?: LessonStart,
  signal = beginOpenRequest(app),
): Promise<void> {
  await (await loadLessonPlayer(app))?.open(lesson, start, signal);
}

/** Starts the player whenever the user opens a compiled lesson, including the run that is on the page now. */
export function playLessonFiles(app: AppServices): void {
  async function check(): Promise<void> {
    const { run } = app.runs.getState();
    const isWanted = () => app.runs.getState().run === run && app.runs.getState().activity.type === 'free';
    await whenStarted(run);
    const player = isWanted() && isUnplayedLesson(run) ? await loadLessonPlayer(app) : undefined;
    if (isWanted()) player?.playCurrentRun();
  }
  app.runs.subscribe(({ clusterKey, isRestored }, before) => clusterKey !== before.clusterKey && !isRestored && void check());
  void check();
}
