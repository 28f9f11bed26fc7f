/**
 * Diagnoses why a member does not respond, naming the links and members at fault. `ask` suggests an untried member that would
 * respond.
 */
import type { MessageRule } from '../../sim/index.ts';
import { withPausedHealth } from './faultSelectors.ts';
import type { Frame, MemberFrame } from './frame.ts';
import { isCut, isWalled } from './links.ts';
import { blockedMembers, withBlockedHealth } from './machineSelectors.ts';
import { membershipStatusOf } from './membership.ts';
import { ruleAgainstAnyElection, ruleAgainstCall } from './messageRules.ts';
import { quorumOf } from './quorum.ts';
import { canLead, isHeardByQuorum, leaderWithQuorum, reaches, reachesQuorum, votersReached } from './reachability.ts';

export type MemberDiagnosis =
  /** It has been removed from the cluster. */
  | { readonly is: 'removed'; readonly name: string; readonly ask: string | undefined }
  /** Its process is not running. */
  | { readonly is: 'stopped'; readonly name: string; readonly ask: string | undefined; readonly isPaused?: true }
  /** It is blocked in fsync, or the leader or the voters that it needs are. `blocked` names them. */
  | { readonly is: 'fsync'; readonly name: string; readonly blocked: readonly string[]; readonly ask: string | undefined }
  /** The leader has a quorum, but messages to it are lost (`to`), or only those from it (`from`). */
  | {
      readonly is: 'link';
      readonly name: string;
      readonly leader: string;
      readonly lost: 'to' | 'from';
      /** A partition cuts the link, so healing the partition helps. */
      readonly isSplit: boolean;
      readonly ask: string | undefined;
    }
  /** It reaches too few voters, counting itself. Of the others, `stopped` are not running and `cut` are behind cut links. */
  | {
      readonly is: 'quorum';
      readonly name: string;
      readonly reached: number;
      /** Its messages arrive at a quorum; only the responses are lost. */
      readonly isHeard: boolean;
      readonly voters: number;
      readonly needed: number;
      readonly stopped: readonly string[];
      /** Those of `stopped` that are only paused. */
      readonly paused?: readonly string[];
      readonly cut: readonly string[];
      /** A partition cuts some of those links, and without cuts there would be a quorum. */
      readonly isSplit: boolean;
      readonly ask: string | undefined;
    }
  /** A message fault lets none of the messages through that the request needs. `message` is '' if it loses all types. */
  | { readonly is: 'messages'; readonly name: string; readonly message: string; readonly isHeld: boolean }
  /** It reaches a quorum, but there is no leader yet. */
  | { readonly is: 'election'; readonly name: string }
  /** Nothing is wrong any more. */
  | { readonly is: 'over'; readonly name: string };

/**
 * @param member ordinal of the member to diagnose
 * @param tried ordinals of all members that the client has tried
 * @param need the kind of request; omitted: either
 */
export function diagnoseMember(
  current: Frame,
  member: number,
  tried: readonly number[] = [member],
  need?: 'read' | 'write',
): MemberDiagnosis | undefined {
  const frame = withBlockedHealth(withPausedHealth(current));
  const target = frame.members[member - 1];
  if (target === undefined) return undefined;
  const { name } = target;
  const leader = leaderWithQuorum(frame);
  const answering = frame.members.filter(
    (one) => one.isVoter && one.health === 'up' && (leader === undefined ? canLead(frame, one) : reaches(frame, one, leader)),
  );
  const others = answering.filter((one) => !tried.includes(one.ordinal));
  const ask = (others.find((one) => one !== leader) ?? others[0])?.name;
  if (membershipStatusOf(target) === 'removed') return { is: 'removed', name, ask };
  if (target.health === 'blocked') return { is: 'fsync', name, blocked: [name], ask };
  if (target.health === 'paused') return { is: 'stopped', name, ask, isPaused: true };
  if (target.health !== 'up') return { is: 'stopped', name, ask };
  if (leader !== undefined && reaches(frame, target, leader)) {
    const kinds = need === undefined ? [false, true] : [need === 'read'];
    const [rule] = kinds.flatMap((isRead) => ruleAgainstCall(frame, target, leader, isRead) ?? []);
    if (rule !== undefined) return blockedBy(rule, name);
  }
  if (leader !== undefined && reaches(frame, target, leader)) return { is: 'over', name };
  if (leader !== undefined && (target.role !== 'leader' || reachesQuorum(frame, target)))
    return {
      is: 'link',
      name,
      leader: leader.name,
      lost: isCut(frame, member, leader.ordinal) ? 'to' : 'from',
      isSplit: isWalled(frame, member, leader.ordinal),
      ask,
    };
  const isElectable = reachesQuorum(frame, target);
  const blocked = blockedMembers(frame).filter((one) => (isElectable ? one.ordinal === target.leader : one.isVoter));
  if (blocked.length > 0) return { is: 'fsync', name, blocked: blocked.map((one) => one.name), ask: isElectable ? undefined : ask };
  const obstacle = isElectable ? ruleAgainstAnyElection(frame) : undefined;
  if (obstacle !== undefined) return blockedBy(obstacle, name);
  if (isElectable) return { is: 'election', name };
  const voters = frame.members.filter((one) => one.isVoter);
  const { config } = frame;
  const [reached, needed] = [votersReached(frame, target), quorumOf(config)];
  const unreachable = unreachableVoters(frame, member);
  const isPartitioned = voters.some((one) => unreachable.cut.includes(one.name) && isWalled(frame, member, one.ordinal));
  return {
    is: 'quorum',
    name,
    reached,
    isHeard: isHeardByQuorum(frame, target),
    voters: voters.length + config.unplacedVoters,
    needed,
    ...unreachable,
    paused: voters.filter((one) => one.health === 'paused').map((one) => one.name),
    isSplit: isPartitioned && reached + unreachable.cut.length >= needed,
    ask,
  };
}

function blockedBy(rule: MessageRule, name: string): MemberDiagnosis {
  return { is: 'messages', name, message: 'message' in rule ? rule.message : '', isHeld: rule.type === 'hold' };
}

/** The other voters that a member does not reach: they are not running, or a link is cut in at least one direction. */
export function unreachableVoters(
  frame: Frame,
  member: number,
): { readonly stopped: readonly string[]; readonly cut: readonly string[] } {
  const target = frame.members[member - 1];
  const others = frame.members.filter((one) => one.isVoter && one !== target);
  const named = (some: readonly MemberFrame[]) => some.map(({ name }) => name);
  return {
    stopped: named(others.filter((one) => one.health !== 'up')),
    cut: named(others.filter((one) => one.health === 'up' && target !== undefined && !reaches(frame, target, one))),
  };
}
