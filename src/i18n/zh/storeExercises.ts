/** Chinese messages of the exercises on the store. */
import type { storeExercises as english } from '../en/storeExercises.ts';

export const storeExercises: typeof english = {
  questions: {
    keyMetadata: '最后一条命令显示的 version、create_revision 和 mod_revision 是多少？',
    get: '这条 get 返回什么？',
    watch: '这个 watch 会收到哪些事件？',
    txn: '两个 txn 各走哪个分支？',
  },
  start: '存储初始为空，revision 为 1。',
  order: {
    keyMetadata: '命令依次执行。',
    get: '命令依次执行。',
    watch: '命令依次执行，其中 watch 在另一个终端里运行。',
    txn: '其他命令执行完后，两个客户端同时发送 T1、T2 两个 txn，在 Raft 日志中 T1 排在前面。比较的对象是 key 的值、version、create_revision（create）或 mod_revision（mod）。',
  },
  revisionAfter: '执行后的 revision',

  noKeys: '结果为空，不报错',
  noEvents: '没有事件，不报错',
  compacted: '报错，该 revision 已被压缩',
  branches: (first, second) => `T1 走 ${first}，T2 走 ${second}`,

  misconception: (belief) => `可能的误区：“${belief}”。`,
  misconceptions: {
    revisionPerKey: ['每个 key 各有一个 revision 计数器', '整个存储只有一个计数器，任何 key 的变更都会使它递增。'],
    getAddsRevision: ['get 也会使 revision 递增', '只有改动了 key 的命令才会使它递增。'],
    deleteAddsNoRevision: ['只有 put 会使 revision 递增', '删除 key 也是变更，同样产生新的 revision。'],
    emptyDeleteCounts: ['每条 del 都算一次变更', '没有匹配到 key 的 del 不产生 revision，也不产生事件。'],
    revisionPerDeletedKey: ['每删一个 key 就占用一个 revision', '一条 del 无论删除多少个 key，都只产生一个 revision。'],
    sameValueIsIgnored: ['写入相同的值不算变更', '每次 put 都会增大 key 的 version 和 mod_revision，并产生 watch 事件。'],
    deleteKeepsMetadata: [
      'key 删除后仍保留 version 和 revision 信息',
      '删除后它们都归零。再次 put 会重新创建这个 key：version 为 1，create_revision 也是新的。',
    ],
    putResetsCreate: ['每次 put 都会更新 create_revision', '对已存在的 key 执行 put，mod_revision 会变，create_revision 不变。'],
    versionCountsUpdates: ['新建 key 的 version 是 0', '新建时 version 是 1，0 表示 key 不存在。'],
    versionIsRevision: ['version 就是 revision', 'version 是单个 key 的 put 次数，删除后重新计数；revision 是整个存储的变更序号。'],
    keyIsPrefix: ['以 / 结尾的 key 包含它下面的 key', 'etcd 没有目录。不加 --prefix 时只匹配完全相同的 key。'],
    prefixIsDirectory: ['前缀就是目录', '凡是以这些字符开头的 key 都匹配，不管后面是不是 /。'],
    compactionIsInclusive: ['压缩到 N 会连 revision N 一起删除', '只删除 N 之前的 revision，--rev=N 仍然可用。'],
    compactionDropsAllHistory: ['压缩会清除全部历史', '指定的 revision 及其之后的历史仍然可读。'],
    compactedIsSkipped: ['etcd 会自动改用现存最早的 revision', '请求已压缩的 revision 会报错，客户端由此得知历史有缺失。'],
    compactedIsReadable: ['压缩后旧的 revision 仍然可读', '压缩到 N 后，小于 N 的 --rev 一律报错，即使 key 没有变过。'],
    compactionDropsOldKeys: ['压缩会删除此前写入的所有数据', '每个 key 在该 revision 时的值都会保留，无论写入得多早。'],
    getIsBeforeRevision: ['--rev=N 读到的是变更 N 之前的状态', '它读到的是这次变更刚完成时的状态。'],
    getIsOnlyRevision: ['--rev=N 只返回在 N 写入的数据', '更早写入、到 N 时仍有效的值也会返回。'],
    getIsSinceRevision: ['get --rev=N 返回从 N 起的变更', '那是 watch 的行为。get 读的是 revision 为 N 时的数据。'],
    getListsVersions: ['get 会一并列出 key 的旧值', '每个 key 只返回一个值，即所读 revision 时的值。'],
    deleteErasesHistory: ['删除 key 会抹掉它的历史', '旧值在被压缩之前，仍可用 --rev 读到。'],
    deleteAwaitsCompaction: [
      '压缩之前，get 仍会返回已删除的 key',
      '从删除的那个 revision 起 key 就不存在了，只有更早的 --rev 才能读到被删的值。',
    ],
    watchSendsCurrent: ['watch 会先推送已有的值', 'watch 只推送变更，已有的值要用 get 读取。'],
    watchReplaysAll: ['watch 会先重放全部历史', '不加 --rev 时，只会收到 watch 建立之后的变更。'],
    watchIsAfterRevision: ['watch --rev=N 从 N 之后开始', 'revision N 的变更也包含在内。'],
    watchSkipsHistory: ['watch 只能看到以后的变更', '加上 --rev=N 会先重放从 N 起的变更；如果 N 已被压缩则报错。'],
    watchSendsLatest: ['watch 只推送每个 key 的最后一次变更', '每次变更都会按 revision 顺序推送。'],
    watchSkipsDeletes: ['watch 只报告 put', '每个被删除的 key 也会产生一个 DELETE 事件。'],
    watchFiresOnce: ['watch 触发一次就结束', 'watch 会一直保持，继续接收后续变更。'],
    absentKeyFails: [
      'key 不存在时，比较一律不成立',
      '此时 version、create_revision 和 mod_revision 都按 0 计，与 0 比较是成立的。',
    ],
    valueDetectsWrites: [
      '比较 value 能发现期间的任何写入',
      '它只看当前的值，而同一个值可能被再次写入。要发现每次写入，应比较 mod_revision。',
    ],
    sharedSnapshot: ['并发的 txn 比较的是同一份状态', 'txn 按日志顺序逐个执行，T2 比较时能看到 T1 的结果。'],
    oldStateMatches: ['只要客户端读取时条件成立，比较就成立', '比较在 txn 执行时才求值，此前的写入都已生效。'],
    firstTxnWins: ['总是先到的 txn 成功，后到的失败', '走哪个分支只取决于各自的比较：可能两个都成立，也可能先到的不成立。'],
    lastTxnWins: ['总是后到的 txn 成功', '后到的 txn 不会改变前一个所走的分支。两者按日志顺序，由各自的比较决定。'],
    raceFailsBoth: ['并发的 txn 相互冲突，所以都会失败', 'etcd 逐个执行 txn，只有自己的比较不成立时才走 else。'],
  },
  captions: {
    keyMetadata:
      'create_revision 对应最近一次创建该 key 的 put，mod_revision 对应最后一次 put，version 是自这次创建起的 put 次数。',
    get: 'get 读取 --rev 指定的历史版本；不加 --rev 则读取最新数据。',
    watch: 'watch 从 --rev 开始；不加 --rev 则从下一次变更开始。',
  },
  txnCaption: (position) => (position === 0 ? '先执行 T1。' : '然后执行 T2，它看到的是 T1 执行后的状态。'),
};
