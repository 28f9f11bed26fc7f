/**
 * What the user is doing on the stage: cutting a link, or choosing the sides of a partition. For the Cut tool, the stage highlights
 * valid targets and fades the rest; Esc cancels.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Run, WallLine } from '../../../workers/index.ts';
import { type Partitions, partitionsOf } from '../run/seats.ts';

/** 'cut' waits for a link. */
type StageToolMode = 'none' | 'cut';

/** How long the clock and the seats wait for another move, in real time. */
export const CHOOSING_MS = 3_000;

/** A wall that has not been built yet. */
export interface WallPlan {
  readonly line: WallLine;
  /** Directed links that it cuts. */
  readonly links: readonly (readonly [number, number])[];
}

export interface StageToolState {
  readonly mode: StageToolMode;
  /** Every member shows its button for changing sides, and not only on hover or focus. */
  readonly showsMoveButtons: boolean;
  /** During a series of moves, the partitions from before it, which still decide the seats. */
  readonly partitionsBeforeMoves: Partitions | undefined;
  enter(mode: StageToolMode): void;
  leave(): void;
  /**
   * Calls `move` with the run's clock held, and starts or prolongs a series of moves. The series ends early on Play, on a rewind,
   * and when anything else changes the walls.
   */
  continueMoves(run: Run, move: () => void): void;
  /** Ends a series of moves, and hides their buttons. */
  leaveSides(): void;
}

export type StageToolStore = StoreApi<StageToolState>;

export function createStageToolStore(): StageToolStore {
  let series: { readonly run: Run; readonly stopWatching: () => void } | undefined;
  return createStore<StageToolState>()((set, get) => {
    function endSeries(): void {
      if (series === undefined) return;
      const { run, stopWatching } = series;
      series = undefined;
      stopWatching();
      run.holdClock(false);
      set({ partitionsBeforeMoves: undefined });
    }
    const enter = (mode: StageToolMode) => {
      get().leaveSides();
      set({ mode });
    };
    return {
      mode: 'none',
      showsMoveButtons: false,
      partitionsBeforeMoves: undefined,
      enter,
      leave: () => enter('none'),
      continueMoves(run, move) {
        series?.stopWatching();
        set({ showsMoveButtons: true, partitionsBeforeMoves: get().partitionsBeforeMoves ?? partitionsOf(run.drawnFrame()) });
        run.holdClock(true);
        move();
        const wallIds = () => String(run.drawnFrame().walls.map(({ id }) => id));
        const moved = wallIds();
        const timer = setTimeout(endSeries, CHOOSING_MS);
        const unsubscribe = run.subscribe(() => {
          const { isClockHeld, atLive } = run.state();
          if (!isClockHeld || !atLive || wallIds() !== moved) endSeries();
        });
        const stopWatching = () => {
          clearTimeout(timer);
          unsubscribe();
        };
        series = { run, stopWatching };
      },
      leaveSides() {
        endSeries();
        if (get().showsMoveButtons) set({ showsMoveButtons: false });
      },
    };
  });
}
