/** Why a candidate lacks a vote: it was refused, or a message was lost. */

/** Why a voter (an ordinal) did not vote for a candidate. `isAnswered`: it rejected the request; otherwise it ignored it. */
export type Refusal = { readonly voter: number; readonly at: number; readonly isAnswered: boolean } & (
  | {
      /** The voter's last entry, by term and index, is newer than the candidate's. Raft §5.4.1. */
      readonly type: 'newerLog';
      readonly term: number;
      readonly index: number;
      readonly candidateTerm: number;
      readonly candidateIndex: number;
    }
  /** It has already voted in that term. */
  | { readonly type: 'voted'; readonly term: number; readonly vote: number }
  /**
   * It had heard from a leader `ago` µs earlier; the leader may be itself. Thesis §4.2.3. `wasBlocked`: it was waiting for an fsync
   * on a faulty disk, and so did not tick.
   */
  | { readonly type: 'hearsLeader'; readonly leader: number; readonly ago: number; readonly wasBlocked?: boolean }
  /** It was in `term` when the candidate campaigned for an earlier one. */
  | { readonly type: 'laterTerm'; readonly term: number; readonly asked: number }
);

/** A lost message of a campaign: the request to `voter`, or with `isGrant` its vote. */
export interface LostVote {
  /** Of its `Flight`. */
  readonly id: number;
  readonly term: number;
  readonly sentAt: number;
  readonly voter: number;
  readonly isGrant: boolean;
  readonly isPreVote: boolean;
}

type FactsOf<Type> = Omit<Extract<Refusal, { type: Type }>, keyof Refusal | 'vote' | 'leader'>;

/** A `Refusal` with the members' names, for a sentence. */
export type VoteRejection = { readonly voter: string; readonly candidate: string } & (
  | ({ readonly type: 'laterTerm' } & FactsOf<'laterTerm'>)
  /** The type is `comparedLogs` if a switch has changed the comparison. */
  | ({ readonly type: 'newerLog' | 'comparedLogs' } & FactsOf<'newerLog'>)
  /** The type is `hasVote` if a switch may have kept the vote from an earlier term. */
  | ({ readonly type: 'voted' | 'hasVote'; readonly vote: string } & FactsOf<'voted'>)
  | { readonly type: 'leads' }
  | ({
      readonly type: 'hearsLeader';
      readonly voters: readonly string[];
      readonly leader: string;
      /** Says why `ago` exceeds the election timeout: the voters were blocked in fsync, or missed ticks for another reason. */
      readonly overdue: 'fsync' | 'ticks' | undefined;
      readonly isAnswered: boolean;
    } & FactsOf<'hearsLeader'>)
);
