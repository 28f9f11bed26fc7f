/**
 * Defines the exercise in which the student decides whether to grant a RequestVote. `caseOf` rejects a generated question if the
 * vote would be refused for more than one reason, so that each question tests a single rule.
 */
import { compareLogs, lastTerm, type Terms } from '../figures/index.ts';
import type { RaftCase, RaftKindDefinition } from './raftKind.ts';

const CASES = {
  plain: { type: 'elections', rules: ['voteUpToDate'] },
  shorterButNewer: { type: 'elections', logs: (candidate, other) => isLongerButOlder(other, candidate), rules: ['voteUpToDate'] },
  votedInOlderTerm: { type: 'elections', rules: ['higherTerm', 'voteOnce'] },
  repeated: { type: 'elections', rules: ['voteOnce'] },
  staleTerm: {
    type: 'elections',
    memberCount: 5,
    logs: (candidate, other) => compareLogs(candidate, other) < 0,
    rules: ['voteTerm'],
  },
  alreadyVoted: { type: 'elections', rules: ['voteOnce'] },
  longerButOlder: { type: 'elections', logs: isLongerButOlder, rules: ['voteUpToDate'] },
  behind: { type: 'elections', rules: ['voteUpToDate'] },
} as const satisfies Record<string, RaftCase>;

export const VOTE: RaftKindDefinition<'vote', keyof typeof CASES> = {
  cases: CASES,
  messageType: 'requestVote',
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

function isLongerButOlder(a: Terms, b: Terms): boolean {
  return a.length > b.length && lastTerm(a) < lastTerm(b);
}
