/** Executes a planned run under all invariant checkers, then reads back every acknowledged write. */
import { createInlineRun, type KernelRules, ordinalsUpTo, type SchedulingMode, SECOND, type SimTime } from '../../sim/index.ts';
import { advanceAndCheck, finishRun, observe, type Report } from './checkedRun.ts';
import type { Plan } from './randomPlan.ts';

export interface ExperimentOptions {
  readonly rules?: KernelRules;
  readonly pacing?: SchedulingMode;
  /** Called once per virtual second. */
  readonly onProgress?: (now: SimTime) => void;
}

/** Time after healing: longer than an election, and than any call that is still open. */
const SETTLE_TIME = 8 * SECOND;

/** Runs a plan to its end. Deterministic: the same plan gives the same report. */
export function runExperiment(plan: Omit<Plan, 'faults'>, options: ExperimentOptions = {}): Report {
  const { rules, pacing, onProgress } = options;
  const { scenario, journal, healedAt } = plan;
  const run = createInlineRun(scenario, {
    journal,
    ...(rules === undefined ? {} : { rules }),
    ...(pacing === undefined ? {} : { pacing }),
  });
  const observed = observe(run, onProgress);
  advanceAndCheck(observed, healedAt + SETTLE_TIME);
  return finishRun(observed, plan.nextCall, ordinalsUpTo(scenario.members));
}
