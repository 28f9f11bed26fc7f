title: {en: "Introduction to etcd", zh: "etcd 入门"}
chapter: 1
minutes: 8
clients: {you: {en: "You", zh: "你"}, app: {en: "App", zh: "应用"}}
summary: {en: "A write is committed once a majority has saved it, so three members survive one crash.", zh: "多数派保存后写入才算提交，所以 3 个节点里坏 1 个也不怕。"}
try:
  - {en: "Crash the leader. Who takes over?", zh: "让 Leader 宕机，看看谁来接任。"}
  - {en: "Crash two members. Does a put still get OK?", zh: "让两个节点宕机，put 还能收到 OK 吗？"}
  - {en: "Type `get color` to read the value.", zh: "输入 `get color`，读出它的值。"}
scenario: {members: 1}
steps:
  - until: leader() == n1 && applied(n1) >= 1
  - say:
      en: "This is n1, an etcd server. `put` stores a value under a key."
      zh: "这是一台 etcd 服务器，名叫 n1。`put` 命令把一个值存到某个名字（key）下。"
    of: n1
    draw: [values]
    button: "`put color red`"
  - do: first = you@n1$ put color red
  - until: ok(first)
  - expect: kv(n1, color) == red
  - say:
      en: "The key color now has the value red, and you got OK."
      zh: "现在 color 的值是 red，你收到了 OK。"
    of: stage
    draw: [+clients]
    button: {en: "Crash n1", zh: "让 n1 宕机"}
  - do: [stop n1, wait 10ms]
  - expect: count(n => true) == 0
  - say:
      en: "While n1 is down, nobody can read color. We need copies."
      zh: "n1 一宕机，谁也读不到 color 了。数据得多存几份。"
    of: stage
    draw: [-clients]

  - scene: {members: 3, uneven: {1-3: 0.03}, electionTimeouts: {1: [10, 19, 19, 19, 19, 19], 2: [13, 13, 19, 19, 19, 19], 3: [17, 17, 12, 12]}}
  - until: leader() == n1 && all(n => applied(n) >= 1) && now() >= 1.3s
  - say:
      en: "Start again with three connected servers: a cluster. Each is a member."
      zh: "重新来过：三台服务器通过网络连成一个集群，每台叫一个节点。"
    of: stage
    draw: [+links]
  - say:
      en: "The crown marks the leader, which orders all writes. The others are followers."
      zh: "戴皇冠的是 Leader，负责给所有写入排序；其余是跟随它的 Follower。"
    of: stage
    draw: [+roles]
    button: "`put color red`"
  - do: red = you@n1$ put color red
  - until: last(n1) == 2
  - expect: last(n2) == 1 && last(n3) == 1
  - say:
      en: "Each member has a log of numbered entries. Your write is n1’s entry 2; blank ones are etcd’s own."
      zh: "每个节点有一份日志，一格是一个条目。你的写入是 n1 的条目 2，空白格是 etcd 自用的。"
    of: log
    draw: [+log, +clients]
  - do: wait 6ms
  - expect: inFlight(MsgApp) == 2 && waits(red)
  - say:
      en: "While you wait, the leader sends the entry to both followers."
      zh: "你还在等待，Leader 正把这个条目发给两个 Follower。"
    of: stage
    draw: [+appends]
  - until: last(n2) == 2
  - do: wait 6ms
  - expect: inFlight(MsgAppResp) == 1 && commit(n1) == 1 && last(n3) == 1
  - say:
      en: "It reaches n2 first. n2 saves it and replies."
      zh: "n2 先收到，保存后回复 Leader。"
    of: stage
    draw: [+replies]
  - until: commit(n1) == 2
  - expect: last(n2) == 2 && last(n3) == 1
  - say:
      en: "Two of three, a majority, have it. n1 marks it solid: committed, and final."
      zh: "3 个节点里 2 个已保存，过半即“多数派”。n1 把它标成实心：已提交，不会再丢。"
    of: log
    draw: [+commit, -appends, -replies]
  - until: ok(red) && all(n => kv(n, color) == red)
  - say:
      en: "You get OK. The followers learn of the commit: red is on all three."
      zh: "你收到 OK。Follower 也得知已提交，三个节点的值都是 red。"
    of: stage
  - until: inFlight(MsgHeartbeat) == 2
  - do: wait 6ms
  - expect: inFlight(MsgHeartbeat) == 2
  - say:
      en: "The leader keeps sending small messages, heartbeats: “I am still here.”"
      zh: "Leader 不断发出叫“心跳”的小消息：“我还在。”"
    of: stage
    draw: [+heartbeats, -clients, -log, -commit]
  - say:
      en: "The ring around each follower is a timer. Every heartbeat refills it."
      zh: "Follower 外面的圆环是倒计时，每收到一次心跳就重新计时。"
    of: stage
    draw: [+timers]
    button: {en: "Crash n1", zh: "让 n1 宕机"}
  - do: [stop n1, wait 900ms]
  - expect: all(n => role(n) == follower) && !inFlight(MsgHeartbeat)
  - say:
      en: "No leader, no heartbeats. The timers, each of random length, run down."
      zh: "Leader 宕机，心跳停了。两个倒计时长短随机，都在减少。"
    of: stage
    draw: [-heartbeats]
  - until: role(n2) == preCandidate
  - do: wait 4ms
  - expect: role(n3) == follower && inFlight(MsgPreVote)
  - say:
      en: "n2’s timer ends first. As a pre-candidate, it asks: “Would you elect me?”"
      zh: "n2 先到时，成为预候选人（PreCandidate），问大家：“愿意选我吗？”"
    of: stage
    draw: [+votes, -timers]
  - until: role(n2) == candidate
  - do: wait 6ms
  - expect: term(n2) == 2 && term(n3) == 1 && inFlight(MsgVote)
  - say:
      en: "n3 would. So n2 becomes a candidate in a new election round: term 2."
      zh: "n3 愿意。于是 n2 成为候选人（Candidate），发起新一届选举，称为任期 2。"
    of: stage
    draw: [+terms]
  - until: vote(n3) == n2
  - do: wait 6ms
  - expect: vote(n2) == n2 && inFlight(MsgVoteResp) == 1
  - say:
      en: "Each has one vote per term. n2 votes for itself; n3’s is coming."
      zh: "每个任期，各节点只有一票。n2 投给了自己，n3 的一票正在路上。"
    of: stage
  - until: leader() == n2 && commit(n3) == 3
  - expect: all(n => kv(n, color) == red)
  - say:
      en: "Two votes are a majority: n2 is the leader. Red has survived."
      zh: "两票已是多数派，n2 当选 Leader。red 没有丢。"
    of: stage
    draw: [-votes]
    button: {en: "Restart n1", zh: "重启 n1"}
  - do: [start n1, wait 500ms]
  - expect: role(n1) == follower && term(n1) == 2
  - say:
      en: "n1 is back. It sees the newer term and becomes a follower."
      zh: "n1 回来了，得知已有更新的任期，于是跟随 n2。"
    of: stage
    button: {en: "Cut n2’s connections", zh: "切断 n2 的连接"}
  - do: [isolate n2, wait 50ms]
  - expect: leader() == n2
  - say:
      en: "This is a partition: n2 still runs, but cannot reach the others."
      zh: "这叫网络分区：n2 还在运行，却联系不上其他节点。"
    of: stage
    button: {en: "`put color blue` on n2", zh: "向 n2 发送 `put color blue`"}
  - do: [blue = you@n2$ put color blue, wait 50ms]
  - expect: waits(blue) && last(n2) == 4 && commit(n2) == 3 && last(n1) == 3 && last(n3) == 3
  - say:
      en: "Blue is only in n2’s log. Without a majority, it is not committed."
      zh: "blue 只写进了 n2 的日志。凑不够多数派，就无法提交。"
    of: log
    draw: [+log, +commit, +clients]
  - until: leader() == n3 && role(n2) == follower && commit(n1) == 4
  - say:
      en: "n2 gives up leading. The other two, a majority, elect n3."
      zh: "n2 只好卸任。另外两个节点是多数派，选出了 n3。"
    of: stage
    draw: [-clients]
    button: {en: "`put color green` on n3", zh: "向 n3 发送 `put color green`"}
  - do: green = you@n3$ put color green
  - until: ok(green) && kv(n1, color) == green
  - expect: last(n2) == 4 && commit(n2) == 3 && role(n2) == follower
  - ask:
      en: "n1 and n3 commit green. Once n2 is reconnected, what will color be?"
      zh: "n1 和 n3 提交了 green。n2 恢复连接后，color 会是什么？"
    of: log
    answers:
      - text: {en: "Blue on all three", zh: "都是 blue"}
        why: {en: "Blue came first, but never reached a majority.", zh: "blue 写得早，但从未到达多数派。"}
      - text: {en: "Green on all three", zh: "都是 green"}
        isRight: true
        why: {en: "Green was committed, so it stays. Blue was not, and is gone.", zh: "green 已提交，所以保留；blue 没提交，被覆盖了。"}
      - text: {en: "Blue on n2, green on the others", zh: "n2 是 blue，其余是 green"}
        why: {en: "A follower’s log is made to match the leader’s.", zh: "Follower 的日志最终要与 Leader 一致。"}
  - do: heal
  - until: all(n => kv(n, color) == green)
  - expect: terms(n2) == terms(n3) && leader() == n3
  - reveal:
    of: log
  - say:
      en: "All three agree again. These rules for logs and elections are called Raft."
      zh: "三个节点又一致了。这套复制日志、选举 Leader 的规则就叫 Raft。"
    of: stage
  - until: failed(blue)
  - expect: create(n3, color) == 2 && mod(n3, color) == 3 && compacted(n3) == 0
  - say:
      en: "etcd keeps old values too. Each change gets a number: its revision."
      zh: "etcd 还会保留旧值。每次修改都有一个编号，叫 revision。"
    show: store
    draw: [-log, -commit]
    button: {en: "Let an app watch color", zh: "让一个应用监听 color"}
  - do: [watcher = app@n1$ watch color, wait 50ms]
  - expect: waits(watcher)
  - say:
      en: "An app starts a watch: “Tell me whenever color changes.”"
      zh: "一个应用发起了 watch（监听）：“color 一变就告诉我。”"
    of: stage
    draw: [+clients]
    button: "`put color gold`"
  - do: [gold = you@n3$ put color gold, wait 200ms]
  - expect: ok(gold) && prints(watcher) == "PUT color gold"
  - say:
      en: "You put gold, and the app is told without asking again."
      zh: "你写入 gold，应用不用再问，就收到了通知。"
    of: stage
