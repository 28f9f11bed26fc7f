/** Explains the progress of the user's open command, and of a new leader's no-op entry. */

import { chunkAt } from '../../base/index.ts';
import {
  activeLeaders,
  canServe,
  claimCatchUp,
  claimConfirmation,
  countVoters,
  delivers,
  exchanges,
  guarantees,
  hears,
  isActive,
  isCounted,
  type Model,
  memberShortageOf,
  modelOf,
  ownConfig,
  prospectOfEntry,
  reaches,
  reachesQuorum,
  servesImmediately,
} from '../availability/index.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import { hasPassed } from '../frame/discreteState.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { CallFrame, Frame, MemberFrame } from '../frame/frame.ts';
import { isAutomaticCall } from '../frame/keepAlives.ts';
import { observedElection } from '../frame/lockContenders.ts';
import { type RequestOperation, requestOperationOf } from '../frame/operations.ts';
import { resultOf, typedCommandOf } from '../results/index.ts';
import { callFateOf } from '../selectors/entryFate.ts';
import { pendingWriteOutcomeOf, requestStateOf } from '../selectors/requestState.ts';
import type { Finding, Rationale } from './explanation.ts';
import { explainCommitDelay, explainObstacle } from './faults.ts';
import { explainSyncing } from './machines.ts';
import { explainTransfer } from './members.ts';
import { isAboutPhase } from './phaseReasons.ts';
import type { Situation } from './situation.ts';

/** These commands make several requests, whose normal progress says nothing about the command. */
const COMPOSITE_COMMAND = /^(?:endpoint|defrag|move-leader)/;

/** Explains the open request of the command that began with the call `first`, unless it waits for other clients by design. */
export function explainCommand(first: number, situation: Situation): Finding | undefined {
  const { frame, isWithheld } = situation;
  const { log, byCall } = frame.callIndex;
  const ended = byCall.get(first)?.result;
  const client = (log.open.get(first) ?? ended)?.client;
  const call = frame.calls.findLast((each) => each.id >= first && each.client === client && isAwaited(frame, each));
  if (call === undefined) {
    // The command may be between two of its requests, as `lock` is after its lease is granted.
    const isLatest = frame.calls.findLast((each) => each.client === client)?.id === first;
    if (resultOf(frame, first)?.type === 'running') return inProgress(ended?.typed ?? '', first);
    const command = ended?.type === 'leaseGranted' && isLatest && ended.command;
    return command ? inProgress(command.split(' ')[0] ?? '', first) : undefined;
  }
  if (call.changes === 'leader')
    return { ...inProgress('move-leader', call.id), why: situation.leader && explainTransfer(frame, situation.leader) };
  const model = modelOf(frame);
  const endpoint = frame.members[call.member - 1];
  // The leader of a forced new cluster has no part in a request to the old one.
  const leaders = endpoint?.former === undefined ? activeLeaders(frame) : [];
  const leader = leaders.find(({ term }) => term === call.term) ?? leaders[0];
  const operation = requestOperationOf(frame.operations, call.id);
  const phase = call.answer === undefined ? (operation?.phase ?? 'asked') : 'answered';
  const { why, waits = false } = progressOf(situation, call, operation, leader);
  const isReplicated = phase === 'replicating' && !waits && leader !== undefined && !isWithheld;
  // A write on its way to a cut-off leader gets the large line that it will have there, so that the news is announced once.
  const { leaderStatus: status } = situation.leadership;
  const isOnItsWay = phase === 'asked' && !waits && operation?.type === 'write' && status.type === 'cutOffLeader';
  const claims =
    isOnItsWay && leader && endpoint?.leader === leader.ordinal && reaches(frame, endpoint, leader) ? status.claims : [];
  const expected = claims.length > 0 ? ({ completes: 'no', claims } as const) : undefined;
  const entry = isReplicated ? prospectOfEntry(model, leader, call.index) : expected;
  const command = typedCommandOf(frame, call);
  const isComposite = COMPOSITE_COMMAND.test(command);
  const isHeldUp =
    call.answer === undefined &&
    (situation.leader === undefined || (!isComposite && (waits || activeFaultsOf(frame).length > 0))) &&
    // A renewal and a TTL go to the leader without Raft, and so have no state.
    (requestStateOf(frame, call) !== undefined || (command.startsWith('lease') && hasPassed(frame, call.arrivesAt + 1))) &&
    !(endpoint !== undefined && servesImmediately(model, endpoint, call.kind === 'get' ? 'read' : 'write')) &&
    (endpoint !== undefined || hasPassed(frame, call.begunAt + 1));
  const isLost = waits && pendingWriteOutcomeOf(frame, call) === 'lost';
  const prospect =
    entry?.completes === 'no'
      ? entry
      : ({ completes: isHeldUp || isLost ? 'uncertain' : 'yes', claims: entry?.claims ?? [] } as const);
  const isRoutine = why !== undefined && !waits && isAboutPhase(why);
  return {
    activity: {
      type: 'command',
      command,
      call: call.id,
      phase,
      isStuck: isRoutine ? isReplicated && prospect.completes === 'no' : prospect.completes !== 'yes',
      isLost: !isWithheld && requestStateOf(frame, call)?.type === 'lost',
      ...prospect,
    },
    why: (isRoutine && isComposite ? undefined : why) ?? { type: 'none' },
  };
}

function inProgress(command: string, call: number): Finding {
  return { activity: { type: 'command', command, call, phase: 'asked', completes: 'yes', claims: [] }, why: { type: 'none' } };
}

function isAwaited(frame: Frame, call: CallFrame): boolean {
  const { state, watch, partOf, command, isBackground } = call;
  if (state !== 'open' || watch !== undefined || isBackground || observedElection(command) !== undefined) return false;
  return partOf === undefined ? !isAutomaticCall(frame, call) : partOf.step === 'enqueue' || partOf.step === 'release';
}

/**
 * The reason is always about this request, because not every request needs what the cluster lacks.
 * With `waits`, no leader is working on the request.
 */
function progressOf(
  { frame, isWithheld }: Situation,
  call: CallFrame,
  operation: RequestOperation | undefined,
  leader: MemberFrame | undefined,
): { readonly why?: Rationale | undefined; readonly waits?: true } {
  const endpoint = frame.members[call.member - 1];
  const isCommitted = call.index > 0 && callFateOf(frame, call) === 'committed';
  const member = endpoint?.name ?? '';
  if (call.answer !== undefined) {
    // A leader commits and responds in one instant, which is explained by the commit.
    if (operation?.phase === 'answered' && hasPassed(frame, (operation.starts.committed ?? 0) + 1))
      return { why: { type: 'applied', member } };
    return { why: isCommitted && leader ? explainCommitted(frame, leader, call) : { type: 'responded', member } };
  }
  if (endpoint !== undefined && !hasPassed(frame, call.arrivesAt)) return { why: { type: 'sent', member } };
  const state = requestStateOf(frame, call, isWithheld);
  if (leader === undefined) return { waits: true, why: state && (explainSyncing(frame, [endpoint]) ?? { type: 'request', state }) };
  if (isCommitted && call.index <= leader.commitIndex) {
    const mayLearn = (model: Model) =>
      endpoint === undefined || endpoint.commitIndex >= call.index || delivers(model, 'MsgApp', leader, endpoint) !== 'no';
    const delay = explainSyncing(frame, [endpoint, leader]) ?? explainObstacle(frame, mayLearn);
    return { why: delay ?? explainCommitted(frame, leader, call) };
  }
  if (call.index > 0 && chunkAt(leader.log, call.index) === call.term) {
    // An entry of an earlier term commits with the leader's no-op, not by counting its own replicas. Raft §5.4.2.
    if (call.term < leader.term) return { waits: true, why: explainFirstEntry(frame, leader) };
    const shortage = reachesQuorum(frame, leader) ? undefined : memberShortageOf(frame, leader);
    const tooFew = shortage && ({ type: 'hearsNoQuorum', leader: leader.name, ...shortage, sinceQuorumContact: 0 } as const);
    return {
      why: explainCommitDelay(frame, leader, call.index) ?? tooFew ?? { type: 'counting', ...acksOf(frame, leader, call.index) },
    };
  }
  if (state === undefined) return { waits: true };
  if (state.type === 'forwarded' && state.status === 'inFlight' && state.to === leader.name)
    return { why: { type: 'request', state } };
  if (state.type !== 'readIndex') return { waits: true, why: { type: 'request', state } };
  const isAsked =
    state.leader === leader.name && endpoint !== undefined && exchanges(modelOf(frame), 'MsgReadIndex', endpoint, leader) === 'yes';
  const claims = isAsked ? claimConfirmation(modelOf(frame), leader) : [];
  if (claims.length > 0 && operation?.phase === 'asked') return { why: { type: 'readAsked', member } };
  if (claims.length > 0 && operation?.phase === 'reading') return { why: { type: 'readConfirmed', member } };
  if (claims.length > 0) return { why: { type: 'readChecks', leader: leader.name, claims } };
  const obstacle = endpoint && explainObstacle(frame, (model) => canServe(model, endpoint, 'read') !== 'no');
  return { why: obstacle ?? { type: 'request', state } };
}

function explainCommitted(frame: Frame, leader: MemberFrame, { index, member: ordinal }: CallFrame): Rationale {
  const endpoint = frame.members[ordinal - 1];
  const unaware = frame.members.filter((member) => member.commitIndex < index && reaches(frame, leader, member));
  const claims = unaware.flatMap((member) => claimCatchUp(modelOf(frame), leader, member));
  const name = endpoint !== undefined && isActive(frame, endpoint) ? endpoint.name : undefined;
  const cannotHearLeader = endpoint !== undefined && endpoint.commitIndex < index && !hears(frame, endpoint, leader);
  return {
    type: 'onMajority',
    endpoint: name,
    cannotHearLeader,
    index,
    claims: claims.length === unaware.length ? claims : [],
  };
}

/** A leader commits no entry of an older term until one of its own term is committed. Raft §5.4.2. */
export function explainFirstEntry(frame: Frame, leader: MemberFrame): Rationale | undefined {
  const last = leader.log.end - 1;
  if (last < 1 || leader.commitIndex >= last || chunkAt(leader.log, leader.commitIndex) === leader.term) return undefined;
  let noOp = last;
  while (chunkAt(leader.log, noOp - 1) === leader.term) noOp--;
  // A leader that has kept its role in a later term has no such entry.
  if (!guarantees({ frame }, 'stepDown') && entryText(frame.texts, leader.term, noOp)?.kind !== 'noop') return undefined;
  return explainCommitDelay(frame, leader, noOp) ?? { type: 'firstEntry', ...acksOf(frame, leader, noOp) };
}

/** During joint consensus, the acknowledgements are counted in the half that is further from its majority. Raft §6. */
function acksOf(frame: Frame, leader: MemberFrame, index: number): { leader: string; counted: number; needed: number } {
  const { have, needed } = countVoters(frame, ownConfig(frame, leader), (voter) => isCounted(leader, voter, index));
  return { leader: leader.name, counted: have, needed };
}
