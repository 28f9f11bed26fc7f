/**
 * The sentences of the headline's large line and of the list of changes. They are read aloud, and use the terms of Raft that the
 * introduction teaches.
 */

import { durationText, unreachable } from '../../base/index.ts';
import type { LeaderStatus, SkipReason } from '../../view/explainHeadline.ts';
import type { ActivitySentences, ActivityWording, WriteList } from './activitySentences.ts';
import { noMajority } from './diagnoses.ts';
import { describeBreach, refused, seconds, why } from './headlineReasons.ts';
import { capitalized, list, listWithVerb, NUMBERS, plural, uncapitalized } from './lists.ts';
import { FAILED_STARTS } from './recovery.ts';
import { describeChanges } from './results.ts';

/** A sentence does not begin with a digit. */
function counted(count: number): string {
  return NUMBERS[count]?.replace(/^./, (first) => first.toUpperCase()) ?? `In all, ${count}`;
}

function whose({ owner, client, place }: ActivityWording): string {
  return owner === undefined ? { start: 'The', within: 'the' }[place] : `${client(owner, place)}’s`;
}

function nameCommand(name: string, wording: ActivityWording): string {
  if (['put', 'get', 'del', 'txn'].includes(name)) return `${whose(wording)} ${name}`;
  return wording.owner ? `${whose(wording)} “${name}”` : `“${name}”`;
}

function are(members: readonly string[]): string {
  return listWithVerb(members, 'is', 'are');
}

/** A put is named by its key and value, and any other write by its command, in quotes. */
function nameWrite(write: string): string {
  return write.startsWith('“') ? write : `write ${write}`;
}

function severalWrites({ named, count, more }: WriteList, fate: string): string {
  return `${counted(count)} ${fate}: ${list(more > 0 ? [...named, `${more} more`] : named)}.`;
}

function skipReason(reason: SkipReason): string {
  switch (reason.is) {
    case 'otherKey':
      return `${reason.key} is not the watched key ${reason.name}`;
    case 'otherPrefix':
      return `${reason.key} does not begin with ${reason.name}`;
    case 'excludedEnd':
      return `its range ends before ${reason.name}`;
    case 'filtered':
      return `it filters out ${reason.event} events`;
    case 'early':
      return `it starts only at revision ${reason.start}, not ${reason.revision}`;
    case 'unchanged':
      return 'no watched key changed';
  }
}

function leaderStatus(status: LeaderStatus): string {
  switch (status.type) {
    case 'leads':
      return `${status.leader} leads term ${status.term}.`;
    case 'twoLeaders': {
      const [many, none] = status.leaders === 2 ? ['Two', 'neither'] : ['Several', 'none'];
      if (status.canCommit === undefined) return `${many} leaders; ${status.current} has the newest term.`;
      return `${many} leaders, but ${status.canCommit ? `only ${status.current}` : none} can commit.`;
    }
    case 'splitBrain':
      return 'Split brain: two clusters with the same id.';
    case 'breach':
      return describeBreach(status.breach)[0];
    case 'cutOffLeader':
      return `Leader ${status.leader} has lost its majority${status.claims.length > 0 ? ', and cannot commit' : ''}.`;
    case 'blockedLeader':
      return `Leader ${status.leader} is blocked by its disk.`;
    case 'noLeaderYet':
      return 'No leader yet.';
    case 'noLeader':
      return status.stopped === undefined
        ? 'No leader: the members must elect one.'
        : `Leader ${status.stopped} is ${status.isPaused ? 'paused' : 'down'}: the others must elect a new one.`;
    case 'noElection': {
      const cause = { oldLogs: ': the logs are too old', slow: ': messages are too slow', tooFew: '', unpromoted: '' };
      return `No one can win an election${cause[status.obstacle?.type ?? 'tooFew']}.`;
    }
    default:
      return unreachable(status);
  }
}

const CAMPAIGN_FAILURES = {
  newerLog: 'its log was too old',
  comparedLogs: 'its log was rejected',
  voted: 'votes had gone to another member',
  hasVote: 'votes had gone to another member',
  laterTerm: 'its term was too old',
  leaderContact: 'it heard from the leader, and gave up',
  leads: 'the leader ignored it',
  hearsLeader: 'others had not given up on their leader',
  noQuorum: 'it reached no majority',
};

const LOST_CONTACTS = {
  to: 'reach the leader',
  from: 'hear the leader',
  majority: 'reach a majority',
  replies: 'get replies from a majority',
};

const STEP_DOWN_CAUSES = { laterTerm: 'it saw a later term', noQuorum: 'it heard from no majority', removed: 'it was removed' };
const COMMAND_STATES = { yes: 'is in progress', no: 'cannot be committed for now', uncertain: 'is waiting' };

const activities: ActivitySentences = {
  command: ({ command, completes }, wording) => `${nameCommand(command, wording)} ${COMMAND_STATES[completes]}.`,
  commandLost: ({ command }, wording) => `${nameCommand(command, wording)} is lost, and will time out.`,
  waits: ({ command }, wording) => `${nameCommand(command, wording)} had to wait.`,
  breach: ({ breach }) => `Safety was violated at this point: ${uncapitalized(describeBreach(breach)[0])}`,
  lostWrite: ({ write: { key, value, count } }) => {
    const write = value === undefined ? `the deletion of ${key}` : `${key} = ${value}`;
    return count === 1 ? `A committed write was lost: ${write}.` : `${count} committed writes were lost, the last ${write}.`;
  },
  dropped: ({ message, from, members, others }) =>
    `Dropped: ${message || 'a message'} from ${from} to ${list(members)}${others === 0 ? '' : `, and ${plural(others, 'other message')}`}.`,
  campaigns: ({ candidates }) => `${listWithVerb(candidates, 'asks', 'ask')} to be elected.`,
  splitVote: ({ term }, { tense }) =>
    tense(`The votes are split: no one wins term ${term}.`, `The votes of term ${term} were split: no one won.`),
  notElected: ({ candidate, cause }) => `${candidate} was not elected${cause ? `: ${CAMPAIGN_FAILURES[cause]}` : ''}.`,
  campaignFailed: ({ members, term }) => `${list(members)} did not win the election for term ${term}.`,
  campaigned: ({ members, term }) => `${list(members)} started an election, for term ${term}.`,
  elected: ({ leader, term }, { tense }) => `${leader} ${tense('is the new leader,', 'was elected')} in term ${term}.`,
  handedOver: ({ from, leader }) => `${from} handed over to ${leader}, so no timer had to run out.`,
  steppedDown: ({ member, cause }, { isSimple }) =>
    `${member} ${isSimple ? 'stopped leading' : 'stepped down'}: ${STEP_DOWN_CAUSES[cause]}.`,
  majorityLost: (shortage, { isPast, isSimple }) => noMajority(shortage, isPast, isSimple, shortage.isStill),
  oldLog: ({ members }) =>
    `${list(members)} lost the election: ${members.length === 1 ? 'its log was' : 'their logs were'} too old.`,
  majorityBack: ({ only }, { tense }) =>
    only
      ? `${tense(listWithVerb(only, 'reaches', 'reach'), `${list(only)} reached`)} a majority again.`
      : tense('There is a majority again.', 'The majority came back.'),
  membership: ({ added, learners, removed, unplaced = 0, needed, voters }) => {
    const nameless =
      Math.abs(unplaced) === 1 ? 'a member without a machine was' : `${Math.abs(unplaced)} members without a machine were`;
    const parts = [
      added.length > 0 && listWithVerb(added, 'became a voting member', 'became voting members'),
      learners.length > 0 && listWithVerb(learners, 'became a learner', 'became learners'),
      removed.length > 0 && listWithVerb(removed, 'was removed', 'were removed'),
      unplaced !== 0 && `${nameless} ${unplaced > 0 ? 'added' : 'removed'}`,
    ];
    return `${capitalized(parts.filter(Boolean).join(', and '))}, which made the majority ${needed} of ${voters}.`;
  },
  follows: ({ members, leader, arrival, isLearner }, { tense }) => {
    const arrived = arrival === 'joined' ? `${list(members)} joined` : tense(`${are(members)} back`, `${list(members)} came back`);
    return `${arrived}, as ${members.length === 1 ? 'a follower' : 'followers'} of ${leader}${isLearner ? ' without a vote' : ''}.`;
  },
  followsOtherLeader: ({ members, leader }) => `${list(members)} began to follow ${leader}.`,
  caughtUp: ({ members, entries }) => `${list(members)} caught up: ${plural(entries, 'entry', 'entries')}.`,
  caughtUpBySnapshot: ({ members }, { isSimple }) =>
    `${list(members)} caught up, by ${isSimple ? 'a copy of the whole store' : 'a snapshot'}.`,
  learnedCommit: ({ members, committedIndex }) => `${list(members)} learned that entry ${committedIndex} is committed.`,
  starting: ({ members }, { tense }) =>
    tense(`${listWithVerb(members, 'is running, and knows', 'are running, and know')} no leader yet.`, `${list(members)} started.`),
  storedOn: ({ write, count, members, unplaced = 0 }, wording) =>
    `${whose(wording)} ${nameWrite(write)} was stored on ${count} of ${count + members.length + unplaced}, without ${list(members)}.`,
  writeLost: ({ write, isHeld }, wording) =>
    `${whose(wording)} ${isHeld ? `${nameWrite(write)} can never be committed` : `uncommitted ${nameWrite(write)} was lost`}.`,
  writesLost: (writes) => severalWrites(writes, writes.isHeld ? 'writes can never be committed' : 'uncommitted writes were lost'),
  tookEffect: ({ write }, wording) => `${whose(wording)} ${nameWrite(write)} was committed after all.`,
  watchEvents: ({ clients, count, isLate }, { client }) => {
    const subject = clients.length > 1 ? `${counted(clients.length)} watches` : `${client(clients[0] ?? 0, 'start')}’s watch`;
    if (isLate) return `${subject} got ${plural(count, 'late event')}.`;
    return `${subject} got ${count === 1 ? 'the change' : `${count} events`}.`;
  },
  watchReplayed: ({ clients, count, older }, { client }) =>
    `${client(clients[0] ?? 0, 'start')}’s watch got ${plural(count, 'event')}${older < count ? `, ${older} of them` : ''} from before it began.`,
  watchMissed: (watch, { client }) => `${client(watch.client, 'start')}’s watch fell behind.`,
  watchSkipped: (watch, { client }) => `${client(watch.client, 'start')}’s watch got no event: ${skipReason(watch.reason)}.`,
  watchBehind: (watch, { client, place }) => `${client(watch.client, place)}’s watch is ${plural(watch.count, 'event')} behind.`,
  watchBroken: (watch, { client }) =>
    `${client(watch.client, 'start')}’s watch noticed that its connection to ${watch.member} had broken.`,
  watchResumed: (watch, { client }) =>
    `${client(watch.client, 'start')}’s watch resumed at ${watch.member}, from revision ${watch.revision}.`,
  watchCanceled: (watch, { client }) => `${client(watch.client, 'start')}’s watch was cancelled: ${watch.member} had no leader.`,
  leasesRestarted: ({ count, seconds }) => {
    const left = seconds === undefined ? '' : `, from ${durationText(seconds * 1_000_000)}`;
    return `${count === 1 ? 'The lease' : `${counted(count)} leases`} started again${left}.`;
  },
  newCluster: ({ member, lost }) =>
    `${member} forced a new cluster, which ${lost === 0 ? 'kept every committed entry' : `lost ${plural(lost, 'committed entry', 'committed entries')}`}.`,
  exited: ({ members }) => `${list(members)} exited with an error.`,
  failedStart: ({ members, cause }) => FAILED_STARTS[cause]({ name: list(members) }),
  exitedRemoved: ({ members }) =>
    `${list(members)} learned that ${members.length === 1 ? 'it' : 'they'} had been removed, and exited.`,
  missedHeartbeats: ({ members, leader }) => `${list(members)} got no heartbeat from ${leader} in time, and asked to be elected.`,
  leaseExpired: ({ count, fastClock, changes }) =>
    `${count === 1 ? 'A lease' : `${counted(count)} leases`} expired${fastClock ? ` by ${fastClock}’s fast clock` : ''}, which ${describeChanges(changes)}.`,
  autoCompacted: ({ revision }) => `Automatic compaction discarded the revisions before ${revision}.`,
  replaces: ({ members }) => `${list(members)} discarded the end of ${members.length > 1 ? 'their logs' : 'its log'}.`,
  writeDiscarded: ({ write, members }, wording) =>
    `${whose(wording)} uncommitted ${nameWrite(write)} was discarded on ${list(members)}.`,
  writesDiscarded: (writes) => severalWrites(writes, `uncommitted writes were discarded on ${list(writes.members)}`),
  conflicts: ({ members }) => `Entries of ${list(members)} conflict with the leader’s.`,
  fallsBehind: ({ members }, { tense }) => tense(`${are(members)} behind.`, `${list(members)} fell behind.`),
  transfer: ({ to }) => `The leader began to hand over to ${to}.`,
  transferFailed: ({ from, to, isTimedOut }) =>
    isTimedOut ? `${from} gave up handing over to ${to}.` : `${from}’s handover to ${to} did not complete.`,
  alarm: ({ alarm }) => (alarm === 'nospace' ? 'NOSPACE alarm: puts are rejected.' : 'CORRUPT alarm: writes are rejected.'),
  alarmRaised: ({ alarm }) => `The ${alarm} alarm was raised.`,
  alarmCleared: () => 'The alarm was cleared.',
  joint: (_, { tense }) =>
    tense('The members are changing, so two majorities decide.', 'A change of members began that needs two majorities.'),
  stopped: ({ members }, { tense }) => tense(`${are(members)} down.`, `${list(members)} went down.`),
  paused: ({ members }, { tense }) => `${tense(are(members), listWithVerb(members, 'was', 'were'))} paused.`,
  blocked: ({ members }, { tense }) =>
    `${tense(are(members), listWithVerb(members, 'was', 'were'))} blocked by ${members.length === 1 ? 'its disk' : 'their disks'}.`,
  disk: ({ member, isStalled, delaysWrites }) =>
    `${member}’s disk is ${isStalled ? 'stalled' : 'slow'}${delaysWrites ? ', so every write now waits for a slow disk' : ''}.`,
  shuttingDown: ({ members }, { tense }) => tense(`${are(members)} shutting down.`, `${list(members)} began to shut down.`),
  threw: ({ members }) => `${list(members)} threw an error.`,
  cutOff: ({ members, lost, wasApart }, { tense }) =>
    `${list(members)} ${tense('cannot', wasApart ? 'could not' : 'could no longer')} ${LOST_CONTACTS[lost]}.`,
};

export const headline = {
  leaderStatus,
  activities,
  why,
  refused,
  /** Makes a sentence of a toast's text. */
  sentence: (text: string) => `${text}.`,
  took: (time: number) => `It took ${seconds(time)}.`,
  /** Introduces what a client cannot know. */
  weSee: (fact: string) => `We can see: ${fact}`,
};
