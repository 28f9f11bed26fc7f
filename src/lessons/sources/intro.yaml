title: {en: "Introduction to etcd", zh: "etcd 入门"}
chapter: 1
minutes: 9
clients: {you: {en: "You", zh: "你"}, app: {en: "App", zh: "应用程序"}}
summary: {en: "A write needs a majority: three members survive one crash, but after two, no put gets OK.", zh: "写入需要多数派：3 个节点宕机 1 个仍可用，宕机 2 个就收不到 OK 了。"}
# Reviewing a question resets the cluster, so no task may depend on the one before it.
try:
  - text: {en: "Type `get pet`{prompt} at the prompt of etcdctl, etcd’s command line, and press Enter.", zh: "在 etcd 的命令行（etcdctl）里输入 `get pet`{prompt}，再按回车。"}
    done: outcome(get) == "ok"
  - text: {en: "Crash the leader. Who takes over?", zh: "让 Leader 宕机，看看谁来接任。"}
    done: did(stop) >= 2 && term(leader()) > 3
  - text: {en: "Crash all members but n1 (the prompt uses it), then try `put pet dog`{prompt}. Do you get OK?", zh: "让 n1 以外的节点都宕机（命令行连着 n1），然后试试 `put pet dog`{prompt}。还能收到 OK 吗？"}
    done: count(n => true) <= 1 && outcome(put) == "failed" && role(asked(put)) != stopped
# Each `id` begins a section, which INTRO_SECTIONS in src/lessons/course.ts names.
# The values are not colours, which a beginner would take for those of the terms.
scenario: {members: 1}
steps:
  - until: leader() == n1 && applied(n1) >= 1
  - say:
      en: "Server n1 runs etcd, a database. Press the hand to store (*put*) “my pet is a cat”."
      zh: "服务器 n1 上运行着数据库 etcd。点击手形图标，*写入*（put）一条数据：宠物（pet）是猫（cat）。"
    id: oneServer
    of: stage
    draw: []
    button: "`put pet cat`"
  - do: first = you@n1$ put pet cat
  - until: ok(first)
  - expect: kv(n1, pet) == cat
  - say:
      en: "Your write got OK: under the *key* `pet`, n1 has saved the *value* `cat` on its disk."
      zh: "收到 OK：n1 已把 *key*（键）`pet` 和它的*值* `cat` 存到了磁盘上。"
    of: stage
    draw: [+values, +clients]
  - do: read = app@n1$ get pet
  - until: ok(read)
  - expect: prints(read) == 'pet cat'
  - say:
      en: "An app reads (*gets*) it. That is what etcd is for: programs use it to share settings and find each other."
      zh: "应用程序*读取*（get）了这条数据。程序之间共享配置、互相发现，靠的就是 etcd。"
    of: stage
    button: {en: "Crash n1", zh: "让 n1 宕机（停止运行）"}
  - do: [stop n1, wait 10ms]
  - expect: count(n => true) == 0
  - ask:
      en: "n1 has crashed. We try one read now, and another after restarting n1 a while later. Which of them gets `cat`?"
      zh: "n1 宕机了。现在读一次，过一阵重启 n1 后再读一次。哪一次能读到 `cat`？"
    id: onlyServerDown
    of: stage
    draw: [-clients]
    answers:
      - text: {en: "Both of the reads", zh: "两次都能读到"}
        why:
          en: "The value is on the disk, but only a running server can answer you."
          zh: "数据虽然在磁盘上，但服务器不运行，就没法响应你。"
      - text: {en: "Neither of the reads", zh: "两次都读不到"}
        why:
          en: "A crash stops the server, but does not erase its disk."
          zh: "宕机只是停止运行，不会清空磁盘。"
      - text: {en: "Only the second", zh: "只有第二次"}
        isRight: true
        why:
          en: "The first read failed while n1 was down. After the restart, the second got `pet=cat` from the disk. To avoid the gap, we need more servers."
          zh: "n1 宕机时，第一次读取失败；重启后，第二次读到了磁盘上的 `pet=cat`。想让服务不中断，就得多用几台服务器。"
  - do: whileDown = you@n1$ get pet
  - until: failed(whileDown)
  - do: start n1
  - until: leader() == n1 && applied(n1) >= 3
  - do: afterRestart = app@n1$ get pet
  - until: ok(afterRestart)
  - expect: failed(whileDown) && prints(afterRestart) == 'pet cat'
  - reveal:
    of: stage
    draw: [+clients]

  - scene: {members: 3, uneven: {1-3: 0.04, 2-3: 0.015}, electionTimeouts: {1: [10, 19, 19, 19, 19, 19], 2: [13, 13], 3: [17, 17, 12, 12]}}
  - until: leader() == n1 && all(n => applied(n) >= 1) && now() >= 1.3s
  - say:
      en: "Start again with three connected servers: a *cluster* of three *members*."
      zh: "这次用三台服务器组成一个*集群*，每台叫一个*节点*。"
    id: replication
    of: stage
    draw: [links]
  - expect: voters() == 3 && count(n => role(n) == follower) == 2
  - say:
      en: "The crowned *leader* decides the order of writes. The others are *followers*."
      zh: "戴皇冠的是 *Leader*（领导者），负责给写入排序；其余是 *Follower*（跟随者）。"
    of: stage
    draw: [+roles]
  - expect: all(n => last(n) == 1 && keys(n, '') == 0)
  - say:
      en: "Each member lists writes in its *log*: a row of *entries*. Every new leader adds a blank one, like entry 1."
      zh: "每个节点把写入依次记在*日志*里，每格是一个*条目*。每任 Leader 都先追加一个空条目，如条目 1。"
    of: log
    draw: [+log]
    button: "`put pet cat`"
  - do: cat = you@n1$ put pet cat
  - until: last(n1) == 2
  - do: wait 2ms
  - expect: last(n2) == 1 && last(n3) == 1
  - say:
      en: "The leader saves your write in its log, as entry 2. (Underlined words have a definition.)"
      zh: "Leader 先把你的写入记进自己的日志，成为条目 2。（点带虚线的词可看解释。）"
    of: log
    draw: [+clients]
  - do: wait 4ms
  - expect: inFlight(MsgApp) == 2 && waits(cat)
  - say:
      en: "While you wait, the leader sends the entry to both followers."
      zh: "写入还没返回，Leader 正把这个条目发给两个 Follower。"
    of: stage
    draw: [+appends]
  - ask:
      en: "Once you get OK, your write must survive the loss of any one server and its disk. How soon can n1 say OK?"
      zh: "一旦返回 OK，即使任意一台服务器连同磁盘一起损坏，写入也不能丢。n1 最早何时能返回 OK？"
    id: enoughCopies
    of: stage
    answers:
      - text: {en: "Now, with both messages sent", zh: "现在就行，消息都已发出"}
        why:
          en: "Messages can get lost, and then the leader has the only copy."
          zh: "消息可能在路上丢失，那样就只有 Leader 这一份。"
      - text: {en: "Once one follower confirms it", zh: "一个 Follower 确认保存后"}
        isRight: true
        why:
          en: "n2 saved entry 2 and told n1. If either is destroyed, one copy is left, so you already have your OK."
          zh: "n2 保存条目 2 后告诉了 n1。有了两份，坏一份也不怕，所以 n1 返回了 OK。"
      - text: {en: "Once both followers confirm it", zh: "两个 Follower 都确认保存后"}
        why:
          en: "Two copies are enough. Waiting for all three would let one crash stop every write."
          zh: "两份就够了。如果非要等齐三份，只要一台宕机就无法写入。"
  - until: ok(cat)
  - expect: last(n2) == 2 && last(n3) == 1 && took(cat) >= 20ms
  - reveal:
    of: stage
    draw: [+replies]
  - expect: commit(n1) == 2 && last(n3) == 1
  - say:
      en: "Two of three is a *majority*, so the leader has *committed* entry 2: solid entries, left of the bar, are final."
      zh: "3 个节点中有 2 个存下，过半就是*多数派*，于是 Leader *提交*了条目 2。竖线左边的实心格不再改变。"
    of: log
    draw: [+commit, -appends, -replies]
  - until: all(n => kv(n, pet) == cat)
  - say:
      en: "Soon the followers commit too, and all three store `pet=cat`."
      zh: "随后 Follower 也跟着提交，三个节点都存下了 `pet=cat`。"
    of: stage
    draw: [+values]

  # The same put again, in a scene that begins without the log.
  - scene: {members: 3, uneven: {1-3: 0.03, 2-3: 0.015}, electionTimeouts: {1: [10, 19, 19, 19, 19, 19], 2: [13, 13], 3: [17, 17, 12, 12]}}
  - until: leader() == n1 && all(n => applied(n) >= 1) && now() >= 1.3s
  - do: again = you@n1$ put pet cat
  - until: ok(again) && all(n => kv(n, pet) == cat)
  - until: inFlight(MsgHeartbeat) == 2
  - do: wait 6ms
  - expect: inFlight(MsgHeartbeat) == 2
  - say:
      en: "The leader keeps sending small messages, *heartbeats*: “I am still here.”"
      zh: "Leader 定期发送*心跳*消息：“我还在。”"
    id: elections
    of: stage
    draw: [links, roles, heartbeats]
  - say:
      en: "The ring around each follower is its own *timer*, of random length. Every heartbeat refills it."
      zh: "圆环是每个 Follower 自己的*倒计时*，长短随机，每收到一次心跳就重新计时。"
    of: stage
    draw: [+timers]
    button: {en: "Crash n1", zh: "让 n1 宕机"}
  - do: [stop n1, wait 50ms]
  - expect: all(n => role(n) == follower) && !inFlight(MsgHeartbeat)
  - ask:
      en: "n1 has just crashed. When will a follower first try to take its place?"
      zh: "n1 刚刚宕机。最早什么时候会有 Follower 尝试接替它？"
    id: noticingTheCrash
    of: stage
    draw: [-heartbeats]
    answers:
      - text: {en: "When one of the timers expires", zh: "任意一个倒计时走完时"}
        isRight: true
        why:
          en: "n2’s timer expired first. It is now a *pre-candidate*: it asks who would vote for it as leader."
          zh: "n2 的倒计时先走完。它成为*预候选人*（PreCandidate），先问谁愿意选它当 Leader。"
      - text: {en: "When both timers have expired", zh: "两个倒计时都走完时"}
        why:
          en: "A follower sees only its own timer, so it does not wait for the other."
          zh: "Follower 只看得到自己的倒计时，不会等另一个。"
      - text: {en: "When one heartbeat is missing", zh: "一次心跳没收到时"}
        why:
          en: "One heartbeat can simply be late. A timer lasts for many of them."
          zh: "一次心跳没到，也许只是网络慢。倒计时比心跳间隔长得多。"
  - until: role(n2) == preCandidate
  - do: wait 6ms
  - expect: role(n3) == follower && inFlight(MsgPreVote) && since() > 1s
  - reveal:
    of: stage
    draw: [+votes]
  - until: role(n2) == candidate
  - do: wait 6ms
  - expect: term(n2) == 2 && term(n3) == 1 && inFlight(MsgVote)
  - say:
      en: "n3 agreed, so the real vote begins. n2, a *candidate*, needs two votes and has its own."
      zh: "n3 同意了，正式投票开始。n2 成为*候选人*（Candidate）：需要 2 票，已有自己的 1 票。"
    of: stage
    draw: [-timers]
  - expect: vote(n2) == n2 && quorum() == 2
  - say:
      en: "Each election starts a higher *term* (number and colour): n2 is in term 2. Members ignore leaders of older terms."
      zh: "每次选举，*任期*（编号和颜色）都加 1：n2 已进入任期 2。节点会忽略旧任期的 Leader。"
    of: stage
    draw: [+terms]
  - until: vote(n3) == n2
  - do: wait 8ms
  - expect: vote(n2) == n2 && inFlight(MsgVoteResp) == 1
  - say:
      en: "A member has one vote per term. n3 gives its vote to n2."
      zh: "一个任期里，每个节点只有一票。n3 投给了 n2。"
    of: stage
  - until: leader() == n2 && commit(n3) == 3
  - expect: all(n => kv(n, pet) == cat)
  - say:
      en: "n2 is the new leader. `pet=cat` has survived the crash."
      zh: "n2 当选新 Leader，`pet=cat` 没有丢。"
    of: stage
    draw: [-votes, +values]
  - ask:
      en: "n1 was the leader when it crashed, and still has its data. What happens when we restart it?"
      zh: "n1 宕机前是 Leader，数据也都还在。现在重启它，会发生什么？"
    id: oldLeaderReturns
    of: stage
    answers:
      - text: {en: "n1 takes over as leader again", zh: "n1 取代 n2，重新担任 Leader"}
        why:
          en: "It led term 1. The others are in term 2, and ignore a leader of an older term."
          zh: "n1 只是任期 1 的 Leader。其他节点已进入任期 2，不再理会旧 Leader。"
      - text: {en: "A new election begins", zh: "三个节点重新选举"}
        why:
          en: "No timer expires, because the new leader’s heartbeats keep refilling them."
          zh: "新 Leader 的心跳不断重置倒计时，所以没有节点发起选举。"
      - text: {en: "n1 becomes n2’s follower", zh: "n1 成为 n2 的 Follower"}
        isRight: true
        why:
          en: "n1 hears heartbeats of a higher term, so it joins term 2 and follows n2."
          zh: "n1 收到了更高任期的心跳，于是进入任期 2，跟随 n2。"
  - do: [start n1, wait 500ms]
  - expect: role(n1) == follower && leader() == n2 && all(n => term(n) == 2)
  - reveal:
    of: stage
    button: {en: "Cut n2’s connections", zh: "切断 n2 的连接"}
  - do: [isolate n2, wait 50ms]
  - expect: leader() == n2 && parted()
  - say:
      en: "Cut connections make a *partition*: n2, shaded, still runs but reaches no other member."
      zh: "连接一断，就形成*网络分区*：阴影里的 n2 还在运行，却与其他节点失联。"
    id: partitions
    of: stage
    button: {en: "`put pet dog` on n2", zh: "向 n2 发送 `put pet dog`"}
  - do: [dog = you@n2$ put pet dog, wait 50ms]
  - expect: waits(dog) && last(n2) == 4 && commit(n2) == 3 && last(n1) == 3 && last(n3) == 3
  - say:
      en: "n2 logs `pet=dog`, but the partition (red line) blocks it: no majority, no commit. Each entry shows its term."
      zh: "n2 记下了 `pet=dog`，但隔着分区（红线）凑不齐多数派，不能提交。格子里的数字是任期。"
    of: log
    draw: [+log, +commit, +clients]
  - until: failed(dog)
  - expect: error(dog) == "context deadline exceeded" && leader() == n3 && leaders() == 1
  - say:
      en: "Without a majority, n2 stops leading. The others elect n3. Your put times out."
      zh: "n2 与多数派失联，主动退位。另一侧选出了 n3。你的写入超时了。"
    of: stage
    button: {en: "`put pet fish` on n3", zh: "向 n3 发送 `put pet fish`"}
  - do: fish = you@n3$ put pet fish
  - until: ok(fish) && kv(n1, pet) == fish
  - expect: last(n2) == 4 && commit(n2) == 3
  - ask:
      en: "One side logged `pet=dog`, then the other `pet=fish`. Which value do the members store once we reconnect them?"
      zh: "一侧先记下了 `pet=dog`，另一侧后记下了 `pet=fish`。恢复连接后，各节点存的值是什么？"
    id: afterPartition
    of: log
    draw: [-clients, -values]
    answers:
      - text: {en: "`dog` on all three members", zh: "三个节点的值都是 `dog`"}
        why: {en: "`dog` came first, but never reached a majority.", zh: "`dog` 写得早，但没能复制到多数派。"}
      - text: {en: "`fish` on all three members", zh: "三个节点的值都是 `fish`"}
        isRight: true
        why: {en: "`fish` was committed, so it stays. On n2, the leader’s blank entry 4, of term 3, has replaced `dog`.", zh: "`fish` 已提交，所以保留。n2 上的 `dog` 被任期 3 的空条目 4 覆盖了。"}
      - text: {en: "`dog` on n2, `fish` on the others", zh: "n2 是 `dog`，其余是 `fish`"}
        why: {en: "A follower’s log is made to match the leader’s.", zh: "Follower 的日志最终要与 Leader 一致。"}
  - do: heal
  - until: all(n => kv(n, pet) == fish)
  - expect: terms(n2) == terms(n3) && leader() == n3
  - reveal:
    of: log
    draw: [+values]
  - say:
      en: "All three agree again, on `pet=fish`. These rules for logs and elections are called *Raft*."
      zh: "三个节点又一致了，都是 `pet=fish`。这套同步日志、选举 Leader 的规则就叫 *Raft*。"
    of: stage
  - expect: create(n3, pet) == 2 && mod(n3, pet) == 3 && compacted(n3) == 0
  - say:
      en: "Committed puts go into each member’s *store*. Each box is a value of `pet`, numbered by its *revision*."
      zh: "已提交的写入会进入每个节点的*存储*。每个色块是 `pet` 的一个值，上方的编号叫 *revision*。"
    id: store
    show: {view: store, command: fish}
    draw: [links, roles, terms]
  - expect: rev(n3) == 3
  - say:
      en: "An empty store starts at 1, and counts only changes: `cat` is revision 2, and `fish` is revision 3."
      zh: "空存储从 1 开始计数，数据有修改才加 1：`cat` 是 revision 2，`fish` 是 revision 3。"
    show: {view: store, command: fish}
    button: {en: "Connect an app", zh: "接入一个应用程序"}
  - do: [watcher = app@n1$ watch pet, wait 50ms]
  - expect: waits(watcher)
  - say:
      en: "The app starts a *watch*: “From the next revision on, send me an *event* whenever this key changes.”"
      zh: "应用程序发起了 *watch*（监听）：“从下一个 revision 起，这个 key 一变就给我发*事件*。”"
    of: stage
    draw: [+values, +clients]
    button: "`put pet bird`"
  - do: [bird = you@n3$ put pet bird, wait 200ms]
  - expect: ok(bird) && prints(watcher) == "PUT pet bird"
  - say:
      en: "You put `bird`, and the app gets the event “PUT bird” without asking again."
      zh: "你写入 `bird`，应用程序无需轮询就收到了事件“PUT bird”。"
    of: stage
