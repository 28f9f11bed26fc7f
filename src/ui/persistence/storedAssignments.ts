/** Persists the assignments that were made or opened in this browser in localStorage, each as its file under its digest. */
import { type Assignment, digestOf, readDocuments, writeDocumentFile } from '../../assignments/index.ts';
import { WEB_STORAGE } from './storage.ts';

interface StoredAssignment {
  readonly digest: string;
  readonly title: string;
  /** Made in this browser, and not only opened. */
  readonly isOwn: boolean;
  /** When it was first stored, ms since 1970. */
  readonly storedAt: number;
  readonly file: string;
}

/** Newest first. Invalid records are ignored. */
export function storedAssignments(): readonly StoredAssignment[] {
  const value = WEB_STORAGE.assignments.read();
  return Array.isArray(value) ? value.filter(isStoredAssignment) : [];
}

export function loadAssignment(digest: string): Assignment | undefined {
  const stored = storedAssignments().find((each) => each.digest === digest);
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
  const all = storedAssignments();
  const known = all.find((each) => each.digest === digest);
  if (known !== undefined && (known.isOwn || !isOwn)) return true;
  const file = writeDocumentFile(assignment);
  if (!file.ok) return false;
  const stored: StoredAssignment = { digest, title: assignment.title, isOwn, storedAt: Date.now(), file: file.value };
  return WEB_STORAGE.assignments.write([stored, ...all.filter((each) => each !== known)]) || known !== undefined;
}

/** The work on it stays, and returns with its link. */
export function removeAssignment(digest: string): void {
  WEB_STORAGE.assignments.write(storedAssignments().filter((each) => each.digest !== digest));
}

function isStoredAssignment(value: Partial<StoredAssignment> | null): value is StoredAssignment {
  return (
    [value?.digest, value?.title, value?.file].every((text) => typeof text === 'string') && typeof value?.storedAt === 'number'
  );
}
