/**
 * Hook that replays two runs to the end of the longer one and puts their shared playhead at the first difference, or a violation.
 */
import { useEffect, useState } from 'react';
import { outcomesOf, type Violation } from '../../../view/index.ts';
import { openSavedRun, type Run } from '../../../workers/index.ts';
import type { ComparedRun } from '../../core/stores/branches.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { firstOutcomeDifference, type OutcomeDifference } from '../../session/comparison/outcomeDifference.ts';
import { type RestoredFact, restoredOutcome } from './restoredOutcome.ts';
import { firstDifference } from './runDifferences.ts';
import { createSyncedPlayback, type SyncedPlayback } from './syncedPlayback.ts';

export interface Comparison {
  readonly playback: SyncedPlayback;
  /** Time of the first difference in µs, or undefined if there is none. */
  readonly firstDifferenceAt: number | undefined;
  /** Only for runs of the same actions. `firstDifferenceAt` is then the time of the first action whose outcome differs. */
  readonly outcomes: OutcomeComparison | undefined;
  /** The second run's facts in place of the first one's violation, if one was given. */
  readonly restored: readonly RestoredFact[];
}

interface OutcomeComparison {
  readonly difference: OutcomeDifference | undefined;
  readonly firstLeaders: readonly number[];
}

function compareOutcomes(leftRun: Run, rightRun: Run): OutcomeComparison {
  const left = outcomesOf(leftRun.recording());
  const right = outcomesOf(rightRun.recording());
  return { difference: firstOutcomeDifference(left, right), firstLeaders: [left.firstLeader, right.firstLeader] };
}

/** A wrong response need not show in the frames, but is a difference. */
function firstVisibleDifference(left: Run, right: Run, violation: Violation | undefined): number | undefined {
  const firstDifferenceAt = firstDifference(left, right);
  return violation === undefined ? firstDifferenceAt : Math.min(firstDifferenceAt ?? violation.time, violation.time);
}

/** Returns the progress (0 to 1) while replaying, then the comparison, or undefined if a run cannot be replayed. */
export function useComparison(
  pair: readonly [ComparedRun, ComparedRun],
  hasSameActions: boolean,
  violation: Violation | undefined,
): Comparison | number | undefined {
  const [comparison, setComparison] = useState<Comparison | number | undefined>(0);
  useEffect(() => {
    const end = Math.max(...pair.map(({ run }) => run.end));
    const runs: Run[] = [];
    let isCancelled = false;
    let running: Run | undefined;
    let stop = () => {};
    const timer = setInterval(() => setComparison(runs.reduce((sum, run) => sum + run.live() / end / 2, 0)), 100);
    void (async () => {
      let restored: readonly RestoredFact[] = [];
      // Replay one at a time: a phone has the resources for only one cluster besides the page's.
      for (const { run, examples } of pair) {
        const next = openSavedRun({ ...run, end, place: { at: end, isPlaying: false } }, examples);
        runs.push(next);
        running = next;
        await whenStarted(next);
        if (violation !== undefined && !isCancelled) {
          await next.verifyReplay();
          // If the historian fails, so does the run, which is reported below.
          if (runs.length === 2) restored = await restoredOutcome(next, violation).catch(() => []);
        }
        if (isCancelled) return;
        // The trace is recorded, so the workers are no longer needed.
        next.dispose();
        running = undefined;
      }
      clearInterval(timer);
      const [left, right] = runs;
      if (left === undefined || right === undefined || runs.some((run) => run.state().phase !== 'ready'))
        return setComparison(undefined);
      const outcomes = hasSameActions ? compareOutcomes(left, right) : undefined;
      const firstDifferenceAt =
        outcomes === undefined ? firstVisibleDifference(left, right, violation) : outcomes.difference?.outcomes[0].at;
      // Either run may have stopped at its row budget.
      const reached = Math.min(left.live(), right.live());
      const playback = createSyncedPlayback([left, right], reached, Math.min(reached, violation?.time ?? firstDifferenceAt ?? end));
      stop = playback.pause;
      setComparison({ playback, firstDifferenceAt, outcomes, restored });
    })();
    return () => {
      isCancelled = true;
      clearInterval(timer);
      stop();
      running?.dispose();
    };
  }, [pair, hasSameActions, violation]);
  return comparison;
}
