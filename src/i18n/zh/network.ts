/** The network's shape, and what a gesture did to it, in Chinese. */
import type { network as english } from '../en/network.ts';
import { list } from './headlineReasons.ts';

export const network: typeof english = {
  groups: (count, isPast) => (isPast ? `当时仍有 ${count} 个分区` : `网络分成了 ${count} 个分区`),
  joinedByLink: (link, isPast) => `${isPast ? '当时' : ''}两侧只靠链路 ${link} 相连`,
  joinedByMember: (member, isPast) => `${isPast ? '当时' : ''}只有 ${member} 与两侧都能通信`,
  canOnly: {
    send: (member, isPast) => `${member} ${isPast ? '当时' : ''}能发出消息，但收不到其他节点的消息`,
    receive: (member, isPast) => `${member} ${isPast ? '当时' : ''}能收到消息，但其他节点收不到它的消息`,
  },
  cutLinks: (count, links) => (count === 1 ? `链路 ${links} 已切断` : `有 ${count} 条链路被切断${links ? `：${links}` : ''}`),
  theCutLinks: (links) => `被切断的链路是 ${links}`,
  groupMembers: (groups) =>
    groups.length === 2
      ? `一侧是 ${groups.map(list).join('，另一侧是 ')}`
      : groups.map((group) => `${list(group)} ${group.length > 1 ? '在同一个分区' : '单独一个分区'}`).join('，'),
  oneDirection: '它的链路都被单向切断',
  alsoCut: (links) => `链路 ${links} 也已切断`,
  moved: (member, to) => `已将 ${member} 移到 ${list(to)} 一侧`,
  partitioned: (groups) => `网络分成 ${groups.length} 个分区：${groups.map(list).join(' | ')}`,
  cutAndHealed: (cut, healed) => `已切断 ${cut}，并恢复 ${healed}`,
  unchanged: '链路状态没有变化',
  withShape: (change, shape) => `${change}：${shape}`,
};
