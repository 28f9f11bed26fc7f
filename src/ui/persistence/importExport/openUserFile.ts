/** Opens a dropped or chosen file, as a run or as a snapshot. */
import type { AppServices } from '../../core/appContext.tsx';
import { offerRestore } from './snapshotFile.ts';

/** The start of a JSON object in UTF-8 or UTF-16, with or without a BOM. */
const RUN = /^(?:\xef\xbb\xbf|\xff\xfe|\xfe\xff)?[\s\0]*\{/;
const HEAD_SIZE = 64;

/** A run opens at once. Any other file goes to the snapshot restore dialog, which may reject it. */
export async function openUserFile(app: AppServices, file: File): Promise<void> {
  if (await isRunFile(file)) {
    await import('./importRun.ts').then(
      ({ importRunFile }) => importRunFile(app, file),
      () => app.actions.reportChunkError(),
    );
  } else await offerRestore(app.overlay, file);
}

/** Whether the file's name or first bytes suggest a run. It may still be invalid. */
export async function isRunFile(file: File): Promise<boolean> {
  return file.name.endsWith('.json') || (await beginsAsRun(file));
}

/** False if the file cannot be read; the snapshot reader then reports the error. */
async function beginsAsRun(file: File): Promise<boolean> {
  try {
    const head = new Uint8Array(await file.slice(0, HEAD_SIZE).arrayBuffer());
    return RUN.test(String.fromCharCode(...head));
  } catch {
    return false;
  }
}
