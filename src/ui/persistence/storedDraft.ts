/** Persists the teacher's draft of an assignment in localStorage. */
import { deepEqual } from '../../base/index.ts';
import type { Language } from '../../i18n/index.ts';
import type { Challenge } from '../../lessons/index.ts';
import type { ExerciseKind } from '../../practice/index.ts';
import type { AnnotationDraft } from '../core/annotationDraft.ts';
import { WEB_STORAGE } from './storage.ts';

export type PickType = 'lesson' | 'challenge' | 'drill';

export interface AssignmentDraft {
  readonly title: string;
  /** The ids of the chosen lessons, lessons' challenges and drills. */
  readonly picks: Readonly<Record<PickType, readonly string[]>>;
  /** The teacher's own challenges. */
  readonly challenges: readonly OwnChallenge[];
  readonly questions: readonly DraftQuestion[];
  /** Questions from the log editor, each as an assignment file. */
  readonly figureQuestions: readonly string[];
  /** Without a kind, the assignment has no exercises. */
  readonly exerciseKinds: readonly ExerciseKind[];
  /** As typed. */
  readonly exerciseCount: string;
  readonly language: Language | 'both';
}

export interface DraftQuestion extends AnnotationDraft {
  readonly chooseAll?: boolean;
}

export interface OwnChallenge {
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
  figureQuestions: [],
  exerciseKinds: [],
  exerciseCount: '10',
  language: 'both',
};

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
  const { title, picks, challenges, questions, figureQuestions = [], exerciseKinds = [], exerciseCount = '' } = draft ?? {};
  const isValid =
    typeof title === 'string' &&
    typeof exerciseCount === 'string' &&
    [picks?.lesson, picks?.challenge, picks?.drill, challenges, questions, figureQuestions, exerciseKinds].every(Array.isArray);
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
