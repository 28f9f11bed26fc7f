/** Persists the tab's position in a lesson in sessionStorage, so that a reload resumes there. */

import type { Messages } from '../../../i18n/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { LessonPlace } from '../../core/stores/activity.ts';
import { saveProgress } from '../../persistence/courseProgress.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { FILE_LESSON_ID } from './fileLesson.ts';
import type { LessonState } from './lessonState.ts';
import { versionOf } from './lessonVersion.ts';

export interface LessonPosition extends Omit<LessonPlace, 'step'> {
  /** Index of the step, or 'challenge'. */
  readonly step: number | 'challenge';
  /** Whether the current run was a branch, or another run than the lesson's. The name is stored. */
  readonly isAway: boolean;
}

/** With the query string: a different one means that the page has a different run. */
interface StoredPosition extends LessonPosition {
  readonly search: string;
}

/** Undefined: the tab is not in a lesson. */
export function loadLessonPosition(): LessonPosition | undefined {
  // Written by `saveLessonPosition`. A record with another shape is ignored.
  const position = WEB_STORAGE.lessonPosition.read() as Partial<StoredPosition> | undefined;
  if (typeof position?.id !== 'string' || position.step === undefined || !Array.isArray(position.chosen)) return undefined;
  const { search } = window.location;
  const isAway = position.isAway === true || (position.search ?? search) !== search;
  return { id: position.id, step: position.step, chosen: position.chosen, version: position.version, isAway };
}

export function saveLessonPosition(position: LessonPosition | undefined): void {
  WEB_STORAGE.lessonPosition.write(position && ({ ...position, search: window.location.search } satisfies StoredPosition));
}

/** Saves the position, and the progress in the course or the assignment. */
export function saveLessonState({ lesson, assigned, steps, at, chosen, where }: LessonState): void {
  const step = where === 'challenge' ? 'challenge' : at;
  const version = versionOf(lesson);
  saveLessonPosition({ id: lesson.id, step, chosen: [...chosen], version, isAway: where === 'branch' });
  if (lesson.id === FILE_LESSON_ID) return;
  const isDone = steps[at]?.type === 'end';
  if (assigned === undefined) saveProgress(lesson.id, { step: at, version, isDone });
  else assigned.onStep(at, isDone);
}

/** Forgets the position, and adds a button to the toast about the run that has opened in place of the lesson. @param text replaces its text */
export function offerReturnToLesson({ toasts }: AppServices, reopen: () => void, text?: (messages: Messages) => string): void {
  saveLessonPosition(undefined);
  const { current, show } = toasts.getState();
  show({
    text: text ?? current?.text ?? ((messages) => messages.persistence.opened('', [])),
    undo: reopen,
    button: (messages) => messages.lessons.backToLesson,
    tone: 'done',
  });
}
