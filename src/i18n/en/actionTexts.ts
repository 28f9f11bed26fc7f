/** The types of an action's texts, and what they are formatted from. */
import { memberName } from '../../base/index.ts';
import type { ActionDescription } from '../../view/index.ts';
import type { NamePlace, Names } from './clientName.ts';
import { list } from './lists.ts';

/** An `ActionDescription` with the members' names. `name` is the first name; '' if there is none. */
export interface ActionSubject extends Pick<ActionDescription, 'text' | 'variant' | 'links' | 'ended'> {
  readonly names: readonly string[];
  readonly name: string;
  /** `n1–n2`; '' unless there are exactly two members. */
  readonly link: string;
  /** The links in English words, or as `n3 → n4, n5` if all are one-way. It is empty if they are unknown, or all links. */
  readonly path: string;
  /** The links of `path`, for a language that says them in words. */
  readonly linkGroups: readonly LinkGroup[];
  /** The name of the client of a client fault. */
  client(place: NamePlace): string;
}

/** The links from each of some members to each of some others. */
export interface LinkGroup {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly isOneWay: boolean;
}

export interface ActionTexts {
  /** From longest to shortest. Only the sequence diagram uses the shorter ones. */
  label(subject: ActionSubject): readonly string[];
  /** While it waits for playback. Default: the longest label. */
  pending?(subject: ActionSubject): string;
  /** The toast. */
  done(subject: ActionSubject): string;
  /** The console's answer, which has room for a reason. Default: the toast. */
  answer?(subject: ActionSubject): string;
  /** In the list of active faults. Default: the toast. */
  active?(subject: ActionSubject): string;
  /** The name of a branch that has the action. Default: the toast. */
  branch?(subject: ActionSubject): string;
  /** The name of a branch that lacks it. */
  branchWithout(subject: ActionSubject): string;
}

export function subjectOf(
  { is: _, members, ...rest }: ActionDescription,
  { member: nameOf, client }: Names,
  listSeparator = ', ',
): ActionSubject {
  const names = members.map(nameOf);
  const ends = members.length === 2 ? members.toSorted((a, b) => a - b) : [];
  const between = names.length < 2 ? [] : [{ from: names.slice(0, 1), to: names.slice(1), isOneWay: rest.variant === 'oneWay' }];
  const linkGroups = typeof rest.links === 'object' ? groupLinks(rest.links, nameOf) : between;
  return {
    ...rest,
    linkGroups,
    names,
    name: rest.variant === 'each' ? names.join(listSeparator) : (names[0] ?? ''),
    link: ends.map(nameOf).join('–'),
    path: linkGroups.every(({ isOneWay }) => isOneWay) ? linkNotation(linkGroups) : linksInWords(linkGroups),
    client: (place) => client(Number(rest.text), place),
  };
}

/**
 * Takes the member with the most links, and all members that have the same ones, and then groups the rest. Two-way links come
 * first.
 */
export function groupLinks(links: readonly (readonly [number, number])[], nameOf: Names['member']): readonly LinkGroup[] {
  const twoWay = links.filter(([from, to]) => links.some(([a, b]) => a === to && b === from));
  const isOneWay = twoWay.length === 0;
  const chosen = isOneWay ? links : twoWay;
  const members = [...new Set(chosen.flat())].sort();
  const targetsOf = (from: number) => members.filter((to) => chosen.some(([a, b]) => a === from && b === to));
  const [targets] = members.map(targetsOf).sort((a, b) => b.length - a.length);
  if (targets === undefined) return [];
  const sources = members.filter((from) => `${targetsOf(from)}` === `${targets}`);
  const isNamed = (from: number, to: number) => sources.includes(from) && targets.includes(to);
  const rest = links.filter(([from, to]) => !isNamed(from, to) && !isNamed(to, from));
  return [{ from: sources.map(nameOf), to: targets.map(nameOf), isOneWay }, ...groupLinks(rest, nameOf)];
}

/** `n1 – n2; n3 → n4, n5` */
export function linkNotation(groups: readonly LinkGroup[]): string {
  return groups.map(({ from, to, isOneWay }) => `${from.join(', ')} ${isOneWay ? '→' : '–'} ${to.join(', ')}`).join('; ');
}

/** A noun phrase, such as "the link between n1 and n2" or "the links of n1 to n2 and n3, and n4 → n5". */
export function linksInWords(groups: readonly LinkGroup[]): string {
  const isSingle = ({ from, to }: LinkGroup): boolean => from.length + to.length === 2;
  const parts = groups.map((group) => {
    if (group.isOneWay) return linkNotation([group]);
    return isSingle(group) ? `between ${group.from[0]} and ${group.to[0]}` : `of ${list(group.from)} to ${list(group.to)}`;
  });
  return `the ${groups.length === 1 && groups.every(isSingle) ? 'link' : 'links'} ${parts.join(', and ')}`;
}

/** A sentence names this many active faults, and counts the rest. */
export const NAMED_FAULTS = 2;

/** @param faults of members and links, not of clients */
export function nameFaults(
  actions: Readonly<Record<ActionDescription['is'], ActionTexts>>,
  faults: readonly ActionDescription[],
  limit = NAMED_FAULTS,
  listSeparator?: string,
): { readonly named: readonly string[]; readonly more: number } {
  const named = faults.slice(0, limit).map((fault) => {
    const texts = actions[fault.is];
    const subject = subjectOf(fault, { member: memberName, client: String }, listSeparator);
    return texts.active?.(subject) ?? texts.done(subject);
  });
  return { named, more: faults.length - named.length };
}
