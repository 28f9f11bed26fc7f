/** Constructors of rule uses and their values. */
import type { Configuration, LogPosition, PeerProgress } from '../../sim/index.ts';
import type { IndexRange, RuleUse, RuleValues } from './decision.ts';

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
  { progress, config }: { readonly progress: readonly PeerProgress[]; readonly config: Configuration },
  values: { quorumAt: LogPosition; currentTerm: number; before: number; after: number },
): RuleUse {
  const matchIndexes = progress
    .filter(({ member }) => config.voters.includes(member) || config.votersOutgoing.includes(member))
    .map(({ member, matchIndex }) => ({ member, matchIndex }));
  return decidedIf(values.quorumAt.index > values.before, { rule: 'leaderCommit', matchIndexes, config, ...values });
}
