/** Chinese messages of the lab. */
import type { lab as english } from '../en/lab.ts';

export const lab: typeof english = {
  title: '实验室：改动一条规则',
  about: (count) =>
    `共 ${count} 个开关，每个改动一条规则。结果是不安全（可能违反不变式）、卡住（安全，但多数派连通也可能一直无法提交），还是无害（只是多些开销）？先预测，再看演示。`,
  groups: {
    state: '状态',
    requestVote: 'RequestVote',
    appendEntries: 'AppendEntries',
    allServers: '所有节点',
    candidates: 'Candidate',
    leaders: 'Leader',
    etcdReplication: 'etcd 的心跳与拒绝提示',
    beyond: '图 2 之外',
  },
  original: '原本',
  changed: '改为',
  predict: '预测',
  predictOf: (title) => `预测：${title}`,
  premise: '前提：',
  question: '最坏会怎样？',
  verdicts: { unsafe: '不安全', stuck: '卡住', harmless: '无害' },
  result: (isCorrect, verdict) => `${isCorrect ? '答对了' : '不对'}，答案是“${verdict}”。`,
  whyNeeded: '为什么需要原来的规则：',
  watchRun: '看看如何发生',
  watchCost: '看看代价',
  conflict: (name, replaced) => `已取消 ${replaced}，因为它和 ${name} 改的是同一条规则。`,
  onPaperCluster: '（使用 Raft 论文的集群）',
  selected: (names) =>
    names.length === 0 ? '未勾选开关' : names.length > 3 ? `已勾选 ${names.length} 个开关` : `已勾选：${names.join('、')}`,
  start: '启动新集群',
  switches: {
    'count-only-own-vote': {
      title: '自己一票就当选',
      rule: 'Candidate 必须获得多数派的选票（Raft §5.2）。',
      premise: '',
      purpose: '任意两个多数派必有交集，而每个节点在一个任期内只投一票，所以一个任期最多只有一个 Leader。',
    },
    'skip-up-to-date-check': {
      title: '投票时不比较日志新旧',
      rule: 'Candidate 的日志比自己旧，就拒绝投票（Raft §5.4.1）。',
      premise: '',
      purpose: '已提交的条目都在多数派上，缺少它的 Candidate 无法当选，也就无法覆盖它。',
    },
    'commit-old-term-entries': {
      title: '按副本数提交旧任期的条目',
      rule: 'Leader 只对当前任期的条目按副本数提交（Raft §5.4.2）。',
      premise: '',
      purpose: '旧任期的条目即使已复制到多数派，仍可能被覆盖，见论文图 8。',
    },
    'forget-vote': {
      title: '重启后忘记投过票',
      rule: '投票先落盘，再响应（Raft 图 2）。',
      premise: '',
      purpose: '否则节点重启后可能在同一任期再投一票，让两个 Candidate 都当选。',
    },
    'no-fsync': {
      title: '不调用 fsync',
      rule: '条目先落盘，再确认。',
      premise: '宕机可能是断电，也可能多个节点同时断电。',
      purpose: '这样已提交的写入断电也不会丢。打开此开关后，宕机会丢失最近 1 秒写入的数据。',
    },
    'half-is-quorum': {
      title: '一半节点就算多数派',
      rule: '多数派必须超过投票节点的一半。',
      premise: '集群可以有任意数量的投票节点。',
      purpose: '两个“一半”没有交集，可以各自选出 Leader、各自提交。只在投票节点为偶数时有区别。',
    },
    'local-read': {
      title: 'Leader 直接读本地数据',
      rule: '处理读请求前，Leader 先向多数派确认自己仍是 Leader（ReadIndex，Raft §8）。',
      premise: '',
      purpose: '被隔离的 Leader 可能还不知道自己已被取代，会返回旧值。',
    },
    'answer-before-commit': {
      title: '未提交就返回 OK',
      rule: 'Leader 在写入提交并应用之后才响应客户端。',
      premise: '',
      purpose: '条目复制到多数派之前，一次宕机就可能让它丢失。异步主从复制冒的正是这个风险。',
    },
    'lease-read': {
      title: '凭 Leader 租约处理读请求',
      rule: 'etcd 用一轮心跳来确认读请求，不使用 Raft 的 Lease Read（博士论文 §6.4.1）。',
      premise: '各节点的时钟可能快慢不一。',
      purpose: '这样读的正确性不依赖时钟。时钟偏慢的 Leader 早已被取代，却仍以为租约有效。',
    },
    'no-joint-consensus': {
      title: '不经联合共识就替换节点',
      rule: '一次变更多个投票节点，必须经过联合配置（Raft §6）。',
      premise: '',
      purpose: '各节点切换配置的时刻不同，新旧两个多数派可能没有交集。',
    },
    'skip-prev-log-check': {
      title: '不检查 prevLogTerm',
      rule: '前一个条目的任期与 Leader 的一致，Follower 才接受新条目（Raft §5.3）。',
      premise: '',
      purpose: '由此可归纳出：两份日志只要有一个条目相同，之前的部分就完全相同。否则过时的条目会留下来并被应用。',
    },
    'raw-heartbeat-commit': {
      title: '心跳直接携带 Leader 的 commit index',
      rule: '心跳中的 commit index 不超过该 Follower 的 matchIndex。',
      premise: '与图 2 不同，etcd 的心跳不带 prevLogIndex 和 prevLogTerm。Follower 不检查日志，直接采用其中的 commit index。',
      purpose:
        '心跳不做日志一致性检查，否则 Follower 会提交还没被 Leader 覆盖掉的过时条目。图 2 的心跳就是带一致性检查的 AppendEntries，所以可以直接携带 commit index。',
    },
    'always-truncate': {
      title: '每次追加都截断日志',
      rule: '只有与新条目冲突时，Follower 才删除已有条目（Raft §5.3）。',
      premise: '',
      purpose: '迟到或重复的 AppendEntries 不能删掉 Follower 后来已经确认的条目。',
    },
    'applied-index-without-data': {
      title: '保存了 applied index，却没保存数据',
      rule: 'applied index 与数据变更在同一个事务里保存。',
      premise: '与图 2 不同，etcd 节点重启后只应用已保存的 applied index 之后的条目。',
      purpose:
        '否则节点重启后会跳过一条从未保存的变更，etcd 3.5.0 至 3.5.2 就有这个 bug。打开此开关后，每次宕机都会丢失最后一次变更。',
    },
    'read-before-first-commit': {
      title: '本任期尚未提交就处理读请求',
      rule: '新 Leader 提交本任期的一个条目之后，才处理读请求（Raft §8）。',
      premise: '',
      purpose: '新 Leader 拥有全部已提交的条目，但在此之前并不知道哪些已经提交。',
    },
    'no-check-quorum': {
      title: '关闭 CheckQuorum',
      rule: '一个选举超时内没收到多数派的消息，Leader 就主动退位；能收到 Leader 消息的节点忽略投票请求（博士论文 §6.2、§4.2.3）。',
      premise: 'PreVote 已开启，任何一条链路都可能单独中断。',
      purpose: '这条规则保障的是可用性而非安全性：无法提交的 Leader 必须让位给能提交的节点。',
    },
    'revoke-without-quorum': {
      title: '不确认 Leader 身份就撤销租约',
      rule: '撤销过期租约前，先确认自己仍是 Leader。',
      premise: '在 etcd 中，撤销租约是一个提案，已退位的节点会把提案转发给新 Leader。',
      purpose: '只有现任 Leader 收得到续约请求，否则旧 Leader 会撤销仍在续约的租约。',
    },
    'longest-log-wins': {
      title: '只比较日志长度',
      rule: '投票时先比较最后条目的任期，任期相同才比较日志长度（Raft §5.4.1）。',
      premise: '',
      purpose: '否则堆满未提交旧条目的长日志也能当选，覆盖更新任期里已提交的条目。',
    },
    'last-term-only': {
      title: '只比较最后条目的任期',
      rule: '投票时先比较最后条目的任期，任期相同才比较日志长度（Raft §5.4.1）。',
      premise: '',
      purpose: '最后任期相同但更短的日志，可能缺少已提交的条目。',
    },
    'never-step-down': {
      title: '见到更高任期仍当 Leader',
      rule: '见到更高的任期，就更新任期并转为 Follower（Raft §5.1）。',
      premise: '',
      purpose: '否则旧 Leader 没赢得选举就成了新任期的 Leader，而这个任期可能已经有 Leader 了。',
    },
    'match-from-log-length': {
      title: '把 matchIndex 设为 Leader 的日志末尾',
      rule: '成功的响应只确认到对应请求的最后一个条目（Raft 图 2）。',
      premise: '',
      purpose: 'Leader 的日志此后可能又变长了，多算就会提交多数派并没有的条目。',
    },
    'keep-match-index': {
      title: '再次当选时沿用 matchIndex',
      rule: '新 Leader 把各 Follower 的 matchIndex 重置为 0。',
      premise: '与图 2 不同，etcd 的心跳携带 min(commitIndex, matchIndex[i])，Follower 不检查日志，直接提交到这个索引。',
      purpose:
        '其间别的 Leader 可能覆盖过日志，旧值已不能说明双方日志一致，心跳就会让 Follower 提交过时的条目。在图 2 中这个改动是无害的：旧值只涉及旧任期的条目，而它们不会按副本数提交。',
    },
    'obey-old-leader': {
      title: '接受旧任期的 AppendEntries',
      rule: '节点不接受旧任期的请求（Raft §5.1）。',
      premise: '',
      purpose: '否则已被取代的 Leader 可能覆盖新 Leader 已提交的条目。',
    },
    'append-clears-vote': {
      title: '收到 AppendEntries 就清空 votedFor',
      rule: '投票记录在整个任期内都保留（Raft §5.2）。',
      premise: '节点即使已知本任期的 Leader，也可以投票。这与图 2 一致，与 etcd 不同。',
      purpose: '否则节点可能在同一任期再投一票，选出第二个 Leader。',
    },
    'count-stale-votes': {
      title: '把旧任期的选票也算上',
      rule: 'Candidate 只统计当前任期的选票（Raft §5.2）。',
      premise: '',
      purpose: '迟到选票的投票者在本任期可能投给了别人，两个 Candidate 就可能都当选。',
    },
    'strictly-newer-log': {
      title: '只给日志比自己新的节点投票',
      rule: 'Candidate 的日志只要不比投票者旧即可（Raft §5.4.1）。',
      premise: '',
      purpose: '拒绝投票总是安全的，但日志相同的节点之间就永远选不出 Leader。',
    },
    'keep-vote': {
      title: '进入新任期时保留 votedFor',
      rule: '一张选票只对一个任期有效，进入新任期就清空（Raft 图 2）。',
      premise: '',
      purpose: '否则节点会因为过去投过票而拒绝新的 Candidate。数据不会丢，但选举可能一直失败。',
    },
    'commit-scan-stops': {
      title: '提交扫描遇到旧任期条目就结束',
      rule: '提交当前任期的条目时，之前的条目一并提交（Raft §5.4.2）。',
      premise: '',
      purpose: '少提交是安全的，但一个未提交的旧任期条目就会挡住后面所有条目。',
    },
    'term-and-length': {
      title: '最后任期和日志长度都不能落后',
      rule: '投票时先比较最后条目的任期，任期相同才比较日志长度（Raft §5.4.1）。',
      premise: '',
      purpose: '更严格的检查是安全的，但日志更长的节点和最后任期更新的节点会互相拒绝投票。',
    },
    'next-index-from-1': {
      title: 'nextIndex 从 1 开始',
      rule: '新 Leader 把 nextIndex 初始化为最后一个条目的下一个位置（Raft §5.3）。',
      premise: '',
      purpose:
        'nextIndex 只是猜测：Follower 会保留一致的条目，提交只看 matchIndex。从 1 开始的代价是带宽：Leader 会重发 Follower 已有的条目；如果日志已经压缩，还得发送整个快照。',
    },
    'ignore-rejection-hint': {
      title: '忽略拒绝响应中的提示',
      rule: '被拒绝后，etcd 按 Follower 的提示回退 nextIndex。',
      premise: '',
      purpose:
        '像图 2 那样每次退一格，最终也会找到同一个匹配位置，代价是每个条目多一次往返。Raft §5.3 提到过类似的优化，但提示的内容不同。',
    },
  },
};
