title: {en: "A full power outage", zh: "整个集群断电"}
chapter: 4
minutes: 4
clients: {alice: Alice, bob: Bob}
summary:
  en: "A write that got OK is on a majority of disks, and survives a full outage. Any other write may or may not survive."
  zh: "收到 OK 的写入已在多数派上落盘，整个集群断电也不会丢。没收到 OK 的写入则可能保留，也可能丢失。"
scenario: {electionTimeouts: {1: [10], 2: [14], 3: [18]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - do: [cat = alice@n1$ put pet cat, wait 300ms]
  - expect: ok(cat) && all(n => commit(n) == 2)
  - say:
      en: "Of two clients, Alice writes first: `pet=cat` is committed, and she gets OK. Next, the power will fail."
      zh: "两个客户端中，Alice 先写入：`pet=cat` 已提交，她收到了 OK。接下来，节点陆续断电。"
    of: log
    draw: [links, roles, terms, clients, log, internalEntries, commit]
    button: {en: "Crash n2 and n3", zh: "让 n2 和 n3 宕机"}
  - do: ["stop n2,n3", wait 20ms]
  - expect: leader() == n1 && count(n => true) == 1
  - say:
      en: "n2 and n3 are down. The leader has not noticed, and Bob is about to write."
      zh: "n2 和 n3 宕机了。Leader 还没察觉，Bob 正准备写入。"
    of: stage
    button: {en: "Bob: `put pet dog`", zh: "Bob：`put pet dog`"}
  - do: [dog = bob@n1$ put pet dog, wait 50ms]
  - expect: waits(dog) && last(n1) == 3 && commit(n1) == 2
  - say:
      en: "Bob’s `pet=dog` is saved only in n1’s log. It is not committed, so he waits."
      zh: "Bob 的 `pet=dog` 只存进了 n1 的日志，没有提交，他只能等待。"
    of: stage
    button: {en: "Crash n1 too", zh: "让 n1 也宕机"}
  - do: [stop n1, wait 20ms]
  - expect: failed(dog)
  - ask:
      en: "n1 was the leader of term 1 when it lost power. All three members will now restart. In which state does n1 start?"
      zh: "断电时，n1 是任期 1 的 Leader。现在重启全部 3 个节点，n1 刚启动时是什么状态？"
    id: roleAfterRestart
    of: stage
    answers:
      - text: {en: "As the leader of term 1", zh: "任期 1 的 Leader"}
        why:
          en: "The role is not saved. For all n1 knows, the others have elected a new leader meanwhile."
          zh: "角色不落盘。n1 无从知道宕机期间是否已经选出了新 Leader。"
      - text: {en: "As a follower in term 1", zh: "任期 1 的 Follower"}
        isRight: true
        why:
          en: "n1 reads its term and vote from disk. The role is not saved, so every member starts as a follower."
          zh: "n1 从磁盘恢复任期和投票。角色不落盘，所以每个节点都以 Follower 身份启动。"
      - text: {en: "As a candidate in term 2", zh: "任期 2 的 Candidate"}
        why:
          en: "That would disturb a leader, if there were one. n1 first waits for its election timer."
          zh: "如果集群里已有 Leader，这样会打扰它。n1 要先等选举计时器超时。"
  - do: ["start n1,n2,n3", wait 50ms]
  - expect: all(n => role(n) == follower && term(n) == 1) && last(n1) == 3
  - reveal:
    of: stage
    draw: [-clients]
  - ask:
      en: "`pet=cat` got OK, and `pet=dog` an error. Once the cluster works again, what can the key’s value be?"
      zh: "写入 `pet=cat` 返回了 OK，写入 `pet=dog` 却报了错。等集群恢复服务后，这个 key 的值会是什么？"
    id: afterOutage
    of: log
    answers:
      - text: {en: "`cat` or `dog`: the election decides", zh: "`cat` 或 `dog`：由选举结果决定"}
        isRight: true
        why:
          en: "Here n1 was elected, and committed `pet=dog` together with its no-op."
          zh: "这次 n1 当选，`pet=dog` 随它的空条目一并提交了。"
      - text: {en: "Not set: the data in memory was lost", zh: "不存在：内存里的数据都丢了"}
        why:
          en: "A member saves its log before it responds, and can rebuild its data from that log."
          zh: "节点先把日志落盘再响应，重启后可以靠日志恢复数据。"
      - text: {en: "Only `cat`: the other write failed", zh: "只会是 `cat`：另一次写入失败了"}
        why:
          en: "Bob’s error did not remove `dog` from n1’s disk."
          zh: "Bob 虽然收到报错，`dog` 却还在 n1 的磁盘上。"
  - until: leader() == n1
  - do: wait 6ms
  - expect: terms(n1) == 1112 && last(n2) == 2
  - say:
      en: "n1 happens to win the election. It keeps `pet=dog`, and appends a no-op as entry 4."
      zh: "这次碰巧是 n1 当选。它保留 `pet=dog`，再追加一个空条目，即条目 4。"
    of: log
  - until: all(n => kv(n, pet) == dog)
  - expect: leader() == n1 && all(n => commit(n) == 4 && kv(n, pet) == dog)
  - reveal:
    of: log
    draw: [+values]

  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - do:
      - alice@n1$ put pet cat
      - wait 300ms
      - stop n2,n3
      - bob@n1$ put pet dog
      - wait 50ms
      - stop n1
      - wait 20ms
  - expect: last(n1) == 3 && last(n2) == 2
  - say:
      en: "We *rewind* to the outage. All three members are down, and `pet=dog` is on n1 alone."
      zh: "现在*倒回*断电的那一刻：3 个节点都已宕机，`pet=dog` 只在 n1 上。"
    of: log
    draw: [-values, +clients]
  - ask:
      en: "This time only n2 and n3 will restart. The member with the longest log stays down. What do the two do?"
      zh: "这次只重启 n2 和 n3，日志最长的节点仍然宕机。这两个节点会怎么做？"
    id: restartWithoutLongestLog
    of: log
    answers:
      - text: {en: "Elect nobody until n1 is back", zh: "等 n1 恢复后才选出 Leader"}
        why:
          en: "A candidate’s log is compared only with its voters’ logs, and two voters are a majority."
          zh: "Candidate 只需和投票者比较日志，而 2 票已是多数派。"
      - text: {en: "Elect a leader, and reserve index 3 for `dog`", zh: "选出 Leader，把 index 3 留给 `dog`"}
        why:
          en: "Neither has heard of `dog`, and a log has no gaps."
          zh: "它们都不知道有 `dog` 这次写入，日志里也不允许有空洞。"
      - text: {en: "Elect a leader, and commit a new entry 3", zh: "选出 Leader，提交新的条目 3"}
        isRight: true
        why:
          en: "n2 and n3 are a majority, and know nothing of `dog`. The new leader commits its own no-op as entry 3."
          zh: "n2 和 n3 已构成多数派，且都不知道有 `dog`。新 Leader 提交的条目 3 是自己的空条目。"
  - do: start n2,n3
  - until: leader() == n2 && commit(n3) == 3
  - expect: commit(n2) == 3 && terms(n2) == 112 && terms(n1) == 111
  - reveal:
    of: log
    button: {en: "Restart n1", zh: "重启 n1"}
  - do: [start n1, wait 500ms]
  - expect: all(n => terms(n) == 112 && kv(n, pet) == cat)
  - say:
      en: "On n1, the no-op has overwritten entry 3. But `pet=cat` was committed, so it survives under any leader."
      zh: "n1 的条目 3 被空条目覆盖了。而 `pet=cat` 已经提交，无论谁当选都会留在日志里。"
    of: log
    draw: [+values]
challenge:
  text:
    en: "x=1 was acknowledged while n3 was down. Try to lose it, using only crashes and restarts."
    zh: "n3 宕机期间，x=1 已返回 OK。只用宕机和重启，试试能否让它丢失。"
  why:
    en: "x=1 was on two of three disks before its OK. Every majority includes one of them, and that member votes only for a log that has x=1."
    zh: "返回 OK 之前，x=1 已在 2 个节点上落盘。任何多数派都包含其中至少一个，而它只会投票给含有 x=1 的日志。"
  draw: [links, roles, terms, values, log, commit, internalEntries, votes]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
    - do:
        - stop n3
        - w = n1$ put x 1
        - wait 500ms
    - expect: ok(w)
  goal: applied(leader()) == last(leader()) && kv(leader(), x) != 1
  impossibleAfter: did(start) >= 2 && term(leader()) > 1 && applied(leader()) == last(leader()) && kv(leader(), x) == 1
  allowed: [stop, start]
  limit: 2m
  hints:
    - en: "Only n3 lacks x=1. Can you get it elected?"
      zh: "只有 n3 没有 x=1。能让它当选吗？"
    - en: "Crash n1 and n2, then restart n3 and one of them."
      zh: "让 n1 和 n2 都宕机，再重启 n3 和其中一个。"
  solution:
    - do: stop n1,n2
    - do: start n3
    - do: [wait 3s, start n2]
    - until: leader() == n2 && applied(n2) == last(n2)
  temptation:
    - do: [start n3, wait 1s]
  missed:
    - when: role(n3) != stopped && kv(n3, x) == 1
      text:
        en: "n3 has copied x=1 from the leader, so now every disk has it. Does it survive if all three crash and restart?"
        zh: "n3 已从 Leader 同步到 x=1，现在每个节点都有它了。3 个节点全部宕机再重启，它还在吗？"
