title: {en: "A shorter log of the same term wins", zh: "任期相同但更短的日志当选"}
scenario:
  unsafe: [last-term-only]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "n3 is about to be isolated, and will miss one write."
      zh: "n3 即将被隔离，会错过一条写入。"
    of: n3
  - do:
      - isolate n3
      - a = n1$ put x 2
      - wait 100ms
  - expect: ok(a) && terms(n2) == 111 && terms(n3) == 11
  - say:
      en: "x=2 is committed on n1 and n2. All three logs end in term 1. Next, n1 crashes, and n3 rejoins and campaigns."
      zh: "x=2 已在 n1 和 n2 上提交。三份日志的最后一个条目都属于任期 1。接下来 n1 宕机，n3 恢复连接并发起选举。"
    of: log
  - do:
      - stop n1
      - wait 50ms
      - heal
      - timeout n3
  - until: leader() == n3
  - do: wait 5ms
  - expect: vote(n2) == n3 && termAt(n3, 3) == 2
  - say:
      en: "n2 saw the same last term and voted for n3, whose log was shorter. The new leader has its no-op at the index of the committed x=2."
      zh: "n2 看到最后任期相同，就把票投给了日志更短的 n3。在已提交的 x=2 所在的索引上，新 Leader 写下了自己的空条目。"
    of: log
