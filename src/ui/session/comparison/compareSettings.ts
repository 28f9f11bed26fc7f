/** Opens the comparison of the current run with a replay of its actions under other settings. */
import type { Scenario } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { describeSettings } from './describeSettings.ts';
import { sameActionsPair } from './sameActionsPair.ts';

export async function compareSettings({ runs, overlay }: AppServices, other: Scenario): Promise<void> {
  const { run } = runs.getState();
  const comparison = await sameActionsPair(run, other, [
    (messages) => describeSettings(messages, run.scenario, other),
    (messages) => describeSettings(messages, other, run.scenario),
  ]);
  overlay.getState().open('compare', comparison);
}
