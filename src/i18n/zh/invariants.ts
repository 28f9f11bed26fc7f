/** Chinese messages of the invariants panel, and of the comparison with the rules restored. */
import type { invariants as english } from '../en/invariants.ts';
import { duration } from '../en/whyWording.ts';

export const invariants: typeof english = {
  upTo: (clock) => `截至 ${clock}`,
  notChecked: '未做安全检查。',
  allHold: '安全检查通过：所有不变式都成立。',
  allHoldWhy: '每个事件之后都会检查。宕机、网络分区和延迟都不会破坏它们。',
  unsafeWhy: '每个事件之后都会检查。本次运行关闭了规则，特定的故障可能破坏它们。',
  holdExcept: '安全检查通过，但有以下例外：',
  exceptions: '预期内的损害和无法判定的检查',
  damage: ({ kind, cause, count }, name, invariant) => {
    const excuse = {
      wipe: `清空 ${name} 的数据`,
      forceNewCluster: `${name} 强制建立新集群`,
      restore: '从快照恢复',
      clock: `Leader（${name}）的时钟走得快`,
    }[cause];
    if (cause === 'clock') return `${excuse}，导致 ${count} 个租约提前过期`;
    if (kind === 'lostWrite') return `${excuse}，导致 ${count} 条已确认的写入丢失`;
    if (kind === 'lostEntry') return `${excuse}，导致 ${count} 个已提交的条目丢失`;
    return `${excuse}，破坏了“${invariant}”`;
  },
  undecidedChecks: (count, invariant) => `“${invariant}”有 ${count.toLocaleString('en')} 次检查无法判定`,
  excusedWhy: 'Raft 假设磁盘数据不会丢失，租约假设时钟速率正常。前提不成立时，损害确实发生了，但不算违反。',
  marks: { holds: '成立', excused: '成立，但有预期内的损害', undecided: '能判定的部分成立' },
  groups: { raft: 'Raft（论文图 3）', etcd: 'etcd' },
  statements: {
    electionSafety: '每个任期最多只有一个 Leader。',
    leaderAppendOnly: 'Leader 从不覆盖或删除自己的日志。',
    logMatching: '两份日志只要有一个条目的索引和任期相同，这个条目及之前的条目就完全相同。',
    leaderCompleteness: '已提交的条目一定出现在之后每个 Leader 的日志中。',
    stateMachineSafety: '任何两个节点都不会在同一索引应用不同的条目。',
    durability: '客户端已收到 OK 的写入不会丢失。',
    replicaAgreement: '应用了相同日志的节点，数据也相同。',
    linearizability: '每个操作都在发出请求到收到响应之间的某一瞬间生效；只有串行化读可以读到旧值。',
    watches: 'watch 按顺序收到每一次变更，不重复、不遗漏。',
    leases: '租约不会在 TTL 之前过期，其 key 会同时删除。',
  },
  checks: (count) => (count === 0 ? '暂无可检查的事件' : `已检查 ${count.toLocaleString('en')} 次`),
  undecided: (count) => `${count.toLocaleString('en')} 次无法判定`,
  undecidedWhy: '信息不足时记为无法判定，例如响应来自已被取代的旧集群。',
  goTo: (state, clock) => `${clock} ${state}`,

  availability: '可用性',
  availabilityWhy: 'Raft 不保证可用性，所以等待不算违反。',
  leaderlessNow: '当前无 Leader',
  hasLeader: '否',
  leaderlessTotal: '累计无 Leader',
  total: (total, longest) => (total === longest ? duration(total) : `${duration(total)}，最长 ${duration(longest)}`),
  oldestRequest: '等待最久的请求',
  none: '无',
  duration,

  baselines: '被丢弃的数据',
  baselinesWhy: '之后以剩余的数据为基线继续检查。',
  baseline: ({ cause, time, revision }, name) =>
    ({
      wipe: `${name === '' ? '某个节点' : `${name} `}的数据被清空。`,
      forceNewCluster: `${name} 强制建立了新集群。`,
      restore:
        time === 0
          ? `本次运行从快照启动，起始 revision 为 ${revision}。由于没有快照之后的写入记录，无法列出丢失了哪些。`
          : `集群已从快照恢复，从 revision ${revision} 重新开始。`,
    })[cause],
  loss: ({ fromIndex, entryCount, writeCount }) =>
    `丢失了从索引 ${fromIndex} 起的 ${entryCount} 个已提交的条目${writeCount === 0 ? '' : `，其中 ${writeCount} 条是已确认的写入`}。`,
  noLoss: '此时没有丢失已提交的条目。',
  more: (count) => `另有 ${count} 条`,

  panics: 'panic',
  panicked: (name) => `${name} 和真实的 etcd 一样发生了 panic：`,
  threw: (name) => `${name} 抛出异常：`,

  openLab: '去实验室关闭一条规则',
  openHistory: '客户端历史',

  requires: (statement) => `这条不变式要求：${statement}`,
  contradicts: '但是',
  why: '为什么？',
  whyOf: (fact) => `为什么？${fact}`,
  consequence: '后果：',
  ruleOff: (name) => (name === undefined ? '被关闭的规则：' : `被 ${name} 关闭的规则：`),
  noRuleOff:
    '本次运行没有关闭任何规则，但模拟如实复现了 etcd 3.6 自身的两个 bug。一是写事务里的 get 失败时（如 revision 已压缩或尚不存在），其他节点仍会应用其中的写入，此后各节点的数据和 revision 不再一致。二是 Leader 移除自己且只剩一个投票节点时，可能返回过期的读结果。其他原因都属于 etcdscope 的 bug，请附上本次运行反馈。',
  restore: () => '恢复规则后对比',
  resume: '继续',

  restored: '相同的操作，规则全部生效',
  instead: {
    without: (title) => `关闭规则：${title}`,
    leader: (term, name) => (name === '' ? `没有节点在任期 ${term} 当选。` : `任期 ${term} 只有 ${name} 一个 Leader。`),
    committed: (index, entry) => `索引 ${index} 只提交了${entry}。`,
    neverCommitted: (index, term) => `任期 ${term} 的条目 ${index} 始终没有被提交。`,
    uncommitted: (index) => `索引 ${index} 没有提交任何条目。`,
    call: (text, result) => `${text === '' ? '该请求' : `“${text}”`}${result}。`,
    results: { ok: '成功', failed: '报错或超时，不会返回错误的结果', unknown: '没有收到 OK', open: '一直在等待' },
    reads: (value) => (value === undefined ? '没有读到 key' : `读到 ${value}`),
    leaseAlive: '此时租约仍然有效。',
    allHold: '恢复规则后，安全检查通过',
    noViolation: '恢复规则后没有违反不变式，但有预期内的损害或无法判定的检查',
    stillViolated: (title) => `恢复规则后仍有违反：${title}`,
  },
  sentenceSeparator: '',
};
