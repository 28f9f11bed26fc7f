/** Chinese messages for *Find the bug*. */
import type { mystery as english } from '../en/mystery.ts';

export const mystery: typeof english = {
  title: '找 bug',
  numbered: (number, count) => `找 bug：第 ${number} 题，共 ${count} 题。`,
  task: (isStuck) =>
    `这不是 etcd 的行为：有一条规则写错了，集群会${isStuck ? '卡住' : '违反安全性'}。请单步查看，在规则面板中指出违反图 2 的决定。`,
  solved: (name, rule) => `答对了。bug 是 ${name}，出在“${rule}”这条规则。`,
  givenUp: (name, rule) => `bug 是 ${name}，出在“${rule}”这条规则。`,
  showRules: '规则面板',
  giveUp: '看答案',
  replay: '带讲解重放',
  next: '下一题',
  close: '退出找 bug',
  pick: 'bug 在这里',
  isBug: '这个决定违反了图 2。',
  isDeparture: '不是 bug：etcd 在这里有意与图 2 不同。',
  isCorrect: '不是 bug：在这个状态下，正确的节点也会这样做。',
};
