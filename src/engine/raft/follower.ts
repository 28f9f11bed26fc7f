/** Message handlers for followers and candidates in the current term (etcd-io/raft:raft.go, stepFollower, stepCandidate). */
import { ZERO_ID } from '../../base/index.ts';
import { restoreConfiguration } from './applyConfChange.ts';
import { handleVoteResponse, startCampaign } from './election.ts';
import { DEBUG, ERROR, fatal, INFO, WARN, writeLine } from './lineSink.ts';
import { appendToLog, commitTo, findConflict, findConflictByTerm, lastIndex, lastTerm, restoreLog, termAt } from './log.ts';
import { createMessage, readdress } from './message.ts';
import { becomeFollower } from './roles.ts';
import { send } from './send.ts';
import type { Raft } from './state.ts';
import { EMPTY_SNAPSHOT, type LogIndex, type Message, type Snapshot, type StepError } from './types.ts';

export function stepFollower(raft: Raft, message: Message): StepError | undefined {
  switch (message.type) {
    case 'MsgProp':
      return forwardProposal(raft, message);
    case 'MsgApp':
    case 'MsgHeartbeat':
    case 'MsgSnap':
      // Even an append that will be rejected shows that the leader is alive. Repairing a log must not set off an election.
      raft.electionElapsed = 0;
      raft.lead = message.from;
      handleFromLeader(raft, message);
      break;
    case 'MsgTransferLeader':
      if (raft.lead === ZERO_ID) writeLine(raft.lines, INFO, 'noLeaderForTransfer', [raft.id, raft.term]);
      else send(raft, readdress(message, raft.lead));
      break;
    case 'MsgForgetLeader':
      forgetLeaderNow(raft);
      break;
    case 'MsgTimeoutNow':
      writeLine(raft.lines, INFO, 'receivedTimeoutNow', [raft.id, raft.term, message.from]);
      // PreVote protects a live leader, but this one has asked to be replaced, and drops proposals until it is.
      startCampaign(raft, 'transfer');
      break;
    case 'MsgReadIndex':
      if (raft.lead === ZERO_ID) writeLine(raft.lines, INFO, 'noLeaderForRead', [raft.id, raft.term]);
      else send(raft, readdress(message, raft.lead));
      break;
    case 'MsgReadIndexResp': {
      const entry = message.entries[0];
      if (entry === undefined || message.entries.length !== 1) {
        writeLine(raft.lines, ERROR, 'invalidReadIndexResponse', [raft.id, message.from, message.entries.length]);
      } else raft.readStates.push({ index: message.index, context: entry.data ?? '' });
      break;
    }
    default:
      break;
  }
  return undefined;
}

/**
 * Shared by candidates and pre-candidates. Each counts only the responses to its own kind of request. A late pre-vote has the
 * candidate's term, but its sender may have voted for a rival: counting it could elect two leaders.
 */
export function stepCandidate(raft: Raft, message: Message): StepError | undefined {
  switch (message.type) {
    case 'MsgProp':
      writeLine(raft.lines, INFO, 'noLeaderForProposal', [raft.id, raft.term]);
      return 'proposalDropped';
    case 'MsgApp':
    case 'MsgHeartbeat':
    case 'MsgSnap':
      // Another member has won this term. Raft §5.2.
      becomeFollower(raft, message.term, message.from);
      handleFromLeader(raft, message);
      break;
    case 'MsgPreVoteResp':
      if (raft.role === 'StatePreCandidate') handleVoteResponse(raft, message);
      break;
    case 'MsgVoteResp':
      if (raft.role === 'StateCandidate') handleVoteResponse(raft, message);
      break;
    case 'MsgTimeoutNow':
      writeLine(raft.lines, DEBUG, 'ignoredTimeoutNow', [raft.id, raft.term, raft.role, message.from]);
      break;
    default:
      break;
  }
  return undefined;
}

/**
 * The paper's follower redirects the client; forwarding lets a client use any member. Without a leader there is nobody to forward
 * to, so the driver holds proposals until one is known (etcd-io/raft:node.go; `src/engine/server/calls/writes.ts`). A proposal that
 * has been forwarded can still be committed after its caller has given up.
 */
function forwardProposal(raft: Raft, message: Message): StepError | undefined {
  if (raft.lead === ZERO_ID) {
    writeLine(raft.lines, INFO, 'noLeaderForProposal', [raft.id, raft.term]);
    return 'proposalDropped';
  }
  if (raft.config.disableProposalForwarding) {
    writeLine(raft.lines, INFO, 'notForwarding', [raft.id, raft.lead, raft.term]);
    return 'proposalDropped';
  }
  send(raft, readdress(message, raft.lead));
  return undefined;
}

function forgetLeaderNow(raft: Raft): void {
  // A follower without a leader votes at once, so a successor could commit while the old leader still serves reads on its lease.
  if (raft.config.readOnlyOption === 'leaseBased') {
    writeLine(raft.lines, ERROR, 'notForgettingLeader', []);
  } else if (raft.lead !== ZERO_ID) {
    writeLine(raft.lines, INFO, 'forgettingLeader', [raft.id, raft.lead, raft.term]);
    raft.lead = ZERO_ID;
  }
}

function handleFromLeader(raft: Raft, message: Message): void {
  if (raft.rules.lab.voteAfterAppend) raft.vote = raft.rules.lab.voteAfterAppend();
  if (message.type === 'MsgApp') handleAppend(raft, message);
  else if (message.type === 'MsgHeartbeat') handleHeartbeat(raft, message);
  else handleSnapshot(raft, message);
}

/**
 * The receiver of AppendEntries. Responses are separate messages that can be lost or reordered, so each names the index that it is
 * about; the paper's RPCs need only a flag. Raft §5.3, Figure 2.
 */
function handleAppend(raft: Raft, message: Message): void {
  const { log } = raft;
  const answer = createMessage('MsgAppResp', message.from);
  if (message.index < log.committed) {
    // The preceding entry may be compacted here. The check below would then reject a log that matches, and send the leader further
    // back, perhaps to a snapshot. No check is needed: the leader has every committed entry (Raft §5.4), so the logs are equal up
    // to the commit index. If this append reaches beyond that, the leader will send the rest again.
    answer.index = log.committed;
  } else if (raft.rules.matchesPrevious(termAt(log, message.index), message.logTerm)) {
    answer.index = appendMatching(raft, message);
  } else {
    writeLine(raft.lines, DEBUG, 'rejectedAppend', [
      raft.id,
      termAt(log, message.index) ?? 0,
      message.index,
      message.logTerm,
      message.index,
      message.from,
    ]);
    // Local entries with a term above the leader's `logTerm` cannot match, so the hint skips all of them at once.
    const hint = findConflictByTerm(log, Math.min(message.index, lastIndex(log)), message.logTerm);
    answer.index = message.index;
    answer.reject = true;
    answer.rejectHint = hint.index;
    answer.logTerm = hint.term;
  }
  send(raft, answer);
}

/**
 * Stores an append that has passed the consistency check.
 *
 * @returns the last index that the message covers
 */
function appendMatching(raft: Raft, message: Message): LogIndex {
  const { log } = raft;
  const { entries } = message;
  // The logs are known to match only up to here. Later entries may be a deposed leader's, so they are neither committed nor
  // acknowledged.
  const lastNew = message.index + entries.length;
  // Only a conflict may truncate the log. A delayed append would otherwise remove later entries that this member has acknowledged,
  // and that the leader may have counted toward a commit.
  let from = findConflict(log, entries);
  if (raft.rules.lab.appendFrom) from = raft.rules.lab.appendFrom(entries);
  if (from !== 0) {
    // Leader Completeness rules this out. If it happens anyway, stopping is better than replacing an entry that may have been
    // applied.
    if (from <= log.committed) fatal(log.lines, `entry ${from} conflict with committed entry [committed(${log.committed})]`);
    appendToLog(log, entries, from - message.index - 1);
  }
  commitTo(log, Math.min(message.commit, lastNew));
  return lastNew;
}

function handleHeartbeat(raft: Raft, message: Message): void {
  // Safe without a consistency check only because the leader has capped this index; see `heartbeatCommit`.
  commitTo(raft.log, message.commit);
  const answer = createMessage('MsgHeartbeatResp', message.from);
  answer.context = message.context;
  send(raft, answer);
}

/**
 * The receiver of InstallSnapshot. It answers even if it ignores the snapshot, so that the leader learns where to resume. It then
 * reports only its commit index, because later entries have not been compared with the leader's. Raft §7, Figure 13.
 */
function handleSnapshot(raft: Raft, message: Message): void {
  const snapshot = message.snapshot ?? EMPTY_SNAPSHOT;
  const answer = createMessage('MsgAppResp', message.from);
  if (restore(raft, snapshot)) {
    writeLine(raft.lines, INFO, 'snapshotRestored', [raft.id, raft.log.committed, snapshot.index, snapshot.term]);
    answer.index = lastIndex(raft.log);
  } else {
    writeLine(raft.lines, INFO, 'snapshotIgnored', [raft.id, raft.log.committed, snapshot.index, snapshot.term]);
    answer.index = raft.log.committed;
  }
  send(raft, answer);
}

/** Replaces the log and configuration with a snapshot, unless the log already contains it. Returns whether it did. */
function restore(raft: Raft, snapshot: Snapshot): boolean {
  const { log, lines } = raft;
  // A delayed or duplicate snapshot would take the state machine back in time.
  if (snapshot.index <= log.committed) return false;
  // Defensive, as in etcd: a candidate has already stepped down in `stepCandidate`, and a leader never gets here.
  if (raft.role !== 'StateFollower') {
    writeLine(lines, WARN, 'restoreAsLeader', [raft.id]);
    becomeFollower(raft, raft.term + 1, ZERO_ID);
    return false;
  }
  const { confState } = snapshot;
  // A snapshot from before this member was added would give it a configuration without itself. It waits for a newer one.
  const isMember = [confState.voters, confState.learners, confState.votersOutgoing].some((ids) => ids.includes(raft.id));
  if (!isMember) {
    writeLine(lines, WARN, 'restoreOutsideConf', [raft.id, confState]);
    return false;
  }
  if (termAt(log, snapshot.index) === snapshot.term) {
    // By Log Matching, the log already has everything in the snapshot. Replacing it would discard later entries that this member
    // may have acknowledged, and that the leader counts toward a quorum.
    writeLine(lines, INFO, 'fastForwarded', [raft.id, log.committed, lastIndex(log), lastTerm(log), snapshot.index, snapshot.term]);
    commitTo(log, snapshot.index);
    return false;
  }
  restoreLog(log, snapshot);
  restoreConfiguration(raft, confState);
  writeLine(lines, INFO, 'logRestored', [raft.id, log.committed, lastIndex(log), lastTerm(log), snapshot.index, snapshot.term]);
  return true;
}
