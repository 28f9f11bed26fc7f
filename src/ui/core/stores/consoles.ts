/**
 * The store of console sessions, each with its own shell and endpoint. Sessions outlive their components (a phone shows one region
 * at a time) and end with their run.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import {
  commandAt,
  createShell,
  type HelpKey,
  isLogOrProgressLine,
  type MultilineShell,
  requeueRunningCommand,
  type SessionLine,
  type SessionState,
  type ShellOptions,
  withMultilineInput,
} from '../../../console/index.ts';
import { createScripts } from '../../../shell/index.ts';
import type { Run } from '../../../workers/index.ts';
import { formatTimestamp } from '../../components/format/formatTimestamp.ts';
import { diagnoseHint } from './diagnoseHint.ts';
import { followedKeyOf } from './followedKey.ts';

/** One session. Persisted as it is. */
export interface ConsoleTab {
  /** The client number that identifies the session in the trace. */
  readonly client: number;
  /** Ordinal of the member that it connects to. */
  readonly member: number;
  readonly session: SessionState;
  /** The lines typed so far of a multi-line command, with their newlines; '' if there are none. */
  readonly begun: string;
  /** Endpoint changes by line number, so that old prompts keep their member's name. */
  readonly asked: readonly { readonly fromLine: number; readonly member: number }[];
  /** Number of the first line that the user has not seen. */
  readonly seen: number;
  /** The session's shell holds files or functions, which are not persisted. Missing in records of release 7237d82 and earlier. */
  readonly hasShellData?: boolean;
}

export interface Consoles {
  readonly tabs: readonly ConsoleTab[];
  /** Client number of the active tab. */
  readonly active: number;
  /** Whether the console is expanded. */
  readonly open: boolean;
  shell(client: number): MultilineShell | undefined;
  /** Adds and activates a session with the same endpoint as the active one. */
  add(): void;
  /** Closes a session and ends its command. The last session cannot be closed. */
  close(client: number): void;
  activate(client: number): void;
  setMember(client: number, member: number): void;
  /** Activates an idle session, preferably the active one, or adds one. With `member`, connects it to that member. */
  activateIdle(member?: number): void;
  setOpen(open: boolean): void;
  /** Runs lines as if typed, one after the other. */
  submit(client: number, text: string): void;
}

/** The serializable part of the console state. */
export type Sessions = Pick<Consoles, 'tabs' | 'active' | 'open'>;

export type ConsoleStore = StoreApi<Consoles>;

export interface ConsoleOptions {
  /** Called when a typed command puts, gets or deletes a key. */
  readonly followKey: (key: string) => void;
  /** Wakes the frame scheduler. */
  readonly wake: () => void;
  /** Descriptions for `--help`, in the current language. */
  readonly helpText: (key: HelpKey) => string;
  /** The notice for a restored session whose shell has lost its files and functions, in the current language. */
  readonly shellResetText: () => string;
  /** Downloads a file that a command wrote. `data` has one byte per character. */
  readonly save: (name: string, data: string) => void;
  /** For `etcdutl`; see {@link ShellOptions}. */
  readonly readSnapshot?: NonNullable<ShellOptions['readSnapshot']>;
  readonly offerRestore?: NonNullable<ShellOptions['offerRestore']>;
  /** Whether commands start a branch even at the live edge. Default: false. */
  readonly isReadOnly?: (run: Run) => boolean;
  /** Starts a branch at the playhead and calls `act` with that branch's consoles. */
  readonly runInNewBranch: (act: (consoles: Consoles) => void) => void;
  /** The first client number for sessions; lower ones belong to the initial journal. */
  readonly firstClient: number;
}

/**
 * Creates two sessions, connected to the first and (if there is one) the second member.
 *
 * @param stored sessions to continue instead, with their running commands
 */
export function createConsoles(run: Run, options: ConsoleOptions, kept?: Sessions): ConsoleStore {
  const shells = new Map<number, MultilineShell>();
  let next = (kept?.tabs ?? []).reduce((after, { client }) => Math.max(after, client + 1), options.firstClient);

  const isWritable = () => run.state().atLive && options.isReadOnly?.(run) !== true;

  const store = createStore<Consoles>()((set, get) => {
    const change = (client: number, part: Partial<ConsoleTab>) =>
      set({ tabs: get().tabs.map((tab) => (tab.client === client ? { ...tab, ...part } : tab)) });

    const markSeen = (client: number) => {
      const tab = get().tabs.find((each) => each.client === client);
      if (tab !== undefined && tab.seen !== tab.session.nextLine) change(client, { seen: tab.session.nextLine });
    };

    /** Creates a session without adding its tab. */
    const begin = (member: number, before?: ConsoleTab): ConsoleTab => {
      const client = before?.client ?? next++;
      const scripts = createScripts();
      const alone = createShell(
        run.target(client),
        endpointsOf(run, member),
        {
          helpTexts: options.helpText,
          save: options.save,
          scripts,
          ...(options.readSnapshot === undefined ? {} : { readSnapshot: options.readSnapshot }),
          ...(options.offerRestore === undefined ? {} : { offerRestore: options.offerRestore }),
          timestampOf: (at) => formatTimestamp(run.scenario.epoch, at),
          enrichHint: (hint, own) => diagnoseHint(run.frame(), hint, own, client),
          initialState: before && { ...restoredSession(before, options), endpoints: endpointsOf(run, member) },
        },
        (session) => {
          change(client, { session, hasShellData: scripts.hasUserData() });
          const tab = get().tabs.find((each) => each.client === client);
          // An error does not expand a collapsed console: its tab becomes active and keeps its unread marker.
          if (!get().open && tab !== undefined && unreadError(tab) !== undefined) set({ active: client });
          else if (get().active === client) markSeen(client);
        },
      );
      const typed = withMultilineInput(alone, {
        submit: (text) => get().submit(client, text),
        onPendingLines: (begun) => change(client, { begun }),
      });
      const interrupt = () => {
        if (isWritable()) typed.interrupt();
        else if (typed.state().input !== '' || commandAt(typed.state(), run.playhead() + 1) === undefined) typed.edit('');
        else options.runInNewBranch((consoles) => consoles.shell(client)?.interrupt());
      };
      const shell = { ...typed, interrupt };
      shells.set(client, shell);
      const session = shell.state();
      const fresh = { client, member, session, begun: '', asked: [{ fromLine: 0, member }], seen: session.nextLine };
      if (before === undefined) return fresh;
      // The notice about the restarted shell does not count as unread output.
      return { ...fresh, asked: before.asked, seen: before.seen + (before.hasShellData === true ? 1 : 0) };
    };

    const [first, ...others] = kept?.tabs ?? [];
    const tabs =
      first === undefined
        ? [begin(1), begin(run.scenario.members > 1 ? 2 : 1)]
        : [first, ...others].map((tab) => begin(tab.member, tab));
    return {
      tabs,
      active: kept?.active ?? options.firstClient,
      open: kept?.open ?? false,
      shell: (client) => shells.get(client),
      add: () => {
        const { tabs, active } = get();
        const tab = begin(tabs.find((each) => each.client === active)?.member ?? 1);
        set({ tabs: [...tabs, tab], active: tab.client });
      },
      close: (client) => {
        const { tabs, active } = get();
        const at = tabs.findIndex((tab) => tab.client === client);
        if (at < 0 || tabs.length === 1) return;
        shells.get(client)?.end();
        shells.delete(client);
        const left = tabs.filter((tab) => tab.client !== client);
        const neighbour = left[Math.min(at, left.length - 1)]?.client ?? active;
        set({ tabs: left });
        get().activate(active === client ? neighbour : active);
        options.wake();
      },
      activate: (active) => {
        set({ active });
        markSeen(active);
      },
      setMember: (client, member) => {
        const tab = get().tabs.find((each) => each.client === client);
        if (tab === undefined || tab.member === member) return;
        change(client, { member, asked: [...tab.asked, { fromLine: tab.session.nextLine, member }] });
        shells.get(client)?.setEndpoints(endpointsOf(run, member));
      },
      activateIdle: (member) => {
        const { tabs, active } = get();
        const free = tabs.filter((tab) => tab.session.running === undefined);
        const best = free.find((tab) => tab.client === active) ?? free.find((tab) => tab.member === member) ?? free[0];
        if (best === undefined) get().add();
        else get().activate(best.client);
        if (member !== undefined) get().setMember(get().active, member);
      },
      setOpen: (open) => {
        set({ open });
        if (open) markSeen(get().active);
      },
      submit: (client, text) => {
        const key = followedKeyOf(text);
        if (key !== undefined) options.followKey(key);
        if (isWritable()) shells.get(client)?.submit(text);
        else {
          shells.get(client)?.edit('');
          options.runInNewBranch((consoles) => consoles.submit(client, text));
        }
        options.wake();
      },
    };
  });
  if (kept !== undefined) void run.whenIdle().then(() => resume(run, kept.tabs, store.getState()));
  return store;
}

/** The state that a stored session continues from. It gets a new shell, and says so if the old one held files or functions. */
function restoredSession({ session, hasShellData }: ConsoleTab, { shellResetText }: ConsoleOptions): SessionState {
  const state = requeueRunningCommand(session);
  if (hasShellData !== true) return state;
  const { lines, nextLine, nextCommand } = state;
  const notice = {
    kind: 'said',
    text: shellResetText(),
    number: nextLine,
    command: nextCommand - 1,
    at: lines.at(-1)?.at ?? 0,
  } as const;
  return { ...state, lines: [...lines, notice], nextLine: nextLine + 1 };
}

/** Resumes the commands that were running. A script cannot be resumed and is interrupted. */
function resume(run: Run, kept: readonly ConsoleTab[], { shell }: Consoles): void {
  for (const { client, session } of kept) {
    const begun = shell(client);
    if (begun === undefined || (session.running ?? session.queue[0]) === undefined) continue;
    const isWhole = run.resume(client, session.running?.calls ?? [], begun.resume);
    if (!isWhole || begun.isBusy()) begun.interrupt();
  }
}

/** Calls `onError` with a command's last line on stderr if it fails. The command may still be queued. */
export function onceFailed(store: ConsoleStore, client: number, command: number, onError: (error: string) => void): void {
  const stop = store.subscribe(({ tabs }) => {
    const session = tabs.find((tab) => tab.client === client)?.session;
    const end = session?.finished.find((each) => each.command === command);
    if (session !== undefined && end === undefined) return;
    stop();
    if (session === undefined || end === undefined || end.exit.code === 0) return;
    const error = session.lines.findLast(
      (line) => line.command === command && line.kind === 'stderr' && line.text !== '' && !isLogOrProgressLine(line.text),
    );
    if (error?.kind === 'stderr') onError(error.text);
  });
}

/** A session has exactly one endpoint. */
function endpointsOf(run: Run, member: number): readonly string[] {
  return [`${run.frame().members[member - 1]?.name ?? `n${member}`}:2379`];
}

/** The latest command's last line on stderr, if the user has not seen it. */
export function unreadError({ session, seen }: ConsoleTab): string | undefined {
  const command = session.lines.at(-1)?.command;
  const error = session.lines.findLast((line) => line.kind === 'stderr' && line.text !== '' && !isLogOrProgressLine(line.text));
  return error?.kind === 'stderr' && error.command === command && error.number >= seen ? error.text : undefined;
}

/** Ordinal of the member that the session was connected to at a line. */
export function memberAtLine(tab: ConsoleTab, line: number): number {
  return tab.asked.findLast((each) => each.fromLine <= line)?.member ?? tab.member;
}

/** Numbers of the lines that a command read from stdin, which are shown without a prompt. Blank lines start no command. */
export function linesReadByCommands(lines: readonly SessionLine[]): ReadonlySet<number> {
  const begun = new Set<number>();
  const read = new Set<number>();
  for (const line of lines) {
    if (line.kind !== 'echo') continue;
    if (begun.has(line.command)) read.add(line.number);
    else if (line.text.trim() !== '') begun.add(line.command);
  }
  return read;
}
