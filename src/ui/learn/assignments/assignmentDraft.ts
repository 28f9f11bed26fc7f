/** The teacher's draft of an assignment: persists it in localStorage, and builds the assignment from it. */
import {
  type Assignment,
  challengeItem,
  type Item,
  inLanguage,
  lessonItem,
  readDocuments,
  writeDocumentFile,
} from '../../../assignments/index.ts';
import { deepEqual } from '../../../base/index.ts';
import type { Language } from '../../../i18n/index.ts';
import { type Challenge, DRILLS, LESSONS, loadDrill, loadLesson } from '../../../lessons/index.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { annotationFromDraft, type Draft } from '../../regions/annotations/annotationDraft.ts';
import { withShuffledAnswers } from '../lessons/steps.ts';

export type PickType = 'lesson' | 'challenge' | 'drill';

export interface AssignmentDraft {
  readonly title: string;
  /** The ids of the chosen lessons, lessons' challenges and drills. */
  readonly picks: Readonly<Record<PickType, readonly string[]>>;
  /** The teacher's own challenges. */
  readonly challenges: readonly OwnChallenge[];
  readonly questions: readonly Draft[];
  readonly language: Language | 'both';
}

interface OwnChallenge {
  /** The task, for the list. */
  readonly text: Challenge['text'];
  /** An assignment file with only this challenge. */
  readonly file: string;
}

export const EMPTY_DRAFT: AssignmentDraft = {
  title: '',
  picks: { lesson: [], challenge: [], drill: [] },
  challenges: [],
  questions: [],
  language: 'both',
};

/** Estimates for the tasks that state no duration. */
const CHALLENGE_MINUTES = 5;
const QUESTION_MINUTES = 1;
const MAX_CHALLENGE_TITLE_LENGTH = 80;

/** The changes that could not be stored. They last as long as the page, which asks before it unloads. */
let unstored: Partial<AssignmentDraft> | undefined;

const confirmUnload = (event: Event) => event.preventDefault();

export function isDraftStored(): boolean {
  return unstored === undefined;
}

export function loadDraft(): AssignmentDraft {
  return unstored === undefined ? storedDraft() : { ...storedDraft(), ...unstored };
}

function storedDraft(): AssignmentDraft {
  // Written by `saveDraft`. A record with another shape is ignored.
  const draft = WEB_STORAGE.assignmentDraft.read() as Partial<AssignmentDraft> | null | undefined;
  const { title, picks, challenges, questions } = draft ?? {};
  const isValid =
    typeof title === 'string' && [picks?.lesson, picks?.challenge, picks?.drill, challenges, questions].every(Array.isArray);
  return isValid ? { ...EMPTY_DRAFT, ...draft } : EMPTY_DRAFT;
}

/** Changes only the given fields, because another tab may have changed the others. */
export function saveDraft(change: Partial<AssignmentDraft>): void {
  const draft = { ...loadDraft(), ...change };
  const isEmpty = deepEqual(draft, EMPTY_DRAFT);
  const isStored = WEB_STORAGE.assignmentDraft.write(isEmpty ? undefined : draft) || isEmpty;
  unstored = isStored ? undefined : { ...unstored, ...change };
  if (isStored) window.removeEventListener('beforeunload', confirmUnload);
  else window.addEventListener('beforeunload', confirmUnload);
}

/** Undefined: no file can hold it. @param runTitle without one, the task is the title */
export function ownChallengeOf(challenge: Challenge, runTitle: string): OwnChallenge | undefined {
  const titleIn = (language: Language) => {
    const letters = [...(runTitle || challenge.text[language])];
    return letters.slice(0, MAX_CHALLENGE_TITLE_LENGTH).join('') + (letters.length > MAX_CHALLENGE_TITLE_LENGTH ? '…' : '');
  };
  const file = writeDocumentFile({
    title: '',
    items: [challengeItem({ title: { en: titleIn('en'), zh: titleIn('zh') }, challenge })],
  });
  return file.ok ? { text: challenge.text, file: file.value } : undefined;
}

/** The built-in tasks, in the order of the course. Ids that are no longer in it are skipped. */
function pickedTasks({
  picks,
}: AssignmentDraft): readonly { readonly type: PickType; readonly id: string; readonly minutes: number }[] {
  return [
    ...LESSONS.flatMap(({ id, minutes }) => [
      { type: 'lesson', id, minutes } as const,
      { type: 'challenge', id, minutes: CHALLENGE_MINUTES } as const,
    ]),
    ...DRILLS.map(({ id, minutes }) => ({ type: 'drill', id, minutes }) as const),
  ].filter(({ type, id }) => picks[type].includes(id));
}

export function sizeOf(draft: AssignmentDraft): { readonly count: number; readonly minutes: number } {
  const all = [
    ...pickedTasks(draft).map(({ minutes }) => minutes),
    ...draft.challenges.map(() => CHALLENGE_MINUTES),
    ...draft.questions.map(() => QUESTION_MINUTES),
  ];
  return { count: all.length, minutes: all.reduce((sum, minutes) => sum + minutes, 0) };
}

/** Undefined: it has no text, fewer than two answers, or no right one. */
export function questionFromDraft(draft: Draft): Item | undefined {
  const mark = annotationFromDraft(draft, 0);
  return typeof mark === 'string' || mark.type !== 'question'
    ? undefined
    : { type: 'question', text: mark.text, answers: mark.answers };
}

/** Copies the built-in content into the assignment. Invalid questions are left out. Rejects if a chunk fails to load. */
export async function buildAssignment(draft: AssignmentDraft): Promise<Assignment> {
  const picked = await Promise.all(
    pickedTasks(draft).map(async ({ type, id }) => {
      if (type === 'drill') return challengeItem(await loadDrill(id));
      const lesson = await loadLesson(id);
      if (type === 'challenge') return challengeItem(lesson);
      // Shuffled here and not by the player, so that the results name the letters that the students saw.
      return lessonItem({ ...lesson, scenes: lesson.scenes.map(withShuffledAnswers) });
    }),
  );
  const challenges = draft.challenges
    .flatMap(({ file }) => readDocuments(file))
    .flatMap((read) => (read.ok && read.value.type === 'assignment' ? read.value.assignment.items : []));
  const questions = draft.questions.flatMap((question) => questionFromDraft(question) ?? []);
  const assignment = { title: draft.title.trim(), items: [...picked, ...challenges, ...questions] };
  return draft.language === 'both' ? assignment : inLanguage(assignment, draft.language);
}
