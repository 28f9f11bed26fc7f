/** Describes the message rules that are in effect, and finds the one that keeps members from exchanging a type of message. */
import { hasLink, type LinkMessageType, type Links, type MessageFault, type MessageRule } from '../../sim/index.ts';
import type { ActionDescription } from './faultTypes.ts';
import type { Frame, MemberFrame } from './frame.ts';
import { hasQuorum } from './quorum.ts';
import { canLead, reachOf } from './reachability.ts';

/** `members` are the ends of a single link, or the one member that all links share; otherwise empty. */
export function describeMessageFault(fault: MessageFault): ActionDescription {
  const scope = scopeOf(fault.links);
  if (fault.type === 'healMessages') return { is: 'heal', members: scope.members.length === 2 ? scope.members : [], text: '' };
  if ('percent' in fault) return { is: fault.type, ...scope, text: fault.percent === 0 ? '' : `${fault.percent}%` };
  if (fault.type === 'reorder') return { is: 'reorder', ...scope, text: fault.delay === 0 ? '' : `${fault.delay / 1_000}\u00a0ms` };
  return { is: fault.type, ...scope, text: fault.message ?? '' };
}

function scopeOf(links: Links): Pick<ActionDescription, 'members' | 'variant'> {
  const [first, second] = links;
  if (first === undefined) return { members: [] };
  if (second === undefined) return { members: first, variant: 'oneWay' };
  return { members: first.filter((end) => links.every((link) => link.includes(end))).sort() };
}

/** The rules on either direction between two members. */
export function rulesBetween(rules: readonly MessageRule[], a: number, b: number): readonly MessageRule[] {
  return rules.filter(({ links }) => hasLink(links, a, b) || hasLink(links, b, a));
}

/** The rule that lets no message of this type through. */
export function blockingRule<Rule extends MessageRule>(
  rules: readonly Rule[],
  message: LinkMessageType,
  from: number,
  to: number,
): Rule | undefined {
  const blocks = (rule: MessageRule) =>
    rule.type === 'loss' ? rule.percent === 100 : (rule.type === 'drop' || rule.type === 'hold') && rule.message === message;
  return rules.find((rule) => blocks(rule) && hasLink(rule.links, from, to));
}

export type RaftRequest = 'MsgApp' | 'MsgHeartbeat' | 'MsgPreVote' | 'MsgVote' | 'MsgReadIndex';

/** The rule that blocks a request or its response. */
export function ruleAgainstRequest<Rule extends MessageRule>(
  rules: readonly Rule[],
  request: RaftRequest,
  from: number,
  to: number,
): Rule | undefined {
  return blockingRule(rules, request, from, to) ?? blockingRule(rules, `${request}Resp`, to, from);
}

/** A rule without which the member would get a quorum of responses to this request. */
export function ruleAgainstQuorum(frame: Frame, member: MemberFrame, request: RaftRequest): MessageRule | undefined {
  const { rules } = frame.faults;
  if (rules.length === 0) return undefined;
  const reached = reachOf(frame, member);
  const ruleOn = (other: number) => ruleAgainstRequest(rules, request, member.ordinal, other);
  const responding = reached.filter((other) => ruleOn(other) === undefined);
  if (hasQuorum(frame.config, responding) || !hasQuorum(frame.config, reached)) return undefined;
  return reached.map(ruleOn).find((rule) => rule !== undefined);
}

/** The rule that keeps a write or a linearizable read at this member from completing. */
export function ruleAgainstCall(frame: Frame, member: MemberFrame, leader: MemberFrame, isRead: boolean): MessageRule | undefined {
  const { rules } = frame.faults;
  const [at, head] = [member.ordinal, leader.ordinal];
  if (isRead) return ruleAgainstRequest(rules, 'MsgReadIndex', at, head) ?? ruleAgainstQuorum(frame, leader, 'MsgHeartbeat');
  return (
    blockingRule(rules, 'MsgProp', at, head) ??
    ruleAgainstQuorum(frame, leader, 'MsgApp') ??
    blockingRule(rules, 'MsgApp', head, at)
  );
}

/** The rule that keeps a member from winning an election. */
export function ruleAgainstElection(frame: Frame, member: MemberFrame): MessageRule | undefined {
  return (
    ruleAgainstQuorum(frame, member, 'MsgVote') ??
    (member.role === 'preCandidate' ? ruleAgainstQuorum(frame, member, 'MsgPreVote') : undefined)
  );
}

/** A rule in the way of an election, if every member whose links would allow it to lead has one. */
export function ruleAgainstAnyElection(frame: Frame): MessageRule | undefined {
  if (frame.faults.rules.length === 0) return undefined;
  const obstacles = frame.members.filter((member) => canLead(frame, member)).map((member) => ruleAgainstElection(frame, member));
  return obstacles.includes(undefined) ? undefined : obstacles[0];
}
