import type { ClusterActivity, LeaderStatus, Now } from '../../../src/view/index.ts';
import { isResult, isWatchBehind } from './clientOracle.ts';
import { checkMajorityBack, checkShortage, isBreach, isCountable, isCutOff } from './clusterOracle.ts';
import { type Holds, type Results, unchecked } from './fieldChecks.ts';
import { isShape } from './networkOracle.ts';
import { lockQueueAt, memberIn, ordinalOf, type RealMember, termAt } from './realCluster.ts';
import { highestApplied, type Instant } from './realHistory.ts';

/** Returns `event` for a sentence in the past tense, which is true if it is that of a listed change. */
export function checkActivity(activity: ClusterActivity, instant: Instant): Holds | 'event' {
  const { after, past } = instant;
  const all = (test: (member: RealMember) => boolean) =>
    'members' in activity &&
    activity.members.length > 0 &&
    after.members.filter(({ name }) => activity.members.includes(name)).every(test);
  const member = 'member' in activity ? memberIn(after, activity.member) : undefined;
  const leader = after.active.find(({ leads, isCurrent }) => leads && isCurrent);
  switch (activity.type) {
    case 'result':
      return isResult(activity.result, instant);
    case 'command':
      // A command that is in progress may be between two of its requests.
      return (
        past.calls.has(activity.call) &&
        (!past.outcomes.has(activity.call) ||
          (activity.completes === 'yes' && !['put', 'get', 'del', 'txn'].includes(activity.command)))
      );
    case 'watchBehind':
      return isWatchBehind(activity.client, activity.count, instant);
    case 'majorityLost':
      return Object.values(checkShortage(activity, instant)).every(Boolean);
    case 'majorityBack':
      return Object.values(checkMajorityBack(activity, instant)).every(Boolean);
    case 'network':
      return isShape(activity.shape, instant);
    case 'cutOff':
      return all(({ ordinal }) => isCutOff(ordinal, activity.lost, instant));
    case 'blocked':
      return all(({ isBlocked }) => isBlocked);
    case 'starting':
      return all(({ isPaused, knowsNoLeader }) => !isPaused && knowsNoLeader);
    case 'follows':
      return all(({ lead }) => lead === memberIn(after, activity.leader)?.id);
    case 'fallsBehind':
      return !past.isSafe || all(({ applied }) => applied < Math.max(highestApplied(instant), leader?.committed ?? 0));
    case 'conflicts':
      return (
        leader !== undefined && all(({ terms, first }) => terms.some((term, i) => (termAt(leader, first + i) ?? term) !== term))
      );
    case 'splitVote':
      return () => !past.isSafe || past.winners.every(({ term }) => term !== activity.term);
    case 'joint':
      return after.members.some(({ isJoint }) => isJoint);
    case 'alarm':
      return activity.alarm === undefined ? 'event' : leader?.alarms.includes(activity.alarm) === true;
    case 'disk':
      return member?.syncTime !== undefined;
    case 'campaigns':
      return activity.candidates.length > 0;
    case 'elected':
    case 'stopped':
    case 'paused':
    case 'shuttingDown':
      return true; // `../facts.ts` checks these, and further fields of the types above.
    case 'fault':
    case 'dropped':
    case 'lostWrite':
      return unchecked('These repeat an action, or need the committed log from before a loss.');
    default:
      return 'event';
  }
}

/** `../facts.ts` checks that the members that a status names lead, or are down. */
export function isLeaderStatus(status: LeaderStatus, instant: Instant): boolean {
  const { after, past } = instant;
  const leaders = after.active.filter(({ leads, isCurrent }) => leads && isCurrent);
  switch (status.type) {
    case 'leads':
      return (
        leaders.length === 1 && leaders[0]?.term === status.term && (!isCountable(instant) || after.leader?.name === status.leader)
      );
    case 'twoLeaders':
      return leaders.length === status.leaders && leaders.every(({ term }) => term <= (memberIn(after, status.current)?.term ?? 0));
    case 'cutOffLeader':
      return isCutOff(ordinalOf(status.leader), 'majority', instant);
    case 'blockedLeader':
      return memberIn(after, status.leader)?.isBlocked === true;
    case 'splitBrain':
      return after.members.some(({ leads, isCurrent }) => leads && !isCurrent);
    case 'breach':
      return isBreach(status.breach, instant);
    case 'noLeaderYet':
      return past.isSafe ? past.winners.length === 0 : leaders.length === 0;
    case 'noLeader':
    case 'noElection':
      return leaders.length === 0;
  }
}

export function checkNow(now: Now, text: string, instant: Instant): Results & Record<keyof Now, Holds> {
  const { after, past, run } = instant;
  const { shortage, lock, alarm } = now;
  const queue = lock && past.isSafe ? lockQueueAt(run, lock.name, highestApplied(instant)) : undefined;
  const spare = after.active.filter(({ ordinal }) => after.voters.includes(ordinal)).length - (after.voters.length >> 1) - 1;
  return {
    leaderStatus: isLeaderStatus(now.leaderStatus, instant),
    shortage: shortage === undefined || Object.values(checkShortage(shortage, instant)).every(Boolean),
    network: now.network === undefined || isShape(now.network, instant),
    statesLostMajority: !isCountable(instant) || after.hasMajority !== /No majority/.test(text),
    tolerance: now.tolerance === undefined || !isCountable(instant) || now.tolerance.count <= spare,
    unplaced: !isCountable(instant) || now.unplaced.voters === after.voters.filter((ordinal) => ordinal === 0).length,
    conflict: true, // `../facts.ts` checks it.
    oldData: !past.isSafe || now.oldData.every((name) => (past.appliedBy[ordinalOf(name)] ?? 0) < highestApplied(instant)),
    clients: now.clients.every(
      ({ activity, owner }) => checkActivity(activity, instant) === true && isOwner(owner, activity, instant),
    ),
    writes:
      now.writes === undefined || (now.writes === 'lost' ? !past.isSafe : past.changedKeys.length > 0 || past.entries.size > 0),
    areLeasesStopped:
      !now.areLeasesStopped || (after.active.every(({ leads }) => !leads) && (!past.isSafe || past.leasedKeys.size > 0)),
    lock: queue === undefined || past.lockOwners.get(queue[0] ?? '') === lock?.client,
    alarm:
      alarm === undefined
        ? now.leaderStatus.type !== 'leads' || !memberIn(after, now.leaderStatus.leader)?.hasAlarm
        : after.active.some(({ leads, alarms }) => leads && alarms.includes(alarm)),
    isRemoved: !now.isRemoved || !past.isSafe || after.active.some(({ leads, isListed }) => leads && !isListed),
    commitStuck: now.commitStuck === undefined || memberIn(after, now.commitStuck.leader)?.committed === now.commitStuck.index,
    stillLeads: !now.stillLeads || after.active.some(({ name, leads }) => leads && memberIn(instant.before, name)?.leads),
  };
}

/** A sentence about one request must name its client once two clients have acted, and may never name another. */
export function isOwner(owner: number | undefined, activity: ClusterActivity, { past }: Instant): boolean {
  if ('later' in activity) return owner === undefined;
  const call = activity.type === 'result' ? activity.result.call : 'call' in activity ? activity.call : 0;
  return owner === past.calls.get(call)?.client || (owner === undefined && past.actors.size < 2);
}
