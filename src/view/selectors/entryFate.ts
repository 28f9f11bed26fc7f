/**
 * Decides whether an entry is, can still be, or can never be committed. The log grid, the headline and the console all use it. Raft
 * §5.3, §5.4.
 */
import { guarantees, leaderWithQuorum } from '../availability/index.ts';
import type { CallFrame, Flight, Frame, MemberFrame } from '../frame/frame.ts';
import { hasNewerLog, logEnd, logTerm } from '../frame/lookup.ts';
import { votersOf } from '../frame/membership.ts';
import { hasQuorum } from '../frame/quorum.ts';

export type EntryFate =
  /** Final. */
  | 'committed'
  /** Another entry is committed at its index. */
  | 'replaced'
  /** The leader that can commit has it. */
  | 'leads'
  /** The leader that can commit does not have it. */
  | 'overwrittenByLeader'
  /** No leader can commit now, no member that holds it can be elected (Raft §5.4.1), and it is not in flight to another member. */
  | 'lost'
  /** The next leader decides. */
  | 'open';

/** Term of the committed entry at `index`; 0 if it is not committed yet, or was compacted before the trace reported it. */
export function committedTerm(frame: Pick<Frame, 'committed'>, index: number): number {
  return logTerm(frame.committed, index);
}

/** The fate of the entry with this term and index. */
export function fateOf(frame: Frame, term: number, index: number): EntryFate {
  const committed = committedTerm(frame, index);
  if (committed !== 0) return committed === term ? 'committed' : 'replaced';
  const leader = leaderWithQuorum(frame);
  // A leader that a later one has deposed decides nothing, even if it has not heard of that yet.
  if (leader !== undefined && leader.term >= frame.lastLedTerm)
    return logTerm(leader.log, index) === term ? 'leads' : 'overwrittenByLeader';
  const isHeld = frame.members.some((member) => logTerm(member.log, index) === term && canStillWin(frame, member));
  return isHeld || frame.flights.some((flight) => mayCarry(flight, term, index)) ? 'open' : 'lost';
}

/**
 * Whether only members that hold the entry can lead from now on, judging by the logs. A holder counts as lacking it until it is
 * on its disk, because a crash would lose it. Raft §5.4.1.
 */
export function isOnEveryElectable(frame: Frame, term: number, index: number): boolean {
  return frame.members.every((member) => {
    const isHeld = index < member.firstIndex || logTerm(member.log, index) === term;
    if (isHeld) return member.durableIndex >= index || !canStillWin(frame, member, member.durableIndex);
    const isLaterLeader = member.role === 'leader' && member.term > term;
    return !isLaterLeader && !canStillWin(frame, member) && !canStillWin(frame, member, member.durableIndex);
  });
}

/** Whether an append in flight may carry the entry. Its sender may have stopped, but its recipient could still be elected. */
function mayCarry({ kind, lostAt, index: last, count, term: sent }: Flight, term: number, index: number): boolean {
  return kind === 'append' && lostAt === undefined && sent >= term && last - count < index && index <= last;
}

/**
 * The final fate of an entry; undefined while it is open. Once a newer term has committed an entry, no later entry of an older term
 * can be committed, because terms never decrease along a log. Raft §5.4.3.
 */
export function finalFateOf(
  frame: Pick<Frame, 'committed' | 'unsafe'>,
  term: number,
  index: number,
): 'committed' | 'lost' | undefined {
  const committed = committedTerm(frame, index);
  if (committed !== 0 && committed === term) return 'committed';
  const last = logEnd(frame.committed);
  const isSuperseded = committed !== 0 || (index > last && committedTerm(frame, last) > term);
  return isSuperseded && guarantees({ frame }, 'safety') ? 'lost' : undefined;
}

/** Whether the entry that a member holds at `index` can never be committed. A replaced cluster has its own committed log. */
export function isDoomedOn(frame: Frame, member: MemberFrame, index: number): boolean {
  return member.former === undefined && finalFateOf(frame, logTerm(member.log, index), index) === 'lost';
}

/** A call's entry, and the member that was asked. */
export type CallEntry = Pick<CallFrame, 'member' | 'term' | 'index'>;

/**
 * The fate of a call's entry. A cluster that was replaced reuses the new one's terms and indexes, so there only the member's log
 * counts.
 */
export function callFateOf(frame: Frame, { member, term, index }: CallEntry): EntryFate {
  const endpoint = frame.members[member - 1];
  if (endpoint?.former === undefined) return fateOf(frame, term, index);
  return index <= endpoint.commitIndex && logTerm(endpoint.log, index) === term ? 'committed' : 'open';
}

/** Whether a call's entry can no longer be committed: it is doomed, or no copy of it is left. */
export function cannotBeCommitted(frame: Frame, call: CallEntry): boolean {
  if (call.index === 0 || !guarantees({ frame }, 'safety') || frame.members[call.member - 1]?.former !== undefined) return false;
  if (finalFateOf(frame, call.term, call.index) === 'lost') return true;
  const isHeld = frame.members.some(({ log }) => logTerm(log, call.index) === call.term);
  return !isHeld && callFateOf(frame, call) === 'lost';
}

/**
 * Whether a quorum would vote for it, judging by the logs. The voters' unsynced entries are ignored, because a crash can lose them.
 * Without Raft's safety, the logs rule out no voter.
 *
 * @param end last index of the member's log
 */
function canStillWin(frame: Frame, member: MemberFrame, end = logEnd(member.log)): boolean {
  if (!member.isVoter) return false;
  if (!guarantees({ frame }, 'safety')) return true;
  const voters = votersOf(frame).filter((voter) => voter === member || !hasNewerLog(voter, member, voter.durableIndex, end));
  return hasQuorum(
    frame.config,
    voters.map((voter) => voter.ordinal),
  );
}
