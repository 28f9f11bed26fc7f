/** The overlay store: which dialog is open, and the error from a run link or file that could not be opened. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { RunReadError } from '../../../workers/index.ts';

export interface RunOpenError {
  /** The file's name; '' for a link. */
  readonly name: string;
  readonly refusal: RunReadError | { readonly code: 'unreadable'; readonly message: string };
}

/**
 * 'send': share. 'library': saved runs. 'lessons': the lesson list. 'picture': image export. 'go': the last command as Go code.
 * 'class': start a class. 'tutorial': the tutorial's rows.
 */
export type DialogId = 'send' | 'library' | 'lessons' | 'picture' | 'go' | 'class' | 'tutorial';

export interface OverlayState {
  /** Set until the user closes the error dialog. */
  readonly openError: RunOpenError | undefined;
  readonly dialog: DialogId | undefined;
  setOpenError(refused: RunOpenError | undefined): void;
  /** Replaces the open dialog; undefined closes it. */
  open(dialog: DialogId | undefined): void;
}

export type OverlayStore = StoreApi<OverlayState>;

export function createOverlayStore(): OverlayStore {
  return createStore<OverlayState>()((set) => ({
    openError: undefined,
    dialog: undefined,
    setOpenError: (refused) => set({ openError: refused }),
    open: (dialog) => set({ dialog }),
  }));
}
