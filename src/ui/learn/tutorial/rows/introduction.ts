/** The article's first sections: what etcd is, who uses it, and why it is built on Raft. */
import { bilingual, LEAN, N3_ISOLATED, NAME, type Section, section } from './row.ts';

export const INTRODUCTION: readonly Section[] = [
  section('Features', '特性', [
    {
      ids: [1],
      claim: bilingual('A highly available, clustered key-value store', '高可用的 KV 存储，数据保存在集群中'),
      task: bilingual(
        'Write a key through n1, and read it from n2. Every member has it.',
        '通过 n1 写入一个 key，再从 n2 读出来：每个节点上都有它。',
      ),
      opens: { commands: ['put name etcd', 'get name --endpoints=n2:2379'] },
      related: 'L01',
    },
    {
      ids: [2],
      claim: bilingual('Applications watch changes in real time', '应用程序可以实时监听 KV 的变化'),
      task: bilingual(
        'A second client watches the key `name`. Each change is pushed to it.',
        '另一个客户端正在监听（watch）`name`，每次修改都会推送给它。',
      ),
      correction: bilingual(
        '“Real time” means pushed immediately and in order. The delay depends on the network.',
        '“实时”指立即按序推送，具体延迟取决于网络。',
      ),
      opens: { watches: 'name', commands: ['put name etcd', 'del name'] },
    },
    {
      ids: [3],
      claim: bilingual('It tolerates a single failure and network partitions', '容忍单点故障，能应对网络分区'),
      task: bilingual(
        'One of three members crashes, and a write still succeeds. `fault` is a command of this page, not of etcd.',
        '让 3 个节点中的 1 个宕机，写入仍然成功。`fault` 是本页面用来制造故障的命令，不属于 etcd。',
      ),
      correction: bilingual(
        'It tolerates the failure of any minority, such as two of five members.',
        '准确地说是容忍任意少数节点故障，例如 5 个节点可以坏 2 个。',
      ),
      opens: { puts: NAME, commands: ['fault crash 3', 'put name raft'] },
      related: 'L02',
    },
    {
      ids: [4],
      claim: bilingual('A network partition: two of three nodes are disconnected', '网络分区：三个节点，其中两个断网'),
      task: bilingual(
        'n3 is isolated, and n1 and n2 can still write. Once n2 is isolated too, the next write times out.',
        'n3 已被隔离，n1 和 n2 仍能写入。再把 n2 也隔离，之后的写入就会超时。',
      ),
      correction: bilingual(
        'Only a group with a quorum stays available. If two of three members are each isolated, none does.',
        '只有多数派所在的分区可用。3 个节点中有 2 个各自断网时，整个集群都不可用。',
      ),
      opens: {
        puts: NAME,
        fault: N3_ISOLATED,
        commands: ['put name raft', 'fault isolate 2', 'put name paxos'],
      },
      related: 'L12',
    },
  ]),
  section('Who uses it', '使用玩家', [
    {
      ids: [5],
      claim: bilingual('Kubernetes', 'Kubernetes'),
      task: bilingual(
        'Each pod is a key, and a controller watches them. Delete a pod: the watch reports it. Then do the controller’s job, and create it again.',
        '在 k8s 中，每个 Pod 对应一个 key，控制器会 watch 这些 key。先删除一个 Pod，看 watch 收到通知；再扮演控制器，重建这个 Pod。',
      ),
      correction: bilingual(
        'Real controllers go through the API server, and give the new pod a new name.',
        '真正的控制器通过 API Server 访问 etcd，新 Pod 也会换个名字。',
      ),
      opens: {
        puts: [['/registry/pods/web', 'Running']],
        watches: '/registry/pods/',
        commands: ['del /registry/pods/web', 'put /registry/pods/web Running'],
      },
      related: 'L26',
    },
    {
      ids: [6],
      claim: bilingual('Cloud Foundry', 'Cloud Foundry'),
      task: bilingual(
        'Service discovery: a shop registers its address, and a router looks up all addresses.',
        '服务发现：shop 服务先注册自己的地址，调用方再查出所有服务的地址。',
      ),
      correction: bilingual(
        'It used etcd for years, but now stores its state elsewhere.',
        'Cloud Foundry 曾使用 etcd 多年，现在已改用其他存储。',
      ),
      opens: {
        puts: [['/routes/blog', '10.0.0.5']],
        commands: ['put /routes/shop 10.0.0.7', 'get /routes/ --prefix'],
        readsOutput: true,
      },
      related: 'L25',
    },
  ]),
  section('Problems of traditional stores', '传统存储模型的痛点', [
    {
      ids: [7],
      claim: bilingual('A single machine or an asynchronous replica can lose writes', '单机或异步主从：机器一坏，写入就可能丢失'),
      task: bilingual(
        'Give a single server, asynchronous replication and etcd the same crash, and count the lost writes.',
        '让单机、异步主从和 etcd 经历同样的宕机，数一数各丢了多少写入。',
      ),
      opens: { exhibit: 'lostWrites' },
      related: 'L13',
    },
  ]),
  section('The pigeonhole principle', '抽屉理论（大多数理论）', [
    {
      ids: [8],
      claim: bilingual('Any two majorities have a member in common', '任意两个多数派必有交集'),
      task: bilingual(
        'Try to pick two majorities that share no member. Then try it with half of the members.',
        '试着选出两个没有交集的多数派，再试试每组只选一半节点。',
      ),
      opens: { scenario: { members: 5 }, exhibit: 'majorities' },
      related: 'L02',
    },
  ]),
  section('etcd and Raft', 'etcd与Raft的关系', [
    {
      ids: [9, 10],
      claim: bilingual(
        'etcd is a key-value store, and Raft keeps its replicas consistent',
        'etcd 是分布式 KV 存储，靠 Raft 保证各副本一致',
      ),
      task: bilingual(
        'One write goes to n1, the other to n2. In the Raft log, every member has both, in the same order.',
        '一次写入发给 n1，另一次发给 n2。在 Raft 日志中，每个节点都有这两次写入，顺序也相同。',
      ),
      correction: bilingual(
        'Raft keeps the logs consistent, but a member can lag behind. So by default, a read first checks with the leader.',
        'Raft 保证的是日志一致，但节点可能暂时落后，所以读请求默认要先向 Leader 确认。',
      ),
      opens: {
        scenario: LEAN,
        commands: ['put name etcd', 'put name raft --endpoints=n2:2379'],
        showsLog: true,
      },
      related: 'L14',
    },
  ]),
  section('How Raft works', 'Raft 协议是怎么工作的呢', [
    {
      ids: [12, 11],
      claim: bilingual('Writes go into a log, which is replicated to all nodes', '数据写入日志，日志复制到所有节点'),
      task: bilingual(
        'The put becomes an entry in every member’s Raft log. The value changes only once that entry is committed.',
        'put 先成为各节点 Raft 日志中的一个条目；等它提交之后，节点上的值才会改变。',
      ),
      correction: bilingual(
        'The leader does not wait for all of them before it responds.',
        'Leader 不必等所有节点都复制完才响应。',
      ),
      opens: { scenario: LEAN, commands: ['put name etcd'], showsLog: true },
      related: 'L01',
    },
  ]),
  section('How etcd is distributed', 'etcd 是如何实现分布式的', [
    {
      ids: [13],
      claim: bilingual('Eventually every node has all keys', '最终每个节点都有全部 KV'),
      task: bilingual('Run the put, and watch the value appear at each member.', '执行 put，看新值陆续出现在每个节点旁。'),
      correction: bilingual(
        'Each member has a full replica, so adding members does not add capacity.',
        '每个节点都保存完整副本，所以增加节点并不能扩大容量。',
      ),
      opens: { commands: ['put name etcd'], showsData: true },
    },
  ]),
];
