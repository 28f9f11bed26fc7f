/** Periodically computes the current run's result digests for autosave, because a reload may bring a new release of the engine. */
import { ENGINE_ID, type Run, type SavedRun } from '../../workers/index.ts';
import { computeDigests } from './importExport/resultDigests.ts';

export interface StoredDigests {
  readonly engine: string;
  readonly digests: SavedRun['digests'];
}

/** Minimum interval. After a slow computation the wait is `COOLDOWN_FACTOR` times as long as it took. */
const SAMPLE_INTERVAL_MS = 10_000;
const COOLDOWN_FACTOR = 20;
const TIMEOUT_MS = 5_000;

/** Whether the stored run may replay differently now. */
export function isOtherEngine({ engine }: StoredDigests): boolean {
  return engine !== ENGINE_ID;
}

/**
 * @param onSampled gets the new digests
 * @returns a function that samples a run if it has changed and the cooldown is over
 */
export function createDigestSampler(onSampled: (run: Run, stored: StoredDigests) => void): (run: Run) => void {
  let seen: readonly unknown[] = [];
  let cooldownUntil = performance.now() + SAMPLE_INTERVAL_MS;
  return (run) => {
    const { annotations } = run.state();
    const now = [run, run.live(), annotations];
    if (performance.now() < cooldownUntil || now.every((each, i) => each === seen[i])) return;
    seen = now;
    const startMs = performance.now();
    cooldownUntil = Number.POSITIVE_INFINITY;
    void computeDigests(run, { end: run.live(), marks: annotations.marks }, TIMEOUT_MS).then((digests) => {
      if (digests.length > 0) onSampled(run, { engine: ENGINE_ID, digests });
      cooldownUntil = performance.now() + Math.max(SAMPLE_INTERVAL_MS, COOLDOWN_FACTOR * (performance.now() - startMs));
    });
  };
}
