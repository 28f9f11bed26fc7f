/** The name of a rule, and the sentence about one of its uses. */
import type { AnyRule, RuleUse } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import { rulesMessages } from './en/rules.ts';
import type { NameOf } from './en/ruleUseParts.ts';

/** A short name that needs no section around it, such as "One vote per term". */
export function ruleName(messages: Messages, rule: AnyRule): string {
  return rulesMessages(messages).table[rule][0];
}

export function formatRuleUse(messages: Messages, use: RuleUse, nameOf: NameOf): string {
  // Each rule's function takes that rule's use, which the type checker cannot correlate.
  const format = rulesMessages(messages).uses[use.rule] as (use: RuleUse, nameOf: NameOf) => string;
  return format(use, nameOf);
}
