/**
 * Opens assignments for the student and submissions for grading, from links and files, and resumes the tab's assignment after a
 * reload.
 */

import { type Assignment, digestOf, documentOfLesson, readDocuments } from '../../../assignments/index.ts';
import { utf8Encode } from '../../../base/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { loadAssignment } from '../../persistence/storedAssignments.ts';
import { receivedLessons } from '../../persistence/storedLessons.ts';
import { enterAssignment, openAssignment } from './currentAssignment.ts';

/** A single assignment opens for the student, unless grading is waiting for it. Everything else goes to grading. */
export async function openDocumentFiles(
  app: AppServices,
  files: readonly (File | FileSystemEntry)[],
  signal: AbortSignal,
): Promise<void> {
  const [{ readFiles, soleAssignment }, { openGrading }] = await Promise.all([
    import('./grading/openDocuments.ts'),
    import('./grading/openGrading.ts'),
  ]);
  const received = await readFiles(app, files);
  const assignment = files.length === 1 && !isGrading(app) ? soleAssignment(received) : undefined;
  if (assignment !== undefined) await openAssignment(app, assignment, signal);
  else await openGrading(app, { received });
}

function isGrading({ overlay }: AppServices): boolean {
  return 'grading' in overlay.getState().opened;
}

export async function openDocumentLink(app: AppServices, hash: string, signal: AbortSignal): Promise<void> {
  const [read] = hash.startsWith('#assignment=') && !isGrading(app) ? readDocuments(utf8Encode(hash)) : [];
  if (read?.ok === true && read.value.type === 'assignment') await openAssignment(app, read.value.assignment, signal);
  else if (read?.ok === false) app.overlay.getState().open('assignmentError', { error: read.error });
  else await (await import('./grading/openGrading.ts')).openGrading(app, { link: hash });
}

/**
 * After a reload, the tab resumes by itself. Opening the file's content again would cover the student's task, or restart the
 * lesson.
 */
function isResumed({ tab }: AppServices, embedded: Assignment): boolean {
  const digest = digestOf(embedded);
  const { assignment: openDigest, lesson } = tab.getState();
  if (!embedded.isLesson) return digest === openDigest;
  const [last] = receivedLessons.all();
  const isBusy = (lesson ?? openDigest) !== undefined;
  return isBusy && last !== undefined && digestOf(documentOfLesson(last)) === digest;
}

async function openHomework(app: AppServices, json: string, signal: AbortSignal): Promise<void> {
  const [read] = readDocuments(utf8Encode(json));
  if (read?.ok === false) app.overlay.getState().open('assignmentError', { error: read.error });
  else if (read?.value.type === 'assignment' && !isResumed(app, read.value.assignment))
    await openAssignment(app, read.value.assignment, signal);
}

/** @returns whether the assignment is stored */
export async function enterStoredAssignment(app: AppServices, digest: string, signal?: AbortSignal): Promise<boolean> {
  const assignment = loadAssignment(digest);
  if (assignment !== undefined) await enterAssignment(app, assignment, signal);
  return assignment !== undefined;
}

/**
 * @param hash the link that the page was opened with, if any
 * @param homework the JSON in a homework file
 */
export async function resumeAssignment(
  app: AppServices,
  hash: string | undefined,
  signal: AbortSignal,
  homework?: string,
): Promise<void> {
  if (!(await enterStoredAssignment(app, app.tab.getState().assignment ?? ''))) app.tab.setState({ assignment: undefined });
  if (hash !== undefined) await openDocumentLink(app, hash, signal);
  else if (homework !== undefined) await openHomework(app, homework, signal);
}
