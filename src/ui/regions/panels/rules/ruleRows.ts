/** Computes the rows of the rule list: rules and departures, with their outcomes and strike-outs. */
import {
  type AnyRule,
  DEPARTURE_IDS,
  DEPARTURES,
  type Decision,
  REMOVED_BY,
  RULE_SECTIONS,
  type RuleSection,
  type RuleUse,
} from '../../../../view/index.ts';

export type Switches = readonly (keyof typeof REMOVED_BY)[];

export interface RuleRow {
  readonly rule: AnyRule;
  readonly isDeparture: boolean;
  readonly use: RuleUse | undefined;
  /** A check that an unsafe switch has removed cannot pass. */
  readonly outcome: RuleUse['outcome'] | undefined;
  readonly removedBy: Switches;
}

/** These change only what a new leader starts with, so the rule by which it is elected still holds. */
const AFTER_ELECTION: Switches = ['next-index-from-1', 'keep-match-index'];

export function isStruckOut(removedBy: Switches): boolean {
  return removedBy.some((name) => !AFTER_ELECTION.includes(name));
}

/** A section's rules, each followed by its departures. Without `showsDepartures`, only by those that have decided or are removed. */
export function ruleRows(
  section: RuleSection,
  decision: Decision | undefined,
  unsafe: Switches,
  showsDepartures: boolean,
): RuleRow[] {
  const rowOf = (rule: AnyRule): RuleRow => {
    const use = decision?.uses.find((each) => each.rule === rule);
    const removedBy = unsafe.filter((name) => REMOVED_BY[name]?.includes(rule));
    const outcome = use?.outcome === 'passed' && removedBy.length > 0 ? undefined : use?.outcome;
    return { rule, isDeparture: rule in DEPARTURES, use, outcome, removedBy };
  };
  return RULE_SECTIONS[section]
    .flatMap((rule) => [rule, ...DEPARTURE_IDS.filter((departure) => DEPARTURES[departure] === rule)])
    .map(rowOf)
    .filter((row) => !row.isDeparture || showsDepartures || row.outcome === 'decided' || row.removedBy.length > 0);
}
