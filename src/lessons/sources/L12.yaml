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
      en: "n1 leads five members, and all have committed `pet=cat`."
      zh: "n1 是 5 节点集群的 Leader，所有节点都已提交 `pet=cat`。"
    of: log
    draw: [links, roles, terms, log, internalEntries, commit]
    button: {en: "Partition the network", zh: "制造网络分区"}
  - do: ["split 1,2 | 3,4,5", wait 50ms]
  - expect: leader() == n1
  - ask:
      en: "n1 is still the leader, but can reach only n2. What happens to `put pet dog` on n1?"
      zh: "n1 仍是 Leader，但只有 n2 还能与它通信。此时向 n1 发送 `put pet dog` 会怎样？"
    of: n1
    answers:
      - text: {en: "n1 and n2 append it, but cannot commit it", zh: "n1 和 n2 会追加条目，但无法提交"}
        isRight: true
        why:
          en: "`pet=dog` is on 2 of 5 members. That is no quorum, so Alice waits."
          zh: "5 个节点中只有 2 个存了 `pet=dog`，不够多数派，Alice 只能等待。"
      - text: {en: "n1 commits it, because the leader decides", zh: "n1 会提交它，因为 Leader 说了算"}
        why:
          en: "Without a quorum, a leader can append entries but not commit them."
          zh: "得不到多数派确认，Leader 只能追加条目，不能提交。"
      - text: {en: "n1 rejects it immediately", zh: "n1 立即拒绝"}
        why:
          en: "n1 has not detected the partition yet."
          zh: "n1 还没有察觉网络分区。"
  - do: dog = alice@n1$ put pet dog
  - until: match(n1, n2) == 3
  - expect: waits(dog) && commit(n1) == 2 && count(n => last(n) == 3) == 2
  - reveal:
    of: log
    draw: [+clients]
  - until: inFlight(MsgVoteResp) == 2
  - do: wait 5ms
  - expect: vote(n3) == n4 && vote(n5) == n4
  - say:
      en: "The other three no longer hear n1, so they hold an election. n3 and n5 vote for n4."
      zh: "另外 3 个节点收不到 n1 的心跳，于是发起选举。n3 和 n5 投票给 n4。"
    of: stage
    draw: [+votes]
  - until: commit(n4) == 3
  - expect: leaders() == 2 && term(n1) == 1 && term(n4) == 2
  - say:
      en: "Now there are two leaders, in different terms: n1 has not heard of term 2."
      zh: "现在有两个 Leader，但任期不同：n1 还不知道任期 2。"
    of: stage
    draw: [-votes]
    button: {en: "Bob: `put pet fish` on n4", zh: "Bob：向 n4 发送 `put pet fish`"}
  - do: fish = bob@n4$ put pet fish
  - until: ok(fish)
  - expect: waits(dog) && commit(n1) == 2
  - say:
      en: "Bob gets OK, because three of five are a quorum. Alice, on the smaller side, still waits."
      zh: "Bob 收到 OK：5 个节点中的 3 个构成多数派。少数派一侧的 Alice 还在等。"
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
      en: "Alice’s put times out: n1 could never commit it."
      zh: "Alice 的 put 超时了：n1 始终没能提交它。"
    of: stage
  - say:
      en: "Her `pet=dog` is still entry 3 on n1 and n2. It conflicts with the new leader’s entry 3."
      zh: "她的 `pet=dog` 还留在 n1 和 n2 的索引 3，与新 Leader 的条目 3 冲突。"
    of: log
    draw: [+notes]
    button: {en: "Heal the partition", zh: "修复分区"}
  - do: heal all
  - until: term(n1) == 2 && inFlight(MsgApp) == 2
  - do: wait 5ms
  - expect: termAt(n1, 3) == 1 && termAt(n2, 3) == 1
  - say:
      en: "No manual repair is needed: n4 sends its own entries to n1 and n2."
      zh: "无需人工修复：n4 把自己的条目发给 n1 和 n2。"
    of: stage
    draw: [+appends, +messageLabels]
  - do: wait 500ms
  - expect: all(n => kv(n, pet) == fish && termAt(n, 3) == 2) && leaders() == 1
  - say:
      en: "All logs agree, and `pet=dog` is gone. That violates no guarantee: it was never committed."
      zh: "日志恢复一致，`pet=dog` 被覆盖了。这不违反任何保证：它从未提交。"
    of: log
    draw: [-appends]
challenge:
  text:
    en: "Partition the cluster for three seconds, and keep n1 the leader. A member's menu can isolate it."
    zh: "制造 3 秒的网络分区，并让 n1 一直是 Leader。在节点的菜单里可以隔离它。"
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
        en: "n1 lost contact with a majority, and is no longer the leader. Try again: which side does it need to be on?"
        zh: "n1 曾与多数派失联，已不再是 Leader。请重试：它应该留在哪一侧？"
