/**
 * The user's actions on the cluster: inject faults, replace the cluster, edit annotations. Each shows a toast and records its
 * inverse for undo. In the past, or in a read-only run, an action starts a branch and is applied there.
 */

import type { Messages } from '../../../i18n/index.ts';
import { cutState, isCut } from '../../../view/index.ts';
import type { Action, Mark, Run } from '../../../workers/index.ts';
import type { Scheduler } from '../rendering/frameScheduler.ts';
import { annotationsAt } from '../run/annotationNavigation.ts';
import { actionsToRestoreCuts, allLinks, bothWays, causesPartition, type Links, linksOf, pendingOnLink } from '../run/linkCuts.ts';
import { actionsToRestoreDelays, pausesAndDelaysAt, SLOW_LATENCY } from '../run/pausesAndDelays.ts';
import type { PageStateStore } from '../stores/pageState.ts';
import type { RecentStore } from '../stores/recentRuns.ts';
import type { RunStore, SnapshotSource } from '../stores/runs.ts';
import type { SettingsStore } from '../stores/settings.ts';
import type { WallPlan } from '../stores/stageTool.ts';
import type { ToastStore } from '../stores/toasts.ts';
import { type ClusterRequests, createClusterRequests, type LocalizedText } from './clusterRequests.ts';
import { createDispatcher, type Dispatcher } from './dispatcher.ts';
import { createUndoStack, type UndoStack } from './undoStack.ts';

interface MemberActs {
  /** Crashes a member's process, like `kill -9`. */
  stop(member: number): void;
  /** Restarts it from its disk. */
  start(member: number): void;
  /** Suspends a member's process, like `kill -STOP`. */
  pause(member: number): void;
  /** Resumes it with its memory intact. */
  resume(member: number): void;
  /** Crashes the members in `stopped`, then fires the election timers of `members` at the same instant. */
  triggerElectionTimeout(members: readonly number[], stopped?: readonly number[]): void;
}

interface LinkActs {
  /** Cuts the link from a to b, and back unless `oneWay`. */
  cutLink(a: number, b: number, oneWay?: boolean): void;
  /** Removes every cut from the link between a and b, whatever its cause. */
  healLink(a: number, b: number): void;
  /** Raises the latency between a and b; the next method restores it. */
  slowLink(a: number, b: number): void;
  restoreLinkSpeed(a: number, b: number): void;
  /** Cuts a member from all others. */
  isolate(member: number): void;
  rejoin(member: number): void;
  /** Removes every wall and every cut. */
  healAll(): void;
}

interface WallActs {
  /** Cuts the links that the line crosses. A wall is created only if that partitions the cluster. */
  buildWall(plan: WallPlan): void;
  removeWall(wall: number): void;
  /** Moves an existing wall. */
  moveWall(wall: number, plan: WallPlan): void;
}

interface ClusterActs {
  /** Replaces the cluster with a fresh one. */
  restart(members: number): void;
  /** Replaces the cluster with one restored from a snapshot. */
  restore(members: number, restored: SnapshotSource, name: string): void;
  /** Replaces the current run with a saved or shared one. @param title '' if it has none @param ignored its unknown fields */
  open(run: Run, title: string, ignored: readonly string[]): void;
  /** Shows the title and the ignored fields, if any, of the run that the page started with. */
  announceOpened(title: string, ignored: readonly string[]): void;
  /** Discards a run that is still replaying to its opening time. @param again recreates it, for Undo */
  cancelOpening(again: () => Run): void;
  /** Swaps the current and the previous run. */
  goBack(): void;
  /** Shows a toast with Undo after the run was replaced. @param back a custom undo, which returns false if it is not possible */
  announceReplacement(text: LocalizedText, back?: () => boolean): void;
}

interface MarkActs {
  /** Pauses and opens the editor for the annotation at the playhead, or for a new one. */
  editAnnotation(): void;
  /** Replaces the run's annotations. */
  setAnnotations(text: LocalizedText, marks: readonly Mark[]): void;
}

export interface AppActions extends ClusterRequests, MemberActs, LinkActs, WallActs, ClusterActs, MarkActs {
  /** Shows why an action is not possible now. */
  refuse(reason: string): void;
  /** Shows that a lazy chunk failed to load. */
  reportChunkError(): void;
  /** Shows that this browser cannot persist runs. */
  reportStorageUnavailable(): void;
  /** Undoes the newest action that has not been undone, and says which effects remain. */
  undo(): void;
}

interface ActsNeeds {
  readonly runs: RunStore;
  readonly recent: RecentStore;
  readonly toasts: ToastStore;
  readonly pageState: PageStateStore;
  readonly settings: SettingsStore;
  readonly scheduler: Scheduler;
  /** Starts a branch at the playhead and calls `act` in it. */
  readonly runInNewBranch: (act: () => void) => void;
}

/** The actions always apply to the current run. */
export function createAppActions({ runs, recent, toasts, pageState, settings, scheduler, runInNewBranch }: ActsNeeds): AppActions {
  const undoStack = createUndoStack(runs);
  const dispatcher = createDispatcher({ runs, toasts, settings, scheduler, undoStack: undoStack });
  const isWritable = () => {
    const { run } = runs.getState();
    return run.state().atLive && !pageState.getState().guide?.isReadOnly(run);
  };
  const branching = {
    ...createClusterRequests({ ...dispatcher, pageState, scheduler }),
    ...memberActions(dispatcher),
    ...linkActions(dispatcher),
    ...wallActions(dispatcher),
  };
  return {
    ...wrapActions(branching, (act) => (isWritable() ? act() : runInNewBranch(act))),
    ...clusterActions(dispatcher, runs, recent, undoStack),
    ...annotationActions(dispatcher, pageState, undoStack),
    refuse: (reason) => dispatcher.showError(() => reason),
    reportChunkError: () => dispatcher.showError((messages) => messages.panels.missing),
    reportStorageUnavailable: () => dispatcher.showError((messages) => messages.persistence.unkept),
    undo() {
      if (!undoStack.undo()) dispatcher.showError((messages) => messages.chrome.nothingToUndo);
    },
  };
}

type BranchingActions = ClusterRequests & MemberActs & LinkActs & WallActs;

/** Wraps every action, so that `perform` decides when it runs. */
function wrapActions(branching: BranchingActions, perform: (act: () => void) => void): BranchingActions {
  const wrapped = Object.entries(branching).map(([name, action]: [string, (...given: unknown[]) => void]) => [
    name,
    (...given: unknown[]) => perform(() => action(...given)),
  ]);
  return Object.fromEntries(wrapped) as BranchingActions; // each wrapper has the signature of its action
}

function memberActions({ run, name, dispatch }: Dispatcher): MemberActs {
  return {
    stop(member) {
      const leads = run().frame().members[member - 1]?.role === 'leader';
      const lost = leads ? 'lead' : 'memory';
      dispatch(
        (messages) => messages.chrome.stopped(name(member)),
        [{ type: 'crash', member }],
        [{ type: 'restart', member }],
        lost,
      );
    },
    start(member) {
      dispatch(
        (messages) => messages.chrome.started(name(member)),
        [{ type: 'restart', member }],
        [{ type: 'crash', member }],
        'since',
      );
    },
    pause(member) {
      dispatch(
        (messages) => messages.chrome.paused(name(member)),
        [{ type: 'pause', member }],
        [{ type: 'resume', member }],
        'meanwhile',
      );
    },
    resume(member) {
      dispatch(
        (messages) => messages.chrome.resumed(name(member)),
        [{ type: 'resume', member }],
        [{ type: 'pause', member }],
        'meanwhile',
      );
    },
    triggerElectionTimeout(members, stopped = []) {
      dispatch(
        (messages) => messages.chrome.timedOut(members.map(name), stopped.map(name)),
        [...stopped.map((member): Action => ({ type: 'crash', member })), { type: 'electionTimeout', members }],
        stopped.map((member): Action => ({ type: 'restart', member })),
        'term',
      );
    },
  };
}

function linkActions({ run, name, dispatch, cancelPending, showToast }: Dispatcher): LinkActs {
  const cancelPendingAt = (a: number, b: number) => cancelPending(pendingOnLink(run().state().waiting, a, b));

  const now = () => pausesAndDelaysAt(run(), run().live());

  /** Removes every cut from these links; Undo restores the cuts with their causes. */
  function uncut(text: LocalizedText, links: Links): void {
    dispatch(text, [{ type: 'heal', cause: 'all', links }], actionsToRestoreCuts(run().frame(), links), 'since');
  }

  return {
    cutLink(a, b, oneWay = false) {
      const wasCancelled = cancelPendingAt(a, b);
      const links: Links = oneWay ? [[a, b]] : bothWays([[a, b]]);
      const text = (messages: Messages) =>
        oneWay ? messages.chrome.cutOneWay(name(a), name(b)) : messages.chrome.cutBothWays(name(a), name(b));
      const cut: Action = { type: 'cut', cause: 'hand', links };
      const heal: Action = { type: 'heal', cause: 'hand', links: links.filter(([from, to]) => !isCut(run().frame(), from, to)) };
      // A one-way cut heals the opposite direction.
      const back: Links = oneWay && isCut(run().frame(), b, a) ? [[b, a]] : [];
      if (wasCancelled && heal.links.length + back.length === 0)
        return showToast((messages) => messages.chrome.undone(messages.chrome.healedLink(name(a), name(b))), undefined);
      const open: readonly Action[] = back.length === 0 ? [] : [{ type: 'heal', cause: 'all', links: back }];
      dispatch(
        text,
        [cut, ...open],
        [...(heal.links.length === 0 ? [] : [heal]), ...actionsToRestoreCuts(run().frame(), back)],
        'messages',
        'cut',
      );
    },
    healLink(a, b) {
      const links = bothWays([[a, b]]);
      if (cancelPendingAt(a, b) && !links.some(([from, to]) => isCut(run().frame(), from, to)))
        return showToast((messages) => messages.chrome.undone(messages.chrome.cutBothWays(name(a), name(b))), undefined);
      uncut((messages) => messages.chrome.healedLink(name(a), name(b)), links);
    },
    slowLink(a, b) {
      const links = bothWays([[a, b]]);
      const slow: Action = { type: 'slow', links, latency: SLOW_LATENCY };
      dispatch((messages) => messages.chrome.slowed(name(a), name(b)), [slow], actionsToRestoreDelays(now(), links), 'meanwhile');
    },
    restoreLinkSpeed(a, b) {
      const links = bothWays([[a, b]]);
      dispatch(
        (messages) => messages.chrome.quickened(name(a), name(b)),
        [{ type: 'slow', links }],
        actionsToRestoreDelays(now(), links),
        'meanwhile',
      );
    },
    isolate(member) {
      const links = linksOf(run().frame(), member);
      const cause = `isolate:${member}` as const;
      dispatch(
        (messages) => messages.chrome.isolated(name(member)),
        [{ type: 'cut', cause, links }],
        [{ type: 'heal', cause, links }],
        'messages',
      );
    },
    rejoin: (member) => uncut((messages) => messages.chrome.rejoined(name(member)), linksOf(run().frame(), member)),
    healAll: () => uncut((messages) => messages.chrome.healedAll, allLinks(run().frame())),
  };
}

function wallActions({ run, name, dispatch, showError }: Dispatcher): WallActs {
  let walls = 0;
  const wallById = (id: number) =>
    run()
      .frame()
      .walls.find((wall) => wall.id === id);

  /** The cause for the next wall. */
  function nextWall(): `wall:${number}` {
    const ids = run()
      .frame()
      .walls.map((wall) => wall.id);
    walls = Math.max(walls, ...ids) + 1;
    return `wall:${walls}`;
  }

  /** A line that does not partition the cluster cuts the links that it crosses as individual cuts. */
  function cutAcross(links: Links): void {
    const frame = run().frame();
    const open = links.filter(([from, to]) => !isCut(frame, from, to));
    const [first, ...others] = links.filter(([a, b]) => a < b && cutState(frame, a, b) !== 'both');
    if (first === undefined) {
      showError(({ chrome }) => chrome.nothingCut);
      return;
    }
    const [a, b] = first.map(name);
    const text = ({ chrome }: Messages) =>
      others.length === 0 ? chrome.cutBothWays(a ?? '', b ?? '') : chrome.cutLinks(others.length + 1);
    dispatch(
      text,
      [{ type: 'cut', cause: 'hand', links: open }],
      [{ type: 'heal', cause: 'hand', links: open }],
      'messages',
      'split',
    );
  }

  return {
    buildWall({ line, links }) {
      if (!causesPartition(run().frame(), links)) {
        cutAcross(links);
        return;
      }
      const cause = nextWall();
      const cut: Action = { type: 'cut', cause, links, wall: line };
      dispatch((messages) => messages.chrome.split, [cut], [{ type: 'heal', cause, links }], 'messages', 'split');
    },
    removeWall(id) {
      const wall = wallById(id);
      if (wall === undefined) return;
      const cause = `wall:${id}` as const;
      const again: Action = { type: 'cut', cause, links: wall.links, wall: wall.line };
      dispatch((messages) => messages.chrome.healedSplit, [{ type: 'heal', cause, links: wall.links }], [again], 'since');
    },
    moveWall(id, { line, links }) {
      const wall = wallById(id);
      if (wall === undefined) return;
      const [before, cause] = [`wall:${id}` as const, nextWall()];
      dispatch(
        (messages) => messages.chrome.movedWall,
        // Cut before healing, so that no message slips through on links that both walls cross.
        [
          { type: 'cut', cause, links, wall: line },
          { type: 'heal', cause: before, links: wall.links },
        ],
        [
          { type: 'cut', cause: before, links: wall.links, wall: wall.line },
          { type: 'heal', cause, links },
        ],
        'messages',
      );
    },
  };
}

function clusterActions({ showToast }: Dispatcher, runs: RunStore, recent: RecentStore, undoStack: UndoStack): ClusterActs {
  /** Swaps the current and the previous run. Its toast's Undo swaps them again. */
  function swap(): boolean {
    runs.getState().goBack();
    showToast((messages) => messages.chrome.wentBack, swap);
    return true;
  }

  /** In a lesson or the tutorial, Undo skips the earlier steps and returns to the run that the first step replaced. */
  function undoReplacement(): boolean {
    const { infoOf, loadManager } = recent.getState();
    if (!infoOf(runs.getState().run).isGuided) return swap();
    void loadManager().then((loaded) => loaded?.returnFromGuide());
    return true;
  }

  function tellOfChange(text: LocalizedText, undo: () => boolean = undoReplacement): void {
    const { before } = runs.getState();
    showToast(text, before && undoStack.add({ run: before, isReplacement: true, actions: [], undo }));
  }

  return {
    restart(members) {
      runs.getState().restart(members);
      tellOfChange((messages) => messages.chrome.fresh(members));
    },
    restore(members, restored, file) {
      runs.getState().restart(members, restored);
      tellOfChange((messages) => messages.chrome.restored(file));
    },
    open(run, title, ignored) {
      runs.getState().open(run);
      tellOfChange((messages) => messages.persistence.opened(title, ignored));
    },
    announceOpened(title, ignored) {
      if (title !== '' || ignored.length > 0) showToast((messages) => messages.persistence.opened(title, ignored), undefined);
    },
    cancelOpening(again) {
      runs.getState().discard();
      showToast(
        (messages) => messages.persistence.gaveUp,
        () => runs.getState().open(again()),
      );
    },
    goBack: () => void swap(),
    announceReplacement: tellOfChange,
  };
}

function annotationActions({ run, showToast }: Dispatcher, desk: PageStateStore, undoStack: UndoStack): MarkActs {
  return {
    editAnnotation() {
      run().pause();
      desk.getState().setTab('stage');
      desk.getState().setEditedAnnotation(annotationsAt(run().state().about.marks, run().playhead()).at(-1) ?? 'new');
    },
    setAnnotations(text, marks) {
      const at = run();
      const { about } = at.state();
      const undo = () => {
        at.setAnnotations({ ...at.state().about, marks: about.marks });
        showToast((messages) => messages.chrome.undone(text(messages)), undefined);
        return true;
      };
      at.setAnnotations({ ...about, marks });
      showToast(text, undoStack.add({ run: at, isReplacement: false, actions: [], undo }));
    },
  };
}
