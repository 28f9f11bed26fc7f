/** Opens assignments for the student and submissions for grading, from links and files, and resumes the tab's assignment after a reload. */
import { readDocuments } from '../../../assignments/index.ts';
import { utf8Encode } from '../../../base/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { loadAssignment } from '../../persistence/storedAssignments.ts';
import { enterAssignment, openAssignment } from './currentAssignment.ts';

/** A single assignment opens for the student, unless grading is waiting for it. Everything else goes to grading. */
export async function openDocumentFiles(app: AppServices, files: readonly (File | FileSystemEntry)[]): Promise<void> {
  const [{ readFiles, soleAssignment }, { openGrading }] = await Promise.all([
    import('./grading/openDocuments.ts'),
    import('./grading/openGrading.ts'),
  ]);
  const received = await readFiles(app, files);
  const assignment = files.length === 1 && !isGrading(app) ? soleAssignment(received) : undefined;
  if (assignment !== undefined) await openAssignment(app, assignment);
  else await openGrading(app, { received });
}

function isGrading({ overlay }: AppServices): boolean {
  return 'grading' in overlay.getState().opened;
}

async function openDocumentLink(app: AppServices, hash: string): Promise<void> {
  const [read] = hash.startsWith('#assignment=') && !isGrading(app) ? readDocuments(utf8Encode(hash)) : [];
  if (read?.ok === true && read.value.type === 'assignment') await openAssignment(app, read.value.assignment);
  else if (read?.ok === false) app.overlay.getState().open('assignmentError', { error: read.error });
  else await (await import('./grading/openGrading.ts')).openGrading(app, { link: hash });
}

/** @param hash the link that the page was opened with, if any */
export async function resumeAssignment(app: AppServices, hash: string | undefined): Promise<void> {
  const assignment = loadAssignment(WEB_STORAGE.openAssignment.read() ?? '');
  if (assignment === undefined) WEB_STORAGE.openAssignment.write(undefined);
  else await enterAssignment(app, assignment);
  if (hash !== undefined) await openDocumentLink(app, hash);
}
