title: {en: "A write with no response", zh: "没收到响应的写入"}
chapter: 3
minutes: 5
clients: {alice: Alice, bob: Bob}
summary:
  en: "After a lost connection or a timeout, a write may still take effect, even after a read has missed it. So make the retry idempotent: harmless if it runs twice."
  zh: "连接中断或超时后，写入仍可能生效；即使暂时没读到，它也可能稍后才提交。所以重试必须幂等，即执行两次也不出错。"
scenario: {electionTimeouts: {1: [10, 19], 2: [15], 3: [12]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - do: ["cut 1>2,3", wait 1ms]
  - say:
      en: "Alice is about to write through n1, whose outgoing links are cut. Red lines mark the cut."
      zh: "Alice 准备向 n1 写入，而 n1 发出的消息都送不出去。红线表示链路断开。"
    of: stage
    draw: [links, roles, terms, clients, log, internalEntries, commit]
    button: {en: "Alice: `put pet cat`", zh: "Alice：`put pet cat`"}
  - do: [first = alice@n1$ put pet cat, wait 60ms]
  - expect: waits(first) && last(n1) == 2 && last(n2) == 1 && last(n3) == 1
  - say:
      en: "`pet=cat` is in n1’s log alone. It is not committed, so Alice waits."
      zh: "`pet=cat` 只在 n1 的日志里，没有提交，Alice 只能等待。"
    of: log
    button: {en: "Crash n1, heal the links", zh: "让 n1 宕机，修复链路"}
  - do: [stop n1, heal all, wait 20ms]
  - expect: failed(first)
  - say:
      en: "n1 has crashed, so Alice gets an error: “disconnected”. It does not say what became of her write."
      zh: "n1 宕机了，Alice 收到连接断开的报错，但报错没说这条写入是否生效。"
    of: stage
  - until: leader() == n3 && commit(n2) == 2
  - expect: terms(n1) == 11 && terms(n3) == 12
  - say:
      en: "The new leader, n3, never received her write. Its own entry 2 is an empty one, a *no-op*."
      zh: "新 Leader n3 从未收到这条写入，它的条目 2 是*空条目*（no-op）。"
    of: log
    button: {en: "Restart n1", zh: "重启 n1"}
  - do: [start n1, wait 500ms]
  - expect: all(n => terms(n) == 12 && kv(n, pet) == '')
  - say:
      en: "The no-op has overwritten entry 2 on n1. Losing Alice’s write is allowed: it was never committed."
      zh: "n1 的条目 2 被空条目覆盖，Alice 的写入丢了。这条写入从未提交，所以不违反保证。"
    of: log

  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - do: [cut 1>3 2>1, wait 1ms]
  - say:
      en: "In this new cluster, n1’s messages cross the red line only to n2, and n2’s replies are lost."
      zh: "换一个新集群。这次 n1 的消息能越过红线，但只能送到 n2，而 n2 的响应会丢失。"
    of: stage
  - ask:
      en: "Alice will send `put pet cat` to n1, and n2 will save it too. While n1 leads, who will commit it?"
      zh: "Alice 将向 n1 发送 `put pet cat`，n2 也会存下这条写入。n1 在任期间，谁会提交？"
    id: lostReply
    of: stage
    answers:
      - text: {en: "Both n1 and n2", zh: "n1 和 n2 都提交"}
        why:
          en: "Two of three have it, but n1 does not know that. A leader learns of copies only from replies."
          zh: "3 个节点中确实有 2 个存了它，但 n1 并不知道。Leader 只能靠响应来统计副本。"
      - text: {en: "n2, but not n1", zh: "只有 n2 提交"}
        why:
          en: "A follower never counts copies. It commits only what the leader says is committed."
          zh: "Follower 不统计副本数，要等 Leader 通知才提交。"
      - text: {en: "Neither n1 nor n2", zh: "两者都不提交"}
        isRight: true
        why:
          en: "A majority has `pet=cat`, but the reply, “saved”, is lost. So the leader cannot commit, and Alice waits."
          zh: "多数派都存了 `pet=cat`，但确认在途中丢失。Leader 无法提交，Alice 只能等待。"
  - do: second = alice@n1$ put pet cat
  - until: last(n2) == 2
  - do: wait 5ms
  - expect: waits(second) && all(n => commit(n) == 1) && last(n3) == 1
  - reveal:
    of: stage
    draw: [+replies]
    button: {en: "Crash n1, heal the links", zh: "让 n1 宕机，修复链路"}
  - do: wait 50ms
  - expect: waits(second) && all(n => commit(n) == 1)
  - do: [stop n1, heal all, wait 850ms]
  - expect: failed(second) && role(n3) == follower && last(n2) == 2 && last(n3) == 1
  - ask:
      en: "n1 has crashed, and Alice got the same error. n2 has `pet=cat`, but n3 will time out first. What will become of the write?"
      zh: "n1 宕机了，Alice 收到同样的报错。n2 存有 `pet=cat`，但 n3 的选举计时器会先到期。这条写入最终会怎样？"
    id: sameError
    of: log
    draw: [-replies, +timers]
    answers:
      - text: {en: "The next leader commits it", zh: "由下一任 Leader 提交"}
        isRight: true
        why:
          en: "n2 is elected instead, and commits `pet=cat` together with its no-op. The write took effect despite the error."
          zh: "当选的是 n2，它提交空条目时一并提交了 `pet=cat`。虽然报了错，写入却生效了。"
      - text: {en: "n2 deletes it after the error", zh: "报错之后被 n2 删除"}
        why:
          en: "n2 does not know about Alice’s error."
          zh: "n2 并不知道 Alice 收到了报错。"
      - text: {en: "The next leader overwrites it", zh: "被下一任 Leader 覆盖掉"}
        why:
          en: "This time n3 could not win: n2’s log was more up-to-date."
          zh: "这次 n3 无法当选：n2 的日志比它新。"
  - until: inFlight(MsgPreVoteResp)
  - do: wait 5ms
  - expect: role(n3) == preCandidate && role(n2) == follower
  - say:
      en: "n3 asks both others for a pre-vote. One is down, and n2 rejects it: n3’s log lacks entry 2."
      zh: "n3 向另外两个节点发出 PreVote，可是一个已经宕机，n2 又因 n3 缺少条目 2 而拒绝。"
    of: stage
    draw: [-timers, -clients, +votes]
  - until: all(n => applied(n) == 3)
  - expect: leader() == n2 && all(n => terms(n) == 112 && kv(n, pet) == cat)
  - reveal:
    of: log
    draw: [-votes, +values, +clients]
    button: {en: "Bob: `put pet dog`", zh: "Bob：`put pet dog`"}
  - do: [dog = bob@n2$ put pet dog, wait 60ms]
  - expect: ok(dog) && all(n => kv(n, pet) == dog)
  - say:
      en: "Bob then writes `pet=dog`, and gets OK. Alice has still seen nothing but her error."
      zh: "随后 Bob 写入 `pet=dog`，收到 OK。而 Alice 看到的仍然只有那条报错。"
    of: stage
  - ask:
      en: "To avoid writing twice, Alice will read `pet` on n2, and retry only if it is not `cat`. Where will her write be in the log?"
      zh: "为了避免重复写入，Alice 将先从 n2 读 `pet`，不是 `cat` 才重试。最终的日志里，哪些条目是她的写入？"
    id: readBeforeRetry
    draw: [-internalEntries]
    of: log
    answers:
      - text: {en: "In entry 2 alone", zh: "只有条目 2"}
        why:
          en: "Bob’s value hides her write from the read. So she retries, and etcd treats the retry like any new put."
          zh: "她的值已被 Bob 覆盖，读不到了，于是她会重试。在 etcd 看来，重试就是一次新的 put。"
      - text: {en: "In entries 2 and 5", zh: "条目 2 和 5"}
        isRight: true
        why:
          en: "Alice read `dog` and retried, which added entry 5. Despite her check, her write ran twice, and undid Bob’s."
          zh: "Alice 读到 `dog`，于是重试，产生了条目 5。虽然事先检查过，写入还是执行了两次，并覆盖了 Bob 的值。"
      - text: {en: "In entry 5 alone", zh: "只有条目 5"}
        why:
          en: "Entry 2 is committed. Later puts change the key’s value, but do not replace that entry."
          zh: "条目 2 已经提交。之后的 put 只会改变 key 的值，不会替换这个条目。"
  - do: check = alice@n2$ get pet
  - until: ok(check)
  - expect: prints(check) == "pet dog"
  - do: [retry = alice@n2$ put pet cat, wait 60ms]
  - expect: ok(retry) && all(n => commit(n) == 5 && ver(n, pet) == 3 && kv(n, pet) == cat)
  - reveal:
    of: log
  - say:
      en: "Entries 2 and 5 are the same write. A safe retry puts only if the key is unchanged, which takes a *transaction*."
      zh: "条目 2 和 5 是同一条写入。要安全地重试，得用*事务*：只在 key 没被改过时才写入。"
    of: log
challenge:
  text:
    en: "Make a put of `x` survive two leader changes before it is committed. Right-click or long-press a link to cut one direction."
    zh: "让一条 `x` 的写入经历两次 Leader 切换后才提交。右键或长按链路，可以只切断一个方向。"
  why:
    en: "Each new leader had the entry in its log, and the last one committed it."
    zh: "每一任新 Leader 的日志里都有这条写入，最终由最后一任提交。"
  draw: [links, roles, terms, clients, log, commit, internalEntries, appends, replies, votes, timeline]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: outlived(x) >= 2
  allowed: [write, stop, start, pause, timeout, cut, heal, slow, messages]
  # It would write another key than x.
  hiddenActions: [put]
  limit: 5m
  hints:
    - en: "Cut links first, so that the entry reaches one follower but its acknowledgement is dropped."
      zh: "先切断链路，让条目能到达一个 Follower，确认却传不回来。"
    - en: "A new leader commits an inherited entry together with its no-op. Pause as soon as it is elected, and isolate it."
      zh: "新 Leader 会随空条目一并提交它继承的条目。新 Leader 一当选，就暂停播放并将其隔离。"
  solution:
    - do:
        - cut 1>3 2>1
        - w = n1$ put x 1
        - wait 60ms
        - stop n1
        - heal all
    - until: role(n2) == leader
    - do:
        - isolate n2
        - stop n2
        - start n1
    - until: leader() == n1 && kv(n1, x) == 1
  temptation:
    - do:
        - w = n1$ put x 1
        - wait 1s
        - stop n1
        - wait 3s
        - start n1
        - wait 1s
        - stop n2
        - wait 3s
        - start n2
        - wait 3s
  missed:
    - when: answered() > 0
      text:
        en: "That write got a response: its leader committed it. Cut links before you write."
        zh: "这次写入已被 Leader 提交并返回了响应。请先切断链路再写入。"
