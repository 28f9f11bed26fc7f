/** Chinese messages of the top bar's buttons and of the first visit's banner. */
import type { topbar as english } from '../en/topbar.ts';

export const topbar: typeof english = {
  cluster: '集群',
  learn: '学习',
  teach: '教学',
  runs: '运行记录',
  viewSwitch: '显示详略',
  viewModes: { simple: '简洁', detailed: '详细' },
  view: '视图',
  search: '搜索',
  labCommand: { text: '实验室：改动一条规则…', note: '不安全、卡住，还是无害？' },
  unsafe: {
    label: (names) => `不安全：${names}`,
    changed: (names) => `规则已改动：${names}`,
    notEtcd: '这不是 etcd 的真实行为',
    lab: '实验室',
  },
  welcome: {
    label: '欢迎',
    text: '这是一个模拟的 etcd 集群。初学 etcd 或 Raft？',
    start: '从入门课开始',
    article: '《Etcd入门使用》配套练习',
  },
};
