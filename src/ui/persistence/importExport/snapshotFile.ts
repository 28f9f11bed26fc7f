/** Reads and validates a snapshot file for the restore dialog. */
import { type Bytes, bytesOfOctets, fail } from '../../../base/index.ts';
import type { RestoreFlags } from '../../../console/index.ts';
import { loadSnapshotReader } from '../../../workers/index.ts';
import type { OverlayStore, SnapshotFile } from '../../core/stores/overlay.ts';

const lastOffered = new WeakMap<OverlayStore, File>();

/** Reads a file and opens the restore dialog with it, unless another file was offered or that dialog was closed meanwhile. */
export async function offerRestore(
  overlay: OverlayStore,
  file: File,
  { bump, initialCluster }: RestoreFlags = { bump: '0' },
): Promise<void> {
  lastOffered.set(overlay, file);
  const shown = overlay.getState().opened.restore;
  const outcome = await read(file);
  if (lastOffered.get(overlay) !== file) return;
  lastOffered.delete(overlay);
  const { opened, open } = overlay.getState();
  if (opened.restore === shown) open('restore', { file: { name: file.name, size: file.size, bump, initialCluster, outcome } });
}

/** Closes the restore dialog, also for a file that is still being read. */
export function withdrawRestore(overlay: OverlayStore): void {
  lastOffered.delete(overlay);
  overlay.getState().close('restore');
}

async function read(file: Blob): Promise<SnapshotFile['outcome']> {
  try {
    const { PRECHECK_BYTES, readSnapshot, precheckSnapshot } = await loadSnapshotReader();
    const [head, tail] = await Promise.all([bytesOfFile(file.slice(0, PRECHECK_BYTES)), bytesOfFile(file.slice(-PRECHECK_BYTES))]);
    const precheckError = precheckSnapshot(head, tail, file.size);
    return precheckError === undefined ? readSnapshot(await bytesOfFile(file)) : fail(precheckError);
  } catch (error) {
    // A folder, a deleted file, or a chunk that failed to load.
    return fail({ code: 'unreadable', message: error instanceof Error ? error.message : String(error) });
  }
}

export async function bytesOfFile(file: Blob): Promise<Bytes> {
  return bytesOfOctets(new Uint8Array(await file.arrayBuffer()));
}
