/** Persists the progress in each assignment in localStorage. Answers and attempts are stored as a submission file, which has a version. */
import { type Assignment, readDocuments, writeDocumentFile } from '../../../assignments/index.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { type AssignmentProgress, emptyProgress, type ItemProgress, submissionOf } from './progress.ts';

interface StoredProgress {
  readonly resetAt?: number | undefined;
  /** May be empty, unlike the name in a submission. */
  readonly name: string;
  readonly namedAt?: number | undefined;
  readonly isNameFixed?: boolean | undefined;
  readonly file: string;
  readonly items: readonly Omit<ItemProgress, 'answers' | 'attempt'>[];
}

function readAll(): Readonly<Record<string, Partial<StoredProgress> | null>> {
  const value = WEB_STORAGE.assignmentProgress.read();
  return typeof value === 'object' && value !== null ? { ...value } : {};
}

/** Undefined: there is no valid record. */
export function loadProgress(digest: string, assignment: Assignment): AssignmentProgress | undefined {
  const { resetAt, name, namedAt, isNameFixed, file, items } = readAll()[digest] ?? {};
  const [read] = typeof file === 'string' ? readDocuments(file) : [];
  if (read?.ok !== true || read.value.type !== 'submission' || typeof name !== 'string' || !Array.isArray(items)) return undefined;
  const works = read.value.submission.items;
  return {
    resetAt,
    name,
    namedAt,
    isNameFixed,
    items: emptyProgress(assignment).items.map(({ answers }, i) => ({
      ...items[i],
      answers: answers.map((_, question) => works[i]?.answers[question]),
      attempt: works[i]?.attempt,
    })),
  };
}

/** @returns false if storage is full or unavailable */
export function saveProgress(digest: string, progress: AssignmentProgress): boolean {
  const file = writeDocumentFile(submissionOf(digest, '', { ...progress, name: '-' }));
  if (!file.ok) return false;
  const items = progress.items.map(({ answers: _answers, attempt: _attempt, ...rest }) => rest);
  const stored: StoredProgress = { ...progress, file: file.value, items };
  return WEB_STORAGE.assignmentProgress.write({ ...readAll(), [digest]: stored });
}
