/** The sentences of the headline's large line and of the list of changes. They are read aloud, and use the terms of Raft that the introduction teaches. */

import { durationText, unreachable } from '../../base/index.ts';
import type { ClusterActivity, LeaderStatus, ServiceStatus } from '../../view/explainHeadline.ts';
import type { ClientName } from './clientName.ts';
import { noMajority } from './diagnoses.ts';
import { describeBreach, refused, seconds, why } from './headlineReasons.ts';
import { list, listWithVerb, plural } from './lists.ts';
import { describeLoss, FAILED_STARTS } from './recovery.ts';
import { describeChanges, describeCompaction } from './results.ts';

/** Results and faults have their own messages. */
export type HeadlineActivity = Exclude<ClusterActivity, { type: 'result' | 'lock' | 'fault' | 'waits' | 'breach' }>;

export interface ActivityContext {
  /** Undefined in the list of changes. */
  readonly status: LeaderStatus | undefined;
  readonly client: ClientName;
  readonly isSimple: boolean;
}

export const headline = {
  leaderStatus,
  activity,
  service,
  why,
  refused,
  /** Makes a sentence of a toast's text. */
  sentence: (text: string) => `${text}.`,
  stillLeads: (leader: string, term: number) => `${leader} still leads term ${term}.`,
  took: (time: number) => `It took ${seconds(time)}.`,
  /** Introduces what a client cannot know. */
  weSee: (fact: string) => `We can see: ${fact}`,
};

const NUMBERS = ['', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight'];

/** For the start of a sentence, where digits would join the number that ends the one before. */
function counted(count: number): string {
  return NUMBERS[count]?.replace(/^./, (first) => first.toUpperCase()) ?? `In all, ${count}`;
}

/** A put is named by its key and value, and any other write by its command, in quotes. */
function nameWrite(write: string): string {
  return write.startsWith('“') ? write : `write ${write}`;
}

function service({ works, others }: ServiceStatus): string {
  if (!works) return 'Nothing can be committed.';
  return others === undefined ? 'The cluster works.' : `The other ${NUMBERS[others]} work.`;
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
    case 'noQuorum':
      return 'No majority, so no leader and no commits.';
    case 'noElection': {
      const cause = { oldLogs: ': the logs are too old', slow: ': messages are too slow', tooFew: '', unpromoted: '' };
      return `No one can win an election${cause[status.obstacle?.type ?? 'tooFew']}.`;
    }
    default:
      return unreachable(status);
  }
}

function activity(news: HeadlineActivity, { status, client, isSimple }: ActivityContext): string {
  switch (news.type) {
    case 'command': {
      const command = /^(put|get|del|txn)$/.test(news.command) ? `The ${news.command}` : `“${news.command}”`;
      if (news.completes !== 'uncertain')
        return `${command} ${news.completes === 'yes' ? 'is in progress' : 'cannot be committed'}.`;
      return `${command} is waiting.`;
    }
    case 'lostWrite': {
      const { key, value, count } = news.write;
      const write = value === undefined ? `the deletion of ${key}` : `${key} = ${value}`;
      return count === 1 ? `A committed write is lost: ${write}.` : `${count} committed writes are lost, the last ${write}.`;
    }
    case 'dropped': {
      const others = news.others === 0 ? '' : `, and ${plural(news.others, 'other message')}`;
      return `Dropped: ${news.message || 'a message'} from ${news.from} to ${list(news.members)}${others}.`;
    }
    case 'campaigns':
      return `${listWithVerb(news.candidates, 'asks', 'ask')} to be elected.`;
    case 'noWinner':
      return `The votes are split: no one wins term ${news.term}.`;
    case 'splitVote':
      return `The votes of term ${news.term} were split: no one won.`;
    case 'notElected': {
      const leads = status?.type === 'leads' ? `: ${status.leader} still leads` : '';
      return `${news.candidate} was not elected${news.refusal === 'newerLog' ? ': its log is too old' : leads}.`;
    }
    case 'campaigned':
      return `${list(news.members)} started an election, for term ${news.term}.`;
    case 'elected':
      if (news.from !== undefined) return `${news.from} handed over to ${news.leader}, so no timer had to run out.`;
      return `${news.leader} is the ${news.isFirst ? 'first' : 'new'} leader, in term ${news.term}.`;
    case 'steppedDown': {
      const cause = {
        laterTerm: 'it saw a later term',
        noQuorum: 'it heard from no majority',
        removed: 'it is no longer a member',
      };
      return `${news.member} ${isSimple ? 'stopped leading' : 'stepped down'}${news.cause ? `: ${cause[news.cause]}` : ''}.`;
    }
    case 'majorityLost':
      return noMajority(news, false, isSimple);
    case 'oldLog':
      return `${list(news.members)} lost the election: ${news.members.length === 1 ? 'its log is' : 'their logs are'} too old.`;
    case 'writesKept':
      return 'No acknowledged write is lost.';
    case 'leasesStopped':
      return 'No lease expires without a leader.';
    case 'majorityBack':
      return 'There is a majority again.';
    case 'membership': {
      const parts = [
        news.added.length > 0 && listWithVerb(news.added, 'is now a voting member', 'are now voting members'),
        news.learners.length > 0 && listWithVerb(news.learners, 'is a learner', 'are learners'),
        news.removed.length > 0 && listWithVerb(news.removed, 'is removed', 'are removed'),
      ];
      return `${parts.filter(Boolean).join(', and ')}: a majority is ${news.needed} of ${news.voters}.`;
    }
    case 'follows': {
      if (news.arrival === 'otherLeader') return `${listWithVerb(news.members, 'follows', 'follow')} ${news.leader}.`;
      const verb =
        news.arrival === 'joined'
          ? listWithVerb(news.members, 'has joined', 'have joined')
          : listWithVerb(news.members, 'is back', 'are back');
      return `${verb}, as ${news.members.length === 1 ? 'a follower' : 'followers'} of ${news.leader}${news.isLearner ? ' without a vote' : ''}.`;
    }
    case 'caughtUp':
      if (news.entries !== undefined) return `${list(news.members)} caught up: ${plural(news.entries, 'entry', 'entries')}.`;
      return `${list(news.members)} caught up, by ${isSimple ? 'a copy of the whole store' : 'a snapshot'}.`;
    case 'starting':
      return `${listWithVerb(news.members, 'is running, and knows', 'are running, and know')} no leader yet.`;
    case 'storedOn':
      return `${news.command ? `“${news.command}”` : 'The write'} is on ${news.count} of ${news.count + news.members.length}, without ${list(news.members)}.`;
    case 'writeLost':
      return news.isHeld
        ? `The ${nameWrite(news.write)} can never be committed.`
        : `The uncommitted ${nameWrite(news.write)} is lost.`;
    case 'tookEffect':
      return `The ${nameWrite(news.write)} was committed after all.`;
    case 'watchEvents': {
      const [first = 0, second] = news.clients;
      const subject = second === undefined ? `${client(first, 'start')}’s watch` : `${counted(news.clients.length)} watches`;
      if (news.isLate) return `${subject} got ${plural(news.count, 'late event')}.`;
      return `${subject} ${second === undefined ? 'gets' : 'get'} ${news.count === 1 ? 'the change' : `${news.count} events`}.`;
    }
    case 'watchMissed':
      return `${client(news.client, 'start')}’s watch does not get the change.`;
    case 'watchBroken':
      return `${client(news.client, 'start')}’s watch lost its connection to ${news.member}.`;
    case 'watchResumed':
      return `${client(news.client, 'start')}’s watch resumed at ${news.member}, from revision ${news.revision}.`;
    case 'watchCanceled':
      return `${client(news.client, 'start')}’s watch was cancelled: ${news.member} has no leader.`;
    case 'leasesRestarted': {
      const left = news.seconds === undefined ? '' : `, from ${durationText(news.seconds * 1_000_000)}`;
      return `${news.count === 1 ? 'The lease starts' : `${counted(news.count)} leases start`} again${left}.`;
    }
    case 'newCluster':
      return `${news.member} forced a new cluster. ${describeLoss(news.lost)}`;
    case 'exited':
      return news.cause && news.members.length === 1
        ? FAILED_STARTS[news.cause]({ name: list(news.members) })
        : `${list(news.members)} exited with an error.`;
    case 'leaseExpired':
      return `${news.count === 1 ? 'A lease' : `${counted(news.count)} leases`} expired${news.fastClock ? ` by ${news.fastClock}’s fast clock` : ''}, which ${describeChanges(news.changes)}.`;
    case 'autoCompacted':
      return `Automatic compaction ran. ${describeCompaction(news.revision)[0]}`;
    case 'replaces':
      if (news.write !== undefined) return `The uncommitted ${nameWrite(news.write)} is discarded on ${list(news.members)}.`;
      return news.isCertain
        ? `The leader overwrites entries of ${list(news.members)}.`
        : `Entries of ${list(news.members)} conflict with the leader’s.`;
    case 'catchesUp':
      return `${news.member} is catching up.`;
    case 'fallsBehind':
      return `${listWithVerb(news.members, 'is', 'are')} behind.`;
    case 'transfer':
      return `The leader starts to hand over to ${news.to}.`;
    case 'transferPending':
      return 'The leader tries to hand over, and drops new writes.';
    case 'transferFailed':
      return `“move-leader” timed out: ${news.leader} is still the leader.`;
    case 'leaderRemoved':
      return 'The leader has been removed from the cluster.';
    case 'alarm':
      if (news.alarm === undefined) return 'The alarm is cleared.';
      return news.alarm === 'nospace' ? 'NOSPACE alarm: puts are rejected.' : 'CORRUPT alarm: writes are rejected.';
    case 'joint':
      return 'The members are changing, so two majorities decide.';
    case 'stopped':
      return `${listWithVerb(news.members, 'is', 'are')} down.`;
    case 'paused':
      return `${listWithVerb(news.members, 'is', 'are')} paused.`;
    case 'blocked':
      return `${listWithVerb(news.members, 'is blocked by its disk', 'are blocked by their disks')}.`;
    case 'disk':
      return `${news.member}’s disk is ${news.isStalled ? 'stalled' : 'slow'}.${news.delaysWrites ? ' Every write now waits for a slow disk.' : ''}`;
    case 'clockRate':
      return `${news.member}’s clock runs ${news.isFast ? 'fast' : 'slow'}.`;
    case 'wallClock':
      return `${news.member}’s clock is ${durationText(Math.abs(news.error))} ${news.error > 0 ? 'ahead' : 'behind'}.`;
    case 'shuttingDown':
      return `${listWithVerb(news.members, 'is', 'are')} shutting down.`;
    case 'threw':
      return `${list(news.members)} threw an error.`;
    case 'cutOff':
      return `${list(news.members)} cannot ${news.lost === 'from' ? 'hear' : 'reach'} ${news.lost === 'majority' ? 'a majority' : 'the leader'}.`;
    default:
      return unreachable(news);
  }
}
