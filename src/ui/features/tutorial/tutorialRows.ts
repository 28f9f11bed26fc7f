/**
 * The tutorial's content, which follows a Chinese beginner's tutorial point by point: each claim, how to see it here, and a
 * correction where needed. Over 400 lines, because it is one table in the order of the original.
 */
import type { MarkText } from '../../../workers/index.ts';
import type { RowTarget } from './rowTarget.ts';

export interface Section {
  /** The original heading, and its translation. */
  readonly title: MarkText;
  readonly rows: readonly Row[];
}

export interface Row {
  /** The original tutorial's statement. */
  readonly claim: MarkText;
  /** The instruction shown to the user: an action and the result to observe. */
  readonly task: MarkText;
  /** One sentence that corrects the claim. Omitted: the claim is right. */
  readonly correction?: MarkText;
  readonly opens: RowTarget;
}

const NAME = [['name', 'etcd']] as const;
const JOBS = [
  ['/cron/jobs/job1', '{...job1}'],
  ['/cron/jobs/job2', '{...job2}'],
] as const;

export const SECTIONS: readonly Section[] = [
  section('Features', '特性', [
    {
      claim: both('A highly available, clustered key-value store', '高可用的 KV 存储，数据保存在集群中'),
      task: both('Follow one write through a three-member cluster.', '观察一次写入在 3 个节点间的完整流程。'),
      opens: lesson('L01', 0),
    },
    {
      claim: both('Applications watch changes in real time', '应用可以实时监听 KV 的变化'),
      task: both('A watch receives an event for each write.', '每次写入，watch 都会收到事件。'),
      correction: both(
        '“Real time” means pushed immediately and in order. The delay depends on the network.',
        '“实时”指立即按序推送，具体延迟取决于网络。',
      ),
      opens: lesson('L18', 3),
    },
    {
      claim: both('It tolerates a single failure and network partitions', '容忍单点故障，能应对网络分区'),
      task: both('How many members can crash before writes fail?', '宕机多少个节点后就无法写入了？'),
      correction: both(
        'It tolerates the failure of any minority, such as two of five members.',
        '准确地说是容忍任意少数节点故障，例如 5 个节点可以坏 2 个。',
      ),
      opens: lesson('L02', 0),
    },
    {
      claim: both('A network partition: two of three nodes are disconnected', '网络分区：三个节点，其中两个断网'),
      task: both(
        'Here five members are partitioned into two and three. Which side can write?',
        '这里把 5 个节点分成 2 个和 3 个两组。哪一侧还能写入？',
      ),
      correction: both(
        'A partition divides the network into groups, and only a group with a quorum stays available. If two of three members are each isolated, none does.',
        '分区指网络被分成互不相通的几组，只有构成多数派的一组可用。3 个节点中有 2 个各自断网时，整个集群都不可用。',
      ),
      opens: lesson('L12', 0),
    },
  ]),
  section('Who uses it', '使用玩家', [
    {
      claim: both('Kubernetes', 'Kubernetes'),
      task: both(
        'Each pod is a key. Press Enter to watch them, as the API server does.',
        '每个 Pod 对应一个 key。按 Enter 发起 watch，API Server 就是这样感知 Pod 变化的。',
      ),
      opens: page({
        puts: [
          ['/registry/pods/default/web-1', 'node-a'],
          ['/registry/pods/default/web-2', 'node-b'],
        ],
        command: 'watch /registry/pods/ --prefix',
        panel: 'keys',
      }),
    },
    {
      claim: both('Cloud Foundry', 'Cloud Foundry'),
      task: both('Press Enter to register the address of a shop service.', '按 Enter，注册 shop 服务的地址。'),
      correction: both('It used etcd for years, but now stores its state elsewhere.', '它曾使用 etcd 多年，现在已改用其他存储。'),
      opens: page({ command: 'put /routes/shop 10.0.0.7:8080', panel: 'keys' }),
    },
  ]),
  section('Problems of traditional stores', '传统存储模型的痛点', [
    {
      claim: both('A single machine or an asynchronous replica can lose writes', '单机或异步主从：机器一坏，写入就可能丢失'),
      task: both('The whole cluster loses power. Which writes survive?', '整个集群断电后，哪些写入还在？'),
      opens: lesson('L13', 0),
    },
  ]),
  section('The pigeonhole principle', '抽屉理论（大多数理论）', [
    {
      claim: both('Any two majorities have a member in common', '任意两个多数派必有交集'),
      task: both(
        'Two of four is not a majority: the other two could commit something else.',
        '4 个节点中的 2 个不算多数派，否则另外 2 个可能提交不同的内容。',
      ),
      opens: lesson('L02', 1),
    },
  ]),
  section('etcd and Raft', 'etcd与Raft的关系', [
    {
      claim: both('Raft is a strongly consistent log replication algorithm', 'Raft 是强一致的日志复制算法'),
      task: both('Read from an isolated member in two ways.', '用两种方式读取一个被隔离的节点。'),
      correction: both(
        'Raft keeps the log consistent. Reading the latest value also needs ReadIndex.',
        'Raft 保证的是日志一致；要读到最新值，还需要 ReadIndex。',
      ),
      opens: lesson('L14', 0),
    },
    {
      claim: both('etcd is a distributed key-value store', 'etcd 是分布式 KV 存储'),
      task: both(
        'Press Enter. Every member stores the key, and the Keys panel shows its versions.',
        '按 Enter。每个节点都会存下这个 key，“键值”面板显示它的各个版本。',
      ),
      opens: page({ command: 'put name etcd', panel: 'keys' }),
    },
    {
      claim: both('etcd replicates its keys with Raft', 'etcd 用 Raft 同步 KV'),
      task: both(
        'A put is first appended to the Raft log, and then applied to the store.',
        'put 先写入 Raft 日志，提交后才应用到 KV 存储。',
      ),
      opens: lesson('L01', 3),
    },
  ]),
  section('How Raft works', 'Raft 协议是怎么工作的呢', [
    {
      claim: both('Writes go into a log, which is replicated to all nodes', '数据写入日志，日志复制到所有节点'),
      task: both('When does the client get its OK?', '客户端什么时候收到 OK？'),
      correction: both(
        'The client gets its response as soon as a majority has the entry.',
        '复制到多数派即可响应客户端，不必等所有节点。',
      ),
      opens: lesson('L01', 0),
    },
  ]),
  section('How etcd is distributed', 'etcd 是如何实现分布式的', [
    {
      claim: both('Eventually every node has all keys', '最终每个节点都有全部 KV'),
      task: both('Press Enter, and watch the value appear under each member.', '按 Enter，看新值陆续出现在各节点下方。'),
      correction: both(
        'Each member has a full replica, so adding members does not add capacity.',
        '每个节点都保存完整副本，所以增加节点并不能扩大容量。',
      ),
      opens: page({ command: 'put name etcd', follows: 'name' }),
    },
  ]),
  section('Quorums', 'quorum 大多数模型', [
    {
      claim: both('A cluster usually has 2N+1 nodes; the majority of five is three', '通常有 2N+1 个节点；5 个节点的多数派是 3 个'),
      task: both('See why a fourth member adds no fault tolerance.', '看看为什么第 4 个节点不能提高容错能力。'),
      correction: both('N is the number of failures that the cluster tolerates.', 'N 是集群能容忍的故障节点数。'),
      opens: lesson('L02', 2),
    },
    {
      claim: both('2N+1 nodes tolerate N failures', '2N+1 个节点容忍 N 个故障'),
      task: both('Predict first: how many of four members can crash?', '先预测一下：4 节点集群最多能宕机几个？'),
      opens: lesson('L02', 0),
    },
    {
      claim: both('With one of three down, the others still reach consensus', '3 个节点坏了 1 个，其余 2 个仍能达成一致'),
      task: both('The leader crashes. How long until there is a new one?', '如果宕机的是 Leader，多久才能选出新的？'),
      opens: lesson('L05', 0),
    },
    {
      claim: both('One leader, two followers; clients write to the leader', '一个 Leader，两个 Follower；调用者写 Leader'),
      task: both(
        'The console is connected to a follower. Press Enter, and watch it forward the write.',
        '当前控制台连的是 Follower。按 Enter，看它如何转发写请求。',
      ),
      correction: both('Followers accept writes too, and forward them to the leader.', 'Follower 也接受写请求，并转发给 Leader。'),
      opens: page({ command: 'put name etcd', asksFollower: true, follows: 'name' }),
    },
    {
      claim: both('Phase one: the leader replicates the entry before it responds', '第一阶段：Leader 先复制日志，再响应'),
      task: both('n2 has the entry; n3 does not yet.', 'n2 已收到这条日志，n3 还没有。'),
      opens: lesson('L01', 3),
    },
    {
      claim: both(
        'Phase two: once N+1 nodes have the entry, the leader commits it and responds',
        '第二阶段：复制到 N+1 个节点后，提交并响应',
      ),
      task: both(
        'See the exception: an entry on a majority that is not committed.',
        '看一个例外：日志已复制到多数派，却还不能提交。',
      ),
      correction: both(
        'A leader commits by counting replicas only for entries of its own term.',
        '只有当前任期的日志，Leader 才能按副本数提交。',
      ),
      opens: lesson('L10', 1),
    },
    {
      claim: both('The leader then notifies the followers, which commit too', '之后 Leader 周期性通知 Follower 提交'),
      task: both('Watch each follower apply the entry.', '观察各 Follower 应用这条日志。'),
      correction: both(
        'There is no special commit message: AppendEntries and heartbeats carry the commit index.',
        '没有专门的提交消息：commit index 随 AppendEntries 和心跳同步给 Follower。',
      ),
      opens: lesson('L01', 4),
    },
    {
      claim: both('So Raft commits in two phases', '所以 Raft 是两步提交'),
      task: both('Can a follower veto the second phase?', '第二阶段，Follower 能否决吗？'),
      correction: both(
        'It is not two-phase commit (2PC): followers cannot veto, and the leader does not wait for the second phase.',
        '它不是两阶段提交（2PC）：Follower 无权否决，Leader 也不用等第二阶段完成。',
      ),
      opens: lesson('L01', 4),
    },
  ]),
  section('Log format', '日志格式', [
    {
      claim: both('Five nodes, whose log entries each have a term and a command', '5 个节点的日志，每条都带有任期和命令'),
      task: both(
        'Each row is a member’s log, and each column an index. A cell’s colour and number are its term. Press Enter to append an entry.',
        '每行是一个节点的日志，每列是一个索引；格子的颜色和数字表示任期。按 Enter 再追加一条。',
      ),
      opens: page({ members: 5, puts: NAME, command: 'put name raft', tab: 'log' }),
    },
  ]),
  section('Raft log concepts', 'Raft 日志概念', [
    {
      claim: both('Replication: all logs eventually match', '日志复制：序列最终一致'),
      task: both(
        'n3 is down and far behind. Start it, press Play, and watch it catch up.',
        'n3 已宕机且严重落后。启动它并点“播放”，看它如何追上。',
      ),
      opens: scene('farBehind'),
    },
    {
      claim: both('Term: each new leader has a higher term', '任期：每个新 Leader 的任期都更大'),
      task: both(
        'The leader has crashed, and its successor is elected in a new term.',
        'Leader 宕机后，新 Leader 在新的任期当选。',
      ),
      correction: both('A term can also end without a leader, after a split vote.', '选票被瓜分时，一个任期也可能没有 Leader。'),
      opens: lesson('L05', 2),
    },
    {
      claim: both('Index: the position in the log', '日志索引：在日志中的位置'),
      task: both(
        'Press Enter, and compare the key’s revision with the index of its log entry.',
        '按 Enter，对比这个 key 的 revision 和对应日志的索引。',
      ),
      correction: both(
        'The index is not the revision: the log also has entries that change no key.',
        '日志索引不等于 revision：有些日志不修改任何 key。',
      ),
      opens: page({ puts: NAME, command: 'get name -w fields', tab: 'log' }),
    },
  ]),
  section('Failure scenarios', 'Raft 异常场景', [
    {
      claim: both('Followers may have missing or extra entries', 'Follower 的日志可能缺少或多出条目'),
      task: both(
        'These are the logs of the paper’s Figure 7. Press Play: n1 is elected and makes them match.',
        '这是论文图 7 的日志。点“播放”，n1 当选后会让各节点的日志一致。',
      ),
      opens: scene('figure7'),
    },
  ]),
  section('Safety', 'Raft 异常安全', [
    {
      claim: both('Electing a leader needs more than half of the nodes', '选举 Leader 需要半数以上节点参与'),
      task: both('n2 and n3 have two of five votes each, so neither is elected.', '共 5 票，n2 和 n3 各得 2 票，都无法当选。'),
      opens: scene('splitVote'),
    },
    {
      claim: both('The node with the most committed entries can be elected', 'commit 日志最多的节点可以当选'),
      task: both('Seven logs, and no leader yet. Which members can win?', '7 个节点日志各异，还没有 Leader。哪些节点可能当选？'),
      correction: both(
        'Voters do not compare commit indexes. They compare the last entry: first its term, then its index.',
        '投票时不比较 commit index，只看最后一条日志：先比任期，再比索引。',
      ),
      opens: scene('figure7'),
    },
    {
      claim: both('In a tie, the higher term and index win', '同等情况下，任期和索引大的当选'),
      task: both(
        'The member with the newer last entry wins, although another entry is on a majority.',
        '最后一条日志较新的节点当选，即使另一条日志已复制到多数派。',
      ),
      correction: both(
        'This is the only rule, not a tie-breaker: the last entry’s term, then its index.',
        '这不是附加条件，而是唯一的规则：先比最后一条日志的任期，再比索引。',
      ),
      opens: lesson('L10', 4),
    },
  ]),
  section('An example', 'Raft 工作示例', [
    {
      claim: both('The leader changes while entries are uncommitted', '日志尚未提交时 Leader 发生更替'),
      task: both('Step through the paper’s Figure 8.', '逐步重现论文图 8。'),
      opens: lesson('L10', 0),
    },
  ]),
  section('Raft’s guarantees', 'Raft 保证', [
    {
      claim: both('A committed request is never lost', '提交成功的请求一定不会丢'),
      task: both(
        'The guarantee does not cover writes that got no response: here one is lost and one is not.',
        '没收到响应的写入不在保证之列：这里两次写入，一次丢了，一次没丢。',
      ),
      correction: both(
        'Without a response the outcome is unknown: the write may or may not be committed.',
        '没收到响应，结果就是未知的：写入可能已提交，也可能丢失。',
      ),
      opens: lesson('L11', 0),
    },
    {
      claim: both('All nodes eventually have the same data', '各个节点的数据最终一致'),
      task: both('The partition is about to heal. Do the logs need manual repair?', '分区即将修复。日志需要人工处理吗？'),
      opens: lesson('L12', 3),
    },
  ]),
  section('Client protocols', '交互协议', [
    {
      claim: both('HTTP with JSON: universal, but slow', '通用的 HTTP+JSON 协议，性能低效'),
      task: both('Press Enter to run “get name” over HTTP.', '按 Enter，通过 HTTP 执行 get name。'),
      correction: both(
        'Keys and values are base64-encoded: bmFtZQ== is name.',
        'key 和 value 都要用 base64 编码：bmFtZQ== 就是 name。',
      ),
      opens: page({ puts: NAME, command: 'curl http://n1:2379/v3/kv/range -d \'{"key": "bmFtZQ=="}\'' }),
    },
    {
      claim: both('The SDK uses gRPC, which is fast', 'SDK 使用 gRPC 协议，性能高效'),
      task: both(
        'Press Enter, then “Go code” in the console to see the same request with the gRPC client.',
        '按 Enter，再点控制台的“Go 代码”，查看用 gRPC 客户端发送同一请求的写法。',
      ),
      opens: page({ puts: NAME, command: 'get name' }),
    },
  ]),
  section('Key features', '重要特性', [
    {
      claim: both('Keys are stored in order', 'key 有序存储，可以顺序遍历'),
      task: both('Press Enter: which job comes first?', '按 Enter：哪个 job 排在前面？'),
      correction: both('Keys are sorted by bytes: job10 comes before job2.', 'key 按字节序排列，所以 job10 排在 job2 前面。'),
      opens: page({
        puts: [
          ['job2', 'b'],
          ['job10', 'a'],
        ],
        command: 'get job --prefix --keys-only',
        panel: 'keys',
      }),
    },
    {
      claim: both('So they can be listed like directories', '因此可以像目录一样遍历'),
      task: both('What does a get of the “directory” print?', '直接 get 这个“目录”，会输出什么？'),
      correction: both('There are no directories: a slash is an ordinary character.', '并没有目录：斜杠只是普通字符。'),
      opens: lesson('L18', 0),
    },
    {
      claim: both('Transactions: if … then … else …', '支持复杂事务：if … then … else …'),
      task: both(
        'Press Enter: if name is etcd, result is set to yes, otherwise to no.',
        '按 Enter：如果 name 等于 etcd，就把 result 设为 yes，否则设为 no。',
      ),
      correction: both('All changes of a transaction share one revision.', '一个事务中的所有修改共用一个 revision。'),
      opens: page({
        puts: NAME,
        command: `printf 'value("name") = "etcd"\\n\\nput result yes\\n\\nput result no\\n\\n' | etcdctl txn`,
        panel: 'keys',
      }),
    },
    {
      claim: both('Leases let a key expire (TTL)', '租约机制支持 key 的 TTL 过期'),
      task: both('A lease is about to expire, which deletes its key.', '租约即将过期，绑定的 key 会随之删除。'),
      correction: both(
        'A key never expires early, but may expire late, for example after a leader change.',
        'key 不会提前过期，但可能推迟，例如发生 Leader 切换时。',
      ),
      opens: scene('leaseEnding'),
    },
  ]),
  section('Ordered keys', 'key 有序存储', [
    {
      claim: both('Revisions only increase, and old versions stay readable (MVCC)', 'revision 单调递增，旧版本仍可读（MVCC）'),
      task: both(
        'name has three versions. Press Enter to read it at revision 3.',
        'name 有 3 个版本。按 Enter，读取它在 revision 3 时的值。',
      ),
      opens: page({
        puts: [
          ['name', 'one'],
          ['name', 'two'],
          ['name', 'three'],
        ],
        command: 'get name --rev=3',
        panel: 'keys',
      }),
    },
    {
      claim: both('A watch can start from a past revision', 'watch 可以从历史版本开始'),
      task: both(
        'Press Enter: the watch replays all three writes, then waits for more.',
        '按 Enter：watch 先推送 3 次历史写入，再等待新事件。',
      ),
      opens: page({
        puts: [
          ['name', 'one'],
          ['name', 'two'],
          ['name', 'three'],
        ],
        command: 'watch name --rev=2',
        panel: 'watches',
      }),
    },
    {
      claim: both('A lease is granted, attached to keys, and kept alive', '租约：创建、绑定 key、续约、过期'),
      task: both(
        'Press Enter. Then run put name etcd --lease= followed by the printed ID.',
        '按 Enter，再执行 put name etcd --lease=，等号后填上输出的租约 ID。',
      ),
      opens: page({ command: 'lease grant 60', panel: 'leases' }),
    },
  ]),
  section('Installation', '安装', [
    {
      claim: both('Download 3.5.15 and unpack it: etcd, etcdctl, etcdutl', '下载并解压 3.5.15：etcd、etcdctl、etcdutl'),
      task: both(
        'There is nothing to install: n1 is the server, and the console is etcdctl. Press Enter.',
        '这里无需安装：n1 就是服务端，控制台就是 etcdctl。按 Enter 试试。',
      ),
      opens: page({ members: 1, command: 'version' }),
    },
    {
      claim: both('Start it with the addresses that clients use', '启动时指定客户端使用的地址'),
      task: both(
        'Press Enter: CLIENT ADDRS is the member’s advertised address.',
        '按 Enter：CLIENT ADDRS 就是节点的 advertise 地址。',
      ),
      correction: both(
        '0.0.0.0 works as a listen address, but the advertised address must be reachable by clients.',
        '0.0.0.0 可以用作监听地址，但 advertise 地址必须是客户端能访问的。',
      ),
      opens: page({ members: 1, command: 'member list -w table' }),
    },
    {
      claim: both('Port 2380 is for peers, 2379 for clients', '2380 用于节点间通信，2379 用于客户端'),
      task: both(
        'The links between members use port 2380. Cut one, then press Enter: port 2379 still responds.',
        '节点之间的链路走 2380 端口。切断一条再按 Enter，2379 端口仍有响应。',
      ),
      opens: page({ command: 'put name etcd' }),
    },
    {
      claim: both('The server log shows the heartbeat interval, the election timeout and more', '日志里有心跳间隔、选举超时等参数'),
      task: both('Scroll to the top of the server log to find these settings.', '把服务日志翻到开头，就能找到这些参数。'),
      correction: both(
        'Since 3.6, a snapshot is taken every 10,000 entries instead of every 100,000.',
        '从 3.6 起，每 10000 条日志做一次快照，而不再是 100000 条。',
      ),
      opens: page({ members: 1, panel: 'memberLog' }),
    },
    {
      claim: both(
        'Follower, pre-candidate, candidate, leader: the first election',
        'follower、pre-candidate、candidate、leader：第一次选举',
      ),
      task: both(
        'Find the election in the server log. Rewind the timeline, and the log rewinds too.',
        '在服务日志中找到选举的那几行。回退时间线，日志也会同步回退。',
      ),
      opens: page({ members: 1, panel: 'memberLog' }),
    },
    {
      claim: both('The member ID and the cluster ID', '成员 ID 和集群 ID'),
      task: both('Press Enter, and compare MemberID with the tutorial’s.', '按 Enter，把 MemberID 和教程里的比一比。'),
      correction: both(
        'They are hashes of the initial configuration, so the same peer URLs and cluster token give the same IDs.',
        'ID 是初始配置的哈希：peer URL 和 cluster token 相同，ID 就相同。',
      ),
      opens: page({ members: 1, command: 'endpoint status -w fields' }),
    },
    {
      claim: both('It listens on every interface', '监听所有网络接口'),
      task: both('Press Enter: authentication is disabled.', '按 Enter：默认没有启用认证。'),
      correction: both(
        'Then anyone who can reach the machine can write. Outside an exercise, listen only on the interfaces that your clients need.',
        '这样任何能访问这台机器的人都能写入。实际部署时，只监听客户端需要的地址。',
      ),
      opens: page({ members: 1, command: 'auth status' }),
    },
  ]),
  section('Usage', '使用', [
    {
      claim: both('Put a key, get it, delete it', '设置一个 key 并获取、删除'),
      task: both(
        'Press Enter. Then type get name, del name, and get name again.',
        '按 Enter。再依次输入 get name、del name、get name。',
      ),
      opens: page({ command: 'put name etcd', follows: 'name' }),
    },
    {
      claim: both('Two jobs under /cron/jobs', '在 /cron/jobs 下放两个 job'),
      task: both(
        'Press Enter, then do the same for job2: the keys sort next to each other.',
        '按 Enter，再用同样的方法写入 job2，两个 key 会排在一起。',
      ),
      opens: page({ command: 'put /cron/jobs/job1 "{...job1}"', panel: 'keys' }),
    },
    {
      claim: both('get /cron/jobs finds nothing', 'get /cron/jobs 什么也查不到'),
      task: both(
        'Press Enter: both jobs exist, but no key has exactly this name.',
        '按 Enter：两个 job 都在，但没有 key 恰好叫这个名字。',
      ),
      opens: page({ puts: JOBS, command: 'get /cron/jobs', panel: 'keys' }),
    },
    {
      claim: both('get --prefix lists both', 'get --prefix 列出两个 job'),
      task: both('Press Enter: it returns one key more than expected.', '按 Enter：结果比预期多了一个 key。'),
      correction: both(
        '/cron/jobs is also a prefix of /cron/jobs2: end the prefix with a slash.',
        '/cron/jobs2 也以 /cron/jobs 开头：前缀请以斜杠结尾。',
      ),
      opens: page({ puts: [...JOBS, ['/cron/jobs2/x', '?']], command: 'get /cron/jobs --prefix', panel: 'keys' }),
    },
    {
      claim: both('watch --prefix blocks in a second terminal', '在第二个终端里 watch --prefix，它会阻塞'),
      task: both(
        'This is the second session. Press Enter: the watch waits for events.',
        '这是第二个会话。按 Enter，watch 会阻塞并等待事件。',
      ),
      opens: page({ puts: JOBS, command: 'watch /cron/jobs/ --prefix', isSecond: true, panel: 'watches' }),
    },
    {
      claim: both('Writes in the first terminal appear in the second', '第一个终端的修改出现在第二个里'),
      task: both(
        'The second session runs a watch. Press Enter, then check its output.',
        '第二个会话正在 watch。按 Enter，再查看它的输出。',
      ),
      opens: page({ puts: JOBS, watches: '/cron/jobs/', command: 'put /cron/jobs/job2 {111}', panel: 'watches' }),
    },
    {
      claim: both('It suits real-time configuration distribution', '适合实时分发配置'),
      task: both('The member that serves the watch crashes. Are any events missed?', 'watch 所连的节点宕机了，会漏掉事件吗？'),
      opens: lesson('L18', 4),
    },
  ]),
  section('etcd from Go', 'Go 连接 etcd', [
    {
      claim: both('Connect from a program', '用程序连接'),
      task: both(
        '“Go code” in the console shows your last request as a Go program.',
        '点控制台的“Go 代码”，可查看上一个请求对应的 Go 程序。',
      ),
      opens: { ...page({ puts: NAME, command: 'get name' }), dialog: 'goCode' },
    },
  ]),
];

/** A row's number is its position, counted from 1. */
export const ROWS: readonly Row[] = SECTIONS.flatMap(({ rows }) => rows);

function section(english: string, chinese: string, rows: readonly Row[]): Section {
  return { title: both(english, chinese), rows };
}

function both(en: string, zh: string): MarkText {
  return { en, zh };
}

function lesson(id: string, step: number): RowTarget {
  return { type: 'lesson', id, step };
}

function scene(id: string): RowTarget {
  return { type: 'scene', id };
}

function page(
  prepared: Omit<Extract<RowTarget, { readonly type: 'page' }>, 'type'>,
): Extract<RowTarget, { readonly type: 'page' }> {
  return { type: 'page', ...prepared };
}
