/**
 * Builds the `RunSetup` from which a run is opened: fresh, restored from a snapshot, or saved. A fresh etcd cluster opens with an
 * elected leader; the page's first one also with two keys written and one more example put about to start. The paper's waits before
 * its first election.
 */
import { type Bytes, utf8Encode } from '../../base/index.ts';
import type { RestoreOptions } from '../../engine/server/index.ts';
import type { Place, SavedRun } from '../../runs/index.ts';
import {
  type Action,
  freshScenario,
  type JournalEntry,
  type KindFields,
  MILLISECOND,
  PRESET_FIELDS,
  plainPut,
  type Scenario,
  type SchedulingMode,
  SECOND,
  type SimTime,
} from '../../sim/index.ts';
import type { Checkpoint } from './checkpoint.ts';
import type { OriginSpan } from './origin.ts';
import type { Batch } from './protocol.ts';

export interface RunSetup {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  /** Virtual time at which the page opens. */
  readonly openAt: SimTime;
  /** The first unused call number. */
  readonly nextCall: number;
  /** Calls up to this number write example data. */
  readonly exampleCalls: number;
  /** How the bus schedules work. It does not affect the result. */
  readonly pacing: SchedulingMode;
  /** The row budget. Omitted: `MAX_RUN_ROWS`. */
  readonly maxRows?: number | undefined;
  /** Title and annotations of a saved run. */
  readonly annotations?: RunAnnotations;
  /** Playback position of a saved run. Omitted: at its end, playing. */
  readonly place?: Place;
  /** A run without a `place` waits for Play. */
  readonly startsPaused?: boolean;
  /** Actions that were pending when the run was saved. */
  readonly pendingActions?: readonly Action[];
  /** Of the executed actions, followed by the pending ones. Omitted: unknown. */
  readonly origins?: readonly OriginSpan[] | undefined;
  /** Calls whose console commands will be resumed. */
  readonly resumed?: readonly number[];
  /** A checkpoint of the same run to resume from. If it does not match, the run is replayed from the start. */
  readonly from?: Checkpoint | undefined;
  /** The prebuilt batch up to `openAt`, if there is one. It is shown while the bus starts. */
  readonly prebuiltBatch?: Batch | undefined;
}

/** The run shown when the URL selects no other. */
export const DEFAULT_RUN = { members: 5, seed: 1 } as const;

/** The example puts. The last one starts just after the page opens. */
const EXAMPLE_PUTS: readonly { readonly at: SimTime; readonly key: string; readonly value: string }[] = [
  { at: 3_000 * MILLISECOND, key: 'name', value: 'etcd' },
  { at: 3_400 * MILLISECOND, key: 'color', value: 'red' },
  { at: 4_150 * MILLISECOND, key: 'color', value: 'green' },
];
const OPEN_AT = 4_100 * MILLISECOND;

/** The scenario of a fresh run. */
export function defaultScenario(seed: number): Scenario {
  return { ...freshScenario(DEFAULT_RUN.members, seed), boot: 'etcd', quotaBytes: 0 };
}

/**
 * @param members 1 … 9
 * @param quotaBytes of each member's store; 0 = etcd's default
 */
export function freshRunSetup(members: number, seed: number, quotaBytes = 0, kind: KindFields = PRESET_FIELDS.etcd): RunSetup {
  return exampleRunSetup({ ...freshScenario(members, seed), ...kind, quotaBytes });
}

/** A cluster without keys, after its first election. One that boots with empty logs opens before it, paused. */
export function emptyRunSetup(scenario: Scenario): RunSetup {
  if (scenario.boot === 'lean') return { ...justStartedSetup(scenario), startsPaused: true };
  const delay = 2 * Math.max(0, (scenario.options?.electionTimeout ?? SECOND) - SECOND);
  return { ...justStartedSetup(scenario), openAt: OPEN_AT + delay };
}

/** Adds the example puts to a cluster that opens after its first election. */
export function exampleRunSetup(scenario: Scenario): RunSetup {
  const empty = emptyRunSetup(scenario);
  if (empty.startsPaused) return empty;
  const journal = EXAMPLE_PUTS.map(
    ({ at, key, value }, i): JournalEntry => ({
      at: at + empty.openAt - OPEN_AT,
      order: i,
      action: {
        type: 'call',
        client: 1,
        call: i + 1,
        endpoints: [1],
        request: plainPut(utf8Encode(key), utf8Encode(value)),
        timeout: 5 * SECOND,
        requireLeader: false,
        text: `put ${key} ${value}`,
      },
    }),
  );
  return { ...empty, journal, nextCall: EXAMPLE_PUTS.length + 1, exampleCalls: EXAMPLE_PUTS.length };
}

/** Opens just after the members have started, so that their initial state is visible. */
function justStartedSetup(scenario: Scenario): RunSetup {
  return { scenario, journal: [], openAt: 1, nextCall: 1, exampleCalls: 0, pacing: 'horizons' };
}

/** @param snapshot a valid snapshot file */
export function restoredRunSetup(
  members: number,
  seed: number,
  snapshot: Bytes,
  restoreOptions: RestoreOptions,
  quotaBytes = 0,
): RunSetup {
  return justStartedSetup({ ...freshScenario(members, seed), boot: 'etcd', snapshot, restoreOptions, quotaBytes });
}

/** A run's title, annotations and challenge. They do not affect the simulation. */
export type RunAnnotations = Pick<SavedRun, 'title' | 'marks' | 'challenge' | 'clients'>;

/** The example puts that the page itself added to a run. */
export interface ExampleCalls {
  readonly exampleCalls: number;
  /** Those that have not been executed yet. */
  readonly planned: readonly JournalEntry[];
}

/**
 * The setup's journal entries at or after `now`.
 *
 * @param hasActed the user has acted, which cancels the remaining example puts
 */
export function plannedEntries(
  { journal, exampleCalls }: Pick<RunSetup, 'journal' | 'exampleCalls'>,
  now: SimTime,
  hasActed: boolean,
): readonly JournalEntry[] {
  const isWithdrawn = (action: Action) => hasActed && action.type === 'call' && action.call <= exampleCalls;
  return journal.filter(({ at, action }) => at >= now && !isWithdrawn(action));
}

/**
 * The setup that reopens a saved run by replaying its journal.
 *
 * @param from see {@link RunSetup.from}
 */
export function savedRunSetup(
  { title, marks, challenge, clients, scenario, journal, end, place, consoles }: SavedRun,
  { exampleCalls, planned }: ExampleCalls = { exampleCalls: 0, planned: [] },
  from?: Checkpoint,
): RunSetup {
  const calls = [...journal, ...planned].map(({ action }) => (action.type === 'call' ? action.call : 0));
  // An advance excludes its end, so a run that has not begun opens just after its members have started.
  const openAt = Math.max(1, end);
  return {
    scenario,
    journal: [...journal.filter(({ at }) => at < openAt), ...planned].map((entry, order) => ({ ...entry, order })),
    openAt,
    nextCall: 1 + calls.reduce((last, call) => Math.max(last, call), exampleCalls),
    exampleCalls,
    pacing: 'horizons',
    annotations: { title, marks, ...(challenge && { challenge }), ...(clients && { clients }) },
    place: end === 0 ? { ...place, at: openAt } : place,
    from,
    pendingActions: journal.filter(({ at }) => at >= openAt).map(({ action }) => action),
    resumed: consoles.tabs.flatMap(({ running }) => running?.calls ?? []),
  };
}
