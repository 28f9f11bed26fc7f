/** Computes the rows of the rule list: rules and departures, with their outcomes and strike-outs. */
import {
  type AnyRule,
  DEPARTURE_IDS,
  DEPARTURES,
  type Decision,
  RULE_SECTIONS,
  type RuleSection,
  type RuleUse,
  rulesRemovedBy,
  type UnsafeSwitch,
} from '../../../../view/index.ts';
import { SWITCH_TABLE } from '../../../components/unsafe/switchTable.ts';

/** The sections in the figures' order, grouped into the columns of a wide list. */
export const COLUMNS: readonly (readonly RuleSection[])[] = [
  ['state', 'requestVote'],
  ['appendEntries', 'installSnapshot'],
  ['allServers', 'followers', 'candidates'],
  ['leaders'],
];

export type Switches = readonly UnsafeSwitch[];

export interface RuleRow {
  readonly rule: AnyRule;
  readonly isDeparture: boolean;
  readonly use: RuleUse | undefined;
  /** A check that an unsafe switch has removed cannot pass. */
  readonly outcome: RuleUse['outcome'] | undefined;
  readonly removedBy: Switches;
}

export function isStruckOut(removedBy: Switches): boolean {
  return removedBy.some((name) => SWITCH_TABLE[name].strikesOutRule);
}

/**
 * A section's rules, each followed by its departures. Without `showsDepartures`, only by those that have decided or are removed.
 */
export function ruleRows(
  section: RuleSection,
  decision: Decision | undefined,
  unsafe: Switches,
  showsDepartures: boolean,
): RuleRow[] {
  return rulesOf(section)
    .map((rule) => rowOf(rule, decision, unsafe))
    .filter((row) => !row.isDeparture || showsDepartures || row.outcome === 'decided' || row.removedBy.length > 0);
}

/** The rules of a decision by section, in the order in which the member checked them. */
export function usedSections(decision: Decision, unsafe: Switches): { section: RuleSection; rows: RuleRow[] }[] {
  const rows = decision.uses.map(({ rule }) => rowOf(rule, decision, unsafe));
  const sections = rows.flatMap(({ rule }) => COLUMNS.flat().filter((section) => rulesOf(section).includes(rule)));
  return [...new Set(sections)].map((section) => ({ section, rows: rows.filter(({ rule }) => rulesOf(section).includes(rule)) }));
}

function rulesOf(section: RuleSection): AnyRule[] {
  return RULE_SECTIONS[section].flatMap((rule) => [rule, ...DEPARTURE_IDS.filter((departure) => DEPARTURES[departure] === rule)]);
}

function rowOf(rule: AnyRule, decision: Decision | undefined, unsafe: Switches): RuleRow {
  const use = decision?.uses.find((each) => each.rule === rule);
  const removedBy = unsafe.filter((name) => rulesRemovedBy(name).includes(rule));
  const outcome = use?.outcome === 'passed' && removedBy.length > 0 ? undefined : use?.outcome;
  return { rule, isDeparture: rule in DEPARTURES, use, outcome, removedBy };
}
