/** Chinese messages of the lab. */
import type { lab as english } from '../en/lab.ts';

export const lab: typeof english = {
  title: '实验室：去掉一条安全规则',
  command: '实验室：去掉一条安全规则…',
  commandNote: '看看没有它会出什么问题',
  close: '关闭',
  about: (count) =>
    `共 ${count} 个开关，每个去掉 Raft 或 etcd 的一条规则。可以跟着讲解逐段观看演示，也可以勾选开关，自己动手制造故障。`,
  groups: { elections: '选举', replication: '日志复制', storage: '存储', clients: '读写与租约' },
  rule: '规则',
  purpose: '原因',
  showViolation: '演示后果',
  showViolationOf: (title) => `演示后果：${title}`,
  selected: (names) =>
    names.length === 0 ? '未勾选开关' : names.length > 3 ? `已勾选 ${names.length} 个开关` : `已勾选：${names.join('、')}`,
  start: '启动新集群',
  switches: {
    'count-only-own-vote': {
      title: '自己一票就当选',
      rule: 'Candidate 必须获得多数派的选票（Raft §5.2）。',
      purpose: '任意两个多数派必有交集，而每个节点在一个任期内只投一票，所以一个任期最多只有一个 Leader。',
    },
    'skip-up-to-date-check': {
      title: '投票时不比较日志新旧',
      rule: 'Candidate 的日志比自己旧，就拒绝投票（Raft §5.4.1）。',
      purpose: '已提交的条目都在多数派上，缺少它的 Candidate 无法当选，也就无法覆盖它。',
    },
    'commit-old-term-entries': {
      title: '按副本数提交旧任期的条目',
      rule: 'Leader 只对当前任期的条目按副本数提交（Raft §5.4.2）。',
      purpose: '旧任期的条目即使已复制到多数派，仍可能被覆盖，见论文图 8。',
    },
    'forget-vote': {
      title: '重启后忘记投过票',
      rule: '投票先落盘，再响应（Raft 图 2）。',
      purpose: '否则节点重启后可能在同一任期再投一票，让两个 Candidate 都当选。',
    },
    'no-fsync': {
      title: '不调用 fsync',
      rule: '条目先落盘，再确认。',
      purpose: '这样已提交的写入断电也不会丢。打开此开关后，宕机会丢失最近 1 秒写入的数据。',
    },
    'half-is-quorum': {
      title: '一半节点就算多数派',
      rule: '多数派必须超过投票节点的一半。',
      purpose: '两个“一半”没有交集，可以各自选出 Leader、各自提交。只在投票节点为偶数时有区别。',
    },
    'local-read': {
      title: 'Leader 直接读本地数据',
      rule: '处理读请求前，Leader 先向多数派确认自己仍是 Leader（ReadIndex，Raft §8）。',
      purpose: '被隔离的 Leader 可能还不知道自己已被取代，会返回旧值。',
    },
    'answer-before-commit': {
      title: '未提交就返回 OK',
      rule: 'Leader 在写入提交并应用之后才响应客户端。',
      purpose: '条目复制到多数派之前，一次宕机就可能让它丢失。异步主从复制冒的正是这个风险。',
    },
    'lease-read': {
      title: '凭 Leader 租约处理读请求',
      rule: 'etcd 用一轮心跳来确认读请求，不使用 Raft 的 Lease Read（博士论文 §6.4.1）。',
      purpose: '这样读的正确性不依赖时钟。时钟偏慢的 Leader 早已被取代，却仍以为租约有效。',
    },
    'no-joint-consensus': {
      title: '不经联合共识就替换节点',
      rule: '一次变更多个投票节点，必须经过联合配置（Raft §6）。',
      purpose: '各节点切换配置的时刻不同，新旧两个多数派可能没有交集。',
    },
    'skip-prev-log-check': {
      title: '不检查 prevLogTerm',
      rule: '前一个条目的任期与 Leader 的一致，Follower 才接受新条目（Raft §5.3）。',
      purpose: '由此可归纳出：两份日志只要有一个条目相同，之前的部分就完全相同。否则过时的条目会留下来并被应用。',
    },
    'raw-heartbeat-commit': {
      title: '心跳直接携带 Leader 的 commit index',
      rule: '心跳中的 commit index 不超过该 Follower 的 matchIndex。',
      purpose: '心跳不做日志一致性检查，否则 Follower 会提交还没被 Leader 覆盖掉的过时条目。',
    },
    'always-truncate': {
      title: '每次追加都截断日志',
      rule: '只有与新条目冲突时，Follower 才删除已有条目（Raft §5.3）。',
      purpose: '迟到或重复的 AppendEntries 不能删掉 Follower 后来已经确认的条目。',
    },
    'applied-index-without-data': {
      title: '保存了 applied index，却没保存数据',
      rule: 'applied index 与数据变更在同一个事务里保存。',
      purpose:
        '否则节点重启后会跳过一条从未保存的变更，etcd 3.5.0 至 3.5.2 就有这个 bug。打开此开关后，每次宕机都会丢失最后一次变更。',
    },
    'read-before-first-commit': {
      title: '本任期尚未提交就处理读请求',
      rule: '新 Leader 提交本任期的一个条目之后，才处理读请求（Raft §8）。',
      purpose: '它拥有全部已提交的条目，但在此之前并不知道哪些已经提交。',
    },
    'no-check-quorum': {
      title: '关闭 CheckQuorum',
      rule: '一个选举超时内没收到多数派的消息，Leader 就主动退位（博士论文 §6.2）。',
      purpose: '它保障的是可用性而非安全性：无法提交的 Leader 必须让位给能提交的节点。',
    },
    'revoke-without-quorum': {
      title: '不确认 Leader 身份就撤销租约',
      rule: '撤销过期租约前，先确认自己仍是 Leader。',
      purpose: '只有现任 Leader 收得到续约请求，否则旧 Leader 会撤销仍在续约的租约。',
    },
  },
};
