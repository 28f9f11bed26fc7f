title: {en: "A heartbeat clears a vote", zh: "心跳清除了投票记录"}
scenario:
  unsafe: [append-clears-vote]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "n2 and n3 are about to lose their link and both campaign. n3's RequestVote to n1 will be delayed, and n2's entries will be lost."
      zh: "n2 与 n3 之间的链路即将断开，两者同时发起选举。n3 发给 n1 的 RequestVote 会被延迟，n2 发出的条目会丢失。"
    of: stage
  - do:
      - cut 2-3
      - hold MsgVote 3>1
      - drop MsgApp 2>1
      - timeout 2,3
  - until: leader() == n2
  - expect: vote(n1) == n2
  - until: vote(n1) == 0
  - do: wait 20ms
  - say:
      en: "n2 won term 2 with n1's vote. Its heartbeat then cleared n1's votedFor, although the term is the same. n3's request is about to arrive."
      zh: "n2 靠 n1 的一票赢得了任期 2。任期没有变，它的心跳却清除了 n1 的 votedFor。n3 的请求即将到达。"
    of: n1
  - do: release MsgVote 3>1
  - until: role(n3) == leader
  - do: wait 5ms
  - expect: leaders() == 2 && all(n => term(n) == 2)
  - say:
      en: "n1 voted a second time in term 2, for n3. That term now has two leaders."
      zh: "n1 在任期 2 又给 n3 投了一票。同一任期出现了两个 Leader。"
    of: stage
