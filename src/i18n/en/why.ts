/** Messages of the explanations: their questions and labels. The sentences are in the other `why` files. */
import { unreachable } from '../../base/index.ts';
import type { Reason, WhyQuestion } from '../../view/index.ts';
import { whyEvents } from './whyEvents.ts';
import { whyStates } from './whyStates.ts';
import { evidenceTexts, whySummaries } from './whySummaries.ts';
import { type SentenceTable, voteNoun, type Wording } from './whyWording.ts';

const reasons: SentenceTable<Reason> = { ...whyEvents, ...whyStates, ...whySummaries };

export const why = {
  labels: {
    chain: 'Causes, earliest first',
    allCauses: 'All causes',
    events: 'What led to this',
    goTo: 'Go to this moment',
    askedAt: (time: string) => `as of ${time}`,
    items: { entry: 'The entry', call: 'The request', member: 'The member' },
    follow: 'Go to this cause',
    back: 'Back',
    backTo: (time: string) => `Back to ${time} (Backspace)`,
    unlikePaper: 'What differs from the paper',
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
  whyNot: (winner: string, term: number) => `Why did ${winner} win term ${term} and not`,
  question,
  evidence: evidenceTexts,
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

const entryQuestions = (entry: string) => ({
  committed: `Why is ${entry} committed?`,
  uncommitted: `Why is ${entry} not committed?`,
  superseded: `Why can ${entry} never be committed?`,
  overwritten: `Why was ${entry} discarded?`,
});

const callQuestions = (request: string) => ({
  waiting: `Why is ${request} waiting?`,
  open: `Why is ${request} still open?`,
  ok: `Why did ${request} succeed?`,
  read: `Why did ${request} get this result?`,
  error: `Why did ${request} fail?`,
  timeout: `Why did ${request} time out?`,
  canceled: `Why did ${request} end?`,
});

function question(query: WhyQuestion, { name }: Wording): string {
  switch (query.type) {
    case 'role':
      return `Why is ${name(query.member)} ${MEMBER_STATES[query.role]}?`;
    case 'roleChange':
      if (query.change === 'follows') return `Why does ${name(query.member)} follow ${name(query.leader)}?`;
      return `Why did ${name(query.member)} ${query.change === 'steppedDown' ? 'step down' : 'ask to be elected'}?`;
    case 'campaign':
      if (query.outcome === 'split') return `Why are the votes of term ${query.term} split?`;
      return query.outcome === 'won'
        ? `Why did ${name(query.member)} win term ${query.term}?`
        : `Why was ${name(query.member)} not elected?`;
    case 'term':
      return `Why is ${name(query.member)} in term ${query.term}?`;
    case 'election':
      return `Why did ${name(query.winner)} win term ${query.term} and not ${name(query.other)}?`;
    case 'quorum':
      if (query.outcome === 'outdated') return `Why can ${name(query.member)} not commit in its term?`;
      return query.outcome === 'reached'
        ? `Which voters does ${name(query.member)} reach?`
        : `Why can ${name(query.member)} not commit?`;
    case 'noElection':
      return 'Why is no leader elected?';
    case 'noMajority':
      return 'Why is there no majority?';
    case 'firstTimer':
    case 'noLeader':
      return 'Why has no leader been elected yet?';
    case 'compare':
      return query.holds ? 'Why did the success branch run?' : 'Why did the compare fail?';
    case 'lag':
      return `Why is ${name(query.member)} behind?`;
    case 'alarm':
      return 'Why is there an alarm?';
    case 'faults':
      return 'Which faults are in effect?';
    case 'entry':
      return entryQuestions(query.write ?? `entry ${query.index}`)[query.state];
    case 'call':
      return callQuestions(query.command ? `“${query.command}”` : 'this request')[query.state];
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
