/** Cheap run-time invariant checks on one Raft node. */
import { assert } from '../../base/index.ts';
import { lastIndex } from './log.ts';
import type { Progress } from './progress.ts';
import type { Raft } from './state.ts';

/**
 * Asserts a node's local invariants. Runs after every message, including those stepped by a tick or by `advance`. The simulator's
 * checkers cover the invariants between members.
 */
export function assertRaftInvariants(raft: Raft): void {
  const { log } = raft;
  const { unstable } = log;
  const last = lastIndex(log);
  // This is a hot path, so the diagnostic values are collected only on failure.
  if (!(log.applied <= log.applying)) failInvariant(raft, 'nothing is applied before it is handed out');
  if (!(log.applying <= log.committed)) failInvariant(raft, 'nothing is handed out before it is committed');
  if (!(log.committed <= last)) failInvariant(raft, 'the commit index lies within the log');
  if (!(unstable.offset <= unstable.offsetInProgress)) failInvariant(raft, 'what is in progress starts with what is unstable');
  if (!(unstable.offsetInProgress <= last + 1)) failInvariant(raft, 'what is in progress ends with the log');
  if (raft.role !== 'StateLeader') return;
  if (raft.lead !== raft.id) failInvariant(raft, 'a leader follows itself');
  if (raft.term === 0) failInvariant(raft, 'a leader has a term above 0');
  const peers = raft.tracker.progress;
  for (let i = 0; i < peers.length; i++) {
    const peer = peers[i] as Progress; // i < length
    // After a loss of data a peer can acknowledge more than the leader has. etcd then sends a snapshot, which lowers nextIndex.
    if (!(peer.matchIndex < peer.nextIndex || peer.state === 'StateSnapshot')) failInvariant(raft, 'matchIndex trails nextIndex');
    if (!(peer.inflights.count === 0 || peer.state === 'StateReplicate'))
      failInvariant(raft, 'only a replicating peer has appends in flight');
  }
}

function failInvariant(raft: Raft, fact: string): never {
  const { committed, applying, applied, unstable } = raft.log;
  assert(false, fact, {
    id: raft.id,
    term: raft.term,
    role: raft.role,
    lead: raft.lead,
    last: lastIndex(raft.log),
    committed,
    applying,
    applied,
    offset: unstable.offset,
    offsetInProgress: unstable.offsetInProgress,
    progress: raft.tracker.progress,
  });
}
