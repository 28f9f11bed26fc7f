/** The headline's large line. It is read aloud, and uses only the terms of Raft that the introduction teaches. */

import { durationText, unreachable } from '../../base/index.ts';
import type { ClusterActivity, LeaderStatus, ServiceStatus } from '../../view/explainHeadline.ts';
import { describeBreach, refused, seconds, why } from './headlineReasons.ts';
import { list, listWithVerb, plural } from './lists.ts';
import { describeLoss } from './recovery.ts';
import { describeChanges, describeCompaction } from './results.ts';

/** Results and faults have their own messages. */
export type HeadlineActivity = Exclude<ClusterActivity, { type: 'result' | 'fault' }>;

export const headline = {
  leaderStatus,
  activity,
  service,
  why,
  refused,
  /** Makes a sentence of a toast's text. */
  sentence: (text: string) => `${text}.`,
  stillLeads: (leader: string) => `${leader} still leads.`,
  watched: (first: string, count: number) =>
    count === 1 ? `${first}’s watch gets the change.` : `${count} watchers get the change.`,
  took: (time: number) => `It took ${seconds(time)}.`,
  /** Introduces what a client cannot know. */
  weSee: (fact: string) => `We can see: ${fact}`,
};

const NUMBERS = ['', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight'];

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

function activity(news: HeadlineActivity, status: LeaderStatus): string {
  switch (news.type) {
    case 'command': {
      const command = /^(put|get|del|txn)$/.test(news.command) ? `The ${news.command}` : `“${news.command}”`;
      if (news.completes !== 'uncertain')
        return `${command} ${news.completes === 'yes' ? 'is in progress' : 'cannot be committed'}.`;
      const lacks = status.type === 'noQuorum' ? 'majority' : status.type.startsWith('no') ? 'leader' : undefined;
      return `${command} is waiting${lacks === undefined ? '' : `: there is no ${lacks}`}.`;
    }
    case 'lostWrite': {
      const { key, value, count } = news.write;
      const write = value === undefined ? `the deletion of ${key}` : `${key} = ${value}`;
      return count === 1 ? `A committed write is lost: ${write}.` : `${count} committed writes are lost, the last ${write}.`;
    }
    case 'dropped': {
      const others = news.others === 0 ? '' : `, and ${plural(news.others, 'other message')}`;
      return `Dropped: ${news.message || 'a message'} from ${news.from} to ${list(news.to)}${others}.`;
    }
    case 'campaigns':
      return `${listWithVerb(news.candidates, 'asks', 'ask')} to be elected.`;
    case 'noWinner':
      return `The votes are split: no one wins term ${news.term}.`;
    case 'notElected': {
      const leads = status.type === 'leads' ? `: ${status.leader} still leads` : '';
      return `${news.candidate} was not elected${news.refusal === 'newerLog' ? ': its log is too old' : leads}.`;
    }
    case 'elected':
      return `${news.leader} is the new leader, in term ${news.term}.${news.extendsLeases ? ' Leases now expire later.' : ''}`;
    case 'follows':
      return `${news.member} ${news.isNew ? 'has joined' : 'is back'}, as a follower of ${news.leader}${news.isLearner ? ' without a vote' : ''}.${news.hasCaughtUp ? ' It has caught up.' : ''}`;
    case 'starting':
      return `${news.member} is running, and waits to hear from the leader.`;
    case 'handedOver':
      return `${news.from} handed over to ${news.to}, so no timer had to run out.`;
    case 'newCluster':
      return `${news.member} forced a new cluster. ${describeLoss(news.lost)}`;
    case 'startFailed':
      return `${news.member} was started, but has exited.`;
    case 'leaseExpired':
      return `A lease expired${news.changes === undefined ? '' : `, which ${describeChanges(news.changes)}`}.`;
    case 'autoCompacted':
      return `Automatic compaction ran. ${describeCompaction(news.revision)[0]}`;
    case 'replaces':
      if (news.write !== undefined) return `The uncommitted write ${news.write} is discarded on ${list(news.members)}.`;
      return news.isCertain
        ? `The conflicting entries of ${list(news.members)} are overwritten.`
        : `Entries of ${list(news.members)} conflict with the leader’s.`;
    case 'catchesUp':
      return `${news.member} is catching up.`;
    case 'fallsBehind':
      return `${news.member} is behind.`;
    case 'transfer':
      return `The leader hands over to ${news.to}.`;
    case 'transferPending':
      return 'The leader tries to hand over, and drops new writes.';
    case 'transferFailed':
      return `“move-leader” timed out: ${news.leader} is still the leader.`;
    case 'leaderRemoved':
      return 'The leader has been removed from the cluster.';
    case 'alarm':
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
      return `${news.member} is shutting down.`;
    case 'joining':
      return `${listWithVerb(news.members, 'has', 'have')} not started yet.`;
    case 'threw':
      return `${list(news.members)} threw an error.`;
    case 'cutOff':
      return `${list(news.members)} cannot ${news.lost === 'to' ? 'reach' : 'hear'} the leader.`;
    case 'linksCut':
      return `${news.count === 1 ? 'A link' : `${news.count} links`} between followers ${news.count === 1 ? 'is' : 'are'} cut.`;
    default:
      return unreachable(news);
  }
}
