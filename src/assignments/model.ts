/** Types of an assignment and a submission (docs/formats.md). */

import type { Result } from '../base/index.ts';
import type { Figure } from '../figures/index.ts';
import type { Challenge } from '../lessons/challenges/challenge.ts';
import type { LessonTask } from '../lessons/types.ts';
import type { Choice, ExerciseKind } from '../practice/index.ts';
import type { BilingualText, MarkText, QuestionOption, RunReadError, SavedRun } from '../runs/index.ts';
import type { JournalEntry, SimTime } from '../sim/index.ts';

export const MAX_ITEMS = 100;
export const MAX_NAME_LENGTH = 100;
/** In all items together. It bounds the time of grading, which generates each student's exercises. */
export const MAX_EXERCISES = 50;

/** Holds its content and never refers to a built-in lesson, so that an update of the lessons cannot change it. */
export interface Assignment {
  readonly title: string;
  readonly items: readonly Item[];
  /** It is no homework, but a teacher's lesson followed by its challenge, if any. It opens in the player. */
  readonly isLesson?: boolean | undefined;
}

export type Item = LessonItem | ChallengeItem | QuestionItem | PracticeItem;

/** Runs with captions and questions. */
export interface LessonItem {
  readonly type: 'lesson';
  /** The lesson that it was copied from. */
  readonly id?: string | undefined;
  readonly title: BilingualText;
  /** A hint about where to look. The name is stored. */
  readonly look?: BilingualText | undefined;
  readonly summary?: BilingualText | undefined;
  readonly try?: readonly LessonTask[] | undefined;
  readonly scenes: readonly SavedRun[];
}

export interface ChallengeItem {
  readonly type: 'challenge';
  /** The lesson or drill that it was copied from. */
  readonly id?: string | undefined;
  readonly title: BilingualText;
  /** A drill's story. */
  readonly story?: BilingualText | undefined;
  readonly challenge: Challenge;
}

/** A multiple-choice question without a run. */
export interface QuestionItem {
  readonly type: 'question';
  readonly text: MarkText;
  readonly answers: readonly QuestionOption[];
  /** "Choose all that apply": the student must choose exactly the right answers. Otherwise any one of them counts. */
  readonly chooseAll?: boolean | undefined;
  readonly figure?: QuestionFigure | undefined;
}

/** Exercises that each student draws from the assignment's digest, the item's index and their name. */
export interface PracticeItem {
  readonly type: 'practice';
  readonly kinds: readonly ExerciseKind[];
  readonly count: number;
  /** The version of the generator, whose output never changes. */
  readonly generator: number;
}

/** The logs that a question is about. */
export type QuestionFigure = Omit<Figure, 'commands' | 'unknown'>;

export type { Choice };

/** A student's work. It has no results and no scenario: grading takes neither from the student. */
export interface Submission {
  /** The assignment's digest. */
  readonly assignment: string;
  /** The assignment's title, to name it in messages. */
  readonly title: string;
  readonly name: string;
  /** One for each item of the assignment. */
  readonly items: readonly ItemWork[];
}

export interface ItemWork {
  /** The first answer to each of the item's questions or exercises; undefined if there is none. */
  readonly answers: readonly (Choice | undefined)[];
  readonly attempt?: SubmittedAttempt | undefined;
}

export interface SubmittedAttempt {
  /** The student's actions, without those of the challenge's start. */
  readonly journal: readonly JournalEntry[];
  /** How far it was played. */
  readonly end: SimTime;
}

/** The content of a file or link. */
export type Document =
  | { readonly type: 'assignment'; readonly assignment: Assignment }
  | { readonly type: 'submission'; readonly submission: Submission };

/** Why a file or link holds no document. `foreign` is any other JSON or text. */
export type DocumentError =
  | RunReadError
  | { readonly code: 'empty' }
  /** A run file or a link to a run. */
  | { readonly code: 'run' }
  /** It has `isLesson`, but other items than a shared lesson has. */
  | { readonly code: 'invalidLesson' }
  | { readonly code: 'newerGenerator'; readonly version: number; readonly known: number }
  | { readonly code: 'manyExercises'; readonly most: number }
  /** An archive other than ZIP. */
  | { readonly code: 'archive' }
  /** A ZIP archive or an entry of one. */
  | { readonly code: 'encrypted' | 'damagedArchive' | 'compression' }
  /** A mail that cannot be parsed, and one without a link or an attachment. */
  | { readonly code: 'damagedMail' | 'emptyMail' }
  /** A PDF, an Outlook message or an Office document in which no link was found. */
  | { readonly code: 'opaque' }
  /** A picture in a mail's text, or its digital signature. */
  | { readonly code: 'mailPart' }
  /** Blackboard's receipt for a submission beside it. */
  | { readonly code: 'receipt' }
  /** A text without a document, which a student handed in together with a submission. */
  | { readonly code: 'comment' }
  /** JSON in a text, with characters that could not be decoded. */
  | { readonly code: 'garbled' }
  | { readonly code: 'hidden' | 'emptyFolder' }
  /** The search for the link's end was given up. */
  | { readonly code: 'manyDamagedLinks' }
  | { readonly code: 'limit'; readonly limit: 'unpacked' | 'depth' | 'parts' | 'lines' | 'files'; readonly most: number }
  /** The file could not be read. */
  | { readonly code: 'unreadable'; readonly message: string };

export type ReadDocument = Result<Document, DocumentError>;

/** A document or an error, and where it came from. */
export interface Received {
  /** A path, which continues into archives and mails, with a number if it has several links or mails. */
  readonly source: string;
  readonly read: ReadDocument;
  /**
   * `quoted`: a link to an assignment beside a submission, which is not listed.
   * `extra`: no student's work is missing if it is not graded, so it is listed as skipped.
   */
  readonly role?: 'quoted' | 'extra' | undefined;
  /** The last characters of a link's first line, by which a search finds it. */
  readonly linkEnd?: string | undefined;
  /** It was pasted or opened on the page, which numbers such links. */
  readonly isLink?: boolean;
}
