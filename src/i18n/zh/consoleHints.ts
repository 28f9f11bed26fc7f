/** Chinese messages for the console hints shown beside an error or an empty result. */

import { memberName } from '../../base/index.ts';
import type { consoleHints as english } from '../en/consoleHints.ts';
import { joinRich, propose, rich } from '../richText/proposals.ts';

const INSTEAD: Readonly<Record<string, string>> = {
  '&': '要同时运行多条命令，请点 + 再开一个终端。',
  ';': '请每行输入一条命令。',
  '&&': '请每行输入一条命令。',
  '||': '请每行输入一条命令。',
};

export const consoleHints: typeof english = {
  basicHelp: {
    examples: {
      'put pet cat': '写入 key',
      'get pet': '读取',
      'del pet': '删除',
      'watch pet': '监听变更',
      'lease grant 60': '创建租约',
      'txn…': '事务',
    },
    more: rich`全部命令：${propose('etcdctl help')}`,
  },
  leaseGranted: (steps) => rich`下一步：${steps}`,
  unknownCommand: rich`输入 ${propose('etcdctl help')} 可查看所有命令。`,
  tryInstead: (lines) => rich`试试：${joinRich(lines.map(propose), ' 或 ')}`,
  unknownFlag: (command, suggestion) =>
    suggestion === undefined ? rich`用 ${propose(`${command} --help`)} 查看可用选项。` : `是不是想用 ${suggestion}？`,
  didYouMean: (line) => rich`你要输入的可能是：${line}`,
  ttl: (seconds, put) =>
    rich`key 的过期靠租约实现。先运行 ${propose(`lease grant ${seconds}`)}，再填入输出的 ID：${propose(`${put} --lease=ID`)}`,
  missingValue: (instead) =>
    rich`缺少 value，put 正在从标准输入读取，按 Ctrl-D 结束，按 Ctrl-C 取消。也可以写在同一行：${propose(instead)}`,
  txnInput: 'txn 正在等待三段输入，每段以空行结束：比较条件、success 请求、failure 请求。按 Ctrl-C 取消。',
  forceNewCluster: rich`要用节点 N 强制组建新集群，先让该节点宕机，再输入：${propose('fault start N --force-new-cluster')}`,
  dashValue: (typed) => `以短横线开头的参数会被解析为选项，请在前面加 --：-- ${typed}`,
  usage: (command) => rich`用 ${propose(`${command} --help`)} 查看用法。`,
  memberId: (typed) => rich`这里需要成员 ID。在 ${typed} 后按 Tab 可替换为 ID，也可用 ${propose('member list')} 查看。`,
  leaseId: (typed, line) =>
    rich`${typed === '' ? '租约 ID 为空' : `“${typed}”不是租约 ID`}。ID 是 lease grant 输出的第二个词：${propose(line)}`,
  decimalId: (hex) => `这个 ID 像是十进制的（JSON 输出用十进制），etcdctl 需要十六进制：${hex}`,
  noTimeLimit: (command, line) => rich`${command} 本身不会超时。要限定运行时间，请用：${propose(line)}`,
  endsByInterrupt: {
    lock: '要释放锁，请在运行 lock 的终端按 Ctrl-C，或 kill 对应的后台任务。',
    elect: '要退出选举，请在运行 elect 的终端按 Ctrl-C，或 kill 对应的后台任务。',
    watch: '要结束 watch，请在运行 watch 的终端按 Ctrl-C，或 kill 对应的后台任务。',
  },
  noConsole: (command, line) =>
    rich`这条 ${command} 命令不在任何终端里运行，无法中断。${line === undefined ? '' : rich`可以直接删除对应的 key：${propose(line)}`}`,
  unclosedQuote: (quote) => `请补上配对的 ${quote}，或用反斜杠转义：\\${quote}`,
  trailingBackslash: '请删掉行尾的反斜杠；要输入反斜杠本身，请写两个。',
  unsupportedShell: (construct) =>
    `这里是 etcdctl，不是 shell，不支持 ${construct}。${INSTEAD[construct] ?? '如果这是值的一部分，请加引号。'}`,
  endless: (command) =>
    `${command} 不会自行退出，而读取其输出的命令会一直等下去。请改用 timeout 5 ${command} …，或通过管道交给逐行处理的命令，如 grep、jq、head、while read。`,
  longArgument: '单个参数不能超过 128 KiB，请通过标准输入传值：… | etcdctl put KEY',
  interrupted: (seconds, count) =>
    `该命令运行 ${seconds < 120 ? `${seconds} 秒` : `${Math.round(seconds / 60)} 分钟`}（虚拟时间）后被 Ctrl-C 中断${count === 0 ? '。可用 --wait SECONDS 延长等待时间。' : `，其后的 ${count} 条命令未执行。在末尾加 & 即可在后台运行。`}`,
  shellExited: 'shell 已在此处退出，终端仍可继续使用。',
  leftOut: (count) => `shell 已在此处退出，其后的 ${count} 条命令未执行。终端仍可继续使用。`,
  endedByPage: (command) => rich`这个程序无法在这里恢复，已被页面结束。可以重新运行：${command}`,
  notRun: (commands) => rich`未执行：${commands}`,
  andMore: (count) => `另有 ${count} 条`,
  foreignComment: (line) => rich`注释要以 # 开头：${propose(line)}`,
  historyExpansion: rich`这里不会展开 !!、!$ 和 !N。要找之前的命令，请按 ↑ 或输入 ${propose('history')}。`,
  takenForOutput: '粘贴内容中不带提示符的行会被当作输出。',
  nothingRan: '粘贴的命令均未执行。',
  unread: '上一条命令没读到这一行就退出了。要单独执行，请在前面加 etcdctl。',
  noPager: '这个终端不支持分页，会像 cat 一样一次输出全部内容。',
  builtIn: 'etcdscope 已内置 etcd 3.6.14，不会真的下载，这些只是空的占位文件。',
  singleMember:
    '这里的 etcd 命令只启动单个节点，仅支持 --name、--data-dir、--listen-client-urls 和 --advertise-client-urls（http，端口 2379）。',
  clusterSize: '这里的 etcd 命令只启动单个节点。要修改节点数，请用集群设置。',
  clusterSetting: (flag) => `请在集群设置中修改 ${flag}。`,
  faultInstead: (lines, reason, isUnnamed) =>
    rich`${reason}请${isUnnamed ? '把 N 换成节点编号后' : ''}输入：${joinRich(lines, '，再输入 ')}`,
  noSuchMember: (name) => `没有节点 ${name}。`,
  faultReason: {
    startLine: '这里的节点重启时会按配置好的参数和数据目录启动，不使用这条命令的参数。',
    host: '这里不模拟主机和容器。',
    pod: '这里不模拟 Pod，etcd-0 对应 n1。',
  },
  faultForbidden: '这里不模拟主机和容器，本题的规则也不允许这项操作。',
  ignoredContainer: (member) =>
    member === 0
      ? '这里不模拟容器，容器名已忽略，命令直接在当前终端执行。etcdctl 可用 --endpoints 指定节点。'
      : `这里不模拟容器，命令直接在当前终端执行，localhost 和默认 endpoint 都指向 ${memberName(member)}。`,
  ignoredFlags: (names) => `这里接受 ${names.join('、')}，但不模拟其效果。`,
  timeoutVariable: 'ETCDCTL_COMMAND_TIMEOUT 在这里不生效，请用 --command-timeout。',
  peerPort: '这里不模拟 peer 端口（2380）和监控端口（2381），连不上不代表节点或链路有故障。请用 2379 端口。',
  notHere: (name) => `这里没有 ${name}。可用的有 etcdctl、etcdutl、curl，以及脚本常用的 grep、jq、sed、awk 等。`,
  shownBy: {
    start: (log) => `节点已在运行，启动参数见“${log}”面板的“Running:”一行。`,
    install: () => 'etcd 已内置，无需安装，etcdctl、etcdutl 和 curl 可直接使用。',
    log: (log) => `节点的日志输出见“${log}”面板。`,
    options: (log) => `节点的启动参数见“${log}”面板的“Running:”一行。`,
    stop: () =>
      rich`请输入 ${propose('fault stop 2')}、${propose('fault start 2')}、${propose('fault pause 2')}（kill -STOP）或 ${propose('fault resume 2')}，或点击集群图中的节点。`,
    shutdown: () => rich`要向节点发送 SIGTERM，请输入 ${propose('fault shutdown 2')}，或点击集群图中的节点并选择“更多”里的“关闭”。`,
    network: (_log, _name, all) =>
      rich`可在集群图中切断、修复链路，或在链路菜单（右键、长按或按 M）中增加延迟。用 ${propose(`endpoint health ${all}`)} 查看哪些节点有响应。`,
    reachability: (log, _name, all) =>
      rich`这里不模拟主机。用 ${propose(`endpoint health ${all}`)} 查看哪些节点有响应；节点连不上哪些 peer，见“${log}”面板。`,
    host: (log, name) =>
      rich`这里不模拟主机。排查节点可用 ${propose(`endpoint status --endpoints=${name}:2379 -w table`)}、${propose(`curl ${name}:2379/metrics`)} 和“${log}”面板。`,
    disk: (_log, name) =>
      rich`这里不模拟主机。磁盘延迟见各节点的监控指标：${propose(`curl -s ${name}:2379/metrics | grep wal_fsync`)}`,
    processes: (_log, _name, all) => rich`用 ${propose(`endpoint status ${all} -w table`)} 查看各节点的状态。`,
    size: (_log, _name, all) => rich`用 ${propose(`endpoint status ${all} -w table`)} 查看各节点的数据库大小。`,
    load: () => rich`可用 ${propose('check perf')} 对集群做压测。`,
    http: (_log, name) =>
      rich`这里的 HTTP 客户端只有 curl：${propose(`curl ${name}:2379/version`)}。读写 key 用 /v3/kv 接口，内容需 base64 编码：${propose(`curl ${name}:2379/v3/kv/put -d '{"key":"YQ==","value":"MQ=="}'`)}`,
  },
  without: (name, command) => rich`这里不需要 ${name}：${command}`,
  noInternet: '这里只能访问集群节点，如 n1:2379。',
  oldApi: (typed, today) =>
    rich`${typed} 是旧版 etcdctl 的用法。${today === undefined ? '现已不再需要。' : rich`请改用：${today}`}`,
  newerApi: (name) => `${name} 是 etcd 3.7（2026 年 7 月）新增的，这里是 3.6。`,
  keysInstead: (today) => rich`这条命令操作的是 shell 中的文件。要操作 key，请用：${today}`,
  lookalike: {
    blank: (found) => `这一行含有${found === 'U+3000' ? '全角空格' : '特殊空格'}（${found}），请改用半角空格。`,
    quote: (found, meant) => `shell 不把 ${found} 当作引号，请改用 ${meant}`,
    flag: (found, meant) => `${found} 以破折号而非短横线开头，不会被解析为选项。请改用 ${meant}`,
    fullWidth: (found, meant) => `${found} 是全角字符，请改用半角的 ${meant}`,
    entity: (found, meant) => `${found} 是 ${meant} 的 HTML 转义写法，请改用 ${meant}`,
  },
  powerShell: (found) =>
    `${found} 是 PowerShell 的写法，而这里是 bash，循环写作 for i in 1 2 3; do …; done，变量写作 name="value"。`,
  powerShellContinuation: (found, meant) =>
    `行尾的 ${found} 是 ${found === '^' ? 'cmd' : 'PowerShell'} 的续行符。这里请用 ${meant}`,
  dropped: (words, instead) =>
    rich`etcdctl 忽略了 ${words}。${instead === undefined ? '' : rich`你要输入的可能是：${propose(instead)}`}`,
  txnCompare: (instead) => `比较条件的 key 和值要用双引号，=、!=、>、< 两边要有空格：${instead}`,
  txnTarget: '比较条件只能比较 key 的 value、version、create 或 mod。例如 create("key") = "0" 表示 key 不存在。',
  txnEmptyLine: (before) => `txn 的三段都要以空行结束，这一行之前缺少空行：${before}`,
  txnOperation: (instead) =>
    instead === undefined ? '这一段只能写 put、get 或 del，比较条件应写在第一个空行之前。' : `只支持 put、get 和 del：${instead}`,
  txnLookalike: (found, instead) => `这一行有全角字符或中文标点（${found}）。请切换到英文输入法后输入：${instead}`,
  txnHeading: '各段的标题不用输入，只输入比较条件或操作，每段以空行结束。',
  txnComment: 'txn 的输入不支持注释，请去掉这一行。',
  txnSketch: 'etcdctl 不支持这种写法。txn -i 逐行读取比较条件和操作，不写 if、then、else。',
  shortenedLease: rich`这个租约 ID 是缩写，完整的 ID 可用 ${propose('lease list')} 查看。`,
  txnEnd: 'txn 分三段输入，每段以空行结束：比较条件、条件成立时的操作、不成立时的操作。',
  notLoaded: '执行管道和循环所需的 shell 加载失败，请重试。普通命令不受影响。',
  noProgram: (name) => `这里没有 ${name}，只支持 echo、true、false、curl、sleep、sh -c 和 etcdctl。`,
  etcdctlPanics: '这一行会让 etcdctl 自身 panic。运算符只支持 =、!=、> 和 <，且不能比较租约。',
  noTls: '这里的节点未启用 TLS，也没有证书文件，去掉该选项即可。',
  uncheckedTls: '这里的节点使用明文 HTTP，不校验证书。',
  noEndpoints: (endpoints) => `--endpoints 没有指定任何节点。请去掉这个选项，或写成 --endpoints=${endpoints}`,
  unset: (names, line) => rich`变量 ${names.join('、')} 未设置，展开后为空。请先执行：${propose(line)}`,
  noDns: '这里不支持 DNS 发现，请用 --endpoints=n1:2379 指定节点。',
  noShell: '这里不需要补全脚本，直接按 Tab 即可补全。',
  storeAsMemory: '这里的节点不是独立进程，无法统计内存；显示的是所连节点的存储增量。',
  mirrorsItself: '目标位置就在同一集群的镜像范围内，每次写入都会被再次镜像。按 Ctrl-C 结束，并用 --dest-prefix 指定其他前缀。',
  restoreHere: (choice) => `要用该文件恢复出新集群，请把文件拖到页面上，或在“集群”菜单中选择“${choice}”。`,
  placeholder: (names) => `${names.join('、')} 是占位符，请替换为实际的值。`,
  noFolder: (folder) => rich`目录不存在，请先创建：${propose(`mkdir -p ${folder}`)}`,
  online: (command) => rich`这里无法直接访问节点的数据目录，请改用在线命令：${propose(command)}`,
  noSnapshot: rich`先用 ${propose('etcdctl snapshot save FILE')} 保存快照，etcdutl 才有文件可读。`,
  noSuchKey: (key) => `${key} 这个 key 不存在，此时 etcdctl 没有输出并正常退出。`,
  watchedKeys: {
    key: (key) => `这条命令只监听 ${key} 这一个 key。`,
    prefix: (prefix) => `这条命令监听的是以 ${prefix} 开头的 key。`,
    range: (key, end) => `两个参数表示一个范围，不是两个 key。这条命令监听从 ${key} 到 ${end} 的 key，但不包括 ${end} 本身。`,
  },
  keyAdvice: {
    pattern: (syntax) => `etcd 不支持通配符和正则表达式，key 里的 ${syntax} 只是普通字符。`,
    prefix: (prefix, line) =>
      prefix === '' ? rich`要匹配所有 key，请用：${line}` : rich`要匹配以 ${prefix} 开头的 key，请用：${line}`,
    instead: (lines) => rich`可以改用：${lines}`,
  },
  nothingFound: {
    all: (revision) => (revision === 0 ? '存储为空。' : `在 revision ${revision} 时存储为空。`),
    key: (key, revision, existsNow) => {
      if (revision === 0) return `${key} 这个 key 不存在。`;
      const absence = `在 revision ${revision} 时，${key} 这个 key 不存在`;
      if (existsNow === undefined) return `${absence}。去掉 --rev 可读取最新值。`;
      return existsNow ? `${absence}，现在存在。` : `${absence}，现在也不存在。`;
    },
    prefix: (prefix, revision) => `${revision === 0 ? '' : `在 revision ${revision} 时`}没有以 ${prefix} 开头的 key。`,
    from: (key, revision) => `${revision === 0 ? '' : `在 revision ${revision} 时`}从 ${key} 起没有 key。`,
    range: (key, end, revision) =>
      `${revision === 0 ? '' : `在 revision ${revision} 时`}从 ${key} 到 ${end}（不含 ${end}）没有 key。两个参数表示一个范围，不是两个 key。`,
    backwards: (key, end) => `两个参数表示一个范围，不是两个 key。终点 ${end} 没有排在起点 ${key} 之后，所以这个范围是空的。`,
    filtered: '有匹配的 key，但都不在指定的 revision 范围内。',
    ownStore: '串行化读直接读取节点的本地存储，数据可能是旧的。去掉 --consistency=s 即为线性一致读。',
  },
  unknownAddress: (address, members) =>
    `没有节点监听 ${address}，可用的地址${members.length > 1 ? '有' : '是'} ${members.join('、')}。`,
  isolatedClient: (client) => rich`此客户端已断网，连不上任何节点。输入“${propose(`fault rejoin client ${client}`)}”可恢复。`,
  https: (address) => `节点未启用 TLS，请改用 ${address.replaceAll('https://', 'http://')}`,
  timeoutTooShort: (name, seconds) =>
    `${name} 与 Leader 和多数派的连接正常，只是 ${seconds} 秒的超时太短，请改用 --command-timeout=5s。`,
  partlyHealthy: '“unhealthy cluster”只表示至少有一个 endpoint 没通过检查。健康的节点仍能连通多数派。',
  changeIsWrite: '成员变更也是写入，需要多数派。',
  notLeader: (leader) =>
    rich`move-leader 必须发给 Leader。${leader === undefined ? rich`可用 ${propose('endpoint status --cluster -w table')} 查看谁是 Leader。` : `请改用 --endpoints=${leader}:2379`}`,
  deadline: (endpoint, seconds) => `${endpoint} 在 ${seconds} 秒内没有响应。`,
  outcome: {
    committed: '这次写入其实已经提交，只是客户端没有收到响应。',
    lost: '这次写入没有生效，以后也不会提交。',
    open: '单凭这个报错，无法判断这次写入是否生效。',
    none: '',
  },
  since: {
    committed: (index) => `后来这次写入提交了（条目 ${index}）。`,
    lost: '后来这次写入丢失了，不会再提交。',
  },
  unhealthy: {
    memberAdd: '添加节点前，etcd 要求持续连接满 5 秒的投票节点足以构成扩容后的多数派。',
    memberRemove: '移除运行中的节点前，etcd 要求其余节点中的多数派已持续连接满 5 秒。',
    wait: '请在最后一个节点连上 5 秒（虚拟时间）后重试。',
    unreachableMembers: (stopped, cut) =>
      [
        ...stopped.map((name) => `${name} 没有在运行。`),
        ...(cut.length === 0 ? [] : [`通往 ${cut.join('、')} 的链路已切断。`]),
      ].join(''),
  },
  watchCompacted:
    '这个 watch 需要的历史已被压缩，可能漏掉了事件。请先用 get -w json 重新读取 key，再把 --rev 设为该次读取的 revision + 1 重新 watch。',
  compacted: '该 revision 已被压缩。',
  futureRevision: '响应的节点上还没有该 revision。',
  watchWithoutLeader: (endpoint) => `${endpoint} 长时间没有 Leader，已取消 watch。`,
  noSpace: {
    compaction: rich`存储空间已耗尽，仅执行 alarm disarm 不会释放空间。请依次执行：${propose('compaction REVISION')}、${propose('defrag --cluster')}、${propose('alarm disarm')}。如果当前数据本身已超出配额，请先删除 key 或调高配额。`,
    defrag: rich`数据库内部已有空闲空间，但文件还没有缩小。请依次执行：${propose('defrag --cluster')}、${propose('alarm disarm')}。`,
    disarm: rich`空间已释放，但 NOSPACE 告警尚未解除。请执行 ${propose('alarm disarm')}。`,
  },
  refused: {
    emptyKey: 'key 不能为空。要匹配所有 key，请用 "" 加 --prefix 或 --from-key。',
    valueProvided: '--ignore-value 表示沿用当前值，不能再指定 value。',
    leaseProvided: '--ignore-lease 表示沿用当前租约，不能再指定 --lease。',
    invalidSortOption: '可按 CREATE、KEY、MODIFY、VALUE 或 VERSION 排序。',
    keyNotFound: 'key 不存在，没有可沿用的值或租约。',
    leaseNotFound: '租约不存在，可能已过期或被撤销。',
    noLeader: '该节点不知道谁是 Leader。',
    leaderChanged: '请求等待期间发生了 Leader 切换。',
    stopped: '该节点没有在运行。',
    timeout: '未能及时得到多数派的响应。',
    timeoutDueToLeaderFail: '请求处理期间 Leader 发生故障。',
    timeoutDueToConnectionLost: '请求处理期间，该节点与 Leader 的连接中断。',
    tooManyRequests: '积压的请求过多。',
    requestTooLarge: '单个请求不能超过 1.5 MiB。',
    connectionLost: '节点还没响应，连接就断开了。',
    corrupt: '节点间数据不一致（CORRUPT 告警）。请先修复或替换数据损坏的节点，再执行 alarm disarm。',
    leaseTtlTooLarge: '租约的 TTL 不能超过 9,000,000,000 秒。',
    duplicateKey: '事务的一个分支里，每个 key 最多写一次。',
    tooManyOperations: '事务的一个分支最多有 128 个操作。',
    notEnoughStartedMembers: '变更后已启动的节点将不足多数派。请先启动之前添加的节点，或加上 --learner。',
    memberNotFound: rich`用 ${propose('member list')} 查看现有成员。`,
    peerUrlExists: '该 peer URL 已被其他节点使用。',
    tooManyLearners: '同时只能有一个 Learner，请先提升或移除现有的 Learner。',
    memberNotLearner: '只有 Learner 可以提升，该节点已有投票权。',
    learnerNotReady: 'Learner 的日志至少要达到 Leader 的 90%，请等进度追上后重试。',
    learnerNotSupported: 'Learner 只处理 get --consistency=s、endpoint status 等少数请求。',
    badLeaderTransferee: rich`Leader 只能转移给投票节点，可用 ${propose('member list')} 查看哪些是 Learner。`,
    userEmpty: '已启用认证，请加上 --user 用户名:密码。',
    authFailed: '用户名或密码错误。',
    permissionDenied: '该用户的角色没有此权限，可用 user get 和 role get 查看。',
    canceled: '请求在客户端一侧被取消。可能是运行已达到上限，或挑战不允许此请求。',
    sentTooLarge: '请求超过了 --max-request-bytes，客户端没有发送。',
    other: '节点拒绝了请求。',
  },
};
