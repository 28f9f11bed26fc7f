/** Opens dropped or chosen files, as a run, a lesson, a snapshot, an assignment or submissions. */

import type { AppServices } from '../../core/appContext.tsx';
import { isManual } from '../../core/run/drill.ts';
import { headOf, isDocument, isRunFile } from '../../persistence/importExport/fileHead.ts';
import { offerRestore } from '../../persistence/importExport/snapshotFile.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';

/** Notepad may add `.txt`. */
const LESSON_NAME = /\.ya?ml(?:\.txt)?$/i;
const MAY_HOLD_DOCUMENTS_NAME = /\.(?:eml|emlx|mbox|msg|html?|mht|rar|7z)$/i;

/**
 * If one of them is a folder or may hold an assignment or a submission, or grading is open, all go there. Otherwise only the first
 * is opened: a run or a lesson at once, and any other file in the snapshot restore dialog, which may reject it.
 */
export async function openUserFiles(app: AppServices, files: readonly (File | FileSystemEntry)[]): Promise<void> {
  const [file] = files;
  if (file === undefined) return;
  const signal = beginOpenRequest(app);
  const isGrading = 'grading' in app.overlay.getState().opened;
  if (!isGrading && file instanceof File && LESSON_NAME.test(file.name)) {
    await import('../../learn/editor/openLessonFile.ts')
      .then(({ openLessonFile }) => openLessonFile(app, file, signal))
      .catch(app.actions.reportChunkError);
  } else if (isGrading || !(file instanceof File) || (await Promise.all(files.map(isForGrading))).includes(true)) {
    await import('../../learn/assignments/openDocument.ts')
      .then(({ openDocumentFiles }) => openDocumentFiles(app, files, signal))
      .catch(app.actions.reportChunkError);
  } else if (await isRunFile(file)) {
    await import('../../session/importRun.ts').then(
      ({ importRunFile }) => importRunFile(app, file, signal),
      () => app.actions.reportChunkError(),
    );
  } else if (isManual(app.runs.getState().run)) {
    app.toasts.getState().show({ text: ({ snapshotRestore }) => snapshotRestore.atPromptOnly, undo: undefined, tone: 'refused' });
  } else if (!signal.aborted) await offerRestore(app.overlay, file);
}

async function isForGrading(file: File | FileSystemEntry): Promise<boolean> {
  return !(file instanceof File) || MAY_HOLD_DOCUMENTS_NAME.test(file.name) || isDocument(await headOf(file));
}
