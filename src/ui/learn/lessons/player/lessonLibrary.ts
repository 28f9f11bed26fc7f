/** The lessons that the player can load: the built-in ones, and those of the open assignment. */
import { LESSONS, loadLesson } from '../../../../lessons/index.ts';
import type { LessonPlace } from '../../../core/stores/activity.ts';
import type { AssignedLesson, PlayedLesson } from './assignedLesson.ts';
import { type LessonStart, type LessonState, stateAt } from './lessonState.ts';
import { migratePlace } from './lessonVersion.ts';
import { storedStep } from './storedPosition.ts';

export interface LessonLibrary {
  setAssigned(lessons: readonly AssignedLesson[]): void;
  /** An assignment's lesson is unknown once that is no longer open. */
  has(id: string): boolean;
  /** Prefers the assignment's copy. Undefined: the lesson's chunk failed to load. @param id omitted: the first lesson */
  open(id?: string, step?: LessonStart['step']): Promise<LessonState | undefined>;
  /** The state at a stored place, which may be of an earlier version. Undefined: the lesson's chunk failed to load. */
  load(place: LessonPlace): Promise<LessonState | undefined>;
}

export function createLessonLibrary(onLoadError: () => void): LessonLibrary {
  let assignedLessons: readonly AssignedLesson[] = [];

  async function find(id: string): Promise<{ lesson: PlayedLesson | undefined; assigned: AssignedLesson | undefined }> {
    const assigned = assignedLessons.find(({ lesson }) => lesson.id === id);
    return { assigned, lesson: assigned?.lesson ?? (await loadLesson(id).catch(() => void onLoadError())) };
  }

  return {
    setAssigned(lessons) {
      assignedLessons = lessons;
    },
    has: (id) => [...LESSONS, ...assignedLessons.map(({ lesson }) => lesson)].some((each) => each.id === id),
    async open(id = LESSONS[0]?.id ?? '', step = 0) {
      const { lesson, assigned } = await find(assignedLessons.find(({ copyOf }) => copyOf === id)?.lesson.id ?? id);
      return lesson && stateAt(lesson, assigned, step === 'stored' ? storedStep(lesson, assigned) : step, []);
    },
    async load(place) {
      const { lesson, assigned } = await find(place.id);
      if (lesson === undefined) return undefined;
      // An assignment's copy never changes.
      const { step, chosen } = assigned === undefined ? migratePlace(lesson, place) : place;
      return stateAt(lesson, assigned, step, chosen);
    },
  };
}
