/**
 * Folds the list of changes. A row that may change a fact marks its instant, and the facts are compared once all rows of that
 * instant are folded. Lateness is checked at a deadline that the rows determine. So the list does not depend on where the playhead
 * has stopped.
 */

import { cloneChunks, memberName } from '../../base/index.ts';
import {
  AnswerRow,
  AppendRow,
  BootRow,
  isFault,
  MESSAGE_CODE,
  MessageFaultRow,
  REFUSAL_CODE,
  RefusalRow,
  ROLE_CODE,
  ROW_KIND,
  RoleRow,
  type Row,
  SendRow,
} from '../../sim/index.ts';
import { settleCalls } from '../fold/calls.ts';
import { describeFault } from '../fold/faults/table.ts';
import { settleFlights } from '../fold/flights.ts';
import { frameOfFold } from '../fold/frameOfFold.ts';
import { type Fold, type FoldContext, isFormer } from '../fold/state.ts';
import type { ChangeData } from '../frame/changeTypes.ts';
import type { Frame } from '../frame/frame.ts';
import { logTerm } from '../frame/lookup.ts';
import { MESSAGE_TYPE_OF } from '../frame/messageTypes.ts';
import { lateAfter } from '../frame/timing.ts';
import { withSentVote } from './arrivedVotes.ts';
import { withChanges } from './changeList.ts';
import { compareCluster } from './clusterChanges.ts';
import { beginCommandCall, endCommandCall, waitingRequests, withTimeoutCause } from './commandChanges.ts';
import { followMessages, messageOutcomes } from './followMessages.ts';
import { addChange, type Instant } from './instant.ts';
import { noteMissedHeartbeats } from './missedHeartbeats.ts';
import { failedCampaigns, followCampaigns, stageCampaigns } from './stagedCampaigns.ts';
import { applyEntries, replicaChanges, rewindReplicas, startLeaseTimer } from './storeChanges.ts';
import { beginTransfer, endTransfer } from './transferChanges.ts';
import { noteConnection, receiveOnWatch, watchChanges } from './watchChanges.ts';
import { endWriteCall, noteOverwrite, trackWrites, withLeaderTerm, writeChanges } from './writeChanges.ts';

/** Call before a row is folded, for the changes that need the earlier state. */
export function beforeRow(fold: Fold, row: Row, context: FoldContext): void {
  const state = fold.changeState;
  const member = fold.members[row.a - 1];
  switch (row.kind) {
    case ROW_KIND.action: {
      const action = context.actions.get(row.ref);
      if (action === undefined || !isFault(action)) break;
      state.actions = [...state.actions, { type: 'action', action: describeFault(action, fold.faults.rules), sources: [action] }];
      state.mayClusterDiffer = true;
      break;
    }
    case ROW_KIND.role: {
      const isElection = RoleRow.code(row) >= ROLE_CODE.StateCandidate || member?.role === 'leader' || member?.role === 'candidate';
      const isBack = state.cluster.members[row.a - 1]?.presence === 'returning' && RoleRow.leader(row) > 0;
      state.mayClusterDiffer ||= isElection || isBack;
      if (member !== undefined) noteMissedHeartbeats(fold, member, row);
      if (RoleRow.code(row) === ROLE_CODE.StateLeader && fold.members.some(({ wasWiped }) => wasWiped)) keepHistory(fold);
      break;
    }
    case ROW_KIND.boot:
      if (BootRow.isForced(row)) keepHistory(fold);
      break;
    case ROW_KIND.truncate:
      if (member !== undefined) noteOverwrite(fold, member, row, context);
      break;
    case ROW_KIND.call:
    case ROW_KIND.answer: {
      const call = fold.calls.get(row.ref);
      if (call?.watch !== undefined && (row.kind === ROW_KIND.call || AnswerRow.outcome(row) === 'stream'))
        noteConnection(fold, call, row.kind === ROW_KIND.answer);
      break;
    }
  }
}

/** Call before the committed log may be cut back, since the sentences of results and locks read it. */
function keepHistory({ changeState: state, committed, newCluster, losses }: Fold): void {
  const history = { committed: cloneChunks(committed), newCluster, losses };
  state.list = state.list.map((change) => (change.type === 'result' || change.type === 'lock' ? { history, ...change } : change));
}

/** Call after a row is folded. */
export function afterRow(fold: Fold, row: Row, context: FoldContext): void {
  const state = fold.changeState;
  const member = fold.members[row.a - 1];
  const call = row.kind === ROW_KIND.end || row.kind === ROW_KIND.receive ? fold.calls.get(row.ref) : undefined;
  let isMarked = false;
  if (followCampaigns(fold, row) || state.cluster.transfer !== undefined) state.instant = row.time;
  followMessages(fold, row, context);
  switch (row.kind) {
    case ROW_KIND.action: {
      const action = context.actions.get(row.ref);
      if (action?.type === 'call') beginCommandCall(fold, action, row.time);
      if (action?.type === 'timeoutFirst') stageCampaigns(fold, [action.member]);
      if (action?.type === 'electionTimeout') stageCampaigns(fold, action.members);
      isMarked = true;
      break;
    }
    case ROW_KIND.link:
    case ROW_KIND.boot:
    case ROW_KIND.stop:
    case ROW_KIND.wipe:
    case ROW_KIND.config:
    case ROW_KIND.faultySync:
      state.mayClusterDiffer = true;
      break;
    case ROW_KIND.send:
      if (SendRow.code(row) === MESSAGE_CODE.voteGranted) state.cluster = withSentVote(state.cluster, row);
      if (!beginTransfer(fold, row, context)) return;
      break;
    case ROW_KIND.refusal: {
      const { rejections } = state.cluster;
      const isNew = !rejections.some(({ voter, candidate }) => voter === row.a && candidate === row.b);
      if (isNew && RefusalRow.code(row) === REFUSAL_CODE.newerLog)
        state.cluster = { ...state.cluster, rejections: [...rejections, { voter: row.a, candidate: row.b }] };
      return;
    }
    case ROW_KIND.messageFault: {
      // Other rules last, and may drop any number of messages.
      const kind = fold.flights.get(row.ref)?.kind;
      if (kind === undefined || context.actions.get(MessageFaultRow.order(row))?.type !== 'dropNext') return;
      addChange(fold, {
        type: 'dropped',
        message: MESSAGE_TYPE_OF[kind],
        from: memberName(row.a),
        members: [memberName(row.b)],
        others: 0,
      });
      break;
    }
    case ROW_KIND.copy:
      state.hasCopies = true;
      return;
    case ROW_KIND.append:
      if (member !== undefined && member.role !== 'follower' && !AppendRow.isFromDisk(row)) trackWrites(fold, member, row, context);
      isMarked = state.writes.size > 0;
      break;
    case ROW_KIND.commit:
      state.mayClusterDiffer ||= member !== undefined && logTerm(member.log, row.index) !== logTerm(fold.committed, row.index);
      isMarked = state.writes.size > 0;
      break;
    case ROW_KIND.apply:
      if (fold.highestCommitIndex < state.applied) rewindReplicas(fold);
      if (member !== undefined) applyEntries(fold, member, row, context);
      isMarked = true;
      break;
    case ROW_KIND.lease:
      if (member !== undefined) startLeaseTimer(fold, member, row);
      break;
    case ROW_KIND.receive:
      if (call !== undefined) receiveOnWatch(fold, call, row);
      isMarked = true;
      break;
    case ROW_KIND.end:
      if (call === undefined || !state.calls.has(call.id)) return;
      endWriteCall(fold, call, row.time);
      endCommandCall(fold, call, row, context);
      isMarked = true;
      break;
  }
  if (isMarked || state.mayClusterDiffer || state.found.length > 0) state.instant = row.time;
}

/** Adds the changes before `time` to the list. All rows before it must be folded. */
export function settleChanges(fold: Fold, time: number, context: FoldContext): void {
  const state = fold.changeState;
  if (state.instant < time) listChanges(fold, state.instant, context);
  while (state.deadline < time) listChanges(fold, state.deadline, context);
}

function listChanges(fold: Fold, time: number, context: FoldContext): void {
  const state = fold.changeState;
  const { timing } = context;
  let frame: Frame | undefined;
  const instant: Instant = {
    fold,
    context,
    time,
    frame() {
      if (frame !== undefined) return frame;
      settleFlights(fold, time);
      settleCalls(fold, time);
      frame = frameOfFold(fold, time, context);
      return frame;
    },
    isLate(since, isObstructed = false) {
      // Behind a known obstacle, only the messages that are under way can still arrive.
      const allowance = isObstructed ? 4 * timing.slowestStep : lateAfter(timing);
      // The first instant past it. A stop may be exactly that long after an action, and the run pauses before the instant of a
      // stop.
      const deadline = since + allowance + 1;
      if (deadline > time) state.deadline = Math.min(state.deadline, deadline);
      return deadline <= time;
    },
  };
  state.instant = state.deadline = Number.POSITIVE_INFINITY;
  let first: readonly ChangeData[] = state.actions;
  if (state.mayClusterDiffer) {
    const { facts, changes } = compareCluster(state.cluster, instant.frame(), state.actions);
    if (fold.highestCommitIndex < state.applied) rewindReplicas(fold);
    // Leases may be lost with their entries. The next leader starts those again that it has.
    if (facts.generation !== state.cluster.generation || facts.loss?.since !== state.cluster.loss?.since) state.leases.clear();
    state.cluster = facts;
    first = changes;
  }
  const changes = [
    ...first,
    ...messageOutcomes(instant),
    ...state.found.map((change) => withLeaderTerm(instant, withTimeoutCause(instant, change))),
    ...failedCampaigns(instant),
    ...endTransfer(instant),
    ...replicaChanges(instant),
    ...writeChanges(instant),
    ...watchChanges(instant),
    ...waitingRequests(instant),
  ];
  state.list = withChanges(state.list, changes, time, context.timing);
  // A replaced cluster still responds, and the new one may commit its entries later.
  if (changes.length > 0 && fold.members.some((member) => member.health === 'up' && isFormer(fold, member))) keepHistory(fold);
  state.actions = state.found = [];
  state.mayClusterDiffer = false;
  if (changes.length > 0) fold.revision++;
}
