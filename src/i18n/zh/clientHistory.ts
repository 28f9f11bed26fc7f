/** Chinese messages of the client history. */

import type { clientHistory as english } from '../en/clientHistory.ts';
import { propose, rich } from '../richText/proposals.ts';
import { spaced } from './clientName.ts';

export const clientHistory: typeof english = {
  hint: '每个横条是一次请求，从调用到返回。圆点是请求生效的瞬间，连线表示生效的先后顺序。横轴不按时间比例绘制。',
  keys:
    '左右方向键选择上一个或下一个操作，上下方向键切换客户端。Enter 查看请求详情，Shift+Enter 跳转到调用的时刻。' +
    '加减号缩放，Shift 加方向键平移，Home 缩到最小，End 跟随播放位置。',
  none: rich`还没有客户端读写过 key。可以在终端试试 ${propose('put x 1')} 和 ${propose('get x')}。`,
  noneForKey: (key) => `没有操作涉及以“${key}”开头的 key。`,
  keyFilter: 'key 前缀',
  fit: '缩到最小（Home）',
  follow: '跟随播放位置',
  onlyConflict: '只看冲突的操作',
  earlier: '更早',
  later: '更晚',

  serializable: '串行化读',
  stale: '旧值',

  outcomes: {
    waiting: () => ['等待中'],
    ok: (result) => [`成功（${result}）`, '成功'],
    failed: (result) => [`失败（${result}）`, '失败'],
    unknown: (result) => [`${result}，结果未知`, '未知'],
    tookEffect: (result) => [`${result}，但已生效`, '已生效'],
    lost: (result) => [`${result}，写入丢失`, '丢失'],
    okButLost: () => ['已确认，但写入丢失', '丢失'],
  },
  error: '报错',
  branch: (succeeded) => (succeeded ? 'success 分支' : 'failure 分支'),

  verdicts: {
    unchecked: () => ['暂无可检查的内容。', '还没有读写请求返回结果。'],
    holds: () => ['目前满足线性一致性。', '存在一种顺序，能解释所有读写的结果。'],
    serializable: () => ['除串行化读外，目前满足线性一致性。', '存在一种顺序，能解释其余所有读写的结果。'],
    violated: (operation, client) => ['不满足线性一致性。', spaced`${client}看到的${operation}的结果，无法用任何顺序解释。`],
    excused: (operation) => ['不再有保证。', `${operation}与此前的历史矛盾。由于数据曾被清空或替换，这不算违反不变式。`],
    restarted: () => ['未作整体检查。', '已提交的历史曾被丢弃，丢弃前后的结果不作比较。'],
    replaced: (operation) => ['无法判定。', `${operation}来自已被替换的集群或日志，无法检查。`],
    diverged: (operation) => ['无法判定。', `各节点的日志或存储已经不一致，无法检查${operation}。`],
    unapplied: (operation) => ['无法判定。', `${operation}返回时还未被任何节点应用，因此无法检查。`],
    unpredictable: (operation) => ['无法判定。', `无法确定${operation}本应得到什么结果。`],
  },
  allKeys: '该结论针对所有 key。',

  quote: (operation) => `“${operation}”`,
  sentences: (parts) => parts.join(''),
  called: (client, operation, at) => spaced`${client}在 ${at} 调用${operation}。`,
  returned: (member, at) => `${at} 收到 ${member} 的响应。`,
  ended: (at) => `请求在 ${at} 结束。`,
  linearized: (at, revision) => `该操作在 ${at} 生效，revision 为 ${revision}。`,
  allowed: '串行化读不经多数派确认，允许出现这种结果。',

  conflict: {
    realTime: (first, second, firstRevision, secondRevision) =>
      `${first}返回之后才调用${second}，所以前者必须排在前面。但前者的 revision 是 ${firstRevision}，后者却只有 ${secondRevision}。`,
    sameRevision: (first, second, revision) =>
      `${first}和${second}的 revision 都是 ${revision}，但写入的 revision 必须大于排在它之前的所有操作。`,
    responses: (operations) => `无论怎样排列操作，都无法解释${operations.join('与')}的结果。`,
    partOfViolation: '这是相互冲突的操作之一。',
  },
};
