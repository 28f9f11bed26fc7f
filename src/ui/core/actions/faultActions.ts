/**
 * The user's faults and repairs. Toasts and inverses come from `view/fold/faults/table.ts`, unless an action combines several
 * faults.
 */

import { deepEqual } from '../../../base/index.ts';
import {
  areTogether,
  cutState,
  cutsOn,
  describeFault,
  type Frame,
  type Groups,
  isCut,
  isPresent,
  linksWithRules,
  type MemberFrame,
  type MessageDetails,
  networkOf,
  presentOrdinals,
  singleMessageFault,
  undoFault,
} from '../../../view/index.ts';
import { type Fault, type Links, MIDDLE_LINE, type Run, sitesOf } from '../../../workers/index.ts';
import { type ActionLabel, textOfLabel } from '../format/actionLabels.ts';
import { frameAfterPending } from '../run/frameAfterPending.ts';
import {
  allLinks,
  bothWays,
  causesPartition,
  groupsOf,
  linksAcross,
  linksOf,
  pendingOnLink,
  withMemberMoved,
} from '../run/linkLists.ts';
import { leaderSideOf } from '../run/partitionSides.ts';
import { isAlone, movableSides } from '../run/seats.ts';
import type { FirstRunHintId } from '../stores/settings.ts';
import type { StageToolStore, WallPlan } from '../stores/stageTool.ts';
import type { LocalizedText } from '../stores/toasts.ts';
import type { UndoCaveat } from '../stores/userState.ts';
import type { Dispatcher } from './dispatcher.ts';

/** Latency of a link that the user slows down, µs: far more than usual, but less than an election timeout. */
export const SLOW_LATENCY = 200_000;

export function isStartable(member: MemberFrame): boolean {
  return member.health !== 'up' && !member.isDestroyed && isPresent(member);
}

interface MemberActions {
  /** Crashes a member's process, like `kill -9`. */
  stop(member: number): void;
  /** Restarts it from its disk. */
  start(member: number): void;
  /** A power cut: crashes every running member at one instant. */
  crashAll(): void;
  startAll(): void;
  /** Suspends a member's process, like `kill -STOP`. */
  pause(member: number): void;
  /** Resumes it with its memory intact. */
  resume(member: number): void;
  /** Crashes the members in `stopped`, then fires the election timers of `members` at the same instant. */
  triggerElectionTimeout(members: readonly number[], stopped?: readonly number[]): void;
}

interface LinkActions {
  /** Cuts the link from a to b, and back unless `oneWay`. */
  cutLink(a: number, b: number, oneWay?: boolean): void;
  /** Removes every cut from the link between a and b, whatever its cause. */
  healLink(a: number, b: number): void;
  /** Raises the latency between a and b; the next method restores it. */
  slowLink(a: number, b: number): void;
  restoreLinkSpeed(a: number, b: number): void;
  /** Raises the latency of every link. */
  slowAll(): void;
  /** Cuts a member from all others. */
  isolate(member: number): void;
  rejoin(member: number): void;
  /** Removes every wall and every cut, resets latencies, and ends the faults of messages. */
  healAll(): void;
}

interface WallActions {
  /** Builds a wall that cuts off the leader, with its site or in a minority. */
  partition(): void;
  /**
   * Moves a member across the only wall, unless it is alone on its side. Moves that wait for the clock are merged into one step.
   */
  moveToOtherSide(member: number): void;
  /** Moves a member into the group of `host`, among any number of groups. */
  joinGroup(member: number, host: number): void;
  /** Cuts the links that the line crosses. A wall is created only if that partitions the cluster. */
  buildWall(plan: WallPlan): void;
  /** Heals the links that a wall stands for, whatever has cut them. */
  removeWall(links: Links): void;
  /** Moves an existing wall. */
  moveWall(links: Links, plan: WallPlan): void;
}

export interface FaultActions extends MemberActions, LinkActions, WallActions {
  /** Calls `schedule` with the run to inject into, which in the past is a new branch, and shows `text` if it returns true. */
  scheduleFaults(schedule: (run: Run) => boolean, text: LocalizedText): void;
  /** Applies any fault or repair, with its toast and Undo. Several are one step, and the toast describes the first. */
  inject(...faults: [Fault, ...Fault[]]): void;
  /** Drops the other copies of the message's broadcast. */
  deliverOnly(message: MessageDetails): void;
}

interface Injector extends Dispatcher {
  labelOf(fault: Fault): ActionLabel;
  /** Applies the faults in order. The toast describes the first, unless `label` is given. */
  inject(
    faults: readonly [Fault, ...Fault[]],
    caveat: UndoCaveat,
    options?: { readonly label?: ActionLabel | undefined; readonly hint?: FirstRunHintId },
  ): void;
}

/** @param before the frame before the faults */
export function inverseOf(faults: readonly Fault[], before: Frame): readonly Fault[] {
  return faults.toReversed().flatMap((fault) => undoFault(fault, before));
}

export function createFaultActions(dispatcher: Dispatcher, stageTool: StageToolStore): FaultActions {
  const injector: Injector = {
    ...dispatcher,
    labelOf: (fault) => ['fault', describeFault(fault, dispatcher.run().drawnFrame().faults.rules)],
    inject(faults, caveat, { label = injector.labelOf(faults[0]), hint } = {}) {
      const inverse = inverseOf(faults, dispatcher.run().drawnFrame());
      dispatcher.dispatch(label, faults, inverse, caveat, hint);
    },
  };
  return {
    inject: (...faults) => injector.inject(faults, 'meanwhile'),
    deliverOnly({ otherCopies, to }) {
      const drops = otherCopies.map((copy): Fault => ({ type: 'dropMessage', ...singleMessageFault(copy) }));
      dispatcher.dispatch(['deliveredOnly', to], drops, [], 'messages');
    },
    scheduleFaults(schedule, text) {
      if (schedule(dispatcher.run())) dispatcher.showToast(text, undefined);
    },
    ...memberActions(injector),
    ...linkActions(injector),
    ...wallActions(injector, stageTool),
  };
}

function memberActions({ run, inject, labelOf, dispatch }: Injector): MemberActions {
  function injectEach(type: 'crash' | 'restart', isTarget: (member: MemberFrame) => boolean, caveat: UndoCaveat): void {
    const targets = frameAfterPending(run()).members.filter(isTarget);
    const [first, ...rest] = targets.map(({ ordinal }): Fault => ({ type, member: ordinal }));
    if (first !== undefined) inject([first, ...rest], caveat, { label: ['doneToAll', type] });
  }
  return {
    crashAll: () => injectEach('crash', ({ health }) => health === 'up', 'memory'),
    startAll: () => injectEach('restart', isStartable, 'since'),
    stop(member) {
      const isLeader = run().drawnFrame().members[member - 1]?.role === 'leader';
      inject([{ type: 'crash', member }], isLeader ? 'lead' : 'memory');
    },
    start: (member) => inject([{ type: 'restart', member }], 'since'),
    pause: (member) => inject([{ type: 'pause', member }], 'meanwhile'),
    resume: (member) => inject([{ type: 'resume', member }], 'meanwhile'),
    triggerElectionTimeout(members, stopped = []) {
      const timeout: Fault = { type: 'electionTimeout', members };
      const crashes = stopped.map((member): Fault => ({ type: 'crash', member }));
      dispatch(
        stopped.length === 0 ? labelOf(timeout) : ['afterCrashing', stopped, describeFault(timeout)],
        [...crashes, timeout],
        crashes.flatMap((crash) => undoFault(crash, run().drawnFrame())),
        'term',
      );
    },
  };
}

function linkActions({ run, inject, labelOf, cancelPending, showToast }: Injector): LinkActions {
  const cut = (links: Links): Fault => ({ type: 'cut', cause: 'hand', links });
  const heal = (links: Links): Fault => ({ type: 'heal', cause: 'all', links });
  const isCutNow = ([from, to]: Links[number]) => isCut(run().drawnFrame(), from, to);
  const cancelPendingOn = (a: number, b: number) => cancelPending(pendingOnLink(run().state().waiting, a, b));
  const showUndone = (fault: Fault) =>
    showToast((messages) => messages.chrome.undone(textOfLabel(labelOf(fault))(messages)), undefined);
  return {
    cutLink(a, b, oneWay = false) {
      const both = bothWays([[a, b]]);
      const links: Links = oneWay ? [[a, b]] : both;
      const wasPending = cancelPendingOn(a, b);
      // A one-way cut heals the opposite direction.
      const opposite = oneWay && isCutNow([b, a]) ? [heal([[b, a]])] : [];
      if (wasPending && links.every(isCutNow) && opposite.length === 0) showUndone(heal(both));
      else inject([cut(links), ...opposite], 'messages', { hint: 'cut' });
    },
    healLink(a, b) {
      const links = bothWays([[a, b]]);
      if (cancelPendingOn(a, b) && !links.some(isCutNow)) showUndone(cut(links));
      else inject([heal(links)], 'since');
    },
    slowLink: (a, b) => inject([{ type: 'slow', links: bothWays([[a, b]]), latency: SLOW_LATENCY }], 'meanwhile'),
    restoreLinkSpeed: (a, b) => inject([{ type: 'slow', links: bothWays([[a, b]]) }], 'meanwhile'),
    slowAll: () => inject([{ type: 'slow', links: allLinks(run().drawnFrame()), latency: SLOW_LATENCY }], 'meanwhile'),
    isolate: (member) =>
      inject([{ type: 'cut', cause: `isolate:${member}`, links: linksOf(run().drawnFrame(), member) }], 'messages'),
    rejoin(member) {
      inject([heal(linksOf(run().drawnFrame(), member))], 'since', { label: ['rejoined', member] });
    },
    healAll() {
      const frame = run().drawnFrame();
      const links = allLinks(frame);
      const repairs: readonly (Fault & { readonly links: Links })[] = [
        { type: 'healMessages', links: linksWithRules(links, frame.faults.rules) },
        { type: 'slow', links: links.filter(([from, to]) => `${from}>${to}` in frame.faults.latencies) },
      ];
      inject([heal(links), ...repairs.filter((fault) => fault.links.length > 0)], 'since', { label: ['healedAll'] });
    },
  };
}

function wallActions(injector: Injector, stageTool: StageToolStore): WallActions {
  const { run, inject, cancelPending, showToast, showError } = injector;
  let lastId = 0;
  let lastMove: readonly Fault[] = [];

  function newWall({ line, links }: WallPlan): Fault {
    const { walls } = run().drawnFrame();
    lastId = Math.max(lastId, ...walls.map(({ id }) => id)) + 1;
    return { type: 'cut', cause: `wall:${lastId}`, links, wall: line };
  }

  const wallBetween = (groups: Groups): Fault => newWall({ line: MIDDLE_LINE, links: linksAcross(groups) });
  const groupsNow = (): Groups => groupsOf(networkOf(run().drawnFrame()), presentOrdinals(run().drawnFrame()));

  /** Heals each current cause on its own, so that a new wall on the same links stays. */
  function removalOf(links: Links): readonly Fault[] {
    return cutsOn(run().drawnFrame(), links).map((cut) => ({ type: 'heal', cause: cut.cause, links: cut.links }));
  }

  function removeWall(links: Links): void {
    const [first, ...rest] = removalOf(links);
    if (first !== undefined) inject([first, ...rest], 'since');
  }

  function regroup(groups: Groups, label: ActionLabel): void {
    if (run().state().waiting.at(-1) === lastMove.at(-1)) cancelPending(lastMove);
    const before = groupsNow();
    if (deepEqual(groups.toSorted(), before.toSorted())) {
      showToast(textOfLabel(label), undefined);
      return;
    }
    const faults = [wallBetween(groups), ...removalOf(linksAcross(before))] as const;
    lastMove = faults;
    inject(faults, 'messages', { label });
  }

  function joinGroup(member: number, host: number): void {
    const before = groupsNow();
    if (areTogether(before, member, host)) return;
    const groups = withMemberMoved(before, member, host);
    const move = (): void => regroup(groups, ['movedToOtherSide', member]);
    if (groups.length === 1) removeWall(linksAcross(before));
    // Only two sides have move buttons, which must stay in place between presses.
    else if (before.length === 2) stageTool.getState().continueMoves(run(), move);
    else move();
  }

  /** A line that does not partition the cluster cuts the links that it crosses as individual cuts. */
  function cutAcross(links: Links): void {
    const frame = run().drawnFrame();
    const crossed = links.filter(([a, b]) => a < b && cutState(frame, a, b) !== 'both');
    if (crossed.length === 0) {
      showError(({ chrome }) => chrome.nothingCut);
      return;
    }
    const open = links.filter(([from, to]) => !isCut(frame, from, to));
    inject([{ type: 'cut', cause: 'hand', links: open }], 'messages', {
      label: crossed.length === 1 ? undefined : ['cutLinks', crossed.length],
    });
  }

  return {
    partition() {
      const side = leaderSideOf(run().drawnFrame(), sitesOf(run().scenario));
      const others = presentOrdinals(run().drawnFrame()).filter((member) => !side.includes(member));
      inject([wallBetween([side, others])], 'messages');
      stageTool.setState({ showsMoveButtons: true });
    },
    moveToOtherSide(member) {
      const sides = movableSides(run().drawnFrame());
      const [host] = sides?.find((side) => !side.includes(member)) ?? [];
      if (sides !== undefined && host !== undefined && !isAlone(sides, member)) joinGroup(member, host);
    },
    buildWall(plan) {
      const cutsAny = plan.links.some((link) => !isCut(run().drawnFrame(), ...link));
      if (cutsAny && causesPartition(run().drawnFrame(), plan.links)) inject([newWall(plan)], 'messages');
      else cutAcross(plan.links);
    },
    joinGroup,
    removeWall,
    moveWall(links, plan) {
      // Cut before healing, so that no message slips through on links that both walls cross.
      inject([newWall(plan), ...removalOf(links)], 'messages', { label: ['partitionMoved'] });
    },
  };
}
