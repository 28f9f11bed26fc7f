/** Explains a member's role and term, and why one member won an election and another did not. */

import { type CausalEvent, type EventOf, type MemberRaftState, memberRef } from '../../sim/index.ts';
import { guarantees, lostVoteOf } from '../availability/index.ts';
import { expiringTimers } from '../facts/leader.ts';
import { voteTallyOf } from '../facts/tallies.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { MemberFrame } from '../frame/frame.ts';
import { hasNewerLog, logEnd, logTerm } from '../frame/lookup.ts';
import { tallyOf, voterOrdinalsOf } from '../frame/quorum.ts';
import { ballotState, votesCastFor } from '../selectors/election.ts';
import { candidacyOf, decisiveVote, type ElectionTimer, lastTimer, refusalsOf, roleChanges } from './campaignEvents.ts';
import { summarizeCampaign } from './campaignEvidence.ts';
import { type ClusterState, clusterStateAt, isWin, type WhyContext, winOf } from './clusterState.ts';
import { reasonOf } from './eventReasons.ts';
import { faultStatus, faultsInEffect } from './faultsInEffect.ts';
import {
  countAmong,
  inactivity,
  missingQuorum,
  noElection,
  peersOf,
  requestFaults,
  withNoElection,
  withSlowDisk,
} from './obstacles.ts';
import { memberOptionEffects } from './optionEffects.ts';
import type { Reason } from './reasons.ts';
import type { MemberRoleOrHealth, PartialAnswer } from './subject.ts';

type Outcome = Pick<PartialAnswer, 'reasons' | 'cause' | 'summary' | 'evidence'>;

/** Only these faults count against a majority. */
const SILENCING: readonly ActionDescription['is'][] = ['stop', 'pause', 'cut', 'isolate', 'split', 'diskStall', 'diskSlow'];

export function explainRole(context: WhyContext, member: number): PartialAnswer | undefined {
  const { source, log, time } = context;
  const cluster = clusterStateAt(source, time);
  const state = cluster.members.get(member);
  const election = latestElection(context, cluster, state);
  const finding = (role: MemberRoleOrHealth, outcome: Outcome): PartialAnswer => ({
    question: { type: 'role', member, role },
    ...outcome,
    election,
    // Neither option is why a member still leads.
    optionEffects: state === undefined || role === 'StateLeader' ? [] : memberOptionEffects(context, cluster, state),
  });
  const inactive = inactivity(cluster, member);
  const { frame } = cluster.model;
  const own = frame.members[member - 1];
  const stop = own?.hasStarted && state === undefined ? log.get(memberRef('stop', member, own.since)) : undefined;
  if (stop !== undefined) return finding('down', { reasons: [reasonOf(log, stop)], cause: stop.cause });
  if (inactive !== undefined) return finding(state === undefined ? 'down' : 'paused', inactive);
  const latest = log.lastRoleChange(member, time, 'any');
  const change = latest?.reason === 'voted' ? log.lastRoleChange(member, time, 'role') : latest;
  if (state === undefined || own === undefined || change === undefined) return undefined;
  if (state.isLearner) {
    const obstacle = { type: 'unpromoted', names: [own.name], oldLogs: [], claims: [] } as const;
    const reason: Reason = own.isVoter ? { type: 'noElection', obstacle, remedies: [] } : { type: 'learner', member };
    return finding('learner', { reasons: [reason], cause: change });
  }
  const reasons: Reason[] = [reasonOf(log, change)];
  if (change.reason === 'campaignLost') {
    const rejection = decisiveVote(log, change);
    if (rejection !== undefined) reasons.push(reasonOf(log, rejection));
  } else if (state.role === 'StateCandidate' || state.role === 'StatePreCandidate') {
    const isPreVote = state.role === 'StatePreCandidate';
    const granted = voteTallyOf(frame, own);
    const cast = countAmong(state, isPreVote ? [] : votesCastFor(frame, own));
    const waiting: Reason = { type: 'campaigning', member, isPreVote, granted, cast };
    reasons.push(...(missingQuorum(cluster, state)?.reasons ?? [waiting]));
    for (const voter of frame.members) {
      const lost = ['grantLost', 'requestLost'].includes(ballotState(frame, own, voter)) ? lostVoteOf(own, voter) : undefined;
      const loss = lost && log.flightOf(lost.id, lost.sentAt)?.loss;
      if (loss !== undefined) reasons.push(reasonOf(log, loss));
    }
  } else if (state.role === 'StateLeader') reasons.push(...(missingQuorum(cluster, state)?.reasons ?? []));
  return finding(state.role, {
    ...withSlowDisk(cluster, [member], {
      reasons: state.role === 'StateLeader' ? reasons : withNoElection(cluster, reasons),
      cause: null,
    }),
    cause: change.cause,
    ...(change.reason === 'elected' && summarizeCampaign(context, log.eventsOfTerm(state.term, time, member), member, state.term)),
  });
}

/** Undefined if every voter gets heartbeats. */
export function explainNoLeader(context: WhyContext): PartialAnswer | undefined {
  const { source, log, time } = context;
  const cluster = clusterStateAt(source, time);
  const [candidate] = [...cluster.members.values()]
    .filter((state) => ['StateCandidate', 'StatePreCandidate'].includes(state.role))
    .filter((state) => missingQuorum(cluster, state) === undefined)
    .sort((a, b) => b.term - a.term || b.tally.granted.length - a.tally.granted.length);
  const answer = candidate && explainRole(context, candidate.member);
  if (candidate === undefined || answer === undefined) return explainFirstTimer(context);
  const { member } = candidate;
  const term = candidate.term + (candidate.role === 'StatePreCandidate' ? 1 : 0);
  const { evidence } = summarizeCampaign(context, log.eventsOfTerm(term, time, member), member, term);
  return { ...answer, question: { type: 'noLeader', member }, summary: answer.reasons.slice(1, 2), evidence };
}

function explainFirstTimer({ source, time }: WhyContext): PartialAnswer | undefined {
  const cluster = clusterStateAt(source, time);
  const timers = expiringTimers(cluster.model.frame);
  const [first, second] = timers;
  if (first === undefined) return undefined;
  const { ordinal: member, timerFrom: resetAt, timerAt: dueAt } = first;
  const next = second && { member: second.ordinal, dueAt: second.timerAt };
  const faults = requestFaults(cluster, 'MsgHeartbeat', first.leader || cluster.model.frame.lastLeader, [member]);
  const reasons: Reason[] = [{ type: 'firstTimer', member, resetAt, dueAt, next }, ...noElection(cluster)];
  const summary: Reason[] = [{ type: 'principle', name: 'awaitsTimeout' }];
  const rows = timers.flatMap(({ ordinal, timerAt }) => {
    const state = cluster.members.get(ordinal);
    return state ? { member: ordinal, timeout: state.electionTimeout * state.tick, left: Math.max(0, timerAt - time) } : [];
  });
  return {
    question: { type: 'firstTimer', member },
    summary,
    evidence: { type: 'timers', rows },
    reasons,
    cause: faults?.cause ?? null,
  };
}

/** The obstacle, the logs that are too old, and the faults. Undefined without an obstacle. */
export function explainNoElection({ source, time }: WhyContext): PartialAnswer | undefined {
  const cluster = clusterStateAt(source, time);
  const [reason] = noElection(cluster);
  if (reason === undefined) return undefined;
  const logs = [...cluster.members.values()].flatMap((state) =>
    ['oldLogs', 'unpromoted'].includes(reason.obstacle.type) &&
    !state.isLearner &&
    countAmong(state, peersOf(cluster, state.member)).isMet
      ? logBehind(cluster, state, 0)
      : [],
  );
  const all = faultsInEffect(cluster);
  const faults = faultStatus(
    reason.obstacle.type === 'tooFew' ? all.filter(({ description }) => SILENCING.includes(description.is)) : all,
  );
  const status = { reasons: [reason, ...logs, ...(faults?.reasons ?? [])], cause: faults?.cause ?? null };
  if (reason.obstacle.type === 'tooFew')
    return { question: { type: 'noMajority' }, summary: [{ type: 'principle', name: 'countsAllVoters' }], ...status };
  return { question: { type: 'noElection' }, summary: [logs[0] ?? reason], ...status };
}

export function explainTerm({ log, time }: WhyContext, member: number): PartialAnswer | undefined {
  const change = log.lastRoleChange(member, time, 'term');
  if (change === undefined) return undefined;
  const { term } = change.after;
  const reason: Reason = change.reason === 'boot' ? { type: 'termFromDisk', member, term } : reasonOf(log, change);
  return { question: { type: 'term', member, term }, reasons: [reason], cause: change.cause };
}

/** The election that a leader won; for any other member, the latest one from its term on whose winner a running member knows. */
function latestElection(context: WhyContext, cluster: ClusterState, own: MemberRaftState | undefined): PartialAnswer['election'] {
  const withLeader = [...cluster.members.values()].filter(({ lead, term }) => lead !== 0 && term >= (own?.term ?? 0));
  const known = own?.role === 'StateLeader' ? own : withLeader.sort((a, b) => b.term - a.term)[0];
  const winEvent = known && winOf(context, known.term, known.member);
  return winEvent && electionOf(winEvent);
}

export function electionOf({ member: winner, after: { term }, config }: EventOf<'role'>): PartialAnswer['election'] {
  const members = new Set([...config.voters, ...config.votersOutgoing, ...config.learners]);
  const others = [...members].filter((member) => member !== winner && member !== 0).sort((a, b) => a - b);
  return others.length === 0 ? undefined : { term, winner, others };
}

/** Undefined if the term has no leader yet, or if `other` is that leader. */
export function explainElection(context: WhyContext, term: number, other: number): PartialAnswer | undefined {
  const { source, log, time } = context;
  const events = log.eventsOfTerm(term, time);
  const winEvent = events.find((event) => isWin(event, term));
  if (winEvent === undefined || winEvent.member === other) return undefined;
  const question = { type: 'election', term, winner: winEvent.member, other } as const;
  const candidacy = candidacyOf(events, winEvent.member, term);
  if (candidacy?.reason === 'transfer') return { question, reasons: [reasonOf(log, candidacy)], cause: candidacy.cause };
  const timer = lastTimer(events, winEvent.member, term, winEvent.at);
  if (timer === undefined) return { question, reasons: [reasonOf(log, winEvent)], cause: winEvent.cause };
  const cluster = clusterStateAt(source, timer.at);
  const attempt = lastTimer(events, other, term, winEvent.at);
  // A campaign from before the member last heard from a leader was not part of this election.
  const isRival = attempt !== undefined && attempt.at >= (cluster.members.get(other)?.leaderHeardAt ?? timer.at);
  return { question, ...(isRival ? lostCampaign(context, events, winEvent, timer, attempt) : noCampaign(cluster, timer, other)) };
}

function lostCampaign(
  { source, log }: WhyContext,
  events: readonly CausalEvent[],
  winEvent: EventOf<'role'>,
  timer: ElectionTimer,
  attempt: ElectionTimer,
): Outcome {
  const other = attempt.member;
  const isPreVote = (candidacyOf(events, other, winEvent.after.term)?.at ?? Number.POSITIVE_INFINITY) > winEvent.at;
  const endEvent = roleChanges(events, other).find(
    ({ at, before, after }) =>
      at >= attempt.at && at <= winEvent.at && before.role !== 'StateFollower' && after.role === 'StateFollower',
  );
  const cluster = clusterStateAt(source, endEvent?.at ?? winEvent.at);
  const state = cluster.members.get(other);
  const obstacle = state === undefined ? inactivity(cluster, other) : missingQuorum(cluster, state);
  const granted = state && tallyOf(state.config, state.tally.granted);
  const counted: Reason[] =
    granted === undefined
      ? []
      : [
          {
            type: 'outvoted',
            winner: winEvent.member,
            other,
            occurredAt: cluster.time,
            lag: attempt.at - timer.at,
            isPreVote,
            granted,
          },
        ];
  if (obstacle !== undefined)
    return { reasons: [...counted, ...asOf(cluster, obstacle.reasons)], cause: obstacle.cause ?? attempt };
  const [refusal] = refusalsOf(
    events.filter((event) => event.kind === 'vote' && event.isPreVote === isPreVote),
    attempt,
  );
  if (refusal !== undefined) return { reasons: [...counted, reasonOf(log, refusal)], cause: refusal };
  return endEvent === undefined
    ? { reasons: counted, cause: attempt }
    : { reasons: [...counted, reasonOf(log, endEvent)], cause: endEvent };
}

/** @param cluster the state when the winner's timer expired */
function noCampaign(cluster: ClusterState, timer: ElectionTimer, other: number): Outcome {
  const state = cluster.members.get(other);
  const inactive = inactivity(cluster, other);
  if (state === undefined || inactive !== undefined)
    return { reasons: asOf(cluster, inactive?.reasons ?? []), cause: inactive?.cause ?? timer };
  if (!voterOrdinalsOf(state.config).includes(other))
    return { reasons: asOf(cluster, [{ type: state.isLearner ? 'learner' : 'notVoter', member: other }]), cause: timer };
  const obstacle = missingQuorum(cluster, state);
  const obstacles = asOf(cluster, obstacle?.reasons ?? logBehind(cluster, state, timer.member));
  const cause = obstacle?.cause ?? timer;
  if (state.role === 'StateLeader')
    return { reasons: [...asOf(cluster, [{ type: 'stillLeader', member: other, term: state.term }]), ...obstacles], cause };
  const later: Reason = {
    type: 'timedOutLater',
    winner: timer.member,
    other,
    at: timer.at,
    timeout: timer.isForced ? 0 : timer.timeout,
    otherTimeout: state.electionTimeout * state.tick,
    left: Math.max(0, state.electionAt - timer.at),
  };
  return { reasons: [later, ...obstacles], cause };
}

/** A reason if the voters that the member reaches would not have given it a quorum, because of their logs. Raft §5.4.1. */
function logBehind(cluster: ClusterState, state: MemberRaftState, winner: number): Reason[] {
  const own = cluster.model.frame.members[state.member - 1];
  if (own === undefined || !guarantees(cluster.model, 'upToDateCheck')) return [];
  const peers = peersOf(cluster, state.member);
  const supporters = countAmong(
    state,
    peers.filter((peer) => !hasNewerLog(peer, own)),
  );
  const newer = peers.filter((peer) => peer.isVoter && hasNewerLog(peer, own));
  const voter = newer.find(({ ordinal }) => ordinal === winner) ?? newer[0];
  if (supporters.isMet || voter === undefined) return [];
  const lastOf = ({ log }: MemberFrame) => ({ term: logTerm(log, logEnd(log)), index: logEnd(log) });
  return [{ type: 'logBehind', other: own.ordinal, last: lastOf(own), voter: voter.ordinal, voterLast: lastOf(voter), supporters }];
}

function asOf({ time }: ClusterState, reasons: readonly Reason[]): PartialAnswer['reasons'] {
  return reasons.map((reason) => ({ ...reason, asOf: time }));
}
