/** The main thread's entry points for opening a run: fresh, restored from a snapshot, saved, or scripted. */
import type { Bytes } from '../base/index.ts';
import type { RestoreOptions } from '../engine/server/index.ts';
import type { KeptRun } from '../runs/index.ts';
import { assertScenario, freshScenario, type JournalEntry, type Pacing, type Scenario } from '../sim/index.ts';
import type { Checkpoint } from './shared/checkpoint.ts';
import { takeEarly } from './main/prestartBus.ts';
import { FIRST_OPENING } from './prebuilt/prebuiltBatch.ts';
import { type Examples, FIRST_RUN, keptOpening, openingOf, restoredOpening } from './shared/runSetup.ts';
import { openPageRun } from './main/pageRun.ts';
import type { WorkerRole } from './shared/protocol.ts';
import type { Run } from './main/run.ts';
import { trustOwnWorkers } from './shared/trustedTypes.ts';

/** Describes a scripted run. */
export interface RunPlan {
  /** Overrides of a fresh five-member scenario. */
  readonly scenario?: Partial<Scenario>;
  /** The scripted actions. The user cannot act until the last one has been executed. */
  readonly journal?: readonly JournalEntry[];
  /** Virtual time at which the page opens, µs. */
  readonly openAt?: number;
  /** How the bus schedules work, for tests. It does not affect the result. */
  readonly pacing?: Pacing;
}

/**
 * Opens a fresh cluster in its own workers.
 *
 * @param members 1 … 9
 * @param quotaBytes of each member's store; 0 = etcd's default
 */
export function openRun(members: number, seed: number, quotaBytes = 0): Run {
  const isDefault = members === FIRST_RUN.members && seed === FIRST_RUN.seed && quotaBytes === 0;
  return openPageRun({ ...openingOf(members, seed, quotaBytes), told: isDefault ? FIRST_OPENING : undefined }, startWorker);
}

/**
 * Opens a new cluster restored from a snapshot.
 *
 * @param snapshot a file that `readSnapshot` has accepted
 */
export function openRestoredRun(members: number, seed: number, snapshot: Bytes, options: RestoreOptions, quotaBytes = 0): Run {
  return openPageRun(restoredOpening(members, seed, snapshot, options, quotaBytes), startWorker);
}

/**
 * Opens a saved run at its saved position.
 *
 * @param examples omitted if the run has no example puts
 * @param from a checkpoint of the same run to resume from
 */
export function openKeptRun(saved: KeptRun, examples?: Examples, from?: Checkpoint): Run {
  return openPageRun(keptOpening(saved, examples, from), startWorker);
}

/** Opens a scripted run in its own workers. Throws if the scenario is invalid. */
export function openPlannedRun({ scenario: overrides = {}, journal = [], openAt = 0, pacing = 'horizons' }: RunPlan): Run {
  const scenario: Scenario = { ...freshScenario(overrides.members ?? 5, overrides.seed ?? 1), ...overrides };
  assertScenario(scenario);
  const nextCall = 1 + journal.reduce((last, { action }) => (action.type === 'call' ? Math.max(last, action.call) : last), 0);
  return openPageRun({ scenario, journal, openAt, nextCall, exampleCalls: 0, pacing }, startWorker);
}

function startWorker(role: WorkerRole): Worker {
  const prestarted = role === 'bus' ? takeEarly() : undefined;
  if (prestarted !== undefined) return prestarted;
  trustOwnWorkers();
  return new Worker(new URL('./entry.ts', import.meta.url), { type: 'module', name: role });
}
