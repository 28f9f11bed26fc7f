/** Finds where a client's request waits, and what keeps it there. */
import { memberName } from '../../base/index.ts';
import type { CausalEvent, EventLog, EventOf, MemberRaftState } from '../../sim/index.ts';
import { deliveryOf, requestStateOf } from '../facts/requestState.ts';
import { type ClusterState, type StatusReasons, termAt } from './clusterState.ts';
import { firstCommit, superseded, uncommittedStatus } from './entry.ts';
import { reasonOf } from './eventReasons.ts';
import { inactivity, missingQuorum, requestFaults, unreachableLeader, withNoElection, withSlowDisk } from './obstacles.ts';
import type { Reason } from './reasons.ts';

/** These reasons for waiting may be due to the lack of a leader. */
const LEADERLESS: readonly Reason['type'][] = ['noQuorum', 'leaderUnreachable', 'noLeaderForEntry', 'notResent'];

export function lostWrite(cluster: ClusterState, entry: EventOf<'append'>): Reason | undefined {
  const reason = superseded(cluster, entry);
  return reason && { ...reason, isOfCall: true };
}

/** The leader's append of a write, in the call's latest attempt. Undefined if that attempt only renews the client's token. */
export function entryOf(events: readonly CausalEvent[]): EventOf<'append'> | undefined {
  const [begin] = events;
  const request = events.findLast((event) => event.kind === 'request');
  const asked = begin && 'action' in begin && begin.action.type === 'call' ? begin.action.request : undefined;
  if (request === undefined || request.request.type !== asked?.type) return undefined;
  return events.filter((event) => event.kind === 'append').findLast(({ isLeader, at }) => isLeader && at >= request.at);
}

/** @param events those of the call, before the cluster's time */
export function waitingStatus(log: EventLog, cluster: ClusterState, call: number, events: readonly CausalEvent[]): StatusReasons {
  const status = pendingStep(log, cluster, call, events);
  const last = events.findLast(({ kind }) => ['request', 'arrival', 'response', 'failure'].includes(kind));
  if (last?.kind !== 'arrival' || status.reasons.some(({ type }) => type === 'watching' || type === 'paused')) return status;
  const lacksLeader = status.reasons.some((reason) =>
    reason.type === 'waits' ? ['noLeader', 'notReady'].includes(reason.state.type) : LEADERLESS.includes(reason.type),
  );
  const reasons = lacksLeader ? withNoElection(cluster, status.reasons) : status.reasons;
  return withSlowDisk(cluster, [last.member, cluster.members.get(last.member)?.lead ?? 0], { ...status, reasons });
}

/** `requestStateOf` says where an arrived request waits, as it does for the headline. The events give the causes. */
function pendingStep(log: EventLog, cluster: ClusterState, call: number, events: readonly CausalEvent[]): StatusReasons {
  const attempt = events.slice(
    Math.max(
      0,
      events.findLastIndex(({ kind }) => kind === 'request'),
    ),
  );
  const [request] = attempt;
  if (request?.kind !== 'request') return { reasons: [{ type: 'reconnecting' }], cause: events.at(-1) ?? null };
  const { member } = request;
  const find = (...kinds: CausalEvent['kind'][]) => attempt.findLast(({ kind }) => kinds.includes(kind));
  const arrival = find('arrival');
  const response = find('response');
  const failure = find('failure', 'requestLoss');
  if (failure !== undefined) return { reasons: [reasonOf(log, failure), { type: 'reconnecting' }], cause: failure };
  const isWatch = request.request.type === 'watch';
  if (response !== undefined && !isWatch) return { reasons: [reasonOf(log, response)], cause: response.cause };
  const inactive = inactivity(cluster, member);
  const state = cluster.members.get(member);
  const server = cluster.run.hosts.get(member)?.member;
  if (inactive !== undefined || state === undefined || server === undefined)
    return { reasons: inactive?.reasons ?? [], cause: inactive?.cause ?? request };
  if (server.calls.watches.has(call)) return { reasons: [{ type: 'watching', member }], cause: arrival ?? request };
  if (arrival === undefined) return { reasons: [reasonOf(log, request)], cause: request.cause };

  const orObstacle = (reason: Reason, obstacle: StatusReasons | undefined, cause: CausalEvent = arrival): StatusReasons => ({
    reasons: [reason, ...(obstacle?.reasons ?? [])],
    cause: obstacle?.cause ?? cause,
  });
  const { frame } = cluster.model;
  const open = frame.calls.find(({ id }) => id === call);
  const waits = open && requestStateOf(frame, open);
  const entry = entryOf(events);
  const proposal = attempt.findLast((event) => event.kind === 'proposal');
  const history = entry === undefined ? [] : log.eventsOfEntry(entry.term, entry.index, cluster.time, entry);
  const writePhase = entry ? 'appended' : proposal && 'forwarded';
  // The frame has no calls of the workload, and no state for a request that bypasses Raft.
  const ofWrite = open === undefined && !firstCommit(history) ? writePhase : undefined;
  const reason: Reason = { type: 'waits', state: waits ?? { type: 'noLeader', member: memberName(member) } };
  if (waits?.type === 'committed' || waits?.type === 'readApply') {
    const cause = firstCommit(history) ?? find('readConfirmed');
    if (state.commit >= waits.index) return orObstacle(reason, undefined, cause);
    const obstacle = leaderObstacle(cluster, state) ?? requestFaults(cluster, 'MsgApp', state.lead, [member]);
    return orObstacle(reason, orObstacle({ type: 'awaitsCommitIndex', member, commit: state.commit }, obstacle, cause));
  }
  switch (waits?.type ?? ofWrite ?? (state.lead === 0 && 'noLeader')) {
    case 'notReady':
    case 'raisesAlarm':
    case 'readBlocked':
      return orObstacle(reason, missingQuorum(cluster, state));
    case 'noLeader':
      return orObstacle(reason, missingQuorum(cluster, state), log.lastRoleChange(member, cluster.time, 'any'));
    case 'proposed':
    case 'forwarded':
      if (proposal === undefined) break;
      return forwardStatus(log, cluster, proposal, attempt);
    case 'lost':
    case 'appended':
    case 'uncommitted': {
      if (entry === undefined) break;
      const { reasons, cause } = uncommittedStatus(log, cluster, entry, history);
      const lost = lostWrite(cluster, entry);
      return { reasons: lost ? [lost] : waits?.type === 'lost' ? [reason, ...reasons] : reasons, cause };
    }
    case 'readIndex':
      return orObstacle(...unconfirmedRead(cluster, state, reason), find('readIndex'));
  }
  return orObstacle({ type: 'inProgress', member }, leaderObstacle(cluster, state));
}

function unconfirmedRead(
  cluster: ClusterState,
  state: MemberRaftState,
  waits: Reason,
): readonly [Reason, StatusReasons | undefined] {
  const { member, lead } = state;
  const leader = cluster.members.get(lead);
  const isPostponed = leader?.role === 'StateLeader' && termAt(cluster, lead, leader.commit) !== leader.term;
  return [
    isPostponed ? { type: 'readPostponed', leader: lead, term: leader.term } : waits,
    leaderObstacle(cluster, state, isPostponed ? 'MsgApp' : 'MsgHeartbeat') ??
      requestFaults(cluster, 'MsgReadIndex', member, [lead]),
  ];
}

/** Why the member's leader cannot serve it; undefined if it can. */
function leaderObstacle(
  cluster: ClusterState,
  state: MemberRaftState,
  request?: 'MsgApp' | 'MsgHeartbeat',
): StatusReasons | undefined {
  if (state.lead === 0) return missingQuorum(cluster, state);
  const leader = cluster.members.get(state.lead);
  return unreachableLeader(cluster, state.member, state.lead) ?? (leader && missingQuorum(cluster, leader, request));
}

/** A write that was handed to Raft, and that no leader has appended. */
function forwardStatus(
  log: EventLog,
  cluster: ClusterState,
  proposal: EventOf<'proposal'>,
  events: readonly CausalEvent[],
): StatusReasons {
  const { member } = proposal;
  const forward = events.filter((event) => event.kind === 'message').findLast(({ message }) => message.type === 'MsgProp');
  if (forward === undefined) return { reasons: [reasonOf(log, proposal)], cause: proposal.cause };
  const { loss, receive, faults = [] } = log.flightOf(forward.flight, forward.at) ?? {};
  const isDropped = receive?.kind === 'receive' && receive.check.type !== 'forwarded';
  const dropEvent = loss ?? (isDropped ? receive : undefined);
  if (dropEvent !== undefined && dropEvent.at < cluster.time)
    return { reasons: [reasonOf(log, dropEvent), { type: 'notResent', member }], cause: dropEvent };
  const fault = faults.findLast(({ at }) => at < cluster.time);
  if (fault?.effect === 'held') return { reasons: [reasonOf(log, fault)], cause: fault.cause };
  const inactive = inactivity(cluster, forward.to);
  const status = deliveryOf(cluster.model.frame, forward);
  const forwarding: Reason = {
    type: 'waits',
    state: { type: 'forwarded', member: memberName(forward.from), to: memberName(forward.to), status },
  };
  return { reasons: [forwarding, ...(inactive?.reasons ?? [])], cause: inactive?.cause ?? forward };
}
