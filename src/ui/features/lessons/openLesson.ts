/** The entry points for opening and resuming lessons. They lazy-load the lesson player. */
import type { AppServices } from '../../core/appContext.tsx';
import type { LessonPlayer } from './lessonPlayer.ts';
import { loadLessonPosition } from './storedPosition.ts';

const PLAYERS = new WeakMap<AppServices, Promise<LessonPlayer | undefined>>();

/** Undefined: its chunk failed to load, which has been reported. */
export function loadLessonPlayer(app: AppServices): Promise<LessonPlayer | undefined> {
  const known = PLAYERS.get(app);
  if (known !== undefined) return known;
  const loaded = import('./bindLessonPlayer.tsx').then(
    ({ bindLessonPlayer }) => bindLessonPlayer(app),
    () => {
      PLAYERS.delete(app);
      app.actions.reportChunkError();
      return undefined;
    },
  );
  PLAYERS.set(app, loaded);
  return loaded;
}

/** Resolves when the lesson is on screen. @param id e.g. L05 @param step counted from 0 */
export async function openLesson(app: AppServices, id: string, step = 0): Promise<void> {
  await (await loadLessonPlayer(app))?.open(id, step);
}

/**
 * Resumes the tab's lesson after a reload. @param hasLink the page opened a linked run, so only offer the way back to the lesson
 */
export function resumeLesson(app: AppServices, hasLink: boolean): void {
  const position = loadLessonPosition();
  if (position !== undefined)
    void loadLessonPlayer(app).then((leader) => leader?.resume({ ...position, isAway: position.isAway || hasLink }));
}
