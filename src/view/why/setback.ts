/**
 * Finds the fault that a successful write or linearizable read got past. The call's events say which of its messages were lost,
 * late or repeated, and the chain of its response's causes says what it waited for.
 */
import { deepEqual } from '../../base/index.ts';
import type { CausalEvent, EventOf } from '../../sim/index.ts';
import type { RequestDelay } from '../facts/requestStory.ts';
import { isBlocked, syncTimeOf } from '../frame/machineSelectors.ts';
import { type ClusterState, clusterStateAt, followsRaft, type StatusReasons, votersOf, type WhyContext } from './clusterState.ts';
import { absenceOf, withSlowDisk } from './obstacles.ts';
import type { ReasonOf, SetbackRecovery } from './reasons.ts';
import { entryOf } from './waitingCall.ts';

/** A request's own chain is shorter. Longer ones lead on to earlier requests. */
const MAX_CHAIN_LENGTH = 60;

type Setback = ReasonOf<'setback'>;

/** A request's way from its arrival to its response. */
interface Course {
  readonly isRead: boolean;
  readonly leader: number;
  readonly response: EventOf<'response'>;
  /** The cluster when the leader took up the request. */
  readonly cluster: ClusterState;
  /** When the leader committed the entry, or had its leadership confirmed. */
  readonly decidedAt: number;
  readonly voters: readonly number[];
  /** The members whose responses the leader had by then. */
  readonly counted: readonly number[];
  /** The call's own events, all events of that time, and those among them that led to the response. */
  readonly own: readonly CausalEvent[];
  readonly all: readonly CausalEvent[];
  readonly chain: readonly CausalEvent[];
}

/** A message that a fault has touched. */
interface Incident {
  readonly fault: Setback['fault'];
  readonly sent: EventOf<'message'>;
}

/** @param own the events of the call */
export function setbackOf(context: WhyContext, own: readonly CausalEvent[], response: EventOf<'response'>): Setback | undefined {
  const course = followsRaft(context) ? courseOf(context, own, response) : undefined;
  if (course === undefined) return undefined;
  const { leader, isRead, cluster, counted, chain } = course;
  const incidents = course.all
    .flatMap((event) => incidentOf(context, course, event) ?? [])
    .map((incident) => ({ ...incident, recovery: recoveryOf(course, incident) }));
  const facts = { type: 'setback', leader, isRead } as const;

  function ofMessages(recovery: SetbackRecovery): Setback | undefined {
    const first = incidents.find((incident) => incident.recovery === recovery);
    if (first === undefined) return undefined;
    const { type } = first.sent.message;
    const isFromLeader = first.sent.from === leader;
    // The request would not have needed this recovery if the same fault had spared the members that it did without.
    const recoveries = recovery === 'caughtUp' ? [recovery] : [recovery, 'didWithout'];
    const alike = incidents.filter(
      (each) => each.fault === first.fault && each.sent.message.type === type && recoveries.includes(each.recovery ?? ''),
    );
    const members = [...new Set(alike.map(({ sent }) => (isFromLeader ? sent.to : sent.from)))].sort();
    return { ...facts, fault: first.fault, members, message: { type, isFromLeader }, recovery };
  }
  function ofMembers(voters: readonly number[], recovery: SetbackRecovery): Setback | undefined {
    const faults = voters.map((voter) => absenceOf(cluster, voter, leader));
    const fault = faults.find(Boolean);
    return fault && { ...facts, fault, members: voters.filter((_, i) => faults[i] === fault), recovery };
  }
  function ofDisks(members: readonly number[], recovery: SetbackRecovery): Setback | undefined {
    const isStalled = members.every((member) => syncTimeOf(cluster.model.frame, member) === Number.POSITIVE_INFINITY);
    return members.length === 0 ? undefined : { ...facts, fault: isStalled ? 'stalledDisk' : 'slowDisk', members, recovery };
  }

  const awaited = counted.filter((voter) => chain.some((event) => event.kind === 'receive' && event.from === voter));
  const others = course.voters.filter((voter) => !counted.includes(voter));
  // What held the request up comes first, then what happened to its own messages, and last what it did without.
  return (
    ofMembers(awaited, 'waited') ??
    ofMessages('resentAfterHeartbeat') ??
    ofMessages('resent') ??
    ofMessages('confirmedLater') ??
    ofMessages('askedAgain') ??
    ofDisks(awaitedDisks(context, course), 'waited') ??
    ofMessages('waited') ??
    ofMessages('caughtUp') ??
    ofMessages('didWithout') ??
    ofMessages('countedOnce') ??
    ofDisks(busyDisks(context, course, others), 'didWithout') ??
    ofMembers(others, 'didWithout')
  );
}

/** The fault that the previous leader had when this election was won, if any. */
export function oldLeaderFaultOf(
  { source }: WhyContext,
  { leader, at }: NonNullable<RequestDelay['election']>,
): ReasonOf<'delay'>['oldLeader'] {
  const cluster = clusterStateAt(source, at);
  const { frame } = cluster.model;
  const old = frame.members[frame.lastLeader - 1];
  if (old === undefined || old.ordinal === leader) return undefined;
  const disk = syncTimeOf(frame, old.ordinal) === Number.POSITIVE_INFINITY ? 'stalledDisk' : 'slowDisk';
  const fault = absenceOf(cluster, old.ordinal, leader) ?? (isBlocked(frame, old) ? disk : undefined);
  return fault && { fault, members: [old.ordinal], leader };
}

/** Undefined unless one leader has both taken up the request and gathered a quorum for it. */
function courseOf({ source, log }: WhyContext, own: readonly CausalEvent[], response: EventOf<'response'>): Course | undefined {
  const entry = entryOf(own);
  const confirmation = own.findLast(({ kind }) => kind === 'readConfirmed');
  const arrival = own.findLast(({ kind }) => kind === 'arrival');
  if (arrival === undefined || (entry ?? confirmation) === undefined) return undefined;
  const causesOf = (event: CausalEvent) => log.chainOf(event, MAX_CHAIN_LENGTH).filter(({ at }) => at >= arrival.at);
  const chain = [confirmation ?? [], response].flat().flatMap(causesOf);
  const all = [...log.between(arrival.at, response.at + 1)];
  const common = { isRead: entry === undefined, response, own, all, chain };
  if (entry !== undefined) {
    const commit = own.find((event) => event.kind === 'commit');
    if (commit?.member !== entry.member || commit.term !== entry.term) return undefined;
    const counted = commit.progress.filter(({ matchIndex }) => matchIndex >= entry.index).map(({ member }) => member);
    const cluster = clusterStateAt(source, entry.at + 1);
    return {
      ...common,
      leader: entry.member,
      cluster,
      decidedAt: commit.at,
      voters: votersOf(commit.config, entry.member),
      counted,
    };
  }
  const decisive = chain.find(isReadConfirmation);
  if (decisive === undefined) return undefined;
  const leader = decisive.to;
  const begunAt = own.find((event) => event.kind === 'message' && event.message.type === 'MsgHeartbeat')?.at ?? decisive.at;
  const cluster = clusterStateAt(source, begunAt + 1);
  const config = cluster.members.get(leader)?.config;
  const responses = all.slice(0, all.findIndex(({ id }) => id === decisive.id) + 1).filter(isReadConfirmation);
  const counted = [...new Set([leader, ...responses.map(({ from }) => from)])];
  return config && { ...common, leader, cluster, decidedAt: decisive.at, voters: votersOf(config, leader), counted };
}

function isReadConfirmation(event: CausalEvent): event is EventOf<'receive'> {
  return event.kind === 'receive' && event.message.type === 'MsgHeartbeatResp' && Boolean(event.message.context);
}

function incidentOf({ source, log }: WhyContext, { cluster }: Course, event: CausalEvent): Incident | undefined {
  if (event.kind === 'message') {
    if (event.isCopy) return { fault: 'duplicated', sent: event };
    const { latency, jitter, uneven } = source.history.run.kernel.scenario;
    const link = `${event.from}>${event.to}`;
    const isLate = event.arrivesAt - event.at > (uneven[link] ?? latency) + jitter;
    return isLate && link in cluster.model.frame.faults.latencies ? { fault: 'slowLink', sent: event } : undefined;
  }
  if (event.kind !== 'loss' && event.kind !== 'messageFault') return undefined;
  const sent = log.get(event.sent);
  if (sent?.kind !== 'message' || sent.isCopy) return undefined;
  if (event.kind === 'loss') return { fault: 'lost', sent };
  return { fault: event.effect === 'held' || event.effect === 'released' ? 'held' : 'delayed', sent };
}

/** Undefined if the incident did not concern the request, or only shows that a member was absent. */
function recoveryOf(course: Course, { fault, sent }: Incident): SetbackRecovery | undefined {
  const { leader, isRead, response, own, chain, counted, decidedAt } = course;
  const { type } = sent.message;
  const peer = sent.from === leader ? sent.to : sent.from;
  if (sent.from !== leader && sent.to !== leader) return undefined;
  if (fault === 'duplicated') return isOwnCopy(course, sent) ? 'countedOnce' : undefined;
  if (chain.some((event) => event.kind === 'receive' && event.flight === sent.flight)) return 'waited';
  if (own.some(({ id }) => id === sent.id)) {
    if (type === 'MsgReadIndex' || type === 'MsgReadIndexResp')
      return own.some((event) => event.kind === 'readIndex' && event.isRetry && event.at > sent.at) ? 'askedAgain' : undefined;
    const isNeeded = counted.includes(peer) || (type === 'MsgApp' && peer === response.member);
    const isReceived = own.some((event) => event.kind === 'receive' && event.flight === sent.flight && event.at <= decidedAt);
    if (isReceived && isNeeded) return undefined;
    if (type === 'MsgApp' && isNeeded) return resendingOf(course, sent);
    if (type === 'MsgProp' || sent.message.reject || sent.at > decidedAt) return undefined;
    if (isNeeded) return 'confirmedLater';
    return course.voters.includes(peer) && absenceOf(course.cluster, peer, leader) === undefined ? 'didWithout' : undefined;
  }
  // The member that was asked must also learn what is committed.
  const learned = chain.find((event) => event.kind === 'commit' && event.member === response.member);
  const isNews = type === 'MsgApp' && sent.to === response.member && (isRead || sent.at >= decidedAt);
  return isNews && learned !== undefined && sent.at < learned.at ? 'caughtUp' : undefined;
}

/** The network makes a copy, so that of a response is no event of the call. */
function isOwnCopy({ own }: Course, { from, to, message }: EventOf<'message'>): boolean {
  return own.some(
    (event) => event.kind === 'message' && event.from === from && event.to === to && deepEqual(event.message, message),
  );
}

/** Undefined unless the follower got the entry from a later message. */
function resendingOf({ own, all }: Course, sent: EventOf<'message'>): SetbackRecovery | undefined {
  const causeIn = (event: CausalEvent | undefined) => all.find(({ id }) => id === event?.cause?.id);
  const receipt = causeIn(own.find((event) => event.kind === 'append' && event.member === sent.to));
  const resent = causeIn(receipt);
  if (resent?.kind !== 'message' || resent.isCopy || resent.at <= sent.at) return undefined;
  let root: CausalEvent | undefined = resent;
  while (root !== undefined && root.kind !== 'timer') root = causeIn(root);
  return root?.timer === 'heartbeat' ? 'resentAfterHeartbeat' : 'resent';
}

/** The members at which the chain went on only when a slow fsync had ended. */
function awaitedDisks({ source }: WhyContext, { all, chain }: Course): number[] {
  const { diskSync } = source.history.run.kernel.scenario;
  const memberOf = (event: CausalEvent) => (event.kind === 'message' ? event.from : 'member' in event && event.member);
  const awaited = all
    .filter((event) => event.kind === 'fsync')
    .filter(({ at, startedAt }) => at - startedAt > diskSync)
    .filter(({ at, member }) => chain.some((event) => event.at === at && memberOf(event) === member));
  return [...new Set(awaited.map(({ member }) => member))].sort();
}

/** The voters that were still in a slow fsync at the decision. It keeps them from confirming a read only if it blocks them. */
function busyDisks({ source }: WhyContext, { isRead, decidedAt }: Course, voters: readonly number[]): number[] {
  const cluster = clusterStateAt(source, decidedAt);
  return voters.filter((voter) => {
    const [disk] = withSlowDisk<StatusReasons>(cluster, [voter], { reasons: [], cause: null }).reasons;
    return disk?.type === 'slowDisk' && (disk.isBlocking || !isRead);
  });
}
