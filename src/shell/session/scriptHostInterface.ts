/** The interface through which commands reach the running script: its terminal, virtual time, jobs and signals. */
import type { StatementNode } from 'just-bash';
import type { defineCommand, ExecResult } from 'just-bash/browser';
import type { Bytes } from '../../base/index.ts';
import type { ConsoleTarget, Hint, ProgramExit, ProgramIo, RunningProgram, Script, Waiting } from '../../console/index.ts';
import type { Job } from './jobs.ts';
import type { SessionState } from './sessionState.ts';

export type Context = Parameters<Parameters<typeof defineCommand>[1]>[1];

export interface ShellHost {
  readonly session: SessionState;
  readonly script: Script;
  readonly target: ConsoleTarget;
  readonly io: ProgramIo;
  /** Identifies a job's shell by its pid; empty at the prompt. */
  readonly shell: string;
  /** The variables as the most recent command saw them. */
  variables(): Record<string, string>;
  /** The source text of the script's functions, by name. */
  sources(): ReadonlyMap<string, string>;
  /**
   * Makes a program the foreground program, which gets input and Ctrl-C.
   * @returns a function that detaches it
   */
  attachForeground(program: RunningProgram): () => void;
  /**
   * Waits without a foreground program; Ctrl-C ends the script.
   * @param getWaiting returns undefined once the wait is over
   */
  waitFor(until: Promise<unknown>, getWaiting: () => Waiting | undefined, cancel?: () => void): Promise<void>;
  /** Sleeps in virtual time, µs. */
  sleep(duration: number): Promise<void>;
  /** Takes the input that was typed before any program read it. */
  takeTyped(): { readonly data: Bytes; readonly isClosed: boolean };
  /** Signals the foreground program without ending the script. @returns false if there is none */
  signalProgram(signal: 'SIGINT' | 'SIGKILL'): boolean;
  /**
   * Ends the script if the foreground program has died from Ctrl-C, as opposed to {@link signalProgram}.
   * @returns whether it did
   */
  propagateInterrupt(program: RunningProgram, exit: ProgramExit | undefined): boolean;
  stop(signal: 'SIGINT' | 'SIGKILL'): void;
  /** Registers a callback for {@link stop}, to end a program that is not in the foreground. */
  onStop(kill: () => void): void;
  /** A command's stream letters, including those of the commands that run it. */
  streamsOf(context: Context): string;
  /** Runs a command such as `bash -c` or `xargs`, whose children inherit its redirections. */
  withStreams<T>(streams: string, work: () => Promise<T>): Promise<T>;
  /** Writes the streams that go to the terminal, and returns the rest for just-bash. */
  show(result: ExecResult, streams: string, hint?: Hint): ExecResult;
  /** Called after the script's last line. @param arrays the output of `declare -a` and `declare -A` */
  finish(arrays: readonly string[]): void;
  /** Starts a background job. @param text its source text */
  startJob(job: StatementNode, text: string, context: Context): Job;
}

/** Suspends an interrupted script permanently; the promise is garbage-collected with it. */
export function never(): Promise<never> {
  return new Promise(() => {});
}

const SHELL_VARIABLES: ReadonlySet<string> = new Set('? _ PWD OLDPWD OPTIND SHELLOPTS BASHOPTS'.split(' '));

/** True for variables set by just-bash or by the rewriter, not by the user. */
export function isInternalVariable(name: string): boolean {
  return SHELL_VARIABLES.has(name) || name.startsWith('__');
}

export function variablesIn(context: Context): Record<string, string> {
  return Object.fromEntries([...context.env].filter(([name]) => !isInternalVariable(name)));
}
