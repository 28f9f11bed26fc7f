/** Chinese texts of the list of active faults. */
import type { faultList as english } from '../en/faultList.ts';

export const faultList: typeof english = {
  active: '当前故障',
  none: '暂无。点击节点、链路或消息即可注入故障，也可以在终端输入“fault --help”。要制造选票瓜分，请点击一个 Follower。',
  repair: '修复',
  repairOf: (fault) => `修复：${fault}`,
  repairAll: '全部修复',
  pending: '播放后解除',
  inPast: '这里列出的是播放位置上的故障，修复后会从此处新建分支。',
};
