title: {en: "Neither log is good enough", zh: "两份日志都不合格"}
scenario:
  unsafe: [term-and-length]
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
      en: "n1's log is longer, and n3's ends in a later term. Next, n2 crashes and n1 rejoins."
      zh: "n1 的日志更长，n3 的最后任期更大。接下来 n2 宕机，n1 恢复连接。"
    of: log
  - do:
      - stop n2
      - wait 50ms
      - heal
  - until: role(n3) == candidate
  - do: wait 50ms
  - expect: term(n1) == 3 && vote(n1) == 0
  - say:
      en: "n3's later last term should decide, but n1 refuses it for its shorter log."
      zh: "n3 的最后任期更大，本应得到选票，n1 却因为它的日志更短而拒绝了。"
    of: n1
  - do: w = n3$ put z 1
  - until: failed(w)
  - expect: leader() == 0 && term(n1) > 4
  - say:
      en: "n3 refuses n1 too, and rightly. The two are a majority, but elect nobody while n2 is down, and the put has timed out."
      zh: "n3 也拒绝了 n1，而这是正确的。两者已构成多数派，但只要 n2 不恢复就选不出 Leader，写入也超时了。"
    of: stage
