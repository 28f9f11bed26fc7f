/** Chinese messages of the top bar's buttons and of the first visit's banner. */
import type { topbar as english } from '../en/topbar.ts';

export const topbar: typeof english = {
  cluster: '集群',
  learn: '学习',
  runs: '运行记录',
  view: '视图',
  search: '搜索',
  welcome: {
    label: '欢迎',
    text: '这是一个模拟的 etcd 集群：让节点宕机、切断链路，看 Raft 如何应对。',
    lesson: '从第一课开始',
    tutorial: '入门教程',
    explore: '自由探索',
  },
};
