/** The toast store. It holds one toast at a time: a new one replaces the old one. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Messages } from '../../../i18n/index.ts';

/** Wall-clock time until a toast is dismissed. Hover or focus suspends the timer. */
export const DISMISS_AFTER_MS = 9_000;

/** Evaluated on render, so that it follows the language. */
export type LocalizedText = (messages: Messages) => string;

export interface Toast {
  /** Unique on this page. */
  readonly id: number;
  readonly text: LocalizedText;
  /** The button's callback, usually Undo. Undefined: no button. */
  readonly undo: (() => void) | undefined;
  /** The button's label, if it is not Undo. */
  readonly button?: LocalizedText;
  /** It only names a fault or a repair, so a layout that has its own Undo button does not draw it. */
  readonly isFault?: boolean;
  /** `undo` undoes an entry of the undo stack, as a layout's own Undo button does. */
  readonly isOnUndoStack?: boolean;
  /** 'refused' marks an error. */
  readonly tone: 'done' | 'refused';
}

/** @param hasUndo the layout has its own Undo button. A fault is then only announced to screen readers. */
export function isToastDrawn(toast: Toast | undefined, hasUndo: boolean): boolean {
  return toast !== undefined && !(hasUndo && toast.isFault);
}

export interface Toasts {
  readonly current: Toast | undefined;
  show(toast: Omit<Toast, 'id'>): void;
  /** Removes toast `id` if it is still the current one. */
  dismiss(id: number): void;
  /** Removes the toast of the user's last action, which would contradict the picture of another branch. */
  dismissAction(): void;
}

export type ToastStore = StoreApi<Toasts>;

export function createToasts(): ToastStore {
  let last = 0;
  return createStore<Toasts>()((set, get) => ({
    current: undefined,
    show: (toast) => set({ current: { ...toast, id: ++last } }),
    dismissAction: () => {
      const { current } = get();
      if (current?.tone === 'done' && current.button === undefined) set({ current: undefined });
    },
    dismiss: (id) => {
      if (get().current?.id === id) set({ current: undefined });
    },
  }));
}
