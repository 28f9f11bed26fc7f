/** The ReadIndex protocol for linearizable reads (etcd-io/raft:read_only.go, raft.go). Raft §8, thesis §6.4. */
import { type Bytes, ZERO_ID } from '../../base/index.ts';
import { ERROR, writeLine } from './lineSink.ts';
import { termAt } from './log.ts';
import { createMessage } from './message.ts';
import { decodePosition } from './readTracker.ts';
import { broadcastHeartbeat } from './replication.ts';
import { send } from './send.ts';
import type { Raft } from './state.ts';
import { ackQuorumIndex, isSingleVoter, isVoter } from './tracker.ts';
import type { LogIndex, MemberId, Message } from './types.ts';

/**
 * Handles MsgReadIndex on the leader. Putting reads in the log would be linearizable too, but cost a disk write each. The read is
 * postponed until the leader has committed an entry of its own term (`mayTakeReads`); as in etcd, a single voter does not wait.
 */
export function handleReadIndex(raft: Raft, request: Message): void {
  const hasSingleVoter = isSingleVoter(raft.tracker.config);
  if (!hasSingleVoter && !mayTakeReads(raft)) raft.postponedReads.push(request);
  else serveRead(raft, request, hasSingleVoter);
}

/** Serves the postponed reads after the commit index has advanced. */
export function releasePostponedReads(raft: Raft): void {
  if (raft.postponedReads.length === 0) return;
  if (!mayTakeReads(raft)) {
    writeLine(raft.lines, ERROR, 'readReleasedTooEarly', []);
    return;
  }
  const requests = raft.postponedReads;
  raft.postponedReads = [];
  for (const request of requests) serveRead(raft, request, false);
}

/** Records the read position in a heartbeat response, and responds to the reads that a quorum has confirmed, oldest first. */
export function acknowledgeRead(raft: Raft, from: MemberId, context: Bytes): void {
  const { reads } = raft;
  // Responses can be reordered, and an old one must not withdraw a newer acknowledgement.
  reads.acks.set(from, Math.max(reads.acks.get(from) ?? 0, decodePosition(context)));
  const confirmed = Math.min(
    ackQuorumIndex(raft.rules, raft.tracker.config, reads.acks),
    reads.confirmed + reads.unconfirmed.length, // an empty configuration yields Infinity
  );
  if (confirmed <= reads.confirmed) return;
  const answered = reads.unconfirmed.splice(0, confirmed - reads.confirmed);
  reads.confirmed = confirmed;
  for (const { request, index } of answered) answerRead(raft, request, index);
}

function mayTakeReads(raft: Raft): boolean {
  return raft.rules.mayTakeReads(termAt(raft.log, raft.log.committed), raft.term);
}

function serveRead(raft: Raft, request: Message, hasSingleVoter: boolean): void {
  // Every write that was acknowledged before this read arrived is at or below this index, unless a newer leader had been elected by
  // then. The heartbeats below rule that out.
  const index = raft.log.committed;
  const isSelfVoter = isVoter(raft.tracker.config, raft.id);
  if (!raft.rules.mustConfirmRead(raft.config.readOnlyOption, hasSingleVoter, isSelfVoter)) {
    answerRead(raft, request, index);
    return;
  }
  const { reads } = raft;
  reads.unconfirmed.push({ request, index });
  // The leader is part of the quorum, but gets no heartbeat to respond to.
  reads.acks.set(raft.id, reads.confirmed + reads.unconfirmed.length);
  broadcastHeartbeat(raft);
}

/** Returns only the index. The member that was asked applies up to it and reads its own store, which spares the leader. */
function answerRead(raft: Raft, request: Message, index: LogIndex): void {
  if (request.from === ZERO_ID || request.from === raft.id) {
    const entry = request.entries[0];
    if (entry === undefined) throw new RangeError('index out of range [0] with length 0'); // upstream crashes as well
    raft.readStates.push({ index, context: entry.data ?? '' });
    return;
  }
  const answer = createMessage('MsgReadIndexResp', request.from);
  answer.index = index;
  answer.entries = request.entries;
  send(raft, answer);
}
