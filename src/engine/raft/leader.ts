/** Message handlers for the leader in the current term (etcd-io/raft:raft.go, stepLeader). */
import { ZERO_ID } from '../../base/index.ts';
import { freeInflightsTo } from './inflights.ts';
import { DEBUG, INFO, isEnabled, WARN, writeLine } from './lineSink.ts';
import { findConflictByTerm, firstIndex, lastIndex } from './log.ts';
import { createMessage } from './message.ts';
import {
  becomeProbe,
  becomeReplicate,
  canBumpCommit,
  describeProgress,
  maybeDecrease,
  maybeUpdate,
  type Progress,
} from './progress.ts';
import { handleProposal } from './proposals.ts';
import { acknowledgeRead, handleReadIndex, releasePostponedReads } from './readOnly.ts';
import { broadcastAppend, broadcastHeartbeat, maybeCommit, sendAppend } from './replication.ts';
import { becomeFollower } from './roles.ts';
import { send } from './send.ts';
import { abortTransfer, type Raft } from './state.ts';
import { findProgress, isQuorumActive } from './tracker.ts';
import type { MemberId, Message, StepError } from './types.ts';

export function stepLeader(raft: Raft, message: Message): StepError | undefined {
  switch (message.type) {
    case 'MsgBeat':
      broadcastHeartbeat(raft);
      return undefined;
    case 'MsgCheckQuorum':
      checkQuorum(raft);
      return undefined;
    case 'MsgProp':
      return handleProposal(raft, message);
    case 'MsgReadIndex':
      handleReadIndex(raft, message);
      return undefined;
    case 'MsgForgetLeader':
      return undefined;
    default:
      break;
  }
  // The remaining types are about one peer, which may have been removed while its message was in flight.
  const peer = findProgress(raft.tracker, message.from);
  if (peer === undefined) {
    writeLine(raft.lines, DEBUG, 'noProgress', [raft.id, message.from]);
    return undefined;
  }
  switch (message.type) {
    case 'MsgAppResp':
      peer.recentActive = true;
      if (message.reject) handleRejection(raft, peer, message);
      else handleAcknowledgement(raft, peer, message);
      break;
    case 'MsgHeartbeatResp':
      handleHeartbeatResponse(raft, peer, message);
      break;
    case 'MsgSnapStatus':
      handleSnapshotStatus(raft, peer, message.reject);
      break;
    case 'MsgUnreachable':
      // An append was probably lost. The peer would reject every one that is pipelined behind it, so go back to one at a time.
      if (peer.state === 'StateReplicate') becomeProbe(peer);
      if (isEnabled(raft.lines, DEBUG)) writeLine(raft.lines, DEBUG, 'unreachable', [raft.id, peer.id, describeProgress(peer)]);
      break;
    case 'MsgTransferLeader':
      handleTransfer(raft, peer);
      break;
    default:
      break;
  }
  return undefined;
}

/**
 * Steps down unless a quorum has responded since the last check. A cut-off leader never sees a higher term, and would go on
 * accepting proposals that it cannot commit. Thesis §6.2.
 */
function checkQuorum(raft: Raft): void {
  if (!isQuorumActive(raft.rules, raft.tracker)) {
    writeLine(raft.lines, WARN, 'quorumNotActive', [raft.id]);
    becomeFollower(raft, raft.term, ZERO_ID);
  }
  // Otherwise a single response would count in every later check.
  for (const peer of raft.tracker.progress) if (peer.id !== raft.id) peer.recentActive = false;
}

/** Handles a rejected append by moving `nextIndex` back (Raft §5.3). One entry at a time would do; the hint saves round trips. */
function handleRejection(raft: Raft, peer: Progress, message: Message): void {
  writeLine(raft.lines, DEBUG, 'appendRefused', [raft.id, message.rejectHint, message.logTerm, message.from, message.index]);
  let hint = message.rejectHint;
  // The follower's hint skips its own later terms. Leader entries with a term above the hint's cannot match either. Term 0 means
  // that the follower knows no term there, and would skip the whole log.
  if (message.logTerm > 0) hint = findConflictByTerm(raft.log, message.rejectHint, message.logTerm).index;
  if (raft.rules.lab.retryIndex) hint = raft.rules.lab.retryIndex(message.index);
  if (!maybeDecrease(peer, message.index, hint)) return;
  if (isEnabled(raft.lines, DEBUG)) writeLine(raft.lines, DEBUG, 'decreasedProgress', [raft.id, peer.id, describeProgress(peer)]);
  if (peer.state === 'StateReplicate') becomeProbe(peer);
  sendAppend(raft, peer, true);
}

/** Handles a successful append: the peer's log matches up to the message's index. Raft §5.3. */
function handleAcknowledgement(raft: Raft, peer: Progress, message: Message): void {
  // Not the leader's last index: its log may have grown since the append.
  let { index } = message;
  if (raft.rules.lab.acknowledgedIndex && peer.id !== raft.id) index = raft.rules.lab.acknowledgedIndex(lastIndex(raft.log));
  // A response that does not advance `matchIndex` still ends probing. A peer with the whole log would otherwise be probed at every
  // heartbeat.
  const isUpdated = maybeUpdate(peer, index) || (peer.matchIndex === index && peer.state === 'StateProbe');
  if (!isUpdated) return;
  if (peer.state === 'StateProbe') becomeReplicate(peer);
  else if (peer.state === 'StateSnapshot') recoverFromSnapshot(raft, peer);
  else freeInflightsTo(peer.inflights, index);

  // A new commit index is sent at once. A follower answers a write only after applying it, so its clients would otherwise wait for
  // the next heartbeat. A peer that was paused during the broadcast is told when its own acknowledgement arrives.
  if (maybeCommit(raft)) {
    releasePostponedReads(raft);
    broadcastAppend(raft);
  } else if (peer.id !== raft.id && canBumpCommit(peer, raft.log.committed)) {
    sendAppend(raft, peer, true);
  }
  // Fill the window. With one append per acknowledgement, a peer that was just probed would catch up at one per round trip.
  if (peer.id !== raft.id) while (sendAppend(raft, peer, false));
  if (peer.id === raft.leadTransferee && peer.matchIndex === lastIndex(raft.log)) {
    writeLine(raft.lines, INFO, 'timeoutNowAfterAck', [raft.id, peer.id]);
    sendTimeoutNow(raft, peer.id);
  }
}

/** Resumes replication once the log reaches back to the peer's `matchIndex`, whichever snapshot brought the peer there. */
function recoverFromSnapshot(raft: Raft, peer: Progress): void {
  // While the peer still needs compacted entries, resuming would only start a second snapshot.
  if (peer.matchIndex + 1 < firstIndex(raft.log)) return;
  if (isEnabled(raft.lines, DEBUG)) writeLine(raft.lines, DEBUG, 'snapshotRecovered', [raft.id, peer.id, describeProgress(peer)]);
  becomeProbe(peer);
  // Resumes from `matchIndex` and not from `pendingSnapshot`, which need not be the snapshot that the peer has acknowledged.
  becomeReplicate(peer);
}

/**
 * This is how lost appends are retried; there is no retransmission timer. Without it, a peer that missed the last append would stay
 * behind until the next proposal, and a paused one forever. If `nextIndex` is already past the lost entries, the append is empty,
 * and its rejection moves `nextIndex` back.
 */
function handleHeartbeatResponse(raft: Raft, peer: Progress, message: Message): void {
  peer.recentActive = true;
  peer.msgAppFlowPaused = false;
  if (peer.matchIndex < lastIndex(raft.log) || peer.state === 'StateProbe') sendAppend(raft, peer, true);
  if (raft.config.readOnlyOption === 'safe' && message.context) acknowledgeRead(raft, peer.id, message.context);
}

/** The transport's report. Without it, a lost snapshot would leave the peer in `StateSnapshot`, where it is sent no appends. */
function handleSnapshotStatus(raft: Raft, peer: Progress, failed: boolean): void {
  // The peer's acknowledgement can arrive before the report.
  if (peer.state !== 'StateSnapshot') return;
  // `becomeProbe` would otherwise resume after a snapshot that the peer does not have.
  if (failed) peer.pendingSnapshot = 0;
  becomeProbe(peer);
  if (isEnabled(raft.lines, DEBUG)) {
    writeLine(raft.lines, DEBUG, failed ? 'snapshotFailed' : 'snapshotSucceeded', [raft.id, peer.id, describeProgress(peer)]);
  }
  // Wait to hear from the peer. It may still be storing the snapshot, or, after a failure, be unable to receive another.
  peer.msgAppFlowPaused = true;
}

/**
 * Transfers leadership to a peer as soon as it has the whole log. With less, voters could refuse it (`isUpToDate`), and its
 * campaign would only depose this leader. Thesis §3.10.
 */
function handleTransfer(raft: Raft, peer: Progress): void {
  const { lines } = raft;
  if (peer.isLearner) {
    writeLine(lines, DEBUG, 'transferToLearner', [raft.id]);
    return;
  }
  if (raft.leadTransferee !== ZERO_ID) {
    if (raft.leadTransferee === peer.id) {
      // Starting again would extend the deadline, and repeated requests could block proposals indefinitely.
      writeLine(lines, INFO, 'transferRepeated', [raft.id, raft.term, peer.id, peer.id]);
      return;
    }
    writeLine(lines, INFO, 'transferReplaced', [raft.id, raft.term, raft.leadTransferee]);
    abortTransfer(raft);
  }
  if (peer.id === raft.id) {
    writeLine(lines, DEBUG, 'transferToSelf', [raft.id]);
    return;
  }
  writeLine(lines, INFO, 'transferStarts', [raft.id, raft.term, peer.id]);
  // The transfer gets one full election timeout; `heartbeatTick` aborts it after that.
  raft.electionElapsed = 0;
  raft.leadTransferee = peer.id;
  if (peer.matchIndex === lastIndex(raft.log)) {
    sendTimeoutNow(raft, peer.id);
    writeLine(lines, INFO, 'timeoutNowImmediately', [raft.id, peer.id, peer.id]);
  } else sendAppend(raft, peer, true);
}

function sendTimeoutNow(raft: Raft, to: MemberId): void {
  send(raft, createMessage('MsgTimeoutNow', to));
}
