/** Chinese messages of the side-by-side comparison of two runs. */
import type { compare as english } from '../en/compare.ts';

export const compare: typeof english = {
  title: '并排比较',
  preVote: (has) => (has ? '有预投票（PreVote）' : '没有预投票（PreVote）'),
  present: '页面上的运行',
  close: '关闭',
  opening: '正在把两边重演到同一时刻',
  failed: '其中一个无法重演。',
  firstMark: { en: 'First difference', zh: '首个不同' },
  first: '首个不同',
  same: '没有不同',
  sameNow: '此刻两边相同',
  differing: (parts) => `此刻不同：${parts.join('、')}`,
  links: '链路',
  calls: '请求',
};
