/** Stores, lists and plays teachers' compiled lessons. */
import type { OwnLesson } from '../../../assignments/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { whenStarted } from '../../core/stores/runs.ts';
import {
  findLesson,
  keptLessons,
  normalizeLesson,
  ownLessons,
  receivedLessons,
  receiveLesson,
} from '../../persistence/storedLessons.ts';
import { openLesson } from './openLesson.ts';
import type { LessonStart } from './player/lessonState.ts';
import { versionOf } from './player/lessonVersion.ts';

export interface StoredLesson {
  readonly key: string;
  /** `tabOnly`: received, but not kept. */
  readonly kind: 'own' | 'received' | 'tabOnly';
  readonly lesson: OwnLesson;
}

export function isSameLesson(a: OwnLesson, b: OwnLesson): boolean {
  return a.id === b.id && versionOf(a).digest === versionOf(b).digest;
}

/** Own lessons come first. Of a received one, the version that this tab opened last is listed. */
export function listStoredLessons(): readonly StoredLesson[] {
  const own = ownLessons.all();
  const kept = keptLessons.all();
  const isIn = (list: readonly OwnLesson[], lesson: OwnLesson) => list.some((each) => isSameLesson(each, lesson));
  const received = [...receivedLessons.all(), ...kept].filter((lesson) => !isIn(own, lesson));
  return [
    ...own.map((lesson): StoredLesson => ({ key: lesson.id, kind: 'own', lesson })),
    ...received
      .filter(({ id }, i) => received.findIndex((each) => each.id === id) === i)
      .map((lesson): StoredLesson => ({ key: `received ${lesson.id}`, kind: isIn(kept, lesson) ? 'received' : 'tabOnly', lesson })),
  ];
}

/** The editor passes the same object whenever its cursor moves. */
let latest: { readonly compiled: OwnLesson; readonly played: OwnLesson } | undefined;

/** Stores a lesson that was compiled in this browser in place of its earlier version, and opens it. The latest call wins. */
export function playOwnLesson(
  app: AppServices,
  lesson: OwnLesson,
  start: Pick<LessonStart, 'step' | 'isPreview'> = {},
): Promise<void> {
  if (latest?.compiled !== lesson || !start.isPreview) {
    latest = { compiled: lesson, played: normalizeLesson(lesson) };
    ownLessons.put(latest.played);
  }
  return openLesson(app, latest.played, start);
}

/** Assignments that were made of it have their own copy. */
export function removeOwnLesson(id: string): void {
  if (latest?.compiled.id === id) latest = undefined;
  ownLessons.remove(id);
}

/** Opens the lesson of a link or a file. */
export async function playReceivedLesson(app: AppServices, lesson: OwnLesson, signal: AbortSignal): Promise<void> {
  const played = normalizeLesson(lesson);
  const isKept = receiveLesson(played);
  await whenStarted(app.runs.getState().run);
  await openLesson(app, played, {}, signal);
  if (!isKept) app.toasts.getState().show({ text: ({ catalog }) => catalog.mine.notKept, undo: undefined, tone: 'refused' });
}

/** @returns whether the lesson is stored */
export async function openStoredLesson(app: AppServices, id: string, signal: AbortSignal): Promise<boolean> {
  const lesson = findLesson(id);
  if (lesson !== undefined) await openLesson(app, lesson, {}, signal);
  return lesson !== undefined;
}
