/** A counterexample: a run that violates an invariant or is stuck, and is neither when its switches are off. */
import type { Violation } from '../checkers/violation.ts';
import type { JournalEntry } from '../run/action.ts';
import { clusterKindOf } from '../run/clusterKind.ts';
import { type Scenario, SECOND } from '../run/scenario.ts';
import { switchesOf, withSwitches } from '../run/unsafeSwitches.ts';
import { type Execution, executeJournal } from './execute.ts';
import { CALL_TIMEOUT } from './operations.ts';
import type { Stall } from './stall.ts';

export type Counterexample = {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
} & ({ readonly violation: Violation; readonly stall?: undefined } | { readonly violation?: undefined; readonly stall: Stall });

/** How long the run with the rules restored must stay correct after the time of the violation. */
const RESTORED_MARGIN = 3 * SECOND;

/** Without a switch there is no rule to restore, and any failure counts: it is a bug in the engine or in a checker. */
export function counterexampleOf({ scenario, journal, violation, stall }: Execution): Counterexample | undefined {
  const restored = restoredScenario(scenario);
  if (violation !== undefined) {
    const control = restored && executeJournal(restored, journal, violation.time + RESTORED_MARGIN);
    return control?.violation !== undefined || control?.isCutShort ? undefined : { scenario, journal, violation };
  }
  if (stall === undefined) return undefined;
  return restored === undefined || commitsPut(restored, journal, stall) ? { scenario, journal, stall } : undefined;
}

/** Undefined if no rule is changed. The paper's cluster has no CheckQuorum to restore. */
function restoredScenario(scenario: Scenario): Scenario | undefined {
  const restored = withSwitches(scenario, clusterKindOf(scenario) === 'paper' ? ['no-check-quorum'] : []);
  return switchesOf(restored).length < switchesOf(scenario).length ? restored : undefined;
}

/** Whether one of the puts that were sent during the stall succeeds in this scenario. */
function commitsPut(scenario: Scenario, journal: readonly JournalEntry[], { since }: Stall): boolean {
  const { succeededCalls } = executeJournal(scenario, journal, (journal.at(-1)?.at ?? 0) + CALL_TIMEOUT);
  return journal.some(({ at, action }) => at > since && action.type === 'call' && succeededCalls.has(action.call));
}
