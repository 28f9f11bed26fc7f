/** Pure functions that find the visible differences between two runs: when they first diverge, and how they differ now. */
import { deepEqual } from '../../../base/index.ts';
import {
  createFrameBuilder,
  type Frame,
  formatCallFrame,
  isCut,
  isPaused,
  logEnd,
  logTerm,
  memberState,
  project,
  type Recording,
  recordedRow,
  type Timeline,
} from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';

type RecordedRun = Pick<Run, 'timeline' | 'recording'>;

/**
 * The first time, in µs, at which the runs differ in an action or in what `frameDifferences` compares. Undefined if they never do.
 */
export function firstDifference(left: RecordedRun, right: RecordedRun): number | undefined {
  const a = left.recording();
  const b = right.recording();
  const firstAction = firstActionDifference(left.timeline().events, right.timeline().events);
  const builderA = createFrameBuilder(a);
  const builderB = createFrameBuilder(b);
  const timeAt = (recording: Recording, position: number) =>
    position < recording.count ? recordedRow(recording, position).time : Number.POSITIVE_INFINITY;
  // Equal rows fold into equal frames.
  let equalRows = 0;
  while (equalRows < Math.min(a.count, b.count) && deepEqual(recordedRow(a, equalRows), recordedRow(b, equalRows))) equalRows++;
  for (let time = Math.min(timeAt(a, equalRows), timeAt(b, equalRows)); time < Math.min(firstAction, a.live, b.live);) {
    const { members, linksDiffer, callsDiffer } = frameDifferences(project(builderA, time), project(builderB, time));
    if (members.length > 0 || linksDiffer || callsDiffer) return time;
    time = Math.min(timeAt(a, builderA.fold.position), timeAt(b, builderB.fold.position));
  }
  return firstAction === Number.POSITIVE_INFINITY ? undefined : firstAction;
}

/** Infinity if the actions are equal. The same command may have another id in each run. */
function firstActionDifference(a: Timeline['events'], b: Timeline['events']): number {
  for (let i = 0; i < Math.max(a.length, b.length); i++)
    if (!deepEqual({ ...a[i], call: 0 }, { ...b[i], call: 0 }))
      return Math.min(...[a[i], b[i]].map((event) => event?.time ?? Number.POSITIVE_INFINITY));
  return Number.POSITIVE_INFINITY;
}

/** The differences between two frames. */
export interface FrameDifferences {
  /** Names of the members that differ in health, role, term, log or commit index. */
  readonly members: readonly string[];
  /** The frames differ in cut links, walls or link latency. */
  readonly linksDiffer: boolean;
  /** The frames differ in their pending client requests. */
  readonly callsDiffer: boolean;
}

export function frameDifferences(a: Frame, b: Frame): FrameDifferences {
  const fingerprint = (frame: Frame, at: number) => {
    const member = frame.members[at];
    if (member === undefined) return undefined;
    const { health, ordinal, term, commitIndex, log } = member;
    return [
      memberState(member),
      health,
      isPaused(frame, ordinal),
      term,
      commitIndex,
      logEnd(log),
      logTerm(log, logEnd(log)),
    ].join();
  };
  const longer = a.members.length >= b.members.length ? a : b;
  const members = longer.members.filter((_, i) => fingerprint(a, i) !== fingerprint(b, i)).map(({ name }) => name);
  const differ = (select: (frame: Frame) => unknown) => JSON.stringify(select(a)) !== JSON.stringify(select(b));
  const ordinals = longer.members.map(({ ordinal }) => ordinal);
  return {
    members,
    linksDiffer: differ((frame) => [
      ordinals.flatMap((from) => ordinals.filter((to) => to !== from && isCut(frame, from, to)).map((to) => [from, to])),
      frame.walls.map(({ line }) => line),
      Object.entries(frame.faults.latencies).sort(),
    ]),
    callsDiffer: differ(({ calls }) =>
      calls.filter(({ state }) => state === 'open').map((call) => [call.member, formatCallFrame(call, Number.POSITIVE_INFINITY)]),
    ),
  };
}
