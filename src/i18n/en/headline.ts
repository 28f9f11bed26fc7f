/**
 * The sentences of the headline's large line and of the list of changes. They are read aloud, and use the terms of Raft that the
 * introduction teaches.
 */

import { durationText, unreachable } from '../../base/index.ts';
import type { ClusterActivity, LeaderStatus, NamedWrites } from '../../view/explainHeadline.ts';
import type { ClientName } from './clientName.ts';
import { noMajority } from './diagnoses.ts';
import { describeBreach, refused, seconds, why } from './headlineReasons.ts';
import { capitalized, list, listWithVerb, NUMBERS, plural, uncapitalized } from './lists.ts';
import { namedWrites } from './namedWrites.ts';
import { FAILED_STARTS } from './recovery.ts';
import { describeChanges } from './results.ts';

/** Results, faults and the network have their own messages. */
export type HeadlineActivity = Exclude<ClusterActivity, { type: 'result' | 'lock' | 'fault' | 'network' }>;

export interface ActivityStyle {
  /** The sentence names this client as the one whose request it is about. */
  readonly owner?: number | undefined;
  readonly isSimple: boolean;
  /** The list of changes words the start of a condition as an event, so that the row stays true. */
  readonly isPast?: boolean;
  /** Now uses a client's condition as a phrase `within` its line. */
  readonly place?: 'start' | 'within';
}

export const headline = {
  leaderStatus,
  activity,
  why,
  refused,
  /** Makes a sentence of a toast's text. */
  sentence: (text: string) => `${text}.`,
  took: (time: number) => `It took ${seconds(time)}.`,
  /** Introduces what a client cannot know. */
  weSee: (fact: string) => `We can see: ${fact}`,
};

/** A sentence does not begin with a digit. */
function counted(count: number): string {
  return NUMBERS[count]?.replace(/^./, (first) => first.toUpperCase()) ?? `In all, ${count}`;
}

/** A put is named by its key and value, and any other write by its command, in quotes. */
function nameWrite(write: string): string {
  return write.startsWith('“') ? write : `write ${write}`;
}

function severalWrites(writes: NamedWrites, fate: string, isRow: boolean): string {
  const { named, count, more } = namedWrites(writes, isRow);
  return `${counted(count)} ${fate}: ${list(more > 0 ? [...named, `${more} more`] : named)}.`;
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

function activity(news: HeadlineActivity, client: ClientName, style: ActivityStyle): string {
  const { owner, isSimple, isPast = false, place = 'start' } = style;
  const whose = owner === undefined ? { start: 'The', within: 'the' }[place] : `${client(owner, place)}’s`;
  const command = (name: string) =>
    ['put', 'get', 'del', 'txn'].includes(name) ? `${whose} ${name}` : `${owner ? `${whose} ` : ''}“${name}”`;
  const members = 'members' in news ? news.members : [];
  const are = isPast ? listWithVerb(members, 'was', 'were') : listWithVerb(members, 'is', 'are');
  const tense = (condition: string, event: string) => (isPast ? event : condition);
  switch (news.type) {
    case 'command':
      if (news.isLost) return `${command(news.command)} is lost, and will time out.`;
      return `${command(news.command)} ${{ yes: 'is in progress', no: 'cannot be committed for now', uncertain: 'is waiting' }[news.completes]}.`;
    case 'waits':
      return `${command(news.command)} had to wait.`;
    case 'breach':
      return `Safety was violated at this point: ${uncapitalized(describeBreach(news.breach)[0])}`;
    case 'lostWrite': {
      const { key, value, count } = news.write;
      const write = value === undefined ? `the deletion of ${key}` : `${key} = ${value}`;
      return count === 1 ? `A committed write was lost: ${write}.` : `${count} committed writes were lost, the last ${write}.`;
    }
    case 'dropped': {
      const others = news.others === 0 ? '' : `, and ${plural(news.others, 'other message')}`;
      return `Dropped: ${(!isSimple && news.message) || 'a message'} from ${news.from} to ${list(news.members)}${others}.`;
    }
    case 'campaigns':
      return `${listWithVerb(news.candidates, 'asks', 'ask')} to be elected.`;
    case 'splitVote':
      return tense(`The votes are split: no one wins term ${news.term}.`, `The votes of term ${news.term} were split: no one won.`);
    case 'notElected':
      return `${news.candidate} was not elected${news.cause ? `: ${CAMPAIGN_FAILURES[news.cause]}` : ''}.`;
    case 'campaignFailed':
      return `${list(news.members)} did not win the election for term ${news.term}.`;
    case 'campaigned':
      return `${list(news.members)} started an election, for term ${news.term}.`;
    case 'elected':
      if (news.from !== undefined) return `${news.from} handed over to ${news.leader}, so no timer had to run out.`;
      return `${news.leader} ${tense('is the new leader,', 'was elected')} in term ${news.term}.`;
    case 'steppedDown': {
      const cause = {
        laterTerm: 'it saw a later term',
        noQuorum: 'it heard from no majority',
        removed: 'it was removed',
      };
      return `${news.member} ${isSimple ? 'stopped leading' : 'stepped down'}: ${cause[news.cause]}.`;
    }
    case 'majorityLost':
      return noMajority(news, isPast, isSimple, news.isStill);
    case 'oldLog':
      return `${list(news.members)} lost the election: ${news.members.length === 1 ? 'its log was' : 'their logs were'} too old.`;
    case 'majorityBack':
      if (news.only) return `${tense(listWithVerb(news.only, 'reaches', 'reach'), `${list(news.only)} reached`)} a majority again.`;
      return tense('There is a majority again.', 'The majority came back.');
    case 'membership': {
      const { unplaced = 0 } = news;
      const nameless = Math.abs(unplaced) === 1 ? 'a member without a machine' : `${Math.abs(unplaced)} members without a machine`;
      const parts = [
        news.added.length > 0 && listWithVerb(news.added, 'became a voting member', 'became voting members'),
        news.learners.length > 0 && listWithVerb(news.learners, 'became a learner', 'became learners'),
        news.removed.length > 0 && listWithVerb(news.removed, 'was removed', 'were removed'),
        unplaced !== 0 && `${nameless} ${Math.abs(unplaced) === 1 ? 'was' : 'were'} ${unplaced > 0 ? 'added' : 'removed'}`,
      ];
      return `${capitalized(parts.filter(Boolean).join(', and '))}, which made the majority ${news.needed} of ${news.voters}.`;
    }
    case 'follows': {
      if (news.arrival === 'otherLeader') return `${list(members)} began to follow ${news.leader}.`;
      const arrival = news.arrival === 'joined' ? `${list(members)} joined` : tense(`${are} back`, `${list(members)} came back`);
      return `${arrival}, as ${members.length === 1 ? 'a follower' : 'followers'} of ${news.leader}${news.isLearner ? ' without a vote' : ''}.`;
    }
    case 'caughtUp':
      if (news.entries === 0) return `${list(news.members)} learned that entry ${news.committedIndex} is committed.`;
      if (news.entries !== undefined) return `${list(news.members)} caught up: ${plural(news.entries, 'entry', 'entries')}.`;
      return `${list(news.members)} caught up, by ${isSimple ? 'a copy of the whole store' : 'a snapshot'}.`;
    case 'starting':
      return tense(
        `${listWithVerb(members, 'is running, and knows', 'are running, and know')} no leader yet.`,
        `${list(members)} started.`,
      );
    case 'storedOn':
      return `${whose} ${nameWrite(news.write)} was stored on ${news.count} of ${news.count + members.length + (news.unplaced ?? 0)}, without ${list(members)}.`;
    case 'writeLost':
      if (news.later)
        return severalWrites(news, news.isHeld ? 'writes can never be committed' : 'uncommitted writes were lost', isPast);
      return news.isHeld
        ? `${whose} ${nameWrite(news.write)} can never be committed.`
        : `${whose} uncommitted ${nameWrite(news.write)} was lost.`;
    case 'tookEffect':
      return `${whose} ${nameWrite(news.write)} was committed after all.`;
    case 'watchEvents': {
      const [first = 0, second] = news.clients;
      const subject = second === undefined ? `${client(first, 'start')}’s watch` : `${counted(news.clients.length)} watches`;
      if (news.isLate) return `${subject} got ${plural(news.count, 'late event')}.`;
      return `${subject} got ${news.count === 1 ? 'the change' : `${news.count} events`}.`;
    }
    case 'watchReplayed': {
      const share = news.older < news.count ? `, ${news.older} of them` : '';
      return `${client(news.clients[0] ?? 0, 'start')}’s watch got ${plural(news.count, 'event')}${share} from before it began.`;
    }
    case 'watchMissed':
      return `${client(news.client, 'start')}’s watch fell behind.`;
    case 'watchBehind':
      return `${client(news.client, place)}’s watch is ${plural(news.count, 'event')} behind.`;
    case 'watchBroken':
      return `${client(news.client, 'start')}’s watch noticed that its connection to ${news.member} had broken.`;
    case 'watchResumed':
      return `${client(news.client, 'start')}’s watch resumed at ${news.member}, from revision ${news.revision}.`;
    case 'watchCanceled':
      return `${client(news.client, 'start')}’s watch was cancelled: ${news.member} had no leader.`;
    case 'leasesRestarted': {
      const left = news.seconds === undefined ? '' : `, from ${durationText(news.seconds * 1_000_000)}`;
      return `${news.count === 1 ? 'The lease' : `${counted(news.count)} leases`} started again${left}.`;
    }
    case 'newCluster':
      return `${news.member} forced a new cluster, which ${news.lost === 0 ? 'kept every committed entry' : `lost ${plural(news.lost, 'committed entry', 'committed entries')}`}.`;
    case 'exited':
      return news.cause && news.members.length === 1
        ? FAILED_STARTS[news.cause]({ name: list(news.members) })
        : `${list(news.members)} exited with an error.`;
    case 'exitedRemoved':
      return `${list(members)} learned that ${members.length === 1 ? 'it' : 'they'} had been removed, and exited.`;
    case 'missedHeartbeats':
      return `${list(members)} got no heartbeat from ${news.leader} in time, and asked to be elected.`;
    case 'leaseExpired':
      return `${news.count === 1 ? 'A lease' : `${counted(news.count)} leases`} expired${news.fastClock ? ` by ${news.fastClock}’s fast clock` : ''}, which ${describeChanges(news.changes)}.`;
    case 'autoCompacted':
      return `Automatic compaction discarded the revisions before ${news.revision}.`;
    case 'replaces':
      return `The leader overwrote entries of ${list(members)}.`;
    case 'writeDiscarded':
      if (news.later) return severalWrites(news, `uncommitted writes were discarded on ${list(members)}`, isPast);
      return `${whose} uncommitted ${nameWrite(news.write)} was discarded on ${list(members)}.`;
    case 'conflicts':
      return `Entries of ${list(members)} conflict with the leader’s.`;
    case 'fallsBehind':
      return tense(`${are} behind.`, `${list(members)} fell behind.`);
    case 'transfer':
      return `The leader began to hand over to ${news.to}.`;
    case 'transferFailed':
      if (news.isTimedOut) return `${news.from} gave up handing over to ${news.to}.`;
      return `${news.from}’s handover to ${news.to} did not complete.`;
    case 'alarm':
      if (news.alarm === undefined) return 'The alarm was cleared.';
      if (isPast) return `The ${news.alarm.toUpperCase()} alarm was raised.`;
      return news.alarm === 'nospace' ? 'NOSPACE alarm: puts are rejected.' : 'CORRUPT alarm: writes are rejected.';
    case 'joint':
      return tense('The members are changing, so two majorities decide.', 'A change of members began that needs two majorities.');
    case 'stopped':
      return tense(`${are} down.`, `${list(members)} went down.`);
    case 'paused':
      return `${are} paused.`;
    case 'blocked':
      return `${are} blocked by ${members.length === 1 ? 'its disk' : 'their disks'}.`;
    case 'disk':
      return `${news.member}’s disk is ${news.isStalled ? 'stalled' : 'slow'}${news.delaysWrites ? ', so every write now waits for a slow disk' : ''}.`;
    case 'shuttingDown':
      return tense(`${are} shutting down.`, `${list(members)} began to shut down.`);
    case 'threw':
      return `${list(news.members)} threw an error.`;
    case 'cutOff':
      return `${list(news.members)} ${tense('cannot', news.wasApart ? 'could not' : 'could no longer')} ${LOST_CONTACTS[news.lost]}.`;
    default:
      return unreachable(news);
  }
}
