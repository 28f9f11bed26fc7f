/** The overlay store: which dialog is open, and the error from a run link or file that could not be opened. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { RunRefusal } from '../../../workers/index.ts';

export interface RefusedRun {
  /** The file's name; '' for a link. */
  readonly name: string;
  readonly refusal: RunRefusal | { readonly code: 'unreadable'; readonly message: string };
}

/**
 * 'send': share. 'library': saved runs. 'lessons': the lesson list. 'picture': image export. 'go': the last command as Go code.
 * 'class': start a class. 'tutorial': the tutorial's rows.
 */
export type KeptDialog = 'send' | 'library' | 'lessons' | 'picture' | 'go' | 'class' | 'tutorial';

export interface Arrivals {
  /** Set until the user closes the error dialog. */
  readonly refused: RefusedRun | undefined;
  readonly dialog: KeptDialog | undefined;
  refuse(refused: RefusedRun | undefined): void;
  /** Replaces the open dialog; undefined closes it. */
  open(dialog: KeptDialog | undefined): void;
}

export type ArrivalStore = StoreApi<Arrivals>;

export function createArrivals(): ArrivalStore {
  return createStore<Arrivals>()((set) => ({
    refused: undefined,
    dialog: undefined,
    refuse: (refused) => set({ refused }),
    open: (dialog) => set({ dialog }),
  }));
}
