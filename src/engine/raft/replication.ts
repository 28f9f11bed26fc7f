/**
 * Log replication on the leader: appends, commits, heartbeats and snapshots for lagging peers (etcd-io/raft:raft.go). Raft §5.3.
 */
import { makeEntry, payloadSize } from './entry.ts';
import { inflightsFull } from './inflights.ts';
import { DEBUG, fatal, isEnabled, WARN, writeLine } from './lineSink.ts';
import { appendToLog, commitTo, entriesFrom, firstIndex, lastIndex, logSnapshot, termAt } from './log.ts';
import { createMessage, NO_ENTRIES } from './message.ts';
import { RaftPanic } from './panic.ts';
import { becomeSnapshot, describeProgress, isPaused, type Progress, sentEntries } from './progress.ts';
import { encodePosition } from './readTracker.ts';
import { send } from './send.ts';
import type { Raft } from './state.ts';
import { trackerQuorumIndex } from './tracker.ts';
import { type Entry, RAFT_ERROR_TEXT } from './types.ts';

/**
 * Appends entries to the leader's log, assigning its term and the next indexes. The leader acknowledges them to itself once they
 * are durable, like a follower. Counting its copy earlier could commit an entry that a crash then leaves on a minority.
 *
 * @returns false if the limit on uncommitted data would be exceeded
 */
export function appendEntries(raft: Raft, entries: readonly Entry[]): boolean {
  const last = lastIndex(raft.log);
  const stamped: Entry[] = [];
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i] as Entry; // i < length
    // The placeholder for a rejected conf change is the only normal entry that encodes its type.
    const writesType = entry.type !== 'EntryNormal' || entry === REFUSED_CHANGE;
    stamped.push(makeEntry(raft.term, last + 1 + i, entry.type, entry.data, writesType));
  }
  if (!growUncommitted(raft, payloadSize(stamped))) {
    writeLine(raft.lines, WARN, 'quotaExceeded', [raft.id]);
    return false;
  }
  const acknowledgement = createMessage('MsgAppResp', raft.id);
  acknowledgement.index = appendToLog(raft.log, stamped);
  send(raft, acknowledgement);
  return true;
}

/** The empty entry that replaces a rejected conf change. */
export const REFUSED_CHANGE: Entry = makeEntry(0, 0, 'EntryNormal', undefined, true);

/** Releases the quota of applied entries. Entries of earlier terms were never counted, so the difference can be negative. */
export function shrinkUncommitted(raft: Raft, entries: readonly Entry[]): void {
  raft.uncommittedSize = Math.max(0, raft.uncommittedSize - payloadSize(entries));
}

/** Commits what a quorum holds, if it ends in an entry of this term; `mayCommit` shows why. Raft §5.4.2. */
export function maybeCommit(raft: Raft): boolean {
  const index = trackerQuorumIndex(raft.rules, raft.tracker);
  const { committed } = raft.log;
  if (!raft.rules.mayCommit(index, committed, termAt(raft.log, index), raft.term)) return false;
  if (raft.rules.lab.blocksCommit?.(termAt(raft.log, committed + 1), raft.term)) return false;
  commitTo(raft.log, index);
  return true;
}

/** Sends an append to every peer in id order. An empty append still carries the commit index. */
export function broadcastAppend(raft: Raft): void {
  const peers = raft.tracker.progress;
  for (let i = 0; i < peers.length; i++) {
    const peer = peers[i] as Progress; // i < length
    if (peer.id !== raft.id) sendAppend(raft, peer, true);
  }
}

/**
 * Sends a peer its missing entries, within its inflight window and the message size limit; a snapshot if they were compacted.
 *
 * @param emptyAllowed send also if there are no entries
 * @returns whether a message was sent
 */
export function sendAppend(raft: Raft, peer: Progress, emptyAllowed: boolean): boolean {
  if (isPaused(peer)) return false;
  const { log } = raft;
  const previous = peer.nextIndex - 1;
  const previousTerm = termAt(log, previous);
  // Without the term of the preceding entry, the peer could not run the consistency check.
  if (previousTerm === undefined) return sendSnapshot(raft, peer);
  // A full window gets no entries, but still an empty append. If everything in flight was lost, no acknowledgement would ever free
  // the window; the rejection of this append does.
  const isThrottled = peer.state === 'StateReplicate' && inflightsFull(peer.inflights);
  const entries = isThrottled ? NO_ENTRIES : entriesFrom(log, peer.nextIndex, raft.config.maxSizePerMsg);
  if (entries.length === 0 || entries === 'compacted') {
    if (!emptyAllowed) return false;
    if (entries === 'compacted') return sendSnapshot(raft, peer);
  }
  const message = createMessage('MsgApp', peer.id);
  message.index = previous;
  message.logTerm = previousTerm;
  message.entries = entries;
  message.commit = log.committed;
  send(raft, message);
  sentEntries(peer, entries.length, payloadSize(entries));
  peer.sentCommit = log.committed;
  return true;
}

/**
 * Sends a heartbeat to every peer in id order, including learners. In the paper it is an empty append. Here it is a separate
 * message without flow control, or a peer whose appends are paused would time out. It carries the position of the latest
 * unconfirmed read.
 */
export function broadcastHeartbeat(raft: Raft): void {
  const { confirmed, unconfirmed } = raft.reads;
  const context = unconfirmed.length === 0 ? undefined : encodePosition(confirmed + unconfirmed.length);
  for (const peer of raft.tracker.progress) {
    if (peer.id === raft.id) continue;
    // The peer may have conflicting entries beyond `matchIndex`, which it must not commit.
    const commit = raft.rules.heartbeatCommit(peer.matchIndex, raft.log.committed);
    const message = createMessage('MsgHeartbeat', peer.id);
    message.commit = commit;
    message.context = context;
    send(raft, message);
    peer.sentCommit = commit;
  }
}

function sendSnapshot(raft: Raft, peer: Progress): boolean {
  const { log, lines } = raft;
  // A snapshot is the whole state machine. For a peer that is down it would be built and sent in vain, again after each failure.
  if (!peer.recentActive) {
    writeLine(lines, DEBUG, 'snapshotToInactive', [peer.id]);
    return false;
  }
  const snapshot = logSnapshot(log);
  // Giving up is safe: the progress is unchanged, so the next heartbeat response tries again.
  if (snapshot === 'snapshotTemporarilyUnavailable') {
    writeLine(lines, DEBUG, 'snapshotUnavailable', [raft.id, peer.id]);
    return false;
  }
  if (typeof snapshot === 'string') return fatal(lines, RAFT_ERROR_TEXT[snapshot]);
  if (snapshot.index === 0) throw new RaftPanic('need non-empty snapshot');
  if (isEnabled(lines, DEBUG)) {
    writeLine(lines, DEBUG, 'sentSnapshot', [
      raft.id,
      firstIndex(log),
      log.committed,
      snapshot.index,
      snapshot.term,
      peer.id,
      describeProgress(peer),
    ]);
  }
  becomeSnapshot(peer, snapshot.index);
  if (isEnabled(lines, DEBUG)) writeLine(lines, DEBUG, 'pausedReplication', [raft.id, peer.id, describeProgress(peer)]);
  const message = createMessage('MsgSnap', peer.id);
  message.snapshot = snapshot;
  send(raft, message);
  return true;
}

/**
 * Reserves quota. An oversized proposal passes if nothing is uncommitted, or it could never be accepted. An empty one always
 * passes, because a new leader's first entry and the entry that leaves a joint configuration must not be dropped.
 */
function growUncommitted(raft: Raft, size: number): boolean {
  if (raft.uncommittedSize > 0 && size > 0 && raft.uncommittedSize + size > raft.config.maxUncommittedEntriesSize) return false;
  raft.uncommittedSize += size;
  return true;
}
