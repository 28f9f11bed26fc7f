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
      claim: both('A highly available key-value store, kept in a cluster', '高可用的键值存储，保存在集群中'),
      task: both('Follow one write through three members.', '跟着一次写入走过三个成员。'),
      opens: lesson('L01', 0),
    },
    {
      claim: both('Applications watch changes in real time', '应用可以实时监听 KV 的变化'),
      task: both('A watch hears of each change as it is written.', '每次写入，watch 都会收到。'),
      correction: both(
        '“Real time” means: pushed at once and in order; how long it takes depends on the network.',
        '“实时”是指立即按顺序推送；要多久，取决于网络。',
      ),
      opens: lesson('L18', 3),
    },
    {
      claim: both('It tolerates a single failure and network partitions', '容忍单点故障，能应对网络分区'),
      task: both('How many members may stop until nothing can be written?', '停止多少个成员后就不能写入了？'),
      correction: both(
        'It tolerates the failure of any minority: of five members two.',
        '能容忍的是任意少数成员的故障：五个里可以坏两个。',
      ),
      opens: lesson('L02', 0),
    },
    {
      claim: both('A partition: three nodes, and the network of two is cut', '网络分区：三个节点，其中两个断网'),
      task: both('The cluster is split. Which side can write?', '集群被分成两边。哪一边还能写？'),
      correction: both(
        'A partition is the split itself, and only a side with a majority goes on: with two of three cut off from everybody, none does.',
        '分区指的是网络被割开；只有拥有多数派的一边能继续。三个里有两个各自断网时，哪边都不行。',
      ),
      opens: lesson('L12', 0),
    },
  ]),
  section('Who uses it', '使用玩家', [
    {
      claim: both('Kubernetes', 'Kubernetes'),
      task: both(
        'Each pod is a key. Press Enter: this is how a node hears which pods are its own.',
        '每个 Pod 就是一个键。按 Enter：节点就是这样得知自己要运行哪些 Pod。',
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
      task: both('Where does the shop run? Press Enter to write it down.', '商店跑在哪里？按 Enter 把它记下来。'),
      correction: both('It did for years, and keeps its state elsewhere today.', '它用过很多年，如今把状态存在别处。'),
      opens: page({ command: 'put /routes/shop 10.0.0.7:8080', panel: 'keys' }),
    },
  ]),
  section('What hurts in other stores', '传统存储模型的痛点', [
    {
      claim: both('One machine, or a copy that lags behind, loses what was written', '单机或异步主从：机器一坏，写入就可能丢失'),
      task: both('The power fails everywhere. What is still there afterwards?', '全部断电。之后还剩下什么？'),
      opens: lesson('L13', 0),
    },
  ]),
  section('The pigeonhole principle', '抽屉理论（大多数理论）', [
    {
      claim: both('Any two majorities have a member in common', '任意两个多数派必有共同的成员'),
      task: both(
        'Two of four are no majority: the other two could decide otherwise.',
        '四个里的两个不是多数派：另外两个可能做出别的决定。',
      ),
      opens: lesson('L02', 1),
    },
  ]),
  section('etcd and Raft', 'etcd与Raft的关系', [
    {
      claim: both('Raft is a strongly consistent algorithm to replicate a log', 'Raft 是强一致的日志复制算法'),
      task: both('Ask a member that was cut off, in two ways.', '用两种方式去问一个被隔离的成员。'),
      correction: both(
        'The log is consistent by Raft; that a read is fresh takes a rule of its own.',
        'Raft 保证日志一致；要读到最新值，还需要另一条规则。',
      ),
      opens: lesson('L14', 0),
    },
    {
      claim: both('etcd is a distributed key-value store', 'etcd 是分布式 KV 存储'),
      task: both(
        'Press Enter. Each member has the key, and the panel has its versions.',
        '按 Enter。每个成员都有这个键，面板里是它的各个版本。',
      ),
      opens: page({ command: 'put name etcd', panel: 'keys' }),
    },
    {
      claim: both('etcd synchronises its keys by Raft', 'etcd 用 Raft 同步 KV'),
      task: both('A put is an entry in the log first, and a key afterwards.', '一次 put 先是日志里的一条，然后才是一个键。'),
      opens: lesson('L01', 3),
    },
  ]),
  section('How Raft works', 'Raft 协议是怎么工作的呢', [
    {
      claim: both('Data go into a log, and the log is copied to all nodes', '数据写入日志，日志复制到所有节点'),
      task: both('When does the client get its OK?', '客户端什么时候收到 OK？'),
      correction: both('The client is answered as soon as a majority has it.', '只要多数派有了，客户端就会得到应答。'),
      opens: lesson('L01', 0),
    },
  ]),
  section('How etcd is distributed', 'etcd 是如何实现分布式的', [
    {
      claim: both('In the end every node has all keys', '最终每个节点都有全部 KV'),
      task: both('Press Enter, and see the value arrive under each member.', '按 Enter，看值出现在每个成员下面。'),
      correction: both(
        'Each member has a full copy: more members store no more data.',
        '每个成员都有完整副本：成员再多，也不能多存数据。',
      ),
      opens: page({ command: 'put name etcd', follows: 'name' }),
    },
  ]),
  section('The quorum', 'quorum 大多数模型', [
    {
      claim: both('Usually there are 2N+1 nodes; of five the majority is three', '通常有 2N+1 个节点；五个的多数派是三个'),
      task: both('Why a fourth member helps nobody.', '为什么第四个成员没有帮助。'),
      correction: both('N is how many failures the cluster survives.', 'N 是集群能承受的故障数。'),
      opens: lesson('L02', 2),
    },
    {
      claim: both('2N+1 nodes tolerate N failures', '2N+1 个节点容忍 N 个故障'),
      task: both('Guess first: four members, how many may stop?', '先猜一猜：四个成员，可以停几个？'),
      opens: lesson('L02', 0),
    },
    {
      claim: both('With one of three down, the others still agree', '三个坏了一个，其余两个仍能达成一致'),
      task: both('The leader itself stops. How long is there none?', '停掉的正是 Leader。会有多久没有 Leader？'),
      opens: lesson('L05', 0),
    },
    {
      claim: both('One leader, two followers; whoever writes goes to the leader', '一个 Leader，两个 Follower；调用者写 Leader'),
      task: both(
        'The prompt asks a follower. Press Enter, and see who hands the write on.',
        '这个提示符问的是 Follower。按 Enter，看谁把写入转交出去。',
      ),
      correction: both('Any member takes the request, and hands it on to the leader.', '任何成员都接受请求，并转交给 Leader。'),
      opens: page({ command: 'put name etcd', asksFollower: true, follows: 'name' }),
    },
    {
      claim: both('Phase one: the leader copies the entry before it answers', '第一阶段：Leader 先复制日志，再应答'),
      task: both('n2 has the entry, n3 not yet.', 'n2 已有这个条目，n3 还没有。'),
      opens: lesson('L01', 3),
    },
    {
      claim: both('Phase two: once N+1 nodes have it, it is committed and answered', '第二阶段：N+1 个节点有了，就提交并应答'),
      task: both('On a majority, and still not committed: see when that happens.', '到了多数派却还没提交：看看什么时候会这样。'),
      correction: both('The leader counts like this only for entries of its own term.', 'Leader 只对自己任期内的日志这样计数。'),
      opens: lesson('L10', 1),
    },
    {
      claim: both('Afterwards the leader tells the followers, which commit as well', '之后 Leader 周期性通知 Follower 提交'),
      task: both('See each follower apply the entry by itself.', '看各个 Follower 自行应用这个条目。'),
      correction: both(
        'No message of its own is needed: it rides on the next heartbeat or entry.',
        '不需要专门的消息：它搭着下一次心跳或日志传过去。',
      ),
      opens: lesson('L01', 4),
    },
    {
      claim: both('So Raft is a commit in two steps', '所以 Raft 是两步提交'),
      task: both('Who could say no in the second step? Nobody.', '第二步谁能说不？没有人。'),
      correction: both(
        'It is not two-phase commit (2PC): nobody may veto, and the second step waits for no answer.',
        '它不是两阶段提交（2PC）：谁也不能否决，第二步也不等应答。',
      ),
      opens: lesson('L01', 4),
    },
  ]),
  section('The log', '日志格式', [
    {
      claim: both('Five nodes, and their entries with term and command', '五个节点，以及各自带任期和命令的日志'),
      task: both(
        'Each row is a member’s log: colour is the term, the number the index. Press Enter for one more entry.',
        '每一行是一个成员的日志：颜色是任期，数字是索引。按 Enter 再添一条。',
      ),
      opens: page({ members: 5, puts: NAME, command: 'put name raft', tab: 'log' }),
    },
  ]),
  section('Words of the log', 'Raft 日志概念', [
    {
      claim: both('Replication: the sequences are equal in the end', '日志复制：序列最终一致'),
      task: both(
        'n3 is stopped, and far behind. Start it, and see its row of the log grow.',
        'n3 停着，落后很多。启动它，看它那一行日志追上来。',
      ),
      opens: scene('farBehind'),
    },
    {
      claim: both('Term: each new leader has a larger one', '任期：每个新 Leader 的任期都更大'),
      task: both('The leader has stopped, and the next one leads a new term.', 'Leader 停止了，下一个在新的任期里领导。'),
      correction: both('A term can also pass without a leader, when votes are split.', '选票分散时，一个任期也可能没有 Leader。'),
      opens: lesson('L05', 2),
    },
    {
      claim: both('Index: the position in the log', '日志索引：在日志中的位置'),
      task: both(
        'Press Enter: compare the key’s revision with the number above its entry.',
        '按 Enter：比较这个键的修订版本和日志上方的数字。',
      ),
      correction: both(
        'The index is not the revision: the log also has entries that change no key.',
        '索引不是修订版本：日志里也有不改变任何键的条目。',
      ),
      opens: page({ puts: NAME, command: 'get name -w fields', tab: 'log' }),
    },
  ]),
  section('When logs differ', 'Raft 异常场景', [
    {
      claim: both('Followers miss entries, or have too many', 'Follower 的日志可能缺少或多出条目'),
      task: both(
        'The logs of the paper’s Figure 7. Let time run: n1 is elected, and makes them equal.',
        '论文图 7 的日志。让时间走：n1 当选，并让它们一致。',
      ),
      opens: scene('figure7'),
    },
  ]),
  section('What makes it safe', 'Raft 异常安全', [
    {
      claim: both('More than half must take part to elect a leader', '选举 Leader 需要半数以上节点参与'),
      task: both('n2 and n3 have two of five votes each: nobody leads.', 'n2 和 n3 各得五票中的两票：没有人当选。'),
      opens: scene('splitVote'),
    },
    {
      claim: both('The node with the most committed entries may lead', 'commit 日志最多的节点可以当选'),
      task: both('Seven logs, and nobody leads yet. Who can win?', '七份日志，还没有 Leader。谁能当选？'),
      correction: both(
        'Nobody compares what is committed: the last entry decides, first its term, then its index.',
        '投票时不比较提交了多少：看最后一个条目，先比任期，再比索引。',
      ),
      opens: scene('figure7'),
    },
    {
      claim: both('Of equals, the larger term and index win', '同等情况下，任期和索引大的当选'),
      task: both('A newer last entry wins, though others are on a majority.', '最后一条较新的当选，尽管别的日志已在多数派上。'),
      correction: both(
        'This is the whole rule, and it comes first: the last entry’s term, then its index.',
        '这就是全部规则，而且排在最前：先比最后一个条目的任期，再比索引。',
      ),
      opens: lesson('L10', 4),
    },
  ]),
  section('An example', 'Raft 工作示例', [
    {
      claim: both('Leaders change while entries are not committed yet', '日志尚未提交时 Leader 发生更替'),
      task: both('The paper’s Figure 8, moment by moment.', '论文图 8，一步一步地看。'),
      opens: lesson('L10', 0),
    },
  ]),
  section('What Raft promises', 'Raft 保证', [
    {
      claim: both('A request that was committed is never lost', '提交成功的请求一定不会丢'),
      task: both('Two writes without an answer: one is lost, one is not.', '两次没有回音的写入：一次丢了，一次没丢。'),
      correction: both(
        'Whoever gets no OK knows nothing: the write may be lost, or not.',
        '没收到 OK 就什么也不知道：写入可能丢了，也可能没丢。',
      ),
      opens: lesson('L11', 0),
    },
    {
      claim: both('The data of all nodes are consistent in the end', '各个节点的数据最终一致'),
      task: both('The split is healed. Who has to repair anything?', '分区已愈合。需要谁来修复什么吗？'),
      opens: lesson('L12', 3),
    },
  ]),
  section('How clients talk to it', '交互协议', [
    {
      claim: both('HTTP with JSON: common, and slow', '通用的 HTTP+JSON 协议，性能低效'),
      task: both('Press Enter: the same as “get name”, by HTTP.', '按 Enter：和 get name 一样，只是用 HTTP。'),
      correction: both('Keys and values are in base64 there: bmFtZQ== is name.', '这里的键和值要用 base64：bmFtZQ== 就是 name。'),
      opens: page({ puts: NAME, command: 'curl http://n1:2379/v3/kv/range -d \'{"key": "bmFtZQ=="}\'' }),
    },
    {
      claim: both('The SDK speaks gRPC, which is fast', 'SDK 使用 gRPC 协议，性能高效'),
      task: both(
        'Press Enter, then “Go” above the prompt: the program that asks the same by gRPC.',
        '按 Enter，再按提示符上方的 Go：用 gRPC 做同样请求的程序。',
      ),
      opens: page({ puts: NAME, command: 'get name' }),
    },
  ]),
  section('What matters most', '重要特性', [
    {
      claim: both('Keys are stored in order', 'key 有序存储，可以顺序遍历'),
      task: both('Press Enter: which job comes first?', '按 Enter：哪个 job 排在前面？'),
      correction: both('The order is that of the bytes: job10 comes before job2.', '顺序按字节：job10 在 job2 前面。'),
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
      claim: both('So they can be gone through like directories', '因此可以像目录一样遍历'),
      task: both('What does a get of the “directory” print?', 'get 这个“目录”会打印什么？'),
      correction: both('There are no directories: a slash is a letter like any other.', '并没有目录：斜杠只是普通字符。'),
      opens: lesson('L18', 0),
    },
    {
      claim: both('Transactions: if … then … else …', '支持复杂事务：if … then … else …'),
      task: both(
        'Press Enter: if name is etcd, result becomes yes, else no.',
        '按 Enter：如果 name 是 etcd，result 就是 yes，否则是 no。',
      ),
      correction: both('All that a transaction changes has one revision.', '一个事务的所有修改共用一个修订版本。'),
      opens: page({
        puts: NAME,
        command: `printf 'value("name") = "etcd"\\n\\nput result yes\\n\\nput result no\\n\\n' | etcdctl txn`,
        panel: 'keys',
      }),
    },
    {
      claim: both('Leases let a key expire (TTL)', '租约机制支持 key 的 TTL 过期'),
      task: both('A lease is about to end, and its key with it.', '一个租约即将到期，它的键也会一起消失。'),
      correction: both(
        'A key never goes early, but it may go late, as after a new leader was elected.',
        '键不会提前消失，但可能推迟，例如换了 Leader 之后。',
      ),
      opens: scene('leaseEnding'),
    },
  ]),
  section('Keys in their order', 'key 有序存储', [
    {
      claim: both('Revisions grow, and old versions can be read (MVCC)', '修订版本单调递增，旧版本仍可读（MVCC）'),
      task: both(
        'Press Enter: name as it was at revision 3, of three versions.',
        '按 Enter：三个版本中，name 在修订版本 3 时的值。',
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
      claim: both('A watch can begin in the past', 'watch 可以从历史版本开始'),
      task: both('Press Enter: all three writes come at once, then it waits.', '按 Enter：三次写入一下子都来了，然后它继续等待。'),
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
        'Press Enter. Then put name etcd --lease= with the id that was printed.',
        '按 Enter。再输入 put name etcd --lease= 加上打印出的 id。',
      ),
      opens: page({ command: 'lease grant 60', panel: 'leases' }),
    },
  ]),
  section('Installing it', '安装', [
    {
      claim: both('Download 3.5.15 and unpack it: etcd, etcdctl, etcdutl', '下载并解压 3.5.15：etcd、etcdctl、etcdutl'),
      task: both(
        'Nothing to install here: n1 is the server, the prompt is etcdctl. Press Enter.',
        '这里不用安装：n1 是服务端，提示符就是 etcdctl。按 Enter。',
      ),
      opens: page({ members: 1, command: 'version' }),
    },
    {
      claim: both('Start it with the addresses that clients use', '启动时指定客户端使用的地址'),
      task: both('Press Enter: CLIENT ADDRS is what the member advertises.', '按 Enter：CLIENT ADDRS 就是成员对外公布的地址。'),
      correction: both(
        '0.0.0.0 is good to listen on; what is advertised has to be an address that clients can reach.',
        '0.0.0.0 可以用来监听；对外公布的必须是客户端能访问的地址。',
      ),
      opens: page({ members: 1, command: 'member list -w table' }),
    },
    {
      claim: both('2380 is for the members, 2379 for clients', '2380 用于成员之间，2379 用于客户端'),
      task: both(
        'The lines between the members are port 2380. Cut one, then press Enter: 2379 still answers.',
        '成员之间的线是 2380 端口。切断一条再按 Enter：2379 仍会应答。',
      ),
      opens: page({ command: 'put name etcd' }),
    },
    {
      claim: both('The log names the heartbeat, the election timeout and more', '日志里有心跳间隔、选举超时等参数'),
      task: both('The member’s own log, from its first line on.', '成员自己的日志，从第一行开始。'),
      correction: both(
        'Since 3.6 a snapshot is taken every 10,000 entries, and no more every 100,000.',
        '从 3.6 起每 10000 个条目做一次快照，而不是每 100000 个。',
      ),
      opens: page({ members: 1, panel: 'memberLog' }),
    },
    {
      claim: both(
        'Follower, pre-candidate, candidate, leader: the first election',
        'follower、pre-candidate、candidate、leader：第一次选举',
      ),
      task: both(
        'Among them are those of the election. Step back in time, and the log goes back with you.',
        '其中就有讲选举的几行。在时间里后退，日志也跟着后退。',
      ),
      opens: page({ members: 1, panel: 'memberLog' }),
    },
    {
      claim: both('The ids of the member and of the cluster', '成员 ID 和集群 ID'),
      task: both('Press Enter, and compare MemberID with the tutorial’s.', '按 Enter，把 MemberID 和教程里的比一比。'),
      correction: both(
        'They are hashes of how the cluster was started: with the same addresses everybody has the same.',
        '它们是启动配置的哈希：地址相同，大家的 ID 就相同。',
      ),
      opens: page({ members: 1, command: 'endpoint status -w fields' }),
    },
    {
      claim: both('It listens on every interface', '监听所有网络接口'),
      task: both('Press Enter: nobody has to log in.', '按 Enter：谁都不用登录。'),
      correction: both(
        'Then everybody who reaches the machine can write; outside of an exercise, listen only where your programs are.',
        '这样谁连得上这台机器，谁就能写；练习之外，只在程序所在的地址上监听。',
      ),
      opens: page({ members: 1, command: 'auth status' }),
    },
  ]),
  section('Using it', '使用', [
    {
      claim: both('Put a key, get it, delete it', '设置一个 key 并获取、删除'),
      task: both(
        'Press Enter. Then type get name, del name, and get name again.',
        '按 Enter。再依次输入 get name、del name、get name。',
      ),
      opens: page({ command: 'put name etcd', follows: 'name' }),
    },
    {
      claim: both('Two jobs below /cron/jobs', '在 /cron/jobs 下放两个 job'),
      task: both('Press Enter, then the same with job2: they lie side by side.', '按 Enter，再用 job2 做一次：它们挨在一起。'),
      opens: page({ command: 'put /cron/jobs/job1 "{...job1}"', panel: 'keys' }),
    },
    {
      claim: both('get /cron/jobs finds nothing', 'get /cron/jobs 什么也查不到'),
      task: both('Press Enter: two jobs are there, and no key of that name.', '按 Enter：有两个 job，但没有叫这个名字的键。'),
      opens: page({ puts: JOBS, command: 'get /cron/jobs', panel: 'keys' }),
    },
    {
      claim: both('get --prefix lists both', 'get --prefix 列出两个 job'),
      task: both('Press Enter: there is one more than you asked for.', '按 Enter：比你想要的多了一个。'),
      correction: both(
        '/cron/jobs also begins /cron/jobs2: end a prefix with a slash.',
        '/cron/jobs2 也以 /cron/jobs 开头：前缀请以斜杠结尾。',
      ),
      opens: page({ puts: [...JOBS, ['/cron/jobs2/x', '?']], command: 'get /cron/jobs --prefix', panel: 'keys' }),
    },
    {
      claim: both('watch --prefix waits in a second terminal', '在第二个终端里 watch --prefix，它会阻塞'),
      task: both('This is the second session. Press Enter: it waits.', '这是第二个会话。按 Enter：它在等待。'),
      opens: page({ puts: JOBS, command: 'watch /cron/jobs/ --prefix', isSecond: true, panel: 'watches' }),
    },
    {
      claim: both('What the first one writes appears in the second', '第一个终端的修改出现在第二个里'),
      task: both('The second session watches. Press Enter, then look there.', '第二个会话正在监听。按 Enter，再去那里看。'),
      opens: page({ puts: JOBS, watches: '/cron/jobs/', command: 'put /cron/jobs/job2 {111}', panel: 'watches' }),
    },
    {
      claim: both('Good to hand out configuration in real time', '适合实时分发配置'),
      task: both('The member that serves the watch stops. Is anything missed?', '提供 watch 的成员停止了。会漏掉什么吗？'),
      opens: lesson('L18', 4),
    },
  ]),
  section('etcd from Go', 'Go 连接 etcd', [
    {
      claim: both('Connect from a program', '用程序连接'),
      task: both(
        'Any command that you type is here as a program: “Go” above the prompt.',
        '你输入的任何命令都能变成程序：提示符上方的 Go。',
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
