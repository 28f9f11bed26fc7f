/** The network's shape, and what a gesture did to it. These are clauses, of which `formatNetwork.ts` makes sentences and rows. */
import { linksInWords } from './actionTexts.ts';
import { list, numberWord } from './lists.ts';

type Names = readonly string[];

export const network = {
  /** The other messages take links in these words. */
  links: linksInWords,
  groups: (count: number, isPast: boolean) =>
    isPast ? `${numberWord(count)} groups remained` : `the network is split into ${numberWord(count)} groups`,
  joinedByLink: (link: string, isPast: boolean) => `only ${link} ${isPast ? 'joined' : 'joins'} the two sides`,
  joinedByMember: (member: string, isPast: boolean) => `only ${member} ${isPast ? 'reached' : 'reaches'} both sides`,
  canOnly: {
    send: (member: string, isPast: boolean) => `${member} ${isPast ? 'could send, but heard' : 'can send, but hears'} no one`,
    receive: (member: string, isPast: boolean) =>
      `${member} ${isPast ? 'could receive, but no one heard' : 'can receive, but no one hears'} it`,
  },
  /** `links` is undefined if they are too many to name. */
  cutLinks: (count: number, links: string | undefined) =>
    `${links ?? `${numberWord(count)} links`} ${count === 1 ? 'is' : 'are'} cut`,
  theCutLinks: (links: string) => `they are ${links}`,
  groupMembers: ([first = [], ...others]: readonly Names[]) =>
    others.length === 1
      ? `one side has ${list(first)}, and the other has ${list(others.flat())}`
      : `one group has ${list(first)}, ${others.map((group, i) => `${i === others.length - 1 ? 'and the last' : 'another'} has ${list(group)}`).join(', ')}`,
  oneDirection: 'its links are cut in one direction',
  alsoCut: (links: string, count: number) => `${links} ${count === 1 ? 'is' : 'are'} also cut`,
  moved: (member: string, to: Names) => `Moved ${member} to the side of ${list(to)}`,
  partitioned: (groups: readonly Names[]) =>
    `Partition into ${numberWord(groups.length)} groups: ${groups.map((group) => group.join(', ')).join(' | ')}`,
  cutAndHealed: (cut: string, healed: string) => `Cut ${cut}, and restored ${healed}`,
  unchanged: 'The links stayed as they were',
  withShape: (change: string, shape: string) => `${change}: ${shape}`,
};
