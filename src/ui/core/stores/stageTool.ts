/** The active stage tool (cut a link). The stage highlights valid targets and fades the rest; Esc cancels. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { WallLine } from '../../../workers/index.ts';

/** 'cut' waits for a link. */
type StageToolMode = 'none' | 'cut';

/** A wall that has not been built yet. */
export interface WallPlan {
  readonly line: WallLine;
  /** Directed links that it cuts. */
  readonly links: readonly (readonly [number, number])[];
}

export interface StageToolState {
  readonly mode: StageToolMode;
  enter(mode: StageToolMode): void;
  leave(): void;
}

export type StageToolStore = StoreApi<StageToolState>;

export function createStageToolStore(): StageToolStore {
  return createStore<StageToolState>()((set) => ({
    mode: 'none',
    enter: (mode) => set({ mode }),
    leave: () => set({ mode: 'none' }),
  }));
}
