/** Builds an assignment from the teacher's draft. */

import {
  type Assignment,
  challengeItem,
  type Item,
  inLanguage,
  lessonItem,
  MAX_EXERCISES,
  type OwnLesson,
  type PracticeItem,
  readDocuments,
  writeDocumentFile,
} from '../../../assignments/index.ts';
import type { Language } from '../../../i18n/index.ts';
import { type Challenge, DRILLS, LESSONS, loadDrill, loadLesson } from '../../../lessons/index.ts';
import { EXERCISE_KINDS, generatorOf } from '../../../practice/index.ts';
import { annotationFromDraft } from '../../core/run/annotationDraft.ts';
import type { AssignmentDraft, DraftQuestion, OwnChallenge, PickType } from '../../persistence/storedDraft.ts';
import { ownLessons } from '../../persistence/storedLessons.ts';

/** Estimates for the tasks that state no duration. */
const CHALLENGE_MINUTES = 5;
const STEP_MINUTES = 0.5;
const QUESTION_MINUTES = 1;
const MAX_CHALLENGE_TITLE_LENGTH = 80;

/** Undefined: no file can hold it. @param runTitle without one, the task is the title */
export function ownChallengeOf(challenge: Challenge, runTitle: string): OwnChallenge | undefined {
  const titleIn = (language: Language) => {
    const letters = [...(runTitle || challenge.text[language].replaceAll('`{prompt}', '`'))];
    return letters.slice(0, MAX_CHALLENGE_TITLE_LENGTH).join('') + (letters.length > MAX_CHALLENGE_TITLE_LENGTH ? '…' : '');
  };
  const file = writeDocumentFile({
    title: '',
    items: [challengeItem({ title: { en: titleIn('en'), zh: titleIn('zh') }, challenge })],
  });
  return file.ok ? { text: challenge.text, file: file.value } : undefined;
}

interface PickedTask {
  readonly type: PickType;
  readonly id: string;
  readonly minutes: number;
  readonly own?: OwnLesson;
}

export function estimateMinutes({ scenes }: OwnLesson): number {
  const marks = scenes.flatMap((scene) => scene.marks);
  return Math.ceil(marks.reduce((sum, { type }) => sum + (type === 'question' ? QUESTION_MINUTES : STEP_MINUTES), 0));
}

/** By title, so that an edit does not reorder the tasks. */
export function sortedOwnLessons(): readonly OwnLesson[] {
  const sortKey = ({ title, id }: OwnLesson) => `${title.en} ${id}`;
  return [...ownLessons.all()].sort((a, b) => sortKey(a).localeCompare(sortKey(b), 'en', { numeric: true }));
}

/** The course's lessons, the teacher's own, and the drills. Ids that no longer exist are skipped. */
function pickedTasks({ picks }: AssignmentDraft): readonly PickedTask[] {
  return [
    ...LESSONS.flatMap(({ id, minutes }) => [
      { type: 'lesson', id, minutes } as const,
      { type: 'challenge', id, minutes: CHALLENGE_MINUTES } as const,
    ]),
    ...sortedOwnLessons().flatMap((own) => [
      { type: 'lesson', id: own.id, minutes: estimateMinutes(own), own } as const,
      ...(own.challenge ? [{ type: 'challenge', id: own.id, minutes: CHALLENGE_MINUTES, own } as const] : []),
    ]),
    ...DRILLS.map(({ id, minutes }) => ({ type: 'drill', id, minutes }) as const),
  ].filter(({ type, id }) => picks[type].includes(id));
}

export function sizeOf(draft: AssignmentDraft): { readonly count: number; readonly minutes: number } {
  const all = [
    ...pickedTasks(draft).map(({ minutes }) => minutes),
    ...draft.challenges.map(() => CHALLENGE_MINUTES),
    ...[...draft.questions, ...draft.figureQuestions].map(() => QUESTION_MINUTES),
    ...(draft.exerciseKinds.length === 0 ? [] : [(practiceFromDraft(draft)?.count ?? 0) * QUESTION_MINUTES]),
  ];
  return { count: all.length, minutes: all.reduce((sum, minutes) => sum + minutes, 0) };
}

/** Undefined: it has no text, fewer than two answers, or no right one. */
export function questionFromDraft(draft: DraftQuestion): Item | undefined {
  const mark = annotationFromDraft(draft, 0);
  return typeof mark === 'string' || mark.type !== 'question'
    ? undefined
    : { type: 'question', text: mark.text, answers: mark.answers, chooseAll: draft.chooseAll === true };
}

/** Undefined: it has no kind, or its count is not a whole number from the number of kinds to the limit. */
export function practiceFromDraft({ exerciseKinds, exerciseCount }: AssignmentDraft): PracticeItem | undefined {
  const kinds = EXERCISE_KINDS.filter((kind) => exerciseKinds.includes(kind));
  const count = Number(/^\d+$/.exec(exerciseCount.normalize('NFKC').trim())?.[0]);
  return kinds.length > 0 && count >= kinds.length && count <= MAX_EXERCISES
    ? { type: 'practice', kinds, count, generator: generatorOf(kinds) }
    : undefined;
}

/** @param file an assignment file in the draft */
export function itemsIn(file: string): readonly Item[] {
  return readDocuments(file).flatMap((read) => (read.ok && read.value.type === 'assignment' ? read.value.assignment.items : []));
}

/** Copies the lessons and drills into the assignment. Invalid questions are left out. Rejects if a chunk fails to load. */
export async function buildAssignment(draft: AssignmentDraft): Promise<Assignment> {
  const picked = await Promise.all(
    pickedTasks(draft).map(async ({ type, id, own }) => {
      if (type === 'drill') return challengeItem(await loadDrill(id));
      const lesson = own ?? (await loadLesson(id));
      const { challenge } = lesson;
      if (type === 'challenge') return challenge ? challengeItem({ ...lesson, challenge }) : [];
      return lessonItem(lesson);
    }),
  );
  const challenges = draft.challenges.flatMap(({ file }) => itemsIn(file));
  const questions = draft.questions.flatMap((question) => questionFromDraft(question) ?? []);
  const practice = practiceFromDraft(draft);
  const assignment = {
    title: draft.title.trim(),
    items: [
      ...picked.flat(),
      ...challenges,
      ...questions,
      ...draft.figureQuestions.flatMap(itemsIn),
      ...(practice ? [practice] : []),
    ],
  };
  return draft.language === 'both' ? assignment : inLanguage(assignment, draft.language);
}
