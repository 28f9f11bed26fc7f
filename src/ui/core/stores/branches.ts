/** The branch tree of the current run, and the types of the branch manager. One branch is running; the others are serialized. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Messages } from '../../../i18n/index.ts';
import type { ActionDescription } from '../../../view/index.ts';
import type { ExampleCalls, Mark, Run, SavedRun } from '../../../workers/index.ts';
import type { EnteredLine } from '../consoles/consoleState.ts';
import type { SerializedRun } from './serializedRun.ts';

/** The id of the branch that a run began as. In a lesson it is the lesson's own, and no branch of the student's ever has it. */
export const ORIGINAL_BRANCH = 1;

export interface ActionSummary extends ActionDescription {
  /** Virtual µs. */
  readonly at: number;
}

/** The action that distinguishes a branch from another. */
export interface BranchDifference {
  readonly done: ActionSummary;
  /** The action was performed in the other branch, and not in this one. */
  readonly isLeftOut: boolean;
}

export interface Branch {
  /** Unique in its tree, counting from 1. */
  readonly id: number;
  /** The parent branch; undefined for the root. */
  readonly from: number | undefined;
  /** When it forked from its parent, virtual µs. */
  readonly forkAt: number;
  /** Its live edge when it was last current, virtual µs. For the current branch, ask the run. */
  readonly end: number;
  readonly difference: BranchDifference | undefined;
  /** Given by the user; '' if it has none. */
  readonly name: string;
}

export interface BranchTree {
  /** In order of creation. */
  readonly branches: readonly Branch[];
  /** Id of the current branch. */
  readonly present: number;
}

/** A tree with the serialized runs of its branches. A tab's own tree omits the present branch, which autosave stores. */
export interface SerializedTree {
  readonly tree: BranchTree;
  readonly left: ReadonlyMap<number, SerializedRun>;
}

export interface BranchManager {
  /**
   * Starts a branch at the playhead. Resolves when `act` has been called, or never will be.
   * @param act called once the new branch is current
   */
  startBranch(act?: () => void): Promise<void>;
  /** Makes a branch current, paused. @param at virtual µs; omitted: its end */
  switchTo(id: number, at?: number): void;
  /** Shows the current run and this branch side by side. @param names the display names of both */
  compare(id: number, names: readonly [string, string]): void;
  /** Shows the current run and a saved run side by side. */
  compareWith(run: SavedRun, name: string): void;
  /** @param name '' restores the generated name */
  rename(id: number, name: string): void;
  /** Deletes a branch other than the current one, with Undo. @param name its display name */
  remove(id: number, name: string): void;
  /**
   * Serializes a run with all its branches and consoles. Undefined: it has not finished starting and was not reopened from storage.
   */
  snapshot(run: Run, isPlaying?: boolean): SerializedTree | undefined;
  /** Gives a reopened run the branches that were stored with it. */
  attach(run: Run, stored: SerializedTree): void;
}

/** A branch that becomes current once it has replayed to its opening time. */
interface PendingBranch {
  readonly run: Run;
  readonly cancel: () => void;
}

/** A line or an action that waits for its branch. Autosave stores it, so that a reload in the meantime does not drop it. */
export type AwaitingInput =
  | ({ readonly type: 'line' } & EnteredLine)
  /** A call of one of `AppActions`. */
  | { readonly type: 'action'; readonly name: string; readonly args: readonly unknown[] };

/** One side of a comparison. */
export interface ComparedRun {
  readonly name: (messages: Messages) => string;
  readonly run: SavedRun;
  readonly examples: ExampleCalls;
}

/** How many actions were adapted to a cluster of another size; see `resizeJournal`. */
export type SameActions = Readonly<Record<'skipped' | 'redirected' | 'extended', number>>;

export interface Branches {
  /** Undefined: the run has only one branch. */
  readonly tree: BranchTree | undefined;
  /** The annotations of each branch when it was last left, by id. */
  readonly marksByBranch: ReadonlyMap<number, readonly Mark[]>;
  readonly pending: PendingBranch | undefined;
  /** In the order of their arrival. */
  readonly awaiting: readonly AwaitingInput[];
  /** Defined from when a new branch becomes current until the inputs that waited for it have run. Call it before a later input. */
  readonly runAwaiting: (() => void) | undefined;
  /** Returns a function that deletes the current branch and shows the one before it, if the user loses only its first action. */
  readonly branchUndo: () => (() => void) | undefined;
  /** Lazy-loads the branch manager. Undefined: its chunk failed to load. */
  readonly loadManager: () => Promise<BranchManager | undefined>;
}

export type BranchStore = StoreApi<Branches>;

export function createBranches(): BranchStore {
  return createStore<Branches>()(() => ({
    tree: undefined,
    marksByBranch: new Map(),
    pending: undefined,
    awaiting: [],
    runAwaiting: undefined,
    branchUndo: () => undefined,
    loadManager: async () => undefined,
  }));
}
