/** The headline's small line: the mechanism behind its large line. */
import { durationText, unreachable } from '../../base/index.ts';
import type { Rationale, SafetyBreach, VoteRejection } from '../../view/explainHeadline.ts';
import { describeFaults, faultClause } from './activeFaults.ts';
import { electionObstacle, tooFewReached } from './diagnoses.ts';
import { list, listWithVerb, plural } from './lists.ts';
import { describeRequest } from './requestStates.ts';
import { type ChooseWords, termsFor } from './simpleTerms.ts';

type Reason<Type extends Rationale['type']> = Rationale & { readonly type: Type };

export function why(reason: Exclude<Rationale, { type: 'result' | 'condition' | 'network' }>, isSimple = false): string {
  const term = termsFor(isSimple);
  const fsync = term('fsync', 'disk write');
  switch (reason.type) {
    case 'idle':
      return `The leader sends a heartbeat every ${reason.heartbeat / 1000}\u00a0ms. Any ${reason.tolerated} of ${voters(reason)} may fail.`;
    case 'heartbeats':
      return `The leader sends a heartbeat every ${reason.heartbeat / 1000}\u00a0ms.`;
    case 'noHeartbeats': {
      const then = reason.first === undefined ? '' : ` ${reason.first} times out first.`;
      return `${reason.leader} sends no heartbeats and applies nothing until its disk responds.${then}`;
    }
    case 'waitsForSync': {
      const { members, syncTime, others } = reason;
      const waits = `${listWithVerb(members, 'waits', 'wait')} for ${describeSync(fsync, syncTime)}`;
      if (others.length > 0) return `${waits}; ${faultClause(others)}.`;
      return `${waits}, which blocks Raft messages and applying entries.`;
    }
    case 'disk':
      if (Number.isFinite(reason.syncTime))
        return `Each ${fsync} takes ${durationText(reason.syncTime)}, and ${reason.member} counts towards a commit only afterwards.`;
      return reason.isIdle
        ? `${reason.member} works normally until its next write, whose ${fsync} will not return.`
        : `${reason.member}’s ${fsync} does not return, so it does not count towards any commit.`;
    case 'clockRate':
      return reason.isLeader
        ? `It sends a heartbeat every ${durationText(reason.heartbeat)}, and expires leases too ${reason.isFast ? 'early' : 'late'}.`
        : `${reason.member}’s election ${term('timeout', 'timer')} is now ${durationText(reason.electionTimeout)} to ${durationText(2 * reason.electionTimeout)}. Clocks cannot make Raft unsafe.`;
    case 'wallClock':
      return 'Timers and leases use the unaffected monotonic clock. Server log timestamps are wrong.';
    case 'unplacedVoter':
      return 'An added member can never start, because its peer URL names no machine.';
    case 'singleMember':
      return 'Only one member votes, so an entry on its disk is committed.';
    case 'faultTolerance':
      return describeTolerance(reason);
    case 'noElection':
      return electionObstacle(reason.obstacle, false);
    case 'firstTimer':
      return `A follower that gets no heartbeat starts an election. ${reason.member} times out first.`;
    case 'preVote':
      return `${reason.candidate} ${term('asks for pre-votes', 'asks who would vote for it')}: it needs ${reason.needed} to start term ${reason.term}, and has ${reason.have}.`;
    case 'votes':
      return votes(reason);
    case 'refused':
      return refused(reason.refused, isSimple);
    case 'votesLost':
      return votesLost(reason, term);
    case 'sawLaterTerm':
      return `${reason.old} still led an older term, and became a follower when it saw term ${reason.term}.`;
    case 'checkQuorum':
      return `A majority must respond within an election ${term('timeout', 'timer')}.`;
    case 'gaveUp':
      return `Term ${reason.term}’s leader had a different entry ${reason.index}, and followers take their leader’s log.`;
    case 'splitVotes':
      return splitVotes(reason);
    case 'firstEntry':
      return `Its ${term('no-op', 'blank')} entry commits all earlier ones. ${acks(reason, term)}`;
    case 'sent':
      return `The client has sent the request to ${reason.member}.`;
    case 'readAsked':
      return `${reason.member} asks the leader which entries the read must include.`;
    case 'readConfirmed':
      return `The leader tells ${reason.member} which entries to apply before it reads its own store.`;
    case 'applied':
      return `${reason.member} has applied the committed entry, and has sent its response.`;
    case 'responded':
      return `${reason.member} has sent its response.`;
    case 'request':
      return describeRequest(reason.state, false, isSimple);
    case 'counting':
      return `It commits once a majority has it on disk. ${acks(reason, term)}`;
    case 'readChecks':
      return `${reason.leader} confirms with a majority that it is still the leader, so the read cannot be stale.`;
    case 'onMajority':
      return onMajority(reason, term);
    case 'lostWrite':
      return `${listWithVerb(reason.write.wiped, 'was', 'were')} wiped after entry ${reason.write.index} was committed. Raft relies on disks keeping data.`;
    case 'leasesRestarted':
      return `Only the leader times leases: a new leader restarts at TTL plus one election ${term('timeout', 'timer')}.`;
    case 'revoked':
      return `No keep-alive reached the leader in time, so it revoked lease ${reason.lease} with entry ${reason.index}.`;
    case 'watchObstacle':
      return {
        clientPaused: 'Its client is paused, so the events wait for it.',
        clientIsolated: 'Its client is cut off from all members.',
        disconnected: 'Its client tries to connect again, and will then ask for what it has missed.',
        paused: `It watches at ${reason.member}, which is paused.`,
        cutOff: `It watches at ${reason.member}, which is cut off, and gets only what ${reason.member} applies.`,
        behind: `It watches at ${reason.member}, and gets only what that member has applied.`,
      }[reason.cause];
    case 'lateEvents':
      return 'A watch can be late, but it gets its events in order, and skips none.';
    case 'watchResumes':
      return 'Its client reconnects automatically. A watch with no events yet restarts at its creation revision.';
    case 'watchNeedsLeader':
      return `Watches that require a leader, like etcdctl’s, end after three election ${term('timeouts', 'timers')} without one.`;
    case 'timeoutIsNoFailure':
      return 'Its client stopped waiting, and cannot know. An unanswered write can still take effect.';
    case 'wonVotes':
      return `${reason.leader} won ${reason.voters.length} of ${plural(reason.members, 'vote')}: ${list(reason.voters)}.`;
    case 'queuedWhilePaused':
      return 'Messages to a paused member wait, and it reads them when it resumes.';
    case 'resent':
      return reason.isSnapshot
        ? `The leader had compacted the missing entries, so it sent ${term('a snapshot', 'a copy of the store')}.`
        : 'The leader sends a follower the entries that it lacks.';
    case 'superseded':
      return `A later leader lacks entry ${reason.index} of term ${reason.term}.`;
    case 'none':
      return '';
    case 'stepsDown': {
      if (reason.ignoredBy.length > 0)
        return `${listWithVerb(reason.ignoredBy, 'ignores', 'ignore')} ${reason.old}’s older term${term(`. In Figure 2, a reply would make ${reason.old} step down`, ', so it is not told of the new one')}.`;
      if (reason.sinceQuorumContact === 0) return `${reason.old} does not know that a majority elected ${reason.current}.`;
      const silent = `${reason.old} has not heard from a majority for ${seconds(reason.sinceQuorumContact)}`;
      return `${silent}${reason.isImminent ? ` and is about to ${term('step down', 'stop leading')}` : ''}. A majority elected ${reason.current}.`;
    }
    case 'learnsNewTerm':
      return `${reason.old} ${term('steps down', 'stops leading')} when the next message from ${reason.from} brings term ${reason.term}.`;
    case 'hearsNoQuorum': {
      const silent = reason.sinceQuorumContact === 0 ? '' : ` No majority has replied for ${seconds(reason.sinceQuorumContact)}.`;
      return `${tooFewReached(reason.leader, reason, false, isSimple)}${silent}`;
    }
    case 'overwrites': {
      const ranges = reason.conflicts.map(
        ({ members, index }, i) => `${list(members)} from ${i === 0 ? term('index ', 'entry ') : ''}${index}`,
      );
      const lead =
        reason.claims.length > 0 ? `${reason.leader} overwrites uncommitted entries` : `Entries differ from ${reason.leader}’s`;
      return `${lead}: on ${ranges.join(', on ')}.`;
    }
    case 'lags':
      return `${reason.member}’s log matches up to entry ${reason.matchIndex} of ${reason.last}. ${reason.leader} sends it the rest.`;
    case 'snapshot':
      return snapshotNeed(reason, isSimple);
    case 'transfer':
      return `${reason.to} has the whole log, so it starts term ${reason.term + 1}’s election at once.`;
    case 'transferTimeout':
      return `A leader abandons a transfer that takes longer than an election ${term('timeout', 'timer')}.`;
    case 'joint':
      return `${term('In joint consensus', 'During the change')}, decisions need ${reason.old} of the old ${term('voters', 'members')} and ${reason.new} of the new.`;
    case 'leaderRemoved':
      return 'A removed leader accepts no writes, so they need a new leader.';
    case 'alarm':
      return reason.alarm === 'nospace'
        ? 'The store is over its quota; reads and deletes still work. Free space with del, compaction and defrag, then run alarm disarm.'
        : 'The members’ stores differ; reads still work. Repair or replace the corrupt member first, then run alarm disarm.';
    case 'faults':
      return describeFaults(reason.faults, reason.isBlocking);
    case 'splitBrain':
      return `${reason.old} leads the old cluster; ${reason.forced} forced a new one. Their data can diverge.`;
    case 'shuttingDown':
      return `After SIGTERM, ${reason.member} refuses new clients, waits for open requests and watches, ${reason.isLeader ? 'tries to transfer leadership ' : ''}and exits.`;
    case 'breach':
      return describeBreach(reason.breach)[1];
    case 'commitIndex':
      return `${reason.leader} has committed up to entry ${reason.index}.`;
    case 'commitStuck':
      return `${reason.leader} commits nothing after entry ${reason.index}, however many ${term('acks', 'replies')} arrive.`;
    case 'unsafe':
      return `The usual rule does not apply here: ${reason.name} is on.`;
    default:
      return unreachable(reason);
  }
}

function describeSync(fsync: string, syncTime: number | undefined): string {
  if (syncTime === undefined) return `a slow ${fsync}`;
  return Number.isFinite(syncTime) ? `a slow ${fsync} (${durationText(syncTime)})` : `a stalled ${fsync}`;
}

export function snapshotNeed(need: Omit<Reason<'snapshot'>, 'type' | 'claims'>, isSimple = false): string {
  const snapshot = termsFor(isSimple)('a snapshot', 'a copy of the store');
  const compacted = `${need.leader} compacted entries up to ${need.compacted}`;
  return need.index === undefined
    ? `${compacted}, so ${need.member} needs ${snapshot}.`
    : `${compacted}, so it sends ${need.member} ${snapshot} at entry ${need.index}.`;
}

function onMajority({ index, endpoint, cannotHearLeader, claims }: Reason<'onMajority'>, term: ChooseWords): string {
  if (endpoint !== undefined && cannotHearLeader)
    return `Entry ${index} is committed, but ${endpoint} cannot hear the leader and does not know it.`;
  const next = claims.length > 0 ? ` Followers ${term('get the commit index', 'hear of the commit')} next.` : '';
  return `Entry ${index} is committed: a majority has it on disk.${next}`;
}

/** Also shown beside the event. */
export function refused(reason: VoteRejection, isSimple = false): string {
  const term = termsFor(isSimple);
  switch (reason.type) {
    case 'newerLog': {
      const { voter, index, candidate, candidateTerm, candidateIndex } = reason;
      return reason.term === candidateTerm
        ? `${voter} rejected ${candidate}: its ${term('last log index', 'last entry')} was ${index}, ${candidate}’s only ${candidateIndex}.`
        : `${voter} rejected ${candidate}: its ${term('last log term', 'last entry’s term')} was ${reason.term}, ${candidate}’s only ${candidateTerm}.`;
    }
    case 'comparedLogs':
      return `${reason.voter} rejected ${reason.candidate}: its log ended at entry ${reason.index} (term ${reason.term}), ${reason.candidate}’s at entry ${reason.candidateIndex} (term ${reason.candidateTerm}).`;
    case 'hasVote':
      return `${reason.voter} rejected ${reason.candidate}: its ${term('votedFor', 'saved vote')} was ${reason.vote}.`;
    case 'voted':
      return `${reason.voter} rejected ${reason.candidate}: it had already voted for ${reason.vote === reason.voter ? 'itself' : reason.vote} in term ${reason.term}.`;
    case 'laterTerm':
      return `${reason.voter} rejected ${reason.candidate}: it was in term ${reason.term}, and the request was for term ${reason.asked}.`;
    case 'leads':
      return `${reason.voter} ignored ${reason.candidate}: it was the leader itself.`;
    case 'hearsLeader': {
      const { voters, leader, candidate, ago, isAnswered } = reason;
      const rejection = `${list(voters)} ${isAnswered ? 'rejected' : 'ignored'} ${candidate}: ${voters.length === 1 ? 'it' : 'they'}`;
      if (reason.overdue === 'ticks')
        return `${rejection} still followed ${leader}, ${term('having counted too few ticks for an election timeout', 'as no timer had run out')}.`;
      if (reason.overdue === 'fsync')
        return `${rejection} still followed ${leader}, because ${term('an fsync had held up the ticks', 'a disk had held up the timer')}.`;
      return `${rejection} had heard from leader ${leader} within the last ${seconds(Math.max(1, Math.ceil(ago / 100_000)) * 100_000)}.`;
    }
    default:
      return unreachable(reason);
  }
}

/** "5 members", or "5 voting members" if the cluster also has learners. */
function voters({ members, learners }: { readonly members: number; readonly learners: number }): string {
  return `${members} ${learners === 0 ? 'members' : 'voting members'}`;
}

function describeTolerance(reason: Reason<'faultTolerance'>): string {
  const { running, needed } = reason;
  const quorum = `A majority is ${needed} of ${voters(reason)}`;
  if (reason.tolerated > 0) {
    return running === reason.members
      ? `${quorum}: any ${reason.tolerated} may fail.`
      : `${quorum}. With ${running} running, any ${reason.tolerated} more may fail.`;
  }
  return running === needed
    ? `${quorum}. With ${running} running, another failure stops all commits.`
    : `${quorum}: it is lost if ${list(reason.critical, 'or')} fails.`;
}

function votes({ candidate, needed, have, side, votesInFlight, unaware }: Reason<'votes'>): string {
  const has = (side === undefined && ['is saving its own', 'has its own'][have]) || `has ${have}`;
  const senders = votesInFlight.map((name) => `${name}’s`);
  const inFlight = votesInFlight.length === 0 ? '' : `; ${listWithVerb(senders, 'is', 'are')} in flight`;
  const behind = unaware.length === 0 ? '' : ` ${listWithVerb(unaware, 'has', 'have')} not seen this term yet.`;
  return `${candidate} needs ${plural(needed, 'vote')}${side ? ` of the ${side} members` : ''} and ${has}${inFlight}.${behind}`;
}

function votesLost({ losses: { candidate, isPreVote, grants, requests } }: Reason<'votesLost'>, term: ChooseWords): string {
  const vote = isPreVote ? term('pre-vote', 'trial vote') : 'vote';
  const lost = (noun: string, route: string, { length }: readonly string[]) =>
    length === 0 ? [] : [length === 1 ? `The ${noun} ${route} was lost.` : `The ${noun}s ${route} were lost.`];
  return [
    ...lost(vote, `of ${list(grants)} for ${candidate}`, grants),
    ...lost(`${vote} request`, `from ${candidate} to ${list(requests)}`, requests),
  ].join(' ');
}

export function splitVotes({ candidates, needed, isOver, next }: Reason<'splitVotes'>): string {
  const given = candidates.every(({ votes }) => votes === 1)
    ? `${list(candidates.map(({ name }) => name))} voted for themselves`
    : `Votes: ${list(candidates.map(({ name, votes }) => `${name} has ${votes}`))}`;
  const then = isOver && next !== undefined ? ` ${next} times out first.` : '';
  return `${given}, but a leader needs ${needed}.${then}`;
}

/** Counts the acknowledgements that the leader has received. More members may already have the entry on disk. */
function acks({ leader, have, needed }: Reason<'counting' | 'firstEntry'>, term: ChooseWords): string {
  const total = plural(needed, term('ack', 'confirmation'));
  return `${leader} needs ${total} and has ${have}.`;
}

export function seconds(time: number): string {
  return `${(time / 1_000_000).toFixed(time < 500_000 && time % 100_000 !== 0 ? 2 : 1)} s`;
}

/** The statement and its explanation. */
export function describeBreach(breach: SafetyBreach): readonly [string, string] {
  if (breach.type === 'sameTerm')
    return [
      `${list(breach.leaders)} lead the same term, ${breach.term}.`,
      'Each can put a different entry at the same place in the log.',
    ];
  if (breach.type === 'twoQuorums')
    return [`Split brain: ${list(breach.leaders)} can each commit.`, 'Each counts on members that the other does not.'];
  const { type, member, index, term } = breach;
  const committed = `Entry ${index} was committed with term ${term}`;
  return type === 'lacks'
    ? [`${member} lacks committed entry ${index}.`, `${committed}, but is not in ${member}’s log.`]
    : [`Two different entries are committed as entry ${index}.`, `${committed}, but ${member} has committed another one.`];
}
