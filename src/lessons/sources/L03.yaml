title: {en: "How a leader repairs logs", zh: "Leader 如何修复日志"}
chapter: 3
minutes: 6
summary:
  en: "The leader moves a follower’s nextIndex back to just after the last entry on which their logs agree. From there on, its entries replace the follower’s."
  zh: "Leader 回退 nextIndex，找到与 Follower 一致的最后一个条目，此后的日志一律以 Leader 为准。"
scenario: {electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - expect: all(n => last(n) == 1)
  - say:
      en: "All three logs match: each has only entry 1, the leader’s no-op. Let us make one fall behind."
      zh: "三份日志完全一致，都只有条目 1，即 Leader 的空条目。我们让其中一份落后。"
    of: log
    draw: [links, roles, log, internalEntries, commit]
    button: {en: "Isolate n3, put 3 times", zh: "隔离 n3，写入 3 次"}
  - do: [isolate n3, "w = n1$ for pet in cat dog fox; do etcdctl put k $pet; done"]
  - until: ok(w) && commit(n2) == 4
  # Reconnect between two heartbeats, so that the put reaches n3 first.
  - until: inFlight(MsgHeartbeatResp)
  - do: wait 30ms
  - expect: last(n1) == 4 && last(n3) == 1
  - say:
      en: "n3 is isolated, and has missed entries 2 to 4."
      zh: "n3 被隔离，错过了条目 2 到 4。"
    of: log
    button: {en: "Reconnect n3, put again", zh: "恢复 n3 的连接，再写入一次"}
  - do: [rejoin n3, n1$ put k owl]
  - until: last(n1) == 5
  - do: wait 5ms
  - expect: inFlight(MsgApp) >= 2 && last(n3) == 1
  - say:
      en: "n1 sends entry 5 in an *AppendEntries* message, with *prevLogIndex* 4: the index of the entry before it."
      zh: "n1 用 *AppendEntries* 消息发送条目 5，并带上前一个条目的索引：*prevLogIndex* 为 4。"
    of: stage
    draw: [+appends, +messageLabels]
  - ask:
      en: "This message is about to reach n3. How will n3 get entries 2 to 4?"
      zh: "这条消息即将到达 n3。n3 怎样补齐条目 2 到 4？"
    id: missedEntries
    of: log
    answers:
      - text: {en: "It rejects the message, and n1 resends", zh: "拒绝这条消息，由 n1 重发"}
        isRight: true
        why:
          en: "A follower’s *nextIndex* is the next entry to send it. n1 moves it back to 2, and resends entries 2 to 5."
          zh: "n1 为每个 Follower 记录 *nextIndex*，即下一个要发送的条目。n1 把这个值回退到 2，重发条目 2 到 5。"
      - text: {en: "It sees the gap, and fetches them from n1", zh: "发现缺口后，主动向 n1 拉取"}
        why:
          en: "Followers never fetch entries. Even without a new write, the leader starts the repair, after a heartbeat reply."
          zh: "Follower 不会主动拉取日志。即使没有新的写入，也是由 Leader 在收到心跳响应后发起修复。"
      - text: {en: "It waits, and n2 passes them on", zh: "等待 n2 把它们转发过来"}
        why:
          en: "In Raft, entries flow only from the leader to its followers."
          zh: "Raft 的日志只从 Leader 流向 Follower。"
  - until: last(n2) == 5
  - do: wait 6ms
  - expect: inFlight(MsgAppResp) >= 2 && last(n3) == 1
  - say:
      en: "A follower must have the entry at prevLogIndex. n3 lacks entry 4, so it rejects: *success* is false in its reply."
      zh: "Follower 必须已有 prevLogIndex 处的条目。n3 缺少条目 4，所以拒绝：响应中的 *success* 为 false。"
    of: stage
    draw: [+replies, -appends]
  - until: commit(n1) == 5
  - do: wait 3ms
  - expect: inFlight(MsgApp) && last(n3) == 1 && match(n1, n3) == 1
  - reveal:
    of: stage
    draw: [-replies, +appends]
  - until: last(n3) == 5
  - do: wait 6ms
  - expect: inFlight(MsgAppResp) && all(n => terms(n) == 11111)
  - say:
      en: "n3 accepts. Its reply tells the leader that their logs match up to entry 5, so n3’s *matchIndex* becomes 5."
      zh: "n3 接受并返回确认。Leader 收到后把 n3 的 *matchIndex* 记为 5，表示双方日志到条目 5 为止都一致。"
    of: n3
    draw: [+replies, -appends]

  - scene:
      members: 7
      electionTimeouts: {1: [10], 2: [19], 3: [18], 4: [17], 5: [16], 6: [15], 7: [14]}
      logs:
        1: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6], term: 7, commit: 9}
        2: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6], term: 7, commit: 9}
        3: {terms: [1, 1, 1, 4], term: 7, commit: 4}
        4: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], term: 7, commit: 9}
        5: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], term: 7, commit: 9}
        6: {terms: [1, 1, 1, 4, 4, 4, 4], term: 7, commit: 5}
        7: {terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], term: 7, commit: 2}
  - expect: termAt(n1, 10) == 6
  - say:
      en: "Many crashes left these logs (the Raft paper’s Figure 7). Cells show terms, which can *never decrease* along a log."
      zh: "换一个经历过多次宕机的集群（Raft 论文图 7）。格子里的数字是任期，在一份日志里从左到右*绝不会减小*。"
    of: log
    draw: [-replies, -internalEntries, +terms]
  - until: leader() == n1
  - do: wait 5ms
  - expect: term(n1) == 8 && terms(n1) == 11144556668 && inFlight(MsgApp) == 6
  - say:
      en: "n1 wins term 8, and must make all logs match. It sends a no-op with prevLogIndex 10 and *prevLogTerm* 6, the term of entry 10."
      zh: "n1 在任期 8 当选，要让所有日志与自己一致。它发出空条目：prevLogIndex 为 10，*prevLogTerm* 为 6，即条目 10 的任期。"
    of: log
    draw: [+appends]
    button: {en: "Pause n2 to n6, watch n7", zh: "挂起 n2 到 n6，只看 n7"}
  # The repair of the other followers would give the answers away.
  - do: ["pause n2,n3,n4,n5,n6", wait 10ms]
  - expect: inFlight(MsgAppResp) == 1 && terms(n7) == 11122233333
  - say:
      en: "We have paused the other followers to focus on n7. Its entry 10 has term 3, but prevLogTerm is 6, so it rejects the message."
      zh: "我们挂起了其他 Follower，只看 n7。它的条目 10 属于任期 3，与 prevLogTerm（6）不符，所以拒绝。"
    of: log
    draw: [+replies, -appends]
  - say:
      en: "In etcd, the rejection carries a *hint* that saves retries: “At index 10 (rejectHint), I have term 3 (logTerm).”"
      zh: "为了减少重试，etcd 的拒绝响应里带有*提示*：“我在索引 10（rejectHint）处的任期是 3（logTerm）。”"
    show: {view: inspector, message: MsgAppResp, member: n7}
  - ask:
      en: "n1 will move nextIndex back just far enough for n7 to accept. Which entries will it send?"
      zh: "n1 将回退 nextIndex，退到 n7 刚好能接受为止。它会发送哪些条目？"
    id: resendFrom
    of: log
    answers:
      - text: {en: "Entries 3 to 11", zh: "条目 3 到 11"}
        why:
          en: "Entry 3 already matches. It is the one at prevLogIndex, so it is checked but not sent."
          zh: "条目 3 本来就一致。它位于 prevLogIndex 处，只用于检查，不必重发。"
      - text: {en: "Entries 4 to 11", zh: "条目 4 到 11"}
        isRight: true
        why:
          en: "The logs of n1 and n7 last agree at entry 3. The hint let n1 skip all its entries of terms above 3 in one step."
          zh: "n1 和 n7 的日志到条目 3 为止都一致。借助提示，n1 一次跳过了所有任期大于 3 的条目。"
      - text: {en: "Entries 10 and 11", zh: "条目 10、11"}
        why:
          en: "Then prevLogIndex would be 9, where the terms differ too. n7 would reject again."
          zh: "那样 prevLogIndex 就是 9，那里的任期也不同，n7 还会拒绝。"
  - until: inFlight(MsgApp)
  - do: wait 4ms
  - expect: inFlight(MsgApp) == 1 && termAt(n1, 3) == termAt(n7, 3) && termAt(n1, 4) > termAt(n7, 10)
  - reveal:
    of: log
    draw: [+appends, -replies]
  - ask:
      en: "n7 has its own entries 4 to 11. What happens to them when the leader’s arrive?"
      zh: "n7 自己也有条目 4 到 11。收到 Leader 的条目后，原有的会怎样？"
    id: staleEntries
    of: log
    answers:
      - text: {en: "They move behind n1’s entries", zh: "挪到 n1 的条目之后"}
        why:
          en: "An entry is identified by its index and term, so it never moves."
          zh: "条目由索引和任期唯一确定，不能挪动位置。"
      - text: {en: "They are sent to n1 to merge", zh: "回传给 n1 合并"}
        why:
          en: "A leader never takes entries from a follower, and never overwrites its own."
          zh: "Leader 不会从 Follower 获取日志，也不会覆盖自己的日志。"
      - text: {en: "They are overwritten with n1’s", zh: "被 n1 覆盖"}
        isRight: true
        why:
          en: "n7’s entries 4 to 11 are now the leader’s. Had the old ones been committed, nobody could have won without them."
          zh: "n7 的条目 4 到 11 已换成 Leader 的。那些旧条目肯定没提交过，否则缺少它们的节点不可能当选。"
  - do: wait 10ms
  - expect: terms(n7) == 11144556668 && terms(n5) == 111445566677
  - reveal:
    of: log
    draw: [-appends]
  - ask:
      en: "We will resume n5. It will get the no-op of term 8, with prevLogIndex 10 and prevLogTerm 6. What will it do?"
      zh: "接下来让 n5 恢复运行。它将收到任期 8 的空条目，prevLogIndex 为 10，prevLogTerm 为 6。它会怎么做？"
    id: longerLog
    of: log
    answers:
      - text: {en: "It replaces entry 11, and keeps 12", zh: "替换条目 11，保留条目 12"}
        why:
          en: "An entry of term 7 cannot follow one of term 8. Everything after a conflict is deleted too."
          zh: "任期 7 的条目不能排在任期 8 的后面。冲突位置之后的条目要一并删除。"
      - text: {en: "It replaces entry 11, and deletes 12", zh: "替换条目 11，删除条目 12"}
        isRight: true
        why:
          en: "The check at index 10 passes. n5’s entry 11 conflicted, so n5 deleted it and everything after it."
          zh: "索引 10 处的检查通过。n5 原来的条目 11 有冲突，所以连同之后的条目一并删除。"
      - text: {en: "It rejects, and keeps 11 and 12", zh: "拒绝，保留条目 11 和 12"}
        why:
          en: "Only the entry at prevLogIndex is checked, and it has term 6. A longer log is no reason to reject."
          zh: "检查只看 prevLogIndex 处的条目，它的任期正是 6。日志更长不是拒绝的理由。"
  - do: [resume n5, wait 7ms]
  - expect: terms(n5) == 11144556668
  - reveal:
    of: log
    button: {en: "Resume the others", zh: "恢复其余节点"}
  - do: resume n2,n3,n4,n6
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
    zh: "让 n6 和 n7 落后 10 个条目，再让 n1 宕机。这两个节点要在追上日志之前投票给新 Leader。暂停后可同时做多个操作。"
  why:
    en: "n6 and n7 could vote, but not win: the others have newer logs. Any leader can repair them, not only the one whose entries they missed."
    zh: "n6 和 n7 可以投票，但不可能当选，因为其他节点的日志更“新”。落后的日志不必由当初写入的 Leader 来补，任何一任都可以。"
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
      zh: "Leader 一连上 Follower 就会补齐日志。请先暂停播放，让 n1 宕机，启动 n6 和 n7，再继续播放。"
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
