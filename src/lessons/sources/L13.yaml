title: {en: "A full power outage", zh: "整个集群断电"}
chapter: 4
minutes: 5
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
      zh: "两个客户端中，Alice 先写入 `pet=cat`，提交后收到了 OK。接下来，节点陆续断电。"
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
      en: "All three members will now restart. What will n1 do with its uncommitted entry 3 as it starts, before any election?"
      zh: "接下来重启全部 3 个节点。n1 刚启动、还没选举时，会怎样处理未提交的条目 3？"
    id: uncommittedAtRestart
    of: log
    answers:
      - text: {en: "Keep it, and apply it to its store", zh: "留在日志里，并应用到存储"}
        why:
          en: "Being on disk is not enough. After a restart too, a member applies only committed entries."
          zh: "光落盘还不够。重启之后，节点同样只应用已提交的条目。"
      - text: {en: "Keep it, but not apply it", zh: "留在日志里，但不应用"}
        isRight: true
        why:
          en: "n1 reads its log back from disk. Entry 3 is still beyond its commit bar, so it is not applied."
          zh: "n1 从磁盘读回日志。条目 3 仍在 commit index（竖线）之后，所以不会应用。"
      - text: {en: "Roll it back, out of its log", zh: "回滚，从日志里删除"}
        why:
          en: "For all n1 knows, the others got the entry and have committed it, so n1 cannot just drop it."
          zh: "n1 无从知道其他节点是否已收到并提交了这个条目，所以不能擅自删除。"
  - do: ["start n1,n2,n3", wait 50ms]
  - expect: all(n => role(n) == follower && term(n) == 1) && last(n1) == 3 && applied(n1) == 2 && kv(n1, pet) == cat
  - reveal:
    of: log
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

  - scene: {electionTimeouts: {1: [16], 2: [12], 3: [18]}}
  # n1 leads first, although n2 has the shortest timeout.
  - do: timeout n1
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
      en: "This time we want `pet=dog` to be committed, no matter who times out first. Which restart guarantees that?"
      zh: "这次我们希望无论谁先超时，`pet=dog` 都能提交。怎样重启才能保证这一点？"
    id: restartThatKeepsWrite
    of: log
    answers:
      - text: {en: "Restarting all three at once", zh: "同时重启 3 个节点"}
        why:
          en: "n2 and n3 are a majority without n1, so one of them can win and overwrite `dog`."
          zh: "n2 和 n3 不靠 n1 也能构成多数派，其中一个可能当选并覆盖 `dog`。"
      - text: {en: "No restart guarantees it", zh: "怎样重启都无法保证"}
        why:
          en: "Timers decide only who asks first. If just two members run, a candidate needs the other’s vote."
          zh: "计时器只决定谁先拉票。只有 2 个节点运行时，Candidate 必须得到对方的一票。"
      - text: {en: "Restarting just n1 and n2", zh: "只重启 n1 和 n2"}
        isRight: true
        why:
          en: "n2 timed out first, but it lacked entry 3, so n1 refused it. Only n1 could win, and it has committed `dog`."
          zh: "n2 先超时，但它缺少条目 3，被 n1 拒绝。只有 n1 能当选，`dog` 随之提交。"
  - do: start n1,n2
  - until: role(n2) == preCandidate
  - do: wait 50ms
  - expect: role(n1) == follower && term(n2) == 1
  - until: all(n => kv(n, pet) == dog)
  - expect: leader() == n1 && all(n => terms(n) == 1112)
  - reveal:
    of: log
    draw: [-clients]

  - scene: {electionTimeouts: {1: [16], 2: [12], 3: [18]}}
  # n1 leads first, although n2 has the shortest timeout.
  - do: timeout n1
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - do:
      - alice@n1$ put pet cat
      - wait 300ms
      - stop n2,n3
      - bob@n1$ put pet dog
      - wait 50ms
      - stop n1
      - wait 20ms
  - do: start n1,n2,n3
  - until: leader() == n2
  - do: wait 3ms
  - expect: vote(n3) == n2 && vote(n1) != n2 && terms(n1) == 111 && terms(n2) == 112
  - say:
      en: "We rewind again, and restart all three. Now n2 wins with n3’s vote, and appends its no-op."
      zh: "再倒回一次，重启全部 3 个节点。这次 n2 靠 n3 的一票当选，并追加了空条目。"
    of: log
  - do: wait 500ms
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
    zh: "返回 OK 之前，x=1 已在 2 个节点上落盘。任何多数派都包含其中至少一个，而这个节点只会投票给日志里有 x=1 的节点。"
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
        zh: "n3 已追上日志，现在每个节点都有 x=1。3 个节点全部宕机再重启，x=1 还在吗？"
