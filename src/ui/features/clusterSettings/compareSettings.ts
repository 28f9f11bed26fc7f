/** Opens the comparison of the current run with a replay of its actions under other settings. */
import { resizeJournal, type Scenario } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { ComparedRun } from '../../core/stores/branches.ts';
import { serializeBranch, toSavedRun } from '../branches/serializeBranch.ts';
import { describeSettings } from './describeSettings.ts';

/** Both runs continue for this many election timeouts after the last action, so that it has an outcome. */
const SETTLING_TIMEOUTS = 6;
/** At least for so long, which covers etcdctl's timeout of 5 s; µs. */
const MIN_SETTLING_TIME = 6_000_000;

export async function compareSettings({ runs, overlay }: AppServices, other: Scenario): Promise<void> {
  const { run } = runs.getState();
  run.pause();
  await run.whenIdle();
  const serialized = serializeBranch(run, undefined);
  const saved = toSavedRun(serialized);
  const entries = [...saved.journal, ...serialized.examples.planned];
  const { journal, ...sameActions } = resizeJournal(entries, run.scenario, other.members);
  const timeouts = [run.scenario, other].map(({ options }) => SETTLING_TIMEOUTS * (options?.electionTimeout ?? 0));
  const end = Math.max(saved.end, (entries.at(-1)?.at ?? 0) + Math.max(MIN_SETTLING_TIME, ...timeouts));
  const examples = { ...serialized.examples, planned: [] };
  const pair: [ComparedRun, ComparedRun] = [
    { name: (messages) => describeSettings(messages, run.scenario, other), run: { ...saved, journal: entries, end }, examples },
    {
      name: (messages) => describeSettings(messages, other, run.scenario),
      run: { ...saved, scenario: other, journal, end },
      examples,
    },
  ];
  overlay.getState().open('compare', { pair, sameActions });
}
