/** The state of a console session: scrollback, history and queue. Autosave stores it, so its fields keep their spelling. */
import type { Bytes } from '../../base/index.ts';
import type { ExitCode } from '../program/effects.ts';
import type { Hint } from '../program/hints.ts';
import type { ProgramExit, Waiting } from '../program/programIo.ts';
import type { QueuedInput } from './splitInput.ts';

export interface LineBase {
  /** Increases with every line ever shown, so it can serve as a React key. */
  readonly number: number;
  /** Number of the command that it belongs to, counting from 1. */
  readonly command: number;
  /** Virtual µs at which the line began. */
  readonly at: number;
}

/** One line of the scrollback. */
export type SessionLine =
  /** The echo of a typed line. */
  | (LineBase & { readonly kind: 'echo'; readonly text: string })
  | (LineBase & {
      readonly kind: 'stdout' | 'stderr';
      readonly text: string;
      readonly data: Bytes;
      /** The line has no newline yet. */
      readonly open: boolean;
      /** The store revision of the change that this line describes, e.g. for a watch event. */
      readonly revision?: number;
    })
  | (LineBase & { readonly kind: 'hint'; readonly hint: Hint })
  /** A hint restored from a saved session, as the text it had when saved. */
  | (LineBase & { readonly kind: 'said'; readonly text: string })
  /** A command's exit status; shown only if it is not a success. */
  | (LineBase & { readonly kind: 'exit'; readonly exit: ProgramExit });

export interface RunningCommand {
  readonly command: number;
  readonly line: string;
  readonly since: number;
  readonly waiting: Waiting | undefined;
  /** The client IDs of its calls and streams so far. */
  readonly calls: readonly number[];
}

/** A command that has exited, or was ended by a `cut`. */
export interface FinishedCommand {
  readonly command: number;
  readonly line: string;
  readonly since: number;
  readonly until: number;
  readonly exit: ProgramExit;
  readonly calls: readonly number[];
}

export interface SessionState {
  readonly lines: readonly SessionLine[];
  readonly nextLine: number;
  readonly nextCommand: number;
  /** The text in the prompt's input field. */
  readonly input: string;
  /** Lines entered so far, oldest first, without consecutive duplicates. */
  readonly history: readonly string[];
  /** The position in `history` while browsing it; undefined otherwise. */
  readonly historyAt: number | undefined;
  /** The unsent input, saved while browsing the history. */
  readonly draft: string;
  readonly running: RunningCommand | undefined;
  /** Newest last, bounded like the scrollback. */
  readonly finished: readonly FinishedCommand[];
  /** Entries that wait for the running command. */
  readonly queue: readonly QueuedInput[];
  /** Variables that lines have set. */
  readonly env: Readonly<Record<string, string>>;
  /** The default endpoints, used unless a flag or variable overrides them. */
  readonly endpoints: readonly string[];
}

/** An empty session. @param endpoints where requests go by default, e.g. `['n1:2379']` */
export function createSession(endpoints: readonly string[], env: Readonly<Record<string, string>> = {}): SessionState {
  return {
    lines: [],
    nextLine: 1,
    nextCommand: 1,
    input: '',
    history: [],
    historyAt: undefined,
    draft: '',
    running: undefined,
    finished: [],
    queue: [],
    env,
    endpoints,
  };
}

/** Returns `$?`: the last command's exit code, or 128 plus the number of the signal that killed it. */
export function statusOf({ finished }: SessionState): ExitCode {
  const exit = finished.at(-1)?.exit;
  if (exit === undefined) return 0;
  return exit.code ?? { SIGINT: 130, SIGKILL: 137 }[exit.signal];
}
