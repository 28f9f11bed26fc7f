/** Chinese messages of the article's companion. */
import type { tutorial as english } from '../en/tutorial.ts';

export const tutorial: typeof english = {
  title: '文章配套练习',
  section: (title) => `原文：${title}`,
  correction: '补充与更正',
  lesson: (title) => `相关课程：${title}`,
  run: (step, all) => (all === 1 ? '执行命令' : `执行命令 ${step}/${all}`),
  actions: { open: '打开演示', play: '播放', wait: '请观察集群…', skip: '快进' },
  failed: '执行失败',
  continue: '继续',
  finish: '完成，去选课程',
  restart: '重新开始',
  list: '目录',
  previous: '上一条',
  next: '下一条',
  leave: '退出练习',
};
