/** Quorum status when progress is blocked: no quorum, no leader, a leader that cannot hear, or a call that cannot complete. */

import { memberName } from '../../base/index.ts';
import {
  activeLeaders,
  canLead,
  canServe,
  claimFailure,
  claimNoCommit,
  claimStepDown,
  firstTimer,
  guarantees,
  isAvailable,
  leaderWithQuorum,
  memberFaultsOf,
  modelOf,
  prospectOfEntry,
  quorumObstacleOf,
  remediesOf,
} from '../availability/index.ts';
import { diagnoseRequest } from '../diagnosis/index.ts';
import type { RequestState } from '../frame/callPhase.ts';
import { hasPassed } from '../frame/discreteState.ts';
import type { CallFrame, Frame, MemberFrame } from '../frame/frame.ts';
import { logTerm } from '../frame/lookup.ts';
import { votersOf } from '../frame/membership.ts';
import { isOnEveryElectable } from '../selectors/entryFate.ts';
import { pendingWriteOutcomeOf, requestStateOf } from '../selectors/requestState.ts';
import type { QuorumStatusData, StuckCall } from './types.ts';

/** No member reaches a quorum, or none can be elected. */
export function noQuorumStatus(frame: Frame): QuorumStatusData | undefined {
  const obstacle = quorumObstacleOf(frame);
  if (obstacle === undefined || votersOf(frame).length === 0) return undefined;
  if (obstacle.claims.length === 0 && frame.members.some((member) => canLead(frame, member))) return undefined;
  const call = obstacle.type === 'tooFew' ? frame.calls.find((each) => waitsForQuorum(frame, each)) : undefined;
  const model = modelOf(frame);
  const remedies = remediesOf(model);
  return {
    type: 'noQuorum',
    obstacle,
    remedies,
    faults: remedies.length === 0 ? memberFaultsOf(model, isAvailable) : [],
    claims: claimNoCommit(model, frame.members),
    call: call === undefined ? undefined : stuckCall(call),
    endpoint: memberName(call?.member),
  };
}

/** Whether a call is waiting for a quorum. Lost writes, undelivered requests and reads of the local store are not. */
function waitsForQuorum(frame: Frame, call: CallFrame): boolean {
  const isWaiting = call.state === 'open' && call.answer === undefined && call.kind !== 'watch' && call.member > 0;
  const state = requestStateOf(frame, call)?.type;
  const needsQuorum = state === undefined ? call.kind !== 'get' : state !== 'notRunning' && state !== 'notConnected';
  return isWaiting && needsQuorum && pendingWriteOutcomeOf(frame, call) !== 'lost';
}

/** Finds a call at a member that cannot serve it, or one whose record shows that it does not advance. */
export function blockedCallStatus(frame: Frame): QuorumStatusData | undefined {
  const model = modelOf(frame);
  for (const call of frame.calls) {
    if (call.state !== 'open' || call.answer !== undefined || call.kind === 'watch' || !hasPassed(frame, call.arrivesAt)) continue;
    const member = frame.members[call.member - 1];
    const state = requestStateOf(frame, call);
    if (member === undefined || state === undefined || state.type === 'notConnected') continue;
    // A member that knows of the commit responds after applying it, regardless of its links.
    if (state.type === 'committed' && member.commitIndex >= state.index) continue;
    const kind = call.kind === 'get' ? 'read' : 'write';
    const failure = claimFailure(model, member, kind);
    const awaitsEntry = state.type === 'readApply' && canServe(model, member, kind) !== 'yes';
    if (failure.length === 0 && !awaitsEntry && !isUndelivered(state)) continue;
    const diagnosis = diagnoseRequest(frame, member, kind, { call });
    const write = pendingWriteStatus(frame, call);
    const claims = [...failure, ...diagnosis.claims, ...write.claims];
    return {
      type: 'stuck',
      call: stuckCall(call),
      diagnosis,
      fails: failure.length > 0,
      outcome: write.outcome,
      claims,
    };
  }
  return undefined;
}

function pendingWriteStatus(
  frame: Frame,
  call: CallFrame,
): Pick<Extract<QuorumStatusData, { type: 'stuck' }>, 'outcome' | 'claims'> {
  const { term, index } = call;
  const outcome = pendingWriteOutcomeOf(frame, call);
  const isSafe = outcome === 'open' && index > 0 && guarantees({ frame }, 'safety') && isOnEveryElectable(frame, term, index);
  if (!isSafe) return { outcome, claims: [] };
  const prospects = frame.members
    .filter(({ role, log }) => role === 'leader' && logTerm(log, index) === term)
    .map((leader) => prospectOfEntry(modelOf(frame), leader, index));
  return prospects.every(({ completes }) => completes === 'no')
    ? { outcome: 'safeButBlocked', claims: prospects.flatMap(({ claims }) => claims) }
    : { outcome: 'safe', claims: [] };
}

function isUndelivered(state: RequestState): boolean {
  return state.type === 'forwarded' && state.status !== 'inFlight' && state.status !== 'unread';
}

export function overwrittenCallStatus(frame: Frame): QuorumStatusData | undefined {
  for (const call of frame.calls) {
    const state = call.answer === undefined ? requestStateOf(frame, call) : undefined;
    const holds = ({ health, log }: MemberFrame) => health === 'up' && logTerm(log, call.index) === call.term;
    if (state?.type === 'lost' && !frame.members.some(holds)) return { type: 'overwritten', call: stuckCall(call), state };
  }
  return undefined;
}

export function stuckCall({ kind, key, value, deadline }: CallFrame): StuckCall {
  return { kind, key, value, deadline };
}

export function leaderlessStatus(frame: Frame): QuorumStatusData | undefined {
  const first = firstTimer(frame);
  if (first === undefined || leaderWithQuorum(frame) !== undefined) return undefined;
  return { type: 'noLeader', first: first.name, stale: activeLeaders(frame)[0]?.name ?? '' };
}

/** The followers hear the leader and wait, but it does not hear a quorum of them. */
export function oneWayLeaderStatus(frame: Frame): QuorumStatusData | undefined {
  const [leader] = activeLeaders(frame);
  return leader === undefined || leaderWithQuorum(frame) !== undefined
    ? undefined
    : {
        type: 'hearsNoQuorum',
        leader: leader.name,
        checkQuorum: frame.timing.checkQuorum,
        claims: claimStepDown(modelOf(frame), leader),
      };
}
