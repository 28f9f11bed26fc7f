/** The lessons that the player can load: the built-in ones, teachers' stored ones, and those of the open assignment. */
import { isOwnLessonId } from '../../../../base/index.ts';
import { LESSONS, loadLesson } from '../../../../lessons/index.ts';
import type { LessonPlace } from '../../../core/stores/activity.ts';
import type { AssignedLesson, PlayedLesson } from './assignedLesson.ts';
import { type LessonStart, type LessonState, stateAt } from './lessonState.ts';
import { migratePlace } from './lessonVersion.ts';
import { storedPlace } from './storedPosition.ts';

export interface LessonLibrary {
  setAssigned(lessons: readonly AssignedLesson[]): void;
  /** An assignment's lesson is unknown once that is no longer open. */
  has(id: string): boolean;
  /**
   * An id prefers the assignment's copy. Undefined: the lesson's chunk failed to load.
   * @param source omitted: the first lesson
   */
  open(source?: string | PlayedLesson, step?: LessonStart['step']): Promise<LessonState | undefined>;
  /** The state at a stored place, which may be of an earlier version. Undefined: the lesson failed to load, or has been removed. */
  load(place: LessonPlace): Promise<LessonState | undefined>;
}

export function createLessonLibrary(onLoadError: () => void): LessonLibrary {
  let assignedLessons: readonly AssignedLesson[] = [];

  async function find(
    id: string,
    digest?: string,
  ): Promise<{ lesson: PlayedLesson | undefined; assigned: AssignedLesson | undefined }> {
    const assigned = assignedLessons.find(({ lesson }) => lesson.id === id);
    return { assigned, lesson: assigned?.lesson ?? (await loadUnassigned(id, digest).catch(() => void onLoadError())) };
  }

  return {
    setAssigned(lessons) {
      assignedLessons = lessons;
    },
    has: (id) => isOwnLessonId(id) || [...LESSONS, ...assignedLessons.map(({ lesson }) => lesson)].some((each) => each.id === id),
    async open(source = LESSONS[0]?.id ?? '', step = 0) {
      const { lesson, assigned } =
        typeof source === 'string'
          ? await find(assignedLessons.find(({ copyOf }) => copyOf === source)?.lesson.id ?? source)
          : { lesson: source, assigned: undefined };
      if (lesson === undefined) return undefined;
      const place = step === 'stored' ? storedPlace(lesson, assigned) : { step, chosen: [] };
      return stateAt(lesson, assigned, place.step, place.chosen);
    },
    async load(place) {
      const { lesson, assigned } = await find(place.id, place.version?.digest);
      if (lesson === undefined) return undefined;
      // An assignment's copy never changes.
      const { step, chosen, reviewed, doneTaskCount = 0 } = assigned === undefined ? migratePlace(lesson, place) : place;
      const state = stateAt(lesson, assigned, step, chosen);
      return reviewed === undefined ? state : { ...state, reviewed, doneTaskCount };
    },
  };
}

async function loadUnassigned(id: string, digest: string | undefined): Promise<PlayedLesson | undefined> {
  return isOwnLessonId(id) ? (await import('../../../persistence/storedLessons.ts')).findLesson(id, digest) : loadLesson(id);
}
