/** The entry points for opening and resuming lessons. They lazy-load the lesson player. */
import type { House } from '../../core/appContext.tsx';
import type { Leader } from './lessonPlayer.ts';
import { placeOfTab } from './storedPosition.ts';

const PLAYERS = new WeakMap<House, Promise<Leader | undefined>>();

/** Undefined: its chunk failed to load, which has been reported. */
export function leaderOf(app: House): Promise<Leader | undefined> {
  const known = PLAYERS.get(app);
  if (known !== undefined) return known;
  const loaded = import('./bindLessonPlayer.tsx').then(
    ({ leaderFor }) => leaderFor(app),
    () => {
      PLAYERS.delete(app);
      app.acts.missPart();
      return undefined;
    },
  );
  PLAYERS.set(app, loaded);
  return loaded;
}

/** Resolves when the lesson is on screen. @param id e.g. L05 @param step counted from 0 */
export async function openLesson(app: House, id: string, step = 0): Promise<void> {
  await (await leaderOf(app))?.open(id, step);
}

/**
 * Resumes the tab's lesson after a reload. @param hasLink the page opened a linked run, so only offer the way back to the lesson
 */
export function resumeLesson(app: House, hasLink: boolean): void {
  const position = placeOfTab();
  if (position !== undefined)
    void leaderOf(app).then((leader) => leader?.resume({ ...position, isAway: position.isAway || hasLink }));
}
