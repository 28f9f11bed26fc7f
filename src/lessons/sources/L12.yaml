title: {en: "The leader in the minority partition", zh: "落在少数派分区的 Leader"}
chapter: 4
minutes: 5
scenario: {members: 5, electionTimeouts: {1: [10], 2: [14], 3: [17], 4: [15], 5: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - w0 = n1$ put x old
      - wait 300ms
      - split 1,2 | 3,4,5
      - wait 50ms
  - ask:
      en: "n1 is still the leader, but can reach only n2. What happens to `put x left` on n1?"
      zh: "n1 仍是 Leader，但只有 n2 还能与它通信。此时在 n1 上执行 `put x left` 会怎样？"
    of: n1
    answers:
      - text: {en: "n1 and n2 append it, but cannot commit it", zh: "n1 和 n2 会追加条目，但无法提交"}
        isRight: true
        why: {en: "2 of 5 is not a quorum.", zh: "5 个节点中的 2 个不构成多数派。"}
      - text: {en: "It is committed: the leader decides", zh: "提交成功：Leader 说了算"}
        why: {en: "Without a quorum, a leader can append entries but not commit them.", zh: "得不到多数派确认，Leader 只能追加条目，不能提交。"}
      - text: {en: "n1 rejects it immediately", zh: "n1 立即拒绝"}
        why: {en: "n1 has not detected the partition yet.", zh: "n1 还没有察觉网络分区。"}
  - do: w1 = n1$ put x left
  - until: any(n => n > n2 && role(n) == leader)
  - expect:
      - leader() > n2 && leaders() == 2
      - term(leader()) == 2
      - commit(n1) == 2
  - say:
      en: "Two leaders can coexist in different terms, because only one can reach a quorum. So a network partition does not cause split-brain."
      zh: "两个 Leader 可以同时存在，只要任期不同：其中只有一个能得到多数派确认。所以网络分区不会导致脑裂。"
    of: stage
  - do: w2 = n4$ put x right
  - until: ok(w2)
  - do: wait 20ms
  - say:
      en: "On the majority side, n4 received `put x right` and returned OK: three of five are a quorum. Next, the partition heals."
      zh: "在多数派一侧，n4 收到 `put x right` 并返回了 OK，因为 3 个节点已构成多数派。接下来修复分区。"
    of: n4
  - until: role(n1) != leader
  - do:
      - heal all
      - wait 2s
  - expect:
      - all(n => kv(n, x) == right)
      - termAt(n1, 3) == 2
      - term(n1) == 2
      - '!ok(w1)'
      - leaders() == 1
  - say:
      en: "No manual repair is needed: the new leader overwrites the conflicting entries. `left` is lost, but its client never got OK, so no guarantee is violated."
      zh: "无需人工修复：冲突的条目会被新 Leader 覆盖。`left` 丢了，但客户端从未收到 OK，因此不违反任何保证。"
    of: log
challenge:
  text:
    en: "Partition the cluster for three seconds, so that n1 stays the leader. A member's menu can isolate it."
    zh: "制造一次持续 3 秒的网络分区，并让 n1 继续担任 Leader。在节点的菜单里可以隔离它。"
  why:
    en: "The leader is on the majority side, so no election starts there. PreVote keeps the minority side from increasing its term."
    zh: "Leader 在多数派一侧，这一侧不会发起选举；少数派一侧通不过 PreVote，任期也不会增加。"
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: parted() >= 3s && leader() == n1 && all(n => term(n) == 1)
  allowed: [write, cut, heal]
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
        en: "The old leader is on the minority side, and the majority has elected a new one. Which side does n1 need to be on?"
        zh: "原 Leader 落在了少数派一侧，多数派已选出新 Leader。n1 应该在哪一侧？"
