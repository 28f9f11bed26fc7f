/** The active stage tool (cut a link, draw a partition). The stage highlights valid targets and fades the rest; Esc cancels. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { WallLine } from '../../../workers/index.ts';

/** 'cut' waits for a link. 'split' waits for a line, or for a second press of the button, which takes the suggested wall. */
type StageToolMode = 'none' | 'cut' | 'split';

/** A wall that has not been built yet. */
export interface WallPlan {
  readonly line: WallLine;
  /** Directed links that it cuts. */
  readonly links: readonly (readonly [number, number])[];
}

export interface StageToolState {
  readonly mode: StageToolMode;
  /** Returns a wall that puts the leader in a minority. Undefined while no stage is mounted. */
  readonly suggestWall: (() => WallPlan | undefined) | undefined;
  enter(mode: StageToolMode): void;
  leave(): void;
  /** Called by the stage, because only it knows the members' positions. */
  setSuggestWall(suggestWall: (() => WallPlan | undefined) | undefined): void;
}

export type StageToolStore = StoreApi<StageToolState>;

export function createStageToolStore(): StageToolStore {
  return createStore<StageToolState>()((set) => ({
    mode: 'none',
    suggestWall: undefined,
    enter: (mode) => set({ mode }),
    leave: () => set({ mode: 'none' }),
    setSuggestWall: (suggestWall) => set({ suggestWall }),
  }));
}
