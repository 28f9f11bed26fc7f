/** The effect of each unsafe switch on the model. An answer that rests on a guarantee which a switch removes is `uncertain`. */
import type { UnsafeSwitch } from '../../sim/index.ts';
import type { MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import type { Model } from './model.ts';

type Guarantee =
  /** Raft's safety properties, without which an election may end in a panic or in two leaders. */
  | 'safety'
  /** A leader needs the votes of a quorum in its term. */
  | 'voteQuorum'
  /** A voter rejects a candidate whose log is less up to date. */
  | 'upToDateCheck'
  /** A voter rejects a log only for being less up to date. */
  | 'logComparison'
  /** A member's vote was cast in its current term. */
  | 'voteReset'
  /** A connected quorum elects a leader. */
  | 'election'
  /** A leader of an earlier term gets no entry into the log of a member of a later one. */
  | 'termCheck'
  /** A leader that sees a later term becomes a follower. */
  | 'stepDown'
  /** An acknowledgement counts only for the entries that it names. */
  | 'exactAcks'
  /** A leader commits the entries of earlier terms along with its own. */
  | 'olderEntries'
  /** A new leader probes from the end of its log, so a follower that is up to date needs no snapshot. */
  | 'probeFromEnd'
  /** Finding the last matching entry takes a round trip per term, not per entry. */
  | 'rejectionHint'
  /** A quorum is a majority. Otherwise a leader may be a quorum alone, yet it confirms a read only when a follower responds. */
  | 'majority'
  /** A follower that receives the leader's messages comes to have the leader's log. */
  | 'replication'
  /** A member starts with the entries that it has acknowledged. */
  | 'durability'
  /** A write returns OK only after its commit. */
  | 'writeQuorum'
  /** A read returns OK only after a quorum has confirmed a leader that has committed in its term. */
  | 'readQuorum';

const REMOVED_GUARANTEES: Readonly<Record<UnsafeSwitch, readonly Guarantee[]>> = {
  'count-only-own-vote': ['safety', 'voteQuorum'],
  'skip-up-to-date-check': ['safety', 'upToDateCheck'],
  'commit-old-term-entries': ['safety'],
  'forget-vote': ['safety'],
  'no-fsync': ['safety', 'durability'],
  'half-is-quorum': ['safety', 'majority'],
  'no-joint-consensus': ['safety'],
  'skip-prev-log-check': ['safety', 'replication'],
  'raw-heartbeat-commit': ['safety', 'replication'],
  'always-truncate': ['safety', 'replication'],
  'applied-index-without-data': ['safety'],
  'answer-before-commit': ['writeQuorum', 'readQuorum'],
  'local-read': ['readQuorum'],
  'lease-read': ['readQuorum'],
  'read-before-first-commit': ['readQuorum'],
  // The model reads this one from `Frame.timing`.
  'no-check-quorum': [],
  'revoke-without-quorum': [],
  'longest-log-wins': ['safety', 'upToDateCheck', 'logComparison'],
  'last-term-only': ['safety', 'upToDateCheck'],
  'never-step-down': ['safety', 'termCheck', 'stepDown', 'voteQuorum'],
  'match-from-log-length': ['safety', 'replication', 'exactAcks'],
  'keep-match-index': ['safety', 'replication'],
  'obey-old-leader': ['safety', 'termCheck'],
  'append-clears-vote': ['safety'],
  'count-stale-votes': ['safety', 'voteQuorum'],
  'strictly-newer-log': ['election', 'logComparison'],
  'keep-vote': ['election', 'voteReset'],
  'commit-scan-stops': ['olderEntries'],
  'term-and-length': ['election', 'logComparison'],
  'next-index-from-1': ['probeFromEnd'],
  'ignore-rejection-hint': ['rejectionHint'],
};

export function guarantees({ frame }: Pick<Model, 'frame'>, guarantee: Guarantee): boolean {
  return !frame.unsafe.some((name) => REMOVED_GUARANTEES[name].includes(guarantee));
}

/** Whether a switch keeps this leader from committing in its term, because its first uncommitted entry is of an earlier one. */
export function isCommitStuck(model: Pick<Model, 'frame'>, { log, commitIndex, term }: MemberFrame): boolean {
  return !guarantees(model, 'olderEntries') && commitIndex < logEnd(log) && logTerm(log, commitIndex + 1) < term;
}

/** Whether this leader has kept its role in a later term, and has no entry of that term. Until it has, it commits nothing and postpones reads. */
export function lacksOwnEntry(model: Pick<Model, 'frame'>, { log, term }: MemberFrame): boolean {
  return !guarantees(model, 'stepDown') && logTerm(log, logEnd(log)) < term;
}
