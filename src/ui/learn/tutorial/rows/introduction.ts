/** The tutorial's first sections: what etcd is, who uses it, and why it is built on Raft. */
import { bilingual, inFirstSession, inSecondSession, LEAN, lesson, NAME, page, type Section, section } from './row.ts';

/**
 * Like a ReplicaSet's controller, it replaces every pod that is deleted. A watch prints three lines per event. This one begins after the
 * row's two puts, so that it cannot miss a delete while it connects.
 */
const CONTROLLER =
  'etcdctl watch --prefix /registry/pods/ --rev=4 | while read event; read pod; read state; do if [ $event = DELETE ]; then echo "recreating $pod"; etcdctl put $pod Running; fi; done';

export const INTRODUCTION: readonly Section[] = [
  section('Features', '特性', [
    {
      claim: bilingual('A highly available, clustered key-value store', '高可用的 KV 存储，数据保存在集群中'),
      task: bilingual('Follow one write through a three-member cluster.', '观察一次写入在 3 个节点间的完整流程。'),
      opens: lesson('L01', 'client'),
    },
    {
      claim: bilingual('Applications watch changes in real time', '应用可以实时监听 KV 的变化'),
      task: bilingual(
        'A second client watches the key name. Run the commands: each change is pushed to it.',
        '另一个客户端正在 watch name。依次执行命令，每次修改都会推送给它。',
      ),
      correction: bilingual(
        '“Real time” means pushed immediately and in order. The delay depends on the network.',
        '“实时”指立即按序推送，具体延迟取决于网络。',
      ),
      opens: page({
        watches: 'name',
        commands: inFirstSession('put name etcd', 'put name raft', 'del name'),
        show: { view: 'store' },
      }),
    },
    {
      claim: bilingual('It tolerates a single failure and network partitions', '容忍单点故障，能应对网络分区'),
      task: bilingual(
        'Run the commands: one of three members crashes, and a write still succeeds.',
        '依次执行命令：3 个节点宕机 1 个，写入仍然成功。',
      ),
      correction: bilingual(
        'It tolerates the failure of any minority, such as two of five members.',
        '准确地说是容忍任意少数节点故障，例如 5 个节点可以坏 2 个。',
      ),
      opens: page({ puts: NAME, commands: inFirstSession('fault crash 3', 'put name raft') }),
      related: 'L02',
    },
    {
      claim: bilingual('A network partition: two of three nodes are disconnected', '网络分区：三个节点，其中两个断网'),
      task: bilingual(
        'n3 is isolated, and n1 and n2 can still write. The second command isolates n2 too, so the next write times out.',
        'n3 已被隔离，n1 和 n2 仍能写入。第 2 条命令把 n2 也隔离，之后的写入就会超时。',
      ),
      correction: bilingual(
        'Only a group with a quorum stays available. If two of three members are each isolated, none does.',
        '只有构成多数派的一组可用。3 个节点中有 2 个各自断网时，整个集群都不可用。',
      ),
      opens: page({
        puts: NAME,
        fault: { cut: '3-1,2', cause: 'isolate:3' },
        commands: inFirstSession('put name raft', 'fault isolate 2', 'put name paxos'),
      }),
      related: 'L12',
    },
  ]),
  section('Who uses it', '使用玩家', [
    {
      claim: bilingual('Kubernetes', 'Kubernetes'),
      task: bilingual(
        'Each pod is a key under /registry. The first command starts a controller that watches them. The second deletes a pod, and the controller creates it again.',
        'k8s 的每个 Pod 是 /registry 下的一个 key。第 1 条命令启动一个 watch 这些 key 的控制器；第 2 条删除一个 Pod，控制器随即重建它。',
      ),
      correction: bilingual(
        'Real controllers go through the API server, and give the new pod a new name.',
        '真正的控制器通过 API Server 访问 etcd，新 Pod 也会换个名字。',
      ),
      opens: page({
        puts: [
          ['/registry/pods/default/web-2', 'Running'],
          ['/registry/pods/default/web-1', 'Running'],
        ],
        commands: [...inSecondSession(CONTROLLER), ...inFirstSession('del /registry/pods/default/web-1')],
        show: { view: 'store' },
      }),
      related: 'L26',
    },
    {
      claim: bilingual('Cloud Foundry', 'Cloud Foundry'),
      task: bilingual(
        'Service discovery: run the commands to register a shop’s address on n1, and look up all routes on n2.',
        '服务发现：依次执行命令，在 n1 上注册 shop 服务的地址，再从 n2 查出所有路由。',
      ),
      correction: bilingual(
        'It used etcd for years, but now stores its state elsewhere.',
        '它曾使用 etcd 多年，现在已改用其他存储。',
      ),
      opens: page({
        puts: [['/routes/blog', '10.0.0.5:8080']],
        commands: inFirstSession('put /routes/shop 10.0.0.7:8080', 'get /routes/ --prefix --endpoints=n2:2379'),
        show: { view: 'store' },
      }),
      related: 'L25',
    },
  ]),
  section('Problems of traditional stores', '传统存储模型的痛点', [
    {
      claim: bilingual('A single machine or an asynchronous replica can lose writes', '单机或异步主从：机器一坏，写入就可能丢失'),
      task: bilingual(
        'Give a single server, asynchronous replication and etcd the same crash, and count the lost writes.',
        '让单机、异步主从和 etcd 经历同样的宕机，数一数各丢了多少写入。',
      ),
      opens: page({ exhibit: 'lostWrites' }),
      related: 'L13',
    },
  ]),
  section('The pigeonhole principle', '抽屉理论（大多数理论）', [
    {
      claim: bilingual('Any two majorities have a member in common', '任意两个多数派必有交集'),
      task: bilingual(
        'Try to pick two majorities that share no member. Then try it with half of the members.',
        '试着选出两个没有交集的多数派，再换成“一半”试试。',
      ),
      opens: page({ scenario: { members: 5 }, exhibit: 'majorities' }),
      related: 'L02',
    },
  ]),
  section('etcd and Raft', 'etcd与Raft的关系', [
    {
      claim: bilingual('Raft is a strongly consistent log replication algorithm', 'Raft 是强一致的日志复制算法'),
      task: bilingual(
        'Run the commands: one write goes to n1, the other to n2. In the Raft log, every member has both, in the same order.',
        '依次执行命令：一次写入发给 n1，另一次发给 n2。在 Raft 日志中，每个节点都有这两次写入，顺序也相同。',
      ),
      correction: bilingual(
        'Raft keeps the logs consistent, but a member can lag behind. So by default, a read first checks with the leader.',
        'Raft 保证的是日志一致，但节点可能暂时落后，所以读请求默认要先向 Leader 确认。',
      ),
      opens: page({
        scenario: LEAN,
        commands: inFirstSession('put name etcd', 'put name raft --endpoints=n2:2379'),
        showsLog: true,
      }),
      related: 'L14',
    },
    {
      claim: bilingual('etcd is a distributed key-value store', 'etcd 是分布式 KV 存储'),
      task: bilingual(
        'Run the commands. The Store shows the key with each of its versions.',
        '依次执行命令，“存储”视图会显示这个 key 及其各个版本。',
      ),
      opens: page({ commands: inFirstSession('put name etcd', 'put name raft'), show: { view: 'store' } }),
    },
    {
      claim: bilingual('etcd replicates its keys with Raft', 'etcd 用 Raft 同步 KV'),
      task: bilingual(
        'Run the put. It becomes an entry in every member’s Raft log, and is applied to the store once it is committed.',
        '执行 put：它先成为各节点 Raft 日志中的一个条目，提交后才应用到 KV 存储。',
      ),
      opens: page({ scenario: LEAN, commands: inFirstSession('put name etcd'), showsLog: true }),
    },
  ]),
  section('How Raft works', 'Raft 协议是怎么工作的呢', [
    {
      claim: bilingual('Writes go into a log, which is replicated to all nodes', '数据写入日志，日志复制到所有节点'),
      task: bilingual('Answer the question, and watch the entry being replicated.', '先回答问题，再观察日志的复制过程。'),
      correction: bilingual(
        'The leader does not wait for all of them before it responds.',
        'Leader 不必等所有节点都复制完才响应。',
      ),
      opens: lesson('L01', 'whenOk'),
    },
  ]),
  section('How etcd is distributed', 'etcd 是如何实现分布式的', [
    {
      claim: bilingual('Eventually every node has all keys', '最终每个节点都有全部 KV'),
      task: bilingual('Run the put, and watch the value appear at each member.', '执行 put，看新值陆续出现在每个节点旁。'),
      correction: bilingual(
        'Each member has a full replica, so adding members does not add capacity.',
        '每个节点都保存完整副本，所以增加节点并不能扩大容量。',
      ),
      opens: page({ commands: inFirstSession('put name etcd') }),
    },
  ]),
];
