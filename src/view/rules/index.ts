/** Public API of Figure 2's rules. */
export type { Decision, Figure2State, IndexRange, MatchIndex, RuleOutcome, RuleUse, RuleUseOf } from './decision.ts';
export {
  DEPARTURE_IDS,
  DEPARTURES,
  type DepartureId,
  REMOVED_BY,
  RULE_IDS,
  RULE_SECTIONS,
  type RuleId,
  type RuleSection,
} from './ruleTable.ts';
