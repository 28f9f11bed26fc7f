/** Reads dropped or chosen files as assignments and submissions. */
import { type Received, readDocuments, receivedFrom } from '../../../assignments/index.ts';
import { fail } from '../../../base/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { bytesOfFile } from '../../persistence/importExport/snapshotFile.ts';
import { openGrading } from './openGrading.ts';

export async function openDocuments(app: AppServices, files: readonly File[]): Promise<void> {
  await openGrading(app, { received: await readFiles(files) });
}

export async function readFiles(files: readonly File[]): Promise<readonly Received[]> {
  return (await Promise.all(files.map(readFile))).flat();
}

async function readFile(file: File): Promise<readonly Received[]> {
  try {
    return receivedFrom(file.name, readDocuments(await bytesOfFile(file)));
  } catch (error) {
    // A folder, or a file that has been deleted.
    return [
      { source: file.name, read: fail({ code: 'unreadable', message: error instanceof Error ? error.message : String(error) }) },
    ];
  }
}
