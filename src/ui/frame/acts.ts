/**
 * The hands on the cluster: each act is done now, says so in a toast, and offers its opposite as the way back; `undo` goes on from there.
 * In the past, and in a run that is to stay as it is, it begins a branch and is done there.
 */

import type { Words } from '../../i18n/index.ts';
import { cutState, isCut } from '../../view/index.ts';
import type { Action, Mark, Run } from '../../workers/index.ts';
import type { DeskStore } from '../stores/desk.ts';
import type { RecentStore } from '../stores/recent.ts';
import type { Restored, RunStore } from '../stores/runs.ts';
import type { SettingsStore } from '../stores/settings.ts';
import type { ToastStore } from '../stores/toasts.ts';
import type { WallPlan } from '../stores/verbs.ts';
import { allLinks, bothWays, cutsAgain, type Links, linksOf, parts, waitingAt } from './cuts.ts';
import { createDeeds, type Deeds } from './deeds.ts';
import { createDoing, type Doing } from './doing.ts';
import { hamperedAt, SLOW_LATENCY, slowAgain } from './hampered.ts';
import { createRequests, type Requests, type Say } from './requests.ts';
import type { Scheduler } from './scheduler.ts';
import { marksAt } from './spoken.ts';

interface MemberActs {
  /** Stops a member's process. */
  stop(member: number): void;
  /** Starts it again from its disk. */
  start(member: number): void;
  /** Lets a member's process stand still, as by `kill -STOP`. */
  pause(member: number): void;
  /** Lets it go on with what it remembers. */
  resume(member: number): void;
  /** Lets the election timers of these members run out in one moment, after others were stopped. */
  timeOut(members: readonly number[], stopped?: readonly number[]): void;
}

interface LinkActs {
  /** Cuts the link from a to b, and back unless `oneWay`. */
  cutLink(a: number, b: number, oneWay?: boolean): void;
  /** Takes every cut from the link between a and b, whatever its cause. */
  healLink(a: number, b: number): void;
  /** Lets messages between a and b take longer, or as long as before. */
  slowLink(a: number, b: number): void;
  quickenLink(a: number, b: number): void;
  /** Cuts a member from all others. */
  isolate(member: number): void;
  rejoin(member: number): void;
  /** Takes every wall and every cut away. */
  healAll(): void;
}

interface WallActs {
  /** Cuts what the line crosses. Where that parts nobody, no wall stands there. */
  buildWall(plan: WallPlan): void;
  removeWall(wall: number): void;
  /** Puts a wall that stands somewhere else. */
  moveWall(wall: number, plan: WallPlan): void;
}

interface ClusterActs {
  /** A fresh cluster of so many members. */
  restart(members: number): void;
  /** A new cluster of so many members that begin with what a snapshot holds. */
  restore(members: number, restored: Restored, name: string): void;
  /** Puts a run on the page that somebody has kept. @param title '' = it has none @param ignored what of it means nothing here */
  open(run: Run, title: string, ignored: readonly string[]): void;
  /** Says of such a run what is worth a word, where the page began with it. */
  tellOpened(title: string, ignored: readonly string[]): void;
  /** Does without a run that is still on its way to its moment. @param again the same run from its beginning */
  giveUp(again: () => Run): void;
  /** The cluster that was here before, as it was left. */
  goBack(): void;
  /** Says that another run is on the page, and how the one before comes back. @param back false where it cannot; left out: it undoes the replacement */
  tellOfChange(say: Say, back?: () => boolean): void;
}

interface MarkActs {
  /** Opens what is said at the moment shown, or something new, for writing. Time stands meanwhile. */
  writeMark(): void;
  /** Says something else at moments of the run. */
  mark(say: Say, marks: readonly Mark[]): void;
}

export interface Acts extends Requests, MemberActs, LinkActs, WallActs, ClusterActs, MarkActs {
  /** Says why something makes no sense now. */
  refuse(reason: string): void;
  /** Says that a part of the page could not be had. */
  missPart(): void;
  /** Says that this browser keeps no runs. */
  tellUnkept(): void;
  /** Takes back what was done last, then what was done before it, and says what that does not bring back. */
  undo(): void;
}

interface ActsNeeds {
  readonly runs: RunStore;
  readonly recent: RecentStore;
  readonly toasts: ToastStore;
  readonly desk: DeskStore;
  readonly settings: SettingsStore;
  readonly scheduler: Scheduler;
  /** Does it in a branch that begins at the moment that is shown. */
  readonly goOn: (act: () => void) => void;
}

/** Acts on whatever run is on the page. */
export function createActs({ runs, recent, toasts, desk, settings, scheduler, goOn }: ActsNeeds): Acts {
  const deeds = createDeeds(runs);
  const doing = createDoing({ runs, toasts, settings, scheduler, deeds });
  const isOpen = () => {
    const { run } = runs.getState();
    return run.state().atLive && !desk.getState().guide?.keeps(run);
  };
  const hands = { ...createRequests({ ...doing, desk, scheduler }), ...memberActs(doing), ...linkActs(doing), ...wallActs(doing) };
  return {
    ...fromThePast(hands, (act) => (isOpen() ? act() : goOn(act))),
    ...clusterActs(doing, runs, recent, deeds),
    ...markActs(doing, desk, deeds),
    refuse: (reason) => doing.deny(() => reason),
    missPart: () => doing.deny((words) => words.panels.missing),
    tellUnkept: () => doing.deny((words) => words.kept.unkept),
    undo() {
      if (!deeds.undo()) doing.deny((words) => words.shell.nothingToUndo);
    },
  };
}

type Hands = Requests & MemberActs & LinkActs & WallActs;

/** The same acts, each done by `perform`. */
function fromThePast(hands: Hands, perform: (act: () => void) => void): Hands {
  const wrapped = Object.entries(hands).map(([name, hand]: [string, (...given: unknown[]) => void]) => [
    name,
    (...given: unknown[]) => perform(() => hand(...given)),
  ]);
  return Object.fromEntries(wrapped) as Hands; // each takes what it took, and answers nothing
}

function memberActs({ run, name, act }: Doing): MemberActs {
  return {
    stop(member) {
      const leads = run().frame().members[member - 1]?.role === 'leader';
      const lost = leads ? 'lead' : 'memory';
      act((words) => words.shell.stopped(name(member)), [{ type: 'crash', member }], [{ type: 'restart', member }], lost);
    },
    start(member) {
      act((words) => words.shell.started(name(member)), [{ type: 'restart', member }], [{ type: 'crash', member }], 'since');
    },
    pause(member) {
      act((words) => words.shell.paused(name(member)), [{ type: 'pause', member }], [{ type: 'resume', member }], 'meanwhile');
    },
    resume(member) {
      act((words) => words.shell.resumed(name(member)), [{ type: 'resume', member }], [{ type: 'pause', member }], 'meanwhile');
    },
    timeOut(members, stopped = []) {
      act(
        (words) => words.shell.timedOut(members.map(name), stopped.map(name)),
        [...stopped.map((member): Action => ({ type: 'crash', member })), { type: 'electionTimeout', members }],
        stopped.map((member): Action => ({ type: 'restart', member })),
        'term',
      );
    },
  };
}

function linkActs({ run, name, act, forget, show }: Doing): LinkActs {
  const forgetAt = (a: number, b: number) => forget(waitingAt(run().state().waiting, a, b));

  const now = () => hamperedAt(run(), run().live());

  /** Takes every cut from these links; they can be cut again as they were. */
  function uncut(say: Say, links: Links): void {
    act(say, [{ type: 'heal', cause: 'all', links }], cutsAgain(run().frame(), links), 'since');
  }

  return {
    cutLink(a, b, oneWay = false) {
      const forgets = forgetAt(a, b);
      const links: Links = oneWay ? [[a, b]] : bothWays([[a, b]]);
      const say = (words: Words) => (oneWay ? words.shell.cutOneWay(name(a), name(b)) : words.shell.cutBothWays(name(a), name(b)));
      const cut: Action = { type: 'cut', cause: 'hand', links };
      const heal: Action = { type: 'heal', cause: 'hand', links: links.filter(([from, to]) => !isCut(run().frame(), from, to)) };
      // One way only: what was cut the other way carries again.
      const back: Links = oneWay && isCut(run().frame(), b, a) ? [[b, a]] : [];
      if (forgets && heal.links.length + back.length === 0)
        return show((words) => words.shell.undone(words.shell.healedLink(name(a), name(b))), undefined);
      const open: readonly Action[] = back.length === 0 ? [] : [{ type: 'heal', cause: 'all', links: back }];
      act(say, [cut, ...open], [...(heal.links.length === 0 ? [] : [heal]), ...cutsAgain(run().frame(), back)], 'messages', 'cut');
    },
    healLink(a, b) {
      const links = bothWays([[a, b]]);
      if (forgetAt(a, b) && !links.some(([from, to]) => isCut(run().frame(), from, to)))
        return show((words) => words.shell.undone(words.shell.cutBothWays(name(a), name(b))), undefined);
      uncut((words) => words.shell.healedLink(name(a), name(b)), links);
    },
    slowLink(a, b) {
      const links = bothWays([[a, b]]);
      const slow: Action = { type: 'slow', links, latency: SLOW_LATENCY };
      act((words) => words.shell.slowed(name(a), name(b)), [slow], slowAgain(now(), links), 'meanwhile');
    },
    quickenLink(a, b) {
      const links = bothWays([[a, b]]);
      act((words) => words.shell.quickened(name(a), name(b)), [{ type: 'slow', links }], slowAgain(now(), links), 'meanwhile');
    },
    isolate(member) {
      const links = linksOf(run().frame(), member);
      const cause = `isolate:${member}` as const;
      act(
        (words) => words.shell.isolated(name(member)),
        [{ type: 'cut', cause, links }],
        [{ type: 'heal', cause, links }],
        'messages',
      );
    },
    rejoin: (member) => uncut((words) => words.shell.rejoined(name(member)), linksOf(run().frame(), member)),
    healAll: () => uncut((words) => words.shell.healedAll, allLinks(run().frame())),
  };
}

function wallActs({ run, name, act, deny }: Doing): WallActs {
  let walls = 0;
  const standing = (id: number) =>
    run()
      .frame()
      .walls.find((wall) => wall.id === id);

  /** The cause of a wall that is about to be built. */
  function nextWall(): `wall:${number}` {
    const ids = run()
      .frame()
      .walls.map((wall) => wall.id);
    walls = Math.max(walls, ...ids) + 1;
    return `wall:${walls}`;
  }

  /** What a line cuts that parts nobody: links, each as if by hand. */
  function cutAcross(links: Links): void {
    const frame = run().frame();
    const open = links.filter(([from, to]) => !isCut(frame, from, to));
    const [first, ...others] = links.filter(([a, b]) => a < b && cutState(frame, a, b) !== 'both');
    if (first === undefined) {
      deny(({ shell }) => shell.nothingCut);
      return;
    }
    const [a, b] = first.map(name);
    const say = ({ shell }: Words) =>
      others.length === 0 ? shell.cutBothWays(a ?? '', b ?? '') : shell.cutLinks(others.length + 1);
    act(say, [{ type: 'cut', cause: 'hand', links: open }], [{ type: 'heal', cause: 'hand', links: open }], 'messages', 'split');
  }

  return {
    buildWall({ line, links }) {
      if (!parts(run().frame(), links)) {
        cutAcross(links);
        return;
      }
      const cause = nextWall();
      const cut: Action = { type: 'cut', cause, links, wall: line };
      act((words) => words.shell.split, [cut], [{ type: 'heal', cause, links }], 'messages', 'split');
    },
    removeWall(id) {
      const wall = standing(id);
      if (wall === undefined) return;
      const cause = `wall:${id}` as const;
      const again: Action = { type: 'cut', cause, links: wall.links, wall: wall.line };
      act((words) => words.shell.healedSplit, [{ type: 'heal', cause, links: wall.links }], [again], 'since');
    },
    moveWall(id, { line, links }) {
      const wall = standing(id);
      if (wall === undefined) return;
      const [before, cause] = [`wall:${id}` as const, nextWall()];
      act(
        (words) => words.shell.movedWall,
        // Links that both cut carry nothing in between.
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

function clusterActs({ show }: Doing, runs: RunStore, recent: RecentStore, deeds: Deeds): ClusterActs {
  /** The present cluster and the one before it change places, as often as somebody likes. */
  function swap(): boolean {
    runs.getState().goBack();
    show((words) => words.shell.wentBack, swap);
    return true;
  }

  /** In a lesson or the tutorial, Undo skips the earlier steps and returns to the run that the first step replaced. */
  function undoReplacement(): boolean {
    const { infoOf, actions } = recent.getState();
    if (!infoOf(runs.getState().run).isGuided) return swap();
    void actions().then((loaded) => loaded?.returnFromGuide());
    return true;
  }

  function tellOfChange(say: Say, undo: () => boolean = undoReplacement): void {
    const { before } = runs.getState();
    show(say, before && deeds.add({ run: before, isSwap: true, actions: [], undo }));
  }

  return {
    restart(members) {
      runs.getState().restart(members);
      tellOfChange((words) => words.shell.fresh(members));
    },
    restore(members, restored, file) {
      runs.getState().restart(members, restored);
      tellOfChange((words) => words.shell.restored(file));
    },
    open(run, title, ignored) {
      runs.getState().open(run);
      tellOfChange((words) => words.kept.opened(title, ignored));
    },
    tellOpened(title, ignored) {
      if (title !== '' || ignored.length > 0) show((words) => words.kept.opened(title, ignored), undefined);
    },
    giveUp(again) {
      runs.getState().giveUp();
      show(
        (words) => words.kept.gaveUp,
        () => runs.getState().open(again()),
      );
    },
    goBack: () => void swap(),
    tellOfChange,
  };
}

function markActs({ run, show }: Doing, desk: DeskStore, deeds: Deeds): MarkActs {
  return {
    writeMark() {
      run().pause();
      desk.getState().setTab('stage');
      desk.getState().write(marksAt(run().state().about.marks, run().playhead()).at(-1) ?? 'new');
    },
    mark(say, marks) {
      const at = run();
      const { about } = at.state();
      const undo = () => {
        at.describe({ ...at.state().about, marks: about.marks });
        show((words) => words.shell.undone(say(words)), undefined);
        return true;
      };
      at.describe({ ...about, marks });
      show(say, deeds.add({ run: at, isSwap: false, actions: [], undo }));
    },
  };
}
