/** The lessons that the player can load: the built-in ones, and those of the open assignment. */
import { LESSONS, loadLesson } from '../../../lessons/index.ts';
import type { LessonPlace } from '../../core/stores/activity.ts';
import { isInProgress, readProgress } from '../../persistence/courseProgress.ts';
import type { AssignedLesson } from './assignedLesson.ts';
import { type LessonStart, type LessonState, stateAt } from './lessonState.ts';
import { migratePlace } from './lessonVersion.ts';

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

  async function load(place: LessonPlace, isStored = true): Promise<LessonState | undefined> {
    const assigned = assignedLessons.find(({ lesson }) => lesson.id === place.id);
    const lesson = assigned?.lesson ?? (await loadLesson(place.id).catch(() => void onLoadError()));
    if (lesson === undefined) return undefined;
    // An assignment's copy never changes.
    const { step, chosen } = isStored && assigned === undefined ? migratePlace(lesson, place) : place;
    return stateAt(lesson, assigned, step, chosen);
  }

  return {
    setAssigned(lessons) {
      assignedLessons = lessons;
    },
    has: (id) => [...LESSONS, ...assignedLessons.map(({ lesson }) => lesson)].some((each) => each.id === id),
    open(requested = LESSONS[0]?.id ?? '', step = 0) {
      const id = assignedLessons.find(({ copyOf }) => copyOf === requested)?.lesson.id ?? requested;
      const progress = step === 'stored' ? readProgress()[id] : undefined;
      if (progress !== undefined && isInProgress(progress)) return load({ ...progress, id, chosen: [] });
      return load({ id, step: step === 'stored' ? 0 : step, chosen: [] }, false);
    },
    load,
  };
}
