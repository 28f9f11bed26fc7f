/** Tells code that measures text when the page's fonts have arrived. */
import { createStore, type StoreApi } from 'zustand/vanilla';

interface FontState {
  /** Whether each web font has loaded or failed. The widths of texts do not change afterwards. */
  readonly isSettled: boolean;
}

export const fontStore: StoreApi<FontState> = createStore<FontState>(() => ({ isSettled: false }));
