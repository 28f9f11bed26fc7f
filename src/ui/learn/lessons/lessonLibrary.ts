/** The lessons that the player can load: the built-in ones, and those of the open assignment. */
import { LESSONS, loadLesson } from '../../../lessons/index.ts';
import type { LessonPlace } from '../../core/stores/activity.ts';
import type { AssignedLesson } from './assignedLesson.ts';
import { type LessonState, stateAt } from './lessonState.ts';

export interface LessonLibrary {
  setAssigned(lessons: readonly AssignedLesson[]): void;
  /** An assignment's lesson is unknown once that is no longer open. */
  has(id: string): boolean;
  /** The id of the assignment's copy, if it has one. @param id omitted: the first lesson */
  resolve(id?: string): string;
  /** Undefined: the lesson's chunk failed to load. */
  load(place: LessonPlace): Promise<LessonState | undefined>;
}

export function createLessonLibrary(onLoadError: () => void): LessonLibrary {
  let assignedLessons: readonly AssignedLesson[] = [];
  return {
    setAssigned(lessons) {
      assignedLessons = lessons;
    },
    has: (id) => [...LESSONS, ...assignedLessons.map(({ lesson }) => lesson)].some((each) => each.id === id),
    resolve: (id = LESSONS[0]?.id ?? '') => assignedLessons.find(({ copyOf }) => copyOf === id)?.lesson.id ?? id,
    async load({ id, step, chosen }) {
      const assigned = assignedLessons.find(({ lesson }) => lesson.id === id);
      const stored = assigned?.lesson ?? (await loadLesson(id).catch(() => void onLoadError()));
      return stored && stateAt(stored, assigned, step, chosen);
    },
  };
}
