title: {en: "Figure 8: entries from earlier terms", zh: "论文图 8：旧任期的条目"}
chapter: 3
minutes: 6
summary:
  en: "A leader counts replicas only for entries of its own term. An older entry is committed together with one of those; until then, it can be overwritten even on a majority."
  zh: "Leader 只对当前任期的条目按副本数提交，旧任期的条目随之一并提交。在那之前，旧条目即使已在多数派上，也可能被覆盖。"
scenario:
  members: 5
  oneEntry: true
  electionTimeouts: {1: [10], 2: [30], 3: [30], 4: [30], 5: [10]}
  logs:
    1: {terms: [1, 2], term: 2, vote: 1, commit: 1}
    2: {terms: [1, 2], term: 2, vote: 1, commit: 1}
    3: {terms: [1], term: 3, vote: 5, commit: 1}
    4: {terms: [1], term: 3, vote: 5, commit: 1}
    5: {terms: [1, 3], term: 3, vote: 5, commit: 1}
steps:
  - expect: terms(n1) == 12 && terms(n2) == 12 && terms(n5) == 13 && all(n => commit(n) == 1)
  - say:
      en: "Each cell shows its entry’s term. n1 led term 2, and its entry 2 reached only n2."
      zh: "格子里的数字是条目的任期。n1 曾是任期 2 的 Leader，它的条目 2 只复制给了 n2。"
    id: conflictingEntries
    of: log
    draw: [links, roles, terms, log, commit, messageLabels]
  - say:
      en: "Then n5 led term 3. It wrote a different entry 2, which reached no other member."
      zh: "随后 n5 在任期 3 当选，写下了另一个条目 2，但没能复制出去。"
    of: log
    button: {en: "Crash n4 and n5", zh: "让 n4 和 n5 宕机"}
  - do: [stop n5, stop n4]
  - until: leader() == n1
  - do: wait 3ms
  - expect: terms(n1) == 124
  - say:
      en: "n1 is elected in term 4. Like every new leader, it appends an empty *no-op*: entry 3."
      zh: "n1 当选任期 4 的 Leader。和每任新 Leader 一样，它先追加一个*空条目*（no-op），即条目 3。"
    of: log
  - until: match(n1, n2) == 3
  - expect: last(n2) == 3 && last(n3) == 1
  - say:
      en: "One follower now has the leader’s whole log, but n3 still lacks entries 2 and 3."
      zh: "一个 Follower 的日志已与 Leader 一致，而 n3 还缺条目 2 和 3。"
    of: log
  - do: wait 3ms
  - expect: last(n3) == 1 && inFlight(MsgApp)
  - say:
      en: "We have limited each message to one entry, so n1 sends the old entry 2 first."
      zh: "我们特意限制每条消息只带一个条目，所以 n1 先发旧的条目 2。"
    of: stage
    draw: [+appends]
  - until: match(n1, n3) == 2
  - expect: count(n => termAt(n, 2) == 2) == 3 && commit(n1) == 1
  - ask:
      en: "Entry 2 of term 2 is on n1, n2 and n3. Next, n1 will crash, and the two stopped members will restart. Can the entry be lost?"
      zh: "任期 2 的条目 2 已在 n1、n2、n3 上。接下来让 n1 宕机，再重启另外两个宕机的节点。这个条目会丢失吗？"
    id: onMajority
    of: log
    draw: [-appends]
    answers:
      - text: {en: "No, three of five members have it", zh: "不会，5 个节点中有 3 个存了它"}
        why:
          en: "A majority had it, but that did not keep n5 from being elected."
          zh: "多数派存有这个条目，也没能阻止 n5 当选。"
      - text: {en: "Yes, but only if three disks fail", zh: "会，但前提是三块磁盘都损坏"}
        why:
          en: "No disk failed: followers overwrite entries that conflict with the leader’s."
          zh: "磁盘都没坏：与 Leader 冲突的条目会被直接覆盖。"
      - text: {en: "Yes, if n5 is the next leader", zh: "会，只要接下来 n5 当选"}
        isRight: true
        why:
          en: "On every running member, entry 2 now has term 3. The new leader has overwritten the old write."
          zh: "所有运行中的节点上，条目 2 都已是任期 3 的。原来的写入被新 Leader 覆盖了。"
  - expect: commit(n1) == 1 && last(n3) == 2
  - do: [isolate n1, stop n1, wait 100ms, heal all, start n4, start n5]
  - until: leader() == n5
  - do: wait 3ms
  - expect: terms(n5) == 135 && vote(n3) == n5 && vote(n4) == n5 && vote(n2) != n5
  - say:
      en: "n5 wins term 5: its entry 2, of term 3, is newer than anything its two voters have."
      zh: "n5 在任期 5 当选：它的条目 2 属于任期 3，比两个投票者的日志都新。"
    of: stage
    draw: [+votes]
  - until: all(n => termAt(n, 2) == 3)
  - do: wait 3ms
  - expect: leader() == n5 && termAt(n2, 2) == 3 && termAt(n3, 2) == 3
  - reveal:
    of: log
    draw: [-votes]
  - say:
      en: "n1 never committed its entry 2, so no client got an OK for the lost write. This is the Raft paper’s Figure 8(d)."
      zh: "n1 从未提交它的条目 2，所以这条写入虽然丢了，却从未返回过 OK。这就是 Raft 论文图 8 的 (d)。"
    of: log

  - scene: {}
  - do: [stop n5, stop n4]
  - until: leader() == n1 && match(n1, n3) == 2
  - expect: commit(n1) == 1
  - say:
      en: "We *rewind* to before the leader’s crash. Entry 2 of term 2 is on n1, n2 and n3 again."
      zh: "现在*倒回* Leader 宕机之前：任期 2 的条目 2 还在 n1、n2、n3 上。"
    of: log
  - say:
      en: "Entry 2 is from an older term, so a majority is not enough. n1’s commit bar stays before it."
      zh: "条目 2 属于旧任期，光复制到多数派还不够，所以 n1 的 commit index（竖线）还停在前面。"
    of: log
  - do: wait 5ms
  - expect: last(n3) == 2 && inFlight(MsgApp)
  - ask:
      en: "This time the leader keeps running, and its no-op, entry 3, will reach n3. What will the leader then commit?"
      zh: "这一次 Leader 不宕机，它的空条目（条目 3）即将到达 n3。之后 Leader 会提交哪些条目？"
    id: ownTermCommit
    of: stage
    draw: [+appends]
    answers:
      - text: {en: "Both entry 2 and entry 3", zh: "条目 2 和 3 都提交"}
        isRight: true
        why:
          en: "Entry 3 is from n1’s *own term*, so a majority is enough. A commit covers all earlier entries too."
          zh: "条目 3 属于 n1 的*当前任期*，复制到多数派即可提交，之前的条目也随之提交。"
      - text: {en: "Entry 3, but not 2", zh: "只提交条目 3"}
        why:
          en: "A commit index cannot skip an entry: everything left of the bar is committed."
          zh: "commit index 不能跳过条目：竖线左侧的全部算作已提交。"
      - text: {en: "Neither, until n5 is repaired", zh: "都不提交，先等 n5 修复"}
        why:
          en: "n1 need not wait for stopped members. For an entry of its own term, three of five are enough."
          zh: "n1 不必等宕机的节点。当前任期的条目，5 个节点中有 3 个存了就够。"
  - until: match(n1, n3) == 3
  - expect: commit(n1) == 3 && count(n => terms(n) == 124) == 3
  - reveal:
    of: log
    draw: [-appends]
  - until: commit(n2) == 3 && commit(n3) == 3
  - say:
      en: "That is why a new leader appends a no-op: n1 has committed the old entry 2 without waiting for a new write."
      zh: "这正是新 Leader 追加空条目的原因：不必等新的写入，n1 就提交了旧的条目 2。"
    of: log
  - ask:
      en: "The leader will crash again, and the two stopped members will restart. Which other members will grant n5 a pre-vote?"
      zh: "接下来再让 Leader 宕机，并重启另外两个宕机的节点。n5 将发起 PreVote，其他节点中谁会同意？"
    id: votesAfterCommit
    of: log
    answers:
      - text: {en: "n3 and n4", zh: "n3 和 n4"}
        why:
          en: "n3 did last time, when its log ended in term 2. Now it ends in term 4, which beats n5’s term 3."
          zh: "上次 n3 同意，是因为它最后的条目属于任期 2。现在末尾已是任期 4 的条目，比 n5 的任期 3 新。"
      - text: {en: "n4 alone", zh: "只有 n4"}
        isRight: true
        why:
          en: "n2 and n3 reject it: their entry 3, of term 4, is newer. Two of five cannot elect a leader."
          zh: "n2 和 n3 都拒绝：它们的条目 3 属于任期 4，比对方的新。只拿到 2 票，不够当选。"
      - text: {en: "None of them", zh: "没有节点同意"}
        why:
          en: "n4 does not know what has been committed. It compares n5’s log only with its own, which is older."
          zh: "n4 不知道哪些条目已提交。投票只比较双方的日志，而 n5 的比 n4 的新。"
  - do: [isolate n1, stop n1, wait 100ms, heal all, start n4, start n5]
  - until: role(n5) == preCandidate && term(n5) == 4
  - until: inFlight(MsgPreVoteResp) == 3
  - do: wait 15ms
  - expect: role(n5) == preCandidate && leader() == 0 && terms(n2) == 124 && terms(n3) == 124 && terms(n5) == 13 && terms(n4) == 1
  - reveal:
    of: stage
    draw: [+votes]
  - until: leader() == n3 || leader() == n2
  - do: wait 500ms
  - expect: all(n => termAt(n, 2) == 2 && commit(n) == 4)
  - say:
      en: "Under the next leader, every log has entry 2 of term 2. This is the paper’s case (e)."
      zh: "换了 Leader，每份日志里都有任期 2 的条目 2。这就是论文图 8 的 (e)。"
    of: log
    draw: [-votes]
challenge:
  text: {en: "n5 is down and n4 is isolated. Get entry 2 committed without n3 receiving the no-op entry.", zh: "n5 宕机，n4 被隔离。请在 n3 收不到空条目的情况下，让条目 2 提交。"}
  why:
    en: "The entry of term 4 reached a majority without n3, and committing it also committed entry 2."
    zh: "任期 4 的条目不经过 n3 也达到了多数派，条目 2 随它一并提交。"
  draw: [links, roles, terms, log, commit, internalEntries, notes, appends, messageLabels, timeline]
  steps:
    - do:
        - stop n5
        - isolate n4
    - until: leader() == n1 && match(n1, n3) == 2
  goal: commit(n1) >= 3 && last(n3) < 3
  allowed: [write, stop, start, pause, timeout, cut, heal, slow, messages]
  # It would crash n1, which must commit the entry.
  hiddenActions: [stop]
  limit: 1m
  hints:
    - en: "Pause at once: the no-op entry is about to reach n3."
      zh: "先立即暂停：空条目马上就要到达 n3 了。"
    - en: "Isolate n3. Which other member can complete the majority?"
      zh: "隔离 n3。还有哪个节点能凑成多数派？"
  solution:
    - do:
        - isolate n3
        - rejoin n4
        - wait 2s
  temptation:
    - do: wait 2s
  missed:
    - when: last(n3) >= 3
      text:
        en: "n3 already has the no-op entry. Isolate n3 earlier."
        zh: "n3 已经收到空条目了，请更早隔离它。"
