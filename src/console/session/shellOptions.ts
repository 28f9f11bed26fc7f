/** The options of a console session's driver. */
import type { Bytes } from '../../base/index.ts';
import type { Hint } from '../program/hints.ts';
import type { ProgramIo } from '../program/programIo.ts';
import type { CommandOptions } from './compileCommandLine.ts';
import type { Scripts } from './scriptRunnerInterface.ts';
import type { SessionAction } from './sessionReducer.ts';
import type { SessionState } from './sessionState.ts';

export interface ShellOptions extends Pick<CommandOptions, 'helpTexts' | 'timestampOf' | 'offersGuidance' | 'hintsForAdded'> {
  /**
   * Adds the current state of the cluster to a hint.
   * @param ownEndpoint the address that localhost resolves to
   */
  readonly enrichHint?: (hint: Hint, ownEndpoint: string | undefined) => Hint;
  /** Says how many lines of a paste are not shown, because they may hold a password. */
  readonly describeOmitted?: ((count: number) => string) | undefined;
  /** The cluster is real rather than simulated, so localhost is not mapped to a member. */
  readonly isReal?: boolean;
  /** Delivers a file that a command created to the user. If omitted, files are discarded. */
  readonly save?: (name: string, data: Bytes) => void;
  /** This, `offerRestore`, `startMember` and `loadFaults` are as in {@link ProgramIo}. */
  readonly readSnapshot?: ProgramIo['readSnapshot'];
  readonly offerRestore?: ProgramIo['offerRestore'];
  readonly startMember?: ProgramIo['startMember'];
  /** Asked for each command. Default: whenever `startMember` is given. */
  readonly canStartMember?: () => boolean;
  readonly loadFaults?: ProgramIo['loadFaults'];
  /** Runs lines that need a shell. If omitted, such lines are rejected. */
  readonly scripts?: Scripts;
  /** A saved session to restore. */
  readonly initialState?: SessionState | undefined;
  /** Observes the output and events of commands as they occur, with raw bytes. */
  readonly listen?: (action: SessionAction) => void;
}
