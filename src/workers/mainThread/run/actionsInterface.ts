/** `Run`'s interface for changing the cluster: faults, client requests, and the journal that records them. */
import type { ConsoleTarget } from '../../../console/index.ts';
import type { Action, Fault, JournalEntry, TimedFault } from '../../../sim/index.ts';
import type { Actor, OriginSpan } from '../../shared/origin.ts';

/** Returns false to refuse the actions, and tells the user why. */
export type ActionGuard = (actions: readonly Action[]) => boolean;

export interface RunActions {
  /** Performs an action at live. Returns false, and does nothing, while the playhead is in the past or if the guard refuses it. */
  act(action: Action): boolean;
  /** Like `act`, for several actions: performs all of them or none. The actor is a script unless the caller names another. */
  actAll(actions: readonly Action[], actor?: Actor): boolean;
  /** Returns who performed an action. Files and links do not record that. */
  actorOf(action: Action): Actor | undefined;
  /** The id of the click or line that performed an action. Undefined: it is unknown, or a program has acted by itself. */
  inputOf(action: Action): number | undefined;
  /** The actors and inputs of the journal, followed by those of the pending actions, to be stored with them. */
  origins(): readonly OriginSpan[];
  /** Sets the check that every later action, request and schedule must pass. */
  setGuard(guard: ActionGuard): void;
  /** How often the guard has refused. */
  refusalCount(): number;
  /** Removes actions that are waiting for playback. Returns false, and removes none, if any of them has already been sent. */
  takeBack(actions: readonly Action[]): boolean;
  /**
   * Performs each fault when live reaches its time, and cancels those that were scheduled before. Only performed faults are in the
   * journal, so a schedule is not saved, shared or branched.
   *
   * @param faults in time order
   * @param isNeeded asked when a fault is due; it is skipped if false
   * @returns false if the guard refuses the faults, in which case the earlier schedule stays
   */
  schedule(faults: readonly TimedFault[], isNeeded?: (fault: Fault) => boolean): boolean;
  /**
   * The target through which a console session sends its requests; one per client. The client's later requests count as `actor`'s.
   */
  target(client: number, actor?: Actor): ConsoleTarget;
  /**
   * Resumes a console command that was running when the run was saved.
   *
   * @param calls the calls that the command had made
   * @param begin restarts the command
   * @param since when it started, virtual µs; the default is the time of its first call
   * @returns false if the command did not repeat all of those calls, and so cannot continue
   */
  resume(client: number, calls: readonly number[], begin: () => void, since?: number): boolean;

  /** All actions executed up to live, in order. With the scenario, they reproduce the run on any machine. */
  journal(): readonly JournalEntry[];
  /** Actions that were accepted but have not been executed yet, in order. */
  pendingActions(): readonly Action[];
  /** The example puts that the page has yet to perform. */
  planned(): readonly JournalEntry[];
  /** Whether the user has acted or begun to type, which cancels the remaining example puts. */
  hasActed(): boolean;
  /** Calls up to this number are the page's example puts; 0 = none. */
  readonly exampleCalls: number;
}
