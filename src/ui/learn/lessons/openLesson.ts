/** The entry points for opening and resuming lessons. They lazy-load the lesson player. */

import { LESSONS } from '../../../lessons/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { lazyService } from '../../core/lazy/lazyService.ts';
import { endTutorial } from '../../session/recentRuns/endTutorial.ts';
import { loadLessonPosition } from './storedPosition.ts';

export const loadLessonPlayer = lazyService(async (app) => (await import('./bindLessonPlayer.tsx')).bindLessonPlayer(app));

/** Resolves when the lesson is on screen. @param id e.g. L05 @param step counted from 0 @param playsIntro false: no playback before the step */
export async function openLesson(app: AppServices, id: string, step = 0, playsIntro = true): Promise<void> {
  await (await loadLessonPlayer(app))?.open(id, step, playsIntro);
}

/** Opens a lesson that the user has chosen, which ends the tutorial. */
export function startLesson(app: AppServices, id: string, step = 0): Promise<void> {
  endTutorial(app, 'scene');
  return openLesson(app, id, step);
}

export async function startFirstLesson(app: AppServices): Promise<void> {
  const [first] = LESSONS;
  if (first !== undefined) await startLesson(app, first.id);
}

/**
 * Resumes the tab's lesson after a reload. @param hasLink the page opened a linked run, so only offer to return to the lesson
 */
export function resumeLesson(app: AppServices, hasLink: boolean): void {
  const position = loadLessonPosition();
  if (position !== undefined)
    void loadLessonPlayer(app).then((player) => player?.resume({ ...position, isAway: position.isAway || hasLink }));
}
