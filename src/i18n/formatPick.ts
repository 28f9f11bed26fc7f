/** Says whether a decision is the bug of a mystery, and why. */
import { brokenUse, DEPARTURES, type Decision, mainUse } from '../view/index.ts';
import type { Messages } from './en/messages.ts';
import type { NameOf } from './en/ruleUseParts.ts';
import { explainUse } from './formatRule.ts';

export function explainPick({ hidesSwitches: _hides, ...messages }: Messages, decision: Decision, nameOf: NameOf): string {
  const texts = messages.mystery;
  const { table } = messages.rules;
  const broken = brokenUse(decision);
  const use = broken ?? mainUse(decision);
  if (use === undefined) return '';
  const { full } = explainUse(messages, decision.member, use, nameOf);
  if (broken !== undefined) return texts.isBug(full);
  if (use.rule in DEPARTURES) return texts.isDeparture(table[use.rule][1]);
  const departures = decision.uses.filter(({ rule }) => rule in DEPARTURES).map(({ rule }) => table[rule][0]);
  return texts.isCorrect(full, departures);
}
