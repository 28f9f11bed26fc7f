/**
 * Derives what a send row does not carry. A message may wait for an fsync while its sender handles others, so the sender's state at
 * the send row can be later than the one that produced the message.
 */
import type { Row } from '../../sim/index.ts';
import type { Flight } from '../frame/frame.ts';
import { logTerm } from '../frame/lookup.ts';
import { refusalOf } from './members.ts';
import type { Fold, FoldedMember } from './state.ts';

export function withContents(fold: Fold, flight: Flight): Flight {
  const { kind, from, to, index } = flight;
  const sender = fold.members[from - 1];
  const receiver = fold.members[to - 1];
  if (sender === undefined || receiver === undefined) return flight;
  if (kind === 'append') return { ...flight, entryTerm: leaderEntryTerm(sender, flight), prevTerm: prevTermOf(sender, flight) };
  const progress = receiver.progress[from - 1];
  if (kind === 'ack' && flight.term === receiver.term && progress?.state === 'replicate' && progress.match >= index)
    return { ...flight, isRedundant: true };
  if (kind === 'reject') {
    const entryTerm = logTerm(sender.log, index);
    if (entryTerm !== leaderEntryTerm(receiver, flight)) return { ...flight, entryTerm };
    // The entry has arrived since the rejection. If it may have replaced another, the reason is unknown.
    return index > (sender.highestRemovedIndex ?? 0) ? { ...flight, entryTerm: 0 } : flight;
  }
  if (kind !== 'commit' && kind !== 'voteRefused' && kind !== 'preVoteRefused') return flight;
  fold.justSent = [...(fold.justSent ?? []).filter(({ sentAt }) => sentAt === flight.sentAt), flight];
  if (kind === 'commit')
    return {
      ...flight,
      prevTerm: prevTermOf(sender, flight),
      commitIndex: sender.commitIndex,
      isRedundant: bringsNothing(fold, flight, sender, receiver),
    };
  const oldest = sender.unsentRefusals?.find(({ candidate }) => candidate === to);
  sender.unsentRefusals = sender.unsentRefusals?.filter((each) => each !== oldest);
  return { ...flight, refusal: oldest?.refusal };
}

/** Whether an append without entries neither raises the follower's commit index nor finds a gap in its log. */
function bringsNothing({ flights }: Fold, { to, term, index }: Flight, leader: FoldedMember, follower: FoldedMember): boolean {
  if (leader.commitIndex > follower.commitIndex || leader.progress[to - 1]?.state !== 'replicate') return false;
  if (logTerm(follower.log, index) === term) return true;
  for (const each of flights.values())
    if (each.kind === 'append' && each.to === to && each.index === index) return each.lostAt === undefined;
  return false;
}

/**
 * The term of the entry at `index` while the member led `term`. A leader only appends, and only entries of its own term. Raft §5.3.
 */
function leaderEntryTerm({ elected, log }: FoldedMember, { term, index }: Pick<Flight, 'term' | 'index'>): number {
  return logTerm(elected?.term === term ? elected.log : log, index) || term;
}

function prevTermOf(leader: FoldedMember, { term, index, count }: Flight): number {
  return index === count ? 0 : leaderEntryTerm(leader, { term, index: index - count });
}

/** A commit or refusal row follows the rows of the messages that were sent in the same step. */
function sentBefore(fold: Fold, { a: sender, time }: Row): readonly Flight[] {
  return (fold.justSent ?? []).flatMap(
    ({ id, from, sentAt }) => (from === sender && sentAt === time && fold.flights.get(id)) || [],
  );
}

export function attachCommitIndex(fold: Fold, row: Row): void {
  for (const flight of sentBefore(fold, row))
    if (flight.kind === 'commit') fold.flights.set(flight.id, { ...flight, commitIndex: row.index, isRedundant: false });
}

/** Adds the reason to its response, or queues it until that is sent. */
export function attachRefusal(fold: Fold, row: Row): void {
  const voter = fold.members[row.a - 1];
  const refusal = refusalOf(row);
  if (voter === undefined || row.b === 0 || !refusal?.isAnswered) return;
  const flight = sentBefore(fold, row).find((each) => each.kind !== 'commit' && each.to === row.b && each.refusal === undefined);
  if (flight === undefined) voter.unsentRefusals = [...(voter.unsentRefusals ?? []), { candidate: row.b, refusal }];
  else fold.flights.set(flight.id, { ...flight, refusal });
}
