/** Chinese messages of the Store's details: keys, watches, leases, locks, and the selected version of a key. */
import type { storeDetails as english } from '../en/storeDetails.ts';

export const storeDetails: typeof english = {
  label: '详情：',
  names: { keys: '键值', watches: 'Watch', leases: '租约' },
  defaultMember: '数据最新的节点',
  version: {
    title: '选中的版本',
    deleted: (revision) => `在 revision ${revision} 被删除`,
    noLease: '无',
    truncated: (size) => `…（共 ${size}）`,
    toEntry: (index) => `Raft index ${index} →`,
    toEntryTitle: '查看产生这次修改的日志条目',
    back: (revision) => `← 返回存储中的 revision ${revision}`,
    show: (revision) => `${revision}（在存储中查看）`,
  },
  stopped: (name) => `${name} 未运行`,
  stoppedWhy: (name) =>
    `节点无法处理读请求，因此不显示 key。数据和日志仍在磁盘上：${name} 重启后会加载存储，并继续应用已提交的条目。`,
  joining: (name) => `${name} 尚未启动`,
  joiningWhy: '该节点还没有数据，启动后会从 Leader 同步。',
  showOther: (name) => `查看 ${name}`,
  keys: {
    at: (revision) => `revision ${revision}`,
    find: 'key 前缀',
    findShort: '前缀',
    more: (shown, all) => `共 ${all} 个 key，已显示 ${shown} 个，其余可按前缀筛选。`,
    showMore: '显示更多',
    newest: '回到最新',
    columns: {
      key: 'key',
      value: 'value',
      valueAt: (revision) => `${revision} 时的值`,
      version: 'version',
      created: 'create_revision',
      modified: 'mod_revision',
      lease: '租约',
      index: 'Raft index',
    },
    showEntry: (key, index) => `查看修改了 ${key} 的条目 ${index}`,
    deletedAt: (revision) => `于 ${revision} 删除`,
    select: (revision) => `选中 revision ${revision}`,
    follow: (key) => `在各节点下方显示 ${key}`,
    emptyTitle: '暂无 key',
    emptyAction: '写入 key',
    noMatches: (prefix) => `没有以 ${prefix} 开头的 key。`,
    notYet: (revision) => `revision ${revision} 时还没有 key。`,
  },
  watches: {
    note: (open) => `${open} 个进行中`,
    emptyTitle: '暂无 watch',
    emptyWhy: 'watch 会实时推送 key 的每次变更。',
    emptyAction: (key) => `watch ${key}`,
    synced: '已同步',
    syncedWhy: (name, revision) => `与 ${name} 一致，revision ${revision}`,
    behind: '节点落后',
    behindWhy: (name, revision, clusterRevision) => `${name} 还在 revision ${revision}，集群已到 ${clusterRevision}`,
    catchingUp: '追赶中',
    catchingUpWhy: (at, revision, missed) => `已同步到 revision ${at}，最新为 ${revision}；正在读取历史，待发送：${missed}`,
    blocked: '阻塞',
    blockedWhy: (at, revision, missed) => `已同步到 revision ${at}，最新为 ${revision}；发送缓冲已满，待发送：${missed}`,
    missed: (count) => (count >= 1000 ? '至少 1000 个事件' : `${count} 个事件`),
    ahead: '等待中',
    aheadWhy: (start, revision) => `等待 revision ${start}，最新为 ${revision}`,
    disconnected: '连接中断',
    disconnectedWhy: (next) => (next === 0 ? '客户端正在重连' : `客户端正在重连，将从 revision ${next} 续传`),
    cancelled: '已取消',
    compactedWhy: (revision) =>
      `历史已压缩到 revision ${revision}，可能漏掉了事件：请重新读取 key，再从该次读取的 revision + 1 开始 watch`,
    ended: '已结束',
    endedWhy: '由客户端结束',
    eventInFlight: '事件推送中',
    range: (watch) => {
      switch (watch.range) {
        case 'key':
          return watch.key;
        case 'prefix':
          return `${watch.key}…`;
        case 'from':
          return `从 ${watch.key} 起`;
        case 'all':
          return '所有 key';
        case 'range':
          return `${watch.key} 到 ${watch.rangeEnd} 之前`;
      }
    },
    from: (revision) => (revision === 0 ? '只接收创建之后的事件' : `从 revision ${revision} 起`),
    only: { put: '仅 PUT', delete: '仅 DELETE' },
    withPrevious: '附带 prev_kv',
    endedHeading: '已结束',
  },
  leases: {
    emptyTitle: '暂无租约',
    emptyWhy: '租约带有存活时间（TTL），过期后绑定的 key 会被删除。',
    emptyAction: '创建 60 秒的租约',
    remaining: (seconds, ttl) => `共 ${ttl} 秒，剩余 ${seconds} 秒`,
    remainingWhy: (leader) => `以 Leader ${leader} 的时钟为准`,
    remainingAfterReset: (seconds) => `剩余 ${seconds} 秒`,
    remainingAfterResetWhy: (leader) => `新 Leader ${leader} 重置了 TTL，并加上一个选举超时`,
    paused: '暂停',
    pausedWhy: '没有 Leader 时租约不会过期',
    expired: '已过期',
    expiredWhy: '正在通过 Raft 日志撤销',
    keys: (count) => (count === 0 ? '没有 key' : `${count} 个 key`),
    note: (count) => `${count} 个租约`,
  },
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
