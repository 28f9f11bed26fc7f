/**
 * The statements that each unsafe switch makes untrue: rules, guarantees of the availability model, and reasons in the headline.
 */
import type { UnsafeSwitch } from '../../sim/index.ts';

export type Guarantee =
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

/** The names of rules and reasons are type-checked where they are read, because importing their types would make a cycle. */
interface SwitchEffects {
  /** The rules and departures that it removes or changes (`AnyRule`). */
  readonly rules: readonly string[];
  readonly guarantees: readonly Guarantee[];
  /** The reasons that the headline must not give (`Rationale`). */
  readonly reasons: readonly string[];
}

export const SWITCH_EFFECTS = {
  'count-only-own-vote': {
    rules: ['winElection'],
    guarantees: ['safety', 'voteQuorum'],
    reasons: ['preVote', 'votes', 'splitVotes', 'stepsDown'],
  },
  'skip-up-to-date-check': { rules: ['voteUpToDate'], guarantees: ['safety', 'upToDateCheck'], reasons: [] },
  'commit-old-term-entries': { rules: ['leaderCommit'], guarantees: ['safety'], reasons: [] },
  'forget-vote': { rules: ['persist'], guarantees: ['safety'], reasons: [] },
  'no-fsync': { rules: ['persist'], guarantees: ['safety', 'durability'], reasons: ['counting', 'onMajority'] },
  'half-is-quorum': {
    rules: ['winElection', 'leaderCommit'],
    guarantees: ['safety', 'majority'],
    reasons: ['counting', 'onMajority', 'readChecks', 'stepsDown', 'hearsNoQuorum'],
  },
  'local-read': { rules: ['readIndex'], guarantees: ['readQuorum'], reasons: ['readChecks'] },
  'answer-before-commit': { rules: ['clientCommand'], guarantees: ['writeQuorum', 'readQuorum'], reasons: ['readChecks'] },
  'lease-read': { rules: ['readIndex'], guarantees: ['readQuorum'], reasons: ['readChecks'] },
  'no-joint-consensus': { rules: [], guarantees: ['safety'], reasons: ['stepsDown'] },
  'skip-prev-log-check': { rules: ['appendPrev'], guarantees: ['safety', 'replication'], reasons: [] },
  'raw-heartbeat-commit': { rules: ['separateHeartbeats'], guarantees: ['safety', 'replication'], reasons: [] },
  'always-truncate': { rules: ['appendConflict'], guarantees: ['safety', 'replication'], reasons: ['gaveUp'] },
  'applied-index-without-data': { rules: [], guarantees: ['safety'], reasons: ['readChecks'] },
  'read-before-first-commit': { rules: ['readIndex'], guarantees: ['readQuorum'], reasons: ['readChecks'] },
  // The model reads this one from `Frame.timing`.
  'no-check-quorum': { rules: [], guarantees: [], reasons: [] },
  'revoke-without-quorum': { rules: [], guarantees: [], reasons: [] },
  'longest-log-wins': { rules: ['voteUpToDate'], guarantees: ['safety', 'upToDateCheck', 'logComparison'], reasons: [] },
  'last-term-only': { rules: ['voteUpToDate'], guarantees: ['safety', 'upToDateCheck'], reasons: [] },
  'never-step-down': {
    rules: ['higherTerm'],
    guarantees: ['safety', 'termCheck', 'stepDown', 'voteQuorum'],
    reasons: ['stepsDown'],
  },
  'match-from-log-length': {
    rules: ['appendSucceeded'],
    guarantees: ['safety', 'replication', 'exactAcks'],
    reasons: ['counting', 'onMajority'],
  },
  'keep-match-index': { rules: ['winElection'], guarantees: ['safety', 'replication'], reasons: [] },
  'obey-old-leader': { rules: ['appendTerm'], guarantees: ['safety', 'termCheck'], reasons: [] },
  'append-clears-vote': { rules: ['voteOnce'], guarantees: ['safety'], reasons: [] },
  'count-stale-votes': { rules: ['winElection'], guarantees: ['safety', 'voteQuorum'], reasons: ['stepsDown'] },
  'strictly-newer-log': { rules: ['voteUpToDate'], guarantees: ['election', 'logComparison'], reasons: [] },
  'keep-vote': { rules: ['higherTerm'], guarantees: ['election', 'voteReset'], reasons: [] },
  'commit-scan-stops': { rules: ['leaderCommit'], guarantees: ['olderEntries'], reasons: [] },
  'term-and-length': { rules: ['voteUpToDate'], guarantees: ['election', 'logComparison'], reasons: [] },
  'next-index-from-1': { rules: ['winElection'], guarantees: ['probeFromEnd'], reasons: [] },
  'ignore-rejection-hint': { rules: ['rejectionHints'], guarantees: ['rejectionHint'], reasons: [] },
} as const satisfies Record<UnsafeSwitch, SwitchEffects>;
