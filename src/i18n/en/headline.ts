/** Messages of the headline: a short statement in the terms of Raft and etcd, and a second line that explains it. */

import { durationText, unreachable } from '../../base/index.ts';
import type {
  ClusterActivity,
  Explanation,
  LeaderStatus,
  Rationale,
  SafetyBreach,
  VoteRejection,
} from '../../view/explainHeadline.ts';
import { describeFaults } from './activeFaults.ts';
import { type ClientName, clientName } from './clientName.ts';
import { machineReason } from './headlineMachines.ts';
import { list, listWithVerb, plural } from './lists.ts';
import { describeRequest } from './requestStates.ts';
import { describeChanges, describeCompaction, results } from './results.ts';

type Reason<Type extends Rationale['type']> = Extract<Rationale, { type: Type }>;

const REPLICATION = { yes: 'is being replicated', uncertain: 'is not committed yet', no: 'is blocked' };

export const headline = {
  statement: ({ leaderStatus: status, activity }: Explanation) =>
    activity === undefined ? describeLeader(status) : `${describeLeader(status)} ${describeActivity(activity)}`,
  /** The first half of the headline only: the leader status. */
  leaderStatus: describeLeader,
  why,
  /** Why a vote was rejected. Also shown beside the event. */
  refused,
  /** Formats a duration, such as "1.8 s". */
};

function describeLeader(status: LeaderStatus): string {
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
      return `${status.leader} still leads term ${status.term}, but cannot commit.`;
    case 'blockedLeader':
      return `Leader ${status.leader} is blocked in fsync.`;
    case 'noLeaderYet':
      return 'No leader yet.';
    case 'noLeader':
      return status.stopped === undefined ? 'No leader.' : `Leader ${status.stopped} is ${status.isPaused ? 'paused' : 'down'}.`;
    case 'noQuorum':
      return 'No quorum, so no leader.';
    default:
      return unreachable(status);
  }
}

function describeActivity(activity: ClusterActivity): string {
  switch (activity.type) {
    case 'preVote':
      return `${listWithVerb(activity.candidates, 'is', 'are')} in PreVote for term ${activity.term}.`;
    case 'campaigns':
      return `${activity.candidate} is a candidate in term ${activity.term}.`;
    case 'severalCandidates':
      return `${list(activity.candidates)} are candidates in term ${activity.term}.`;
    case 'noWinner':
      return `Split vote in term ${activity.term}.`;
    case 'steppedDown':
      return `${activity.member} has stepped down.`;
    case 'notElected':
      return `${activity.candidate} was not elected.`;
    case 'awaitingTimeout':
      return 'Election timers are running.';
    case 'firstEntry':
      return `Its no-op entry ${REPLICATION[activity.completes]}.`;
    case 'asked':
      return `A ${activity.operation} is in flight.`;
    case 'replicating':
      return `A ${activity.operation} ${REPLICATION[activity.completes]}.`;
    case 'confirmingRead':
      return 'A read waits for ReadIndex.';
    case 'committed':
      return `A ${activity.operation} is committed.`;
    case 'answered':
      return `A ${activity.operation} is answered.`;
    case 'waits':
      return `A ${activity.operation} is waiting.`;
    case 'leaseExpired':
      return 'A lease expired.';
    case 'autoCompacted':
      return 'Automatic compaction ran.';
    case 'replaces':
      return `Log conflict on ${list(activity.members)}.`;
    case 'catchesUp':
      return `${activity.isLearner ? 'Learner ' : ''}${activity.member} is catching up.`;
    case 'transfer':
      return `It transfers leadership to ${activity.to}.`;
    case 'transferPending':
      return 'It is transferring leadership and drops new writes.';
    case 'leaderRemoved':
      return 'It has been removed from the cluster.';
    case 'alarm':
      return activity.alarm === 'nospace' ? 'NOSPACE alarm: puts are rejected.' : 'CORRUPT alarm: writes are rejected.';
    case 'joint':
      return 'Joint consensus.';
    case 'stopped':
      return `${listWithVerb(activity.members, 'is', 'are')} down.`;
    case 'paused':
      return `${listWithVerb(activity.members, 'is', 'are')} paused.`;
    case 'blocked':
      return `${listWithVerb(activity.members, 'is', 'are')} blocked in fsync.`;
    case 'disk':
      return `${activity.member}’s disk is ${activity.isStalled ? 'stalled' : 'slow'}.`;
    case 'clockRate':
      return `${activity.member}’s clock runs ${activity.isFast ? 'fast' : 'slow'}.`;
    case 'wallClock':
      return `${activity.member}’s clock is ${durationText(Math.abs(activity.error))} ${activity.error > 0 ? 'ahead' : 'behind'}.`;
    case 'shuttingDown':
      return `${activity.member} is shutting down.`;
    case 'joining':
      return `${listWithVerb(activity.members, 'has', 'have')} not started yet.`;
    case 'threw':
      return `${list(activity.members)} threw an error.`;
    case 'cutOff': {
      const outgoing = activity.notHearing.length === 0 ? [] : [`It cannot reach ${list(activity.notHearing)}`];
      const incoming = activity.notHeard.length === 0 ? [] : [`${list(activity.notHeard)} cannot reach it`];
      return `${[...outgoing, ...incoming].join(', and ')}.`;
    }
    case 'unreliable':
      return 'The network is unreliable.';
    case 'fallsBehind':
      return `${activity.member} is behind.`;
    case 'linksCut':
      return activity.count === 1 ? '1 link is cut.' : `${activity.count} links are cut.`;
    default:
      return unreachable(activity);
  }
}

function why(reason: Rationale, client: ClientName = clientName): string {
  switch (reason.type) {
    case 'idle':
      return `It sends a heartbeat every ${reason.heartbeat / 1000}\u00a0ms. Any ${reason.tolerated} of ${voters(reason)} may fail.`;
    case 'heartbeats':
      return `It sends a heartbeat every ${reason.heartbeat / 1000}\u00a0ms.`;
    case 'noHeartbeats':
    case 'waitsForSync':
    case 'disk':
    case 'clockRate':
    case 'wallClock':
      return machineReason(reason);
    case 'dropped': {
      const others = reason.others === 0 ? '' : `, and ${plural(reason.others, 'other message')}`;
      return `Dropped: ${reason.message || 'a message'} from ${reason.from} to ${list(reason.to)}${others}.`;
    }
    case 'singleMember':
      return 'With a single voter, an entry is committed once it is on that voter’s disk.';
    case 'faultTolerance':
      return describeTolerance(reason);
    case 'tooFew':
      return `${tooFew(reason)}${reason.claims.length > 0 ? ' Nothing new can be committed.' : ''}`;
    case 'firstTimer':
      return `A follower that gets no heartbeat starts an election. ${reason.member} times out first.`;
    case 'preVote':
      return `${reason.candidate} raises its term only if ${reason.needed} would vote for it. Pre-votes so far: ${reason.granted}.`;
    case 'votes':
      return votes(reason);
    case 'refused':
      return refused(reason.refused);
    case 'votesLost':
      return votesLost(reason);
    case 'sawLaterTerm':
      return `${reason.old} still led an older term, and became a follower when it saw a later one.`;
    case 'splitVotes':
      return splitVotes(reason);
    case 'firstEntry':
      return `Committing this empty entry commits all earlier ones. ${acks(reason)}`;
    case 'sent':
      return `The client has sent the request to ${reason.member}.`;
    case 'forwarded':
      return `${reason.member} is not the leader, so it forwards the request to ${reason.leader}.`;
    case 'request':
      return describeRequest(reason.state);
    case 'counting':
      return `It commits once a majority has it on disk. ${acks(reason)}`;
    case 'readChecks':
      return `${reason.leader} confirms with a majority that it is still the leader, so the read cannot be stale.`;
    case 'onMajority':
      return onMajority(reason);
    case 'result':
      return results
        .describe(reason.result, { member: () => reason.member, client })
        .slice(1)
        .join(' ')
        .trim();
    case 'leasesRestarted':
      return `As the new leader, ${reason.leader} restarted the TTL countdown of every lease.`;
    case 'revoked':
      return reason.changes === undefined
        ? `Entry ${reason.index} revokes lease ${reason.lease} if it is committed. Its keys stay until the entry is applied.`
        : `Entry ${reason.index} revoked lease ${reason.lease}. It ${describeChanges(reason.changes)}.`;
    case 'compacted':
      return describeCompaction(reason.revision).join(' ');
    case 'stepsDown': {
      if (reason.ignoredBy.length > 0)
        return `${listWithVerb(reason.ignoredBy, 'ignores', 'ignore')} ${reason.old}’s older term. This departs from Figure 2, where a reply makes ${reason.old} step down.`;
      if (reason.sinceQuorumContact === 0) return `${reason.old} does not know that a majority elected ${reason.current}.`;
      const silent = `${reason.old} has not heard from a majority for ${seconds(reason.sinceQuorumContact)}`;
      return `${silent}${reason.isImminent ? ' and is about to step down' : ''}. A majority elected ${reason.current}.`;
    }
    case 'learnsNewTerm':
      return `${reason.old} steps down when the next message from ${reason.from} brings term ${reason.term}.`;
    case 'hearsNoQuorum': {
      const reachedOfNeeded = `${reason.reached} of the ${reason.needed} ${reason.side === undefined ? 'voters it needs' : `${reason.side} voters it needs in joint consensus`}`;
      const reach = reason.isHeard
        ? `A majority hears ${reason.leader}, but responses are lost: it has ${reachedOfNeeded}`
        : `${reason.leader} reaches ${reachedOfNeeded}`;
      return reason.sinceQuorumContact === 0
        ? `${reach}.`
        : `${reach} and has not heard from a majority for ${seconds(reason.sinceQuorumContact)}.`;
    }
    case 'overwrites': {
      const ranges = reason.conflicts.map(({ members, index }, i) => `${list(members)} from ${i === 0 ? 'index ' : ''}${index}`);
      const lead =
        reason.claims.length > 0 ? `${reason.leader} overwrites uncommitted entries` : `Entries differ from ${reason.leader}’s`;
      return `${lead}: on ${ranges.join(', on ')}.`;
    }
    case 'neverCommitted':
      return `The request’s entry ${reason.index} of term ${reason.term} is not committed, and ${reason.leader} does not have it.`;
    case 'lags':
      return `${reason.member}’s log matches up to index ${reason.matchIndex} of ${reason.last}. ${reason.leader} sends it the rest.`;
    case 'snapshot': {
      const compacted = `${reason.leader} has compacted its log up to index ${reason.compacted}`;
      return reason.index === undefined
        ? `${compacted}, so ${reason.member} needs a snapshot.`
        : `${compacted}, so it sends ${reason.member} a snapshot at index ${reason.index}.`;
    }
    case 'transfer':
      return `${reason.to} has the whole log, so it starts the election for term ${reason.term + 1} without waiting for its timer.`;
    case 'transferTimeout':
      return 'A leader abandons a transfer that takes longer than an election timeout.';
    case 'joint':
      return `Until the change completes, every decision needs ${reason.old} of the old voters and ${reason.new} of the new.`;
    case 'leaderRemoved':
      return 'A removed leader accepts no proposals, so new writes need a new leader.';
    case 'alarm':
      return reason.alarm === 'nospace'
        ? 'The store is over its quota; reads and deletes still work. Free space with del, compaction and defrag, then run alarm disarm.'
        : 'The members’ stores differ; reads still work. Repair or replace the corrupt member first, then run alarm disarm.';
    case 'faults':
      return describeFaults(reason.faults, reason.isBlocking);
    case 'splitBrain':
      return `${reason.old} leads the old cluster, and ${reason.forced} has forced a new one. Their data can diverge.`;
    case 'shuttingDown':
      return `After SIGTERM it refuses new clients, waits for open requests and watches, ${reason.isLeader ? 'tries to transfer leadership ' : ''}and exits.`;
    case 'breach':
      return describeBreach(reason.breach)[1];
    case 'commitIndex':
      return `${reason.leader}’s commit index is ${reason.index}.`;
    case 'commitStuck':
      return `${reason.leader}’s commit index stays at ${reason.index}, however many acks arrive.`;
    case 'unsafe':
      return `The usual rule does not apply here: ${reason.name} is on.`;
    case 'operational':
      return 'The other members keep running.';
    default:
      return unreachable(reason);
  }
}

/** The statement and its explanation. */
function describeBreach(breach: SafetyBreach): readonly [string, string] {
  if (breach.type === 'sameTerm')
    return [`${list(breach.leaders)} lead the same term, ${breach.term}.`, 'Each can put a different entry at the same index.'];
  if (breach.type === 'twoQuorums')
    return [`Split brain: ${list(breach.leaders)} can each commit.`, 'Their quorums have no member in common.'];
  const { type, member, index, term } = breach;
  const committed = `Entry ${index} was committed with term ${term}`;
  return type === 'lacks'
    ? [`${member} lacks committed entry ${index}.`, `${committed}, but is not in ${member}’s log.`]
    : [`Different entries are committed at index ${index}.`, `${committed}, but ${member} has committed another one.`];
}

function tooFew({ needed, members, reached, side }: Reason<'tooFew'>): string {
  return side === undefined
    ? `A quorum is ${needed} of ${members}, but ${connected(reached)}.`
    : `Joint consensus needs ${needed} of the ${members} ${side} voters, but no voter reaches more than ${reached}.`;
}

function connected(reached: number): string {
  if (reached === 0) return 'no voter is running';
  return reached === 1 ? 'no voter reaches another' : `at most ${reached} are connected`;
}

function onMajority({ index, endpoint, follows, cannotHearLeader, claims }: Reason<'onMajority'>): string {
  const mayRespond = `, so ${endpoint} can respond${follows ? ' once it has applied it' : ''}`;
  const then =
    endpoint === undefined ? '' : cannotHearLeader ? `, but ${endpoint} is cut off and does not know it yet` : mayRespond;
  return `A majority has persisted entry ${index}${then}.${claims.length > 0 ? ' The commit index reaches the followers next.' : ''}`;
}

function refused(reason: VoteRejection): string {
  switch (reason.type) {
    case 'newerLog': {
      const { voter, term, index, candidate, candidateTerm, candidateIndex } = reason;
      return term === candidateTerm
        ? `${voter} rejected ${candidate}: its last log index is ${index}, ${candidate}’s only ${candidateIndex}.`
        : `${voter} rejected ${candidate}: its last log term is ${term}, ${candidate}’s only ${candidateTerm}.`;
    }
    case 'comparedLogs':
      return `${reason.voter} rejected ${reason.candidate}: its log ends at index ${reason.index} (term ${reason.term}), ${reason.candidate}’s at index ${reason.candidateIndex} (term ${reason.candidateTerm}).`;
    case 'hasVote':
      return `${reason.voter} rejected ${reason.candidate}: its votedFor is ${reason.vote}.`;
    case 'voted':
      return `${reason.voter} rejected ${reason.candidate}: it already voted for ${reason.vote === reason.voter ? 'itself' : reason.vote} in term ${reason.term}.`;
    case 'laterTerm':
      return `${reason.voter} rejected ${reason.candidate}: it is in term ${reason.term}, and the request was for term ${reason.asked}.`;
    case 'leads':
      return `${reason.voter} ignored ${reason.candidate}: it was the leader itself.`;
    case 'hearsLeader': {
      const { voters, leader, candidate, ago, isAnswered } = reason;
      const rejection = `${list(voters)} ${isAnswered ? 'rejected' : 'ignored'} ${candidate}: ${voters.length === 1 ? 'it' : 'they'}`;
      if (reason.overdue === 'ticks')
        return `${rejection} still followed ${leader}, having counted too few ticks for an election timeout.`;
      if (reason.overdue === 'fsync')
        return `${rejection} still followed ${leader}, because a member blocked in fsync does not tick.`;
      return `${rejection} had heard from leader ${leader} within the last ${seconds(Math.max(1, Math.ceil(ago / 100_000)) * 100_000)}.`;
    }
    default:
      return unreachable(reason);
  }
}

/** "5 members", or "5 voters" if the cluster also has learners. */
function voters({ members, learners }: { readonly members: number; readonly learners: number }): string {
  return `${members} ${learners === 0 ? 'members' : 'voters'}`;
}

function describeTolerance(reason: Reason<'faultTolerance'>): string {
  const { running, needed } = reason;
  const quorum = `A quorum is ${needed} of ${voters(reason)}`;
  if (reason.tolerated > 0) {
    return running === reason.members
      ? `${quorum}: any ${reason.tolerated} may fail.`
      : `${quorum}, and ${running} are running: any ${reason.tolerated} more may fail.`;
  }
  return running === needed
    ? `${quorum}, and ${running} are running: one more failure stops all commits.`
    : `${quorum}: it is lost if ${list(reason.critical, 'or')} fails.`;
}

function votes({ candidate, needed, granted, votesInFlight, unaware }: Reason<'votes'>): string {
  const has = ['is persisting its own', 'has its own'][granted] ?? `has ${granted}`;
  const senders = votesInFlight.map((name) => `${name}’s`);
  const inFlight = votesInFlight.length === 0 ? '' : `; ${listWithVerb(senders, 'is', 'are')} in flight`;
  const behind = unaware.length === 0 ? '' : ` ${listWithVerb(unaware, 'has', 'have')} not seen this term yet.`;
  return `${candidate} needs ${plural(needed, 'vote')} and ${has}${inFlight}.${behind}`;
}

function votesLost({ losses: { candidate, isPreVote, grants, requests } }: Reason<'votesLost'>): string {
  const vote = isPreVote ? 'pre-vote' : 'vote';
  const lost = (noun: string, route: string, { length }: readonly string[]) =>
    length === 0 ? [] : [length === 1 ? `The ${noun} ${route} was lost.` : `The ${noun}s ${route} were lost.`];
  return [
    ...lost(vote, `of ${list(grants)} for ${candidate}`, grants),
    ...lost(`${vote} request`, `from ${candidate} to ${list(requests)}`, requests),
  ].join(' ');
}

function splitVotes({ candidates, needed, isOver, next }: Reason<'splitVotes'>): string {
  const given = candidates.every(({ votes }) => votes === 1)
    ? `${list(candidates.map(({ name }) => name))} voted for themselves`
    : `Votes: ${list(candidates.map(({ name, votes }) => `${name} has ${votes}`))}`;
  const then = isOver && next !== undefined ? ` ${next} times out first.` : '';
  return `${given}, but a leader needs ${needed}.${then}`;
}

/** Counts the acknowledgements that the leader has received. More members may already have the entry on disk. */
function acks({ leader, counted, needed }: Reason<'counting' | 'firstEntry'>): string {
  const total = plural(needed, 'ack');
  return `${leader} needs ${total} and has ${counted}.`;
}

function seconds(time: number): string {
  return `${(time / 1_000_000).toFixed(time < 500_000 && time % 100_000 !== 0 ? 2 : 1)} s`;
}
