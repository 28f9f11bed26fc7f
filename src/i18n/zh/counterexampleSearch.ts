/** Chinese messages for the counterexample search in the lab. */
import { memberName } from '../../base/index.ts';
import type { StallCause } from '../../runs/index.ts';
import type { counterexampleSearch as english } from '../en/counterexampleSearch.ts';

function stallCause(cause: StallCause): string {
  if (cause.type === 'olderEntry')
    return `条目 ${cause.index} 来自旧任期（任期 ${cause.term}），Leader ${memberName(cause.leader)} 的提交一直停在它之前。`;
  const [a, b] = cause.pair;
  const reason = {
    keptVotes: '它们都还保留着旧任期的投票',
    equalLogs: '两者日志相同，却都要求对方的日志比自己的新',
    crossedLogs: `两者中 ${memberName(a.member)} 最后一个条目的任期更大（${a.term} > ${b.term}），而 ${memberName(b.member)} 的日志更长（${b.index} > ${a.index}）`,
  }[cause.type];
  return `${memberName(a.member)} 和 ${memberName(b.member)} 互相拒绝投票，因为${reason}。`;
}

export const counterexampleSearch: typeof english = {
  name: '反例搜索',
  about: '在小集群上随机注入故障，最多搜索两分钟；一旦违反不变式，就把那次运行尽量精简。',
  aboutPaper: '在 Raft 论文的集群上随机注入故障，最多搜索两分钟；找到违反不变式或卡住的运行后，把它尽量精简。',
  aboutNoSwitch: '没有打开任何开关，应该搜不到反例。',
  aboutAvailability: '这个开关只影响可用性，不违反任何不变式，应该搜不到反例。',
  start: '搜索反例',
  again: '重新搜索',
  cancel: '取消',
  open: '打开反例',
  timeUsed: '已用搜索时间',
  searching: '正在搜索…',
  tried: (count) => `已尝试 ${count} 个故障序列`,
  shrinking: '已找到反例，正在精简…',
  actionsLeft: (count) => `${count} 个操作`,
  found: (tries, count, members) => `尝试 ${tries} 个故障序列后，在 ${members} 节点集群上找到了反例，共 ${count} 个操作。`,
  stuck: ({ members, cause }) =>
    `集群卡住了。${members.map(memberName).join('、')} 构成多数派且互相连通，但经过 30 个选举超时仍没有 put 提交。${cause === undefined ? '' : stallCause(cause)}`,
  notFound: (tries) => `尝试了 ${tries} 个故障序列，没有找到反例。这不能证明反例不存在。`,
  cancelled: (tries) => `已取消，共尝试 ${tries} 个故障序列。`,
  failed: (error) => `etcdscope 内部出错，搜索已停止：${error}`,
  runTitle: '反例',
};
