/** The lesson to take before each kind of exercise. */
import { LESSONS, type LessonSummary } from '../../../lessons/index.ts';
import type { ExerciseKind } from '../../../practice/index.ts';

const LESSON_IDS: Readonly<Record<ExerciseKind, string>> = {
  vote: 'L08',
  append: 'L03',
  commit: 'L10',
  // Its messages have all the fields of AppendEntries and RequestVote.
  termAndRole: 'L08',
  possible: 'L08',
  electable: 'L08',
  safe: 'L10',
  keyMetadata: 'L17',
  get: 'L21',
  watch: 'L21',
  txn: 'L16',
  history: 'L14',
};

export function prerequisiteOf(kind: ExerciseKind): LessonSummary {
  return LESSONS.find(({ id }) => id === LESSON_IDS[kind]) as LessonSummary; // a test checks each id
}

/** The kinds of exercise that a lesson prepares for. */
export function exerciseKindsOf(lessonId: string): readonly ExerciseKind[] {
  const kinds = Object.keys(LESSON_IDS) as ExerciseKind[]; // the table has no other keys
  return kinds.filter((kind) => LESSON_IDS[kind] === lessonId);
}
