/** The name of a rule, its citation, and the sentences about one of its uses. */
import { memberName } from '../base/index.ts';
import { type AnyRule, CITATIONS, type Citation, type RuleUse } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import type { NameOf, UseNames, UseSentences } from './en/ruleUseParts.ts';

/** A short name that needs no section around it, such as "One vote per term". */
export function ruleName(messages: Messages, rule: AnyRule): string {
  return messages.rules.table[rule][0];
}

export interface CitationText {
  /** "Raft §5.4.1" */
  readonly label: string;
  /** The source's full title. */
  readonly title: string;
}

export function formatCitation(messages: Messages, { source, sections }: Citation): CitationText {
  const [name, title] = messages.rules.sources[source];
  return { label: `${name} ${sections.map((section) => `§${section}`).join(', ')}`.trim(), title };
}

export interface UseExplanation {
  /** A label without the member or a full stop, such as "no: log too old". */
  readonly short: string;
  /** One sentence that stands alone: what the member did, and the numbers that it compared. */
  readonly full: string;
  readonly citation: CitationText;
}

/** Rewords the rules' uses so that none says whether a decision was right. */
export function withNeutralRules(messages: Messages): Messages {
  const { rules } = messages;
  return { ...messages, rules: { ...rules, uses: { ...rules.uses, ...rules.neutralUses } } };
}

/** @param who the member that has used the rule, or the members of a step that have used it alike */
export function explainUse(
  messages: Messages,
  who: number | readonly number[],
  use: RuleUse,
  nameOf: NameOf = memberName,
): UseExplanation {
  const members = [who].flat();
  const self = messages.rules.members(members.map(nameOf));
  // Each rule's function takes that rule's use, which the type checker cannot correlate.
  const format = messages.rules.uses[use.rule] as (use: RuleUse, names: UseNames) => UseSentences;
  const [short, full] = format(use, { member: members[0] ?? 0, self, isPlural: members.length > 1, name: nameOf });
  return { short, full, citation: formatCitation(messages, CITATIONS[use.rule]) };
}
