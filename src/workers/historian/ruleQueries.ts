/** The historian's queries for Figure 2's rules (`view/rules`) and for steps (`view/steps`). */
import { type EventRef, runAt, type SimTime } from '../../sim/index.ts';
import {
  type AnyRule,
  decisionOfEvent,
  decisionOfFlight,
  decisionsOfStep,
  figure2StateOf,
  findUse,
  firstBrokenDecision,
  nextStep,
  type PhaseTarget,
  phaseStep,
  previousStep,
  storedStateOf,
} from '../../view/index.ts';
import { type LogContext, loadEventLog } from './eventQueries.ts';

export const RULE_QUERIES = {
  /** The first step after `after`, as far as the events before `time` determine it. */
  nextStep: async (context: LogContext, time: SimTime, after: SimTime) => nextStep(await loadEventLog(context), after, time),
  /** The last step before `time`, but not before `since`. It skips the heartbeats of an idle cluster. */
  previousStep: async (context: LogContext, time: SimTime, since: SimTime) =>
    previousStep(await loadEventLog(context), time, since),
  /** The step that stands for a phase. The time is the target's `searchEnd`. */
  phaseStep: async (context: LogContext, _time: SimTime, target: PhaseTarget) => phaseStep(await loadEventLog(context), target),
  /** The members' decisions up to a playhead that is at no step of `view/steps`. The time is just after the playhead. */
  stepDecisions: async (context: LogContext, time: SimTime, previousStop: SimTime) =>
    decisionsOfStep(await loadEventLog(context), previousStop, time - 1),
  eventDecision: async (context: LogContext, time: SimTime, ref: EventRef) =>
    decisionOfEvent(await loadEventLog(context), ref, time),
  flightDecision: async (context: LogContext, time: SimTime, flight: number, sentAt: SimTime) =>
    decisionOfFlight(await loadEventLog(context), flight, sentAt, time),
  /** The next or previous decision by a rule, other than the one at the playhead. */
  ruleUse: async (context: LogContext, time: SimTime, rule: AnyRule, direction: 'next' | 'previous') =>
    findUse(await loadEventLog(context), rule, time - 1, direction),
  firstBrokenDecision: async (context: LogContext, time: SimTime) => firstBrokenDecision(await loadEventLog(context), time),
  /** `running` is undefined if the member is not running, and then `persistent` is read from its disk. */
  figure2State: ({ history }: LogContext, time: SimTime, member: number) => {
    const run = runAt(history, time);
    const running = figure2StateOf(run, member);
    return { member, running, persistent: running ?? storedStateOf(run, member) };
  },
};
