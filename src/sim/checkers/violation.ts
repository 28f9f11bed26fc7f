/** The invariants that the checkers verify, and the record of a violation. */
import type { SimTime } from '../run/scenario.ts';
import type { ClientRule } from './clients/findings.ts';
import type { Fact } from './facts.ts';

/** The invariants as the page lists them: the five of Raft's Figure 3, then etcd's guarantees. */
export const INVARIANTS = [
  'electionSafety',
  'leaderAppendOnly',
  'logMatching',
  'leaderCompleteness',
  'stateMachineSafety',
  'durability',
  'replicaAgreement',
  'linearizability',
  'watches',
  'leases',
] as const;

export type Invariant = (typeof INVARIANTS)[number];

/** The individual rules that are checked. */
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
  /** No leader commits another entry in place of an acknowledged write. */
  | 'lostWrite'
  /** Members that have applied the same index have the same store. */
  | 'replicaAgreement'
  /** A member applies only committed entries. */
  | 'applyCommitted'
  /** A member does not throw. */
  | 'threw'
  | ClientRule
  /** Acknowledged writes can be read back from every member. */
  | 'readBack'
  /** After healing and settling, all members have the same state. */
  | 'agreement'
  /** After healing and settling, the cluster serves requests. */
  | 'recovery';

const INVARIANT_OF: Readonly<Record<CheckedInvariant, Invariant | undefined>> = {
  electionSafety: 'electionSafety',
  oneVote: 'electionSafety',
  leaderAppendOnly: 'leaderAppendOnly',
  logMatching: 'logMatching',
  leaderCompleteness: 'leaderCompleteness',
  stateMachineSafety: 'stateMachineSafety',
  committedStays: 'stateMachineSafety',
  applyCommitted: 'stateMachineSafety',
  quorumCommit: 'durability',
  durability: 'durability',
  lostWrite: 'durability',
  readBack: 'durability',
  replicaAgreement: 'replicaAgreement',
  agreement: 'replicaAgreement',
  linearizability: 'linearizability',
  revisionOrder: 'linearizability',
  readsByRevision: 'linearizability',
  monotonicReads: 'linearizability',
  watchOrdered: 'watches',
  watchUnique: 'watches',
  watchReliable: 'watches',
  watchAtomic: 'watches',
  watchResumable: 'watches',
  watchProgress: 'watches',
  leaseNeverEarly: 'leases',
  leaseAllOrNothing: 'leases',
  threw: undefined,
  recovery: undefined,
};

/** The listed invariant that a rule belongs to. Undefined for the two rules that only `sim` reports: `threw` and `recovery`. */
export function invariantOf(rule: CheckedInvariant): Invariant | undefined {
  return INVARIANT_OF[rule];
}

/** Whether the rule only supports its invariant: breaking it makes damage possible, but none need have happened yet. */
export function isSupportingRule(rule: CheckedInvariant): boolean {
  return rule === 'oneVote' || rule === 'quorumCommit' || rule === 'durability' || rule === 'applyCommitted';
}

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
  /** The two facts that contradict each other; the second is the event at `time`. Undefined for the final checks of `sim`. */
  readonly facts: readonly [Fact, Fact] | undefined;
}

/** A violation with defaults for the omitted fields. */
export function makeViolation(
  rule: CheckedInvariant,
  time: SimTime,
  fields: Partial<Omit<Violation, 'rule' | 'time'>> = {},
): Violation {
  return { rule, time, members: [], term: 0, index: 0, key: '', call: 0, facts: undefined, ...fields };
}
