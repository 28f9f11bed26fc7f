/** Types and number formatting for the English and Chinese texts of rule uses. */
import type { AnyRule, IndexRange, RuleUseOf } from '../../view/index.ts';

export type NameOf = (member: number) => string;

export interface UseNames {
  /** The member that has used the rule, and its name. */
  readonly member: number;
  readonly self: string;
  /** `self` lists several members that have decided alike. Only the rules that a broadcast triggers have a plural. */
  readonly isPlural: boolean;
  readonly name: NameOf;
}

/** `UseExplanation` describes them. */
export type UseSentences = readonly [short: string, full: string];

export type RuleUseTexts = { readonly [Id in AnyRule]: (use: RuleUseOf<Id>, names: UseNames) => UseSentences };

/** "4" or "4–6" */
export function formatRange({ first, last }: IndexRange): string {
  return first === last ? `${first}` : `${first}–${last}`;
}

/** Whether the candidate's log is less up to date than the voter's (§5.4.1). */
export function isOlder({ candidateLast, ownLast }: RuleUseOf<'voteUpToDate'>): boolean {
  return (candidateLast.term - ownLast.term || candidateLast.index - ownLast.index) < 0;
}

/** "n1:4 n2:4 n3:2" */
export function formatMatchIndexes({ matchIndexes }: RuleUseOf<'leaderCommit'>, name: NameOf): string {
  return matchIndexes.map(({ member, matchIndex }) => `${name(member)}:${matchIndex}`).join(' ');
}

/** The followers by the range of entries that they were sent. */
export function groupByEntries({ sent }: RuleUseOf<'replicate'>): { entries: IndexRange; to: number[] }[] {
  const groups = new Map<string, { entries: IndexRange; to: number[] }>();
  for (const { to, entries } of sent)
    groups.set(formatRange(entries), { entries, to: [...(groups.get(formatRange(entries))?.to ?? []), to] });
  return [...groups.values()];
}
