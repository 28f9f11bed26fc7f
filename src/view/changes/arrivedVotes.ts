/**
 * Finds the votes that have reached a winner. The trace has no tally row for the deciding vote, so the votes' messages are
 * followed.
 */
import type { Row } from '../../sim/index.ts';
import type { ClusterFacts } from '../frame/changeTypes.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';

/** @param row the sending of a granted vote */
export function withSentVote(facts: ClusterFacts, { ref, a: voter, b: candidate, term }: Row): ClusterFacts {
  const kept = facts.sentVotes.filter((vote) => vote.candidate !== candidate || vote.term >= term);
  return { ...facts, sentVotes: [...kept, { flight: ref, voter, candidate, term }] };
}

/** Includes the winner itself. */
export function arrivedVoters(frame: Frame, winner: MemberFrame, { sentVotes }: ClusterFacts): readonly MemberFrame[] {
  const missing = [...(winner.lostVotes ?? []), ...frame.flights.filter(({ arrivesAt }) => arrivesAt > frame.time)];
  const arrived = sentVotes.filter(
    ({ flight, candidate, term }) =>
      candidate === winner.ordinal && term === winner.term && !missing.some(({ id }) => id === flight),
  );
  return frame.members.filter((member) => member === winner || arrived.some(({ voter }) => voter === member.ordinal));
}
