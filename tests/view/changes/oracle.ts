/**
 * Compares each field of a change with the real members, links and clients at its instant. It shares no code with
 * `src/view/changes`. A new type or field does not compile without its check.
 */

import { deepEqual } from '../../../src/base/index.ts';
import {
  isFailedStart,
  isFault,
  monotonicTime,
  REFUSAL_CODE,
  RefusalRow,
  ROW_KIND,
  SECOND,
  StopRow,
} from '../../../src/sim/index.ts';
import type { VoteRejection } from '../../../src/view/explainHeadline.ts';
import type { ActionChange } from '../../../src/view/frame/changeTypes.ts';
import type { Change } from '../../../src/view/index.ts';
import { isRequestAt, isWatchObstacle, namesWrite } from './clientOracle.ts';
import {
  areArrivedVotes,
  checkMajorityBack,
  checkShortage,
  isBreach,
  isCountable,
  isCutOff,
  wasCountable,
  wasCutOff,
} from './clusterOracle.ts';
import { type FieldChecks, unchecked } from './fieldChecks.ts';
import { isNetworkEffect } from './networkOracle.ts';
import { memberIn, ordinalOf, type RealMember, termAt } from './realCluster.ts';
import { highestApplied, type Instant, tookEffect, watchesOf } from './realHistory.ts';
import { checkFailedTransfer } from './transferOracle.ts';

export const CHANGE_CHECKS: FieldChecks<Change, 'id' | 'at' | 'history'> = {
  action: checkAction,
  elected({ leader, term, voters, electorate, from, isFirst }, instant) {
    const { before, after, past, run } = instant;
    const now = memberIn(after, leader);
    return {
      leader: now?.leads === true && !memberIn(before, leader)?.leads,
      term: now?.term === term,
      voters: areArrivedVotes(voters, leader, instant),
      electorate: electorate >= voters.length && (!isCountable(instant) || electorate === after.voters.length),
      from: from === undefined || past.transferees.get(from) === now?.id,
      isFirst: isFirst
        ? past.winners.length === 1
        : past.winners.length > 1 || run.kernel.journal.some(({ action }) => isFault(action)),
    };
  },
  notElected({ candidate, cause, refused }, instant) {
    const { after, run } = instant;
    const ordinal = ordinalOf(candidate);
    const isStaged = run.kernel.journal.some(({ action }) =>
      action.type === 'timeoutFirst'
        ? action.member === ordinal
        : action.type === 'electionTimeout' && action.members.includes(ordinal),
    );
    const interruption = memberIn(after, candidate)?.knowsNoLeader ? undefined : 'leaderContact';
    return {
      candidate: isStaged && memberIn(after, candidate)?.leads === false,
      cause: cause === 'noQuorum' ? isCutOff(ordinal, 'majority', instant) : cause === (refused?.type ?? interruption),
      refused: refused === undefined || (refused.candidate === candidate && wasRefused(refused, instant)),
    };
  },
  oldLog: each((now, _, { after }) => {
    const lastOf = ({ terms, first }: RealMember) => [terms.at(-1) ?? 0, first + terms.length] as const;
    const [term, end] = lastOf(now);
    return !now.leads && after.members.map(lastOf).some((other) => other[0] > term || (other[0] === term && other[1] > end));
  }),

  steppedDown({ member, term, cause }, { before, after }) {
    const old = memberIn(before, member);
    const now = memberIn(after, member);
    return {
      member: old?.leads === true && now?.isUp === true && !now.leads,
      term: term === now?.term,
      cause: cause === (term > (old?.term ?? 0) ? 'laterTerm' : now?.voters?.includes(now.ordinal) ? 'noQuorum' : 'removed'),
    };
  },
  campaigned: (change, instant) => ({
    members: everyNew(change, instant, (now) => now.campaigns),
    term: everyNew(change, instant, (now) => now.term === change.term),
  }),
  campaignFailed: (change, instant) => ({
    members: everyNew(change, instant, (now, old) => old?.campaigns === true && now.isUp && !now.campaigns && !now.leads),
    term: everyNew(change, instant, (_, old) => old?.term === change.term),
  }),
  splitVote: ({ term }, { after, past }) => ({
    term:
      !after.members.some((member) => member.term === term && (member.leads || member.campaigns)) &&
      (!past.isSafe || past.winners.every((winner) => winner.term !== term)) &&
      after.members.some((member) => member.leads && member.term > term),
  }),
  dropped(change, instant) {
    const rows = instant.released.rows.filter(({ kind, a }) => kind === ROW_KIND.messageFault && `n${a}` === change.from);
    return {
      from: rows.length > 0,
      members: everyNew(change, instant, ({ ordinal }) => rows.some(({ b }) => b === ordinal)),
      message:
        change.message === '' ||
        instant.run.kernel.journal.some(({ action }) => action.type === 'dropNext' && action.message === change.message),
      others: change.others === 0,
    };
  },
  messageOutcome({ messages, senders, receivers }, { time, run }) {
    const isChecked = unchecked('../messageOutcomes.test.ts compares these with the decisions in the event log.');
    const isNamed = (name: string) => run.kernel.members.some(({ ordinal }) => `n${ordinal}` === name);
    return {
      messages: messages.length > 0 && messages.every(({ settledAt }) => settledAt <= time),
      senders: senders.every(isNamed),
      receivers: receivers.every(isNamed),
      ...{
        fault: isChecked,
        outcome: isChecked,
        kind: isChecked,
        terms: isChecked,
        isSeveral: isChecked,
        isMixed: isChecked,
        isRule: isChecked,
      },
    };
  },
  transfer: ({ to }, { before, after }) => ({
    to: [...before.members, ...after.members].some(({ transferee }) => transferee === memberIn(after, to)?.id),
  }),
  transferFailed: checkFailedTransfer,
  majorityLost: (change, instant) => ({
    ...checkShortage(change, instant),
    isStill: !wasCountable(instant) || instant.replaced.length > 0 || change.isStill !== instant.before.hasMajority,
  }),
  majorityBack: checkMajorityBack,
  membership({ added, learners, removed, needed, voters }, { before, after, past }) {
    const old = past.config ?? before;
    const isDifference = (names: readonly string[], all: readonly number[], without: readonly number[]) =>
      !past.isSafe || deepEqual(names.map(ordinalOf).sort(), all.filter((one) => one > 0 && !without.includes(one)).sort());
    return {
      added: isDifference(added, after.voters, old.voters),
      learners: isDifference(learners, after.learners, old.learners),
      removed: isDifference(removed, [...old.voters, ...old.learners], [...after.voters, ...after.learners]),
      voters: !past.isSafe || voters === after.voters.length,
      needed: !past.isSafe || needed === (voters >> 1) + 1,
    };
  },
  joint: (_, { after }) => ({ type: after.members.some(({ isJoint }) => isJoint) }),
  stopped: each((now, old) => !now.isUp && (old?.isUp === true || old?.incarnation !== now.incarnation)),
  paused: each((now, old) => now.isPaused && !old?.isPaused),
  blocked: each((now) => now.isBlocked),
  shuttingDown: each((now) => now.isUp && now.isShuttingDown),
  threw: each((now, _, { released }) => !now.isUp && released.thrown.some(({ member }) => member === now.ordinal)),
  starting: each((now, old) => now.isUp && (!old?.isUp || old.incarnation !== now.incarnation)),

  exited: (change, instant) => ({
    members: everyNew(change, instant, (now) => !now.isUp),
    cause: everyNew(
      change,
      instant,
      ({ ordinal }) =>
        change.cause ===
        instant.released.rows
          .filter(({ kind, a }) => kind === ROW_KIND.stop && a === ordinal)
          .map(StopRow.reason)
          .find(isFailedStart),
    ),
  }),
  exitedRemoved: each(
    (now, _, { released }) =>
      !now.isUp &&
      released.rows.some((row) => row.kind === ROW_KIND.stop && row.a === now.ordinal && StopRow.reason(row) === 'removed'),
  ),
  missedHeartbeats(change, instant) {
    const leader = memberIn(instant.before, change.leader);
    return {
      leader: leader?.leads === true,
      members: everyNew(change, instant, (now, old) => old?.lead === leader?.id && now.lead !== leader?.id),
    };
  },
  cutOff: (change, instant) => ({
    members: everyNew(change, instant, (now) => now.isUp && !now.isPaused),
    lost: everyNew(change, instant, (now) => isCutOff(now.ordinal, change.lost, instant)),
    wasApart: everyNew(change, instant, (now) => wasCutOff(now.ordinal, instant) !== !change.wasApart),
  }),
  follows(change, instant) {
    const { after, past, run } = instant;
    const leader = memberIn(after, change.leader);
    return {
      leader: leader?.leads === true,
      members: everyNew(change, instant, (now) => now.lead === leader?.id && now.term === leader?.term && !now.isPaused),
      isLearner: !past.isSafe || everyNew(change, instant, (now) => change.isLearner === after.learners.includes(now.ordinal)),
      arrival:
        change.arrival !== 'joined' ||
        !past.isSafe ||
        everyNew(change, instant, (now) => now.ordinal > run.kernel.scenario.members || now.incarnation > 1),
    };
  },
  fallsBehind: each((now, _, instant) => now.isUp && (!instant.past.isSafe || now.applied < highestApplied(instant))),

  caughtUp: (change, instant) => ({
    // A member that shuts down can apply entries and exit at one instant.
    members:
      !instant.past.isSafe ||
      everyNew(
        change,
        instant,
        (now, old) => (old?.isShuttingDown && !now.isUp) || (instant.past.appliedBy[now.ordinal] ?? 0) >= highestApplied(instant),
      ),
    entries:
      !instant.past.isSafe ||
      everyNew(
        change,
        instant,
        (now) =>
          !now.isUp ||
          (change.entries === undefined ? now.first > 1 : change.entries <= (instant.past.latestLag[now.ordinal] ?? 0)),
      ),
    committedIndex:
      change.entries === 0
        ? !instant.past.isSafe || (change.committedIndex ?? Number.POSITIVE_INFINITY) <= highestApplied(instant)
        : change.committedIndex === undefined,
  }),
  storedOn({ call, write, members, count }, instant) {
    const { after, past } = instant;
    const entry = past.entries.get(call)?.at(-1);
    const has = (member: RealMember) =>
      entry !== undefined && (entry.index < member.first || termAt(member, entry.index) === entry.term);
    const up = after.members.filter(({ isUp, isListed, isCurrent }) => isUp && isListed && isCurrent);

    return {
      call: past.outcomes.get(call)?.type === 'ok',
      write: namesWrite(write, call, instant),
      members: !past.isSafe || up.every((one) => has(one) !== members.includes(one.name)),
      count:
        !isCountable(instant) ||
        (count >= up.filter(has).length && count + members.length <= after.voters.length + after.learners.length),
    };
  },
  replaces: checkOverwrite,
  writeDiscarded(change, instant) {
    const isDiscarded = (call: number) =>
      everyNew(change, instant, (now, old) =>
        (instant.past.entries.get(call) ?? []).some(
          ({ index, term }) => old && (old.isPaused || termAt(old, index) === term) && keptTerm(now, index, instant) !== term,
        ),
      );
    return {
      ...checkOverwrite(change, instant),
      call: isDiscarded(change.call),
      write: namesWrite(change.write, change.call, instant),
      later: (change.later ?? []).every(({ call, write }) => isDiscarded(call) && namesWrite(write, call, instant)),
    };
  },
  writeLost(change, instant) {
    const isLost = (call: number) => !instant.past.isSafe || !tookEffect(instant, call);
    return {
      ...checkWriteEntry(change, instant),
      call: () => isLost(change.call),
      later: () => (change.later ?? []).every(({ call, write }) => isLost(call) && namesWrite(write, call, instant)),
      isHeld: change.isHeld === instant.after.members.some((member) => termAt(member, change.index) === change.term),
    };
  },
  tookEffect: (change, instant) => ({
    ...checkWriteEntry(change, instant),
    call:
      (instant.past.outcomes.get(change.call)?.type ?? 'ok') !== 'ok' && (!instant.past.isSafe || tookEffect(instant, change.call)),
  }),
  newCluster: ({ member }, { before, after, released }) => ({
    member:
      after.generation > before.generation &&
      released.actions.some(({ action }) => action.type === 'forceNewCluster' && `n${action.member}` === member),
    lost: unchecked('The oracle does not read the disk of a stopped member.'),
  }),
  committedLoss: (_, { past }) => ({ type: !past.isSafe, loss: unchecked('The oracle keeps only one committed log.') }),
  breach: ({ breach }, instant) => ({ breach: isBreach(breach, instant) }),
  result({ call, ended, isLost, state }, instant) {
    const { released, past } = instant;
    // A read keeps the state in which it first waited, which was checked at that time.
    const isEarlier =
      state?.type === 'readIndex' && past.firstWaits.some((wait) => wait.call === call && deepEqual(wait.state, state));
    return {
      call: call <= ended && past.calls.get(call)?.client === past.calls.get(ended)?.client,
      ended: released.notifications.some((one) => one.type === 'end' && one.call === ended),
      isLost: () => !isLost || !tookEffect(instant, ended),
      state: state === undefined || (past.outcomes.get(ended)?.type !== 'ok' && (isEarlier || isRequestAt(state, ended, instant))),
    };
  },
  waits({ call, command, state }, instant) {
    const { calls, outcomes } = instant.past;
    const first = calls.get(call);
    const open = [...calls.values()].filter((one) => one.client === first?.client && one.call >= call && !outcomes.has(one.call));
    return {
      call: open.length > 0,
      command: command === (first?.text.match(/^(put|get|del|watch) k/)?.[1] ?? command),
      state: state === undefined || open.some((one) => isRequestAt(state, one.call, instant)),
    };
  },
  watching: ({ call, client, member }, { released, past }) => ({
    call: released.notifications.some((one) => one.type === 'message' && one.call === call),
    client: client === past.calls.get(call)?.client,
    member: member === past.endpoints.get(call),
  }),
  watchEvents: ({ clients, count, isLate, resumedCall }, { past, replaced }) => ({
    resumedCall: resumedCall === undefined || deepEqual(clients, [past.calls.get(resumedCall)?.client]),
    clients: clients.every(
      (client) =>
        !past.pausedClients.has(client) || replaced.some((old) => old.type === 'watchEvents' && old.clients.includes(client)),
    ),
    count: count > 0 && clients.every((client) => (past.counted.get(client) ?? 0) <= (past.received.get(client) ?? 0)),
    isLate: !isLate || clients.every((client) => past.delayedClients.has(client)),
  }),
  watchMissed(change, instant) {
    const { past, after } = instant;
    const newest = Math.max(...after.members.map(({ revision }) => revision));
    const isNewestDown = after.members.every(({ applied }) => applied < highestApplied(instant));
    const lacksEvents = watchesOf(instant, change.client).some(({ call }) => (past.watchedUpTo.get(call) ?? 0) < newest);
    return {
      ...checkWatch(change, instant),
      type: lacksEvents || isNewestDown || !past.isSafe || past.pausedClients.has(change.client),
      cause: isWatchObstacle(change, instant),
    };
  },
  watchSkipped: ({ writeCall, client }, instant) => ({
    writeCall: ['put', 'deleteRange', 'txn'].includes(instant.past.calls.get(writeCall)?.request.type ?? ''),
    client: watchesOf(instant, client).length > 0,
    reason: unchecked('tests/ui/regions/headline/silentWatches.test.ts has each reason.'),
  }),
  watchBroken: ({ client, member }, instant) => ({
    client: watchesOf(instant, client).length > 0,
    member: watchesOf(instant, client).some(({ endpoints }) => endpoints.includes(ordinalOf(member))),
  }),
  watchResumed: (change, instant) => ({
    ...checkWatch(change, instant),
    revision: watchesOf(instant, change.client).some(
      ({ call }) => change.revision === instant.run.kernel.clients.get(change.client)?.client.calls.get(call)?.nextRevision,
    ),
  }),
  lock: ({ contender, index, isPaused }, instant) => ({
    contender: instant.past.lockOwners.get(contender.key) === contender.client,
    index: instant.after.members.some(
      ({ name, applied }) => applied >= index && (memberIn(instant.before, name)?.applied ?? 0) < index,
    ),
    isPaused: isPaused === instant.past.pausedClients.has(contender.client),
    isNext: unchecked('It only decides whether there is a row, and the row is compared with the real queue.'),
  }),
  leasesRestarted({ leader, count, seconds }, { before, after, time }) {
    const now = memberIn(after, leader);
    const clock = now ? monotonicTime(now.clock, time) : 0;
    // It may apply grants and revocations at the same instant.
    const old = memberIn(before, leader)?.leases ?? [];
    const kept = [...(now?.deadlines ?? [])].filter(([id]) => old.includes(id));

    return {
      leader: now?.leads === true,
      count: `${old}` === `${now?.leases}` ? count === kept.length : count >= kept.length,
      seconds: seconds === undefined || kept.every(([, at]) => Math.abs(at - clock - seconds * SECOND) < 2),
    };
  },
  leaseExpired({ lease, index, count, changes: { put, deleted }, fastClock }, { after, past, frame }) {
    // The row stands for every expiry since the previous such row.
    const previous = frame.changeList.flatMap((one) => (one.type === 'leaseExpired' && one.index < index ? one.index : [])).at(-1);
    const expired = past.expiries.filter(
      (one) => one.index <= index && one.index > (previous ?? 0) && one.at >= (frame.changeList[0]?.at ?? 0),
    );
    const keys = expired.flatMap((one) => one.keys);
    return {
      lease: after.members.some(({ applied, leases }) => applied >= index && !leases.includes(lease)),
      index: !past.isSafe || expired.some((one) => one.index === index && one.lease === lease),
      count: !past.isSafe || count === expired.length,
      changes:
        put.names.length === 0 &&
        (!past.isSafe || (deleted.names.length + deleted.more === keys.length && deleted.names.every((key) => keys.includes(key)))),
      fastClock:
        fastClock === undefined
          ? after.members.some(({ leads, clock }) => leads && clock.rate <= 1) || after.leader === undefined
          : (memberIn(after, fastClock)?.clock.rate ?? 0) > 1,
    };
  },
  alarm: ({ alarm }, { after }) => ({
    alarm: after.running.some(({ alarms }) => (alarm === undefined ? alarms.length === 0 : alarms.includes(alarm))),
  }),
  autoCompacted: ({ revision }, { after }) => ({ revision: after.members.some(({ compacted }) => compacted >= revision) }),
};

type OfMembers = { readonly type: string; readonly members: readonly string[] };
type MemberTest = (now: RealMember, old: RealMember | undefined, instant: Instant) => boolean;

/** Tests each member that the change names, except those that it has taken over from an earlier one. */
function everyNew(change: OfMembers, instant: Instant, test: MemberTest): boolean {
  return change.members.every((name) => {
    const now = memberIn(instant.after, name);
    const isEarlier = instant.replaced.some((old) => old.type === change.type && 'members' in old && old.members.includes(name));
    return isEarlier || (now !== undefined && test(now, memberIn(instant.before, name), instant));
  });
}

function each(test: MemberTest) {
  return (change: OfMembers, instant: Instant) => ({ members: everyNew(change, instant, test) });
}

function checkAction({ action, sources, call, client, isLeader, memberRequest, network }: ActionChange, instant: Instant) {
  const { released, before } = instant;
  const [source] = sources;
  const links = sources.flatMap((one) => ('links' in one ? one.links : []));
  const named = sources.flatMap((one) => ('member' in one ? one.member : []));
  const isLink = ([from, to]: readonly number[]) => links.some(([a, b]) => a === from && b === to);
  const request = source?.type === 'call' ? source : undefined;
  return {
    sources: source !== undefined && sources.every((one) => released.actions.some((entry) => deepEqual(entry.action, one))),
    action:
      (named.length === 0 || deepEqual([...new Set(named)].sort(), action.members)) &&
      (action.variant !== 'oneWay' || isLink(action.members)) &&
      (typeof action.links !== 'object' || action.links.every(isLink)),
    network: network === undefined || isNetworkEffect(network, instant),
    call: call === request?.call,
    client: client === request?.client,
    memberRequest: memberRequest === undefined || memberRequest.type.replace('learner', 'member') === request?.request.type,
    isLeader: !isLeader || memberIn(before, `n${action.members}`)?.leads === true,
    isActive: unchecked('It only chooses between two wordings of the same fault.'),
  };
}

function wasRefused(refused: VoteRejection, { past }: Instant): boolean {
  const matches = (row: (typeof past.refusals)[number]) => {
    const is = (code: keyof typeof REFUSAL_CODE) => RefusalRow.code(row) === REFUSAL_CODE[code];
    if ('index' in refused)
      return (
        is('newerLog') &&
        deepEqual(
          [row.term, row.index, RefusalRow.candidateTerm(row), RefusalRow.candidateIndex(row)],
          [refused.term, refused.index, refused.candidateTerm, refused.candidateIndex],
        )
      );
    if ('vote' in refused) return is('voted') && row.term === refused.term && RefusalRow.vote(row) === ordinalOf(refused.vote);
    if ('asked' in refused) return is('laterTerm') && row.term === refused.term;
    return is('hearsLeader') && RefusalRow.leader(row) === ordinalOf('leader' in refused ? refused.leader : refused.voter);
  };
  return ('voters' in refused ? refused.voters : [refused.voter]).every((voter) => {
    const row = past.refusals.findLast(({ a, b }) => a === ordinalOf(voter) && b === ordinalOf(refused.candidate));
    return row !== undefined && matches(row);
  });
}

function checkOverwrite(change: OfMembers & { readonly index: number; readonly term: number }, instant: Instant) {
  // A member that resumes can append an entry and lose it at one instant. With a switch, an entry may be overwritten by itself.
  const isFirstLost: MemberTest = (now, old) =>
    old !== undefined &&
    (old.isPaused ||
      !instant.past.isSafe ||
      change.index === old.first + old.terms.findIndex((term, i) => keptTerm(now, old.first + i, instant) !== term));
  return {
    members: everyNew(change, instant, (now) => now.isUp),
    index: everyNew(change, instant, isFirstLost),
    term: everyNew(change, instant, (now) => now.term === change.term),
  };
}

/** An entry that is in the member's snapshot counts as kept. */
function keptTerm(member: RealMember, index: number, { past }: Instant): number | undefined {
  return index < member.first ? past.applied[index] : termAt(member, index);
}

function checkWriteEntry({ call, write, term, index }: Extract<Change, { type: 'writeLost' | 'tookEffect' }>, instant: Instant) {
  const entry = instant.past.entries.get(call)?.findLast((one) => one.index === index);
  return { write: namesWrite(write, call, instant), index: entry !== undefined, term: entry?.term === term };
}

function checkWatch({ client, member }: { readonly client: number; readonly member: string }, instant: Instant) {
  const watches = watchesOf(instant, client);
  return { client: watches.length > 0, member: watches.some(({ call }) => instant.past.endpoints.get(call) === ordinalOf(member)) };
}
