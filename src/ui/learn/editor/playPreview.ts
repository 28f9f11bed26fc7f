/** Plays the editor's lesson. A version with errors is only played: it is not stored, and it ends when its draft is closed. */
import type { OwnLesson } from '../../../assignments/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { findLesson } from '../../persistence/storedLessons.ts';
import { loadedLessonViews, openLesson } from '../lessons/openLesson.ts';

/** The versions with errors, each with the id under which its last good version is stored, if it has one. */
const goodIds = new WeakMap<OwnLesson, string | undefined>();

export function playWithErrors(app: AppServices, lesson: OwnLesson, step: number, goodId: string | undefined): Promise<void> {
  goodIds.set(lesson, goodId);
  return openLesson(app, lesson, { step, isPreview: true });
}

/** The lesson itself, unless it is a version with errors. Undefined: it has always had errors. */
export function lastGoodVersion(lesson: OwnLesson): OwnLesson | undefined {
  return goodIds.has(lesson) ? findLesson(goodIds.get(lesson) ?? '') : lesson;
}

/** Replaces a version with errors by the last good one, or leaves it. */
export function endPreview(app: AppServices): void {
  const player = loadedLessonViews()?.lessonPlayerOf(app);
  const { load, current } = player?.store.getState() ?? {};
  const lesson = (load?.target ?? current)?.lesson;
  if (lesson === undefined || !goodIds.has(lesson)) return;
  const good = lastGoodVersion(lesson);
  void (good === undefined ? player?.leave() : openLesson(app, good, { step: 0 }));
}
