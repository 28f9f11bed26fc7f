/** Chinese messages of the tutorial checklist. */
import type { tutorial as english } from '../en/tutorial.ts';

export const tutorial: typeof english = {
  title: '文章配套练习',
  lead: '逐条对照《Etcd入门使用》，点击任意一条即可动手验证。',
  search: '搜索',
  searchHint: '租约、watch、任期……',
  visited: (visited, all) => `已看 ${visited}/${all}`,
  isVisited: '已看',
  continueAt: (row) => `从第 ${row} 条继续`,
  noMatches: '没有匹配的内容。',
  lesson: (title) => `课程：${title}`,
  scene: (title) => `场景：${title}`,
  page: '动手操作',
  run: (row) => `教程第 ${row} 条`,
  at: (row, all) => `教程 ${row}/${all}`,
  opening: '正在打开…',
  runCommand: '执行',
  runStep: (step, all) => `执行 ${step}/${all}`,
  restart: '重来',
  reopen: '打开',
  back: '回到本条',
  list: '教程目录',
  previous: '上一条',
  next: '下一条',
  leave: '退出教程',
};
