/** Reads the members and links of a run just before one instant, for explanations of a state. */
import { raftTermAt } from '../../engine/raft/index.ts';
import {
  type Action,
  actionRef,
  type Configuration,
  type EventLog,
  type EventRef,
  type History,
  type InlineRun,
  isLinkCut,
  linkOf,
  type MemberRaftState,
  memberRaftStateOf,
  runAt,
} from '../../sim/index.ts';
import { describeMessageFault, type RaftRequest, ruleAgainstRequest } from '../frame/messageRules.ts';
import type { QuorumCount, Reason } from './reasons.ts';

/** The context of every explanation. It covers the events before `time`. */
export interface WhyContext {
  readonly history: History;
  readonly log: EventLog;
  readonly time: number;
}

export interface ClusterState {
  readonly history: History;
  readonly time: number;
  readonly run: InlineRun;
  /** The members that have a process, paused or not, by ordinal. */
  readonly members: ReadonlyMap<number, MemberRaftState>;
}

/** Reasons, and the event that brought them about. */
export interface Status {
  readonly reasons: readonly Reason[];
  readonly cause: EventRef | null;
}

export function clusterStateAt(history: History, time: number): ClusterState {
  const run = runAt(history, time);
  const isPaused = (member: number) => run.kernel.members[member - 1]?.isPaused === true;
  const members = new Map([...run.hosts].map(([member, host]) => [member, memberRaftStateOf(host, isPaused(member))]));
  return { history, time, run, members };
}

/** Compares the voters among `members` with the configuration's majority, or with both of a joint one. */
export function countQuorum(config: Configuration, members: readonly number[]): QuorumCount {
  const { voters, votersOutgoing, quorum, quorumOutgoing } = config;
  const among = (half: readonly number[]) => members.filter((member) => half.includes(member));
  return {
    members: among([...voters, ...votersOutgoing]).sort((a, b) => a - b),
    needed: quorum,
    voters: voters.length,
    outgoing: votersOutgoing.length === 0 ? undefined : { needed: quorumOutgoing, voters: votersOutgoing.length },
    isMet: among(voters).length >= quorum && among(votersOutgoing).length >= quorumOutgoing,
  };
}

/** The term of a member's entry at `index`; 0 if it has none there, or has compacted it. */
export function termAt({ run }: ClusterState, member: number, index: number): number {
  const raft = run.hosts.get(member)?.member.raft;
  return (raft && raftTermAt(raft, index)) ?? 0;
}

function isActive({ members }: ClusterState, member: number): boolean {
  return members.get(member)?.isPaused === false;
}

/** Both are running, and messages pass in both directions. */
function canReach(cluster: ClusterState, one: number, other: number): boolean {
  const { network } = cluster.run.kernel;
  if (!isActive(cluster, one) || !isActive(cluster, other)) return false;
  return one === other || !(isLinkCut(linkOf(network, one, other)) || isLinkCut(linkOf(network, other, one)));
}

export function reachedBy(cluster: ClusterState, member: number): number[] {
  return [...cluster.members.keys()].filter((other) => canReach(cluster, member, other));
}

function isRemoved({ run: { kernel } }: ClusterState, member: number): boolean {
  const slot = kernel.members[member - 1];
  return slot !== undefined && slot.incarnation > 0 && !kernel.membership.members.some(({ id }) => id === slot.id);
}

/** Why a member does nothing; undefined if it is running. */
export function inactivity(cluster: ClusterState, member: number): Status | undefined {
  if (isActive(cluster, member)) return undefined;
  const reason: Reason = cluster.members.has(member)
    ? { type: 'paused', member }
    : { type: 'notRunning', member, isRemoved: isRemoved(cluster, member) };
  return { reasons: [reason], cause: lastFault(cluster, member, [member]) };
}

/** The message rule that lets none of these requests, or none of their responses, through between a member and one of `others`. */
export function blockingStatus(
  cluster: ClusterState,
  request: RaftRequest,
  member: number,
  others: readonly number[],
): Status | undefined {
  const { rules } = cluster.run.kernel.messageFaults;
  const [rule] = others.flatMap((other) => ruleAgainstRequest(rules, request, member, other) ?? []);
  const entry = rule && cluster.history.run.kernel.journal[rule.order];
  return (
    rule && { reasons: [{ type: 'blockedByRule', action: describeMessageFault(rule) }], cause: entry ? actionRef(entry) : null }
  );
}

/** The request for which a member in each role needs a quorum of responses. */
const REQUESTS = {
  StateLeader: 'MsgApp',
  StateCandidate: 'MsgVote',
  StatePreCandidate: 'MsgPreVote',
  StateFollower: 'MsgVote',
} as const;

/** The message rule without which a quorum would respond to a member's request. */
function blockedQuorum(cluster: ClusterState, { member, config }: MemberRaftState, request: RaftRequest): Status | undefined {
  const reached = reachedBy(cluster, member);
  const responding = reached.filter((other) => blockingStatus(cluster, request, member, [other]) === undefined);
  return countQuorum(config, responding).isMet ? undefined : blockingStatus(cluster, request, member, reached);
}

/** Why a member can neither commit nor be elected; undefined if it reaches a quorum. */
export function missingQuorum(cluster: ClusterState, state: MemberRaftState, request?: RaftRequest): Status | undefined {
  const { member, config } = state;
  const inactive = inactivity(cluster, member);
  if (inactive !== undefined) return inactive;
  const reached = countQuorum(config, reachedBy(cluster, member));
  if (reached.isMet) return blockedQuorum(cluster, state, request ?? REQUESTS[state.role]);
  const missing = [...config.voters, ...config.votersOutgoing].filter((voter) => !reached.members.includes(voter));
  return { reasons: [{ type: 'noQuorum', member, reached }], cause: lastFault(cluster, member, missing) };
}

/** Why a member cannot exchange messages with its leader; undefined if it can. */
export function unreachableLeader(cluster: ClusterState, member: number, leader: number): Status | undefined {
  if (canReach(cluster, member, leader)) return undefined;
  const reason: Reason = { type: 'leaderUnreachable', member, leader, isRunning: isActive(cluster, leader) };
  return { reasons: [reason], cause: lastFault(cluster, member, [leader]) };
}

/** The latest action that stopped or removed one of `others`, or cut it off from `member`, and that is still in effect. */
function lastFault(cluster: ClusterState, member: number, others: readonly number[]): EventRef | null {
  const { network, members } = cluster.run.kernel;
  const separates = (action: Action): boolean => {
    if (action.type === 'crash' || action.type === 'shutdown')
      return others.includes(action.member) && members[action.member - 1]?.isUp === false;
    if (action.type === 'pause') return others.includes(action.member) && members[action.member - 1]?.isPaused === true;
    if (action.type === 'call') {
      const { request } = action;
      const isRemoval = request.type === 'memberRemove' || request.type === 'memberReplace';
      return isRemoval && others.some((other) => members[other - 1]?.id === request.id && isRemoved(cluster, other));
    }
    if (action.type !== 'cut') return false;
    return action.links.some(
      ([from, to]) =>
        ((from === member && others.includes(to)) || (to === member && others.includes(from))) &&
        linkOf(network, from, to).causes.includes(action.cause),
    );
  };
  const entry = cluster.history.run.kernel.journal.findLast(({ at, action }) => at < cluster.time && separates(action));
  return entry === undefined ? null : actionRef(entry);
}
