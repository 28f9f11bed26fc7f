/** The network's shape, and what a gesture did to it, in Chinese. */
import type { network as english } from '../en/network.ts';
import { describeLinks } from './actions.ts';
import { list } from './headlineReasons.ts';

function sides(groups: readonly (readonly string[])[]): string {
  if (groups.length > 2 && groups.every((group) => group.length === 1)) return '每个节点各成一组';
  return groups.map((group, index) => `${index === 1 && groups.length === 2 ? '另' : ''}一组是 ${list(group)}`).join('，');
}

export const network: typeof english = {
  links: describeLinks,
  groups: (count, isPast) => (isPast ? `网络仍有 ${count} 个分区` : `网络分成了 ${count} 个分区`),
  joinedByLink: (link) => `两侧只靠 ${link}相连`,
  joinedByMember: (member) => `只有 ${member} 与两侧都能通信`,
  canOnly: {
    send: (member) => `${member} 能发出消息，但收不到消息`,
    receive: (member) => `${member} 能收到消息，但发不出消息`,
  },
  cutLinks: (count, links) => (links ? `${links}已切断` : `有 ${count} 条链路被切断`),
  // The statement has given the number of links already.
  theCutLinks: (links) => (/^\d/.test(links) ? '' : `断开的是 ${links}`),
  groupMembers: sides,
  oneDirection: '该节点的链路都被单向切断了',
  alsoCut: (links) => `另外，${links}也已切断`,
  moved: (member, to) => `已将 ${member} 移到 ${list(to)} 一侧`,
  partitioned: (groups) => `网络分成 ${groups.length} 个分区，${sides(groups)}`,
  cutAndHealed: (cut, healed) => `已切断 ${cut}，并修复 ${healed}`,
  unchanged: '链路状态没有变化',
  withShape: (change, shape) => `${change}，${shape}`,
};
