/** Chinese messages for a run's branches. */
import type { branches as english } from '../en/branches.ts';

export const branches: typeof english = {
  tree: '本次运行的分支',
  at: (done, seconds) => `${done}（${seconds} 秒）`,
  same: (seconds) => `从 ${seconds} 秒开始`,
  current: (name) => `${name}，当前分支`,
  more: (name) => `“${name}”的更多操作`,
  compare: '并排对比',
  rename: '重命名',
  name: '名称',
  delete: '删除',
  deleted: (name) => `已删除：${name}`,
};
