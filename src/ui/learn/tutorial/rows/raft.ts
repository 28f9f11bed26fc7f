/** The article's sections on quorums, the log, elections and Raft's guarantees. */
import { bilingual, LEAN, N3_ISOLATED, NAME, type Section, section } from './row.ts';

/**
 * n2 acknowledges a put 23 ms after the client sent it, before it reaches n3. The rows pause when no message covers a member's
 * value.
 */
const SLOW_N3 = { ...LEAN, jitter: 0, uneven: { '1-3': 0.035 } };

export const RAFT: readonly Section[] = [
  section('Quorums', 'quorum 大多数模型', [
    {
      ids: [14, 15, 16],
      claim: bilingual('2N+1 nodes tolerate N failures', '2N+1 个节点可以容忍 N 个故障'),
      task: bilingual(
        'Two of five members crash, and the other three still commit a write.',
        '5 个节点宕机 2 个，剩下 3 个仍能提交写入。',
      ),
      correction: bilingual(
        'An even number gains nothing: four members tolerate one failure, just as three do.',
        '偶数个节点没有好处：4 个节点和 3 个节点一样，都只能容忍 1 个故障。',
      ),
      opens: { scenario: { members: 5 }, puts: NAME, commands: ['fault crash 4,5', 'put name raft'] },
      related: 'L02',
    },
    {
      ids: [17],
      claim: bilingual(
        'One leader, two followers; clients write to the leader',
        '一个 Leader，两个 Follower；客户端向 Leader 写入',
      ),
      task: bilingual(
        'Run the put. It goes to n2, a follower, which forwards it to the leader n1.',
        '执行 put：请求发给 Follower n2，再由它转发给 Leader n1。',
      ),
      correction: bilingual(
        'Followers accept writes too, and forward them to the leader.',
        'Follower 也接受写请求，并转发给 Leader。',
      ),
      opens: { commands: ['put name etcd --endpoints=n2:2379'] },
    },
    {
      ids: [18],
      claim: bilingual('Phase one: the leader replicates the entry before it responds', '第一阶段：Leader 先复制日志，再响应'),
      task: bilingual(
        'n1 first appends the entry and sends it to the followers. The client gets its OK only after that.',
        'n1 先追加条目，并把它发给 Follower；在这之后，客户端才会收到 OK。',
      ),
      whilePaused: bilingual(
        'Paused in the middle of a put: only n1 has the entry, and the client is still waiting.',
        '画面停在写入途中：只有 n1 有这个条目，客户端还在等待。',
      ),
      opens: { scenario: SLOW_N3, puts: NAME, pausedAfterMs: 8, showsLog: true },
    },
    {
      ids: [19],
      claim: bilingual('Once a majority has the entry, the leader commits it and responds', '复制到多数派后，Leader 提交并响应'),
      task: bilingual(
        'n1 committed the entry and responded as soon as n2 had it too. It did not wait for n3.',
        'n2 一有这个条目，n1 就提交并响应了客户端，没有等 n3。',
      ),
      whilePaused: bilingual(
        'Paused just after the commit: n1 and n2 have the entry, so n1 has committed it and responded without waiting for n3.',
        '画面停在刚提交之后：n1 和 n2 都有了这个条目，所以 n1 没有等 n3，就提交并响应了客户端。',
      ),
      correction: bilingual(
        'This holds for entries of the leader’s own term. Older ones are committed along with those.',
        '这只适用于 Leader 当前任期的条目；之前任期的条目只能随当前任期的条目一起提交。',
      ),
      opens: { scenario: SLOW_N3, puts: NAME, pausedAfterMs: 29, showsLog: true },
      related: 'L10',
    },
    {
      ids: [20, 21],
      claim: bilingual(
        'Phase two: the leader notifies the followers, which commit too',
        '第二阶段：Leader 周期性通知 Follower 提交',
      ),
      task: bilingual(
        'n1 applied the write first, and responded. n2 and then n3 apply it when they learn that it is committed.',
        'n1 最先应用这次写入，并响应了客户端。n2、n3 先后得知它已提交，再各自应用。',
      ),
      whilePaused: bilingual(
        'The client has its OK, but only n1 has applied the write. Press Play: n2 and then n3 learn that it is committed, and apply it.',
        '客户端已收到 OK，但只有 n1 应用了这次写入。点“播放”：n2、n3 会先后得知它已提交，再各自应用。',
      ),
      correction: bilingual(
        'This is not two-phase commit (2PC): followers cannot veto. They learn of the commit from the leader’s next messages.',
        '这不是两阶段提交（2PC）：Follower 无权否决，只是从 Leader 的后续消息中得知条目已提交。',
      ),
      opens: { scenario: SLOW_N3, puts: NAME, pausedAfterMs: 30 },
    },
  ]),
  section('Log format', '日志格式', [
    {
      ids: [22],
      claim: bilingual('Five nodes, whose log entries each have a term and a command', '5 个节点的日志，每个条目都带有任期和命令'),
      task: bilingual(
        'In the Raft log, each row is a member and each column an index. The put appends an entry with the current term.',
        'Raft 日志中每行是一个节点，每列是一个索引。put 会追加一个条目，并记下当前任期。',
      ),
      opens: { scenario: { ...LEAN, members: 5 }, puts: NAME, commands: ['put name raft'], showsLog: true },
    },
  ]),
  section('Raft log concepts', 'Raft 日志概念', [
    {
      ids: [23, 32],
      claim: bilingual('Replication: all logs, and so all data, eventually match', '日志复制：各节点的日志和数据最终一致'),
      task: bilingual(
        'n3 is isolated, so it misses the write. Once it is reconnected, its Raft log catches up.',
        'n3 已被隔离，会错过这次写入。网络恢复后，它的 Raft 日志会自动补齐。',
      ),
      opens: { scenario: LEAN, fault: N3_ISOLATED, commands: ['put name etcd', 'fault rejoin 3'], showsLog: true },
      related: 'L03',
    },
    {
      ids: [24],
      claim: bilingual('Term: each new leader has a higher term', '任期：每个新 Leader 的任期都更大'),
      task: bilingual(
        'n1 leads term 1. Crash it, and the other two elect a leader for a higher term.',
        'n1 是任期 1 的 Leader。让它宕机，另外两个节点会选出新 Leader，任期随之增大。',
      ),
      correction: bilingual(
        'A term can also end without a leader, after a split vote.',
        '选票被瓜分时，一个任期也可能没有 Leader。',
      ),
      opens: { scenario: LEAN, puts: NAME, commands: ['fault crash 1'] },
      related: 'L05',
    },
    {
      ids: [25],
      claim: bilingual('Index: the position in the log', '日志索引：在日志中的位置'),
      task: bilingual(
        'The put gets index 9 in the Raft log, because a real cluster writes eight entries at start-up. Earlier topics left those out.',
        '这次 put 在 Raft 日志中的索引是 9，因为真实的集群启动时会先写 8 个条目（之前的练习省略了这些条目）。',
      ),
      correction: bilingual(
        'The index is not the revision, which counts only changes of keys. This put has revision 2.',
        '日志索引不是 revision：只有修改 key 才会增加 revision，这次 put 的 revision 是 2。',
      ),
      opens: { commands: ['put name etcd'], showsLog: true },
    },
  ]),
  section('Failure scenarios', 'Raft 异常场景', [
    {
      ids: [26],
      claim: bilingual('Followers may have missing or extra entries', 'Follower 的日志可能缺少或多出条目'),
      task: bilingual(
        'Compare each log with n1’s: shorter, longer, or with other terms. Press Play: n1 is elected and makes them match.',
        '对比各节点与 n1 的日志：有的缺，有的多，有的任期不同。点“播放”，n1 当选后，各节点的日志都会与它对齐。',
      ),
      opens: { scene: 'figure7', showsLog: true },
    },
  ]),
  section('Safety', 'Raft 异常安全', [
    {
      ids: [27],
      claim: bilingual('Electing a leader needs more than half of the nodes', '选举 Leader 需要半数以上节点参与'),
      task: bilingual(
        'In term 2, n2 and n3 each get only two of the three votes that they need. Press Play to see the next election.',
        '当选需要 3 票，而在任期 2，n2 和 n3 各自只得到 2 票。点“播放”看下一轮选举。',
      ),
      opens: { scene: 'splitVote' },
    },
    {
      ids: [28, 29],
      claim: bilingual('Which node can be elected?', '什么样的节点才能当选？'),
      task: bilingual(
        'n3 is isolated and misses a write. Then the leader crashes and n3 returns. Only n2 can win, because its Raft log is ahead.',
        'n3 已被隔离，会错过一次写入。随后 Leader 宕机，n3 恢复连接。n2 的 Raft 日志比 n3 的新，所以只有 n2 能当选。',
      ),
      correction: bilingual(
        'The article says: the one with the most committed entries. In fact, voters compare only the last entry: its term, then its index.',
        '原文说 commit 日志最多的节点当选。实际上投票时只看最后一个条目：先比任期，再比索引。',
      ),
      opens: { scenario: LEAN, fault: N3_ISOLATED, commands: ['put name etcd', 'fault crash 1', 'fault rejoin 3'], showsLog: true },
      related: 'L08',
    },
  ]),
  section('An example', 'Raft 工作示例', [
    {
      ids: [30],
      claim: bilingual('The leader changes while entries are uncommitted', '条目尚未提交时 Leader 发生更替'),
      task: bilingual(
        'The leader n1 is isolated, so the put stays in its Raft log and times out. Reconnect n1: the new leader overwrites that entry.',
        'Leader n1 被隔离，put 只写进了它自己的 Raft 日志，最后超时。恢复网络后，新 Leader 会覆盖这个条目。',
      ),
      opens: {
        scenario: LEAN,
        fault: { cut: '1-2,3', cause: 'isolate:1' },
        commands: ['put name etcd', 'fault rejoin 1'],
        pausedAfterMs: 1,
        showsLog: true,
      },
      related: 'L10',
    },
  ]),
  section('Raft’s guarantees', 'Raft 保证', [
    {
      ids: [31],
      claim: bilingual('A committed request is never lost', '提交成功的请求一定不会丢'),
      task: bilingual(
        'The put of name was committed by the leader n1. n1 crashes, and after the election n2 still returns its value.',
        'Leader n1 已提交对 name 的写入。n1 宕机，重新选举后从 n2 仍能读到 name=etcd。',
      ),
      correction: bilingual(
        'Without a response the outcome is unknown: the write may or may not be committed.',
        '没收到响应，结果就是未知的：写入可能已提交，也可能丢失。',
      ),
      opens: { puts: NAME, commands: ['fault crash 1', 'get name --endpoints=n2:2379'] },
      related: 'L11',
    },
  ]),
];
