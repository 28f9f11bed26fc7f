/**
 * `Run`, the UI's handle on a simulated cluster. Each of its four parts is documented in `run/`. Code that needs only one part
 * takes that part's type.
 */
import type { Recording } from '../../view/index.ts';
import type { RunActions } from './run/actionsInterface.ts';
import type { RunCheckpoints } from './run/checkpointsInterface.ts';
import type { RunHistory } from './run/historyInterface.ts';
import type { RunPlayback } from './run/playbackInterface.ts';

export type { RunState, Speed } from './run/playbackInterface.ts';
export type { RunActions, RunCheckpoints, RunHistory, RunPlayback };

export interface Run extends RunPlayback, RunActions, RunHistory, RunCheckpoints {
  /** Opens a new run from the same setup. */
  recreate(): Run;
  /** Terminates all workers. */
  dispose(): void;
  /** The trace so far, which grows in place. `sequenceOf` indexes it. */
  recording(): Recording;
}
