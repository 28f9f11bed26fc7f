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
      en: "All three logs match: each has only entry 1, the leader’s no-op. Let us make one fall behind."
      zh: "三份日志完全一致，都只有条目 1，即 Leader 的空条目。我们让其中一份落后。"
    of: log
    draw: [links, roles, log, internalEntries]
    button: {en: "Isolate n3, put 3 times", zh: "隔离 n3，写入 3 次"}
  - do: [isolate n3, "w = n1$ for pet in cat dog fox; do etcdctl put k $pet; done"]
  - until: ok(w) && commit(n2) == 4
  # Reconnect between two heartbeats, so that the put reaches n3 first.
  - until: inFlight(MsgHeartbeatResp)
  - do: wait 30ms
  - expect: last(n1) == 4 && last(n3) == 1
  - ask:
      en: "n3 missed entries 2 to 4 while isolated. How will it get them once it is reconnected?"
      zh: "隔离期间，n3 错过了条目 2 到 4。恢复连接后，它怎样补齐日志？"
    id: missedEntries
    of: log
    answers:
      - text: {en: "It rejects an append; the leader resends", zh: "拒绝追加，Leader 回退重发"}
        isRight: true
        why:
          en: "n1 goes back and resends entries 2 to 5. Without a new write, a heartbeat reply would start this repair."
          zh: "n1 回退，重发条目 2 到 5。即使没有新的写入，心跳响应也会触发修复。"
      - text: {en: "It requests them from the leader", zh: "主动向 Leader 拉取"}
        why: {en: "Followers never fetch entries. They only respond to the leader.", zh: "Follower 不会主动拉取日志，只会响应 Leader。"}
      - text: {en: "n2 passes them on", zh: "由 n2 转发给它"}
        why: {en: "In Raft, entries flow only from the leader to its followers.", zh: "Raft 的日志只从 Leader 流向 Follower。"}
  - do: [rejoin n3, n1$ put k owl]
  - until: last(n1) == 5
  - do: wait 5ms
  - expect: inFlight(MsgApp) >= 2 && last(n3) == 1
  - say:
      en: "The links are back. n1 sends a new write, entry 5, to both followers in *AppendEntries* messages."
      zh: "网络恢复了。这时来了新的写入，n1 用 *AppendEntries* 消息把条目 5 发给两个 Follower。"
    of: stage
    draw: [+appends, +messageLabels]
  - until: last(n2) == 5
  - do: wait 6ms
  - expect: inFlight(MsgAppResp) >= 2 && last(n3) == 1
  - say:
      en: "A follower accepts an entry only if it has the one before. n3 lacks entry 4, and says no."
      zh: "Follower 必须已有前一个条目，才会接受新条目。n3 缺少条目 4，所以拒绝。"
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
      en: "This time there is no gap, so n3 accepts entries 2 to 5. The logs match again."
      zh: "这次日志接得上，n3 接受了条目 2 到 5。三份日志又一致了。"
    of: log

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
  - expect: termAt(n1, 10) == 6
  - say:
      en: "Many crashes left these logs (the Raft paper’s Figure 7). Cells show terms: n1’s entry 10 has term 6."
      zh: "换一个多次宕机后的集群（Raft 论文图 7）。格子里的数字是任期，比如 n1 的条目 10 属于任期 6。"
    of: log
    draw: [-appends, -internalEntries, +terms]
  - expect: last(n2) < last(n1) && last(n3) < last(n1) && last(n4) > last(n1) && last(n5) > last(n1)
  - say:
      en: "Some logs are shorter than the top one, and some are longer. On n7, entries 4 to 11 are different altogether."
      zh: "有的日志比最上面的短，有的更长。n7 上的条目 4 到 11 则完全不同。"
    of: log
  - until: leader() == n1
  - do: wait 3ms
  - expect: termAt(n1, 11) == 8 && count(n => vote(n) == n1) == 5 && vote(n4) != n1 && vote(n5) != n1
  - say:
      en: "Four other members vote for n1. It wins term 8, and appends its no-op, entry 11."
      zh: "另有 4 个节点投票给 n1。它在任期 8 当选，并追加空条目，即条目 11。"
    of: stage
    draw: [+votes]
  - expect: term(n1) == 8 && terms(n1) == 11144556668 && terms(n7) == 11122233333
  - ask:
      en: "n7’s entries 4 to 11 have terms 2 and 3, unlike the leader’s. What happens to them?"
      zh: "n7 的条目 4 到 11 属于任期 2 和 3，与 Leader 的不同。它们会怎样？"
    id: staleEntries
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
          en: "n7’s entries 4 to 11 are now the leader’s. Had the old ones been committed, nobody could have won without them."
          zh: "n7 的条目 4 到 11 已换成 Leader 的。旧条目假如提交过，缺少它们的节点就不可能当选。"
  # n7 is repaired last, so its messages are alone on the stage.
  - do: slow 1-7 200ms
  - until: count(n => commit(n) == 11) == 6
  - expect: count(n => terms(n) == terms(n1)) == 6 && terms(n7) == 11122233333
  - say:
      en: "Five followers already match the leader. We have slowed the link to n7, to see its repair."
      zh: "5 个 Follower 已与 Leader 一致。我们调慢了 n7 的链路，来细看它的修复过程。"
    of: log
  # The label of the slow link would cover the messages. A reset before the next heartbeat would cause duplicate appends.
  - do: [wait 45ms, slow 1-7, wait 1ms]
  - expect: inFlight(MsgAppResp) == 1 && termAt(n7, 10) == 3 && termAt(n1, 10) == 6
  - say:
      en: "n7 rejects the new entry, because entry 10 before it differs: term 3 on n7, but term 6 on n1."
      zh: "n7 拒绝了新条目，因为前面的条目 10 不匹配：在 n7 上属于任期 3，在 n1 上属于任期 6。"
    of: log
    draw: [+replies]
  - expect: termAt(n1, 4) > 3 && termAt(n1, 3) == termAt(n7, 3)
  - say:
      en: "n7’s entries have term 3 at most. n1’s entries 4 to 10 have higher terms, so none can match."
      zh: "n7 的条目任期最大只到 3。n1 的条目 4 到 10 任期都更大，不可能匹配。"
    of: log
  - until: inFlight(MsgApp)
  - do: wait 16ms
  - expect: inFlight(MsgApp) == 1 && terms(n7) == 11122233333
  - say:
      en: "So n1 goes back to entry 3, where their logs agree, and sends n7 everything after it."
      zh: "于是 n1 回退到双方一致的条目 3，把之后的条目全部发给 n7。"
    of: log
    draw: [+appends, -replies]
  - until: terms(n7) == terms(n1)
  - do: wait 3ms
  - reveal:
    of: log
    draw: [-appends]
  - until: all(n => commit(n) == 11)
  - do: wait 300ms
  - expect: leader() == n1 && all(n => terms(n) == 11144556668)
  - say:
      en: "All seven logs now match. Logs that agree on the term of entry 11 also agree on everything before it."
      zh: "7 份日志完全一致了。只要条目 11 的任期相同，它之前的所有条目就一定相同。"
    of: log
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
