/** Builds the items of the member and link menus. */
import {
  cutState,
  type Frame,
  freePlace,
  heardByOthers,
  isPresent,
  type MemberFrame,
  membershipVerbs,
  newestOf,
  type Reason,
  refusedUntil,
  rivalsOf,
  topLeader,
  type Wish,
} from '../../../../view/index.ts';
import type { Run } from '../../../../workers/index.ts';
import type { Acts } from '../../../core/actions/appActions.ts';
import type { useWords } from '../../../core/appContext.tsx';
import { type Hampered, SLOW_LATENCY, slownessOf } from '../../../core/run/pausesAndDelays.ts';
import { nextValue } from '../../../core/actions/nextPutValue.ts';
import type { PromptHandle } from '../../../core/stores/pageState.ts';
import { formatClock } from '../../../components/format/formatTime.ts';
import type { Choice } from './MemberPicker.tsx';
import type { Verb } from './MenuPopover.tsx';

export type StageWords = ReturnType<typeof useWords>['stage'];

export interface VerbNeeds {
  readonly frame: Frame;
  readonly words: StageWords;
  readonly acts: Acts;
  readonly hampered: Hampered;
  /** Called after an item's action, to close the popover. */
  readonly onDone: () => void;
}

export interface MemberVerbNeeds extends VerbNeeds {
  readonly run: Run;
  readonly prompt: PromptHandle | undefined;
  /** The key that "Put here" writes. */
  readonly followedKey: string;
}

/** The groups of a member's menu: faults, elections, membership and console. */
export function memberVerbs(member: MemberFrame, context: MemberVerbNeeds): readonly (readonly Verb[])[] {
  return [
    faultItems(member, context),
    electionItems(member, context),
    membershipItems(member, context),
    consoleItems(member, context),
  ].filter(({ length }) => length > 0);
}

/** Crash, pause and isolate, or their reversals. */
function faultItems({ ordinal, name, health }: MemberFrame, context: MemberVerbNeeds): readonly Verb[] {
  const { frame, words, acts, hampered, onDone } = context;
  const list: Verb[] = [];
  const add = (id: string, text: string, icon: Verb['icon'], fault: boolean, act: () => void, note?: string) =>
    list.push({ id, text, icon, fault, act: chain(act, onDone), note });
  if (health === 'up') add('stop', words.stop(name), 'stop', true, () => acts.stop(ordinal));
  else add('start', words.start(name), 'start', false, () => acts.start(ordinal));
  if (health === 'up' && hampered.paused.has(ordinal))
    add('resume', words.resume(name), 'resume', false, () => acts.resume(ordinal));
  else if (health === 'up') add('pause', words.pause(name), 'pause', true, () => acts.pause(ordinal), words.pauseWhy);
  const others = frame.members.filter((other) => isPresent(other) && other.ordinal !== ordinal);
  if (others.length === 0) return list;
  const isAlone = others.every((other) => cutState(frame, ordinal, other.ordinal) !== 'none');
  if (isAlone) add('rejoin', words.rejoin, 'heal', false, () => acts.rejoin(ordinal));
  else add('isolate', words.isolate, 'cut', true, () => acts.isolate(ordinal));
  return list;
}

/** Triggers an election timeout on this member, or on several at once to provoke a split vote. */
function electionItems(member: MemberFrame, { frame, words, acts, run, hampered, onDone }: MemberVerbNeeds): readonly Verb[] {
  if (!member.isVoter || member.health !== 'up' || hampered.paused.has(member.ordinal)) return [];
  const list: Verb[] = [];
  const heard = run.scenario.checkQuorum ? heardByOthers(frame, member) : undefined;
  if (member.role !== 'leader') {
    const note = heard === undefined ? undefined : words.timeoutIgnored(heard.name);
    const act = chain(() => acts.timeOut([member.ordinal]), onDone);
    list.push({ id: 'timeout', text: words.timeout, note, icon: 'timer', fault: false, act });
  }
  const rivals = rivalsOf(frame, member);
  if (rivals === undefined) return list;
  const { leaders, timers, needed } = rivals;
  const stopped = leaders.map(({ ordinal }) => ordinal);
  const choice: Choice = {
    title: words.timersTogether,
    members: timers,
    offer: (selected) => {
      const newest = newestOf(timers.filter(({ ordinal }) => selected.includes(ordinal)));
      return {
        text: words.timeoutTogether(leaders.map(({ name }) => name)),
        note:
          selected.length < needed
            ? words.tooFewTimers(needed)
            : newest === undefined
              ? words.splitVoteWhy(frame.quorum)
              : words.newestMayWin(newest.name),
        act: selected.length === 0 ? undefined : chain(() => acts.timeOut(selected, stopped), onDone),
      };
    },
  };
  return [...list, { id: 'split-vote', text: words.splitVote, icon: 'timers', fault: leaders.length > 0, act: () => {}, choice }];
}

const MEMBERSHIP_ICONS = { makeLeader: 'leader', promote: 'promote', replace: 'replace', remove: 'remove' } as const;

/** The times from which etcd accepts each kind of membership change, joined into a string for change detection. */
export function changesOpen(frame: Frame, member: number): string {
  const changes: readonly Wish[] = [{ type: 'add' }, { type: 'remove', member }, { type: 'replace', member }];
  return changes.map((change) => refusedUntil(frame, change) ?? '').join();
}

/** Leadership transfer and membership changes. Items that do not apply now are disabled and give the reason. */
function membershipItems(member: MemberFrame, { frame, words, acts, onDone }: VerbNeeds): readonly Verb[] {
  const { ordinal } = member;
  const free = freePlace(frame);
  const noteFor = (change: Wish) => {
    const until = refusedUntil(frame, change);
    return until === undefined ? undefined : words.notBefore(formatClock(until));
  };
  const offer = (
    id: string,
    text: string,
    icon: Verb['icon'],
    against: string | undefined,
    act: () => void,
    change: Wish = { type: 'any' },
  ): Verb => ({
    id,
    text,
    icon,
    fault: false,
    against,
    note: against === undefined ? noteFor(change) : undefined,
    act: against === undefined ? chain(act, onDone) : () => acts.refuse(against),
  });
  const changes = {
    makeLeader: undefined,
    promote: undefined,
    replace: { type: 'replace', member: ordinal },
    remove: { type: 'remove', member: ordinal },
  } as const;
  const list = membershipVerbs(frame, member).map(({ id, against }) => {
    const text = id === 'replace' ? words.replace(free === undefined ? undefined : `n${free}`) : words[id];
    const act = {
      makeLeader: () => acts.makeLeader(ordinal),
      promote: () => acts.promote(ordinal),
      replace: () => acts.replace(ordinal),
      remove: () => acts.remove(ordinal),
    }[id];
    return offer(id, text, MEMBERSHIP_ICONS[id], against && describeReason(against, words), act, changes[id]);
  });
  if (topLeader(frame)?.ordinal !== ordinal) return list;
  const full = free === undefined ? words.reason.full : undefined;
  return [
    ...list,
    offer('addLearner', words.addLearner, 'add', full, () => acts.addMember(true), { type: 'add' }),
    offer('addMember', words.addMember, 'add', full, () => acts.addMember(false), { type: 'add' }),
  ];
}

/** Items that direct the console at this member. */
function consoleItems(
  { ordinal, name, health, isLearner }: MemberFrame,
  { words, run, prompt, followedKey, onDone }: MemberVerbNeeds,
): readonly Verb[] {
  if (prompt?.follow === undefined) return [];
  const { follow, submit } = prompt;
  const put = () => {
    follow(ordinal);
    submit(`put ${followedKey} ${nextValue(run, followedKey)}`);
  };
  // The item stays enabled so that the failure can be observed, but the note warns of it.
  const note = health !== 'up' ? words.reason.notRunning(name) : isLearner ? words.learnerRefuses : undefined;
  return [
    { id: 'put', text: words.putHere, note, icon: 'put', fault: false, act: chain(put, onDone) },
    { id: 'follow', text: words.follow, icon: 'follow', fault: false, act: chain(() => follow(ordinal), onDone) },
  ];
}

/** The menu of the link between the members with ordinals `a` and `b`. */
export function linkVerbs(a: number, b: number, { frame, words, acts, hampered, onDone }: VerbNeeds): readonly (readonly Verb[])[] {
  const cut = cutState(frame, a, b);
  const name = (member: number) => frame.members[member - 1]?.name ?? '';
  const list: Verb[] = [];
  const add = (id: string, text: string, icon: Verb['icon'], act: () => void) =>
    list.push({ id, text, icon, fault: icon === 'cut' || icon === 'slow', act: chain(act, onDone) });
  if (cut !== 'both') add('cut', words.cutBothWays, 'cut', () => acts.cutLink(a, b));
  for (const [from, to, isAlreadyCut] of [
    [a, b, cut === 'forward'],
    [b, a, cut === 'backward'],
  ] as const) {
    if (!isAlreadyCut) add(`cut-${from}-${to}`, words.cutOneWay(name(from), name(to)), 'cut', () => acts.cutLink(from, to, true));
  }
  if (cut !== 'none') add('heal', words.heal, 'heal', () => acts.healLink(a, b));
  if (slownessOf(hampered, a, b) !== undefined) add('quicken', words.quicken, 'timer', () => acts.quickenLink(a, b));
  else if (cut !== 'both') add('slow', words.slow(SLOW_LATENCY / 1_000), 'slow', () => acts.slowLink(a, b));
  return [list];
}

function chain(act: () => void, onDone: () => void): () => void {
  return () => {
    act();
    onDone();
  };
}

function describeReason(reason: Reason, { reason: words }: StageWords): string {
  switch (reason.type) {
    case 'notRunning':
    case 'behind':
      return words[reason.type](reason.name);
    case 'unreachable':
      return words.unreachable(reason.leader, reason.name);
    default:
      return words[reason.type];
  }
}
