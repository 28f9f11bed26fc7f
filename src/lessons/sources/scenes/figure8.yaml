title: {en: "Figure 8 of the Raft paper", zh: "Raft 论文图 8"}
order: 5
text:
  en: "Continue to (c), then choose: start n5 to overwrite entry 2 (d), or heal all links to commit it (e)."
  zh: "点“继续”到 (c)，再选择结局：启动 n5，条目 2 被覆盖 (d)；或修复所有链路，条目 2 被提交 (e)。"
scenario:
  members: 5
  preVote: false
  checkQuorum: false
  oneEntry: true
  # In (d), n5 must time out twice before any other member does. Its one long timeout lets another member win after (e).
  electionTimeouts: {1: [46], 2: [40], 3: [43], 4: [49], 5: [10, 10, 10, 10, 10, 10, 10, 10, 10, 10, 60]}
steps:
  - do: timeout n2
  - until: all(n => commit(n) == 1)
  - do: timeout n1
  - until: leader() == n1
  - do: split 1,2 | 3,4,5
  - until: match(n1, n2) == 2
  - expect:
      - leader() == n1 && term(n1) == 2
      - terms(n1) == 12 && terms(n2) == 12 && terms(n3) == 1 && terms(n4) == 1 && terms(n5) == 1
  - say:
      en: "(a) n1 to n5 are the paper's S1 to S5, and each entry is a leader's no-op. n1 leads term 2, and has replicated entry 2 only to n2."
      zh: "(a) n1～n5 对应论文的 S1～S5，每个条目都是 Leader 的空条目（no-op）。n1 是任期 2 的 Leader，只把条目 2 复制给了 n2。"
    of: log
  - do: [stop n1, wait 20ms, heal all]
  - until: leader() == n5
  - do: [isolate n5, wait 20ms]
  - expect:
      - role(n1) == stopped && term(n5) == 3 && vote(n2) == 0 && vote(n3) == n5 && vote(n4) == n5 && vote(n5) == n5
      - terms(n1) == 12 && terms(n2) == 12 && terms(n3) == 1 && terms(n4) == 1 && terms(n5) == 13
  - say:
      en: "(b) n1 is down. n3, n4 and n5 elected n5 in term 3. It appended a different entry 2, but was isolated before replicating it."
      zh: "(b) n1 宕机后，n5 凭 n3、n4 和自己的选票当选任期 3 的 Leader，写下另一个条目 2，还没复制出去就被隔离了。"
    of: log
  # n1 loses term 3, in which n3 and n4 have voted.
  - do: [stop n5, rejoin n5, start n1, wait 100ms, timeout n1, wait 100ms, timeout n1]
  - until: leader() == n1
  - do: [cut 1-2, cut 1-4]
  - until: match(n1, n3) == 2
  - do: [heal all, isolate n1, wait 20ms]
  - expect:
      - role(n5) == stopped && leader() == n1 && term(n1) == 4 && all(n => commit(n) == 1)
      - terms(n1) == 124 && terms(n2) == 12 && terms(n3) == 12 && terms(n4) == 1 && terms(n5) == 13
  - say:
      en: "(c) Entry 2, of term 2, is on a majority but uncommitted: n1 counts replicas only for entries of its current term, 4. Choose an ending."
      zh: "(c) 任期 2 的条目 2 已在多数派上，却未提交：n1 只对当前任期（4）的条目按副本数提交。请选择结局。"
    of: log
goal: all(n => terms(n) == 135 && commit(n) == 3)
endings:
  - when: count(n => termAt(n, 2) == 3) >= 3
    text:
      en: "(d) n5 was elected, and its entry of term 3 overwrote entry 2, which a majority had. So n1 was right not to commit. Rewind to (c) for (e)."
      zh: "(d) n5 当选，用任期 3 的条目覆盖了曾在多数派上的条目 2。可见 n1 不提交是对的。回退到 (c) 可再试 (e)。"
  - when: term(n1) == 4 && commit(n1) >= 3
    text:
      en: "(e) n1's entry of term 4 is on a majority, which commits entry 2 too. A log that ends in term 3 can no longer win. Rewind to (c) for (d)."
      zh: "(e) n1 任期 4 的条目已在多数派上，条目 2 随之提交。日志止于任期 3 的节点再也无法当选。回退到 (c) 可再试 (d)。"
  - when: any(n => termAt(n, 2) == 2 && commit(n) >= 3)
    text:
      en: "As in (e), but after another election: the leader committed an entry of its own term, and entry 2 with it. Rewind to (c) for (d)."
      zh: "与 (e) 同理，只是多了选举：Leader 提交了当前任期的条目，条目 2 随之提交。回退到 (c) 可再试 (d)。"
solution:
  - do: [start n5, wait 3s, heal all, wait 1s]
temptation:
  - do: [heal all, wait 1s]
  - expect: commit(n1) == 3 && terms(n2) == 124 && terms(n3) == 124
