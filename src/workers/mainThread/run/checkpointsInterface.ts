/** `Run`'s interface for saving and reopening, besides the journal: how it was opened, and checkpoints to resume from. */
import type { Scenario } from '../../../sim/index.ts';
import type { Checkpoint } from '../../shared/checkpoint.ts';

export interface RunCheckpoints {
  readonly scenario: Scenario;
  /** Virtual time at which the run opens, µs. Everything earlier is fast-forwarded. */
  readonly openAt: number;
  /** Whether this is a saved run, reopened at its saved position. */
  readonly isReopened: boolean;
  /**
   * The whole run just before `time`. Another run can resume from it (`RunSetup.from`).
   *
   * @param calls the calls whose console commands will be resumed
   */
  checkpointAt(time: number, calls?: readonly number[]): Promise<Checkpoint>;
}
