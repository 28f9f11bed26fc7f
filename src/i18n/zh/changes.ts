/** The list of changes, in Chinese. */
import type { changes as english } from '../en/changes.ts';
import { spaced } from './clientName.ts';

export const changes: typeof english = {
  title: '发生了什么',
  empty: '你的操作和随后的变化会列在这里。',
  truncated: '较早的记录只列出操作。点击一个操作，可以查看当时的变化和更早的记录。',
  earlier: '更早',
  earlierTitle: '滚动到更早的记录',
  later: '之后',
  laterTitle: '滚动到之后的操作',
  goTo: '跳转到对应时刻',
  actors: { user: '你', script: '脚本', chaos: '混沌测试' },
  ended: (line) => `“${line}”无法继续运行，已被页面结束。`,
  atLive: '现在',
  inPast: '当时',
  // A label reads as an order. It is kept for a start, whose confirmation would call it unfinished for good.
  action: (label, _isLeader, done = label) => (done.startsWith('正在') ? label : done),
  leader: (name) => `Leader ${name}`,
  memberRequests: (member, added) => ({
    moveLeader: `将 Leader 转移给 ${member}`,
    memberAdd: `添加节点 ${member}`,
    learnerAdd: `添加 Learner ${member}`,
    memberPromote: `将 ${member} 提升为投票节点`,
    memberRemove: `将 ${member} 移出集群`,
    memberReplace: `将 ${member} 替换为 ${added}`,
  }),
  now: {
    leads: (leader, term, isStill) => `Leader ${isStill ? '仍' : ''}是 ${leader}（任期 ${term}）`,
    tolerance: (count, isMore) => {
      if (count === 0) return isMore ? '再有 1 个节点故障就可能无法写入' : '集群没有容错能力';
      return `${isMore ? '还' : ''}可容忍 ${count} 个节点故障`;
    },
    conflict({ index, terms, isUndecided }) {
      const holders = terms.map(
        ({ term, members, isCommitted }) => `${members.join('、')} 是任期 ${term} 的条目${isCommitted ? '（已提交）' : ''}`,
      );
      return `索引 ${index} 冲突${isUndecided ? '，尚未提交' : ''}：${holders.join('，')}`;
    },
    oldData: (members) => `${members.join('、')} 的数据落后了`,
    removed: '该节点已被移除，不再接受写入',
    leasesStopped: '没有 Leader，租约不会过期',
    lock: (client, name) => spaced`${client}持有锁 ${name}`,
    writes: { kept: '已确认的写入都没有丢失', lost: '有已提交的写入丢失' },
    alarm: (alarm) => `有 ${alarm} 告警`,
  },
};
