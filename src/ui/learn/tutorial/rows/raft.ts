/** The tutorial's sections on quorums, the log, elections and Raft's guarantees. */
import { bilingual, inFirstSession, inSecondSession, LEAN, lesson, NAME, page, type Section, scene, section } from './row.ts';

/** n2 acknowledges a put 23 ms after the client sent it, long before it reaches n3. */
const SLOW_N3 = { ...LEAN, jitter: 0, uneven: { '1-3': 0.08 } };

export const RAFT: readonly Section[] = [
  section('Quorums', 'quorum 大多数模型', [
    {
      claim: bilingual(
        'A cluster usually has 2N+1 nodes; the majority of five is three',
        '通常有 2N+1 个节点；5 个节点的多数派是 3 个',
      ),
      task: bilingual(
        'Run the commands: two of five members crash, and the other three still commit a write.',
        '依次执行命令：5 个节点宕机 2 个，剩下 3 个仍能提交写入。',
      ),
      correction: bilingual('N is the number of failures that the cluster tolerates.', 'N 是集群能容忍的故障节点数。'),
      opens: page({ scenario: { members: 5 }, puts: NAME, commands: inFirstSession('fault crash 4,5', 'put name raft') }),
    },
    {
      claim: bilingual('2N+1 nodes tolerate N failures', '2N+1 个节点容忍 N 个故障'),
      task: bilingual('Predict first: how many of four members can crash?', '先预测一下：4 节点集群最多能宕机几个？'),
      opens: lesson('L02', 'fourMembers'),
    },
    {
      claim: bilingual('With one of three down, the others still reach consensus', '3 个节点坏了 1 个，其余 2 个仍能达成一致'),
      task: bilingual(
        'Predict: if the leader crashes, how long until the other two elect a new one?',
        '先预测：如果宕机的是 Leader，其余 2 个节点多久能选出新的？',
      ),
      opens: lesson('L05', 'leaderless'),
    },
    {
      claim: bilingual('One leader, two followers; clients write to the leader', '一个 Leader，两个 Follower；调用者写 Leader'),
      task: bilingual(
        'Run the put. It goes to n2, a follower, which forwards it to the leader n1.',
        '执行 put：请求发给 Follower n2，再由它转发给 Leader n1。',
      ),
      correction: bilingual(
        'Followers accept writes too, and forward them to the leader.',
        'Follower 也接受写请求，并转发给 Leader。',
      ),
      opens: page({ commands: inSecondSession('put name etcd') }),
    },
    {
      claim: bilingual('Phase one: the leader replicates the entry before it responds', '第一阶段：Leader 先复制日志，再响应'),
      task: bilingual(
        'Paused in the middle of a put: only n1 has the entry, and the client is still waiting. Press Play.',
        '写入进行到一半时暂停：只有 n1 有这个条目，客户端还在等待。点“播放”继续。',
      ),
      opens: page({ scenario: SLOW_N3, puts: NAME, pausedAfterMs: 8, showsLog: true }),
    },
    {
      claim: bilingual(
        'Phase one ends: once N+1 nodes have the entry, the leader commits it and responds',
        '第一阶段结束：复制到 N+1 个节点后，提交并响应',
      ),
      task: bilingual(
        'The same put, a little later: n1 and n2 have the entry, so n1 has committed it and responds without waiting for n3. Press Play.',
        '同一次写入，稍后一刻：n1 和 n2 已有这个条目，n1 随即提交并响应，不等 n3。点“播放”继续。',
      ),
      correction: bilingual(
        'A leader commits by counting replicas only for entries of its own term.',
        '只有当前任期的条目，Leader 才能按副本数提交。',
      ),
      opens: page({ scenario: SLOW_N3, puts: NAME, pausedAfterMs: 23.5, showsLog: true }),
      related: 'L10',
    },
    {
      claim: bilingual(
        'Phase two: the leader notifies the followers, which commit too',
        '第二阶段：Leader 周期性通知 Follower 提交',
      ),
      task: bilingual(
        'The client has its OK, but only n1 has applied the write. Press Play: n2 and then n3 learn that it is committed, and apply it.',
        '客户端已收到 OK，但只有 n1 应用了这次写入。点“播放”：n2、n3 先后得知它已提交并应用。',
      ),
      correction: bilingual(
        'There is no special commit message: AppendEntries and heartbeats carry the commit index.',
        '没有专门的提交消息：commit index 随 AppendEntries 和心跳同步给 Follower。',
      ),
      opens: page({ scenario: SLOW_N3, puts: NAME, pausedAfterMs: 28 }),
    },
    {
      claim: bilingual('So Raft commits in two phases', '所以 Raft 是两步提交'),
      task: bilingual(
        'n1 sent the entry first. Now it tells the followers that the entry is committed.',
        'n1 先发送了条目，现在正通知 Follower：该条目已提交。',
      ),
      correction: bilingual(
        'It is not two-phase commit (2PC): followers cannot veto, and the leader does not wait for the second phase.',
        '它不是两阶段提交（2PC）：Follower 无权否决，Leader 也不用等第二阶段完成。',
      ),
      opens: lesson('L01', 'phaseTwo'),
    },
  ]),
  section('Log format', '日志格式', [
    {
      claim: bilingual('Five nodes, whose log entries each have a term and a command', '5 个节点的日志，每个条目都带有任期和命令'),
      task: bilingual(
        'In the Raft log, each row is a member and each column an index. A cell’s colour and number are its term. Run the put to append an entry.',
        'Raft 日志中每行是一个节点，每列是一个索引；格子的颜色和数字表示任期。执行 put，再追加一个条目。',
      ),
      opens: page({ scenario: { ...LEAN, members: 5 }, puts: NAME, commands: inFirstSession('put name raft'), showsLog: true }),
    },
  ]),
  section('Raft log concepts', 'Raft 日志概念', [
    {
      claim: bilingual('Replication: all logs eventually match', '日志复制：序列最终一致'),
      task: bilingual(
        'n3’s log is three entries short. Answer the question, and watch it catch up.',
        'n3 的日志少了 3 个条目。先回答问题，再看它如何追上。',
      ),
      opens: lesson('L03', 'missedEntries'),
    },
    {
      claim: bilingual('Term: each new leader has a higher term', '任期：每个新 Leader 的任期都更大'),
      task: bilingual(
        'n1 led term 1 and crashed. The timeline shows that its successor n2 was elected in term 2.',
        'n1 是任期 1 的 Leader；从时间线上可以看到，它宕机后，n2 在任期 2 当选。',
      ),
      correction: bilingual(
        'A term can also end without a leader, after a split vote.',
        '选票被瓜分时，一个任期也可能没有 Leader。',
      ),
      opens: lesson('L05', 'oldLeaderReturns'),
    },
    {
      claim: bilingual('Index: the position in the log', '日志索引：在日志中的位置'),
      task: bilingual(
        'In the Raft log, the put of name has index 9. Run the command: its revision is 2.',
        '在 Raft 日志中，写入 name 的条目索引是 9。执行命令可以看到，它的 revision 是 2。',
      ),
      correction: bilingual(
        'The index is not the revision: the log also has entries that change no key.',
        '日志索引不等于 revision：有些条目不修改任何 key。',
      ),
      opens: page({
        puts: NAME,
        commands: inFirstSession('get name -w fields | grep ModRevision'),
        showsLog: true,
        readsOutput: true,
      }),
    },
  ]),
  section('Failure scenarios', 'Raft 异常场景', [
    {
      claim: bilingual('Followers may have missing or extra entries', 'Follower 的日志可能缺少或多出条目'),
      task: bilingual(
        'Compare each log with n1’s: shorter, longer, or with other terms. Press Play: n1 is elected and makes them match.',
        '对比各节点与 n1 的日志：有的缺，有的多，有的任期不同。点“播放”，n1 当选后会让它们一致。',
      ),
      opens: scene('figure7', { showsLog: true }),
    },
  ]),
  section('Safety', 'Raft 异常安全', [
    {
      claim: bilingual('Electing a leader needs more than half of the nodes', '选举 Leader 需要半数以上节点参与'),
      task: bilingual(
        'n2 and n3 have two of five votes each, so neither is elected. Press Play to see the next election.',
        '共 5 票，n2 和 n3 各得 2 票，都无法当选。点“播放”看下一轮选举。',
      ),
      opens: scene('splitVote', {}),
    },
    {
      claim: bilingual('The node with the most committed entries can be elected', 'commit 日志最多的节点可以当选'),
      task: bilingual('Compare the logs of n1 and n2. Predict who can be elected.', '比较 n1 和 n2 的日志，预测谁能当选。'),
      correction: bilingual(
        'This is not quite the rule. The answer explains what voters really compare.',
        '这个说法不准确，答题后会看到投票时真正比较的是什么。',
      ),
      opens: lesson('L08', 'whoCanWin'),
    },
    {
      claim: bilingual('In a tie, the higher term and index win', '同等情况下，任期和索引大的当选'),
      task: bilingual(
        'n1’s log is longer, but n2’s ends in a higher term, so n2 refuses to vote for n1.',
        'n1 的日志更长，但 n2 最后一个条目的任期更大，所以 n2 拒绝给 n1 投票。',
      ),
      correction: bilingual(
        'This is not a tie-breaker. Voters compare only the last entry: its term, then its index. The commit index plays no part.',
        '这不是附加条件：投票时只看最后一个条目，先比任期，再比索引，不比较 commit index。',
      ),
      opens: lesson('L08', 'voteRejected'),
    },
  ]),
  section('An example', 'Raft 工作示例', [
    {
      claim: bilingual('The leader changes while entries are uncommitted', '条目尚未提交时 Leader 发生更替'),
      task: bilingual(
        'Two former leaders left different entries at index 2 of the Raft log. Follow the steps to see which one survives.',
        '前两任 Leader 在 Raft 日志的索引 2 留下了不同的条目。跟着步骤往下看，哪一个会保留下来？',
      ),
      opens: lesson('L10', 'conflictingEntries'),
    },
  ]),
  section('Raft’s guarantees', 'Raft 保证', [
    {
      claim: bilingual('A committed request is never lost', '提交成功的请求一定不会丢'),
      task: bilingual(
        'The put of name was committed by the leader n1. Run the commands: n1 crashes, and after the election n2 still returns etcd.',
        'Leader n1 已提交对 name 的写入。依次执行命令：n1 宕机，重新选举后从 n2 仍能读到 etcd。',
      ),
      correction: bilingual(
        'Without a response the outcome is unknown: the write may or may not be committed.',
        '没收到响应，结果就是未知的：写入可能已提交，也可能丢失。',
      ),
      opens: page({ puts: NAME, commands: [...inFirstSession('fault crash 1'), ...inSecondSession('get name')] }),
      related: 'L11',
    },
    {
      claim: bilingual('All nodes eventually have the same data', '各个节点的数据最终一致'),
      task: bilingual(
        'n3 is isolated. Run the commands: it misses a write, is reconnected, and catches up by itself.',
        'n3 已被隔离。依次执行命令：它先错过一次写入，网络恢复后自动追上。',
      ),
      opens: page({
        scenario: LEAN,
        fault: { cut: '3-1,2', cause: 'isolate:3' },
        commands: inFirstSession('put name etcd', 'fault rejoin 3'),
      }),
      related: 'L12',
    },
  ]),
];
