/** The historian's queries for Figure 2's rules (`view/rules`) and for steps (`view/steps`). Their code is lazy-loaded with the first of them. */
import { type EventRef, runAt, type SimTime } from '../../sim/index.ts';
import type { AnyRule } from '../../view/index.ts';
import { type LogContext, loadEventLog } from './eventQueries.ts';

const loadRules = () => import('./rulesChunk.ts');
const loadSteps = () => import('./stepsChunk.ts');

export const RULE_QUERIES = {
  /** The first step after `after`, as far as the events before `time` determine it. */
  nextStep: async (context: LogContext, time: SimTime, after: SimTime) =>
    (await loadSteps()).nextStep(await loadEventLog(context), after, time),
  /** The last step before `time`, but not before `since`. */
  previousStep: async (context: LogContext, time: SimTime, since: SimTime) =>
    (await loadSteps()).previousStep(await loadEventLog(context), time, since),
  /** The members' decisions up to a playhead that is at no step of `view/steps`. The time is just after the playhead. */
  stepDecisions: async (context: LogContext, time: SimTime, previousStop: SimTime) =>
    (await loadRules()).decisionsOfStep(await loadEventLog(context), previousStop, time - 1),
  eventDecision: async (context: LogContext, time: SimTime, ref: EventRef) =>
    (await loadRules()).decisionOfEvent(await loadEventLog(context), ref, time),
  flightDecision: async (context: LogContext, time: SimTime, flight: number, sentAt: SimTime) =>
    (await loadRules()).decisionOfFlight(await loadEventLog(context), flight, sentAt, time),
  /** The next or previous decision by a rule, other than the one at the playhead. */
  ruleUse: async (context: LogContext, time: SimTime, rule: AnyRule, direction: 'next' | 'previous') =>
    (await loadRules()).findUse(await loadEventLog(context), rule, time - 1, direction),
  firstBrokenDecision: async (context: LogContext, time: SimTime) =>
    (await loadRules()).firstBrokenDecision(await loadEventLog(context), time),
  /** `running` is undefined if the member is not running, and then `persistent` is read from its disk. */
  figure2State: async ({ history }: LogContext, time: SimTime, member: number) => {
    const { figure2StateOf, storedStateOf } = await loadRules();
    const run = runAt(history, time);
    const running = figure2StateOf(run, member);
    return { member, running, persistent: running ?? storedStateOf(run, member) };
  },
};
