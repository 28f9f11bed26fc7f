/** The serialized form of a run, shared by autosave, branches and recent runs. */
import type { Action, Checkpoint, ExampleCalls, JournalEntry, RunAnnotations, Scenario } from '../../../workers/index.ts';
import type { Sessions } from '../consoles/consoles.ts';

/** Stored in IndexedDB as it is. Times are virtual µs. */
export interface SerializedRun {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  readonly live: number;
  readonly playhead: number;
  readonly isPlaying: boolean;
  /** Actions that were accepted and have not run yet. */
  readonly undone: readonly Action[];
  readonly examples: ExampleCalls;
  readonly about: RunAnnotations;
  readonly sessions: Sessions | undefined;
  readonly checkpoint?: Checkpoint | undefined;
}
