/** Sorts the documents that a teacher has collected into submissions to grade, and the rest with the reason. */
import { digestOf } from './format.ts';
import { workKeyOf } from './identicalWork.ts';
import { isValidChoice, questionsOf } from './items.ts';
import type { Assignment, Choice, DocumentError, Received, Submission } from './model.ts';

export interface Accepted {
  readonly source: string;
  readonly submission: Submission;
  /** A different submission has the same name. */
  readonly hasSharedName: boolean;
  /** The other names under which the same answers, actions and times were handed in. */
  readonly identicalTo: readonly string[];
}

export type RejectionCause =
  | DocumentError
  /** A submission for another assignment, or for another version of this one. */
  | { readonly code: 'otherAssignment'; readonly name: string; readonly title: string; readonly hasSameTitle: boolean }
  /** Another assignment. */
  | { readonly code: 'assignment'; readonly title: string }
  /** The assignment itself, without a submission. */
  | { readonly code: 'onlyAssignment' }
  /** It has the assignment's digest, but other items or answers. */
  | { readonly code: 'mismatch' }
  /** An answer that is not among the options of that exercise. Both numbers count from 1. */
  | { readonly code: 'exerciseChoice'; readonly item: number; readonly exercise: number }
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
  /** Not graded, and no student's work is missing for that. */
  readonly skipped: readonly Rejected[];
}

/** @param assignment undefined while it is missing: only the errors are sorted then */
export function collect(assignment: Assignment | undefined, received: readonly Received[]): Collection {
  const digest = assignment && digestOf(assignment);
  const sources = new Map<string, string>();
  const entries: { source: string; submission: Submission; name: string; work: string | undefined }[] = [];
  const rejected: Rejected[] = [];
  const skipped: Rejected[] = [];

  /** @returns why it is not kept */
  function accept(submission: Submission, source: string, assignment: Assignment): RejectionCause | undefined {
    const { name, title } = submission;
    if (submission.assignment !== digest) return { code: 'otherAssignment', name, title, hasSameTitle: title === assignment.title };
    if (!matchesAssignment(submission, assignment)) return { code: 'mismatch' };
    const key = digestOf(submission);
    const firstSource = sources.get(key);
    if (firstSource !== undefined) return { code: 'duplicate', of: firstSource };
    sources.set(key, source);
    entries.push({ source, submission, name: comparableName(name), work: workKeyOf(assignment, submission) });
    return undefined;
  }

  for (const { source, read, role } of received) {
    if (role === 'quoted') continue;
    const list = role === 'extra' ? skipped : rejected;
    if (!read.ok) list.push({ source, cause: read.error });
    else if (assignment === undefined) continue;
    else if (read.value.type === 'submission') {
      const cause = accept(read.value.submission, source, assignment);
      if (cause !== undefined) list.push({ source, cause });
    } else if (digestOf(read.value.assignment) === digest) list.push({ source, cause: { code: 'onlyAssignment' } });
    else rejected.push({ source, cause: { code: 'assignment', title: read.value.assignment.title } });
  }
  const accepted = entries.map(({ source, submission, name, work }) => {
    const copies = work === undefined ? [] : entries.filter((other) => other.work === work && other.name !== name);
    return {
      source,
      submission,
      hasSharedName: entries.some((other) => other.name === name && other.submission !== submission),
      identicalTo: [...new Set(copies.map((other) => other.submission.name))],
    };
  });
  return { accepted, rejected, skipped };
}

function matchesAssignment({ items }: Submission, assignment: Assignment): boolean {
  if (items.length !== assignment.items.length) return false;
  return assignment.items.every((item, i) => {
    const { answers = [], attempt } = items[i] ?? {};
    // The options of exercises are known only once they are generated: see `gradeClass`.
    if (item.type === 'practice') return answers.length <= item.count && attempt === undefined;
    const questions = questionsOf(item);
    const isChoice = (choice: Choice | undefined, q: number) =>
      choice === undefined ||
      (questions[q] !== undefined && isValidChoice(choice, questions[q].answers.length, questions[q].chooseAll));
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
