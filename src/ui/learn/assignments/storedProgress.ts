/**
 * Persists the progress in each assignment in localStorage. Answers and attempts are stored as a submission file, which has a
 * version.
 */
import { type Assignment, readDocuments, writeDocumentFile } from '../../../assignments/index.ts';
import { arrayOf, boolean, integer, number, objectOf, optional, string } from '../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { MAP } from '../../persistence/storedRecord.ts';
import { type AssignmentProgress, emptyProgress, submissionOf } from './progress.ts';

const parseStored = objectOf({
  /** May be empty, unlike the name in a submission. */
  name: string,
  resetAt: optional(number),
  namedAt: optional(number),
  isNameFixed: optional(boolean),
  file: string,
  items: arrayOf(objectOf({ step: optional(integer), answeredAt: optional(arrayOf(number)) })),
});

function parse(json: unknown): AssignmentProgress | undefined {
  const { file, items, ...rest } = parseStored(json);
  const [read] = readDocuments(file);
  if (read?.ok !== true || read.value.type !== 'submission') return undefined;
  return { ...rest, items: read.value.submission.items.map((work, i) => ({ ...items[i], ...work })) };
}

function serialize(progress: AssignmentProgress, digest: string): unknown {
  const file = writeDocumentFile(submissionOf(digest, '', { ...progress, name: '-' }));
  const items = progress.items.map(({ answers: _answers, attempt: _attempt, ...rest }) => rest);
  return file.ok ? { ...progress, file: file.value, items } : undefined;
}

/** By the assignment's digest. */
export const progressRecord = WEB_STORAGE.assignmentProgress.open(parse, { layout: MAP, serialize, warnsOnUnload: true });

/** Reads the stored progress, with a slot for each answer. The caller merges it with its own copy, and writes the result back. */
export function loadProgress(digest: string, assignment: Assignment): AssignmentProgress | undefined {
  const stored = progressRecord.revert(digest);
  const items = emptyProgress(assignment).items.map(({ answers }, i) => ({
    ...stored?.items[i],
    answers: answers.map((_, question) => stored?.items[i]?.answers[question]),
  }));
  return stored && { ...stored, items };
}
