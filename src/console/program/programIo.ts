/** The interface between a running program and its caller: output callbacks, wait states, standard input and exit status. */
import type { Bytes } from '../../base/index.ts';
import type { SnapshotStatus, UnaryRequest } from '../../engine/server/api/index.ts';
import type { ExitCode, FaultResult, MemberStart, PasswordPurpose, RestoreFlags } from './effects.ts';
import type { Hint } from './hints.ts';

/** How a program ended. */
export type ProgramExit =
  { readonly code: ExitCode; readonly signal: undefined } | { readonly code: undefined; readonly signal: 'SIGINT' | 'SIGKILL' };

/** The event that a running program is blocked on. Times are virtual µs. */
export type Waiting =
  /** `until` is undefined if the call has no deadline. */
  | {
      readonly for: 'call';
      readonly request: UnaryRequest['type'];
      readonly endpoints: readonly string[];
      readonly since: number;
      readonly until: number | undefined;
    }
  | { readonly for: 'stream'; readonly since: number; readonly input: boolean }
  /** `isEndless`: the program wakes only to renew a lease, and then sleeps again. */
  | { readonly for: 'sleep'; readonly since: number; readonly until: number; readonly isEndless?: boolean }
  /** `secret`: the input is a password and must not be echoed. */
  | { readonly for: 'input'; readonly since: number; readonly secret: boolean };

/** The session's file system. Paths are as the user typed them. */
export interface SessionFileSystem {
  hasFolder(path: string): boolean;
  /** Creates a file and its parent folders. */
  save(path: string, data: Bytes): void;
}

/** Where a program's output goes. Callbacks may come while `runProgram` has not returned yet. */
export interface ProgramIo {
  /** @param revision the store revision of the change that this output describes, if any */
  stdout(data: Bytes, revision: number | undefined): void;
  stderr(data: Bytes): void;
  hint(hint: Hint): void;
  /** Formats a virtual time (µs) as RFC 3339 with microseconds, for log lines. */
  timestampOf?(at: number): string;
  /** Delivers a file to the user; if omitted, files are discarded. `path` is as typed, and `name` is its last segment. */
  save?(name: string, data: Bytes, path: string): void;
  /** If omitted, the existence of folders is unknown. */
  readonly disk?: SessionFileSystem;
  /** Reads a file that a command or the shell created; undefined if it does not exist. If omitted, there are no files. */
  load?(path: string): Promise<Bytes | undefined>;
  /** Parses a snapshot file; undefined if the file is not a snapshot. */
  readSnapshot?(file: Bytes): Promise<SnapshotStatus | undefined>;
  /** Offers the user a new cluster restored from a snapshot file. @param name the last segment of its path */
  offerRestore?(name: string, file: Bytes, flags: RestoreFlags): void;
  /** Replaces the cluster with a single new member. If omitted, there is no `etcd` command. */
  startMember?(start: MemberStart): void;
  /** Loads the function that carries out `fault LINE`. If omitted, the cluster accepts no faults. */
  loadFaults?(): Promise<(line: string) => FaultResult>;
  /** The password that a resumed program had read here. If there is none, it reads standard input. */
  recallPassword?(purpose: PasswordPurpose): Bytes | undefined;
  /** Reports the client ID of each call and stream when it starts. */
  started?(id: number): void;
  /** Called when the program blocks or resumes (undefined), and again when it has consumed input and waits for more. */
  waiting?(waiting: Waiting | undefined): void;
  /** Called exactly once, after all other callbacks. */
  exited(exit: ProgramExit): void;
}

/** A handle to a running program. */
export interface RunningProgram {
  /** The current wait state; undefined after the program has exited. */
  waiting(): Waiting | undefined;
  /** Writes bytes to standard input. */
  write(data: Bytes): void;
  /** Ends standard input (Ctrl-D). */
  closeInput(): void;
  /**
   * Ctrl-C: kills the program with SIGINT and cancels its calls and streams. A program that catches interrupts is notified of the
   * first one instead, and one that is reading a password exits by itself. Has no effect after the program has exited.
   */
  interrupt(): void;
  /** Ends it at once (SIGKILL). */
  kill(): void;
}
