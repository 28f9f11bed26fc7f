/** Chinese messages for the counterexample search in the lab. */
import type { counterexampleSearch as english } from '../en/counterexampleSearch.ts';

export const counterexampleSearch: typeof english = {
  name: '反例搜索',
  about: '在小集群上随机注入故障，最多搜索两分钟；一旦违反不变式，就把那次运行尽量精简。',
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
  found: (tries, count, members) => `尝试 ${tries} 个故障序列后找到反例：${members} 节点集群，${count} 个操作。`,
  notFound: (tries) => `尝试了 ${tries} 个故障序列，没有违反不变式。这不能证明反例不存在。`,
  cancelled: (tries) => `已取消，共尝试 ${tries} 个故障序列。`,
  failed: (error) => `etcdscope 内部出错，搜索已停止：${error}`,
  runTitle: '反例',
};
