/** Messages of the explanations: their questions and labels. The sentences are in the other `why` files. */
import { unreachable } from '../../base/index.ts';
import type { Reason, ReasonOf, WhyQuestion } from '../../view/index.ts';
import { messageName, whyEvents } from './whyEvents.ts';
import { whyStates } from './whyStates.ts';
import { type SentenceTable, voteNoun, type Wording } from './whyWording.ts';

const reasons: SentenceTable<Reason> = { ...whyEvents, ...whyStates };

export const why = {
  labels: {
    chain: 'Causes, earliest first',
    showChain: 'Show all causes',
    hideChain: 'Show fewer causes',
    follow: 'Go to this cause',
    back: 'Back',
    backTo: (time: string) => `Back to ${time} (Backspace)`,
    unlikePaper: 'What differs from the Raft paper here?',
    compare: 'Compare without PreVote and CheckQuorum',
  },
  option: (name: string, rule: string) => `${name} is on. ${rule}`,
  /** Figure 2's behaviour, for each effect of PreVote or CheckQuorum. */
  inFigure2: {
    stepsDown: (members: string) => `Under Figure 2, ${members} would keep leading until a higher term arrived.`,
    requestIgnored: (members: string) =>
      `Under Figure 2, a vote request from ${members} would make its receiver adopt the higher term.`,
    termKept: (members: string) =>
      `So ${members} timed out without starting a new term. Under Figure 2, every election timeout starts one, and a leader that sees a higher term steps down.`,
  },
  unknownMember: 'a new member',
  sentenceSeparator: ' ',
  asOf: (time: string, text: string) => `At ${time}: ${text}`,
  /** Puts the message that led to a decision before its sentence. */
  onMessage: (sender: string, type: ReasonOf<'received'>['message'], text: string) =>
    `On ${sender}’s ${messageName(type)}, ${text.replace(/^A /, 'a ')}`,
  whyNot: (winner: string, term: number) => `Why did ${winner} win term ${term} and not`,
  question,
  reasons,
};

const MEMBER_STATES = {
  StateLeader: 'the leader',
  StateCandidate: 'a candidate',
  StatePreCandidate: 'a pre-candidate',
  StateFollower: 'a follower',
  learner: 'a learner',
  paused: 'not responding',
  down: 'down',
};

const ENTRY_QUESTIONS = {
  committed: 'Why is this entry committed?',
  uncommitted: 'Why is this entry not committed?',
  overwritten: 'Why was this entry overwritten?',
};

const CALL_QUESTIONS = {
  waiting: 'Why is this request waiting?',
  open: 'Why is this request still open?',
  ok: 'Why did this request succeed?',
  error: 'Why did this request fail?',
  timeout: 'Why did this request time out?',
  canceled: 'Why did this request end?',
};

function question(query: WhyQuestion, { name }: Wording): string {
  switch (query.type) {
    case 'role':
      return `Why is ${name(query.member)} ${MEMBER_STATES[query.role]}?`;
    case 'term':
      return `Why is ${name(query.member)} in term ${query.term}?`;
    case 'election':
      return `Why did ${name(query.winner)} win term ${query.term} and not ${name(query.other)}?`;
    case 'quorum':
      if (query.outcome === 'outdated') return `Why can ${name(query.member)} not commit in its term?`;
      return query.outcome === 'reached'
        ? `Which voters does ${name(query.member)} reach?`
        : `Why does ${name(query.member)} reach no quorum?`;
    case 'noElection':
      return 'Why is no leader elected?';
    case 'firstTimer':
      return `Why does ${name(query.member)} time out first?`;
    case 'compare':
      return query.holds ? 'Why did the success branch run?' : 'Why did the compare fail?';
    case 'lag':
      return `Why is ${name(query.member)} behind?`;
    case 'alarm':
      return 'Why is there an alarm?';
    case 'faults':
      return 'Which faults are in effect?';
    case 'entry':
      return ENTRY_QUESTIONS[query.state];
    case 'call':
      return CALL_QUESTIONS[query.state];
    case 'vote':
      return `Why was this ${voteNoun(query.isPreVote)} ${query.outcome === 'granted' ? '' : 'request '}${query.outcome}?`;
    case 'sent':
      return 'Why was this message sent?';
    case 'messageFault':
      return 'What happened to this message?';
    case 'lost':
      return 'Why was this message lost?';
    case 'watchEvent':
      return 'Why was this watch event sent?';
    case 'lease':
      return 'Why did this lease expire?';
    case 'event':
      return 'Why did this happen?';
    default:
      return unreachable(query);
  }
}
