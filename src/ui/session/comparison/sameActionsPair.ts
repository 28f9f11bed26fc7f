/** Prepares the comparison of the current run with a replay of its actions in another scenario. */
import { type Run, resizeJournal, type Scenario } from '../../../workers/index.ts';
import type { ComparedRun, SameActions } from '../../core/stores/branches.ts';
import { serializeBranch, toSavedRun } from '../branches/serializeBranch.ts';

/** Both runs continue for this many election timeouts after the last action, so that it has an outcome. */
const SETTLING_TIMEOUTS = 6;
/** At least for so long, which covers etcdctl's timeout of 5 s; µs. */
const MIN_SETTLING_TIME = 6_000_000;

interface SameActionsPair {
  readonly pair: readonly [ComparedRun, ComparedRun];
  readonly sameActions: SameActions;
}

/** Pauses the run. */
export async function sameActionsPair(
  run: Run,
  other: Scenario,
  names: readonly [ComparedRun['name'], ComparedRun['name']],
): Promise<SameActionsPair> {
  run.pause();
  await run.whenIdle();
  const serialized = serializeBranch(run, undefined);
  const saved = toSavedRun(serialized);
  const entries = [...saved.journal, ...serialized.examples.planned];
  const { journal, ...sameActions } = resizeJournal(entries, run.scenario, other.members);
  const timeouts = [run.scenario, other].map(({ options }) => SETTLING_TIMEOUTS * (options?.electionTimeout ?? 0));
  const end = Math.max(saved.end, (entries.at(-1)?.at ?? 0) + Math.max(MIN_SETTLING_TIME, ...timeouts));
  const examples = { ...serialized.examples, planned: [] };
  return {
    pair: [
      { name: names[0], run: { ...saved, journal: entries, end }, examples },
      { name: names[1], run: { ...saved, scenario: other, journal, end }, examples },
    ],
    sameActions,
  };
}
