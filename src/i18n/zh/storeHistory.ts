/** Chinese messages of a watch's events, expired leases, locks and elections, and a key's link to its log entry. */
import type { storeHistory as english } from '../en/storeHistory.ts';

export const storeHistory: typeof english = {
  entryColumn: '日志',
  showEntry: (key, index) => `查看最后修改 ${key} 的条目 ${index}`,
  events: {
    title: (count) => (count === 0 ? '还没有事件' : count === 1 ? '1 个事件' : `${count} 个事件，最新的在前`),
    revision: (revision) => `rev ${revision}`,
    more: (count) => `显示更早的 ${count} 个`,
    fewer: '收起',
    omitted: (count) => `更早的 ${count} 个事件未列出，可回退时间查看。`,
  },
  expired: {
    title: '最近过期',
    at: (clock) => `于 ${clock} 撤销`,
    entry: (index) => `条目 ${index}`,
    deleted: (count) => (count === 0 ? '未删除 key' : `删除了 ${count} 个 key`),
    why: '为什么？',
  },
  locks: {
    region: '锁与选主',
    kinds: { lock: '锁', election: '选主' },
    order: '按 create_revision 排队',
    holds: (kind) => (kind === 'lock' ? '持有' : '当选'),
    waits: (position) => `等待第 ${position} 位`,
    otherKey: (key) => `key ${key}`,
    lease: (id) => `租约 ${id}`,
    more: (count) => `另有 ${count} 个在等待`,
  },
};
