/** The state and actions of the console store. */
import type { StoreApi } from 'zustand/vanilla';
import type { MultilineShell, SessionState } from '../../../console/index.ts';
import type { FileRecord } from '../../../view/index.ts';
import type { Pane } from './consolePanes.ts';

/** One session. Persisted as it is. */
export interface ConsoleTab {
  /** The client number that identifies the session in the trace. */
  readonly client: number;
  /** Ordinal of the member that it connects to. */
  readonly member: number;
  readonly session: SessionState;
  /** The lines typed so far of a multi-line command, with their newlines; '' if there are none. */
  readonly begun: string;
  /** `begun` is no summary, so a restored session can continue it. Missing in records of release 0.12.0 and earlier. */
  readonly isBegunWhole?: boolean | undefined;
  /** Endpoint changes by line number, so that old prompts keep their member's name. */
  readonly asked: readonly { readonly fromLine: number; readonly member: number }[];
  /** Number of the first line that the user has not seen. */
  readonly seen: number;
  /** The session's shell holds files or functions, which are not persisted. Missing in records of release 7237d82 and earlier. */
  readonly hasShellData?: boolean;
}

/** A session as it was just before it was closed. A branch that starts while one of its commands ran opens it again. */
export interface ClosedSession extends ConsoleTab {
  /** Virtual µs. */
  readonly closedAt: number;
}

export interface Consoles {
  readonly tabs: readonly ConsoleTab[];
  /** In the order of closing. */
  readonly closed: readonly ClosedSession[];
  /** Client number of the session that takes input. Its pane always shows it. */
  readonly active: number;
  /** One pane, or two from left to right. */
  readonly panes: readonly Pane[];
  /** The files that the sessions of a manual challenge share, once they have changed. */
  readonly files?: readonly FileRecord[] | undefined;
  /** The clients that `openSides` has connected: to the side without a quorum, and to the other. Empty before that. */
  readonly sides: readonly number[];
  /** The session whose entered write waits for its side to elect a leader. */
  readonly postponed: { readonly client: number } | undefined;
  /** False until stored sessions have resumed their commands, which meanwhile wait in the queues without their calls. */
  readonly hasResumed: boolean;
  shell(client: number): MultilineShell | undefined;
  /** Adds and activates a session with the same endpoint and in the same pane as the active one, unless `activate` moves it. */
  add(): void;
  /** Closes a session and ends its command, which in the past starts a branch. The last session cannot be closed. */
  close(client: number): void;
  /** Shows a session. A program that it would hide, such as a watch, stays in view beside it if there is room. */
  activate(client: number): void;
  setMember(client: number, member: number): void;
  /**
   * Activates an idle session that is not paused, preferably a visible one, or adds one. It stays in the background if both panes
   * show blocked sessions. With `member`, it is connected to that member and always shown.
   *
   * @returns its client number
   */
  activateIdle(member?: number): number;
  /** Activates the session for the user's next command: the active one, unless its command blocks it or would read the line. */
  activateForInput(): void;
  /** Expands the console and activates the other pane, which is opened first if there is only one. */
  activateOtherPane(): void;
  /** Runs the lines that are queued in a session in an idle one, and shows that. */
  moveQueue(client: number): void;
  /** Expands the console with a session on each side of the partition. A command that waits for a reply stays in view. */
  openSides(): void;
  /** Closes the right pane. Its sessions keep running, as tabs of the left one, and their programs do not split it again. */
  unsplit(): void;
  /** Expands or collapses the console. */
  setOpen(open: boolean): void;
  /** Marks the output of the visible sessions as read. */
  markSeen(): void;
  /** Runs lines as if typed, one after the other. */
  submit(client: number, text: string): void;
}

/** The serializable part of the console state. */
export interface Sessions extends Pick<Consoles, 'tabs' | 'active' | 'files'> {
  /** The user has expanded the console. Undefined: they have neither expanded nor collapsed it, so the window decides. */
  readonly open: boolean | undefined;
  /** Missing in files, links, and records of release 7237d82 and earlier. */
  readonly panes?: readonly Pane[] | undefined;
  /** This and `sides` are missing in files, links, and records of release 0.12.0 and earlier. */
  readonly closed?: Consoles['closed'] | undefined;
  readonly sides?: Consoles['sides'] | undefined;
}

/** A text that was entered in a session. */
export interface EnteredLine {
  readonly client: number;
  readonly text: string;
}

export type ConsoleStore = StoreApi<Consoles>;

/** The open sessions and the closed ones. */
export function allSessionsOf(sessions: Sessions | undefined): readonly ConsoleTab[] {
  return [...(sessions?.tabs ?? []), ...(sessions?.closed ?? [])];
}
