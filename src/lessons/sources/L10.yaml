title: {en: "Figure 8: on a majority, yet not committed", zh: "论文图 8：已复制到多数派，却未提交"}
chapter: 3
minutes: 7
look:
  en: "The writes are placeholders: i2=t3 is index 2, term 3. Each AppendEntries carries only one entry here."
  zh: "写入的内容只是占位：i2=t3 表示索引 2、任期 3。这里每条 AppendEntries 只带一个条目。"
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
  - say:
      en: "There is no leader now. n1 led term 2, and replicated entry 2 only to n2. n5 led term 3, and wrote a different entry 2. Next, n5 crashes and n4 is isolated."
      zh: "现在没有 Leader。n1 曾是任期 2 的 Leader，只把条目 2 复制给了 n2；n5 曾是任期 3 的 Leader，写下了另一个条目 2。接下来 n5 宕机，n4 被隔离。"
    id: conflictingEntries
    of: log
  - do:
      - stop n5
      - isolate n4
  - until: leader() == n1 && match(n1, n3) == 2
  - expect:
      - term(n1) == 4
      - termAt(n1, 2) == 2 && termAt(n2, 2) == 2 && termAt(n3, 2) == 2
  - ask:
      en: "n1 now leads term 4. Its entry 2, of term 2, is on n1, n2 and n3, a majority. Yet n1 has not committed it. Can it still be lost?"
      zh: "n1 当选任期 4 的 Leader。任期 2 的条目 2 已复制到 n1、n2、n3，达到多数派，但 n1 并没有提交它。它还可能丢失吗？"
    of: log
    answers:
      - text: {en: "No: three of five have it", zh: "不会：5 个节点中已有 3 个存了它"}
        why:
          en: "n5's last entry is from term 3, so n5 can still win an election. Watch what happens."
          zh: "n5 最后一个条目的任期是 3，仍有可能当选。请往下看。"
      - text: {en: "Only if three disks fail", zh: "除非三块磁盘都损坏"}
        why:
          en: "No disk has to fail: followers overwrite entries that conflict with the leader's log."
          zh: "不需要磁盘损坏：与 Leader 冲突的条目会被直接覆盖。"
      - text: {en: "Yes: n5 may be elected and overwrite it", zh: "会：n5 可能当选并覆盖它"}
        isRight: true
        why:
          en: "n5's log is more up-to-date. Only an entry of term 4 on a majority would prevent its election."
          zh: "n5 的日志更“新”。只有任期 4 的条目复制到多数派，n5 才不可能当选。"
  - expect: commit(n1) == 1
  - say:
      en: "So n1 does not acknowledge this write yet. To see why that is right, n1 will now crash and n5 will restart."
      zh: "所以 n1 还不能向客户端返回 OK。来看看原因：接下来 n1 宕机，n5 重启。"
    of: n1
  - do:
      - isolate n1
      - stop n1
      - wait 100ms
      - heal all
      - start n5
  - until: leader() == n5
  - do: wait 300ms
  - expect:
      - vote(n3) == n5 && vote(n4) == n5
      - termAt(n2, 2) == 3 && termAt(n3, 2) == 3 && termAt(n4, 2) == 3
  - say:
      en: "n3 and n4 voted for n5, whose log is more up-to-date, and n5 overwrote entry 2 on a majority. Had n1 returned OK, an acknowledged write would be lost."
      zh: "n5 的日志较新，得到 n3 和 n4 的选票，当选后覆盖了多数派上的条目 2。如果 n1 当时返回了 OK，已确认的写入就丢了。"
    of: log
  - scene: {}
  - do:
      - stop n5
      - isolate n4
  - until: leader() == n1 && match(n1, n3) == 2
  - say:
      en: "Back to the moment of the question. This time, n1's no-op entry of term 4 will reach n3 too before n1 crashes."
      zh: "回到提问的那一刻。这一次，n1 会先把任期 4 的空条目（no-op）复制到 n3，然后才宕机。"
    of: log
  - until: commit(n1) == 3
  - expect: termAt(n1, 3) == 4 && termAt(n2, 3) == 4 && termAt(n3, 3) == 4
  - do:
      - isolate n1
      - stop n1
      - wait 100ms
      - heal all
      - start n5
  - until: role(n5) == preCandidate && term(n5) == 4
  - do: wait 100ms
  - expect:
      - leader() == 0
      - termAt(n2, 2) == 2 && termAt(n3, 2) == 2
  - say:
      en: "n2 and n3 have an entry of term 4 and reject n5. Committing that entry also committed entry 2: this is why a new leader appends a no-op entry."
      zh: "n2 和 n3 已有任期 4 的条目，拒绝给 n5 投票。条目 2 随它一并提交，这正是新 Leader 要写空条目的原因。"
    of: log
  - until: leader() == n3 || leader() == n2
  - do:
      - wait 1s
      - start n1
      - wait 1s
  - expect: all(n => termAt(n, 2) == 2 && termAt(n, 3) == 4 && commit(n) >= 3)
  - say:
      en: "n2 or n3 now leads, n1 has restarted, and entry 2 is the same on all five members. The two outcomes are (d) and (e) in Figure 8 of the Raft paper."
      zh: "n2、n3 中的一个当选，n1 也已重启，5 个节点的条目 2 完全一致。这两种结局就是 Raft 论文图 8 的 (d) 和 (e)。"
    of: log
challenge:
  text: {en: "n5 is down and n4 is isolated. Get entry 2 committed without n3 receiving the no-op entry.", zh: "n5 已宕机，n4 被隔离。请在 n3 收不到空条目的情况下，让条目 2 提交。"}
  why:
    en: "The entry of term 4 reached a majority without n3, and committing it also committed entry 2."
    zh: "任期 4 的条目不经过 n3 也达到了多数派，条目 2 随它一并提交。"
  steps:
    - do:
        - stop n5
        - isolate n4
    - until: leader() == n1 && match(n1, n3) == 2
  goal: commit(n1) >= 3 && last(n3) < 3
  allowed: [write, stop, start, pause, timeout, cut, heal, slow, messages]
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
