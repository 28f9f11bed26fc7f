/** Explains states of the cluster that the headline reports: a quorum, a lagging member, an alarm, and the active faults. */

import type { MemberRaftState } from '../../sim/index.ts';
import { replicates } from '../availability/index.ts';
import { highestTermLeader } from '../facts/leader.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { voterOrdinalsOf } from '../frame/quorum.ts';
import { snapshotNeedOf } from '../selectors/catchUp.ts';
import { type ClusterState, clusterStateAt, type WhyContext } from './clusterState.ts';
import { faultStatus, faultsAffecting, faultsInEffect } from './faultsInEffect.ts';
import { countAmong, missingQuorum, noElection, peersOf, requestFaults, withSlowDisk } from './obstacles.ts';
import type { Reason } from './reasons.ts';
import type { PartialAnswer } from './subject.ts';

export function explainQuorum({ source, time }: WhyContext, member: number): PartialAnswer | undefined {
  const cluster = clusterStateAt(source, time);
  const state = cluster.members.get(member);
  if (state === undefined) return undefined;
  const voters = voterOrdinalsOf(state.config);
  const reached = countAmong(state, peersOf(cluster, member));
  const obstacle = missingQuorum(cluster, state);
  const faults = requestFaults(cluster, state.role === 'StateLeader' ? 'MsgApp' : 'MsgVote', member, voters);
  const isOutdated = obstacle?.reasons[0]?.type === 'laterTerm';
  const outcome = isOutdated ? 'outdated' : reached.isMet ? 'reached' : 'missing';
  const own: readonly Reason[] = outcome === 'reached' ? [{ type: 'reaches', member, reached }] : (obstacle?.reasons ?? []);
  // The disk comes last, where it replaces its fault.
  const reasons = [...own.filter(({ type }) => type !== 'slowDisk'), ...noElection(cluster), ...(faults?.reasons ?? [])];
  const status = withSlowDisk(cluster, [member, ...voters], { reasons, cause: null });
  const summary = outcome === 'missing' && state.role === 'StateLeader' ? cutOffSummary(cluster, state, own) : undefined;
  return { question: { type: 'quorum', member, outcome }, ...status, summary, cause: (obstacle ?? faults)?.cause ?? null };
}

/** Says why the leader cannot commit, and then why it still leads or why its own side is not enough. */
function cutOffSummary(
  { model }: ClusterState,
  { member, term }: MemberRaftState,
  obstacles: readonly Reason[],
): readonly Reason[] | undefined {
  const [obstacle] = obstacles;
  if (obstacle?.type !== 'noQuorum' || obstacles.length > 1) return undefined;
  const successor = highestTermLeader(model.frame);
  return [
    obstacle,
    successor && successor.term > term
      ? { type: 'unawareOfTerm', member, term: successor.term }
      : { type: 'principle', name: 'countsAllVoters' },
  ];
}

/** Undefined unless the leader lacks the member's acknowledgement of its last entry. */
export function explainLag({ source, log, time }: WhyContext, leader: number, member: number): PartialAnswer | undefined {
  const cluster = clusterStateAt(source, time);
  const state = cluster.members.get(leader);
  const match = state?.progress.find((peer) => peer.member === member)?.matchIndex;
  const [from, to] = [leader, member].map((ordinal) => cluster.model.frame.members[ordinal - 1]);
  if (state === undefined || match === undefined || match >= state.lastIndex || !from || !to) return undefined;
  const reasons: Reason[] = [{ type: 'behind', leader, member, match, last: state.lastIndex }];
  const snapshot = snapshotNeedOf(cluster.model.frame, from, to);
  if (snapshot !== undefined) reasons.push({ type: 'needsSnapshot', ...snapshot });
  const faults = faultStatus(faultsAffecting(cluster, (model) => [replicates(model, from, to)]));
  // Without an active fault, the cause is what kept the first missing entry away when it was appended.
  const missing = logEnd(to.log) + 1;
  const [append] = faults ? [] : log.eventsOfEntry(logTerm(from.log, missing), missing, time);
  const faultsAtAppend = append && requestFaults(clusterStateAt(source, append.at), 'MsgApp', leader, [member]);
  const earlier = append && faultsAtAppend?.reasons.map((reason) => ({ ...reason, asOf: append.at }));
  return {
    question: { type: 'lag', member },
    reasons: [...reasons, ...(faults?.reasons ?? earlier ?? [])],
    cause: (faults ?? faultsAtAppend)?.cause ?? append ?? null,
  };
}

/** Undefined unless the member has applied an alarm. */
export function explainAlarm({ source, log, time }: WhyContext, member: number): PartialAnswer | undefined {
  const notes = clusterStateAt(source, time).model.frame.stores.filter((note) => note.member === member);
  const raised = notes[notes.findLastIndex(({ alarm }) => alarm === undefined) + 1];
  if (raised?.alarm === undefined) return undefined;
  const apply = [...log.between(raised.time, raised.time + 1)].findLast(
    (event) => event.kind === 'apply' && event.member === member,
  );
  return { question: { type: 'alarm' }, reasons: [{ type: 'alarm', alarm: raised.alarm }], cause: apply ?? null };
}

/** Undefined if there are none. */
export function explainFaults({ source, time }: WhyContext): PartialAnswer | undefined {
  const cluster = clusterStateAt(source, time);
  const status = faultStatus(faultsInEffect(cluster));
  return status && { question: { type: 'faults' }, ...withSlowDisk(cluster, [...cluster.members.keys()], status) };
}
