/** The serialized form of a run, shared by autosave, branches and recent runs. */
import type {
  Action,
  Checkpoint,
  ExampleCalls,
  JournalEntry,
  OriginSpan,
  RunAnnotations,
  Scenario,
} from '../../../workers/index.ts';
import type { Sessions } from '../consoles/consoles.ts';
import type { UserState } from './userState.ts';

/** Stored in IndexedDB as it is. Times are virtual µs. */
export interface SerializedRun {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  readonly live: number;
  readonly playhead: number;
  readonly isPlaying: boolean;
  /** See `Place`. */
  readonly isBetweenSteps?: boolean | undefined;
  /** Actions that were accepted and have not run yet. */
  readonly undone: readonly Action[];
  /** Of `journal`, followed by `undone`. This and `userState` are missing in records of release 0.12.0 and earlier. */
  readonly origins?: readonly OriginSpan[] | undefined;
  readonly userState?: UserState | undefined;
  readonly examples: ExampleCalls;
  readonly about: RunAnnotations;
  readonly sessions: Sessions | undefined;
  readonly checkpoint?: Checkpoint | undefined;
}
