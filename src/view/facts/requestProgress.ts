/** Decides what an open request waits for, and whether it is stuck. The headline, Now and the phases show this. */
import {
  type Claim,
  canServe,
  claimCatchUp,
  claimConfirmation,
  claimNoCommit,
  delivers,
  exchanges,
  guarantees,
  hears,
  isActive,
  type Model,
  modelOf,
  type Prospect,
  prospectOfEntry,
  reaches,
  reachesQuorum,
  servesImmediately,
} from '../availability/index.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import type { RequestState } from '../frame/callPhase.ts';
import { hasPassed } from '../frame/discreteState.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { CallFrame, Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { type CommandPhase, type RequestOperation, requestOperationOf } from '../frame/operations.ts';
import type { VoterCount } from '../frame/quorum.ts';
import { typedCommandOf } from '../frame/typedCommand.ts';
import { explainCommitDelay, explainObstacle, explainSyncing, type FaultReason } from './blockingFaults.ts';
import { fateOfCall, holds } from './fate.ts';
import { activeLeaders, oldClusterLeader, soleLeaderWithQuorum } from './leader.ts';
import { pendingWriteOutcomeOf, requestStateOf } from './requestState.ts';
import { type MemberShortage, memberShortageOf } from './shortage.ts';
import { ackTallyOf } from './tallies.ts';

/** The step that a request is in, or what holds it up. Members are identified by name. */
export type RequestWait =
  | FaultReason
  | { readonly type: 'sent' | 'responded' | 'applied' | 'readAsked' | 'readConfirmed'; readonly member: string }
  /** The request waits in this state. */
  | { readonly type: 'request'; readonly state: RequestState }
  /** The leader counts the acknowledgements of the request's entry, or of its own first entry. */
  | ({ readonly type: 'firstEntry' | 'counting'; readonly leader: string } & VoterCount)
  | ({ readonly type: 'hearsNoQuorum'; readonly leader: string; readonly sinceQuorumContact: number } & MemberShortage)
  | { readonly type: 'readChecks'; readonly leader: string; readonly claims: readonly Claim[] }
  /**
   * The entry is committed. `claims`: the reachable members that do not know yet learn of it. `endpoint`: the member that will
   * respond; undefined if it has stopped. `cannotHearLeader`: it has not learned of the commit and cannot hear the leader.
   */
  | {
      readonly type: 'onMajority';
      readonly endpoint: string | undefined;
      readonly cannotHearLeader: boolean;
      readonly index: number;
      readonly claims: readonly Claim[];
    };

/** `completes` is `uncertain` while a fault or an election holds the request up. */
export interface RequestProgress extends Prospect {
  readonly phase: CommandPhase;
  readonly wait: RequestWait | undefined;
  /** The request makes no progress in its phase. */
  readonly isStuck?: boolean;
  /** Its entry is doomed, and its client still waits. */
  readonly isLost?: boolean;
}

/** These commands make several requests, whose normal progress says nothing about the command. */
const COMPOSITE_COMMAND = /^(?:endpoint|defrag|move-leader)/;

/** With `isWithheld`, it predicts nothing about the request's entry. */
export function requestProgressOf(frame: Frame, call: CallFrame, isWithheld = false): RequestProgress {
  const model = modelOf(frame);
  const endpoint = frame.members[call.member - 1];
  // The leader of a forced new cluster has no part in a request to the old one.
  const leaders = endpoint?.former === undefined ? activeLeaders(frame) : [];
  const leader = leaders.find(({ term }) => term === call.term) ?? leaders[0];
  const operation = requestOperationOf(frame.operations, call.id);
  const phase = call.answer === undefined ? (operation?.phase ?? 'asked') : 'answered';
  const state = requestStateOf(frame, call, isWithheld);
  const { wait, isIdle = false } = waitOf(frame, call, state, operation, leader);
  const mayPredict = !isIdle && leader !== undefined && !isWithheld;
  const isReplicated = mayPredict && phase === 'replicating';
  const isOnItsWay = mayPredict && phase === 'asked' && operation?.type === 'write' && endpoint !== undefined;
  const expected = isOnItsWay ? prospectAtCutOffLeader(frame, endpoint, leader) : undefined;
  const entry = isReplicated ? prospectOfEntry(model, leader, call.index) : expected;
  const command = typedCommandOf(frame, call);
  const isRead = call.kind === 'get' || operation?.type === 'read';
  const isHeldUp =
    call.answer === undefined &&
    (soleLeaderWithQuorum(frame) === undefined || isIdle || activeFaultsOf(frame).length > 0) &&
    // A renewal and a TTL go to the leader without Raft, and so have no state.
    (state !== undefined || (command.startsWith('lease') && hasPassed(frame, call.arrivesAt + 1))) &&
    !(endpoint !== undefined && servesImmediately(model, endpoint, isRead ? 'read' : 'write')) &&
    (endpoint !== undefined || hasPassed(frame, call.begunAt + 1));
  const isInDoubt = isHeldUp || isStranded(wait) || (isIdle && pendingWriteOutcomeOf(frame, call) === 'lost');
  const prospect: Prospect =
    entry?.completes === 'no' ? entry : { completes: isInDoubt ? 'uncertain' : 'yes', claims: entry?.claims ?? [] };
  const isRoutine = wait !== undefined && !isIdle && isRoutineStep(wait);
  return {
    phase,
    wait: isRoutine && COMPOSITE_COMMAND.test(command) ? undefined : wait,
    isStuck: isRoutine ? isReplicated && prospect.completes === 'no' : prospect.completes !== 'yes',
    isLost: state?.type === 'lost',
    ...prospect,
  };
}

/** Whether a request passes through this step without a fault. */
function isRoutineStep(wait: RequestWait): boolean {
  if (wait.type === 'request')
    return wait.state.type === 'forwarded' ? wait.state.status === 'inFlight' : wait.state.type === 'raisesAlarm';
  if (wait.type === 'onMajority') return wait.endpoint !== undefined && !wait.cannotHearLeader;
  return wait.type !== 'faults' && wait.type !== 'waitsForSync' && wait.type !== 'hearsNoQuorum';
}

/** Whether this request cannot advance, even if its member would serve a new one. */
function isStranded(wait: RequestWait | undefined): boolean {
  if (wait?.type === 'onMajority') return wait.cannotHearLeader;
  return wait?.type === 'request' && wait.state.type === 'forwarded' && ['held', 'paused'].includes(wait.state.status);
}

/** A write on its way to a cut-off leader has the prospect that it will have there, so that the news is announced once. */
function prospectAtCutOffLeader(frame: Frame, endpoint: MemberFrame, leader: MemberFrame): Prospect | undefined {
  if (activeLeaders(frame).length > 1 || oldClusterLeader(frame) !== undefined || reachesQuorum(frame, leader)) return undefined;
  const claims =
    endpoint.leader === leader.ordinal && reaches(frame, endpoint, leader) ? claimNoCommit(modelOf(frame), [leader]) : [];
  return claims.length > 0 ? { completes: 'no', claims } : undefined;
}

interface Waiting {
  readonly wait?: RequestWait | undefined;
  /** No leader is working on the request. */
  readonly isIdle?: true;
}

/** The answer is always about this request, because not every request needs what the cluster lacks. */
function waitOf(
  frame: Frame,
  call: CallFrame,
  state: RequestState | undefined,
  operation: RequestOperation | undefined,
  leader: MemberFrame | undefined,
): Waiting {
  const endpoint = frame.members[call.member - 1];
  const member = endpoint?.name ?? '';
  if (call.answer !== undefined) {
    // A leader commits and responds in one instant, which is explained by the commit.
    if (operation?.phase === 'answered' && hasPassed(frame, (operation.starts.committed ?? 0) + 1))
      return { wait: { type: 'applied', member } };
    const isCommitted = fateOfCall(frame, call) === 'committed';
    return { wait: isCommitted && leader ? waitAfterCommit(frame, leader, call) : { type: 'responded', member } };
  }
  if (endpoint !== undefined && !hasPassed(frame, call.arrivesAt)) return { wait: { type: 'sent', member } };
  if (leader === undefined)
    return { isIdle: true, wait: state && (explainSyncing(frame, [endpoint]) ?? { type: 'request', state }) };
  return waitOfEntry(frame, call, leader) ?? waitWithoutEntry(frame, state, operation, endpoint, leader);
}

/** Undefined unless the leader has the request's entry. */
function waitOfEntry(frame: Frame, call: CallFrame, leader: MemberFrame): Waiting | undefined {
  const endpoint = frame.members[call.member - 1];
  if (fateOfCall(frame, call) === 'committed' && call.index <= leader.commitIndex) {
    const mayLearn = (model: Model) =>
      endpoint === undefined || endpoint.commitIndex >= call.index || delivers(model, 'MsgApp', leader, endpoint) !== 'no';
    const delay = explainSyncing(frame, [endpoint, leader]) ?? explainObstacle(frame, mayLearn);
    return { wait: delay ?? waitAfterCommit(frame, leader, call) };
  }
  if (call.index === 0 || !holds(leader, call)) return undefined;
  // An entry of an earlier term commits with the leader's no-op, not by counting its own replicas. Raft §5.4.2.
  if (call.term < leader.term) return { isIdle: true, wait: waitForFirstEntry(frame, leader) };
  const shortage = reachesQuorum(frame, leader) ? undefined : memberShortageOf(frame, leader);
  const tooFew = shortage && ({ type: 'hearsNoQuorum', leader: leader.name, ...shortage, sinceQuorumContact: 0 } as const);
  const counting = { type: 'counting', leader: leader.name, ...ackTallyOf(frame, leader, call.index).limiting } as const;
  return { wait: explainCommitDelay(frame, leader, call.index) ?? tooFew ?? counting };
}

/** The leader works on a request without an entry if it is about to get it, commits its alarm, or confirms a read. */
function waitWithoutEntry(
  frame: Frame,
  state: RequestState | undefined,
  operation: RequestOperation | undefined,
  endpoint: MemberFrame | undefined,
  leader: MemberFrame,
): Waiting {
  if (state === undefined) return { isIdle: true };
  const model = modelOf(frame);
  const wait = { type: 'request', state } as const;
  if (state.type === 'forwarded' && state.status === 'inFlight' && state.to === leader.name) return { wait };
  if (endpoint === undefined) return { isIdle: true, wait };
  if (state.type === 'raisesAlarm' && servesImmediately(model, endpoint, 'read')) return { wait };
  if (state.type !== 'readIndex') return { isIdle: true, wait };
  const isAsked = state.leader === leader.name && exchanges(model, 'MsgReadIndex', endpoint, leader) === 'yes';
  const claims = isAsked ? claimConfirmation(model, leader) : [];
  if (claims.length === 0) return { wait: explainObstacle(frame, (each) => canServe(each, endpoint, 'read') !== 'no') ?? wait };
  if (operation?.phase === 'asked') return { wait: { type: 'readAsked', member: endpoint.name } };
  if (operation?.phase === 'reading') return { wait: { type: 'readConfirmed', member: endpoint.name } };
  return { wait: { type: 'readChecks', leader: leader.name, claims } };
}

function waitAfterCommit(frame: Frame, leader: MemberFrame, { index, member: ordinal }: CallFrame): RequestWait {
  const endpoint = frame.members[ordinal - 1];
  const unaware = frame.members.filter((member) => member.commitIndex < index && reaches(frame, leader, member));
  const claims = unaware.flatMap((member) => claimCatchUp(modelOf(frame), leader, member));
  return {
    type: 'onMajority',
    endpoint: endpoint !== undefined && isActive(frame, endpoint) ? endpoint.name : undefined,
    cannotHearLeader: endpoint !== undefined && endpoint.commitIndex < index && !hears(frame, endpoint, leader),
    index,
    claims: claims.length === unaware.length ? claims : [],
  };
}

/** A leader commits no entry of an older term until one of its own term is committed. Raft §5.4.2. */
export function waitForFirstEntry(frame: Frame, leader: MemberFrame): RequestWait | undefined {
  const last = logEnd(leader.log);
  if (leader.commitIndex >= last || logTerm(leader.log, leader.commitIndex) === leader.term) return undefined;
  let noOp = last;
  while (logTerm(leader.log, noOp - 1) === leader.term) noOp--;
  // A leader that has kept its role in a later term has no such entry.
  if (!guarantees({ frame }, 'stepDown') && entryText(frame.texts, leader.term, noOp)?.kind !== 'noop') return undefined;
  const { limiting } = ackTallyOf(frame, leader, noOp);
  return explainCommitDelay(frame, leader, noOp) ?? { type: 'firstEntry', leader: leader.name, ...limiting };
}
