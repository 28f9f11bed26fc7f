/** The sentence that says what has become of messages that the user has dropped, delayed or repeated. */
import type { ArrivalOutcome, FlightKind, LossOutcome, MessageOutcome } from '../../view/index.ts';
import { capitalized, list } from './lists.ts';

export interface OutcomeStyle {
  readonly isSimple?: boolean | undefined;
  /** A step, which has one receiver, is told in the present tense. */
  readonly isPresent?: boolean;
}

/** A longer list of names would not fit the large line. */
export const MAX_OUTCOME_NAMES = 2;

const NOUNS: Readonly<Record<FlightKind, readonly [term: string, plain?: string]>> = {
  append: ['AppendEntries', 'message'],
  commit: ['AppendEntries', 'message'],
  ack: ['acknowledgement', 'confirmation'],
  reject: ['rejection'],
  heartbeat: ['heartbeat'],
  heartbeatAck: ['heartbeat reply'],
  preVote: ['pre-vote request', 'trial vote request'],
  preVoteGranted: ['pre-vote', 'trial vote'],
  preVoteRefused: ['refusal'],
  vote: ['vote request'],
  voteGranted: ['vote'],
  voteRefused: ['refusal'],
  snapshot: ['snapshot', 'message'],
  timeoutNow: ['TimeoutNow', 'message'],
  forward: ['forwarded request'],
  readIndex: ['ReadIndex request', 'read request'],
  readIndexAnswer: ['ReadIndex response', 'response'],
  other: ['message'],
};

const PLURALS: Readonly<Partial<Record<string, string>>> = {
  AppendEntries: 'AppendEntries messages',
  'heartbeat reply': 'heartbeat replies',
};

/** The parts of a sentence, which agree with the number of messages and receivers. */
interface Parts {
  /** Such as "n2’s late vote". */
  readonly what: string;
  readonly to: string;
  readonly outcome: MessageOutcome;
  ofMessages(one: string, many: string): string;
  ofReceivers(one: string, many: string): string;
  tense(present: string, past: string): string;
}

function partsOf(outcome: MessageOutcome, { isSimple, isPresent }: OutcomeStyle): Parts {
  const { fault, kind, senders, receivers, isSeveral, isMixed } = outcome;
  // "Some of" needs a plural, even if it is one message.
  const ofMessages = (one: string, many: string) => (isSeveral || isMixed ? many : one);
  const [term, plain = term] = NOUNS[kind];
  const noun = isSimple ? plain : term;
  const nouns = ofMessages(noun, PLURALS[noun] ?? `${noun}s`);
  const owner = senders.length === 1 ? `${senders[0]}’s` : 'the';
  const what = [isMixed && 'some of', owner, fault !== 'lost' && fault, nouns].filter(Boolean).join(' ');
  return {
    what,
    to: receivers.length > MAX_OUTCOME_NAMES ? `${receivers.length} members` : list(receivers),
    outcome,
    ofMessages,
    ofReceivers: (one, many) => (receivers.length > 1 ? many : one),
    tense: (present, past) => (isPresent ? present : past),
  };
}

function ofOldTerm({ to, what, outcome: { terms } }: Parts, verb: string): string {
  if (terms === undefined) return `${to} ${verb} ${what} from an old term.`;
  return `${to}, in term ${terms.receiver}, ${verb} ${what} from the old term ${terms.message}.`;
}

const ignores = (p: Parts, reason: string): string => `${p.to} ${p.tense('ignores', 'ignored')} ${p.what}: ${reason}.`;
const refuses = (p: Parts, reason: string): string => `${p.to} did not grant ${p.what}: ${reason}.`;
const it = (p: Parts): string => p.ofReceivers('it', 'they');

const ARRIVALS: Readonly<Record<ArrivalOutcome, (parts: Parts) => string>> = {
  oldTerm: (p) => ofOldTerm(p, p.tense('ignores', 'ignored')),
  rejectedOldTerm: (p) => ofOldTerm(p, p.tense('rejects', 'rejected')),
  electionOver: (p) => ignores(p, `that round of voting ${p.tense('is', 'was')} over`),
  notLeader: (p) => ignores(p, `${it(p)} no longer ${p.tense('leads', 'led')}`),
  afterCommit: (p) => `${p.to} had committed the ${p.ofMessages('entry', 'entries')} without waiting for ${p.what}.`,
  counted: (p) =>
    ignores(p, `${it(p)} ${p.tense('has', 'had')} already counted ${p.outcome.senders.length > 1 ? 'them' : p.outcome.senders[0]}`),
  hasEntries: (p) =>
    `${p.to} ${p.tense('ignores', 'ignored')} the entries in ${p.what}: ${it(p)} already ${p.tense('has', 'had')} them.`,
  sameVote: (p) => `${p.to} answered ${p.what} as before: that is still one vote${p.ofReceivers('', ' each')}.`,
  voted: (p) => refuses(p, `${it(p)} had already voted`),
  newerLog: (p) => refuses(p, `${p.ofReceivers('its own log was', 'their own logs were')} newer`),
  hearsLeader: (p) => refuses(p, `${it(p)} already had a leader`),
  nothingNew: (p) => `${p.to} ${p.tense('learns', 'learned')} nothing new from ${p.what}.`,
  noRead: (p) => `${p.to} had no use for ${p.what}: no read was waiting any more.`,
  down: (p) => `${p.to} did not get ${p.what}: ${p.ofReceivers('it was', 'they were')} down.`,
  restarted: (p) => `${p.to} did not get ${p.what}: ${it(p)} had restarted meanwhile.`,
  timerReset: (p) => `${p.to} took ${p.what} like any other, and reset ${p.ofReceivers('its timer', 'their timers')}.`,
  handled: (p) =>
    p.outcome.kind === 'voteGranted'
      ? `${p.to} counted ${p.what}: that election was still open.`
      : `${p.to} handled ${p.what} as usual.`,
};

const LOSSES: Readonly<Record<LossOutcome, (parts: Parts) => string>> = {
  notResent: (p) => `and Raft does not resend ${p.ofMessages('it', 'them')}`,
  retried: () => 'and a timeout began another campaign',
  campaignFailed: () => 'and that campaign failed',
  resent: ({ outcome }) => `and the leader later resent the ${outcome.kind === 'snapshot' ? 'data' : 'entries'}`,
  otherVotes: () => 'but the other votes were enough',
  otherAcks: () => 'but the others made a majority',
  next: (p) => `but the next ${p.ofMessages('one', 'ones')} arrived${p.outcome.kind === 'heartbeat' ? ' in time' : ''}`,
  laterCommit: () => 'but a later message reported the commit',
  notNeeded: (p) => `but ${p.ofMessages('it was', 'they were')} no longer needed`,
};

export const messageOutcomes = {
  sentence(outcome: MessageOutcome, style: OutcomeStyle): string {
    const parts = partsOf(outcome, style);
    if (outcome.fault !== 'lost') return ARRIVALS[outcome.outcome](parts);
    const { what, to, ofMessages } = parts;
    return `${capitalized(what)} to ${to} ${ofMessages('was', 'were')} lost, ${LOSSES[outcome.outcome](parts)}.`;
  },
  othersNotListed: 'Further ones are not listed.',
  /** The sequence diagram has these labels on a message's arrow and at its arrival. */
  name: (fault: 'late' | 'repeated', kind: FlightKind): string => `${fault} ${NOUNS[kind][0]}`,
  labels: {
    oldTerm: 'ignored: old term',
    rejectedOldTerm: 'rejected: old term',
    electionOver: 'ignored: voting is over',
    notLeader: 'ignored: not the leader',
    afterCommit: 'already committed',
    counted: 'already counted',
    hasEntries: 'already has the entries',
    sameVote: 'the same vote again',
    voted: 'already voted',
    newerLog: 'log too old',
    hearsLeader: 'has a leader',
    nothingNew: 'nothing new',
    noRead: 'no read is waiting',
    down: 'down',
    restarted: 'has restarted',
    timerReset: 'resets its timer',
    handled: 'handled as usual',
  } satisfies Record<ArrivalOutcome, string>,
};
