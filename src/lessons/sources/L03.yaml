title: {en: "How a leader repairs logs", zh: "Leader 如何修复日志"}
chapter: 3
minutes: 6
summary:
  en: "The leader moves a follower’s nextIndex, the next entry to send, back to where their logs agree. It replaces everything after that with its own entries."
  zh: "Leader 把 Follower 的 nextIndex（下一个要发送的条目）回退到双方日志一致的位置，之后的内容一律以自己的日志为准。"
scenario: {electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - expect: all(n => last(n) == 1)
  - say:
      en: "All three logs match. Let us make n3 miss some writes."
      zh: "三份日志现在完全一致。我们让 n3 错过几次写入。"
    of: log
    draw: [links, roles, log, commit]
    button: {en: "Isolate n3, put 3 times", zh: "隔离 n3，写入 3 次"}
  - do: [isolate n3, "w = n1$ for pet in cat dog fox; do etcdctl put k $pet; done"]
  - until: ok(w) && commit(n2) == 4
  # Reconnect between two heartbeats, so that the put reaches n3 first.
  - until: inFlight(MsgHeartbeatResp)
  - do: wait 30ms
  - expect: last(n1) == 4 && last(n3) == 1
  - ask:
      en: "While isolated, n3 missed entries 2 to 4. How will it get them once it is reconnected?"
      zh: "隔离期间，n3 错过了条目 2 到 4。恢复连接后，它怎样补齐日志？"
    id: missedEntries
    of: log
    answers:
      - text: {en: "It rejects an append; the leader resends", zh: "拒绝追加，Leader 回退重发"}
        isRight: true
        why:
          en: "n1 goes back and resends from entry 2. Without a new write, n3’s next heartbeat reply would have started this repair."
          zh: "n1 回退到条目 2，从那里重发。即使没有新的写入，n3 的下一次心跳响应也会触发修复。"
      - text: {en: "It requests them from the leader", zh: "主动向 Leader 拉取"}
        why: {en: "Followers never fetch entries. They only respond to the leader.", zh: "Follower 不会主动拉取日志，只会响应 Leader。"}
      - text: {en: "n2 passes them on", zh: "由 n2 转发给它"}
        why: {en: "In Raft, entries flow only from the leader to its followers.", zh: "Raft 的日志只从 Leader 流向 Follower。"}
  - do: [rejoin n3, n1$ put k owl]
  - until: last(n1) == 5
  - do: wait 5ms
  - expect: inFlight(MsgApp) >= 2 && last(n3) == 1
  - say:
      en: "n3 is back. n1 sends a new write, entry 5, in an *AppendEntries* message."
      zh: "n3 恢复了连接。这时来了新的写入，n1 用 *AppendEntries* 消息发出条目 5。"
    of: stage
    draw: [+appends, +messageLabels, +terms]
  - until: last(n2) == 5
  - do: wait 6ms
  - expect: inFlight(MsgAppResp) >= 2 && last(n3) == 1
  - say:
      en: "To accept entry 5, a follower needs the leader’s entry 4. n3 lacks it, and says no."
      zh: "要接受条目 5，Follower 必须已有 Leader 的条目 4。n3 没有，所以拒绝。"
    of: stage
    draw: [+replies, -appends]
  - until: commit(n1) == 5
  - do: wait 3ms
  - expect: inFlight(MsgApp) && last(n3) == 1
  - reveal:
    of: stage
    draw: [-replies, +appends]
  - until: all(n => commit(n) == 5)
  - expect: leader() == n1 && all(n => terms(n) == 11111 && kv(n, k) == owl)
  - say:
      en: "n3 does have entry 1, so it accepts entries 2 to 5. The logs match again."
      zh: "n3 有条目 1，于是接受了条目 2 到 5。三份日志又一致了。"
    of: log

  - scene:
      members: 7
      # n7 is repaired last, so its messages are alone on the stage.
      uneven: {1-7: 0.08}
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
      en: "Here is another cluster, after many crashes (Figure 7 of the Raft paper). Each cell shows its entry’s term."
      zh: "换一个经历过多次宕机的集群（Raft 论文图 7）。格子里的数字是条目的任期。"
    of: log
    draw: [-appends, +internalEntries]
  - expect: last(n2) < last(n1) && last(n3) < last(n1) && last(n4) > last(n1) && last(n5) > last(n1)
  - say:
      en: "Compare each log with the top one: n3 lacks entries, n5 has extra ones, and n7 has different ones."
      zh: "和最上面的日志比一比：n3 缺少条目，n5 多出条目，n7 的条目不一样。"
    of: log
  - until: inFlight(MsgVoteResp) == 5
  - do: wait 4ms
  - expect: role(n1) == candidate && count(n => vote(n) == n1) == 4 && vote(n4) != n1 && vote(n5) != n1
  - say:
      en: "n1 asks for votes. Members with outdated logs can still vote. n4 and n5 refuse, because their extra entries are newer."
      zh: "n1 发起选举。日志较旧的节点照样能投票；n4 和 n5 多出的条目比它的新，所以拒绝。"
    of: stage
    draw: [+votes]
  - until: leader() == n1
  - do: wait 3ms
  - expect: term(n1) == 8 && terms(n1) == 11144556668 && terms(n7) == 11122233333
  - ask:
      en: "n1 now leads term 8. What happens to n7’s entries of terms 2 and 3, which n1 lacks?"
      zh: "n1 当选任期 8 的 Leader。n7 那些任期 2 和 3 的条目，n1 都没有。它们会怎样？"
    of: log
    draw: [-votes]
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
          en: "n1 is about to replace n7’s entries 4 to 11. Had they been committed, n1 could not have been elected without them."
          zh: "n7 的条目 4 到 11 即将被覆盖。假如它们提交过，缺少这些条目的 n1 就不可能当选。"
  - until: count(n => commit(n) == 11) == 6
  - expect: count(n => terms(n) == terms(n1)) == 6 && terms(n7) == 11122233333
  - say:
      en: "n1 has repaired five followers. Only n7, whose link is slow, still has its old log."
      zh: "n1 已经修复了 5 个 Follower。只有 n7 因为链路慢，日志还是老样子。"
    of: log
    draw: [+latencies]
  - until: term(n7) == 8 && inFlight(MsgApp) == 0
  - do: wait 30ms
  - expect: inFlight(MsgAppResp) == 1 && termAt(n7, 10) == 3 && termAt(n1, 10) == 6
  - say:
      en: "n7 rejects n1’s entry 11, because entry 10 differs: it has term 3 on n7, but 6 on n1."
      zh: "n7 拒绝了 n1 的条目 11，因为条目 10 不匹配：它在 n7 上属于任期 3，在 n1 上属于任期 6。"
    of: log
    draw: [+replies, -latencies]
  - expect: termAt(n1, 4) > 3 && termAt(n1, 3) == termAt(n7, 3)
  - say:
      en: "n7’s entries have term 3 at most. n1’s entries 4 to 10 have higher terms, so none can match."
      zh: "n7 的条目任期最大只到 3。n1 的条目 4 到 10 任期都更大，不可能匹配。"
    of: log
  - until: inFlight(MsgApp)
  - do: wait 20ms
  - expect: inFlight(MsgApp) == 1 && terms(n7) == 11122233333
  - say:
      en: "So n1 goes back to entry 3, where their logs agree, and sends n7 everything after it."
      zh: "于是 n1 回退到双方一致的条目 3，把之后的条目全部发给 n7。"
    of: stage
    draw: [+appends, -replies]
  - do: wait 20ms
  - expect: terms(n7) == 11122233333
  - reveal:
    of: log
    draw: [+notes]
  - until: all(n => commit(n) == 11)
  - do: wait 300ms
  - expect: leader() == n1 && all(n => terms(n) == 11144556668)
  - say:
      en: "n7’s entries of terms 2 and 3 are gone. All seven logs match."
      zh: "n7 那些任期 2 和 3 的条目不见了，7 份日志完全一致。"
    of: log
    draw: [-appends]
challenge:
  text:
    en: "Let n6 and n7 fall ten entries behind, then crash n1. Both must vote for the new leader before they catch up. Pause to do several things at once."
    zh: "让 n6 和 n7 落后 10 个条目，再让 n1 宕机。两者须在追上之前投票给新 Leader。暂停后可同时做多个操作。"
  why:
    en: "n6 and n7 could vote, but not win: the others have newer logs. Any leader can repair them, not only the one whose entries they missed."
    zh: "n6 和 n7 可以投票，但不可能当选，因为其他节点的日志更“新”。任何一任 Leader 都能修复它们，不必是当初写下这些条目的那一任。"
  scenario: {members: 7, electionTimeouts: {1: [10], 2: [17], 3: [18], 4: [19], 5: [19], 6: [12], 7: [14]}}
  draw: [links, roles, terms, log, commit, internalEntries, appends, votes, messageLabels]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: >-
    role(n1) == stopped && leader() > 0
    && count(n => n >= n6 && vote(n) == leader() && term(n) == term(leader()) && last(n) + 10 <= commit(leader())) == 2
  allowed: [write, stop, start, cut, heal, timeout]
  limit: 10m
  hints:
    - en: "Crash n6 and n7, then write ten times: `for i in $(seq 10); do etcdctl put k $i; done`{prompt}."
      zh: "先让 n6 和 n7 宕机，再写入 10 次：`for i in $(seq 10); do etcdctl put k $i; done`{prompt}。"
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
