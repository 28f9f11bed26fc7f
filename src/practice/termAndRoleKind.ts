/** "What are your term and role now?" */
import { majorityOf } from '../figures/index.ts';
import type { PaperRole } from './exercise.ts';
import type { RaftCase, RaftKindDefinition, Unchanged } from './raftKind.ts';

const CASES = {
  followerAdoptsTerm: { type: 'elections', rules: ['higherTerm'] },
  candidateStepsDown: { type: 'elections', rules: ['higherTerm'] },
  leaderStepsDown: { type: 'takeover', rules: ['higherTerm'] },
  leaderFound: { type: 'rivals', rules: ['leaderFound'] },
  elected: { type: 'elections', rules: ['winElection'] },
  tooFewVotes: { type: 'elections', memberCount: 5, rules: ['winElection'] },
  uncountedVote: { type: 'elections', rules: [] },
  rivalOfSameTerm: { type: 'elections', rules: [] },
  staleRequest: { type: 'takeover', rules: [] },
} as const satisfies Record<string, RaftCase>;

const ROLES: readonly PaperRole[] = ['follower', 'candidate', 'leader'];

export const TERM_AND_ROLE: RaftKindDefinition<'termAndRole', keyof typeof CASES> = {
  cases: CASES,
  caseOf({ state: { role, currentTerm, memberCount, votes = [] }, message }) {
    if (message.term > currentTerm) return role === 'follower' ? 'followerAdoptsTerm' : (`${role}StepsDown` as const);
    if (role === 'follower' || message.type === 'appendEntriesReply') return undefined;
    const isStale = message.term < currentTerm;
    if (message.type === 'requestVote') return isStale ? 'staleRequest' : 'rivalOfSameTerm';
    if (message.type === 'appendEntries') return isStale ? 'staleRequest' : 'leaderFound';
    if (role === 'leader' || !message.voteGranted) return undefined;
    const lacksOneVote = votes.length + 1 === majorityOf(memberCount);
    // A vote of an older term, or a repeated one, which would otherwise decide the election.
    if (isStale || votes.includes(message.from)) return lacksOneVote ? 'uncountedVote' : undefined;
    return lacksOneVote ? 'elected' : 'tooFewVotes';
  },
  optionsOf({ state: { currentTerm }, message }) {
    const other = message.term === currentTerm ? currentTerm + 1 : message.term;
    return [currentTerm, other].sort((a, b) => a - b).flatMap((term) => ROLES.map((role) => ({ term, role })));
  },
  outcomeOf: ({ currentTerm, role }) => ({ term: currentTerm, role }),
  mistakesOf(chosen, right, { state, message }) {
    if (message.term > state.currentTerm) return undefined;
    const term: readonly Unchanged[] = chosen.term === right.term ? [] : ['term'];
    if (chosen.role === right.role) return { rules: [], unchanged: term };
    if (right.role !== state.role) return { rules: [right.role === 'leader' ? 'winElection' : 'leaderFound'], unchanged: term };
    if (chosen.role === 'leader') {
      const isNewVote =
        message.type === 'requestVoteReply' && message.term === state.currentTerm && !state.votes?.includes(message.from);
      return isNewVote ? { rules: ['winElection'], unchanged: term } : { rules: [], unchanged: ['votes', ...term] };
    }
    const followsStaleLeader = chosen.role === 'follower' && message.type === 'appendEntries';
    return { rules: followsStaleLeader ? ['appendTerm'] : [], unchanged: ['role', ...term] };
  },
};
