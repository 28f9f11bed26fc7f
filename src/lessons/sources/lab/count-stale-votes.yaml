title: {en: "A vote from the previous term", zh: "上一个任期的选票"}
scenario:
  unsafe: [count-stale-votes]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "n2 is about to lose its link to n3 and campaign in term 2. n1's vote for it will be delayed."
      zh: "n2 与 n3 之间的链路即将断开，n2 随后在任期 2 发起选举。n1 投给它的票会被延迟。"
    of: stage
  - do:
      - cut 2-3
      - hold MsgVoteResp 1>2
      - timeout n2
      - wait 50ms
  - expect: vote(n1) == n2
  - do:
      - cut 2>1
      - timeout n3
      - wait 100ms
      - timeout 2,3
  - until: leader() == n3 && commit(n1) == 3
  - expect: role(n2) == candidate && all(n => term(n) == 3)
  - say:
      en: "Nobody won term 2. n3 has won term 3 with n1's vote, and n2 is a candidate in that term too. The delayed vote is about to arrive."
      zh: "任期 2 无人当选。n3 靠 n1 的一票赢得了任期 3，n2 也是这个任期的 Candidate。那张被延迟的选票即将到达。"
    of: stage
  - do: release
  - until: role(n2) == leader
  - do: wait 5ms
  - expect: leaders() == 2 && all(n => term(n) == 3)
  - say:
      en: "n2 counted n1's vote of term 2 in term 3, which now has two leaders."
      zh: "n2 把 n1 在任期 2 投的票算进了任期 3。任期 3 出现了两个 Leader。"
    of: stage
