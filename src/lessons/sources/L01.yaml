title: {en: "One write, two phases", zh: "一次写入，两个阶段"}
chapter: 1
minutes: 4
clients: {you: {en: "You", zh: "你"}}
summary:
  en: "The leader commits a new write once a majority has saved it: any other majority then includes a copy. Followers are told afterwards and cannot veto, so this is not two-phase commit (2PC)."
  zh: "新的写入被多数派保存后，Leader 即可提交：任何多数派里都至少有一份副本。Follower 事后才得到通知，也无权否决，所以这不是两阶段提交（2PC）。"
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
      zh: "n1 先把你的写入记进日志，成为条目 2。（前面的空白条目是它当选时写的。）"
    of: log
    # With `commit`, the client's card would give away the next answer.
    draw: [+log, +clients]
  - expect: waits(w)
  - ask:
      en: "n2 is 10 ms away, and n3 80 ms. When does your put get its OK?"
      zh: "到 n2 要 10 ms，到 n3 要 80 ms。你的 put 什么时候收到 OK？"
    id: whenOk
    of: stage
    answers:
      - text: {en: "As soon as n1 has it", zh: "n1 写完就返回"}
        why:
          en: "A single copy would be lost with n1. It takes a majority: two of three."
          zh: "只有一份副本，n1 一坏就可能丢失；3 个节点中要有 2 个才构成多数派。"
      - text: {en: "After n2 acknowledges, about 20 ms", zh: "n2 确认后，约 20 ms"}
        isRight: true
        why: {en: "10 ms to n2 and 10 ms back, plus a little for the disk and your connection. The slow link is not needed.", zh: "到 n2 一来一回各 10 ms，落盘和客户端通信再花几毫秒。不用等慢链路。"}
      - text: {en: "At the next heartbeat", zh: "下一次心跳时"}
        why:
          en: "Entries are sent immediately. A heartbeat carries none."
          zh: "日志会立即发送，不用等心跳；心跳也不携带条目。"
      - text: {en: "After n3 acknowledges, about 160 ms", zh: "n3 也确认后，约 160 ms"}
        why: {en: "A slow minority never delays a commit.", zh: "少数慢节点不会拖慢提交。"}
  - do: wait 2ms
  - expect: inFlight(MsgApp) == 2
  - say:
      en: "*Phase one*, replication: n1 sends entry 2 to both followers at once."
      zh: "*第一阶段*是复制：n1 把条目 2 同时发给两个 Follower。"
    of: stage
    draw: [+appends, +commit, +elapsed]
  - until: inFlight(MsgAppResp)
  - do: wait 5ms
  - expect: last(n2) == 2 && last(n3) == 1 && commit(n1) == 1 && inFlight(MsgAppResp) == 1
  - say:
      en: "n2 has saved entry 2, and replies. The other copy is still on the slow link."
      zh: "n2 已保存条目 2，正在返回确认。另一份还在慢链路上。"
    of: stage
    draw: [+replies]
  - until: commit(n1) == 2
  - expect: last(n2) == 2 && last(n3) == 1
  - say:
      en: "Two of three have entry 2: a majority, or *quorum*. So the leader *commits* it: its cell turns solid."
      zh: "3 个节点中有 2 个存下了条目 2，达到*多数派*。于是 Leader *提交*它，格子变成实心。"
    of: log
    draw: [-replies, -appends]
  - until: ok(w)
  - expect: took(w) >= 20ms && took(w) <= 60ms && last(n3) == 1
  - reveal:
    of: stage
  - expect: commit(n1) == 2 && commit(n2) == 1
  - say:
      en: "Each bar marks a *commit index*: how far that member knows the log is committed. n2’s is still at entry 1."
      zh: "竖线是 *commit index*：表示该节点知道日志已提交到哪里。n2 的还停在条目 1。"
    of: log
  - do: wait 4ms
  - expect: commit(n2) == 1 && inFlight(MsgApp) == 3
  - say:
      en: "*Phase two*: n1 tells the followers that entry 2 is committed. You already have your OK."
      zh: "*第二阶段*：n1 通知 Follower，条目 2 已提交。此时你已经收到 OK 了。"
    id: phaseTwo
    of: stage
    draw: [+appends]
  - until: kv(n2, name) == etcd
  - do: wait 30ms
  - expect: commit(n2) == 2 && !kv(n3, name)
  - say:
      en: "n2 has moved its bar and *applied* the entry: it now stores `name=etcd`, like the leader."
      zh: "n2 推进了 commit index，并*应用*这个条目：和 Leader 一样存下了 `name=etcd`。"
    of: stage
    draw: [+values]
  - until: last(n3) == 2
  - do: wait 3ms
  - expect: commit(n3) == 1 && !kv(n3, name)
  - say:
      en: "Only now does n3 have entry 2. It cannot apply it until “committed” arrives."
      zh: "直到现在，n3 才收到条目 2。要等“已提交”的通知到了，它才能应用。"
    of: stage
  - do: wait 200ms
  - expect: all(n => applied(n) == 2 && kv(n, name) == etcd) && !inFlight(MsgApp)
  - say:
      en: "Now all three store `name=etcd`. The slow link delayed one follower, but not you."
      zh: "现在三个节点都存下了 `name=etcd`。慢链路只拖慢了一个 Follower，没有拖慢你。"
    of: stage
    draw: [-elapsed]
    button: {en: "`put name raft` on n2", zh: "向 n2 发送 `put name raft`"}
  - do: f = you@n2$ put name raft
  - until: inFlight(MsgProp)
  - do: wait 5ms
  - expect: inFlight(MsgProp) && all(n => last(n) == 2)
  - say:
      en: "You can write to any member. n2, a follower, *forwards* the put to the leader."
      zh: "写入可以发给任意节点。n2 是 Follower，会把它*转发*给 Leader。"
    of: stage
    draw: [+elapsed, -values]
  - until: ok(f)
  - expect: took(f) >= took(w) + 20ms && took(f) < 100ms
  - say:
      en: "This OK took 44 ms instead of 24: forwarding added a round trip between n2 and n1."
      zh: "这次用了 44 ms，而不是 24 ms：转发让 n2 和 n1 之间多了一个来回。"
    of: stage
    draw: [-appends, -replies]
  - do: wait 300ms
  - expect: all(n => commit(n) == 3 && kv(n, name) == raft)
  - say:
      en: "Every write goes through the leader, so all logs have entries 2 and 3 in the same order."
      zh: "所有写入都经过 Leader，所以条目 2、3 在每份日志里的顺序都相同。"
    of: log
    draw: [-elapsed]
challenge:
  text:
    en: "Make a put take at least 160\u00a0ms. `--endpoints=n2:2379` sends a command to n2."
    zh: "让一次 put 至少耗时 160\u00a0ms。加上 `--endpoints=n2:2379`，命令就会发给 n2。"
  why:
    en: "The put crossed the slow link twice, for example from n3 to the leader and back: 2 × 80 ms."
    zh: "这次 put 在慢链路上走了一个来回，例如由 n3 转发给 Leader 再返回：2 × 80 ms。"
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
