/** Chinese messages of a scene's task, and of links that name a lesson or scene. */
import type { contentLinks as english } from '../en/contentLinks.ts';

export const contentLinks: typeof english = {
  task: '场景任务',
  hideTask: '隐藏任务',
  copy: '复制链接',
  copied: '已复制',
  unknown: {
    lesson: (id) => `找不到课程“${id}”`,
    drill: (id) => `找不到演练“${id}”`,
    scene: (id) => `找不到场景“${id}”`,
    lab: (id) => `找不到开关“${id}”`,
  },
  choose: '链接可能有误或已过期。可以从下面选一个，也可以稍后到“学习”里找。',
};
