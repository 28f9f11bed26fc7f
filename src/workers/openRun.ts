/** The main thread's entry points for opening a run: fresh, restored from a snapshot, saved, or scripted. */
import type { Bytes } from '../base/index.ts';
import type { RestoreOptions } from '../engine/server/index.ts';
import type { SavedRun } from '../runs/index.ts';
import {
  assertScenario,
  clusterKindOf,
  freshScenario,
  type JournalEntry,
  type KindFields,
  type Scenario,
  type SchedulingMode,
} from '../sim/index.ts';
import { openPageRun } from './mainThread/runImplementation.ts';
import type { Run } from './mainThread/runInterface.ts';
import { PREBUILT_BATCH } from './prebuilt/prebuiltBatch.ts';
import type { Checkpoint } from './shared/checkpoint.ts';
import type { OriginSpan } from './shared/origin.ts';
import {
  DEFAULT_RUN,
  type ExampleCalls,
  emptyRunSetup,
  freshRunSetup,
  restoredRunSetup,
  savedRunSetup,
} from './shared/runSetup.ts';
import { startWorker } from './startWorker.ts';

/** Describes a scripted run. */
export interface RunPlan {
  /** Overrides of a fresh five-member scenario. */
  readonly scenario?: Partial<Scenario>;
  /** The scripted actions. The user cannot act until the last one has been executed. */
  readonly journal?: readonly JournalEntry[];
  /** Virtual time at which the page opens, µs. */
  readonly openAt?: number;
  /** How the bus schedules work, for tests. It does not affect the result. */
  readonly pacing?: SchedulingMode;
  /** Another row budget than the page's, for tests. */
  readonly maxRows?: number;
}

/**
 * Opens the page's first cluster, with its example puts.
 *
 * @param quotaBytes of each member's store; 0 = etcd's default
 * @param kind omitted: etcd
 */
export function openFirstRun(seed: number, quotaBytes = 0, kind?: KindFields): Run {
  const setup = freshRunSetup(DEFAULT_RUN.members, seed, quotaBytes, kind);
  const isDefault = seed === DEFAULT_RUN.seed && quotaBytes === 0 && clusterKindOf(setup.scenario) === 'etcd';
  return openPageRun({ ...setup, prebuiltBatch: isDefault ? PREBUILT_BATCH : undefined }, startWorker);
}

/** Opens a new cluster that the user has asked for. It has no example puts. */
export function openEmptyRun(scenario: Scenario): Run {
  return openPageRun(emptyRunSetup(scenario), startWorker);
}

/**
 * Opens a new cluster restored from a snapshot.
 *
 * @param snapshot a file that `readSnapshot` has accepted
 */
export function openRestoredRun(members: number, seed: number, snapshot: Bytes, options: RestoreOptions, quotaBytes = 0): Run {
  return openPageRun(restoredRunSetup(members, seed, snapshot, options, quotaBytes), startWorker);
}

/**
 * Opens a saved run at its saved position.
 *
 * @param examples omitted if the run has no example puts
 * @param from a checkpoint of the same run to resume from
 * @param origins of the actions of its journal
 */
export function openSavedRun(saved: SavedRun, examples?: ExampleCalls, from?: Checkpoint, origins?: readonly OriginSpan[]): Run {
  return openPageRun({ ...savedRunSetup(saved, examples, from), origins }, startWorker);
}

/** Opens a scripted run in its own workers. Throws if the scenario is invalid. */
export function openPlannedRun({ scenario: overrides = {}, journal = [], openAt = 0, pacing = 'horizons', maxRows }: RunPlan): Run {
  const scenario: Scenario = { ...freshScenario(overrides.members ?? 5, overrides.seed ?? 1), ...overrides };
  assertScenario(scenario);
  const nextCall = 1 + journal.reduce((last, { action }) => (action.type === 'call' ? Math.max(last, action.call) : last), 0);
  return openPageRun({ scenario, journal, openAt, nextCall, exampleCalls: 0, pacing, maxRows }, startWorker);
}
