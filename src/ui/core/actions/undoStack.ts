/** The undo stack, shared by the Undo buttons and Ctrl+Z. */
import type { Action, Run } from '../../../workers/index.ts';
import type { RunStore } from '../stores/runs.ts';

interface UndoEntry {
  /**
   * The run that was acted on, or that was replaced. The entry applies while that run is the current one, or the previous one of
   * the run that replaced it.
   */
  readonly run: Run;
  readonly isReplacement: boolean;
  readonly actions: readonly Action[];
  /** Undoes it and shows a toast. @returns false if that is not possible now; the entry then stays */
  readonly undo: () => boolean;
}

export interface UndoStack {
  /** @returns a function that undoes this entry, whatever was done since */
  add(entry: UndoEntry): () => void;
  /** Drops the entries of pending actions that were cancelled. */
  removeActions(actions: readonly Action[]): void;
  /** Undoes the newest applicable entry. @returns whether there was one */
  undo(): boolean;
  canUndo(): boolean;
}

export function createUndoStack(runs: RunStore): UndoStack {
  let entries: readonly UndoEntry[] = [];
  const addedIn = new WeakMap<UndoEntry, Run>();
  const undoEntry = (entry: UndoEntry) => {
    if (entry.undo()) entries = entries.filter((other) => other !== entry);
  };
  function newestEntry(): UndoEntry | undefined {
    const { run, previousRun } = runs.getState();
    return entries.findLast((entry) =>
      entry.isReplacement ? entry.run === previousRun && addedIn.get(entry) === run : entry.run === run,
    );
  }
  return {
    add(entry) {
      const { run, previousRun } = runs.getState();
      // Drop the entries of disposed runs, so that those can be garbage collected.
      entries = [...entries.filter((old) => old.run === run || old.run === previousRun), entry];
      addedIn.set(entry, run);
      return () => undoEntry(entry);
    },
    removeActions(actions) {
      entries = entries.filter((entry) => !entry.actions.some((action) => actions.includes(action)));
    },
    undo() {
      const newest = newestEntry();
      if (newest !== undefined) undoEntry(newest);
      return newest !== undefined;
    },
    canUndo: () => newestEntry() !== undefined,
  };
}
