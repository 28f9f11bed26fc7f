/**
 * Hooks through which the lab makes a member misbehave (`src/sim/unsafe/brokenRules.ts`). They are not part of Raft or etcd, and a
 * correct member has none. When reading, skip every `if` that tests a `lab…`, and read `lab.… ?? value` as `value`.
 */
import { ZERO_ID } from '../../base/index.ts';
import type { Entry, HardState, LogIndex, MemberId, Message, RaftRole, Term } from './types.ts';

export interface LabHooks {
  /** Whether the member adopts a higher term without becoming a follower. */
  readonly keepsRole?: (role: RaftRole) => boolean;
  /** Whether an append of an older term is accepted. */
  readonly acceptsOlderAppend?: (role: RaftRole) => boolean;
  /** Whether a vote of an older term is counted. */
  readonly countsOlderVote?: (role: RaftRole) => boolean;
  /** votedFor at the start of a new term. */
  readonly voteInNewTerm?: (vote: MemberId) => MemberId;
  /** votedFor after a message from the leader. */
  readonly voteAfterAppend?: () => MemberId;
  /** A peer's matchIndex in a new term or role. */
  readonly initialMatchIndex?: (previous: LogIndex, lastIndex: LogIndex) => LogIndex;
  /** A peer's nextIndex in a new term or role. It must be above `matchIndex`. */
  readonly initialNextIndex?: (matchIndex: LogIndex) => LogIndex;
  /** The index that the leader takes a peer to have acknowledged. */
  readonly acknowledgedIndex?: (lastIndex: LogIndex) => LogIndex;
  /** The prevLogIndex to try after a rejection, instead of the follower's hint. */
  readonly retryIndex?: (rejected: LogIndex) => LogIndex;
  /** The index from which a matching append replaces the log; 0 to leave it unchanged. */
  readonly appendFrom?: (entries: readonly Entry[]) => LogIndex;
  /** Whether the leader withholds a commit that `mayCommit` allows. */
  readonly blocksCommit?: (firstUncommittedTerm: Term | undefined, term: Term) => boolean;
  /** The hard state to persist instead of the real one. */
  readonly durableHardState?: (hardState: HardState) => HardState;
}

export const NO_LAB_HOOKS: LabHooks = {};

interface MemberState {
  readonly role: RaftRole;
  term: Term;
  vote: MemberId;
}

/** Whether the message is of an older term, and a hook makes the member handle it all the same. */
export function labAcceptsOlderTerm(lab: LabHooks, { role, term }: Omit<MemberState, 'vote'>, message: Message): boolean {
  if (message.term >= term) return false;
  if (message.type === 'MsgApp') return lab.acceptsOlderAppend?.(role) === true;
  return message.type === 'MsgVoteResp' && !message.reject && lab.countsOlderVote?.(role) === true;
}

/** Adopts a higher term without stepping down, if `keepsRole` says so. Returns whether it did. */
export function labAdoptTermInRole(lab: LabHooks, member: MemberState, term: Term): boolean {
  if (!lab.keepsRole?.(member.role)) return false;
  member.term = term;
  member.vote = lab.voteInNewTerm?.(member.vote) ?? ZERO_ID;
  return true;
}
