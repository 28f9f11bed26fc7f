/** Builds the items of the member and link menus. */

import { memberName } from '../../../../base/index.ts';
import {
  cutState,
  freeSlot,
  highestTermLeader,
  isElectionUnderWay,
  isPaused,
  isPresent,
  leaderHeardByOthers,
  linkDelayOf,
  type MemberFrame,
  membershipOptions,
  memberWithNewestLog,
  type RequestRequirement,
  reconfigAllowedAt,
  splitVoteCandidates,
  type UnavailableReason,
} from '../../../../view/index.ts';
import type { Run } from '../../../../workers/index.ts';
import { SLOW_LATENCY } from '../../../core/actions/faultActions.ts';
import { nextPutLine } from '../../../core/actions/nextPutValue.ts';
import type { AppServices, useMessages } from '../../../core/appContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { isAlone, movableSides } from '../../../core/run/seats.ts';
import type { PromptHandle } from '../../../core/stores/pageState.ts';
import { lifecycleMenuItems } from './lifecycleMenuItems.ts';
import type { MemberPickerSpec } from './MemberPicker.tsx';
import type { StageMenuItem } from './MenuPopover.tsx';
import { machineMenuItem } from './machineMenuItems.ts';
import type { MenuContext } from './menuContext.ts';
import { messageFaultItems } from './messageFaultItems.tsx';

export type StageMessages = ReturnType<typeof useMessages>['stage'];

export interface MemberMenuContext extends MenuContext {
  readonly run: Run;
  readonly prompt: PromptHandle | undefined;
  /** The key that "Put a key here" writes. */
  readonly followedKey: string;
  /** Undefined on a page without an inspector. */
  readonly inspect: AppServices['inspect'] | undefined;
}

/** The groups of a member's menu: faults, elections, membership, and console and inspector. */
export function memberMenuItems(member: MemberFrame, context: MemberMenuContext): readonly (readonly StageMenuItem[])[] {
  return [
    [
      ...faultItems(member, context),
      ...sideItems(member, context),
      ...lifecycleMenuItems(member, context),
      machineMenuItem(member, context),
    ],
    electionItems(member, context),
    membershipItems(member, context),
    [...consoleItems(member, context), ...inspectorItems(member, context)],
  ].filter(({ length }) => length > 0);
}

/** Crash, pause and isolate, or their reversals. */
function faultItems({ ordinal, name, health }: MemberFrame, context: MemberMenuContext): readonly StageMenuItem[] {
  const { frame, messages, actions, onDone } = context;
  const list: StageMenuItem[] = [];
  const add = (id: string, text: string, icon: StageMenuItem['icon'], fault: boolean, act: () => void, note?: string) =>
    list.push({ id, text, icon, fault, act: chain(act, onDone), note });
  if (health === 'up') add('stop', messages.stop(name), 'stop', true, () => actions.stop(ordinal));
  else if (!frame.members[ordinal - 1]?.isDestroyed)
    add('start', messages.start(name), 'start', false, () => actions.start(ordinal));
  if (isPaused(frame, ordinal)) add('resume', messages.resume(name), 'resume', false, () => actions.resume(ordinal));
  else if (health === 'up') add('pause', messages.pause(name), 'pause', true, () => actions.pause(ordinal), messages.pauseWhy);
  const others = frame.members.filter((other) => isPresent(other) && other.ordinal !== ordinal);
  if (others.length === 0) return list;
  const isIsolated = others.every((other) => cutState(frame, ordinal, other.ordinal) !== 'none');
  if (isIsolated) add('rejoin', messages.rejoin, 'heal', false, () => actions.rejoin(ordinal));
  else add('isolate', messages.isolate, 'cut', true, () => actions.isolate(ordinal));
  return list;
}

/** The same as the member's button during a partition in two. */
function sideItems({ ordinal, name }: MemberFrame, { frame, messages, actions, onDone }: MenuContext): readonly StageMenuItem[] {
  const sides = movableSides(frame);
  if (sides === undefined) return [];
  const disabledReason = isAlone(sides, ordinal) ? messages.reason.aloneOnSide(name) : undefined;
  const act =
    disabledReason === undefined ? chain(() => actions.moveToOtherSide(ordinal), onDone) : () => actions.refuse(disabledReason);
  return [{ id: 'move', text: messages.moveToOtherSide(name), icon: 'move', fault: true, disabledReason, act }];
}

/** Makes this member time out first, or triggers its election timeout, or those of several at once to provoke a split vote. */
function electionItems(
  member: MemberFrame,
  { frame, messages, actions, run, onDone }: MemberMenuContext,
): readonly StageMenuItem[] {
  if (!member.isVoter || member.health !== 'up' || isPaused(frame, member.ordinal)) return [];
  const list: StageMenuItem[] = [];
  const heardLeader = run.scenario.checkQuorum ? leaderHeardByOthers(frame, member) : undefined;
  if (member.role !== 'leader') {
    list.push({
      id: 'first',
      text: messages.timesOutFirst,
      note: isElectionUnderWay(frame, member) ? messages.mayBeTooLate : undefined,
      icon: 'timer',
      fault: false,
      act: chain(() => actions.inject({ type: 'timeoutFirst', member: member.ordinal }), onDone),
    });
    const note = heardLeader === undefined ? undefined : messages.timeoutIgnored(heardLeader.name);
    const act = chain(() => actions.triggerElectionTimeout([member.ordinal]), onDone);
    list.push({ id: 'timeout', text: messages.timeout, note, icon: 'timer', fault: false, act });
  }
  const rivals = splitVoteCandidates(frame, member);
  if (rivals === undefined) return list;
  const { leaders, timers, needed } = rivals;
  const stopped = leaders.map(({ ordinal }) => ordinal);
  const choice: MemberPickerSpec = {
    title: messages.simultaneousTimeouts,
    members: timers,
    actionFor: (selected) => {
      const newest = memberWithNewestLog(timers.filter(({ ordinal }) => selected.includes(ordinal)));
      return {
        text: messages.timeoutTogether(leaders.map(({ name }) => name)),
        note:
          selected.length < needed
            ? messages.tooFewTimers(needed)
            : newest === undefined
              ? messages.splitVoteWhy(frame.quorum)
              : messages.newestMayWin(newest.name),
        act: selected.length === 0 ? undefined : chain(() => actions.triggerElectionTimeout(selected, stopped), onDone),
      };
    },
  };
  return [
    ...list,
    { id: 'split-vote', text: messages.splitVote, icon: 'timers', fault: leaders.length > 0, act: () => {}, choice },
  ];
}

const MEMBERSHIP_ICONS = { transferLeadership: 'leader', promote: 'promote', replace: 'replace', remove: 'remove' } as const;

/** Leadership transfer and membership changes. Items that do not apply now are disabled and give the reason. */
function membershipItems(member: MemberFrame, { frame, messages, actions, onDone }: MenuContext): readonly StageMenuItem[] {
  const { ordinal } = member;
  const free = freeSlot(frame);
  const noteFor = (change: RequestRequirement) => {
    const until = reconfigAllowedAt(frame, change);
    return until === undefined ? undefined : messages.notBefore(formatClock(until));
  };
  const offer = (
    id: string,
    text: string,
    icon: StageMenuItem['icon'],
    disabledReason: string | undefined,
    act: () => void,
    change: RequestRequirement = { type: 'any' },
  ): StageMenuItem => ({
    id,
    text,
    icon,
    fault: false,
    disabledReason,
    note: disabledReason === undefined ? noteFor(change) : undefined,
    act: disabledReason === undefined ? chain(act, onDone) : () => actions.refuse(disabledReason),
  });
  const changes = {
    transferLeadership: undefined,
    promote: undefined,
    replace: { type: 'replace', member: ordinal },
    remove: { type: 'remove', member: ordinal },
  } as const;
  const list = membershipOptions(frame, member).map(({ id, disabledReason }) => {
    const text = id === 'replace' ? messages.replace(free === undefined ? undefined : memberName(free)) : messages[id];
    const act = {
      transferLeadership: () => actions.transferLeadership(ordinal),
      promote: () => actions.promote(ordinal),
      replace: () => actions.replace(ordinal),
      remove: () => actions.remove(ordinal),
    }[id];
    return offer(id, text, MEMBERSHIP_ICONS[id], disabledReason && describeReason(disabledReason, messages), act, changes[id]);
  });
  if (highestTermLeader(frame)?.ordinal !== ordinal) return list;
  const full = free === undefined ? messages.reason.full : undefined;
  return [
    ...list,
    offer('addLearner', messages.addLearner, 'add', full, () => actions.addMember(true), { type: 'add' }),
    offer('addMember', messages.addMember, 'add', full, () => actions.addMember(false), { type: 'add' }),
  ];
}

/** Items that direct the console at this member. */
function consoleItems(
  { ordinal, name, health, isLearner }: MemberFrame,
  { messages, run, prompt, followedKey, onDone }: MemberMenuContext,
): readonly StageMenuItem[] {
  if (prompt?.follow === undefined) return [];
  const { follow, submit } = prompt;
  const put = () => {
    follow(ordinal);
    submit(nextPutLine(run, followedKey));
  };
  // The item stays enabled so that the failure can be observed, but the note warns of it.
  const note = health !== 'up' ? messages.reason.notRunning(name) : isLearner ? messages.learnerRefuses : undefined;
  return [
    { id: 'put', text: messages.putHere, note, icon: 'put', fault: false, act: chain(put, onDone) },
    { id: 'follow', text: messages.follow, icon: 'follow', fault: false, act: chain(() => follow(ordinal), onDone) },
  ];
}

function inspectorItems(
  { ordinal, name }: MemberFrame,
  { messages, inspect, onDone }: MemberMenuContext,
): readonly StageMenuItem[] {
  if (inspect === undefined) return [];
  // The menu closes first, because closing it clears the selection and moves the focus.
  const act = chain(onDone, () => inspect({ type: 'member', member: ordinal }));
  return [{ id: 'inspect', text: messages.inspect(name), icon: 'inspect', fault: false, act }];
}

/** The menu of the link between the members with ordinals `a` and `b`. */
export function linkMenuItems(a: number, b: number, context: MenuContext): readonly (readonly StageMenuItem[])[] {
  const { frame, messages, actions, onDone } = context;
  const cut = cutState(frame, a, b);
  const list: StageMenuItem[] = [];
  const add = (id: string, text: string, icon: StageMenuItem['icon'], act: () => void) =>
    list.push({ id, text, icon, fault: icon === 'cut' || icon === 'slow', act: chain(act, onDone) });
  if (cut !== 'both') add('cut', messages.cutBothWays, 'cut', () => actions.cutLink(a, b));
  for (const [from, to, isAlreadyCut] of [
    [a, b, cut === 'forward'],
    [b, a, cut === 'backward'],
  ] as const) {
    if (!isAlreadyCut)
      add(`cut-${from}-${to}`, messages.cutOneWay(memberName(from), memberName(to)), 'cut', () => actions.cutLink(from, to, true));
  }
  if (cut !== 'none') add('heal', messages.heal, 'heal', () => actions.healLink(a, b));
  if (linkDelayOf(frame, a, b) !== undefined)
    add('resetLatency', messages.resetLatency, 'timer', () => actions.restoreLinkSpeed(a, b));
  else if (cut !== 'both') add('slow', messages.slow(SLOW_LATENCY / 1_000), 'slow', () => actions.slowLink(a, b));
  return cut === 'both' ? [list] : [list, messageFaultItems(a, b, context)];
}

export function chain(first: () => void, second: () => void): () => void {
  return () => {
    first();
    second();
  };
}

function describeReason(reason: UnavailableReason, { reason: messages }: StageMessages): string {
  switch (reason.type) {
    case 'notRunning':
    case 'behind':
      return messages[reason.type](reason.name);
    case 'unreachable':
      return messages.unreachable(reason.leader, reason.name);
    default:
      return messages[reason.type];
  }
}
