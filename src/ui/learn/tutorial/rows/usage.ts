/** The tutorial's sections on installing etcd, and using it from etcdctl and Go. */
import { bilingual, inFirstSession, inSecondSession, lesson, NAME, page, type Section, section } from './row.ts';

const RELEASE = 'etcd-v3.5.15-linux-amd64';
const CLIENT_URL = 'http://0.0.0.0:2379';
const START = `nohup ./etcd --listen-client-urls '${CLIENT_URL}' --advertise-client-urls '${CLIENT_URL}' &`;

/** The member that {@link START} starts. */
const INSTALLED = { members: 1, firstMemberUrls: { peerUrls: ['http://localhost:2380'], clientUrls: [CLIENT_URL] } };

const JOBS = [
  ['/cron/jobs/job1', 'backup'],
  ['/cron/jobs/job2', 'report'],
] as const;

export const USAGE: readonly Section[] = [
  section('Installation', '安装', [
    {
      claim: bilingual('Download 3.5.15 and unpack it: etcd, etcdctl, etcdutl', '下载并解压 3.5.15：etcd、etcdctl、etcdutl'),
      task: bilingual(
        'Run the commands, or paste the tutorial’s. etcd is the server (each member here runs it), etcdctl its client, and etcdutl works on data files.',
        '依次执行命令，也可以直接粘贴教程里的。etcd 是服务端（这里的每个节点都在运行它），etcdctl 是客户端，etcdutl 用来处理数据文件。',
      ),
      correction: bilingual(
        'Nothing is really downloaded: this page has version 3.6.14 built in.',
        '这里不会真的下载：页面已内置 3.6.14 版。',
      ),
      opens: page({
        commands: inFirstSession(
          `wget https://github.com/etcd-io/etcd/releases/download/v3.5.15/${RELEASE}.tar.gz`,
          `tar zxvf ${RELEASE}.tar.gz`,
          './etcdctl version',
        ),
        readsOutput: true,
      }),
    },
    {
      claim: bilingual('Start it with the addresses that clients use', '启动时指定客户端使用的地址'),
      task: bilingual(
        'Run the commands: the first starts a single member in place of this cluster, and the second lists it with the address that it advertises.',
        '依次执行命令：第 1 条启动单节点 etcd，替换当前集群；第 2 条列出这个节点和它的 advertise 地址。',
      ),
      correction: bilingual(
        '0.0.0.0 works as a listen address, but the advertised address must be reachable by clients.',
        '0.0.0.0 可以用作监听地址，但 advertise 地址必须是客户端能访问的。',
      ),
      opens: page({ commands: inFirstSession(START, 'member list'), readsOutput: true }),
    },
    {
      claim: bilingual('Port 2380 is for peers, 2379 for clients', '2380 用于节点间通信，2379 用于客户端'),
      task: bilingual(
        'Run the commands: each member has both ports. With its peer links cut, n3 still answers a client on 2379 from its local store.',
        '依次执行命令：每个节点都有这两个端口。切断 n3 的节点间链路后，它仍能在 2379 端口用本地数据响应客户端。',
      ),
      opens: page({
        puts: NAME,
        commands: inFirstSession('member list', 'fault isolate 3', 'get name --consistency=s --endpoints=n3:2379'),
        readsOutput: true,
      }),
    },
    {
      claim: bilingual(
        'The server log shows the heartbeat interval, the election timeout and more',
        '日志里有心跳间隔、选举超时等参数',
      ),
      task: bilingual(
        'The server log is the tutorial’s nohup.out. Find heartbeat-interval, election-timeout and snapshot-count in the marked line.',
        '服务日志就是教程里的 nohup.out。在标出的那一行中找到 heartbeat-interval、election-timeout 和 snapshot-count。',
      ),
      correction: bilingual(
        'Since 3.6, a snapshot is taken every 10,000 entries instead of every 100,000.',
        '从 3.6 起，每 10000 个条目做一次快照，而不再是 100000 个。',
      ),
      opens: page({ scenario: INSTALLED, show: { view: 'memberLog', line: 'starting an etcd server' } }),
    },
    {
      claim: bilingual(
        'Follower, pre-candidate, candidate, leader: the first election',
        'follower、pre-candidate、candidate、leader：第一次选举',
      ),
      task: bilingual('Read the first election line by line in the server log.', '在服务日志中逐行读懂第一次选举。'),
      opens: lesson('L04', 'started'),
    },
    {
      claim: bilingual('The member ID and the cluster ID', '节点 ID 和集群 ID'),
      task: bilingual(
        'Run the command: the IDs are the tutorial’s, cdf818194e3a8c32 and 8e9e05c52164694d. The marked log line has both, with n1 for the member ID.',
        '执行命令：两个 ID 和教程里的一样，是 cdf818194e3a8c32 和 8e9e05c52164694d。标出的日志行里也有它们，其中节点 ID 显示为 n1。',
      ),
      correction: bilingual(
        'They are hashes of the initial configuration, so the same peer URLs and cluster token give the same IDs.',
        'ID 是初始配置的哈希：peer URL 和 cluster token 相同，ID 就相同。',
      ),
      opens: page({
        scenario: INSTALLED,
        commands: inFirstSession('member list -w fields --hex | head -2'),
        show: { view: 'memberLog', line: 'starting local member' },
        readsOutput: true,
      }),
    },
    {
      claim: bilingual('It listens on every interface', '监听所有网络接口'),
      task: bilingual(
        'The marked log line warns that clients are served on 0.0.0.0 without TLS. Run the command: authentication is disabled too.',
        '标出的日志行警告：正在 0.0.0.0 上不加密地提供服务。执行命令可以看到，认证也没有启用。',
      ),
      correction: bilingual(
        'Then anyone who can reach the machine can write. Outside a test setup, listen only on the interfaces that your clients need.',
        '这样任何能访问这台机器的人都能写入。实际部署时，只监听客户端需要的地址。',
      ),
      opens: page({
        scenario: INSTALLED,
        commands: inFirstSession('auth status'),
        show: { view: 'memberLog', line: 'serving client traffic insecurely' },
        readsOutput: true,
      }),
    },
  ]),
  section('Usage', '使用', [
    {
      claim: bilingual('Put a key, get it, delete it', '设置一个 key 并获取、删除'),
      task: bilingual(
        'Run the four commands. del prints how many keys it deleted, and the last get finds nothing.',
        '依次执行 4 条命令。del 输出删除的 key 数量，最后一次 get 什么也查不到。',
      ),
      opens: page({
        commands: inFirstSession('put name etcd', 'get name', 'del name', 'get name'),
        show: { view: 'store' },
      }),
    },
    {
      claim: bilingual('Two jobs under /cron/jobs', '在 /cron/jobs 下放两个 job'),
      task: bilingual(
        'Run the commands: the two keys sort next to each other in the Store.',
        '依次执行命令，两个 key 在“存储”视图中排在一起。',
      ),
      opens: page({
        commands: inFirstSession(...JOBS.map(([key, value]) => `put ${key} ${value}`)),
        follows: '/cron/jobs/job1',
        show: { view: 'store' },
      }),
    },
    {
      claim: bilingual('get /cron/jobs finds nothing', 'get /cron/jobs 什么也查不到'),
      task: bilingual(
        'Run the get: both jobs exist, but no key has exactly this name.',
        '执行 get：两个 job 都在，但没有 key 恰好叫这个名字。',
      ),
      opens: page({ puts: JOBS, commands: inFirstSession('get /cron/jobs'), show: { view: 'store' } }),
    },
    {
      claim: bilingual('get --prefix lists both', 'get --prefix 列出两个 job'),
      task: bilingual(
        'Run the commands: the first returns one key too many, the second only the two jobs.',
        '依次执行命令：第 1 条多返回了一个 key，第 2 条只返回两个 job。',
      ),
      correction: bilingual(
        '/cron/jobs is also a prefix of /cron/jobs2: end the prefix with a slash.',
        '/cron/jobs2 也以 /cron/jobs 开头：前缀请以斜杠结尾。',
      ),
      opens: page({
        puts: [...JOBS, ['/cron/jobs2', 'other']],
        commands: inFirstSession('get /cron/jobs --prefix', 'get /cron/jobs/ --prefix'),
        show: { view: 'store' },
      }),
    },
    {
      claim: bilingual('watch --prefix blocks in a second terminal', '在第二个终端里 watch --prefix，它会阻塞'),
      task: bilingual(
        'Run the watch in the second session. It prints nothing yet, and waits for changes.',
        '在第二个终端中执行 watch。它暂时没有输出，一直等待变化。',
      ),
      opens: page({ puts: JOBS, commands: inSecondSession('watch /cron/jobs/ --prefix'), show: { view: 'store' } }),
    },
    {
      claim: bilingual('Writes in the first terminal appear in the second', '第一个终端的修改出现在第二个里'),
      task: bilingual(
        'The second session runs a watch. Run the commands in the first: the watch receives a PUT and a DELETE.',
        '第二个终端正在 watch。在第一个终端中依次执行命令，watch 会收到 PUT 和 DELETE 事件。',
      ),
      opens: page({
        puts: JOBS,
        watches: '/cron/jobs/',
        commands: inFirstSession('put /cron/jobs/job2 email', 'del /cron/jobs/job2'),
        show: { view: 'store' },
      }),
    },
    {
      claim: bilingual('It suits real-time configuration distribution', '适合实时分发配置'),
      task: bilingual(
        'Change one setting, and see when each web server is told.',
        '把 etcd 用作配置中心：修改一项配置，看每台 Web 服务器何时收到。',
      ),
      opens: lesson('L25', 'configuration'),
    },
  ]),
  section('etcd from Go', 'Go 连接 etcd', [
    {
      claim: bilingual('Connect from a program', '用程序连接'),
      task: bilingual(
        'Read a Go program that uses put, get, watch, txn and lease, and the steps to run it against this cluster.',
        '阅读一个用到 put、get、watch、txn 和租约的 Go 程序，并按步骤让它连上这个集群。',
      ),
      opens: page({ exhibit: 'goProgram' }),
    },
  ]),
];
