title: {en: "One write, two phases", zh: "一次写入，两个阶段"}
chapter: 1
minutes: 6
clients: {you: {en: "You", zh: "你"}}
summary:
  en: "The leader commits a new write once a majority has saved it: any other majority then includes a copy. Followers are told afterwards and cannot veto, so this is not two-phase commit (2PC)."
  zh: "多数派保存了新的写入，Leader 即可提交，因为此后任何多数派里都至少有一份副本。Follower 事后才得到通知，也无权否决，所以这不是两阶段提交（2PC）。"
scenario: {uneven: {1-3: 0.08}, electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.4s
  # Start just after a heartbeat reply from n3. During the put, one would cause an extra AppendEntries.
  - do: wait 80ms
  - say:
      en: "Let us follow one write through three etcd servers, or *members*. n1 is their leader."
      zh: "三台 etcd 服务器，每台是一个*节点*，n1 是 Leader。我们来跟踪一次写入。"
    id: client
    of: stage
    draw: [links, roles]
  - say:
      en: "One link is slow: messages between n1 and n3 take 80 ms, and all others only 10 ms."
      zh: "有一条链路很慢：n1 和 n3 之间的消息要走 80 ms，其他链路只要 10 ms。"
    of: stage
    draw: [+latencies]
    button: "`put name etcd`"
  - do: w = you@n1$ put name etcd
  - until: last(n1) == 2
  - do: wait 2ms
  - expect: last(n2) == 1 && last(n3) == 1
  - say:
      en: "n1 saves your write in its log, as entry 2. (It added the blank entry when elected.)"
      zh: "n1 先把你的写入记进日志，成为条目 2。（前面的空条目是当选时写的。）"
    of: log
    # With `commit`, the client's card would give away the next answer.
    draw: [+log, +clients]
  - do: wait 2ms
  - expect: inFlight(MsgApp) == 2
  - say:
      en: "*Phase one*, replication: n1 sends entry 2 to both followers at once."
      zh: "*第一阶段*是复制：n1 把条目 2 同时发给两个 Follower。"
    of: stage
    draw: [+appends, +elapsed]
  - expect: waits(w)
  - ask:
      en: "n2 is 10 ms away, and n3 80 ms. When does your put get its OK?"
      zh: "到 n2 要 10 ms，到 n3 要 80 ms。你的 put 什么时候收到 OK？"
    id: whenOk
    of: stage
    answers:
      - text: {en: "Right away, with just n1’s own copy", zh: "马上返回，n1 自己存下就够了"}
        why:
          en: "A single copy would be lost with n1. It takes a majority: two of three."
          zh: "只有一份副本，n1 一坏就可能丢失；3 个节点中要有 2 个才构成多数派。"
      - text: {en: "After n2 acknowledges, about 20 ms", zh: "n2 确认后，约 20 ms"}
        isRight: true
        why: {en: "10 ms to n2 and 10 ms back, plus a little for the disk and your connection. The slow link is not needed.", zh: "到 n2 一来一回各 10 ms，落盘和客户端通信再花几毫秒。不用等慢链路。"}
      - text: {en: "At the next heartbeat, within 100 ms", zh: "下一次心跳时，100 ms 以内"}
        why:
          en: "Neither the entry nor the OK waits for a heartbeat."
          zh: "发送条目和返回 OK 都不用等心跳。"
      - text: {en: "After n3 acknowledges, about 160 ms", zh: "n3 也确认后，约 160 ms"}
        why: {en: "The leader does not wait for a slow minority.", zh: "Leader 不必等少数慢节点。"}
  - until: inFlight(MsgAppResp)
  - do: wait 5ms
  - expect: last(n2) == 2 && last(n3) == 1 && commit(n1) == 1 && inFlight(MsgAppResp) == 1
  - say:
      en: "n2 has saved entry 2, and replies. The other copy is still on the slow link."
      zh: "n2 已将条目 2 落盘，正在返回确认。另一份还在慢链路上。"
    of: stage
    draw: [+replies, +commit]
  - until: ok(w)
  - expect: took(w) >= 20ms && took(w) <= 60ms && last(n3) == 1
  - reveal:
    of: stage
    draw: [-replies, -appends]
  - expect: commit(n1) == 2 && last(n2) == 2 && last(n3) == 1
  - say:
      en: "Two of three have entry 2: a majority, or *quorum*. So the leader has *committed* it: its cell is solid."
      zh: "3 个节点中有 2 个存下了条目 2，达到*多数派*，Leader 随即*提交*，格子变成了实心。"
    of: log
  - expect: commit(n1) == 2 && commit(n2) == 1
  - say:
      en: "A bar is a member’s *commit index* (*commitIndex*): the last entry it knows is committed. n2’s is still at entry 1."
      zh: "竖线是 *commit index*（*commitIndex*），标出节点已知的提交进度。n2 的竖线还停在条目 1。"
    of: log
  - do: wait 3ms
  - expect: commit(n2) == 1 && inFlight(MsgApp) == 3
  - say:
      en: "*Phase two*: n1 sends the followers its commit index, now 2. The Raft paper calls this field *leaderCommit*."
      zh: "*第二阶段*：n1 把自己的 commit index（现在是 2）发给 Follower。Raft 论文称这个字段为 *leaderCommit*。"
    id: phaseTwo
    of: stage
    draw: [+appends]
  - until: kv(n2, name) == etcd
  - do: wait 30ms
  - expect: commit(n2) == 2 && !kv(n3, name)
  - say:
      en: "n2 has moved its bar, so it *applies* the entry: it now stores `name=etcd`, like the leader."
      zh: "n2 推进了 commit index，于是*应用*这个条目，和 Leader 一样存下了 `name=etcd`。"
    of: stage
    draw: [+values]
  - ask:
      en: "You already have your OK, and the message with entry 2 is only now reaching n3. What will n3 do with the entry?"
      zh: "你早已收到 OK，而带着条目 2 的消息这时才传到 n3。n3 会怎样处理这个条目？"
    id: lateEntry
    of: stage
    answers:
      - text: {en: "Saves it, but does not apply it yet", zh: "记入日志，暂不应用"}
        isRight: true
        why:
          en: "Entry 2 was sent before the commit, with leaderCommit 1. n3 cannot apply it until the next message moves its bar."
          zh: "条目 2 发出时还没提交，消息里的 leaderCommit 是 1。n3 要等下一条消息推进竖线，才能应用。"
      - text: {en: "Saves it, and applies it immediately", zh: "记入日志，并立即应用"}
        why:
          en: "The entry is committed, but this follower does not know that yet."
          zh: "条目确实已提交，但这个 Follower 还不知道。"
      - text: {en: "Drops it, now that a quorum has it", zh: "直接丢弃，多数派已保存"}
        why:
          en: "A quorum is enough for the OK, but every member needs the write for its own copy of the data."
          zh: "多数派保存后就能返回 OK，但每个节点都要靠这条写入更新自己的数据。"
  - until: last(n3) == 2
  - do: wait 3ms
  - expect: last(n3) == 2 && commit(n3) == 1 && !kv(n3, name)
  - reveal:
    of: stage
  - do: wait 200ms
  - expect: all(n => applied(n) == 2 && kv(n, name) == etcd) && !inFlight(MsgApp)
  - say:
      en: "Now all three store `name=etcd`. The slow link delayed one follower, but not you."
      zh: "现在三个节点都存下了 `name=etcd`。慢链路只拖慢了一个 Follower，没有拖慢你的写入。"
    of: stage
    draw: [-elapsed]
    button: {en: "`put name raft` on n2", zh: "向 n2 发送 `put name raft`"}
  - do: f = you@n2$ put name raft
  - until: inFlight(MsgProp)
  - do: wait 5ms
  - expect: inFlight(MsgProp) && all(n => last(n) == 2)
  - say:
      en: "You can write to any member. n2, a follower, *forwards* the put to the leader."
      zh: "写入可以发给任意节点。n2 是 Follower，会把请求*转发*给 Leader。"
    of: stage
    draw: [+elapsed, -values]
  - ask:
      en: "Your put on n1 took 24 ms. This time n2 answers you, once it has applied the entry. How long will the put take?"
      zh: "发给 n1 的 put 用了 24 ms。这次由 n2 在应用条目后返回响应，一共要多久？"
    id: forwardedPut
    of: stage
    answers:
      - text: {en: "About 24 ms", zh: "约 24 ms"}
        why:
          en: "By then the follower has saved the entry, but only the leader can commit it."
          zh: "那时 Follower 刚存下条目，提不提交要由 Leader 决定。"
      - text: {en: "About 34 ms", zh: "约 34 ms"}
        why:
          en: "That is when the leader commits. n2 hears of it 10 ms later, and only then can it answer you."
          zh: "那时只有 Leader 提交了。n2 再过 10 ms 才得知，之后才能响应。"
      - text: {en: "About 44 ms", zh: "约 44 ms"}
        isRight: true
        why:
          en: "Two trips of 10 ms are added: the put goes to n1, and the new commit index comes back to n2."
          zh: "多了两趟 10 ms：put 先转发给 n1，新的 commit index 再传回 n2。"
  - until: ok(f)
  - expect: took(f) >= took(w) + 20ms && took(f) < 100ms
  - reveal:
    of: stage
  - do: wait 300ms
  - expect: all(n => commit(n) == 3 && kv(n, name) == raft)
  - say:
      en: "Every write goes through the leader, so all logs have entries 2 and 3 in the same order."
      zh: "所有写入都经过 Leader，所以条目 2、3 在每份日志里的顺序都相同。"
    of: log
    draw: [-elapsed, -appends]
challenge:
  text:
    en: "Make a put take at least 160\u00a0ms. `--endpoints=n2:2379` sends a command to n2."
    zh: "让一次 put 至少耗时 160\u00a0ms。加上 `--endpoints=n2:2379`，命令就会发给 n2。"
  why:
    en: "A put waits for each link that it crosses. With the starting latencies, going from n3 to the leader and back takes 2 × 80 ms."
    zh: "put 每经过一条链路都要等待。按初始的延迟，由 n3 转发给 Leader 再返回就需要 2 × 80 ms。"
  draw: [links, roles, latencies, elapsed, clients, appends, replies]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: answered() >= 160ms
  allowed: [write, slow, moveLeader]
  limit: 2m
  hints:
    - en: "A follower forwards a put to the leader. Which follower is farthest from the leader n1?"
      zh: "Follower 会把 put 转发给 Leader。哪个 Follower 离 Leader n1 最远？"
    - en: "Send the put to n3: `put name etcd --endpoints=n3:2379`{prompt}."
      zh: "把 put 发给 n3：`put name etcd --endpoints=n3:2379`{prompt}。"
  solution:
    - do: w = n3$ put name etcd
    - until: ok(w)
  temptation:
    - do: w = n1$ put name etcd
    - until: ok(w)
  missed:
    - when: answered() > 0
      text:
        en: "No put has taken 160 ms yet. Which links did yours cross, and is there a slower path?"
        zh: "还没有哪次 put 耗时达到 160 ms。你的 put 经过了哪些链路？有没有更慢的路径？"
