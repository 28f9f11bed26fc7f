/** Chinese messages of the tutorial checklist. */
import type { tutorial as english } from '../en/tutorial.ts';

export const tutorial: typeof english = {
  title: '跟着教程走',
  lead: '《Etcd入门使用》逐条对照：点一下，就打开能看到、能动手的地方。',
  search: '搜索',
  searchHint: '租约、watch、任期……',
  visited: (visited, all) => `已看 ${visited}/${all}`,
  isVisited: '已看',
  goOn: (row) => `从第 ${row} 条继续`,
  nothing: '没有包含这些词的条目。',
  close: '关闭',
  lesson: (title) => `课程：${title}`,
  scene: (title) => `场景：${title}`,
  page: '在页面上',
  scenes: '场景',
  run: (row) => `教程第 ${row} 条`,
  at: (row, all) => `教程 ${row}/${all}`,
  list: '教程的全部条目',
  before: '上一条',
  next: '下一条',
  leave: '离开教程',
};
