/**
 * Keeps a student's progress the same in every tab. Each tab holds a copy in memory, merges into it what it finds in localStorage,
 * and writes the result back. This also repairs a write that another tab has overwritten, since localStorage has no transactions.
 * Progress that cannot be stored goes to the other tabs over a BroadcastChannel.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Assignment } from '../../../assignments/index.ts';
import { deepEqual } from '../../../base/index.ts';
import { type AssignmentProgress, emptyProgress, includes, merge } from './progress.ts';
import { loadProgress, progressRecord } from './storedProgress.ts';

export interface ProgressStoreState {
  readonly progress: AssignmentProgress;
  /** False while storage is full or unavailable: the work then lasts only as long as the page. */
  readonly isStored: boolean;
}

export interface ProgressStore {
  readonly store: StoreApi<ProgressStoreState>;
  /** Merges with what is stored, and stores the result. */
  sync(): AssignmentProgress;
  change(update: (progress: AssignmentProgress) => AssignmentProgress): void;
  /** Handles what another tab has sent. */
  receive(progress: AssignmentProgress): void;
}

/** @param send posts to the other tabs */
export function createProgressStore(
  digest: string,
  assignment: Assignment,
  send: (progress: AssignmentProgress) => void,
): ProgressStore {
  const store = createStore<ProgressStoreState>(() => ({ progress: emptyProgress(assignment), isStored: true }));

  function sync(update = (progress: AssignmentProgress) => progress): AssignmentProgress {
    const before = store.getState().progress;
    const stored = loadProgress(digest, assignment);
    const next = update(merge(stored ?? before, before));
    const progress = deepEqual(next, before) ? before : next;
    store.setState({ progress, isStored: (stored !== undefined && includes(stored, next)) || progressRecord.write(next, digest) });
    return progress;
  }

  function change(update: (progress: AssignmentProgress) => AssignmentProgress): void {
    const { resetAt } = store.getState().progress;
    // If another tab has started over meanwhile, the change belongs to the discarded work.
    const progress = sync((merged) => (merged.resetAt === resetAt ? update(merged) : merged));
    if (!store.getState().isStored) send(progress);
  }

  // Even if it is stored: another tab may have work that is not.
  send(sync());
  return {
    store,
    sync: () => sync(),
    change,
    receive(other) {
      const progress = sync((own) => merge(own, other));
      if (!store.getState().isStored && !includes(other, progress)) send(progress);
    },
  };
}

interface OpenProgress extends ProgressStore {
  /**
   * Stops following the other tabs. Progress that is not stored stays in memory, and returns when the assignment is opened again.
   */
  close(): void;
}

const opened = new Map<string, OpenProgress>();

export function openProgress(digest: string, assignment: Assignment): OpenProgress {
  const known = opened.get(digest);
  if (known !== undefined) return known;
  const channel = openChannel(`etcdscope.assignments.progress.1/${digest}`);
  const created = createProgressStore(digest, assignment, (progress) => channel?.postMessage(progress));
  channel?.addEventListener('message', ({ data }: MessageEvent<AssignmentProgress>) => created.receive(data));
  const unsubscribe = progressRecord.subscribe(created.sync);
  const progress: OpenProgress = {
    ...created,
    close() {
      if (!created.store.getState().isStored) return;
      opened.delete(digest);
      channel?.close();
      unsubscribe();
    },
  };
  opened.set(digest, progress);
  return progress;
}

/** Undefined: the browser blocks it together with storage, as Firefox does. */
function openChannel(name: string): BroadcastChannel | undefined {
  try {
    return new BroadcastChannel(name);
  } catch {
    return undefined;
  }
}
