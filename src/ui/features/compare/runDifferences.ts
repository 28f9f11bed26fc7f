/** Pure functions that find the visible differences between two runs: when they first diverge, and how they differ now. */
import { type Frame, isCut, isPaused, logEnd, memberState, type Timeline } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';

/** The first time, in µs, at which the runs differ in an action or in a member's role or term. Undefined if they never do. */
export function firstDifference(a: Timeline, b: Timeline): number | undefined {
  const eventMismatch = firstMismatch(a.events, b.events, ({ time }) => time);
  const members = new Set([...a.segments, ...b.segments].map(({ member }) => member));
  const roleMismatches = [...members].map((member) =>
    firstMismatch(roleChangesOf(a, member), roleChangesOf(b, member), ({ from }) => from),
  );
  const first = Math.min(eventMismatch, ...roleMismatches);
  return first === Number.POSITIVE_INFINITY ? undefined : first;
}

/** A member's roles and terms with their start times. End times are omitted because the last one grows as the run advances. */
function roleChangesOf({ segments }: Timeline, member: number) {
  return segments.filter((segment) => segment.member === member).map(({ from, term, role }) => ({ from, term, role }));
}

/** The time of the first item at which the lists differ, or Infinity if they are equal. */
function firstMismatch<T>(a: readonly T[], b: readonly T[], timeOf: (item: T) => number): number {
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    if (JSON.stringify(a[i]) === JSON.stringify(b[i])) continue;
    return Math.min(...[a[i], b[i]].map((item) => (item === undefined ? Number.POSITIVE_INFINITY : timeOf(item))));
  }
  return Number.POSITIVE_INFINITY;
}

type ComparedRun = Pick<Run, 'frame'>;

/** The differences between two frames. */
export interface FrameDifferences {
  /** Names of the members that differ in health, role, term, log or commit index. */
  readonly members: readonly string[];
  /** The frames differ in cut links, walls or link latency. */
  readonly linksDiffer: boolean;
  /** The frames differ in their pending client requests. */
  readonly callsDiffer: boolean;
}

/** Compares the runs' frames at their playheads. */
export function differencesAtPlayhead(left: ComparedRun, right: ComparedRun): FrameDifferences {
  const [a, b] = [left.frame(), right.frame()];
  const fingerprint = (frame: Frame, at: number) => {
    const member = frame.members[at];
    if (member === undefined) return undefined;
    const { health, ordinal, term, commitIndex, log } = member;
    return [memberState(member), health, isPaused(frame, ordinal), term, commitIndex, logEnd(log)].join();
  };
  const longer = a.members.length >= b.members.length ? a : b;
  const members = longer.members.filter((_, i) => fingerprint(a, i) !== fingerprint(b, i)).map(({ name }) => name);
  const differ = (of: (frame: Frame) => unknown) => JSON.stringify(of(a)) !== JSON.stringify(of(b));
  const ordinals = longer.members.map(({ ordinal }) => ordinal);
  return {
    members,
    linksDiffer: differ((frame) => [
      ordinals.flatMap((from) => ordinals.filter((to) => to !== from && isCut(frame, from, to)).map((to) => [from, to])),
      frame.walls.map(({ line }) => line),
      Object.entries(frame.faults.latencies).sort(),
    ]),
    callsDiffer: differ(({ calls }) =>
      calls.filter(({ state }) => state === 'open').map(({ member, kind, key, value }) => [member, kind, key, value]),
    ),
  };
}
