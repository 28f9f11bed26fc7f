/**
 * The faults that act on messages, and the rules that they leave in effect. The kernel and the view keep the rules with the same
 * code.
 */
import type { SimTime } from './scenario.ts';

/** Directed links, as [from, to] ordinals. */
export type Links = readonly (readonly [number, number])[];

/** The Raft messages that travel between members. */
export const RAFT_MESSAGE_TYPES = [
  'MsgApp',
  'MsgAppResp',
  'MsgHeartbeat',
  'MsgHeartbeatResp',
  'MsgPreVote',
  'MsgPreVoteResp',
  'MsgVote',
  'MsgVoteResp',
  'MsgProp',
  'MsgSnap',
  'MsgReadIndex',
  'MsgReadIndexResp',
  'MsgTransferLeader',
  'MsgTimeoutNow',
] as const;

/** `peer` is any of etcd's peer HTTP calls, or a response to one. */
export type LinkMessageType = (typeof RAFT_MESSAGE_TYPES)[number] | 'peer';

/** Acts on the message with this id, if it has this type and is in flight on one of the links. Otherwise it has no effect. */
export type SingleMessageFault = { readonly links: Links; readonly message: LinkMessageType; readonly id: number } & (
  | { readonly type: 'dropMessage' }
  /** Later messages overtake it. No effect on a held message. */
  | { readonly type: 'delayMessage'; readonly delay: SimTime }
  /** No effect on a held message, or on one that {@link canDuplicate} excludes. */
  | { readonly type: 'duplicateMessage' }
);

/**
 * A fault that stays in effect. On each link, it replaces an earlier rule for the same thing; a `percent` or `delay` of 0 only ends
 * that.
 */
export type MessageRule =
  /** Drops the next message of the type that is sent on each of the links. These add up. */
  | { readonly type: 'dropNext'; readonly links: Links; readonly message: LinkMessageType }
  /** Both also take the messages that are in flight. */
  | { readonly type: 'drop'; readonly links: Links; readonly message: LinkMessageType }
  | { readonly type: 'hold'; readonly links: Links; readonly message: LinkMessageType }
  | { readonly type: 'loss'; readonly links: Links; readonly percent: number }
  | { readonly type: 'duplicate'; readonly links: Links; readonly percent: number }
  /** Delays each message by a random time up to `delay`, so that later ones can overtake it. */
  | { readonly type: 'reorder'; readonly links: Links; readonly delay: SimTime };

export type MessageRepair =
  /** Ends the rules for this type, or for all types, and sends the held messages on. */
  | { readonly type: 'release'; readonly links: Links; readonly message?: LinkMessageType }
  /** As `release` of all types, and also ends random loss, duplication and reordering. */
  | { readonly type: 'healMessages'; readonly links: Links };

export type MessageFault = SingleMessageFault | MessageRule | MessageRepair;

/** A link holds at most this many messages and drops further ones, as a full send buffer does. */
export const MAX_HELD_MESSAGES = 256;

/** etcd would apply a repeated proposal or peer call twice. It relies on TCP to prevent that. */
export function canDuplicate(message: LinkMessageType): boolean {
  return message !== 'MsgProp' && message !== 'peer';
}

/** Both directions between every two of these members. */
export function linksAmong(members: readonly number[]): Links {
  return members.flatMap((from) => members.flatMap((to) => (from === to ? [] : [[from, to] as const])));
}

export function hasLink(links: Links, from: number, to: number): boolean {
  return links.some((link) => link[0] === from && link[1] === to);
}

export function linksWithRules(links: Links, rules: readonly MessageRule[]): Links {
  return links.filter((link) => rules.some((rule) => hasLink(rule.links, ...link)));
}

/** Whether `fault` ends `rule` on the links that they share. */
export function endsRule(fault: MessageRule | MessageRepair, rule: MessageRule): boolean {
  switch (fault.type) {
    case 'healMessages':
      return true;
    case 'release':
      return 'message' in rule && (fault.message === undefined || fault.message === rule.message);
    case 'dropNext':
      return false;
    case 'drop':
    case 'hold':
      return (rule.type === 'drop' || rule.type === 'hold') && rule.message === fault.message;
    default:
      return rule.type === fault.type;
  }
}

/** Whether the fault is in effect afterwards, unlike one that only ends others. */
export function isMessageRule<Fault extends MessageRule | MessageRepair>(fault: Fault): fault is Fault & MessageRule {
  const known: MessageRule | MessageRepair = fault;
  if (known.type === 'release' || known.type === 'healMessages') return false;
  return 'percent' in known ? known.percent > 0 : !('delay' in known) || known.delay > 0;
}

/** The rules in effect after a fault, oldest first. Each keeps only the links on which it still applies. */
export function rulesAfter<Extra>(
  rules: readonly (MessageRule & Extra)[],
  fault: (MessageRule | MessageRepair) & Extra,
): readonly (MessageRule & Extra)[] {
  const remaining = rules.flatMap((rule) => (endsRule(fault, rule) ? withoutLinks(rule, fault.links) : [rule]));
  return isMessageRule(fault) && fault.links.length > 0 ? [...remaining, fault] : remaining;
}

/** The rules after the oldest `dropNext` for this type has dropped its message on a link. */
export function rulesAfterDropNext<Rule extends MessageRule>(
  rules: readonly Rule[],
  message: LinkMessageType,
  from: number,
  to: number,
): readonly Rule[] {
  const used = rules.findIndex((rule) => rule.type === 'dropNext' && rule.message === message && hasLink(rule.links, from, to));
  return rules.flatMap((rule, i) => (i === used ? withoutLinks(rule, [[from, to]]) : [rule]));
}

function withoutLinks<Rule extends MessageRule>(rule: Rule, removed: Links): Rule[] {
  const links = rule.links.filter((link) => !hasLink(removed, ...link));
  return links.length === 0 ? [] : [{ ...rule, links }];
}
