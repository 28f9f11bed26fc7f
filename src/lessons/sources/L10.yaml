title: {en: "Figure 8: on a majority, yet not committed", zh: "论文图 8：已复制到多数派，却未提交"}
chapter: 3
minutes: 7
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
    draw: [links, roles, terms, log, internalEntries, commit, messageLabels]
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
      en: "Entry 2 of term 2 is on a majority: n1, n2 and n3. Can it still be lost?"
      zh: "任期 2 的条目 2 已复制到多数派：n1、n2、n3。它还可能丢失吗？"
    id: onMajority
    of: log
    draw: [-appends]
    answers:
      - text: {en: "No: three of five members have it", zh: "不会：5 个节点中已有 3 个存了它"}
        why:
          en: "A majority had it, but that did not keep n5 from being elected."
          zh: "多数派存了它，却没能阻止 n5 当选。"
      - text: {en: "Only if three disks fail", zh: "除非三块磁盘都损坏"}
        why:
          en: "No disk failed: followers overwrite entries that conflict with the leader’s."
          zh: "磁盘都没坏：与 Leader 冲突的条目会被直接覆盖。"
      - text: {en: "Yes: n5 may be elected and overwrite it", zh: "会：n5 可能当选并覆盖它"}
        isRight: true
        why:
          en: "On n2 and n3, entry 2 now has term 3. The old write is lost, so an OK would have been wrong. This is the Raft paper’s Figure 8(d)."
          zh: "n2 和 n3 的条目 2 已换成任期 3 的。原来的写入丢了，所以当时不能返回 OK。这就是 Raft 论文图 8 的 (d)。"
  - expect: commit(n1) == 1 && last(n3) == 2
  - say:
      en: "n1 has not committed entry 2. Suppose it crashes now, before its no-op reaches a majority."
      zh: "n1 并没有提交条目 2。假设它此刻宕机，空条目还没复制到多数派。"
    of: log
    button: {en: "Crash n1, restart n4 and n5", zh: "让 n1 宕机，重启 n4 和 n5"}
  - do: [isolate n1, stop n1, wait 100ms, heal all, start n4, start n5]
  - until: leader() == n5
  - do: wait 3ms
  - expect: terms(n5) == 135 && vote(n3) == n5 && vote(n4) == n5 && vote(n2) != n5
  - say:
      en: "n5 wins term 5 with the votes of n3 and n4: its entry 2, of term 3, is newer than anything they have."
      zh: "n5 靠 n3 和 n4 的票在任期 5 当选：它的条目 2 属于任期 3，比它们的日志都新。"
    of: stage
    draw: [+votes]
  - expect: termAt(n2, 2) == 2 && termAt(n3, 2) == 2
  - say:
      en: "On n2 and n3, entry 2 has term 2. It *conflicts* with the new leader’s, which has term 3."
      zh: "n2 和 n3 的条目 2 属于任期 2，新 Leader 的却属于任期 3，两者*冲突*。"
    of: log
    draw: [-votes]
  - do: wait 300ms
  - expect: all(n => terms(n) == 135)
  - reveal:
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
      zh: "条目 2 属于旧任期，光复制到多数派还不够，所以 n1 的 commit index（竖线）停在它之前。"
    of: log
  - do: wait 5ms
  - expect: last(n3) == 2 && inFlight(MsgApp)
  - say:
      en: "This time n1 keeps running. Entry 3, its no-op, is on its way to n3."
      zh: "这一次 n1 没有宕机，它的空条目（条目 3）正发往 n3。"
    of: stage
    draw: [+appends]
  - until: commit(n1) == 3
  - expect: count(n => terms(n) == 124) == 3
  - say:
      en: "Entry 3 is on a majority, and is from the leader’s *own term*. So the leader commits it."
      zh: "条目 3 复制到了多数派，而且属于 Leader 的*当前任期*，于是 Leader 提交了它。"
    of: log
    draw: [-appends]
  - until: commit(n2) == 3 && commit(n3) == 3
  - say:
      en: "A commit covers all earlier entries, so n1 has committed entry 2 too. That is why leaders append a no-op."
      zh: "提交一个条目，之前的条目也随之提交，所以 n1 的条目 2 也提交了。这正是新 Leader 追加空条目的原因。"
    of: log
    button: {en: "Crash n1, restart n4 and n5", zh: "让 n1 宕机，重启 n4 和 n5"}
  - do: [isolate n1, stop n1, wait 100ms, heal all, start n4, start n5]
  - until: role(n5) == preCandidate && term(n5) == 4
  - until: inFlight(MsgPreVoteResp) == 3
  - do: wait 15ms
  - expect: role(n5) == preCandidate && leader() == 0 && terms(n2) == 124 && terms(n3) == 124
  - say:
      en: "This time n2 and n3 both have entry 3, of term 4. They reject the pre-candidate, so it cannot win."
      zh: "这回 n2 和 n3 都有任期 4 的条目 3。它们拒绝了 PreVote，日志较旧的节点就凑不够多数派。"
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
  text: {en: "n5 is down and n4 is isolated. Get entry 2 committed without n3 receiving the no-op entry.", zh: "n5 未运行，n4 被隔离。请在 n3 收不到空条目的情况下，让条目 2 提交。"}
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
