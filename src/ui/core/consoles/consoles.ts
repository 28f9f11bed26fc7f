/**
 * The store of console sessions, each with its own shell and endpoint. Sessions outlive their components (a phone shows one region
 * at a time) and end with their run.
 */
import { createStore } from 'zustand/vanilla';
import {
  commandAt,
  createShell,
  diagnoseHint,
  hintWithoutConsole,
  keyOfLine,
  type MultilineShell,
  queueAsPaste,
  requeueRunningCommand,
  wantsInput,
  withMultilineInput,
} from '../../../console/index.ts';
import { BACKUP_FILE, type Island, memberAddHints, procedureHint } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { formatTimestamp } from '../format/formatTimestamp.ts';
import { backupOf } from '../run/backup.ts';
import { manualOperationOf } from '../run/manualOperation.ts';
import { endpointOn, isOnSameSide, opposingSides } from '../run/partitionSides.ts';
import { isStorableLine, openScripts, withShellNotice } from './carriedSessions.ts';
import { withClosed } from './closedSessions.ts';
import type { ConsoleOptions } from './consoleOptions.ts';
import {
  initialPanes,
  isBlocked,
  isIdle,
  singlePane,
  withoutSession,
  withRevealed,
  withSecondPane,
  withSession,
  withShown,
} from './consolePanes.ts';
import { allSessionsOf, type ConsoleStore, type Consoles, type ConsoleTab, type Sessions } from './consoleState.ts';
import { initialMembers, memberOfNamedClient } from './namedClients.ts';
import { resumeSessions } from './resumeSessions.ts';
import { isErrorLine, unreadError } from './sessionLines.ts';
import { endpointsOf, exportedMember, isCustomized, otherMember } from './sessionMembers.ts';
import {
  arrangeSides,
  hasSideConsoles,
  isFirstPaneRight,
  reusableSession,
  sessionToInterrupt,
  submitTyped,
} from './sideConsoles.ts';

export type { ConsoleOptions, ConsoleStore, Consoles, ConsoleTab, Sessions };

/**
 * Creates the run's first sessions.
 *
 * @param stored sessions to continue instead, with their running commands
 */
export function createConsoles(run: Run, options: ConsoleOptions, stored?: Sessions): ConsoleStore {
  const shells = new Map<number, MultilineShell>();
  let next = allSessionsOf(stored).reduce((after, { client }) => Math.max(after, client + 1), options.firstClient);

  const isWritable = () => run.state().atLive && options.isReadOnly?.(run) !== true;

  const store: ConsoleStore = createStore<Consoles>()((set, get) => {
    const change = (client: number, part: Partial<ConsoleTab>) =>
      set({ tabs: get().tabs.map((tab) => (tab.client === client ? { ...tab, ...part } : tab)) });

    const manual = manualOperationOf(run, stored?.files, (files) => set({ files }));

    const tabOf = (client: number) => get().tabs.find((tab) => tab.client === client);

    /** Whether a background job, or a session other than `asking`, may be running this etcdctl command. */
    const mayBeRunning = (command: string, asking: number) =>
      get().tabs.some(
        ({ client, session }) => shells.get(client)?.hasJobs() || (client !== asking && session.running?.line.includes(command)),
      );

    const visibleClients = () => (options.isOpen() && options.canSplit() ? get().panes.map(({ shown }) => shown) : [get().active]);

    const markSeen = (client: number) => {
      const tab = tabOf(client);
      if (tab !== undefined && tab.seen !== tab.session.nextLine) change(client, { seen: tab.session.nextLine });
    };

    /** The panes that show a session and hide no program that stays in view. Undefined: there are none. */
    const panesRevealing = (client: number) => {
      const kept = options.canSplit() ? options.programsInView?.keptClients(get()) : undefined;
      return withRevealed(get().panes, kept ?? [], client);
    };

    /** Activates a session unless that would hide a program that stays in view. */
    const reveal = (client: number) => {
      const panes = panesRevealing(client);
      if (panes !== undefined) set({ panes, active: client });
    };

    /** Adds a session to the active pane, in the background. */
    const append = (member: number): ConsoleTab => {
      const tab = startSession(member);
      const { tabs, panes, active } = get();
      set({ tabs: [...tabs, tab], panes: withSession(panes, tab.client, active) });
      return tab;
    };

    /**
     * Chooses the session for a new pane: a running watch to go beside an idle session, otherwise one on another member. During a
     * partition, its member is on another side.
     */
    const secondSession = (first: ConsoleTab): ConsoleTab => {
      const others = get().tabs.filter((tab) => tab !== first);
      const isApart = ({ member }: ConsoleTab) => !isOnSameSide(run.drawnFrame(), member, first.member);
      const blocked = isBlocked(first) ? undefined : others.filter(isApart).find(isBlocked);
      const idle = others.filter(isIdle);
      const chosen = blocked ?? idle.filter(isApart).find((tab) => isCustomized(tab) && tab.member !== first.member);
      if (chosen !== undefined) return chosen;
      const spare = idle.find((tab) => !isCustomized(tab));
      const member = otherMember(run, first.member, spare?.member);
      if (spare === undefined) return append(member);
      get().setMember(spare.client, member);
      return spare;
    };

    /** The session for one of the opposing sides of a partition, connected to a member there. */
    const sessionOn = (side: Island, isRight: boolean, taken?: number): number => {
      const tab = reusableSession(get(), side, isRight, taken) ?? append(endpointOn(side));
      if (isIdle(tab)) get().setMember(tab.client, endpointOn(side));
      return tab.client;
    };

    /** Creates a session without adding its tab. */
    const startSession = (member: number, before?: ConsoleTab): ConsoleTab => {
      const client = before?.client ?? next++;
      const scripts = openScripts(run, client, manual);
      const backup = backupOf(run);
      if (backup !== undefined && manual === undefined) scripts.save(BACKUP_FILE, backup);
      const restored = before && withShellNotice(requeueRunningCommand(before.session), before, options.shellResetText);
      const baseShell = createShell(
        run.target(client, 'user'),
        endpointsOf(member),
        {
          helpTexts: options.helpText,
          offersGuidance: true,
          save: options.save,
          scripts,
          ...(options.readSnapshot === undefined ? {} : { readSnapshot: options.readSnapshot }),
          describeOmitted: options.describeOmitted,
          offerRestore: manual === undefined ? options.offerRestore : undefined,
          hintsForAdded: (name, peerUrls) =>
            memberAddHints(run.frame(), run.pendingActions(), name, peerUrls, run.state().annotations.challenge === undefined),
          startMember: options.startMember && ((start) => options.startMember?.(start, get(), client)),
          canStartMember: () => run.state().annotations.challenge === undefined,
          loadFaults: options.loadFaults?.bind(undefined, manual),
          timestampOf: (at) => formatTimestamp(run.scenario.epoch, at),
          enrichHint(hint, own) {
            if (manual && hint.code === 'restoreHere') return procedureHint('snapshotSaved');
            if (hint.code === 'endsByInterrupt' && !mayBeRunning(hint.command, client))
              return hintWithoutConsole(run.frame(), hint, client);
            return diagnoseHint(run.frame(), options.restrictHint?.(hint) ?? hint, own, client);
          },
          initialState: restored && { ...restored, endpoints: endpointsOf(member) },
        },
        (session) => {
          change(client, { session, hasShellData: scripts.hasUserData() });
          const tab = tabOf(client);
          // An error does not expand a collapsed console: its tab becomes active and keeps its unread marker.
          if (!options.isOpen() && tab !== undefined && unreadError(tab) !== undefined) reveal(client);
          else if (visibleClients().includes(client)) markSeen(client);
          if (tab !== undefined) get().setMember(client, exportedMember(run, tab) ?? tab.member);
        },
      );
      const begun = before?.isBegunWhole ? before.begun : '';
      const input = withMultilineInput(baseShell, {
        submit: (text) => submitTyped(run, store, client, text, options.canSplit()),
        onPendingLines: (shown, isBegunWhole) => change(client, { begun: shown, isBegunWhole }),
        initialLines: begun,
      });
      const interrupt = () => {
        options.runAwaiting?.();
        const meant = isWritable() ? sessionToInterrupt(get(), client, options.isOpen() && options.canSplit()) : client;
        if (meant !== client) {
          get().activate(meant);
          shells.get(meant)?.interrupt();
        } else if (isWritable()) input.interrupt();
        else if (input.state().input !== '' || commandAt(input.state(), run.playhead() + 1) === undefined) input.edit('');
        else options.runInNewBranch((consoles) => consoles.shell(client)?.interrupt());
      };
      const shell = { ...input, interrupt };
      shells.set(client, shell);
      const session = shell.state();
      const fresh = {
        client,
        member,
        session,
        begun,
        isBegunWhole: true,
        asked: [{ fromLine: 0, member }],
        seen: session.nextLine,
      };
      if (before === undefined) return fresh;
      // The notice about the restarted shell does not count as unread output.
      return { ...fresh, asked: before.asked, seen: before.seen + (before.hasShellData === true ? 1 : 0) };
    };

    const [first, ...others] = stored?.tabs ?? [];
    const tabs =
      first === undefined
        ? initialMembers(run).map((member) => startSession(member))
        : [first, ...others].map((tab) => startSession(tab.member, tab));
    const active = stored?.active ?? options.firstClient;
    return {
      tabs,
      active,
      // The stored sessions are inspected, because the new ones have not resumed their commands yet.
      panes:
        stored === undefined || first === undefined ? singlePane(tabs, active) : initialPanes(stored.tabs, active, stored.panes),
      files: stored?.files,
      closed: stored?.closed ?? [],
      sides: stored?.sides ?? [],
      hasResumed: stored === undefined,
      postponed: undefined,
      shell: (client) => shells.get(client),
      add: () => get().activate(append(tabOf(get().active)?.member ?? 1).client),
      close: (client) => {
        const { tabs, active } = get();
        const tab = tabOf(client);
        if (tab === undefined || tabs.length === 1) return;
        // In the past, the run would refuse to cancel the command's calls.
        if (!isIdle(tab) && !isWritable()) return options.runInNewBranch((consoles) => consoles.close(client));
        set({ closed: withClosed(get().closed, tab, run.live()) });
        shells.get(client)?.end();
        shells.delete(client);
        const side = get().panes.findIndex(({ shown }) => shown === client);
        const panes = withoutSession(get().panes, client);
        const next = active === client ? ((panes[side] ?? panes[0])?.shown ?? active) : active;
        set({ tabs: get().tabs.filter((tab) => tab.client !== client), panes, active: next });
        visibleClients().forEach(markSeen);
        options.wake();
      },
      activate: (client) => {
        // The panes of a partition's sides keep their own sessions.
        const isPinned = get().panes.length > 1 && hasSideConsoles(run.drawnFrame(), get());
        const revealing = isPinned ? undefined : panesRevealing(client);
        set({ active: client, panes: revealing ?? withShown(get().panes, client) });
        markSeen(client);
      },
      setMember: (client, member) => {
        const tab = tabOf(client);
        if (tab === undefined || tab.member === member) return;
        change(client, { member, asked: [...tab.asked, { fromLine: tab.session.nextLine, member }] });
        // The variable would override the chosen member, so it is unset if it names another one.
        const { ETCDCTL_ENDPOINTS: _, ...unset } = tab.session.env;
        shells.get(client)?.setEndpoints(endpointsOf(member), (exportedMember(run, tab) ?? member) === member ? undefined : unset);
      },
      activateIdle: (member) => {
        const { tabs, active, panes } = get();
        const idle = tabs.filter((tab) => isIdle(tab) && !run.frame().faults.pausedClients.includes(tab.client));
        const { client } =
          idle.find((tab) => tab.client === active) ??
          idle.find((tab) => panes.some(({ shown }) => shown === tab.client)) ??
          idle.find((tab) => tab.member === member) ??
          idle[0] ??
          append(tabOf(active)?.member ?? 1);
        reveal(client);
        if (get().active === client || member !== undefined) get().activate(client);
        if (member !== undefined) get().setMember(client, member);
        return client;
      },
      activateForInput: () => {
        const tab = tabOf(get().active);
        if (tab === undefined || isBlocked(tab) || wantsInput(tab.session)) get().activate(get().activateIdle());
      },
      activateOtherPane: () => {
        const current = tabOf(get().active);
        if (current === undefined) return;
        const other = get().panes.find(({ shown }) => shown !== current.client);
        if (other === undefined) {
          options.programsInView?.waive([]);
          const second = secondSession(current);
          set({ panes: withSecondPane(get().panes, second.client), active: second.client });
        } else set({ active: other.shown });
        get().setOpen(true);
      },
      moveQueue: (client) => {
        const text = queueAsPaste(tabOf(client)?.session.queue ?? []);
        shells.get(client)?.clearQueue();
        get().activate(client);
        if (options.canSplit()) get().activateOtherPane();
        const idle = get().activateIdle();
        get().activate(idle);
        get().submit(idle, text);
      },
      openSides: () => {
        const sides = opposingSides(run.drawnFrame());
        if (sides === undefined) return;
        const showsBothSides = options.canSplit();
        const isFirstRight = isFirstPaneRight(run.drawnFrame(), get(), showsBothSides);
        const first = sessionOn(sides[0], isFirstRight);
        const second = sessionOn(sides[1], !isFirstRight, first);
        set(arrangeSides(run.drawnFrame(), get().tabs, [first, second], { isFirstRight, showsBothSides }));
        get().setOpen(true);
      },
      unsplit: () => {
        options.programsInView?.waive(get().tabs);
        const active = get().panes[0]?.shown ?? get().active;
        set({ panes: singlePane(get().tabs, active), active });
      },
      setOpen: (open) => {
        options.setOpen(open);
        if (open) get().markSeen();
      },
      markSeen: () => visibleClients().forEach(markSeen),
      submit: (client, text) => {
        const shell = shells.get(client);
        if (shell === undefined) return;
        options.runAwaiting?.();
        const key = followedKeyOf(text);
        if (key !== undefined) options.followKey(key);
        if (isWritable()) {
          options.onSubmit?.(run);
          whenResumed(() => shell.submit(text));
        } else {
          // The text may be the password that an earlier line will ask for.
          const entered = [...(options.awaitingLines?.(client) ?? []), text].join('\n');
          const line = isStorableLine(shell, entered) ? { client, text } : undefined;
          shell.edit('');
          if (!options.offerToLesson?.(text))
            options.runInNewBranch((consoles) => submitKeepingInput(consoles, client, text), line);
        }
        options.wake();
      },
    };
  });
  const followNamedClients = (): void => {
    for (const tab of store.getState().tabs) {
      const member = isCustomized(tab) ? undefined : memberOfNamedClient(run, tab.client);
      if (member === undefined || member === tab.member) continue;
      const moved = { ...tab, member, asked: [{ fromLine: 0, member }] };
      store.setState(({ tabs }) => ({ tabs: tabs.map((each) => (each === tab ? moved : each)) }));
      shells.get(tab.client)?.setEndpoints(endpointsOf(member));
    }
  };
  followNamedClients();
  run.subscribe(followNamedClients);
  function resume(): void {
    if (stored === undefined || store.getState().hasResumed) return;
    resumeSessions(run, stored.tabs, store.getState(), options.shellResetText);
    store.setState({ hasResumed: true });
  }
  /** A line that came earlier would start its session's stored command anew. */
  function whenResumed(act: () => void): void {
    if (run.state().phase !== 'starting') resume();
    if (store.getState().hasResumed) act();
    else void run.whenIdle().then(act);
  }
  void run.whenIdle().then(resume);
  return store;
}

/** Runs a line that has waited for its branch. The prompt keeps what the user has typed since. */
function submitKeepingInput({ shell, submit }: Consoles, client: number, text: string): void {
  const input = shell(client)?.state().input ?? '';
  submit(client, text);
  shell(client)?.edit(input);
}

/** Calls `onError` with a command's last line on stderr if it fails. The command may still be queued. */
export function onCommandFailure(store: ConsoleStore, client: number, command: number, onError: (error: string) => void): void {
  const stop = store.subscribe(({ tabs }) => {
    const session = tabs.find((tab) => tab.client === client)?.session;
    const end = session?.finished.find((each) => each.command === command);
    if (session !== undefined && end === undefined) return;
    stop();
    if (session === undefined || end === undefined || end.exit.code === 0) return;
    const error = session.lines.findLast((line) => line.command === command && isErrorLine(line));
    if (error?.kind === 'stderr') onError(error.text);
  });
}

/** The key of the last line that puts, gets or deletes a single key, if there is one. */
export function followedKeyOf(text: string): string | undefined {
  return text
    .split('\n')
    .map(keyOfLine)
    .findLast((key) => key !== undefined);
}
