/** Opens the comparison of an unsafe run with a replay of its actions under all rules, at a violation. */
import type { Violation } from '../../../view/index.ts';
import { withSwitches } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { sameActionsPair } from './sameActionsPair.ts';

export async function compareRestored({ runs, overlay }: AppServices, violation: Violation): Promise<void> {
  const { run } = runs.getState();
  const { scenario } = run;
  // CheckQuorum is a setting that no invariant depends on, so it stays as it is.
  const { pair } = await sameActionsPair(run, withSwitches(scenario, scenario.checkQuorum ? [] : ['no-check-quorum']), [
    (messages) => messages.compare.currentRun,
    (messages) => messages.invariants.restored,
  ]);
  overlay.getState().open('compare', { pair, violation });
}
