/** Explains the progress of the latest client request, and of a new leader's no-op entry. */

import { chunkAt } from '../../base/index.ts';
import { isWorkloadCall } from '../../sim/index.ts';
import {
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
  modelOf,
  ownConfig,
  prospectOfEntry,
  reaches,
} from '../availability/index.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { CallFrame, Frame, MemberFrame } from '../frame/frame.ts';
import { observedElection } from '../frame/lockContenders.ts';
import { callFateOf } from '../selectors/entryFate.ts';
import { requestStateOf } from '../selectors/requestState.ts';
import type { ClientOperation, ClusterActivity, Finding, Rationale } from './explanation.ts';
import { explainCommitDelay, explainObstacle } from './faults.ts';
import { explainTolerance } from './faultTolerance.ts';
import { explainSyncing } from './machines.ts';

export function explainClientRequest(frame: Frame, leader: MemberFrame): Finding | undefined {
  const call = callInProgress(frame);
  const operation = call === undefined ? undefined : operationOf(call);
  if (call === undefined || operation === undefined) return undefined;
  const endpoint = frame.members[call.member - 1];
  if (call.state === 'ok' || call.answer !== undefined) {
    const isCommitted = call.index > 0 && callFateOf(frame, call) === 'committed';
    const why = isCommitted ? explainCommitted(frame, leader, call) : explainTolerance(frame, leader);
    return { activity: { type: 'answered', operation }, why };
  }
  if (endpoint !== undefined && frame.time < call.arrivesAt)
    return { activity: { type: 'asked', operation }, why: { type: 'sent', member: endpoint.name } };
  if (call.index > 0 && call.index <= leader.commitIndex && callFateOf(frame, call) === 'committed') {
    const mayLearn = (model: Model) =>
      endpoint === undefined || endpoint.commitIndex >= call.index || delivers(model, 'MsgApp', leader, endpoint) !== 'no';
    const delay = explainSyncing(frame, [endpoint, leader]) ?? explainObstacle(frame, mayLearn);
    return { activity: { type: 'committed', operation }, why: delay ?? explainCommitted(frame, leader, call) };
  }
  if (call.index > 0 && chunkAt(leader.log, call.index) === call.term) {
    // An entry of an earlier term commits with the leader's no-op, not by counting its own replicas. Raft §5.4.2.
    if (call.term < leader.term) return explainFirstEntry(frame, leader);
    return {
      activity: { type: 'replicating', operation, ...prospectOfEntry(modelOf(frame), leader, call.index) },
      why: explainCommitDelay(frame, leader, call.index) ?? { type: 'counting', ...acksOf(frame, leader, call.index) },
    };
  }
  const state = requestStateOf(frame, call);
  const waits = { type: 'waits', operation } as const;
  if (state === undefined) return { activity: waits, why: explainTolerance(frame, leader) };
  // A leader that has since been deposed appended the entry, and no member forwards the request again.
  if (state.type === 'appended' || state.type === 'uncommitted')
    return { activity: waits, why: { type: 'neverCommitted', leader: leader.name, index: call.index, term: call.term } };
  if (state.type === 'forwarded' && state.status === 'inFlight' && state.to === leader.name)
    return { activity: { type: 'asked', operation }, why: { type: 'forwarded', member: state.member, leader: leader.name } };
  if (state.type !== 'readIndex') return { activity: waits, why: { type: 'request', state } };
  const isAsked =
    state.leader === leader.name && endpoint !== undefined && exchanges(modelOf(frame), 'MsgReadIndex', endpoint, leader) === 'yes';
  const claims = isAsked ? claimConfirmation(modelOf(frame), leader) : [];
  const obstacle = endpoint && explainObstacle(frame, (model) => canServe(model, endpoint, 'read') !== 'no');
  return {
    activity: { type: 'confirmingRead' },
    why: claims.length > 0 ? { type: 'readChecks', leader: leader.name, claims } : (obstacle ?? { type: 'request', state }),
  };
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
    follows: endpoint !== leader,
    cannotHearLeader,
    index,
    claims: claims.length === unaware.length ? claims : [],
  };
}

/** A leader commits no entry of an older term until one of its own term is committed. Raft §5.4.2. */
export function explainFirstEntry(frame: Frame, leader: MemberFrame): Finding | undefined {
  const last = leader.log.end - 1;
  if (last < 1 || leader.commitIndex >= last || chunkAt(leader.log, leader.commitIndex) === leader.term) return undefined;
  let noOp = last;
  while (chunkAt(leader.log, noOp - 1) === leader.term) noOp--;
  // A leader that has kept its role in a later term has no such entry.
  if (!guarantees({ frame }, 'stepDown') && entryText(frame.texts, leader.term, noOp)?.kind !== 'noop') return undefined;
  return {
    activity: { type: 'firstEntry', ...prospectOfEntry(modelOf(frame), leader, noOp) },
    why: explainCommitDelay(frame, leader, noOp) ?? { type: 'firstEntry', ...acksOf(frame, leader, noOp) },
  };
}

/** Describes the latest open call, for when no leader can serve it. */
export function waitingActivity(frame: Frame): ClusterActivity | undefined {
  const call = latestOpenCall(frame);
  const operation = call === undefined ? undefined : operationOf(call);
  return operation === undefined ? undefined : { type: 'waits', operation };
}

/** The request that an activity describes; undefined if it describes none. */
export function describedCall(frame: Frame, activity: ClusterActivity | undefined): CallFrame | undefined {
  if (activity === undefined || !('operation' in activity || activity.type === 'confirmingRead')) return undefined;
  return activity.type === 'waits' ? latestOpenCall(frame) : callInProgress(frame);
}

function callInProgress(frame: Frame): CallFrame | undefined {
  // The leader of a forced new cluster has no part in a request to the old one.
  const isCurrent = ({ member }: CallFrame) => frame.members[member - 1]?.former === undefined;
  return latestCall(frame, (call) => operationOf(call) !== undefined && isInProgress(call, frame.time) && isCurrent(call));
}

/** A user's call takes precedence over the workload's. */
function latestCall({ calls }: Frame, matches: (call: CallFrame) => boolean): CallFrame | undefined {
  return calls.findLast((call) => !isWorkloadCall(call.id) && matches(call)) ?? calls.findLast(matches);
}

function latestOpenCall(frame: Frame): CallFrame | undefined {
  return latestCall(frame, (call) => call.state === 'open' && operationOf(call) !== undefined);
}

function operationOf(call: CallFrame): ClientOperation | undefined {
  if (call.partOf?.step === 'enqueue') return call.partOf.contender.kind === 'lock' ? 'lock request' : 'request to elect';
  if (call.partOf !== undefined) return call.partOf.step === 'release' ? 'release' : undefined;
  if (call.command?.startsWith('lock')) return 'lock request';
  if (call.command !== undefined && observedElection(call.command) === undefined) return 'request to elect';
  switch (call.kind) {
    case 'put':
    case 'delete':
    case 'txn':
    case 'compaction':
      return call.kind;
    case 'get':
      return 'read';
    default:
      return undefined;
  }
}

/** The call is open, or its response is still in flight. */
function isInProgress(call: CallFrame, time: number): boolean {
  return call.state === 'open' || (call.answer !== undefined && time <= call.answer.arrivesAt);
}

/** During joint consensus, in the half that is further from its majority. Raft §6. */
function acksOf(frame: Frame, leader: MemberFrame, index: number): { leader: string; counted: number; needed: number } {
  const { have, needed } = countVoters(frame, ownConfig(frame, leader), (voter) => isCounted(leader, voter, index));
  return { leader: leader.name, counted: have, needed };
}
