/** The article's sections on protocols, ordered keys, transactions, revisions and leases. */
import { bilingual, type Section, section } from './row.ts';

const THREE_VERSIONS = [
  ['name', 'alice'],
  ['name', 'bob'],
  ['name', 'carol'],
] as const;

export const DATA_MODEL: readonly Section[] = [
  section('Client protocols', '交互协议', [
    {
      ids: [33, 34],
      claim: bilingual('HTTP with JSON is universal; the SDK’s gRPC is faster', 'HTTP+JSON 通用但低效，SDK 使用更高效的 gRPC'),
      task: bilingual('Compare the bytes of the same request in both protocols.', '对比同一个请求在两种协议下的内容和大小。'),
      correction: bilingual(
        'In JSON, keys and values are base64-encoded: `bmFtZQ==` is `name`.',
        '在 JSON 中，key 和 value 都要用 base64 编码：`bmFtZQ==` 就是 `name`。',
      ),
      opens: { exhibit: 'protocols' },
    },
  ]),
  section('Key features', '重要特性', [
    {
      ids: [35, 36],
      claim: bilingual('Keys are stored in order, so they can be listed like directories', 'key 有序存储，可以像目录一样遍历'),
      task: bilingual(
        'job2 was written first, but job10 is listed first: keys are compared byte by byte.',
        '先写入的是 job2，排在前面的却是 job10，因为 key 是逐字节比较的。',
      ),
      correction: bilingual('There are no directories: a slash is an ordinary character.', 'etcd 并没有目录，斜杠只是普通字符。'),
      opens: {
        puts: [
          ['/cron/jobs/job2', 'report'],
          ['/cron/jobs/job10', 'backup'],
        ],
        commands: ['get /cron/jobs/ --prefix'],
        readsOutput: true,
      },
      related: 'L18',
    },
    {
      ids: [37],
      claim: bilingual('Transactions: compares, success, failure', '支持复杂事务：条件、success、failure'),
      task: bilingual(
        'Two clients book the same seat if it is free. The first takes the success branch, and the second the failure branch.',
        '两个客户端都想订同一个座位，条件是它还空着。先到的走 success 分支，后到的走 failure 分支。',
      ),
      correction: bilingual('All changes of a transaction share one revision.', '一个事务中的所有修改共用一个 revision。'),
      opens: { exhibit: 'transaction' },
      related: 'L16',
    },
    {
      ids: [38, 41],
      claim: bilingual('Leases let a key expire (TTL)', '租约机制支持 key 的 TTL 过期'),
      task: bilingual(
        'Grant a lease of 30 s, attach a key with the lease’s ID, and renew it once. When it expires, the key is deleted.',
        '创建一个 30 秒的租约，用它的 ID 绑定一个 key，再续约一次。租约到期后，key 会被自动删除。',
      ),
      correction: bilingual(
        'A key never expires early, but may expire late, for example after a leader change.',
        'key 不会提前过期，但可能推迟，例如发生 Leader 切换时。',
      ),
      opens: { commands: ['lease grant 30', 'put name etcd --lease=<ID>', 'lease keep-alive --once <ID>'], isRealTime: true },
      related: 'L20',
    },
  ]),
  section('Ordered keys', 'key 有序存储', [
    {
      ids: [39],
      claim: bilingual('Revisions only increase, and old versions stay readable (MVCC)', 'revision 单调递增，旧版本仍可读（MVCC）'),
      task: bilingual(
        'Write `name` twice: the Store keeps both versions. Then read the old one, at revision 2.',
        '给 `name` 写入两次，“存储”视图中会保留两个版本。再指定 revision 2，读出旧值。',
      ),
      opens: {
        commands: ['put name alice', 'put name bob', 'get name --rev=2'],
        show: { view: 'store' },
      },
      related: 'L17',
    },
    {
      ids: [40],
      claim: bilingual('A watch can start from a past revision', 'watch 可以从历史版本开始'),
      task: bilingual(
        'Run the watch: it replays the two writes from revision 3 on, then waits for more.',
        '执行 watch：它先推送从 revision 3 开始的 2 次历史写入，再等待新事件。',
      ),
      opens: { puts: THREE_VERSIONS, commands: ['watch name --rev=3'], readsOutput: true },
    },
  ]),
];
