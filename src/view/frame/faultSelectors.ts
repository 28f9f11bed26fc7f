/** Selectors for `Frame.faults`. */
import type { Frame } from './frame.ts';

/** Whether the member's process is suspended. Its `health` is still `up`, because it keeps its role and memory. */
export function isPaused({ faults, members }: Frame, ordinal: number): boolean {
  return faults.paused.includes(ordinal) && members[ordinal - 1]?.health === 'up';
}

/** The larger latency of the two directions, µs. Undefined: neither is slowed. */
export function linkDelayOf(
  { faults: { latencies } }: { readonly faults: Pick<Frame['faults'], 'latencies'> },
  a: number,
  b: number,
): number | undefined {
  const directions = [latencies[`${a}>${b}`], latencies[`${b}>${a}`]].filter((latency) => latency !== undefined);
  return directions.length === 0 ? undefined : Math.max(...directions);
}

/** Negative infinity if there has been none. */
export function lastFaultOrElectionAt({ lastFault, leadershipChangedAt }: Frame): number {
  return Math.max(lastFault?.at ?? Number.NEGATIVE_INFINITY, leadershipChangedAt ?? Number.NEGATIVE_INFINITY);
}
