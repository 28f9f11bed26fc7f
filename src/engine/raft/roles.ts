/** Changes of role and term (etcd-io/raft:raft.go, become…). Raft §5.1, §5.2. */
import { ZERO_ID } from '../../base/index.ts';
import { makeEntry } from './entry.ts';
import { INFO, writeLine } from './lineSink.ts';
import { lastIndex } from './log.ts';
import { RaftPanic } from './panic.ts';
import { becomeReplicate, restartProgress } from './progress.ts';
import { createReadTracker } from './readTracker.ts';
import { appendEntries } from './replication.ts';
import { drawElectionTimeout, type Raft } from './state.ts';
import { findProgress } from './tracker.ts';
import type { MemberId, Term } from './types.ts';

export function becomeFollower(raft: Raft, term: Term, lead: MemberId): void {
  reset(raft, term);
  raft.lead = lead;
  raft.role = 'StateFollower';
  writeLine(raft.lines, INFO, 'becameFollower', [raft.id, raft.term]);
}

export function becomeCandidate(raft: Raft): void {
  if (raft.role === 'StateLeader') throw new RaftPanic('invalid transition [leader -> candidate]');
  reset(raft, raft.term + 1);
  raft.vote = raft.id;
  raft.role = 'StateCandidate';
  writeLine(raft.lines, INFO, 'becameCandidate', [raft.id, raft.term]);
}

/**
 * Starts a PreVote round, which changes neither term nor vote. A cut-off member would otherwise raise its term at every timeout,
 * and depose a healthy leader with it on its return. Thesis §9.6.
 */
export function becomePreCandidate(raft: Raft): void {
  if (raft.role === 'StateLeader') throw new RaftPanic('invalid transition [leader -> pre-candidate]');
  raft.tracker.votes.clear();
  // A timeout restarts the timer. With a leader still set, that would look like a fresh lease to `isLeaseHeld`, and the members of
  // a cluster whose leader is dead would keep ignoring each other's pre-votes.
  raft.lead = ZERO_ID;
  raft.role = 'StatePreCandidate';
  writeLine(raft.lines, INFO, 'becamePreCandidate', [raft.id, raft.term]);
}

/**
 * Becomes leader and appends an empty entry. Only an entry of its own term can commit those that it has inherited (`mayCommit`), so
 * without one they, and all reads, would wait for the next write. Raft §5.4.2, §8.
 */
export function becomeLeader(raft: Raft): void {
  if (raft.role === 'StateFollower') throw new RaftPanic('invalid transition [follower -> leader]');
  reset(raft, raft.term);
  raft.lead = raft.id;
  raft.role = 'StateLeader';
  const self = findProgress(raft.tracker, raft.id);
  // The leader is part of its own quorums, and needs no probe or heartbeat to know its own log.
  if (self !== undefined) {
    becomeReplicate(self);
    self.recentActive = true;
  }
  // The inherited entries may contain a conf change, and accepting another would make two pending. Waiting until all of them are
  // applied is simpler than searching them.
  raft.pendingConfIndex = lastIndex(raft.log);
  if (!appendEntries(raft, [makeEntry(0, 0, 'EntryNormal', undefined)])) throw new RaftPanic('empty entry was dropped');
  writeLine(raft.lines, INFO, 'becameLeader', [raft.id, raft.term]);
}

function reset(raft: Raft, term: Term): void {
  const { lab } = raft.rules;
  // Only a new term frees the vote. If stepping down cleared it, a member could vote twice in one term.
  if (term !== raft.term) {
    raft.term = term;
    raft.vote = lab.voteInNewTerm?.(raft.vote) ?? ZERO_ID;
  }
  raft.lead = ZERO_ID;
  raft.electionElapsed = 0;
  raft.heartbeatElapsed = 0;
  drawElectionTimeout(raft);
  raft.leadTransferee = ZERO_ID;
  raft.tracker.votes.clear();
  const last = lastIndex(raft.log);
  // Entries that a peer acknowledged may have been overwritten since. nextIndex is only a guess, which the consistency check
  // corrects. Raft §5.3, Figure 2.
  for (const peer of raft.tracker.progress) {
    const matchIndex = peer.id === raft.id ? last : (lab.initialMatchIndex?.(peer.matchIndex, last) ?? 0);
    restartProgress(peer, matchIndex, lab.initialNextIndex?.(matchIndex) ?? last + 1);
  }
  raft.pendingConfIndex = 0;
  raft.uncommittedSize = 0;
  // Unconfirmed reads are dropped. Their indexes may already be stale, and a quorum in a later term would wrongly confirm them.
  raft.reads = createReadTracker();
}
