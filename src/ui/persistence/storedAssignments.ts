/** Persists the assignments that were made or opened in this browser in localStorage, each as its file under its digest. */
import { type Assignment, digestOf, readDocuments, writeDocumentFile } from '../../assignments/index.ts';
import { boolean, number, objectOf, string } from './parsers.ts';
import { WEB_STORAGE } from './storage.ts';
import { listBy } from './storedRecord.ts';

const parseAssignment = objectOf({
  digest: string,
  title: string,
  /** Made in this browser, and not only opened. */
  isOwn: boolean,
  /** When it was first stored, ms since 1970. */
  storedAt: number,
  file: string,
});
const record = WEB_STORAGE.assignments.open(parseAssignment, { layout: listBy('digest') });

/** Newest first. */
export function storedAssignments(): readonly ReturnType<typeof parseAssignment>[] {
  return record.entries().map(([, stored]) => stored);
}

export function loadAssignment(digest: string): Assignment | undefined {
  const stored = record.read(digest);
  const [read] = stored === undefined ? [] : readDocuments(stored.file);
  return read?.ok === true && read.value.type === 'assignment' ? read.value.assignment : undefined;
}

/** Whether one with this title but other content was made here before it, as when a draft's lessons have been updated. */
export function hasEarlierVersion(assignment: Assignment): boolean {
  const digest = digestOf(assignment);
  const first = storedAssignments().findLast(({ title, isOwn }) => isOwn && title === assignment.title);
  return first !== undefined && first.digest !== digest;
}

/** @returns false if storage is full or unavailable */
export function storeAssignment(assignment: Assignment, isOwn: boolean): boolean {
  const digest = digestOf(assignment);
  const known = record.read(digest);
  if (known !== undefined && (known.isOwn || !isOwn)) return record.isStored(digest) || record.write(known, digest);
  const file = writeDocumentFile(assignment);
  return file.ok && record.write({ digest, title: assignment.title, isOwn, storedAt: Date.now(), file: file.value }, digest);
}

/** The work on it stays, and returns with its link. */
export function removeAssignment(digest: string): void {
  record.write(undefined, digest);
}
