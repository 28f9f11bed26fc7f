/** Commit index and vote result for majority and joint quorums (etcd-io/raft:quorum). Raft §5.2, §5.3; joint consensus: §6. */
import type { RaftRules, VoteResult } from './rules.ts';
import type { LogIndex, MemberId } from './types.ts';

/**
 * The highest index that a quorum of one majority configuration has acknowledged. Infinity if it has no voters, so that the other
 * half of a joint configuration decides.
 *
 * @param acks one index per voter in the first `count` slots, 0 if it has not responded; reordered by the call
 */
export function quorumIndex(rules: RaftRules, acks: LogIndex[], count: number): LogIndex {
  if (count === 0) return Number.POSITIVE_INFINITY;
  // In ascending order, a quorum has at least the index at this position: of 3 5 7 8 9, three members have 7.
  const rank = count - rules.quorumSize(count); // 1 <= quorum size <= count
  if (count > INSERTION_SORT_MAX) return select(acks, count, rank);
  // Insertion sort: a configuration has a handful of voters, and their indexes are nearly equal.
  for (let i = 1; i < count; i++) {
    const value = acks[i] as LogIndex; // i < count
    let j = i - 1;
    for (; j >= 0 && (acks[j] as LogIndex) > value; j--) acks[j + 1] = acks[j] as LogIndex; // 0 <= j < count
    acks[j + 1] = value;
  }
  return acks[rank] as LogIndex; // 0 <= rank < count
}

/** Above this many voters, quickselect replaces the sort. */
const INSERTION_SORT_MAX = 24;

/** Quickselect (C. A. R. Hoare's FIND, 1961): returns the value at `rank` in sorted order. Reorders the first `count` items. */
function select(acks: LogIndex[], count: number, rank: number): LogIndex {
  let low = 0;
  let high = count - 1;
  while (low < high) {
    const pivot = acks[(low + high) >>> 1] as LogIndex; // low <= middle <= high
    let i = low;
    let j = high;
    while (i <= j) {
      while ((acks[i] as LogIndex) < pivot) i++; // stops at the pivot or at a value swapped past it
      while ((acks[j] as LogIndex) > pivot) j--;
      if (i > j) break;
      const larger = acks[i] as LogIndex;
      acks[i++] = acks[j] as LogIndex;
      acks[j--] = larger;
    }
    if (rank <= j) high = j;
    else if (rank >= i) low = i;
    else break;
  }
  return acks[rank] as LogIndex;
}

/** The vote result in one majority configuration. An empty one counts as won, so that the other half decides. */
export function voteResult(rules: RaftRules, voters: readonly MemberId[], votes: ReadonlyMap<MemberId, boolean>): VoteResult {
  if (voters.length === 0) return 'VoteWon';
  let yes = 0;
  let missing = 0;
  for (const voter of voters) {
    const vote = votes.get(voter);
    if (vote === undefined) missing++;
    else if (vote) yes++;
  }
  return rules.electionResult(yes, missing, rules.quorumSize(voters.length));
}

/** The vote result in a joint configuration: won if both halves are won, lost if either is lost. */
export function jointVoteResult(
  rules: RaftRules,
  incoming: readonly MemberId[],
  outgoing: readonly MemberId[],
  votes: ReadonlyMap<MemberId, boolean>,
): VoteResult {
  const one = voteResult(rules, incoming, votes);
  const other = voteResult(rules, outgoing, votes);
  if (one === other) return one;
  return one === 'VoteLost' || other === 'VoteLost' ? 'VoteLost' : 'VotePending';
}
