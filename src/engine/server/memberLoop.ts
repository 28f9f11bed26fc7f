/**
 * The input loop of one etcd member, a pure function of its inputs. After booting (`boot.ts`), a member handles inputs stamped with
 * virtual time and returns outputs. It drives Raft as etcd's server does (etcd-io/etcd:server/etcdserver/raft.go);
 * `storageWrites.ts` handles the disk.
 */
import { assert, type Id64, unreachable } from '../../base/index.ts';
import { fastForwardElectionTimer, hasReady, type Message, ready, setElectionTimeout, step, tick } from '../raft/index.ts';
import { applyEntries } from './apply.ts';
import { handleLeaderOutcome, handleLeaderRequest, onPeerLost, resumeLeaderCalls, tickLeaderCalls } from './calls/leaseRequests.ts';
import { tickLessor } from './calls/lessor.ts';
import { onLeaderChange, onReadState, tickReads } from './calls/reads.ts';
import { recordResponses } from './calls/requestStats.ts';
import { drainWatches, tickWatches } from './calls/watches.ts';
import { proposeWaiting, tickWrites } from './calls/writes.ts';
import { beginStop } from './cluster/applyConfChange.ts';
import { tickCluster } from './cluster/attributeAndVersionEntries.ts';
import { onPromote, onPromoted, tickLeaderTransfers, tickPromotions } from './cluster/membershipRequests.ts';
import { beginShutdown, continueShutdown } from './cluster/shutdown.ts';
import { tickCompactor } from './disk/autoCompaction.ts';
import { tickCompaction } from './disk/compaction.ts';
import { installSnapshot, logReceivedSnapshot, onSnapshotLost, onSnapshotReceived, tickSnapshots } from './disk/snapshots.ts';
import { mayTakeReady, onSynced, persistAndSend } from './disk/storageWrites.ts';
import { handleInternalOutcomes } from './internalOutcomes.ts';
import { flushRaftLines, idField, writeServerLine } from './logging/logger.ts';
import { logRejectedPeer } from './logging/peerLog.ts';
import { advanceTicks } from './peers/initialElectionTicks.ts';
import { onConnected, onDisconnected, onUnreachable, tickPeers } from './peers/peerHealth.ts';
import { onPeerCondition, tickStreams } from './peers/peerStreams.ts';
import { electionTimeout, isPeriodDue } from './peers/timeouts.ts';
import { countReceived } from './peers/trafficMetrics.ts';
import { tickVersionCheck } from './peers/versionCheck.ts';
import type { MemberInput, MemberOutput, PeerMessage, PeerObservation } from './process/inputsAndOutputs.ts';
import { handleCancel, handleRequest, releaseHeldRequests } from './requests.ts';
import type { Member } from './state/memberState.ts';
import { tickBackend } from './state/quota.ts';
import type { StateSnapshot } from './stateMachine/stateSnapshot.ts';

/** Returns and clears the pending outputs. Booting produces outputs too. */
export function takeOutputs(member: Member): readonly MemberOutput[] {
  flushRaftLines(member);
  const outputs = member.outputs;
  member.outputs = [];
  return outputs;
}

/**
 * Handles one input.
 * @param now the monotonic clock in µs
 * @returns the resulting outputs, in order
 */
export function handleInput(member: Member, input: MemberInput, now: number): readonly MemberOutput[] {
  assert(now >= member.now, 'time does not run backwards', { now, was: member.now });
  member.now = now;
  switch (input.type) {
    case 'tick':
      member.clock.ticks++;
      tickRaft(member);
      advanceTicks(member);
      tickCluster(member);
      tickStreams(member);
      tickVersionCheck(member);
      if (isPeriodDue(member, electionTimeout(member))) tickPeers(member, input.wallClockLeads ?? []);
      tickLeaderTransfers(member);
      tickPromotions(member);
      tickSnapshots(member);
      tickLessor(member);
      tickLeaderCalls(member);
      tickCompaction(member);
      tickBackend(member);
      tickCompactor(member);
      tickWrites(member);
      tickReads(member);
      tickWatches(member, isPeriodDue(member, electionTimeout(member)));
      if (member.changes.stopAt !== undefined && now >= member.changes.stopAt) member.outputs.push({ type: 'exit' });
      break;
    case 'wallClock':
      member.clock.wallOffset = input.offset;
      break;
    case 'electionTimeout':
      if (fastForwardElectionTimer(member.raft)) tickRaft(member);
      break;
    case 'setElectionTimeout':
      setElectionTimeout(member.raft, input.ticks);
      break;
    case 'shutdown':
      beginShutdown(member);
      break;
    case 'message':
      onMessage(member, input.message, input.state);
      break;
    case 'request':
      handleRequest(member, input);
      break;
    case 'cancel':
      handleCancel(member, input.call);
      break;
    case 'synced':
      onSynced(member, input.position);
      if (member.clock.hasPendingTick) tickRaft(member);
      break;
    case 'unreachable':
      onUnreachable(member, input.peer);
      onPeerLost(member, input.peer);
      break;
    case 'peer':
      if (input.isConnected) onConnected(member, input.peer, input.roundTrip);
      else {
        onDisconnected(member, input.peer);
        onPeerLost(member, input.peer);
      }
      break;
    case 'snapshotLost':
      onSnapshotLost(member, input.peer);
      break;
    case 'peerMessage':
      onPeerMessage(member, input.from, input.message);
      break;
  }
  processReadys(member);
  releaseHeldRequests(member);
  handleInternalOutcomes(member);
  resumeLeaderCalls(member);
  processReadys(member);
  recordResponses(member);
  if (member.changes.shutdown !== undefined) {
    continueShutdown(member, input.type === 'tick');
    processReadys(member);
  }
  assertMember(member);
  return takeOutputs(member);
}

/**
 * Notes a change of a peer's process or links. Unlike an input, it affects only the server log and the metrics.
 *
 * @param process distinguishes the peer's successive processes
 * @returns log lines
 */
export function observePeer(
  member: Member,
  peer: Id64,
  condition: PeerObservation,
  process: number,
  now: number,
): readonly MemberOutput[] {
  member.now = now;
  if (condition === 'rejected') logRejectedPeer(member, peer);
  else onPeerCondition(member, peer, condition, process);
  return takeOutputs(member);
}

/**
 * Ticks Raft. With synchronous storage Raft does not tick during a write: one tick is deferred until the write ends and the rest
 * are dropped. A leader with a stalled disk therefore does not notice that it has lost its quorum. etcd: raftNode.start.
 */
function tickRaft(member: Member): void {
  const { clock } = member;
  clock.hasPendingTick = !mayTakeReady(member);
  if (clock.hasPendingTick) return;
  clock.tickedAt = member.now;
  tick(member.raft);
}

/** Processes Readys until there are no more, or a disk write blocks the next one. */
export function processReadys(member: Member): void {
  const { raft } = member;
  proposeWaiting(member);
  while (mayTakeReady(member) && hasReady(raft)) {
    const rd = ready(raft);
    if (rd.softState !== undefined) {
      member.links.heartbeats.clear();
      onLeaderChange(member, rd.softState.lead);
    }
    const lastRead = rd.readStates.at(-1); // etcd uses only the last, which covers all waiting reads
    if (lastRead !== undefined) onReadState(member, lastRead);
    // Committed entries are applied before this Ready is persisted, because a quorum already has them.
    if (rd.snapshot !== undefined) installSnapshot(member, rd.snapshot);
    applyEntries(member, rd.committedEntries);
    persistAndSend(member, rd);
    proposeWaiting(member);
  }
  drainWatches(member);
}

function onMessage(member: Member, message: Message, state: StateSnapshot | undefined): void {
  if (member.membership.removed.includes(message.from)) {
    writeServerLine(member, 'warn', 'rejected Raft message from removed member', [
      idField('local-member-id', member.config.id),
      idField('removed-member-id', message.from),
    ]);
    writeServerLine(member, 'warn', 'failed to process Raft message', [['error', 'cannot process message from removed member']]);
    member.outputs.push({ type: 'sendPeer', to: message.from, message: { type: 'removed' } });
    if (message.type === 'MsgProp') member.outputs.push({ type: 'proposalDropped', message });
    return;
  }
  if (message.type === 'MsgSnap') {
    if (state !== undefined) logReceivedSnapshot(member, message, state);
    member.outputs.push({ type: 'sendPeer', to: message.from, message: { type: 'snapshotReceived' } });
  }
  countReceived(member, message);
  // Raft rejects messages from unknown peers and proposals that it cannot accept. The sender is not notified.
  const error = step(member.raft, message);
  if (error !== undefined && message.type === 'MsgProp') member.outputs.push({ type: 'proposalDropped', message });
  const awaited = member.raft.log.unstable.snapshot;
  if (state !== undefined && awaited !== undefined && awaited === message.snapshot) member.disk.receivedState = state;
}

function onPeerMessage(member: Member, from: Id64, message: PeerMessage): void {
  switch (message.type) {
    case 'promote':
      onPromote(member, from, message.call, message.id);
      return;
    case 'promoted':
      onPromoted(member, message.call, message.error);
      return;
    case 'leaderRequest':
      handleLeaderRequest(member, from, message.id, message.request);
      return;
    case 'leaderOutcome':
      handleLeaderOutcome(member, from, message.id, message.outcome);
      return;
    case 'snapshotReceived':
      onSnapshotReceived(member, from);
      return;
    case 'removed':
      beginStop(member);
      return;
    default:
      unreachable(message);
  }
}

/** Invariants that hold between any two inputs. */
function assertMember(member: Member): void {
  const { log } = member.raft;
  assert(member.appliedIndex <= log.committed, 'only committed entries are applied', {
    applied: member.appliedIndex,
    committed: log.committed,
  });
  assert(
    member.reads.confirmed.every((reads) => reads.index > member.appliedIndex),
    'a read whose index is applied is answered',
    {},
  );
}
