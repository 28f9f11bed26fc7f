/** Opens dropped or chosen files, as a run, a snapshot, an assignment or submissions. */
import type { AppServices } from '../../core/appContext.tsx';
import { bytesOfFile, offerRestore } from '../../persistence/importExport/snapshotFile.ts';

/** The start of a JSON object in UTF-8 or UTF-16, with or without a BOM. */
const RUN = /^(?:\xef\xbb\xbf|\xff\xfe|\xfe\xff)?[\s\0]*\{/;
const DOCUMENT = /"format"\s*:\s*"etcdscope (?:assignment|submission)/;
/** A link, also inside a link scanner's, or the start of a ZIP archive, a mailbox or a mail. */
const MAY_HOLD_DOCUMENTS = /(?:[#*]|23)(?:assignment|submission)[=%-]|^PK|^From |^(?:[\w-]+:.*\r?\n(?:[ \t].*\r?\n)*){2}/;
const MAY_HOLD_DOCUMENTS_NAME = /\.(?:eml|emlx|mbox|msg|html?|mht|rar|7z)$/i;
/** Enough for the headers of a mail. */
const HEAD_SIZE = 32_768;

export function openUserFile(app: AppServices, file: File): Promise<void> {
  return openUserFiles(app, [file]);
}

/**
 * If one of them is a folder or may hold an assignment or a submission, or grading is open, all go there. Otherwise only the first is
 * opened: a run at once, and any other file in the snapshot restore dialog, which may reject it.
 */
export async function openUserFiles(app: AppServices, files: readonly (File | FileSystemEntry)[]): Promise<void> {
  const [file] = files;
  if (file === undefined) return;
  const isGrading = 'grading' in app.overlay.getState().opened;
  if (isGrading || !(file instanceof File) || (await Promise.all(files.map(isForGrading))).includes(true)) {
    await import('../../learn/assignments/openDocument.ts')
      .then(({ openDocumentFiles }) => openDocumentFiles(app, files))
      .catch(app.actions.reportChunkError);
  } else if (await isRunFile(file)) {
    await import('../../session/importRun.ts').then(
      ({ importRunFile }) => importRunFile(app, file),
      () => app.actions.reportChunkError(),
    );
  } else await offerRestore(app.overlay, file);
}

async function isForGrading(file: File | FileSystemEntry): Promise<boolean> {
  return !(file instanceof File) || MAY_HOLD_DOCUMENTS_NAME.test(file.name) || isDocument(await headOf(file));
}

/** Whether the file's name or first bytes suggest a run. It may still be invalid. */
export async function isRunFile(file: File): Promise<boolean> {
  const head = await headOf(file);
  return (file.name.endsWith('.json') || RUN.test(head)) && !isDocument(head);
}

/** Without its NULs, UTF-16 reads as ASCII. */
function isDocument(head: string): boolean {
  return (RUN.test(head) ? DOCUMENT : MAY_HOLD_DOCUMENTS).test(head.replaceAll('\0', ''));
}

/** Empty if the file cannot be read; its reader then reports the error. */
function headOf(file: File): Promise<string> {
  return bytesOfFile(file.slice(0, HEAD_SIZE)).catch(() => '');
}
