title: {en: "How a leader repairs logs", zh: "Leader 如何修复日志"}
chapter: 3
minutes: 6
look: {en: "Compare the logs column by column. Each cell shows the term of its entry.", zh: "逐列比较各节点的日志，每个格子都标有条目的任期。"}
scenario: {electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "n3 is about to be isolated. Meanwhile, clients write k three times."
      zh: "接下来隔离 n3，其间客户端对 k 写入三次。"
    of: log
  - do:
      - isolate n3
      - a = n1$ put k 1
      - wait 100ms
      - b = n1$ put k 2
      - wait 100ms
      - c = n2$ put k 3
      - wait 150ms
  - expect:
      - ok(a) && ok(b) && ok(c)
      - last(n1) == 4 && last(n3) == 1 && !kv(n3, k)
  - ask:
      en: "n3 has missed entries 2 to 4, and now it reconnects. How does it get them?"
      zh: "n3 错过了条目 2 到 4，现在恢复它的连接。它怎样补齐日志？"
    id: missedEntries
    of: log
    answers:
      - text: {en: "It rejects an append; the leader resends", zh: "拒绝追加，Leader 回退重发"}
        isRight: true
        why:
          en: "Each AppendEntries names the index and term of the preceding entry. A follower that lacks that entry rejects it."
          zh: "每条 AppendEntries 都带有前一个条目的索引和任期，Follower 没有该条目就会拒绝。"
      - text: {en: "It requests them from the leader", zh: "主动向 Leader 拉取"}
        why: {en: "Followers never fetch entries. They only respond to the leader.", zh: "Follower 不会主动拉取日志，只会响应 Leader。"}
      - text: {en: "n2 passes them on", zh: "由 n2 转发给它"}
        why: {en: "In Raft, entries flow only from the leader to its followers.", zh: "Raft 的日志只从 Leader 流向 Follower。"}
  - do: rejoin n3
  - until: match(n1, n3) == 4
  - expect:
      - leader() == n1 && term(n3) == 1
      - all(n => last(n) == 4 && kv(n, k) == 3 && rev(n) == 4)
  - say:
      en: "n3 rejected an AppendEntries that required entry 4. n1 lowered its nextIndex for n3, the next entry to send, to 2, and sent entries 2 to 4 again."
      zh: "n1 发来的 AppendEntries 要求已有条目 4，n3 拒绝了。于是 n1 把 n3 的 nextIndex（下一个要发送的条目）回退到 2，重发条目 2 到 4。"
    show: sequence
  - scene:
      members: 7
      electionTimeouts: {1: [10], 2: [19], 3: [18], 4: [17], 5: [16], 6: [15], 7: [14]}
      logs:
        1: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6], term: 7, commit: 3}
        2: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6], term: 7, commit: 3}
        3: {terms: [1, 1, 1, 4], term: 7, commit: 3}
        4: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], term: 7, commit: 3}
        5: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], term: 7, commit: 3}
        6: {terms: [1, 1, 1, 4, 4, 4, 4], term: 7, commit: 3}
        7: {terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], term: 7, commit: 3}
  - say:
      en: "Seven logs after several leader changes (Figure 7 of the Raft paper). Compared with n1, some members lack entries, and some have extra ones."
      zh: "多次更换 Leader 后的 7 份日志（Raft 论文图 7）。与 n1 相比，有的缺少条目，有的多出条目。"
    of: log
  - until: leader() == n1
  - expect:
      - term(n1) == 8 && vote(n4) != n1 && vote(n5) != n1
      - terms(n1) == 11144556668 && terms(n7) == 11122233333
  - ask:
      en: "n1 is the leader of term 8. n7 has eight entries of terms 2 and 3 that n1 lacks. What happens to them?"
      zh: "n1 当选任期 8 的 Leader。n7 有 8 个任期 2 和 3 的条目，n1 都没有。它们会怎样？"
    of: log
    answers:
      - text: {en: "They move behind n1's entries", zh: "挪到 n1 的条目之后"}
        why: {en: "An entry is identified by its index and term, so it never moves.", zh: "条目由索引和任期唯一确定，不能挪动位置。"}
      - text: {en: "They are sent to n1", zh: "回传给 n1"}
        why:
          en: "A leader never takes entries from a follower, and never overwrites its own."
          zh: "Leader 不会从 Follower 获取日志，也不会覆盖自己的日志。"
      - text: {en: "They are overwritten", zh: "被 n1 的日志覆盖"}
        isRight: true
        why:
          en: "None of them is committed. Otherwise n1 could not have been elected without it."
          zh: "它们都没有提交，否则缺少它们的 n1 不可能当选。"
  - until: all(n => commit(n) == 11)
  - expect: leader() == n1 && all(n => terms(n) == 11144556668)
  - say:
      en: "Missing entries, extra entries or both: the leader finds the last entry that matches, and replaces everything after it with its own log."
      zh: "缺条目、多条目，或两者都有，修复方法都一样：Leader 找到最后一个一致的条目，之后的内容一律以自己的日志为准。"
    of: log
challenge:
  text:
    en: "Let n6 and n7 fall ten entries behind, then crash n1. Get both to vote for the new leader before their logs are repaired. You can pause playback to do several things at once."
    zh: "让 n6 和 n7 落后 10 个条目，再让 n1 宕机，并让它们在日志修复之前投票给新 Leader。暂停播放后，可以在同一时刻做多个操作。"
  why:
    en: "n6 and n7 could vote, but not win: the others have newer logs. Any leader can repair them, not only the one whose entries they missed."
    zh: "n6 和 n7 可以投票，但不可能当选，因为其他节点的日志更“新”。任何一任 Leader 都能修复它们，不必是当初写下这些条目的那一任。"
  scenario: {members: 7, electionTimeouts: {1: [10], 2: [17], 3: [18], 4: [19], 5: [19], 6: [12], 7: [14]}}
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: >-
    role(n1) == stopped && leader() > 0
    && count(n => n >= n6 && vote(n) == leader() && term(n) == term(leader()) && last(n) + 10 <= commit(leader())) == 2
  allowed: [write, stop, start, cut, heal, timeout]
  limit: 10m
  hints:
    - en: "Crash n6 and n7, then write ten times: `for i in $(seq 10); do etcdctl put k $i; done`."
      zh: "先让 n6 和 n7 宕机，再写入 10 次：`for i in $(seq 10); do etcdctl put k $i; done`。"
    - en: "A leader repairs a follower as soon as it reaches it. Pause playback, crash n1, start n6 and n7, and then play on."
      zh: "Leader 一连上 Follower 就会修复它。请先暂停播放，让 n1 宕机，启动 n6 和 n7，再继续播放。"
  solution:
    - do:
        - stop n6,n7
        - w = n1$ for i in $(seq 10); do etcdctl put k $i; done
    - until: ok(w) && commit(n2) == 11
    - do: [stop n1, start n6, start n7]
    - until: leader() > 0
  temptation:
    - do:
        - stop n6,n7
        - w = n1$ for i in $(seq 10); do etcdctl put k $i; done
    - until: ok(w)
    - do: [start n6, start n7, wait 500ms, stop n1]
    - until: leader() > 0
  missed:
    - when: role(n1) == stopped && leader() > 0 && (role(n6) == stopped || role(n7) == stopped || parted() > 0)
      text:
        en: "There is a new leader, but n6 and n7 must both be running and connected during the election."
        zh: "新 Leader 已选出，但选举时 n6 和 n7 都必须在运行，并且网络连通。"
    - when: role(n1) == stopped && leader() > 0 && (vote(n6) != leader() || vote(n7) != leader() || commit(leader()) == last(n6) || commit(leader()) == last(n7))
      text:
        en: "n6 and n7 must vote while they are still ten entries behind. Did a leader reach them first?"
        zh: "n6 和 n7 投票时必须仍落后 10 个条目。是不是有 Leader 先连上了它们？"
