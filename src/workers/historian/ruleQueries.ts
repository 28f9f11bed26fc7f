/** The historian's queries for Figure 2's rules (`view/rules`). Their code is lazy-loaded with the first of them. */
import { type EventRef, runAt, type SimTime } from '../../sim/index.ts';
import type { DepartureId, RuleId } from '../../view/index.ts';
import { type LogContext, loadEventLog } from './eventQueries.ts';

const loadRules = () => import('./rulesChunk.ts');

export const RULE_QUERIES = {
  /** The decision that a step shows. The time is just after the playhead. */
  decision: async (context: LogContext, time: SimTime) => (await loadRules()).decisionAt(await loadEventLog(context), time - 1),
  eventDecision: async (context: LogContext, time: SimTime, ref: EventRef) =>
    (await loadRules()).decisionOfEvent(await loadEventLog(context), ref, time),
  flightDecision: async (context: LogContext, time: SimTime, flight: number, sentAt: SimTime) =>
    (await loadRules()).decisionOfFlight(await loadEventLog(context), flight, sentAt, time),
  /** The next or previous decision by a rule, other than the one at the playhead. */
  ruleUse: async (context: LogContext, time: SimTime, rule: RuleId | DepartureId, direction: 'next' | 'previous') =>
    (await loadRules()).findUse(await loadEventLog(context), rule, time - 1, direction),
  /** Undefined if the member is not running. */
  figure2State: async ({ history }: LogContext, time: SimTime, member: number) =>
    (await loadRules()).figure2StateOf(runAt(history, time), member),
};
