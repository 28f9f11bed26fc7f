/** Chinese messages of the side-by-side comparison of two runs. */
import type { compare as english } from '../en/compare.ts';

export const compare: typeof english = {
  title: '并排对比',
  preVote: (has) => (has ? '开启 PreVote' : '关闭 PreVote'),
  present: '当前运行',
  close: '关闭',
  opening: '正在把两边重放到同一时刻',
  failed: '其中一条运行记录无法重放。',
  firstMark: { en: 'First difference', zh: '首个差异' },
  first: '首个差异',
  same: '没有差异',
  sameNow: '当前两边一致',
  differing: (parts) => `当前差异：${parts.join('、')}`,
  links: '链路',
  calls: '请求',
};
