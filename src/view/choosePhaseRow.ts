/**
 * Chooses the operation whose phases are shown: an election that can succeed, or else the repair or the request that the headline
 * speaks of.
 */
import { canBeElected, isActive, modelOf, reachesQuorum } from './availability/index.ts';
import { type ClusterActivity, type Explanation, explain } from './explainHeadline.ts';
import { firstTimer, leaderWithQuorum } from './facts/leader.ts';
import { memoize } from './frame/discreteState.ts';
import type { Frame, MemberFrame } from './frame/frame.ts';
import { type ElectionOperation, type RepairOperation, type RequestOperation, requestOperationOf } from './frame/operations.ts';
import { hasBusyClients } from './frame/workload.ts';
import { currentRepairs } from './phases/currentRepairs.ts';
import { awaitedElectionRow, electionStatusOf, hasPhases, type PhaseRowData, rowOf } from './phases/phaseRow.ts';
import { frontRunner } from './selectors/election.ts';

/** @param exampleCalls see `HeadlineOptions` */
export const phaseRowOf = memoize((frame: Frame, exampleCalls: number): PhaseRowData | undefined => {
  // The opening view stays calm.
  if (
    exampleCalls > 0 &&
    frame.changeList.every((each) => each.type !== 'action' || (each.call ?? Number.POSITIVE_INFINITY) <= exampleCalls)
  )
    return undefined;
  const explanation = explain(frame, { exampleCalls });
  const elections = frame.operations.filter((each) => each.type === 'election');
  const operation =
    openElection(frame, elections) ??
    statedRepair(frame, explanation) ??
    statedRequest(frame, explanation) ??
    statedElection(frame, elections, explanation);
  if (operation !== undefined) return rowOf(frame, operation);
  if (leaderWithQuorum(frame) !== undefined || !frame.members.some((member) => isElectable(frame, member))) return undefined;
  if (firstTimer(frame) === undefined) return undefined;
  const since = Math.max(frame.lastFault?.at ?? 0, ...elections.map(({ starts }) => starts.leader ?? 0));
  const failed = elections.findLast(
    ({ member, begunAt, phase }) => begunAt >= since && phase !== 'leader' && isElectable(frame, frame.members[member - 1]),
  );
  return failed === undefined ? awaitedElectionRow(frame) : rowOf(frame, failed);
});

function isElectable(frame: Frame, member: MemberFrame | undefined): boolean {
  return (
    member !== undefined && isActive(frame, member) && reachesQuorum(frame, member) && canBeElected(modelOf(frame), member) !== 'no'
  );
}

/** Of several campaigns, the one that has come furthest is shown. */
function openElection(frame: Frame, elections: readonly ElectionOperation[]): ElectionOperation | undefined {
  // The voters ignore a pre-candidate while they hear a leader. Thesis §4.2.3.
  const hasLeader = leaderWithQuorum(frame) !== undefined;
  const open = elections.filter((each) => !(hasLeader && each.phase === 'preVote') && electionStatusOf(frame, each) === 'moving');
  const voting = frame.members.filter(({ ordinal }) => open.some(({ member, phase }) => member === ordinal && phase === 'vote'));
  const leading = frontRunner(frame, voting)?.ordinal;
  return open.findLast(({ phase }) => phase === 'leader') ?? open.find(({ member }) => member === leading) ?? open[0];
}

/** The headline speaks of these during and after a repair. A line that comes `before` stays until the follower's log changes. */
export const REPAIR_LINES: Readonly<Partial<Record<ClusterActivity['type'], 'before' | 'anyTime'>>> = {
  conflicts: 'before',
  fallsBehind: 'before',
  fault: 'before',
  follows: 'before',
  writeLost: 'before',
  caughtUp: 'anyTime',
  elected: 'anyTime',
  lostWrite: 'anyTime',
  majorityBack: 'anyTime',
  membership: 'anyTime',
  network: 'anyTime',
  replaces: 'anyTime',
  starting: 'anyTime',
  steppedDown: 'anyTime',
  stopped: 'anyTime',
  writeDiscarded: 'anyTime',
};

/** A repair stays after its end, until the user acts, another election is won, or a later repair begins. */
function statedRepair(frame: Frame, { activity }: Explanation): RepairOperation | undefined {
  if (hasBusyClients(frame) || (activity !== undefined && !(activity.type in REPAIR_LINES))) return undefined;
  const since = Math.max(lastActionAt(frame), ...frame.operations.map(({ starts }) => starts.leader ?? 0));
  const repairs = currentRepairs(frame).flatMap(({ repair, status }) => {
    const isRecent = Math.max(repair.begunAt, ...Object.values(repair.starts)) >= since;
    return status === 'moving' || (isRecent && status !== 'failed') ? repair : [];
  });
  const newestAt = Math.max(...repairs.map(({ begunAt }) => begunAt));
  return repairs.find(({ starts }) => (starts.caughtUp ?? newestAt) >= newestAt);
}

function lastActionAt({ changeList }: Frame): number {
  return changeList.findLast(({ type }) => type === 'action')?.at ?? 0;
}

/** A command that makes several requests has no phases. Among many typed requests, the row would change too often. */
function statedRequest(frame: Frame, { activity }: Explanation): RequestOperation | undefined {
  if (frame.faults.workload === undefined && hasBusyClients(frame)) return undefined;
  const subject = activity?.type === 'result' ? activity.result : activity;
  const request = subject && 'call' in subject ? requestOperationOf(frame.operations, subject.call) : undefined;
  if (request === undefined || !hasPhases(frame, request)) return undefined;
  const { command, partOf, typed } = request.call;
  return (command ?? partOf ?? typed) === undefined ? request : undefined;
}

/** A won election stays while the headline speaks of its winner or of the old leader, until the user acts. */
function statedElection(
  frame: Frame,
  elections: readonly ElectionOperation[],
  { activity }: Explanation,
): ElectionOperation | undefined {
  if (activity !== undefined && activity.type !== 'elected' && activity.type !== 'steppedDown') return undefined;
  const won = elections.find(({ member, phase }) => phase === 'leader' && member === leaderWithQuorum(frame)?.ordinal);
  return (won?.starts.leader ?? -1) >= lastActionAt(frame) ? won : undefined;
}
