/**
 * Persists the teacher's draft of an assignment in localStorage. Each field is an entry, since another tab may change the others.
 */
import { deepEqual } from '../../base/index.ts';
import type { ExerciseKind } from '../../practice/index.ts';
import { arrayOf, boolean, objectOf, oneOf, optional, type Parser, string } from './parsers.ts';
import { ANNOTATION_DRAFT, parseBilingual, WEB_STORAGE } from './storage.ts';
import { MAP } from './storedRecord.ts';

const FIELDS = {
  title: string,
  /** The ids of the chosen lessons, lessons' challenges and drills. */
  picks: objectOf({ lesson: arrayOf(string), challenge: arrayOf(string), drill: arrayOf(string) }),
  /** The teacher's own challenges: the task, for the list, and an assignment file with only this challenge. */
  challenges: arrayOf(objectOf({ text: parseBilingual, file: string })),
  questions: arrayOf(objectOf({ ...ANNOTATION_DRAFT, chooseAll: optional(boolean) })),
  /** Questions from the log editor, each as an assignment file. */
  figureQuestions: arrayOf(string),
  /** Without a kind, the assignment has no exercises. */
  exerciseKinds: arrayOf(string as Parser<ExerciseKind>), // readers skip the kinds of a later release
  /** As typed. */
  exerciseCount: string,
  language: oneOf(['en', 'zh', 'both']),
};

export type AssignmentDraft = { readonly [K in keyof typeof FIELDS]: ReturnType<(typeof FIELDS)[K]> };
export type PickType = keyof AssignmentDraft['picks'];
export type OwnChallenge = AssignmentDraft['challenges'][number];
export type DraftQuestion = AssignmentDraft['questions'][number];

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

const parsers = new Map<string, Parser<unknown>>(Object.entries(FIELDS));

export const draftRecord = WEB_STORAGE.assignmentDraft.open((json, name) => parsers.get(name)?.(json), {
  layout: {
    // A field with its default is no entry, but is stored, since earlier releases need every field.
    split: (json) => MAP.split(json).filter(([name, value]) => !deepEqual(value, Reflect.get(EMPTY_DRAFT, name))),
    join(entries) {
      const draft = { ...EMPTY_DRAFT, ...Object.fromEntries(entries) };
      return deepEqual(draft, EMPTY_DRAFT) ? undefined : draft;
    },
  },
  warnsOnUnload: true,
});

export function loadDraft(): AssignmentDraft {
  return { ...EMPTY_DRAFT, ...Object.fromEntries(draftRecord.entries()) };
}

export function saveDraft(change: Partial<AssignmentDraft>): void {
  for (const [name, value] of Object.entries(change)) draftRecord.write(value, name);
}

/**
 * Keeps a lesson and its challenge in the draft when the lesson's id changes.
 * @param isOldIdShared another lesson has the old id too, so that one stays
 */
export function followLessonId(oldId: string, newId: string, isOldIdShared: boolean): void {
  const { picks } = loadDraft();
  const follow = (ids: readonly string[]) =>
    ids.includes(oldId) ? [...new Set([...ids.filter((id) => isOldIdShared || id !== oldId), newId])] : ids;
  const next = { ...picks, lesson: follow(picks.lesson), challenge: follow(picks.challenge) };
  if (!deepEqual(next, picks)) saveDraft({ picks: next });
}
