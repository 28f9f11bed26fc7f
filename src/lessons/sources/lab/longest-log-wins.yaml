title: {en: "A longer but older log wins", zh: "更长但更旧的日志当选"}
scenario:
  unsafe: [longest-log-wins]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "The leader n1 is about to be isolated. It will append three writes that it cannot commit."
      zh: "Leader n1 即将被隔离，之后它会追加三条无法提交的写入。"
    of: n1
  - do:
      - isolate n1
      - n1$ put y 1
      - n1$ put y 2
      - n1$ put y 3
  - until: leader() == n2 && commit(n3) == 3
  - do:
      - a = n2$ put x 2
      - wait 100ms
  - expect: ok(a) && terms(n1) == 11111 && terms(n3) == 1122
  - say:
      en: "n2 and n3 have committed x=2 in term 2. n1's log is longer, but ends in term 1. Next, n2 crashes, and n1 restarts and rejoins."
      zh: "n2 和 n3 在任期 2 提交了 x=2。n1 的日志更长，但最后一个条目属于任期 1。接下来 n2 宕机，n1 重启并恢复连接。"
    of: log
  - do:
      - stop n2
      - stop n1
      - wait 50ms
      - heal
      - start n1
      - wait 50ms
      - timeout n1
      - wait 100ms
      - timeout n1
  - until: leader() == n1
  - do: wait 5ms
  - expect: vote(n3) == n1 && termAt(n1, 4) == 1
  - say:
      en: "n3 voted for n1, because five entries are more than four. The new leader lacks the committed x=2."
      zh: "5 个条目比 4 个多，于是 n3 把票投给了 n1。新 Leader 上没有已提交的 x=2。"
    of: log
