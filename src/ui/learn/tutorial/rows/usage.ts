/** The article's sections on installing etcd, and using it from etcdctl and Go. */
import { bilingual, type Section, section } from './row.ts';

const RELEASE = 'etcd-v3.5.15-linux-amd64';
const CLIENT_URL = 'http://0.0.0.0:2379';
const START = `nohup ./etcd --listen-client-urls '${CLIENT_URL}' --advertise-client-urls '${CLIENT_URL}' &`;

/** The member that {@link START} starts. */
const INSTALLED = { members: 1, firstMemberUrls: { peerUrls: ['http://localhost:2380'], clientUrls: [CLIENT_URL] } };

const TERMINAL = { scenario: INSTALLED, readsOutput: true };

export const USAGE: readonly Section[] = [
  section('Installation', '安装', [
    {
      ids: [42],
      claim: bilingual('Download etcd and unpack it', '下载并解压 etcd'),
      task: bilingual(
        'From here on, you can type or paste the article’s commands in the console. `etcd` is the server, and `etcdctl` its client.',
        '从这里开始，可以照着文章在终端里输入或粘贴命令。`etcd` 是服务端，`etcdctl` 是客户端。',
      ),
      correction: bilingual(
        'Nothing is really downloaded: this page has etcd 3.6.14 built in, and one member is running already.',
        '这里不会真的下载：页面已内置 etcd 3.6.14，并预先启动了一个节点。',
      ),
      opens: {
        ...TERMINAL,
        commands: [
          `wget https://github.com/etcd-io/etcd/releases/download/v3.5.15/${RELEASE}.tar.gz`,
          `tar zxvf ${RELEASE}.tar.gz`,
          `ln -s ${RELEASE} etcd`,
          'cd etcd',
        ],
      },
    },
    {
      ids: [43],
      claim: bilingual('Start it with the addresses that clients use', '启动时指定客户端使用的地址'),
      task: bilingual(
        'This starts a new etcd in the background, and prints its job and process numbers. It is the only member, so it elects itself.',
        '在后台启动一个新的 etcd，终端会输出作业号和进程号。集群只有它一个节点，所以它会选自己当 Leader。',
      ),
      correction: bilingual(
        '0.0.0.0 works as a listen address, but the advertised address must be reachable by clients.',
        '0.0.0.0 可以用作 listen 地址，但 advertise 地址必须是客户端能访问的。',
      ),
      opens: { ...TERMINAL, commands: [START] },
    },
    {
      ids: [44],
      claim: bilingual('Port 2380 is for peers, 2379 for clients', '2380 用于节点间通信，2379 用于客户端'),
      task: bilingual(
        'List the members. The first address is for the other members, and the second for clients.',
        '列出集群成员：第一个地址供其他节点访问，第二个供客户端访问。',
      ),
      opens: { ...TERMINAL, commands: ['./etcdctl member list'] },
    },
    {
      ids: [45],
      claim: bilingual(
        'The server log shows the heartbeat interval, the election timeout and more',
        '日志里有心跳间隔、选举超时等参数',
      ),
      task: bilingual(
        'The server log is the article’s nohup.out. Find heartbeat-interval, election-timeout and snapshot-count in the marked line.',
        '服务日志就是文章里的 nohup.out。在标出的那一行中找到 heartbeat-interval、election-timeout 和 snapshot-count。',
      ),
      correction: bilingual(
        'Since 3.6, a snapshot is taken every 10,000 entries instead of every 100,000.',
        '从 3.6 起，每 10000 个条目做一次快照，而不再是 100000 个。',
      ),
      opens: { scenario: INSTALLED, show: { view: 'memberLog', line: 'starting an etcd server' } },
    },
    {
      ids: [46],
      claim: bilingual(
        'Follower, pre-candidate, candidate, leader: the first election',
        'follower、pre-candidate、candidate、leader：第一次选举',
      ),
      task: bilingual(
        'The marked line of the server log ends the election. The lines above it show each role that n1 went through.',
        '服务日志中标出的这一行表示选举结束。往上看，可以找到 n1 依次经历的角色。',
      ),
      opens: { scenario: INSTALLED, show: { view: 'memberLog', line: 'became leader' } },
      related: 'L04',
    },
    {
      ids: [47],
      claim: bilingual('The member ID and the cluster ID', '节点 ID 和集群 ID'),
      task: bilingual(
        'The marked line of the server log has the article’s cluster ID, `cdf818194e3a8c32`. The member ID `8e9e05c52164694d` is shown as n1.',
        '服务日志中标出的这一行里，集群 ID 和文章中的一样，是 `cdf818194e3a8c32`；节点 ID `8e9e05c52164694d` 显示为 n1。',
      ),
      correction: bilingual(
        'They are hashes of the initial configuration, so the same peer URLs and cluster token give the same IDs.',
        'ID 是初始配置的哈希：peer URL 和 cluster token 相同，ID 就相同。',
      ),
      opens: { scenario: INSTALLED, show: { view: 'memberLog', line: 'starting local member' } },
    },
    {
      ids: [48],
      claim: bilingual('It listens on every interface', '绑定所有网络接口'),
      task: bilingual(
        'The marked line of the server log warns that clients are served on 0.0.0.0 without TLS.',
        '服务日志中标出的这一行提示：etcd 正在 0.0.0.0 上提供服务，而且没有加密。',
      ),
      correction: bilingual(
        'Without authentication, anyone who can reach the machine can write. In production, listen only where your clients are.',
        '未启用认证时，能访问这台机器的人都能写入。生产环境中应只绑定必要的地址。',
      ),
      opens: { scenario: INSTALLED, show: { view: 'memberLog', line: 'serving client traffic insecurely' } },
    },
  ]),
  section('Usage', '使用', [
    {
      ids: [49],
      claim: bilingual('Put a key, get it, delete it', '写入、读取和删除一个 key'),
      task: bilingual(
        '`del` prints how many keys it deleted, and the last `get` finds nothing.',
        '`del` 输出删除的 key 数量；最后一次 `get` 什么也查不到。',
      ),
      opens: {
        ...TERMINAL,
        commands: ['./etcdctl put name etcd', './etcdctl get name', './etcdctl del name', './etcdctl get name'],
      },
    },
    {
      ids: [50, 51, 52],
      claim: bilingual('List the jobs under /cron/jobs with --prefix', '用 --prefix 列出 /cron/jobs 下的 job'),
      task: bilingual(
        'The first `get` finds nothing, because no key has exactly this name. The second finds both jobs.',
        '第一次 `get` 查不到，因为没有 key 恰好叫这个名字；加上 `--prefix` 就能查到两个 job。',
      ),
      correction: bilingual(
        'This prefix would also match `/cron/jobs2`, so end it with a slash in real use.',
        '这个前缀也会匹配 `/cron/jobs2`，实际使用时最好以斜杠结尾。',
      ),
      opens: {
        ...TERMINAL,
        commands: [
          './etcdctl put /cron/jobs/job1 "{...job1}"',
          './etcdctl put /cron/jobs/job2 "{...job2}"',
          './etcdctl get /cron/jobs',
          './etcdctl get /cron/jobs --prefix',
        ],
      },
    },
    {
      ids: [53, 54, 55],
      claim: bilingual('A watch gets each change, which suits distributing configuration', 'watch 能实时收到修改，适合做配置中心'),
      task: bilingual(
        'The watch blocks its console, so the writes run in a second one. The watch prints a PUT and a DELETE.',
        'watch 会一直占用终端，所以修改要在另一个终端里执行。watch 会依次输出 PUT 和 DELETE。',
      ),
      opens: {
        ...TERMINAL,
        commands: [
          './etcdctl watch /cron/jobs/ --prefix',
          './etcdctl put /cron/jobs/job2 "{111}"',
          './etcdctl del /cron/jobs/job2',
        ],
      },
      related: 'L25',
    },
  ]),
  section('etcd from Go', 'Go 连接 etcd', [
    {
      ids: [56],
      claim: bilingual('Connect from a program', '用程序连接'),
      task: bilingual(
        'Read a Go program that uses put, get, watch, txn and lease, and the steps to run it against this cluster.',
        '阅读一个用到 put、get、watch、txn 和租约的 Go 程序，并按步骤让它连上这个集群。',
      ),
      opens: { exhibit: 'goProgram' },
    },
  ]),
];
