title: {en: "A vote that outlasts its term", zh: "任期变了，投票记录还在"}
scenario:
  unsafe: [keep-vote]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - expect: all(n => vote(n) == n1)
  - say:
      en: "All three voted for n1 in term 1. n1 is about to crash."
      zh: "三个节点在任期 1 都投给了 n1。n1 即将宕机。"
    of: n1
  - do: stop n1
  - until: role(n2) == candidate
  - do: wait 50ms
  - expect: term(n3) == 2 && vote(n3) == n1
  - say:
      en: "n3 has moved to term 2, but its votedFor is still n1, so it refuses n2."
      zh: "n3 已进入任期 2，但 votedFor 仍是 n1，所以拒绝了 n2。"
    of: n3
  - do: w = n2$ put z 1
  - until: failed(w)
  - expect: leader() == 0 && term(n2) > 3
  - say:
      en: "A majority is connected, yet the put has timed out. The terms rise, but n2 and n3 will never vote for each other."
      zh: "多数派内部是连通的，写入却超时了。任期不断增加，但 n2 和 n3 永远不会投票给对方。"
    of: stage
