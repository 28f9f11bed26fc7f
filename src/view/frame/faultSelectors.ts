/** Selectors for `Frame.faults`. */
import type { Frame } from './frame.ts';

/** Whether the member's process is suspended. Its `health` is still `up`, because it keeps its role and memory. */
export function isPaused({ faults, members }: Frame, ordinal: number): boolean {
  return faults.paused.includes(ordinal) && members[ordinal - 1]?.health === 'up';
}

/** The frame with `health: 'paused'`, for selectors that treat paused members like crashed ones: neither receive nor send. */
export function withPausedHealth(frame: Frame): Frame {
  if (frame.faults.paused.length === 0) return frame;
  const members = frame.members.map((member) =>
    isPaused(frame, member.ordinal) ? { ...member, health: 'paused' as const } : member,
  );
  return { ...frame, members };
}

/** The frame in which the members of a cluster that was replaced count as stopped, since they take no part in the new one. */
export function withFormerStopped(frame: Frame): Frame {
  if (frame.newCluster === undefined) return frame;
  const members = frame.members.map((member) =>
    member.former === undefined ? member : { ...member, health: 'stopped' as const, role: 'follower' as const },
  );
  return { ...frame, members };
}

/** The larger latency of the two directions, µs. Undefined: neither is slowed. */
export function linkDelayOf({ faults: { latencies } }: Frame, a: number, b: number): number | undefined {
  const directions = [latencies[`${a}>${b}`], latencies[`${b}>${a}`]].filter((latency) => latency !== undefined);
  return directions.length === 0 ? undefined : Math.max(...directions);
}
