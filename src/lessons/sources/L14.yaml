title: {en: "Linearizable and serializable reads", zh: "线性一致读与串行化读"}
chapter: 4
minutes: 6
clients: {alice: Alice, bob: Bob, carol: Carol}
summary:
  en: "A default get is linearizable: it needs a quorum, and is never stale. A serializable get is weaker: it reads one member, which may be behind."
  zh: "默认的 get 是线性一致读：需要多数派确认，不会读到旧值。串行化读的保证更弱：只读一个节点，数据可能落后。"
scenario: {electionTimeouts: {1: [10], 2: [14, 10], 3: [18, 16]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - do: [alice@n1$ put x old, wait 300ms, isolate n3, wait 20ms]
  - expect: all(n => kv(n, x) == old)
  - say:
      en: "n3 has just been isolated. Like the other members, it stores `x=old`."
      zh: "n3 刚刚被隔离。它和其他节点一样存着 `x=old`。"
    of: stage
    draw: [links, roles, values, log, commit, internalEntries]
    button: {en: "Alice: `put x new`", zh: "Alice：`put x new`"}
  - do: write = alice@n1$ put x new
  - until: ok(write)
  - expect: commit(n1) == 3 && last(n2) == 3
  - say:
      en: "`x=new` is in two of three logs, a majority. The leader commits it, and Alice gets OK."
      zh: "`x=new` 已写入 2 个节点的日志，达到多数派。Leader 随即提交，Alice 收到 OK。"
    of: stage
    draw: [+clients]
  - do: wait 4ms
  - expect: kv(n1, x) == new && kv(n2, x) == old && inFlight(MsgApp)
  - say:
      en: "n2 has entry 3, but its store keeps `old` until this message tells it of the commit."
      zh: "n2 已存下条目 3，但收到这条提交通知之前，存储里的值仍是 `old`。"
    of: stage
    draw: [-clients, +appends, +messageLabels]
  - do: wait 70ms
  - expect: kv(n2, x) == new && kv(n3, x) == old
  - say:
      en: "A moment later, two stores have `new`. n3 hears nothing, and keeps `x=old`."
      zh: "片刻之后，两个节点存储的值都是 `new` 了。n3 收不到消息，还是 `x=old`。"
    of: stage
    draw: [-appends]
    button: {en: "Bob and Carol: read from n3", zh: "Bob 和 Carol：从 n3 读取"}
  - do: [plain = bob@n3$ get x, local = carol@n3$ get x --consistency=s, wait 0.05ms]
  - expect: waits(plain) && waits(local)
  - ask:
      en: "Bob and Carol read from n3. His default get involves the leader; her *serializable* get does not. What do they get?"
      zh: "Bob 和 Carol 都从 n3 读取。Bob 用默认的 get，需要 Leader 参与；Carol 用*串行化读*，不需要。两人各读到什么？"
    id: twoReads
    of: n3
    draw: [+clients]
    answers:
      - text: {en: "Bob gets `new`; Carol gets `old`", zh: "Bob 读到 `new`，Carol 读到 `old`"}
        why:
          en: "No message reaches n3, so it cannot know about `new`."
          zh: "n3 收不到其他节点的消息，不可能读到 `new`。"
      - text: {en: "Bob waits; Carol gets `old`", zh: "Bob 一直等待，Carol 读到 `old`"}
        isRight: true
        why:
          en: "n3 answers Carol by itself. It cannot answer Bob while it is isolated."
          zh: "n3 自己就能响应 Carol；但只要还被隔离，它就无法响应 Bob。"
      - text: {en: "Bob gets `old`; Carol gets `old`", zh: "Bob 读到 `old`，Carol 读到 `old`"}
        why:
          en: "A default get never misses a write that has already got OK."
          zh: "默认的 get 不会漏掉已经返回 OK 的写入。"
  - do: wait 100ms
  - expect: prints(local) == 'x old' && waits(plain)
  - reveal:
    of: stage
  - say:
      en: "Carol chose a serializable read with `--consistency=s`. n3 asks no other member: that is fast, but the value can be stale."
      zh: "Carol 用 `--consistency=s` 指定了串行化读。n3 不询问其他节点：速度快，但可能读到旧值。"
    of: stage
  - say:
      en: "Bob’s read is *linearizable*: it must see every write that finished before it began. So he waits."
      zh: "Bob 用的是*线性一致读*，必须看到此前完成的所有写入，所以他还在等。"
    of: stage
    button: {en: "Reconnect n3", zh: "恢复 n3 的网络"}
  - do: rejoin n3
  - until: kv(n3, x) == new
  - expect: waits(plain)
  - ask:
      en: "n3 is reconnected and now stores `new`, yet Bob still waits. What will n3 find out before it answers him?"
      zh: "n3 已恢复连接，值也变成了 `new`，Bob 却还在等。返回结果之前，n3 还要弄清什么？"
    id: beforeLinearizableRead
    of: stage
    answers:
      - text: {en: "Which value a majority of members stores", zh: "多数派存的是什么值"}
        why:
          en: "Stores can lag behind logs. When Alice got OK, two of three still had `old`."
          zh: "存储可能落后于日志：Alice 收到 OK 时，还有 2 个节点存着 `old`。"
      - text: {en: "Which entry the leader committed last", zh: "Leader 目前提交到了哪个条目"}
        isRight: true
        why:
          en: "n3 cannot tell whether it missed more writes. It asks the leader for its commit index: a *ReadIndex* request."
          zh: "n3 不知道自己是否还漏了别的写入，所以向 Leader 询问 commit index，这个请求叫 *ReadIndex*。"
      - text: {en: "Which entry the leader adds for the get", zh: "Leader 把这个 get 写成了哪个条目"}
        why:
          en: "Reads do not go through the log, so the leader adds no entry for a get."
          zh: "读请求不经过日志，Leader 不会为 get 追加条目。"
  - until: inFlight(MsgReadIndex)
  - do: wait 5ms
  - expect: waits(plain) && kv(n3, x) == new && inFlight(MsgReadIndex)
  - reveal:
    of: stage
    draw: [+heartbeats]
  - until: inFlight(MsgReadIndexResp)
  - do: wait 5ms
  - expect: commit(n1) == 3 && applied(n3) == 3 && inFlight(MsgReadIndexResp)
  - say:
      en: "The leader replies that it has committed up to entry 3. n3 has applied that entry, so it may answer Bob."
      zh: "Leader 的响应是已提交到条目 3。n3 已应用这个条目，可以响应 Bob 了。"
    of: stage
    draw: [+replies]
  - until: ok(plain)
  - expect: prints(plain) == 'x new' && all(n => last(n) == 3)
  - say:
      en: "Bob gets `new`. A linearizable read may wait or fail, but is never stale."
      zh: "Bob 读到了 `new`。线性一致读可能等待，也可能失败，但不会读到旧值。"
    of: stage
    draw: [-heartbeats, -replies]

  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: [alice@n1$ put x old, wait 1050ms]
  - expect: all(n => kv(n, x) == old)
  - say:
      en: "Start again with `x=old`. Can n1, the leader of term 1, answer a get without asking anyone?"
      zh: "从 `x=old` 重新开始。n1 是任期 1 的 Leader，它总可以不问别人，直接读本地数据吧？"
    of: n1
    draw: [+terms, -clients, -log]
    button: {en: "Isolate n1", zh: "隔离 n1"}
  - do: isolate n1
  - until: leaders() == 2
  - expect: leader() == n2
  - say:
      en: "The others elect n2 in term 2. n1 has not noticed, and still considers itself the leader."
      zh: "另外两个节点选出了任期 2 的 Leader n2。n1 毫不知情，仍以为自己是 Leader。"
    of: stage
    button: {en: "Alice: `put x new` on n2", zh: "Alice：向 n2 发送 `put x new`"}
  - do: write = alice@n2$ put x new
  - until: ok(write) && kv(n3, x) == new
  - expect: role(n1) == leader && term(n1) == 1
  - ask:
      en: "Alice got OK for `new`. Carol will now send n1 a serializable get, which it handles alone. What does she get?"
      zh: "Alice 写入 `new`，收到了 OK。Carol 接着向 n1 发起串行化读，n1 不会询问其他节点。她会读到什么？"
    id: localRead
    of: n1
    draw: [+clients, -values]
    answers:
      - text: {en: "`old`: n1 still serves what it last stored", zh: "`old`：n1 照常返回自己之前存下的值"}
        isRight: true
        why:
          en: "Carol reads `x=old`, although the newer write has finished. Even a leader’s own data can be stale."
          zh: "新值已经写入成功，Carol 却读到 `x=old`。即使是 Leader，本地数据也可能过时。"
      - text: {en: "An error: n1 is no longer the leader", zh: "报错：n1 已经不是 Leader 了"}
        why:
          en: "n1 has not seen the new term yet, and a serializable get needs no leader."
          zh: "n1 还不知道有了新任期，何况串行化读也不需要 Leader。"
      - text: {en: "`new`: a leader is always up to date", zh: "`new`：Leader 的数据总是最新的"}
        why:
          en: "n1 receives no messages from the other side."
          zh: "n1 收不到另一侧的任何消息。"
  - do: local = carol@n1$ get x --consistency=s
  - until: ok(local)
  # Lets n2's heartbeats pass, so that only those for Bob's read are drawn.
  - do: wait 25ms
  - expect: prints(local) == 'x old' && role(n1) == leader
  - reveal:
    of: stage
    draw: [+values]
    button: {en: "Bob: `get x` on n1", zh: "Bob：向 n1 发送 `get x`"}
  - do: [plain = bob@n1$ get x, wait 4ms]
  - expect: waits(plain) && role(n1) == leader
  - say:
      en: "So for Bob’s default get, n1 first sends heartbeats: does a majority still follow it?"
      zh: "所以处理 Bob 的默认 get 时，n1 要先发一轮心跳，确认多数派仍然认可自己。"
    of: stage
    draw: [+heartbeats]
  - do: wait 30ms
  - expect: waits(plain) && role(n1) == leader
  - say:
      en: "No reply comes, so n1 does not answer. Bob keeps waiting instead of getting `old`."
      zh: "n1 得不到确认，就不返回结果。Bob 继续等待，不会读到 `old`。"
    of: stage
    draw: [-heartbeats]
    button: {en: "Reconnect n1", zh: "恢复 n1 的网络"}
  - do: heal all
  - until: ok(plain)
  - expect: prints(plain) == 'x new' && leader() == n2
  - say:
      en: "n1 follows the new leader and catches up. Only now does Bob get his answer: `new`."
      zh: "n1 成为 Follower 并追上进度，Bob 这才得到结果：`new`。"
    of: stage
challenge:
  text:
    en: "Make three `get x --consistency=s`{prompt} return three different values at the same instant. Pause, and enter each in its own console."
    zh: "让三个 `get x --consistency=s`{prompt} 在同一时刻返回三个不同的值。暂停后，在三个终端里各输入一条。"
  why:
    en: "Each member read its local store: n3 was isolated, and n2 learns of a commit slightly later than n1."
    zh: "每个节点读的都是本地存储：n3 被隔离，n2 得知提交又比 n1 稍晚。"
  draw: [links, roles, values, clients, log, commit, appends, timeline]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: answers() == 3
  allowed: [write, pause, cut, heal, slow, messages]
  limit: 5m
  hints:
    - en: "An isolated member keeps answering with its old value."
      zh: "被隔离的节点会一直返回旧值。"
    - en: "A follower learns of a commit later than the leader. Pause right after an OK, and enter each read in a console of its own."
      zh: "Follower 得知提交比 Leader 晚。收到 OK 后立即暂停，再在三个终端里各输入一条读命令。"
  solution:
    - do:
        - w0 = n1$ put x 1
        - wait 300ms
        - isolate n3
        - w1 = n1$ put x 2
        - wait 300ms
        - w2 = n1$ put x 3
    - until: ok(w2)
    - do:
        - n1$ get x --consistency=s
        - n2$ get x --consistency=s
        - n3$ get x --consistency=s
        - wait 50ms
  temptation:
    - do:
        - w0 = n1$ put x 1
        - wait 300ms
        - isolate n3
        - w1 = n1$ put x 2
        - wait 300ms
    - do:
        - n1$ get x --consistency=s
        - n2$ get x --consistency=s
        - n3$ get x --consistency=s
        - wait 50ms
  missed:
    - when: answers() == 2
      text:
        en: "Two different values so far. Which member has not learned of the latest commit yet, and which cannot learn of it at all?"
        zh: "目前有两个不同的值。哪个节点还没得知最新的提交？哪个节点根本收不到消息？"
