/** Constructs and reads rule uses and their values. */
import type { Configuration, LogPosition, RecordedProgress } from '../../sim/index.ts';
import type { Refusal } from '../frame/missingVotes.ts';
import type { Decision, IndexRange, RuleUse, RuleUseOf, RuleValues } from './decision.ts';
import type { AnyRule } from './ruleTable.ts';

export function decided(values: RuleValues): RuleUse {
  return { ...values, outcome: 'decided' };
}

export function decidedIf(hasDecided: boolean, values: RuleValues): RuleUse {
  return { ...values, outcome: hasDecided ? 'decided' : 'passed' };
}

/** Undefined if it is empty. */
export function rangeOf(first: number, last: number): IndexRange | undefined {
  return first <= last ? { first, last } : undefined;
}

export function leaderCommitUse(
  { progress, config }: { readonly progress: readonly RecordedProgress[]; readonly config: Configuration },
  values: { quorumAt: LogPosition; currentTerm: number; before: number; after: number },
): RuleUse {
  const matchIndexes = progress
    .filter(({ member }) => config.voters.includes(member) || config.votersOutgoing.includes(member))
    .map(({ member, matchIndex }) => ({ member, matchIndex }));
  return decidedIf(values.quorumAt.index > values.before, { rule: 'leaderCommit', matchIndexes, config, ...values });
}

export function ruleUseIn<Id extends AnyRule>({ uses }: Decision, rule: Id): RuleUseOf<Id> | undefined {
  return uses.find((use): use is RuleUseOf<Id> => use.rule === rule);
}

/** The voters that the leader has counted as having the entry at `index`. */
export function countedMembers({ matchIndexes }: RuleUseOf<'leaderCommit'>, index: number): number[] {
  return matchIndexes.flatMap(({ member, matchIndex }) => (matchIndex >= index ? member : [])).sort((a, b) => a - b);
}

/** The use behind a refusal that was read from the trace, without the event log. */
export function refusalUse(refusal: Refusal, candidate: number): RuleUse {
  switch (refusal.type) {
    case 'newerLog': {
      const { term, index, candidateTerm, candidateIndex } = refusal;
      const logs = { ownLast: { term, index }, candidateLast: { term: candidateTerm, index: candidateIndex } };
      // The sentences of a rejection do not tell a pre-vote from a vote.
      return decided({ rule: 'voteUpToDate', candidate, ...logs, isGranted: false, isPreVote: false });
    }
    case 'voted':
      return decided({ rule: 'voteOnce', term: refusal.term, votedFor: refusal.vote, candidate });
    case 'hearsLeader':
      return refusal.isAnswered
        ? decided({ rule: 'leaderKnown', leader: refusal.leader, candidate })
        : decided({ rule: 'checkQuorum', step: 'voteIgnored', candidate, leader: refusal.leader, heardAgo: refusal.ago });
    case 'laterTerm':
      return decided({ rule: 'voteTerm', from: candidate, term: refusal.asked, currentTerm: refusal.term });
  }
}
