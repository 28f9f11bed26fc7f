title: {en: "The leader in the minority partition", zh: "落在少数派分区的 Leader"}
chapter: 4
minutes: 5
clients: {alice: Alice, bob: Bob}
summary:
  en: "A partition can leave two leaders, in different terms. Only one with a majority can commit, so there is no split-brain."
  zh: "网络分区时可能同时有两个任期不同的 Leader，但只有多数派一侧的能提交，所以不会脑裂。"
scenario: {members: 5, electionTimeouts: {1: [10], 2: [14], 3: [17], 4: [15], 5: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: [alice@n1$ put pet cat, wait 300ms]
  - expect: all(n => kv(n, pet) == cat)
  - say:
      en: "This cluster has five members and two clients. Every member has committed `pet=cat`."
      zh: "这个集群有 5 个节点、2 个客户端。所有节点都已提交 `pet=cat`。"
    of: log
    draw: [links, roles, terms, clients, log, internalEntries, commit]
    button: {en: "Partition the network", zh: "制造网络分区"}
  - do: ["split 1,2 | 3,4,5", wait 50ms]
  - expect: leader() == n1
  - ask:
      en: "n1 is still the leader, but can reach only n2. What happens to `put pet dog` on n1?"
      zh: "n1 仍是 Leader，但只能与 n2 通信。此时向 n1 发送 `put pet dog` 会怎样？"
    id: minorityPut
    of: n1
    answers:
      - text: {en: "n1 appends it, but cannot commit", zh: "n1 追加条目，但无法提交"}
        isRight: true
        why:
          en: "`pet=dog` is on 2 of 5 members. That is no quorum, so Alice waits."
          zh: "5 个节点中只有 2 个存了 `pet=dog`，不够多数派，Alice 只能等待。"
      - text: {en: "n1 appends it, and commits it", zh: "n1 追加条目，并自行提交"}
        why:
          en: "Without a quorum, a leader can append entries but not commit them."
          zh: "得不到多数派确认，Leader 只能追加条目，不能提交。"
      - text: {en: "n1 rejects it, and appends nothing", zh: "n1 立即拒绝，不追加条目"}
        why:
          en: "n1 has not detected the partition yet."
          zh: "n1 还没有察觉网络分区。"
  - do: dog = alice@n1$ put pet dog
  - until: match(n1, n2) == 3
  - expect: waits(dog) && commit(n1) == 2 && count(n => last(n) == 3) == 2
  - reveal:
    of: log
  - until: inFlight(MsgVoteResp) == 2
  - do: wait 5ms
  - expect: vote(n3) == n4 && vote(n5) == n4
  - say:
      en: "The other three no longer hear the leader, so they hold an election. Two votes are on their way to n4."
      zh: "另外 3 个节点收不到 Leader 的心跳，于是发起选举。两张选票正发往 n4。"
    of: stage
    draw: [+votes]
  - until: leader() == n4 && last(n4) == 3
  - do: wait 3ms
  - expect: leaders() == 2 && term(n1) == 1 && term(n4) == 2
  - say:
      en: "Now there are two leaders. n4 leads term 2, and n1 is *stale*: it has not heard of that term."
      zh: "现在有两个 Leader：n4 在任期 2 当选；n1 是*旧 Leader*，还不知道这个任期。"
    of: stage
    draw: [-votes]
  - ask:
      en: "Alice’s earlier write is still waiting. Bob will now send `put pet fish` to n4. When will he get OK?"
      zh: "Alice 先发出的写入还在等待。现在 Bob 向 n4 发送 `put pet fish`，他何时收到 OK？"
    id: majorityPut
    of: stage
    answers:
      - text: {en: "Once n1 has stepped down", zh: "等 n1 退位之后"}
        why:
          en: "n4 need not wait: n1 cannot commit anything, because every majority includes a member of term 2."
          zh: "n4 不必等：任何多数派里都有任期 2 的节点，n1 什么也提交不了。"
      - text: {en: "Once both n3 and n5 reply", zh: "等 n3、n5 都确认之后"}
        isRight: true
        why:
          en: "`pet=fish` is on three of five, a quorum, so Bob gets OK. There are two leaders, but only one can commit."
          zh: "`pet=fish` 存到了 3 个节点上，达到多数派，Bob 收到 OK。Leader 有两个，能提交的只有一个。"
      - text: {en: "Once either n3 or n5 replies", zh: "等 n3、n5 之一确认之后"}
        why:
          en: "Two copies are a majority of this side only. A quorum is counted over all five members, reachable or not."
          zh: "2 份副本只在这一侧过半。多数派要按全部 5 个节点计算，失联的也算在内。"
  - do: fish = bob@n4$ put pet fish
  - until: ok(fish)
  - expect: match(n4, n3) == 4 && match(n4, n5) == 4 && quorum() == 3
  - until: count(n => commit(n) == 4) == 3
  - expect: waits(dog) && role(n1) == leader && commit(n1) == 2
  - reveal:
    of: stage
  - until: role(n1) != leader
  - expect: term(n1) == 1
  - say:
      en: "After a whole election timeout without hearing from a majority, n1 steps down. This is *CheckQuorum*."
      zh: "n1 在整个选举超时内都没收到多数派的响应，于是退位。这条规则叫 *CheckQuorum*。"
    of: n1
  - until: failed(dog)
  - expect: termAt(n1, 3) == 1 && termAt(n2, 3) == 1 && termAt(n4, 3) == 2
  - say:
      en: "Alice’s put times out: `pet=dog` never reached a quorum."
      zh: "Alice 的 put 超时了：`pet=dog` 始终没能复制到多数派。"
    of: stage
  - ask:
      en: "n4 and n5 will crash, and then the partition will heal. Which write will the other three members keep?"
      zh: "n4 和 n5 即将宕机，随后分区修复。剩下的 3 个节点会保留哪条写入？"
    id: healWithoutLeader
    of: log
    answers:
      - text: {en: "Alice’s, with any order of timeouts", zh: "Alice 的，无论谁先超时"}
        why:
          en: "Two of the three have it, but copies are not votes. A winner needs n3’s vote, and n3’s log is more up-to-date."
          zh: "3 个节点中有 2 个存了这条写入，但副本不等于选票。当选需要 n3 的一票，而 n3 的日志最新。"
      - text: {en: "That of the first member to time out", zh: "先超时的节点存的那条"}
        why:
          en: "n1 or n2 can ask first, but a quorum of five is still three, and n3 refuses them."
          zh: "n1 或 n2 可以先拉票，但多数派仍是 3 个节点，而 n3 不会投给它们。"
      - text: {en: "Bob’s, with any order of timeouts", zh: "Bob 的，无论谁先超时"}
        isRight: true
        why:
          en: "Only n3 can get all three votes, because its log ended in term 2. It has overwritten entry 3 on n1 and n2."
          zh: "只有 n3 的日志以任期 2 结尾，也只有 n3 能拿到全部 3 票，当选后覆盖了 n1 和 n2 的条目 3。"
  - do: ["stop n4,n5", wait 20ms, heal all, timeout n1]
  - until: all(n => commit(n) == 5)
  - expect: leader() == n3 && leaders() == 1 && all(n => termAt(n, 3) == 2 && kv(n, pet) == fish)
  - reveal:
    of: log
  - say:
      en: "The committed `pet=fish` is in every log. Losing Alice’s write violates no guarantee: it was never committed."
      zh: "已提交的 `pet=fish` 在每份日志里都有。Alice 的写入丢了，但这条写入从未提交，所以不违反保证。"
    of: log
challenge:
  text:
    en: "Partition the cluster for three seconds, and keep n1 the leader. A member's menu can isolate it."
    zh: "制造 3 秒的网络分区，并让 n1 一直是 Leader。节点的菜单里有“隔离”。"
  why:
    en: "The leader is on the majority side, so no election starts there. PreVote keeps the minority side from increasing its term."
    zh: "Leader 在多数派一侧，这一侧不会发起选举；少数派一侧通不过 PreVote，任期也不会增加。"
  draw: [links, roles, terms, heartbeats, timers, votes, elapsed]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: parted() >= 3s && leader() == n1 && all(n => term(n) == 1)
  allowed: [write, cut, heal]
  # Partition puts the leader in the minority.
  hiddenActions: [split]
  limit: 2m
  hints:
    - en: "A leader stays in office only while it hears from a majority."
      zh: "Leader 必须能持续收到多数派的响应，才不会退位。"
    - en: "Leave n1 with at least two followers: isolate n5, and wait three seconds."
      zh: "让 n1 至少还连着两个 Follower：隔离 n5，再等 3 秒。"
  solution:
    - do:
        - isolate n5
        - wait 4s
  temptation:
    - do:
        - split 1,2 | 3,4,5
        - wait 4s
  missed:
    - when: parted() > 0 && leader() != n1
      text:
        en: "n1 lost contact with a majority, and is no longer the leader. Start over: which side does it need to be on?"
        zh: "n1 曾与多数派失联，已不再是 Leader。请重新开始，想想 n1 应该留在哪一侧。"
