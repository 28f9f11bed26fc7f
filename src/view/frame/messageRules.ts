/** Describes the message rules that are in effect. */
import {
  endsRule,
  hasLink,
  type Links,
  linksAmong,
  MAX_MEMBERS,
  type MessageFault,
  type MessageRepair,
  type MessageRule,
} from '../../sim/index.ts';
import type { ActionDescription } from './faultTypes.ts';

const PEER_COUNT = MAX_MEMBERS - 1;

/**
 * `members` are the ends of a single link, the one member that all links share, or a group with all its links; otherwise empty.
 * `links` is set unless the members and the variant say exactly which links are meant.
 */
export function describeMessageFault(fault: MessageFault): ActionDescription {
  const scope = scopeOf(fault.links);
  if (fault.type === 'healMessages') return { is: 'heal', members: scope.members.length === 2 ? scope.members : [], text: '' };
  if ('percent' in fault) return { is: fault.type, ...scope, text: fault.percent === 0 ? '' : `${fault.percent}%` };
  if (fault.type === 'reorder') return { is: 'reorder', ...scope, text: fault.delay === 0 ? '' : `${fault.delay / 1_000}\u00a0ms` };
  return { is: fault.type, ...scope, text: fault.message ?? '' };
}

export function typesEndedBy(release: MessageRepair, rules: readonly MessageRule[]): NonNullable<ActionDescription['ended']> {
  const ended = rules.filter((rule) => endsRule(release, rule) && rule.links.some((link) => hasLink(release.links, ...link)));
  const typesOf = (isHeld: boolean) => [
    ...new Set(ended.flatMap((rule) => ('message' in rule && (rule.type === 'hold') === isHeld ? rule.message : []))),
  ];
  return { dropped: typesOf(false), held: typesOf(true) };
}

/** Describes a rule that is in effect among these members. */
export function describeActiveRule(rule: MessageRule, present: readonly number[]): ActionDescription {
  const { links, ...description } = describeMessageFault(rule);
  if (covers(rule.links, present)) return { ...description, members: [], variant: 'all' };
  return links === undefined ? description : withNamedLinks(description, rule.links, present);
}

/** Makes a fault's texts name its links among these members. An isolation is named by its member. */
export function withNamedLinks(description: ActionDescription, links: Links, present: readonly number[]): ActionDescription {
  return description.is === 'isolate' || links.length === 0
    ? description
    : { ...description, links: existingLinks(links, present) };
}

/** Removes the links of unused member slots from a fault's links, unless that would leave none. */
export function existingLinks(links: Links, present: readonly number[]): Links | 'all' {
  const existing = links.filter((link) => link.every((end) => present.includes(end)));
  return covers(links, present) ? 'all' : existing.length > 0 ? existing : links;
}

const covers = (links: Links, group: readonly number[]) =>
  group.length > 2 && linksAmong(group).every((link) => hasLink(links, ...link));

function scopeOf(links: Links): Pick<ActionDescription, 'members' | 'variant' | 'links'> {
  const [first, second] = links;
  if (first === undefined) return { members: [] };
  if (second === undefined) return { members: first, variant: 'oneWay' };
  const [from, to] = first;
  const group = [...new Set(links.flat())].sort();
  if (covers(links, group)) return { members: group.length === MAX_MEMBERS ? [] : group, variant: 'all' };
  const unlessAll = (count: number) => (links.length === count ? {} : { links });
  if (links.every((link) => link[0] === from)) return { members: [from], variant: 'outbound', ...unlessAll(PEER_COUNT) };
  if (links.every((link) => link[1] === to)) return { members: [to], variant: 'inbound', ...unlessAll(PEER_COUNT) };
  const members = first.filter((end) => links.every((link) => link.includes(end))).sort();
  if (members.length === 2) return { members };
  return members.length === 1 ? { members, ...unlessAll(2 * PEER_COUNT) } : { members, links };
}

/** The rules on either direction between two members. */
export function rulesBetween(rules: readonly MessageRule[], a: number, b: number): readonly MessageRule[] {
  return rules.filter(({ links }) => hasLink(links, a, b) || hasLink(links, b, a));
}
