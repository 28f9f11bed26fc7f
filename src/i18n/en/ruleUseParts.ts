/** Types and number formatting for the English and Chinese texts of rule uses. */
import type { AnyRule, IndexRange, RuleUseOf } from '../../view/index.ts';

export type NameOf = (member: number) => string;

export type RuleUseTexts = { readonly [Id in AnyRule]: (use: RuleUseOf<Id>, name: NameOf) => string };

/** "4" or "4–6" */
export function formatRange({ first, last }: IndexRange): string {
  return first === last ? `${first}` : `${first}–${last}`;
}

export function relation(a: number, b: number): string {
  return a === b ? '=' : a < b ? '<' : '>';
}

/** "term 2 < currentTerm 3" */
export function compareTerms({ term, currentTerm }: { readonly term: number; readonly currentTerm: number }): string {
  return `term ${term} ${relation(term, currentTerm)} currentTerm ${currentTerm}`;
}

/** Whether the candidate's log is less up to date than the voter's (§5.4.1). */
export function isOlder({ candidateLast, ownLast }: RuleUseOf<'voteUpToDate'>): boolean {
  return (candidateLast.term - ownLast.term || candidateLast.index - ownLast.index) < 0;
}

/** Virtual µs as whole ms. */
export function milliseconds(duration: number): string {
  return `${Math.round(duration / 1000)} ms`;
}
