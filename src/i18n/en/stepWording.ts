/** The types of the steps' sentence tables, and the facts that both languages derive for them. */
import { type CountMark, type RuleUseOf, ruleUseIn, type StepDecision, type StepRule } from '../../view/index.ts';
import type { ChooseWords } from './simpleTerms.ts';

/** Some members as the subject of a sentence. */
export interface Members {
  readonly names: string;
  readonly isPlural: boolean;
}

export interface StepWording {
  readonly decision: StepDecision;
  /** All members that have decided alike, for the large line. */
  readonly all: Members;
  /** Those of them that have also compared the same values as `decision`, for the small line. */
  readonly same: Members;
  /** The name of the sender of the message that they have handled. */
  readonly from: string;
  readonly words: ChooseWords;
  /** The lines must not say whether the decision was right. */
  readonly isNeutral: boolean;
  entryOf(term: number, index: number): NamedEntry | undefined;
}

export interface NamedEntry {
  readonly command: string;
  /** The leader has proposed it, to revoke a lease that has expired. */
  readonly isExpiry: boolean;
}

/** Without a small line, the rule's own sentence in ruleUses.ts gives the reason. */
export type StepLines = readonly [large: string, small?: string];

export type StepUseTexts = { readonly [Id in StepRule]: (use: RuleUseOf<Id>, wording: StepWording) => StepLines };

/** The large lines that give no reason, for the rules that a switch can break. */
export type StepActTexts = { readonly [Id in StepRule]?: (use: RuleUseOf<Id>, wording: StepWording) => string };

/** With a switch, a quorum need not be a majority. */
export function isMajority({ counts }: Pick<CountMark, 'counts'>): boolean {
  return counts.every(({ have, voters }) => 2 * have > voters);
}

/** The entry that has passed the consistency check; undefined if the leader has sent its log from the start. */
export function matchedEntryOf(decision: StepDecision): RuleUseOf<'appendPrev'>['prev'] | undefined {
  const prev = ruleUseIn(decision, 'appendPrev')?.prev;
  return prev?.index === 0 ? undefined : prev;
}

/** How the leader has chosen the lower nextIndex. */
export function backUpMethodOf(use: RuleUseOf<'appendFailed'>, { uses }: StepDecision): 'byOne' | 'byHint' | 'toMatch' {
  if (use.nextIndex === use.rejectedIndex) return 'byOne';
  return uses.some(({ rule }) => rule === 'rejectionHints') ? 'byHint' : 'toMatch';
}
