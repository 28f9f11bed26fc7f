/** Chinese messages of the client history. */
import type { clientHistory as english } from '../en/clientHistory.ts';

export const clientHistory: typeof english = {
  hint: '每个横条是一次操作，从调用到返回。圆点是线性化点，即操作生效的瞬间，连线表示它们的先后顺序。横轴不按时间比例绘制。',
  keys:
    '左右方向键选择上一个或下一个操作，上下方向键切换客户端。Enter 查看请求详情，Shift+Enter 跳转到调用的时刻。' +
    '加减号缩放，Shift 加方向键平移，Home 缩到最小，End 跟随播放位置。',
  none: '还没有客户端读写过 key。可以在终端试试 put x 1 和 get x。',
  noneForKey: (key) => `没有操作涉及以“${key}”开头的 key。`,
  keyFilter: 'key 前缀',
  fit: '缩到最小（Home）',
  follow: '跟随播放位置',
  onlyConflict: '只看冲突的操作',
  earlier: '更早的操作',
  later: '更晚的操作',

  results: {
    notFound: '不存在',
    keys: (count) => `${count} 个 key`,
    deleted: (count) => `删除 ${count} 个`,
    written: (revision) => `rev ${revision}`,
    txn: (succeeded) => (succeeded ? 'SUCCESS' : 'FAILURE'),
    ok: 'OK',
    failed: '失败',
    unknown: '结果未知',
    open: '等待中',
  },
  serializable: '串行化读',
  staleAllowed: '旧数据，允许',
  stale: '旧数据',

  quote: (operation) => `“${operation}”`,
  sentences: (parts) => parts.join(''),
  called: (client, operation, at) => `${client} 在 ${at} 调用${operation}。`,
  returned: (member, at) => `${at} 收到 ${member} 的响应。`,
  failed: (at) => `请求在 ${at} 失败，没有生效。`,
  unknown: (at) => `请求在 ${at} 结束但没有结果，客户端无法判断它是否生效。`,
  linearized: (at, revision) => `它在 ${at} 生效，revision 为 ${revision}。`,
  current: '串行化读不经多数派确认，可能读到旧数据；这次读到的是最新的。',
  allowed: (client, read) => `${client} 的${read}读到了旧数据，这是允许的：串行化读不经多数派确认。`,
  behind: (member, revision, count) => `${member} 当时在 revision ${revision}，落后 ${count} 个 revision。`,
  missed: (write, ago) => `这次没读到 ${ago} 前已返回的${write}。`,
  missedUnnamed: '这次没读到一次已返回的写入。',
  missedNothing: '所读的 key 没有漏掉已确认的写入。',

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
