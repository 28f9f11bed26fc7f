/** A counterexample: a run that violates an invariant, and does not when its unsafe switches are off. */
import type { Violation } from '../checkers/violation.ts';
import type { JournalEntry } from '../run/action.ts';
import { type Scenario, SECOND } from '../run/scenario.ts';
import { switchesOf, withSwitches } from '../run/unsafeSwitches.ts';
import { type Execution, executeJournal } from './execute.ts';

export interface Counterexample {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  readonly violation: Violation;
}

/** How long the run with the rules restored must stay correct after the time of the violation. */
const RESTORED_MARGIN = 3 * SECOND;

/** Without a switch there is no rule to restore, and any violation counts: it is a bug in the engine or in a checker. */
export function counterexampleOf({ scenario, journal, violation }: Execution): Counterexample | undefined {
  if (violation === undefined) return undefined;
  if (switchesOf(scenario).length > 0) {
    const restored = executeJournal(withSwitches(scenario, []), journal, violation.time + RESTORED_MARGIN);
    if (restored.violation !== undefined || restored.isCutShort) return undefined;
  }
  return { scenario, journal, violation };
}
