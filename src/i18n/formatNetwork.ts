/** Puts the network's shape into words, for the headline, the list of changes, Now, the console and screen readers. */
import { memberName, unreachable } from '../base/index.ts';
import { type ActionDescription, countLinks, groupsIn, hasLink, type NetworkEffect, type NetworkShape } from '../view/index.ts';
import { groupLinks, linkNotation, linksInWords } from './en/actionTexts.ts';
import { capitalized } from './en/lists.ts';
import type { Messages } from './en/messages.ts';
import { type FormattedAction, formatAction } from './formatAction.ts';

type Links = NetworkShape['otherCuts'];

/** A list of links with more English characters than this moves from the statement to the details. */
const MAX_STATED_LENGTH = 56;

export const nameLinks = (links: Links): string => linkNotation(groupLinks(links, memberName));
const wordLinks = (network: Messages['network'], links: Links): string => network.links(groupLinks(links, memberName));
const fitsStatement = (links: Links): boolean => linksInWords(groupLinks(links, memberName)).length <= MAX_STATED_LENGTH;

/** `statement` is one sentence. `details` names the groups and the remaining cuts in sentences, and may be empty. */
export function formatNetwork(messages: Messages, shape: NetworkShape): { readonly statement: string; readonly details: string } {
  const sentence = (clause: string): string => messages.headline.sentence(capitalized(clause));
  return {
    statement: sentence(networkClause(messages, shape)),
    details: detailClauses(messages, shape).filter(Boolean).map(sentence).join(messages.diagnoses.sentenceSeparator),
  };
}

export function networkClause({ network }: Messages, shape: NetworkShape, isPast = false): string {
  switch (shape.type) {
    case 'groups':
      return network.groups(shape.groups.length, isPast);
    case 'joinedByLink':
      return network.joinedByLink(
        network.links([{ from: [memberName(shape.link[0])], to: [memberName(shape.link[1])], isOneWay: false }]),
        isPast,
      );
    case 'joinedByMember':
      return network.joinedByMember(memberName(shape.member), isPast);
    case 'oneWay':
      return network.canOnly[shape.canOnly](memberName(shape.member), isPast);
    case 'links':
      return network.cutLinks(
        countLinks(shape.otherCuts),
        fitsStatement(shape.otherCuts) ? wordLinks(network, shape.otherCuts) : undefined,
      );
    default:
      return unreachable(shape);
  }
}

function detailClauses({ network }: Messages, shape: NetworkShape): readonly string[] {
  const { type, otherCuts } = shape;
  if (type === 'links') return fitsStatement(otherCuts) ? [] : [network.theCutLinks(wordLinks(network, otherCuts))];
  const groups = groupsIn(shape).map((group) => group.map(memberName));
  const outline = type === 'oneWay' ? network.oneDirection : network.groupMembers(groups);
  return otherCuts.length === 0 ? [outline] : [outline, network.alsoCut(wordLinks(network, otherCuts), countLinks(otherCuts))];
}

/** Words what a gesture did, and the shape that resulted unless that is said already or the new cuts are no part of it. */
export function formatNetworkEffect(messages: Messages, { change, shape }: NetworkEffect, isPast: boolean): string {
  const text = formatChange(messages, change);
  if (shape === undefined || shape.type === 'links' || change.type === 'partitioned') return text;
  const isOtherCut = (link: Links[number]): boolean => hasLink(shape.otherCuts, ...link);
  if (change.type === 'links' && change.healed.length === 0 && change.cut.every(isOtherCut)) return text;
  return messages.network.withShape(text, networkClause(messages, shape, isPast));
}

function formatChange(messages: Messages, change: NetworkEffect['change']): string {
  const { network } = messages;
  const action = (is: ActionDescription['is'], subject: Partial<ActionDescription>): FormattedAction =>
    formatAction(messages, { is, members: [], text: '', ...subject });
  if (change.type === 'moved') return network.moved(memberName(change.member), change.to.map(memberName));
  if (change.type === 'partitioned') {
    if (change.groups.length > 2) return network.partitioned(change.groups.map((group) => group.map(memberName)));
    const [smaller = []] = change.groups.toSorted((a, b) => a.length - b.length);
    return action('split', { members: smaller }).active;
  }
  const { cut, healed } = change;
  if (healed.length === 0) return cut.length === 0 ? network.unchanged : action('cut', { links: cut }).done;
  if (healed === 'all' || cut.length === 0) return action('heal', { links: healed }).done;
  return network.cutAndHealed(wordLinks(network, cut), wordLinks(network, healed));
}
