/** The desktop layout: the tabs of the views, and maximizing regions. */
import type { workbench as english } from '../en/workbench.ts';

export const workbench: typeof english = {
  store: '存储',
  moreViews: (selected) => (selected === undefined ? '更多视图' : `${selected}，更多视图`),
  sequenceTab: '时序图',
  chooseView: '选择视图',
  showInStore: '在存储中查看',
  tabs: { console: '终端', timeline: '时间线', sequence: '时序图', events: '事件', history: '客户端历史' },
  branches: (count) => `${count} 个分支`,
  maximize: {
    stage: '最大化集群图',
    view: '最大化当前视图',
    quorum: '最大化变化列表',
    panel: '最大化面板',
    console: '最大化终端',
  },
  restore: '还原布局',
};
