/** Chinese messages of the client history. */

import type { clientHistory as english } from '../en/clientHistory.ts';
import { propose, rich } from '../richText/proposals.ts';

export const clientHistory: typeof english = {
  hint: '每个横条是一次操作，从调用到返回。圆点是线性化点，即操作生效的瞬间，连线表示它们的先后顺序。横轴不按时间比例绘制。',
  keys:
    '左右方向键选择上一个或下一个操作，上下方向键切换客户端。Enter 查看请求详情，Shift+Enter 跳转到调用的时刻。' +
    '加减号缩放，Shift 加方向键平移，Home 缩到最小，End 跟随播放位置。',
  none: rich`还没有客户端读写过 key。可以在终端试试 ${propose('put x 1')} 和 ${propose('get x')}。`,
  noneForKey: (key) => `没有操作涉及以“${key}”开头的 key。`,
  keyFilter: 'key 前缀',
  fit: '缩到最小（Home）',
  follow: '跟随播放位置',
  onlyConflict: '只看冲突的操作',
  earlier: '更早的操作',
  later: '更晚的操作',

  serializable: '串行化读',
  stale: '旧数据',

  quote: (operation) => `“${operation}”`,
  sentences: (parts) => parts.join(''),
  called: (client, operation, at) => `${client} 在 ${at} 调用${operation}。`,
  returned: (member, at) => `${at} 收到 ${member} 的响应。`,
  ended: (at) => `请求在 ${at} 结束。`,
  linearized: (at, revision) => `它在 ${at} 生效，revision 为 ${revision}。`,
  allowed: '这是允许的：串行化读不经多数派确认。',

  conflict: {
    title: '不满足线性一致性。',
    realTime: (first, second, firstRevision, secondRevision) =>
      `${first}返回之后才调用${second}，所以前者必须排在前面。但前者的 revision 是 ${firstRevision}，后者却只有 ${secondRevision}。`,
    sameRevision: (first, second, revision) =>
      `${first}和${second}的 revision 都是 ${revision}，但写入的 revision 必须大于排在它之前的所有操作。`,
    responses: (operations) => `无论怎样排列操作，都无法解释${operations.join('与')}的结果。`,
    partOfViolation: '它是冲突的操作之一。',
  },
};
