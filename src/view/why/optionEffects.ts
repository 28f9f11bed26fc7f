/** Finds where PreVote or CheckQuorum makes members behave unlike Figure 2: in their current state, or in one decision. */
import type { RaftRole } from '../../engine/raft/index.ts';
import { eventLogOf, type MemberRaftState } from '../../sim/index.ts';
import { type ClusterState, clusterStateAt, type WhyContext, type WhySource } from './clusterState.ts';
import { missingQuorum } from './obstacles.ts';
import type { Reason } from './reasons.ts';
import type { OptionEffect } from './subject.ts';

/** A member that has rejoined is still mentioned for this many of its election timeouts. */
const REJOINED_TIMEOUTS = 3;

/** Those of all running members just before `time`. */
export function clusterOptionEffects(source: WhySource, time: number): OptionEffect[] {
  const context: WhyContext = { source, log: eventLogOf(source.history), time };
  const cluster = clusterStateAt(source, time);
  return [...cluster.members.values()]
    .sort((a, b) => a.member - b.member)
    .flatMap((state) => memberOptionEffects(context, cluster, state));
}

export function memberOptionEffects(context: WhyContext, cluster: ClusterState, state: MemberRaftState): OptionEffect[] {
  const { member } = state;
  const { preVote, checkQuorum } = cluster.run.kernel.scenario;
  const own = cluster.model.frame.members[member - 1];
  if (own === undefined || state.isPaused) return [];
  // Under Figure 2 it would still lead, so its campaigns have no counterpart.
  if (checkQuorum && stepsDown(context, cluster, state)) return [{ type: 'stepsDown', member }];
  const effects: OptionEffect[] = [];
  if (own.refusals.some(({ type, isAnswered }) => type === 'hearsLeader' && !isAnswered))
    effects.push({ type: 'requestIgnored', member });
  if (preVote && hasKeptTerm(context, state, own.changedAt)) effects.push({ type: 'termKept', member });
  return effects;
}

/** It leads without a quorum, or has stepped down for that reason and has heard of no higher term since. */
function stepsDown({ log, time }: WhyContext, cluster: ClusterState, state: MemberRaftState): boolean {
  const { member, role, vote, lead } = state;
  if (role === 'StateLeader') return missingQuorum(cluster, state)?.reasons[0]?.type === 'noQuorum';
  if (vote !== member || lead !== 0) return false;
  const last = log.lastRoleChange(member, time, 'role');
  const change = last !== undefined && isPreCandidate(state) ? log.lastRoleChange(member, last.at, 'role') : last;
  return change?.reason === 'quorumLost';
}

/** It is a pre-candidate, or was one until it lost or, a short time ago, heard from a leader. */
function hasKeptTerm({ log, time }: WhyContext, state: MemberRaftState, changedAt: number): boolean {
  if (state.role !== 'StateFollower') return isPreCandidate(state);
  if (time - changedAt > REJOINED_TIMEOUTS * state.electionTimeout * state.tick) return false;
  const change = log.lastRoleChange(state.member, time, 'role');
  return change !== undefined && isPreCandidate(change.before) && (change.reason === 'campaignLost' || change.after.lead !== 0);
}

function isPreCandidate({ role }: { readonly role: RaftRole }): boolean {
  return role === 'StatePreCandidate';
}

/** Empty for a pre-vote that is won and a quorum check that passes, after which the member acts as in Figure 2. */
export function decisionOptionEffects(reason: Reason): OptionEffect[] {
  if (!('use' in reason) || reason.use === undefined) return [];
  const { use } = reason;
  const member = reason.type === 'sent' ? reason.from : reason.type === 'received' ? reason.to : reason.member;
  if (use.rule === 'checkQuorum') {
    if (use.step === 'voteIgnored') return [{ type: 'requestIgnored', member: use.candidate }];
    return use.hasQuorum ? [] : [{ type: 'stepsDown', member }];
  }
  const isPreVote = use.rule === 'preVote' ? !(use.step === 'counted' && use.isWon) : 'isPreVote' in use && use.isPreVote;
  const isRequest = reason.type === 'sent' && reason.message === 'MsgPreVote';
  return isPreVote || isRequest ? [{ type: 'termKept', member: 'candidate' in use ? use.candidate : member }] : [];
}
