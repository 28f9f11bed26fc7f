/** The effect of each unsafe switch on the model. An answer that rests on a guarantee which a switch removes is `uncertain`. */
import type { UnsafeSwitch } from '../../sim/index.ts';
import type { Model } from './model.ts';

type Guarantee =
  /** Raft's safety properties, without which an election may end in a panic or in two leaders. */
  | 'safety'
  /** A leader needs the votes of a quorum. */
  | 'voteQuorum'
  /** A voter rejects a candidate whose log is less up to date. */
  | 'upToDateCheck'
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
  'longest-log-wins': ['safety'],
  'last-term-only': ['safety'],
  'never-step-down': ['safety'],
  'match-from-log-length': ['safety'],
  'keep-match-index': ['safety'],
  'obey-old-leader': ['safety'],
  'append-clears-vote': ['safety'],
  'count-stale-votes': ['safety'],
  'strictly-newer-log': ['safety'],
  'keep-vote': ['safety'],
  'commit-scan-stops': ['safety'],
  'term-and-length': ['safety'],
  'next-index-from-1': [],
  'ignore-rejection-hint': [],
};

export function guarantees({ frame }: Model, guarantee: Guarantee): boolean {
  return !frame.unsafe.some((name) => REMOVED_GUARANTEES[name].includes(guarantee));
}
