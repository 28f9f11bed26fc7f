/** Sorts the documents that a teacher has collected into submissions to grade, and the rest with the reason. */
import type { ReadDocument } from './documents.ts';
import { digestOf } from './format.ts';
import { questionsOf } from './items.ts';
import type { Assignment, DocumentError, Submission } from './model.ts';

/** A document and where it came from: a file's name, with a number if the file has several links. */
export interface Received {
  readonly source: string;
  readonly read: ReadDocument;
  /** It was pasted or opened on the page, which numbers such links. */
  readonly isLink?: boolean;
}

export interface Accepted {
  readonly source: string;
  readonly submission: Submission;
  /** A different submission has the same name. */
  readonly hasSharedName: boolean;
}

export type RejectionCause =
  | DocumentError
  /** A submission for another assignment, or for another version of this one. */
  | { readonly code: 'otherAssignment'; readonly name: string; readonly title: string; readonly hasSameTitle: boolean }
  /** Another assignment. */
  | { readonly code: 'assignment'; readonly title: string }
  /** It has the assignment's digest, but other items or answers. */
  | { readonly code: 'mismatch' }
  /** The same submission as that of the source `of`. */
  | { readonly code: 'duplicate'; readonly of: string };

export interface Rejected {
  readonly source: string;
  readonly cause: RejectionCause;
}

export interface Collection {
  /** In the order received. */
  readonly accepted: readonly Accepted[];
  readonly rejected: readonly Rejected[];
}

/** Names each of a file's documents. */
export function receivedFrom(file: string, reads: readonly ReadDocument[]): readonly Received[] {
  return reads.map((read, i) => ({ source: reads.length === 1 ? file : `${file} #${i + 1}`, read }));
}

/** The assignment itself may be among the documents, and is skipped. */
export function collect(assignment: Assignment, received: readonly Received[]): Collection {
  const digest = digestOf(assignment);
  const sources = new Map<string, string>();
  const kept: Omit<Accepted, 'hasSharedName'>[] = [];
  const rejected: Rejected[] = [];

  function causeOf(submission: Submission, source: string): RejectionCause | undefined {
    const { name, title } = submission;
    if (submission.assignment !== digest) return { code: 'otherAssignment', name, title, hasSameTitle: title === assignment.title };
    if (!fits(submission, assignment)) return { code: 'mismatch' };
    const key = digestOf(submission);
    const of = sources.get(key);
    if (of !== undefined) return { code: 'duplicate', of };
    sources.set(key, source);
    return undefined;
  }

  for (const { source, read } of received) {
    if (!read.ok) rejected.push({ source, cause: read.error });
    else if (read.value.type === 'submission') {
      const cause = causeOf(read.value.submission, source);
      if (cause === undefined) kept.push({ source, submission: read.value.submission });
      else rejected.push({ source, cause });
    } else if (digestOf(read.value.assignment) !== digest)
      rejected.push({ source, cause: { code: 'assignment', title: read.value.assignment.title } });
  }
  const names = kept.map(({ submission }) => comparableName(submission.name));
  const isShared = (name: string | undefined, i: number) => names.some((other, j) => other === name && j !== i);
  return { accepted: kept.map((each, i) => ({ ...each, hasSharedName: isShared(names[i], i) })), rejected };
}

function fits({ items }: Submission, assignment: Assignment): boolean {
  if (items.length !== assignment.items.length) return false;
  return assignment.items.every((item, i) => {
    const { answers = [], attempt } = items[i] ?? {};
    const questions = questionsOf(item);
    const isChoice = (answer: number | undefined, q: number) => answer === undefined || questions[q]?.answers[answer] !== undefined;
    return answers.every(isChoice) && (attempt === undefined || item.type === 'challenge');
  });
}

/** Ignores case, width, white space and invisible characters. */
function comparableName(name: string): string {
  return name
    .normalize('NFKC')
    .replace(/[\s\p{C}]/gu, '')
    .toLowerCase();
}
