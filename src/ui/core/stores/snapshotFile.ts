/** Reads and validates a snapshot file for the restore dialog. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type Bytes, fail, type Result } from '../../../base/index.ts';
import { loadSnapshotReader, type SnapshotReadError, type SnapshotSummary } from '../../../workers/index.ts';

/** The file is invalid, or could not be read. */
export type SnapshotFileError = SnapshotReadError | { readonly code: 'unreadable'; readonly message: string };

export interface SnapshotFile {
  readonly name: string;
  /** Bytes. */
  readonly size: number;
  readonly outcome: Result<SnapshotSummary, SnapshotFileError>;
}

export interface SnapshotFileState {
  /** Undefined: the dialog is closed. */
  readonly given: SnapshotFile | undefined;
  /** Reads a file. If several reads overlap, the last one wins. */
  load(file: File): Promise<void>;
  dismiss(): void;
}

export type SnapshotFileStore = StoreApi<SnapshotFileState>;

export function createSnapshotFileStore(): SnapshotFileStore {
  let loadCount = 0;
  return createStore<SnapshotFileState>()((set) => ({
    given: undefined,
    load: async (file) => {
      const take = ++loadCount;
      const outcome = await read(file);
      if (take === loadCount) set({ given: { name: file.name, size: file.size, outcome } });
    },
    dismiss: () => {
      loadCount++;
      set({ given: undefined });
    },
  }));
}

async function read(file: Blob): Promise<SnapshotFile['outcome']> {
  try {
    const { PRECHECK_BYTES, readSnapshot, precheckSnapshot } = await loadSnapshotReader();
    const [head, tail] = await Promise.all([bytesOfFile(file.slice(0, PRECHECK_BYTES)), bytesOfFile(file.slice(-PRECHECK_BYTES))]);
    const refusal = precheckSnapshot(head, tail, file.size);
    return refusal === undefined ? readSnapshot(await bytesOfFile(file)) : fail(refusal);
  } catch (error) {
    // A folder, a deleted file, or a chunk that failed to load.
    return fail({ code: 'unreadable', message: error instanceof Error ? error.message : String(error) });
  }
}

export async function bytesOfFile(file: Blob): Promise<Bytes> {
  const data = new Uint8Array(await file.arrayBuffer());
  const parts: string[] = [];
  const size = 0x8000; // an argument count that every JavaScript engine accepts
  // Spreading uses an iterator and is eight times slower. `apply` accepts any array-like, although its type requires an array.
  for (let at = 0; at < data.length; at += size)
    parts.push(String.fromCharCode.apply(undefined, data.subarray(at, at + size) as unknown as number[]));
  return parts.join('');
}
