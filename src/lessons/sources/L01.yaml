title: {en: "One write, two phases", zh: "一次写入，两个阶段"}
chapter: 1
minutes: 4
look:
  en: "Each circle is a member: one etcd server with its own copy of the data."
  zh: "每个圆是一个节点：一个 etcd 服务端，各自保存一份完整的数据。"
scenario: {uneven: {1-3: 0.08}, electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "You are the client. You send name=etcd to n1 and get OK once the write is committed. n1 is the leader, so it replicates the write to n2 and n3."
      zh: "你是客户端，向 n1 写入 name=etcd，写入提交后会收到 OK。n1 是 Leader，负责把这条写入复制给 n2 和 n3。"
    id: client
    of: n1
  - do: wait 20ms
  - ask:
      en: "The latency to n2 is 10 ms, and to n3 80 ms. When does the client get its OK?"
      zh: "n1 到 n2 的延迟是 10 ms，到 n3 是 80 ms。客户端什么时候收到 OK？"
    id: whenOk
    of: n3
    answers:
      - text: {en: "As soon as n1 has it", zh: "n1 写完就返回"}
        why:
          en: "A single copy would be lost with n1. The quorum is two of three."
          zh: "只有一份副本，n1 一坏就可能丢失；3 个节点的多数派是 2 个。"
      - text: {en: "After n2 acknowledges, about 20 ms", zh: "n2 确认后，约 20 ms"}
        isRight: true
        why: {en: "n1 and n2 are two of three: a quorum.", zh: "n1 加 n2 已经构成多数派。"}
      - text: {en: "At the next heartbeat", zh: "下一次心跳时"}
        why:
          en: "Entries are sent immediately. A heartbeat carries only the commit index, no entries."
          zh: "日志会立即发送，不用等心跳；心跳只携带 commit index，不带日志。"
      - text: {en: "After n3 acknowledges, about 160 ms", zh: "n3 也确认后，约 160 ms"}
        why: {en: "A slow minority never delays a commit.", zh: "少数慢节点不会拖慢提交。"}
  - do: w = n1$ put name etcd
  - until: ok(w)
  - expect:
      - took(w) <= 60ms
      - commit(n1) == 2
      - last(n3) == 1
  - say:
      en: "Phase one, replication: the write is entry 2 in the logs of n1 and n2, a quorum. Any two members include one that has it, so n1 commits it (a solid cell) and responds without n3."
      zh: "第一阶段是复制：这次写入是条目 2，已在 n1 和 n2 落盘，达到多数派。任取两个节点，至少一个存有它，所以 n1 不等 n3 就提交（实心格子）并响应。"
    of: log
  - do: wait 500ms
  - expect: all(n => commit(n) == 2 && applied(n) == 2 && kv(n, name) == etcd)
  - say:
      en: "Phase two: later messages carry the commit index, and each follower applies the entry. No follower can veto, so this is not two-phase commit (2PC)."
      zh: "第二阶段：commit index 随后续消息同步给 Follower，各 Follower 再应用这个条目。Follower 无权否决，所以这不是两阶段提交（2PC）。"
    id: phaseTwo
    show: sequence
  - do: f = n1$ put name raft --endpoints=n2:2379
  - until: ok(f)
  - do: wait 20ms
  - expect: took(f) > 40ms && took(f) < 100ms
  - say:
      en: "A client can use any member. `put name raft --endpoints=n2:2379` went to n2, which forwarded it to the leader. That added one round trip between them: 2 × 10 ms."
      zh: "客户端可以连任意节点。`put name raft --endpoints=n2:2379` 发给了 n2，由它转发给 Leader，因此多了两者之间的一个来回：2 × 10 ms。"
    show: sequence
challenge:
  text:
    en: "The link n1–n3 takes 80 ms each way, the others 10 ms. Make a put take at least 160 ms. `--endpoints=n2:2379` sends a command to n2."
    zh: "n1–n3 链路单程 80 ms，其余链路 10 ms。请让一次 put 至少耗时 160 ms。命令加上 `--endpoints=n2:2379` 就会发给 n2。"
  why:
    en: "The put crossed the slow link twice, for example from n3 to the leader and back: 2 × 80 ms."
    zh: "这次 put 在慢链路上走了一个来回，例如由 n3 转发给 Leader 再返回：2 × 80 ms。"
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: answered() >= 160ms
  allowed: [write, slow, moveLeader]
  limit: 2m
  hints:
    - en: "A follower forwards a put to the leader. Which follower is farthest from the leader n1?"
      zh: "Follower 会把 put 转发给 Leader。哪个 Follower 离 Leader n1 最远？"
    - en: "Send the put to n3: `put name etcd --endpoints=n3:2379`."
      zh: "把 put 发给 n3：`put name etcd --endpoints=n3:2379`。"
  solution:
    - do: w = n3$ put name etcd
    - until: ok(w)
  temptation:
    - do: w = n1$ put name etcd
    - until: ok(w)
  missed:
    - when: answered() > 0
      text:
        en: "That put was faster than 160 ms. Which links did it cross, and is there a slower path?"
        zh: "这次 put 不到 160 ms。它经过了哪些链路？有没有更慢的路径？"
