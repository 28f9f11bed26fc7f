/**
 * The interface to the shell that runs pipes, loops, substitutions and redirections. It is injected and lazy-loaded because it is
 * large. Each session has one, so files, functions and the working directory persist between lines.
 */

import type { Bytes } from '../../base/index.ts';
import type { CommandOptions } from '../commands/commandHelpers.ts';
import type { ServerLogFile } from '../parse/etcdRelease.ts';
import type { ConsoleTarget } from '../program/consoleTarget.ts';
import type { ExitCode } from '../program/effects.ts';
import type { ProgramIo, RunningProgram, SessionFileSystem } from '../program/programIo.ts';
import type { SyntaxChecker, SyntaxVerdict } from './splitInput.ts';

export interface Scripts extends SessionFileSystem {
  /**
   * Called before each command, because forks share their clock.
   *
   * @param now returns the wall-clock time (µs since 1970) that corresponds to the virtual time
   */
  startClock(now: () => number): void;
  /** Whether a first word belongs to the shell: a keyword, a program, or a function defined earlier. */
  isShellCommand(name: string): boolean;
  /**
   * Whether a line of plain words still needs the shell, e.g. `lock NAME ./job.sh`, or for a variable only the shell can expand.
   */
  needsShell(line: string, env: CommandOptions['env']): boolean;
  /** The shell, if it has been loaded. */
  loaded(): ScriptShell | undefined;
  /** Rejects if loading fails, and may then be called again. */
  load(): Promise<ScriptShell>;
  /** Whether it holds files or functions, which are not part of the session's state and cannot be restored from it. */
  hasUserData(): boolean;
  /** A shell for another run, with the same files, functions and working directory, and without jobs. */
  fork(): Scripts;
  /**
   * Saves a file whose data is still to come. Until then, lines that need the shell wait.
   * @param data must not reject
   */
  saveLater(file: ServerLogFile, data: Promise<Bytes>): void;
  /** Reads a file; undefined if it does not exist. */
  read(path: string): Promise<Bytes | undefined>;
}

/**
 * Checks the commands of one paste in order, so each sees the definitions before it.
 * @param isPlain the text alone needs no shell
 */
export type PasteChecker = (text: string, isPlain: boolean) => SyntaxVerdict;

export interface ScriptShell {
  createPasteChecker(env: CommandOptions['env']): PasteChecker;
  /** Whether a `set` option or a trap is active. These affect every line, so all lines must run in the shell. */
  hasOptionsOrTraps(): boolean;
  /** Whether something runs in the background. */
  hasJobs(): boolean;
  /** Whether the shell is computing, which needs no virtual time. */
  isBusy(): boolean;
  endJobs(): void;
  /** Runs a complete command. While it has no wait state it is computing and needs no virtual time. */
  run(script: Script, target: ConsoleTarget, io: ProgramIo): RunningProgram;
}

export interface Script {
  readonly text: string;
  readonly options: CommandOptions;
  /** The exit code of the previous command. */
  readonly status: ExitCode;
  /** Called before exit with the variables for later lines. */
  setEnv(env: CommandOptions['env']): void;
  /** The session's history, oldest first. */
  readonly history: { list(): readonly string[]; clear(): void };
  /** Receives the output of background jobs that outlive the command. */
  readonly backgroundIo: Pick<ProgramIo, 'stdout' | 'stderr' | 'hint' | 'started' | 'waiting'>;
  /** Called before exit if the shell itself terminated: by `exit`, by `set -e`, or on an unset variable. */
  onShellExit(): void;
}

/**
 * Combines the plain checker with the shell's. Plain lines also go to the shell's, as they may use definitions from earlier lines.
 */
export function combineCheckers(check: SyntaxChecker, checkScript: PasteChecker): SyntaxChecker {
  return (text) => {
    const verdict = check(text);
    return verdict.is === 'shell' || verdict.is === 'complete' ? checkScript(text, verdict.is === 'complete') : verdict;
  };
}
