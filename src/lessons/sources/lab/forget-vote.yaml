title: {en: "Two votes in one term", zh: "一个任期投了两票"}
scenario:
  unsafe: [forget-vote]
  electionTimeouts: {1: [19], 2: [10], 3: [15]}
steps:
  - say:
      en: "n2 and n3 are about to lose their link, so either needs n1's vote to win."
      zh: "n2 与 n3 之间的链路即将断开，它们都要靠 n1 的一票才能当选。"
    of: stage
  - do: cut 2-3
  - until: role(n2) == leader
  - do:
      - isolate n2
      - stop n1
      - wait 50ms
      - start n1
      - wait 10ms
  - expect: term(n1) == 1 && vote(n1) == 0
  - say:
      en: "n2 won term 1 with n1's vote. n1 has restarted, still in term 1, but its vote was not on disk."
      zh: "n2 靠 n1 的一票赢得了任期 1。n1 已重启，任期仍是 1，但它的投票没有落盘。"
    of: n1
  - do: timeout n3
  - until: role(n3) == leader
  - do: wait 50ms
  - expect: term(n2) == 1 && term(n3) == 1
  - say:
      en: "n1 voted again in term 1, this time for n3. One term now has two leaders."
      zh: "n1 在任期 1 又投了一票，这次投给了 n3。同一任期出现了两个 Leader。"
    of: stage
