/** "Do you grant this vote?" Every refusal that is asked has exactly one reason. */
import { lastTerm } from '../figures/index.ts';
import type { QuestionOf } from './exercise.ts';
import type { RaftCase, RaftKindDefinition } from './raftKind.ts';

const CASES = {
  plain: { run: 'elections', rules: ['voteUpToDate'] },
  shorterButNewer: { run: 'elections', rules: ['voteUpToDate'] },
  votedInOlderTerm: { run: 'elections', rules: ['higherTerm', 'voteOnce'] },
  repeated: { run: 'elections', rules: ['voteOnce'] },
  staleTerm: { run: 'elections', rules: ['voteTerm'] },
  alreadyVoted: { run: 'elections', rules: ['voteOnce'] },
  longerButOlder: { run: 'elections', rules: ['voteUpToDate'] },
  behind: { run: 'elections', rules: ['voteUpToDate'] },
} as const satisfies Record<string, RaftCase>;

export const VOTE: RaftKindDefinition<'vote', keyof typeof CASES> = {
  cases: CASES,
  isQuestion: (question): question is QuestionOf<'vote'> => question.message.type === 'requestVote',
  caseOf({ state: { currentTerm, votedFor, log }, message: { from, term, lastLogIndex, lastLogTerm } }) {
    const isBehind = (lastLogTerm - lastTerm(log) || lastLogIndex - log.length) < 0;
    const hasVotedForOther = votedFor !== 0 && votedFor !== from;
    if (term < currentTerm) return isBehind || hasVotedForOther ? undefined : 'staleTerm';
    if (term === currentTerm && hasVotedForOther) return isBehind ? undefined : 'alreadyVoted';
    if (isBehind) return lastLogIndex > log.length ? 'longerButOlder' : 'behind';
    if (lastLogIndex < log.length) return 'shorterButNewer';
    if (term === currentTerm && votedFor === from) return 'repeated';
    return hasVotedForOther ? 'votedInOlderTerm' : 'plain';
  },
  optionsOf: () => [{ isGranted: true }, { isGranted: false }],
  outcomeOf: (_after, { check }) => ({ isGranted: check.type === 'voteGranted' }),
};
