/** The futures that the page's run has had: one is on the page, the others are kept beside it. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Words } from '../../i18n/index.ts';
import type { Examples, KeptRun, Run } from '../../workers/index.ts';
import type { ShelvedRun } from './shelved.ts';

/** Something that somebody did, as far as a name needs it. */
export interface Done {
  readonly is: 'stop' | 'start' | 'pause' | 'resume' | 'timeout' | 'cut' | 'isolate' | 'split' | 'heal' | 'slow' | 'call';
  /** Ordinals; none: the whole cluster. */
  readonly members: readonly number[];
  /** Of a call: its words. */
  readonly text: string;
  /** Virtual µs. */
  readonly at: number;
}

/** What was done differently. */
export interface Difference {
  readonly done: Done;
  /** It was done in the other future, and not in this one. */
  readonly isLeftOut: boolean;
}

export interface Branch {
  /** Unique in its tree, counting from 1. */
  readonly id: number;
  /** The branch that it left; undefined: it was there first. */
  readonly from: number | undefined;
  /** Virtual µs at which it did so: up to there the two are one. */
  readonly forkAt: number;
  /** How far it had come when it left the page, µs. Of the one on the page its run says so. */
  readonly end: number;
  readonly difference: Difference | undefined;
  /** Given by hand; '': none. */
  readonly name: string;
}

export interface Tree {
  /** In the order in which they began. */
  readonly branches: readonly Branch[];
  /** Of the branch on the page. */
  readonly present: number;
}

/** A tree with the serialized runs of its branches. A tab's own tree omits the present branch, which autosave stores. */
export interface KeptTree {
  readonly tree: Tree;
  readonly left: ReadonlyMap<number, ShelvedRun>;
}

/** What can be done with them. */
export interface Futures {
  /** Begins a branch at the moment that is shown. @param act what is done in it first, at that moment; left out: nothing */
  goOn(act?: () => void): void;
  /** Puts a branch on the page, at its end, where time stands. */
  switchTo(id: number): void;
  /** Shows the present run and this branch side by side. @param names as they are shown */
  compare(id: number, names: readonly [string, string]): void;
  /** The same with a run that somebody has saved. */
  compareWith(run: KeptRun, name: string): void;
  /** The present run with and without PreVote: all that was done in it is done in both. */
  comparePreVote(): void;
  /** @param name '' = named by what was done in it */
  rename(id: number, name: string): void;
  /** Takes away a branch that is not on the page; it can come back. @param name as it is shown */
  remove(id: number, name: string): void;
  /** Serializes a run with all its branches and consoles. Undefined: it has not finished starting and was not reopened from storage. */
  snapshot(run: Run): KeptTree | undefined;
  /** Gives a reopened run the branches that were stored with it. */
  attach(run: Run, kept: KeptTree): void;
}

/** A run that takes the present one's place as soon as it has come to its moment. */
export interface Coming {
  readonly run: Run;
  /** Does without it. */
  readonly giveUp: () => void;
}

/** A run that is shown beside another one. */
export interface Compared {
  readonly name: (words: Words) => string;
  readonly run: KeptRun;
  readonly examples: Examples;
}

export interface Branches {
  /** Undefined: there is one future only. */
  readonly tree: Tree | undefined;
  readonly coming: Coming | undefined;
  /** Two that stand side by side. */
  readonly compared: readonly [Compared, Compared] | undefined;
  /** A chunk of its own, which comes when somebody first does something with them. Undefined: it cannot be had. */
  readonly futures: () => Promise<Futures | undefined>;
}

export type BranchStore = StoreApi<Branches>;

export function createBranches(): BranchStore {
  return createStore<Branches>()(() => ({
    tree: undefined,
    coming: undefined,
    compared: undefined,
    futures: async () => undefined,
  }));
}
