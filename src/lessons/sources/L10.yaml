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
      en: "Two former leaders left different entries at index 2. The number in a cell is its term."
      zh: "前两任 Leader 在索引 2 留下了不同的条目。格子里的数字是条目的任期。"
    id: conflictingEntries
    of: log
    draw: [links, roles, terms, log, internalEntries, commit, notes, messageLabels]
  - say:
      en: "n1’s entry, of term 2, reached only n2. n5’s, of term 3, reached no other member."
      zh: "n1 在任期 2 写的条目只复制给了 n2；n5 在任期 3 写的条目没能复制出去。"
    of: log
    button: {en: "Crash n5, isolate n4", zh: "让 n5 宕机，隔离 n4"}
  - do: [stop n5, isolate n4]
  - until: leader() == n1
  - do: wait 3ms
  - expect: terms(n1) == 124
  - say:
      en: "n1 is elected in term 4. Like every new leader, it appends an empty entry, a *no-op*."
      zh: "n1 当选任期 4 的 Leader。和每任新 Leader 一样，它先追加一个*空条目*（no-op）。"
    of: log
  - until: match(n1, n2) == 3
  - expect: last(n2) == 3 && last(n3) == 1
  - say:
      en: "n2 now has all of n1’s log, but n3 lacks entries 2 and 3."
      zh: "n2 的日志已与 n1 一致，n3 还缺条目 2 和 3。"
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
    of: log
    draw: [-appends]
    answers:
      - text: {en: "No: three of the five members have saved it", zh: "不会：5 个节点中已有 3 个存了它"}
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
          en: "n5’s entry has replaced it on n2 and n3. Had n1 returned OK, an acknowledged write would be lost. This is case (d) in Figure 8 of the Raft paper."
          zh: "它在 n2 和 n3 上被 n5 的条目覆盖了。假如 n1 当时返回了 OK，已确认的写入就丢了。这就是 Raft 论文图 8 的 (d)。"
  - expect: commit(n1) == 1 && last(n3) == 2
  - say:
      en: "n1 has not committed entry 2. Suppose it crashes now, and its no-op never reaches n3."
      zh: "n1 并没有提交条目 2。假设它此刻宕机，空条目没能送到 n3。"
    of: log
    button: {en: "Crash n1, bring back n4 and n5", zh: "让 n1 宕机，恢复 n4 和 n5"}
  - do: [isolate n1, stop n1, wait 100ms, heal all, start n5]
  - until: all(n => term(n) == 5)
  - do: wait 7ms
  - expect: role(n5) == candidate && vote(n3) == n5 && vote(n4) == n5 && inFlight(MsgVoteResp)
  - say:
      en: "n3 and n4 vote for n5: its last entry, of term 3, is newer than theirs."
      zh: "n3 和 n4 投票给 n5：它最后一个条目的任期是 3，比它们的新。"
    of: stage
    draw: [+votes]
  - until: leader() == n5
  - do: wait 3ms
  - expect: termAt(n2, 2) == 2 && termAt(n3, 2) == 2
  - say:
      en: "n5 leads term 5. At index 2, n2 and n3 now conflict with their leader."
      zh: "n5 当选任期 5 的 Leader。n2 和 n3 的条目 2 与它冲突。"
    of: log
    draw: [-votes]
  - do: wait 300ms
  - expect: all(n => terms(n) == 135)
  - reveal:
    of: log

  - scene: {}
  - do: [stop n5, isolate n4]
  - until: leader() == n1 && match(n1, n3) == 2
  - expect: commit(n1) == 1
  - say:
      en: "We *rewind* to before n1’s crash. Its entry 2 is on n1, n2 and n3 again."
      zh: "现在*倒回* n1 宕机之前：任期 2 的条目 2 还在 n1、n2、n3 上。"
    of: log
  - say:
      en: "Entry 2 is from an older term, so a majority is not enough. n1’s commit index stays at 1."
      zh: "条目 2 属于旧任期，光复制到多数派还不够，所以 n1 的 commit index 停在 1。"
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
      en: "An entry of n1’s *own term* is on a majority, so n1 commits it: commit index 3."
      zh: "n1 *当前任期*的条目复制到了多数派，可以提交：它的 commit index 变为 3。"
    of: log
    draw: [-appends]
  - until: commit(n2) == 3 && commit(n3) == 3
  - say:
      en: "Committing entry 3 commits all earlier entries, including entry 2. That is why new leaders append a no-op."
      zh: "提交条目 3，也就提交了它之前的所有条目，包括条目 2。这正是新 Leader 要追加空条目的原因。"
    of: log
    button: {en: "Crash n1, bring back n4 and n5", zh: "让 n1 宕机，恢复 n4 和 n5"}
  - do: [isolate n1, stop n1, wait 100ms, heal all, start n5]
  - until: role(n5) == preCandidate && term(n5) == 4
  - until: inFlight(MsgPreVoteResp) == 3
  - do: wait 15ms
  - expect: role(n5) == preCandidate && leader() == 0 && terms(n2) == 124 && terms(n3) == 124
  - say:
      en: "Now n5 cannot get a majority. n2 and n3 reject it, because their logs end in term 4."
      zh: "这回 n5 凑不够多数派：n2 和 n3 最后一个条目的任期是 4，比它的新，所以都拒绝了它。"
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
