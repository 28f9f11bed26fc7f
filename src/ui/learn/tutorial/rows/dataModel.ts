/** The tutorial's sections on protocols, ordered keys, transactions, revisions and leases. */
import { bilingual, inFirstSession, lesson, page, type Section, section } from './row.ts';

const THREE_VERSIONS = [
  ['name', 'alice'],
  ['name', 'bob'],
  ['name', 'carol'],
] as const;

/** One command, so that the lease cannot expire before it has a key. */
const GRANT_AND_PUT = "ID=$(etcdctl lease grant 20 | cut -d' ' -f2); etcdctl put /session alice --lease=$ID";

function bookSeat(name: string): string {
  return `printf 'value("seat") = "free"\\n\\nput seat ${name}\\nput ticket ${name}\\n\\nget seat\\n\\n' | etcdctl txn`;
}

export const DATA_MODEL: readonly Section[] = [
  section('Client protocols', '交互协议', [
    {
      claim: bilingual('HTTP with JSON: universal, but slow', '通用的 HTTP+JSON 协议，性能低效'),
      task: bilingual('See one request as HTTP with JSON, byte for byte.', '看看同一个请求用 HTTP+JSON 发送时的每个字节。'),
      correction: bilingual(
        'Keys and values are base64-encoded: bmFtZQ== is name.',
        'key 和 value 都要用 base64 编码：bmFtZQ== 就是 name。',
      ),
      opens: page({ exhibit: 'protocols' }),
    },
    {
      claim: bilingual('The SDK uses gRPC, which is fast', 'SDK 使用 gRPC 协议，性能高效'),
      task: bilingual('Compare the size of the same request in gRPC and in JSON.', '对比同一个请求用 gRPC 和 JSON 发送时的大小。'),
      opens: page({ exhibit: 'protocols' }),
    },
  ]),
  section('Key features', '重要特性', [
    {
      claim: bilingual('Keys are stored in order', 'key 有序存储，可以顺序遍历'),
      task: bilingual(
        'job2 was written before job10. Run the command: job10 is listed first.',
        '先写入的是 job2，后写入的是 job10。执行命令，job10 却排在前面。',
      ),
      correction: bilingual('Keys are compared byte by byte, not as numbers.', 'key 逐字节比较，不按数值大小排序。'),
      opens: page({
        puts: [
          ['/cron/jobs/job2', 'report'],
          ['/cron/jobs/job10', 'backup'],
        ],
        commands: inFirstSession('get /cron/jobs/ --prefix --keys-only'),
        show: { view: 'store' },
      }),
    },
    {
      claim: bilingual('So they can be listed like directories', '因此可以像目录一样遍历'),
      task: bilingual('What does a get of the “directory” print?', '直接 get 这个“目录”，会输出什么？'),
      correction: bilingual('There are no directories: a slash is an ordinary character.', '并没有目录：斜杠只是普通字符。'),
      opens: lesson('L18', 'getWithoutPrefix'),
    },
    {
      claim: bilingual('Transactions: compares, success, failure', '支持复杂事务：条件、success、failure'),
      task: bilingual(
        'Run the commands: each writes seat and ticket if the seat is free. alice’s takes the success branch, bob’s the failure branch.',
        '依次执行两个事务：座位空闲（free）才写入 seat 和 ticket。alice 走 success 分支，bob 走 failure 分支。',
      ),
      correction: bilingual('All changes of a transaction share one revision.', '一个事务中的所有修改共用一个 revision。'),
      opens: page({
        puts: [['seat', 'free']],
        commands: inFirstSession(bookSeat('alice'), bookSeat('bob')),
        show: { view: 'store' },
      }),
      related: 'L16',
    },
    {
      claim: bilingual('Leases let a key expire (TTL)', '租约机制支持 key 的 TTL 过期'),
      task: bilingual('Follow a key that is attached to a lease until it expires.', '跟踪一个绑定了租约的 key，直到它过期。'),
      correction: bilingual(
        'A key never expires early, but may expire late, for example after a leader change.',
        'key 不会提前过期，但可能推迟，例如发生 Leader 切换时。',
      ),
      opens: lesson('L20', 'registered'),
    },
  ]),
  section('Ordered keys', 'key 有序存储', [
    {
      claim: bilingual('Revisions only increase, and old versions stay readable (MVCC)', 'revision 单调递增，旧版本仍可读（MVCC）'),
      task: bilingual(
        'name has three versions. Run the command to read it at revision 3.',
        'name 有 3 个版本。执行命令，读取它在 revision 3 时的值。',
      ),
      opens: page({
        puts: THREE_VERSIONS,
        commands: inFirstSession('get name --rev=3'),
        show: { view: 'store' },
      }),
      related: 'L17',
    },
    {
      claim: bilingual('A watch can start from a past revision', 'watch 可以从历史版本开始'),
      task: bilingual(
        'Run the watch: it replays all three writes, then waits for more.',
        '执行 watch：它先推送 3 次历史写入，再等待新事件。',
      ),
      opens: page({ puts: THREE_VERSIONS, commands: inFirstSession('watch name --rev=2'), show: { view: 'store' } }),
    },
    {
      claim: bilingual('A lease is granted, attached to keys, and kept alive', '租约：创建、绑定 key、续约、过期'),
      task: bilingual(
        'Time runs at real speed here. Run the commands: attach /session to a lease of 20 s, renew it once, and watch the key until the lease expires.',
        '这里按真实速度运行。依次执行命令：把 /session 绑定到 20 秒的租约，续约一次，然后 watch 这个 key，等租约过期。',
      ),
      opens: page({
        commands: inFirstSession(GRANT_AND_PUT, 'lease keep-alive --once $ID', 'watch /session'),
        follows: '/session',
        show: { view: 'store' },
        isRealTime: true,
      }),
    },
  ]),
];
