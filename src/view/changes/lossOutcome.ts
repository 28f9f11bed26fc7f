/** Recognizes, in the state after each instant, what has made up for a lost message. It predicts nothing. */
import type { FoldedMember } from '../fold/state.ts';
import type { Flight, FlightKind } from '../frame/frame.ts';
import type { LossOutcome } from '../frame/messageOutcome.ts';
import { hasCommitOf, hasEntriesOf } from './arrivalOutcome.ts';

export interface LossState {
  readonly flight: Flight;
  readonly sender: FoldedMember;
  readonly receiver: FoldedMember;
  readonly lostAt: number;
  /** The message was lost in this instant. */
  readonly isJustLost: boolean;
  readonly hasNextArrived: boolean;
}

/** The result is `untold` once something else has happened, such as a crash or a new term, which has changes of its own. */
type Finding = LossOutcome | 'open' | 'untold';

export function lossOutcomeOf(state: LossState): Finding {
  const { flight, sender, receiver, lostAt } = state;
  const haveRunSince = [sender, receiver].every(({ health, since }) => health === 'up' && since <= lostAt);
  return haveRunSince ? FINDINGS[flight.kind](state) : 'untold';
}

const byNext = ({ hasNextArrived }: LossState): Finding => (hasNextArrived ? 'next' : 'open');

const FINDINGS: Readonly<Record<FlightKind, (state: LossState) => Finding>> = {
  append: whileLeading('sender', (state) => once(hasEntriesOf(state.receiver, state.flight), 'resent', state)),
  snapshot: whileLeading('sender', (state) => once(hasEntriesOf(state.receiver, state.flight), 'resent', state)),
  commit: whileLeading('sender', (state) => once(hasCommitOf(state.receiver, state.flight), 'laterCommit', state)),
  heartbeat: whileLeading('sender', (state) => (state.receiver.role === 'follower' ? byNext(state) : 'untold')),
  heartbeatAck: whileLeading('receiver', byNext),
  reject: whileLeading('receiver', byNext),
  ack: whileLeading('receiver', (state) => {
    const { flight, receiver } = state;
    const isCounted = (receiver.progress[flight.from - 1]?.match ?? 0) >= flight.index;
    return isCounted ? once(true, 'next', state) : once(receiver.commitIndex >= flight.index, 'otherAcks', state);
  }),
  preVote: ofCampaign('sender', 'preCandidate'),
  preVoteGranted: ofCampaign('receiver', 'preCandidate'),
  preVoteRefused: ofCampaign('receiver', 'preCandidate'),
  vote: ofCampaign('sender', 'candidate'),
  voteGranted: ofCampaign('receiver', 'candidate'),
  voteRefused: ofCampaign('receiver', 'candidate'),
  forward: () => 'notResent',
  readIndex: byNext,
  readIndexAnswer: byNext,
  timeoutNow: byNext,
  other: () => 'untold',
};

/** A message was not needed if its effect was there when it was lost. */
function once(hasEffect: boolean, outcome: LossOutcome, { isJustLost }: LossState): Finding {
  if (!hasEffect) return 'open';
  return isJustLost ? 'notNeeded' : outcome;
}

function whileLeading(leader: 'sender' | 'receiver', find: (state: LossState) => Finding) {
  return (state: LossState): Finding => {
    const { role, term } = state[leader];
    return role === 'leader' && term === state.flight.term && state.receiver.term <= term ? find(state) : 'untold';
  };
}

/** Nothing is sent again within a campaign, so the outcome is how the campaign ends. */
function ofCampaign(candidate: 'sender' | 'receiver', campaignRole: 'preCandidate' | 'candidate') {
  return (state: LossState): Finding => {
    const { role, term, timerFrom } = state[candidate];
    if (state.isJustLost) return role === campaignRole && term <= state.flight.term ? 'open' : 'notNeeded';
    if (role === 'follower') return 'campaignFailed';
    if (role === 'leader' || (role === 'candidate' && campaignRole === 'preCandidate')) return 'otherVotes';
    return timerFrom > state.lostAt ? 'retried' : 'open';
  };
}
