/** Runs one program and collects its output, hints and exit status, for transcripts and tests. */
import type { Bytes } from '../../base/index.ts';
import type { ConsoleTarget } from './consoleTarget.ts';
import type { Program } from './effects.ts';
import type { Hint } from './hints.ts';
import { runProgram } from './interpretEffects.ts';
import { isNeedless } from './keyGuesses.ts';
import type { ProgramExit, RunningProgram } from './programIo.ts';

/** A running or finished command, updated in place. The output is bytes: decode it as UTF-8 after the command has exited. */
export interface CollectedRun {
  stdout: Bytes;
  stderr: Bytes;
  readonly hints: Hint[];
  /** Virtual µs. */
  readonly since: number;
  /** When it ended; undefined while it runs. */
  until: number | undefined;
  exit: ProgramExit | undefined;
  /** For input and interrupts. */
  readonly running: RunningProgram;
}

export interface CollectOptions {
  /** Formats a virtual time (µs) as RFC 3339 with microseconds, for log lines. */
  readonly timestampOf?: (at: number) => string;
  /** Called once when the program exits, possibly before {@link collectRun} returns. */
  readonly onExit?: (exit: ProgramExit) => void;
}

/**
 * Starts a program and collects its output.
 *
 * @param stdin the initial contents of standard input
 * @param stdinOpen whether more input may be written to `running`; otherwise standard input ends after `stdin`
 */
export function collectRun(
  program: Program,
  target: ConsoleTarget,
  stdin: Bytes,
  stdinOpen: boolean,
  { timestampOf, onExit = () => {} }: CollectOptions = {},
): CollectedRun {
  const since = target.now();
  const output: Omit<CollectedRun, 'running'> = { stdout: '', stderr: '', hints: [], since, until: undefined, exit: undefined };
  const running = runProgram(program, target, {
    stdout: (data) => {
      output.stdout += data;
    },
    stderr: (data) => {
      output.stderr += data;
    },
    ...(timestampOf === undefined ? {} : { timestampOf }),
    hint: (hint) => {
      if (!isNeedless(hint)) output.hints.push(hint);
    },
    exited: (exit) => {
      output.until = target.now();
      output.exit = exit;
      onExit(exit);
    },
  });
  const run = Object.assign(output, { running });
  running.write(stdin);
  if (!stdinOpen) running.closeInput();
  return run;
}
