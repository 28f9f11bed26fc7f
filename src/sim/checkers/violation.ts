/** The invariants that the checkers verify, and the record of a violation. */
import type { SimTime } from '../run/scenario.ts';

export type CheckedInvariant =
  /** At most one leader can be elected in a given term. Raft Figure 3. */
  | 'electionSafety'
  /** A member votes for at most one candidate in a term, even across crashes. Raft §5.2. */
  | 'oneVote'
  /** A leader never overwrites or deletes entries in its log; it only appends. Raft Figure 3. */
  | 'leaderAppendOnly'
  /** Two logs with an entry of the same index and term are identical up to it. Raft Figure 3. */
  | 'logMatching'
  /** An entry committed in a term is in the logs of the leaders of all later terms. Raft Figure 3. */
  | 'leaderCompleteness'
  /** No two members apply or commit different entries at the same index. Raft Figure 3. */
  | 'stateMachineSafety'
  /** An entry that a leader commits is on the disks of a majority. Raft §5.3. */
  | 'quorumCommit'
  /** A member never truncates entries that it knows to be committed. */
  | 'committedStays'
  /** A restarted member has every entry that it had reported as durable. */
  | 'durability'
  /** A member applies only committed entries. */
  | 'applyCommitted'
  /** A member does not throw. */
  | 'threw'
  /** Reads and writes of a key take effect at one instant between call and return. */
  | 'linearizability'
  /** Revisions respect the real-time order of responses, and no two writes share one. */
  | 'revisionOrder'
  /** A read returns the latest write of its key at the response's revision. */
  | 'readsByRevision'
  /** Acknowledged writes can be read back from every member. */
  | 'readBack'
  /** After healing and settling, all members have the same state. */
  | 'agreement'
  /** After healing and settling, the cluster serves requests. */
  | 'recovery';

/** Where an invariant was violated. Fields that do not apply are 0 or ''. */
export interface Violation {
  readonly rule: CheckedInvariant;
  readonly time: SimTime;
  /** Ordinals. */
  readonly members: readonly number[];
  readonly term: number;
  readonly index: number;
  readonly key: string;
  readonly call: number;
}

/** A violation with defaults for the omitted fields. */
export function makeViolation(
  rule: CheckedInvariant,
  time: SimTime,
  fields: Partial<Omit<Violation, 'rule' | 'time'>> = {},
): Violation {
  return { rule, time, members: [], term: 0, index: 0, key: '', call: 0, ...fields };
}
