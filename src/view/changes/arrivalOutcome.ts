/**
 * Derives what a member does with a message from its state just before the arrival. The trace has no row for an ignored message,
 * so these are Raft's own comparisons. `tests/view/messageOutcomes.test.ts` checks them against the decisions in the event log.
 */
import type { Fold, FoldedMember } from '../fold/state.ts';
import type { Flight, FlightKind } from '../frame/frame.ts';
import { logTerm } from '../frame/lookup.ts';
import type { ArrivalOutcome } from '../frame/messageOutcome.ts';
import type { RaftTiming } from '../frame/timing.ts';

/** @returns undefined if Raft may never see the message, because the receiver does not count its sender as a member */
export function arrivalOutcomeOf(
  flight: Flight,
  receiver: FoldedMember,
  timing: RaftTiming,
  calls: Fold['calls'],
): ArrivalOutcome | undefined {
  const { voters = [], votersOutgoing = [], learners = [] } = receiver.config ?? {};
  if (receiver.config !== undefined && ![...voters, ...votersOutgoing, ...learners].includes(flight.from)) return undefined;
  if (flight.term !== 0 && flight.term < receiver.term) return oldTermOutcome(flight.kind, timing);
  if (flight.kind === 'readIndexAnswer' && !hasWaitingCall(calls, flight.to)) return 'noRead';
  // A pre-vote has the term that its candidate would campaign in.
  if (flight.term > receiver.term && flight.kind !== 'preVoteGranted') return 'handled';
  return OUTCOMES_IN_TERM[flight.kind]?.(flight, receiver) || 'handled';
}

/** Many kinds of request may ask for a read index, but a watch never does. */
function hasWaitingCall(calls: Fold['calls'], receiver: number): boolean {
  return [...calls.values()].some(({ member, state, kind }) => member === receiver && state === 'open' && kind !== 'watch');
}

/** etcd responds to an old leader only with PreVote or CheckQuorum. */
function oldTermOutcome(kind: FlightKind, { checkQuorum, preVote }: RaftTiming): ArrivalOutcome {
  const isFromLeader = kind === 'append' || kind === 'commit' || kind === 'heartbeat';
  return kind === 'preVote' || (isFromLeader && (checkQuorum || preVote)) ? 'rejectedOldTerm' : 'oldTerm';
}

type OutcomeInTerm = (flight: Flight, receiver: FoldedMember) => ArrivalOutcome | false;

const OUTCOMES_IN_TERM: Readonly<Partial<Record<FlightKind, OutcomeInTerm>>> = {
  append: (flight, receiver) => hasEntriesOf(receiver, flight) && 'hasEntries',
  snapshot: (flight, receiver) => hasEntriesOf(receiver, flight) && 'hasEntries',
  commit: (flight, receiver) => hasCommitOf(receiver, flight) && 'nothingNew',
  heartbeat: () => 'timerReset',
  vote: ({ from }, { vote }) => vote === from && 'sameVote',
  voteGranted: voteOutcome('candidate'),
  voteRefused: voteOutcome('candidate'),
  preVoteGranted: voteOutcome('preCandidate'),
  preVoteRefused: voteOutcome('preCandidate'),
  heartbeatAck: (_, { role }) => role !== 'leader' && 'notLeader',
  ack({ from, index }, { role, progress, commitIndex }) {
    const peer = progress[from - 1];
    if (peer === undefined) return role !== 'leader' && 'notLeader';
    if (index < peer.match || (index === peer.match && peer.state !== 'probe')) return 'counted';
    return index > peer.match && index <= commitIndex && 'afterCommit';
  },
  reject({ from, index }, { role, progress }) {
    const peer = progress[from - 1];
    if (peer === undefined) return role !== 'leader' && 'notLeader';
    return (peer.state === 'replicate' ? index <= peer.match : index !== peer.next - 1) && 'nothingNew';
  },
};

function voteOutcome(countingRole: FoldedMember['role']): OutcomeInTerm {
  return ({ from }, { role, votes }) =>
    role === countingRole ? (votes[from - 1] ?? 'waiting') !== 'waiting' && 'counted' : 'electionOver';
}

/** Whether a follower has the last entry of an AppendEntries or a snapshot, and so all of them. Raft §5.3. */
export function hasEntriesOf({ log, commitIndex }: FoldedMember, { index, term, entryTerm, prevTerm }: Flight): boolean {
  return index <= commitIndex || logTerm(log, index) === (entryTerm ?? prevTerm ?? term);
}

/** Whether an AppendEntries without entries would neither be rejected nor raise the follower's commit index. */
export function hasCommitOf(follower: FoldedMember, flight: Flight): boolean {
  const { index, commitIndex = index } = flight;
  return hasEntriesOf(follower, flight) && Math.min(index, commitIndex) <= follower.commitIndex;
}
