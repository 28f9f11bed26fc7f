title: {en: "OK for a write that is then lost", zh: "返回了 OK，写入却丢了"}
scenario:
  unsafe: [answer-before-commit]
  electionTimeouts: {1: [10], 2: [14], 3: [17]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "The leader n1 is about to be isolated, and then gets a write."
      zh: "Leader n1 即将被隔离，随后收到一条写入。"
    of: n1
  - do:
      - isolate n1
      - w = n1$ put x 1
      - wait 20ms
  - expect: ok(w)
  - say:
      en: "The client already has its OK, although only n1 has the entry. Now n1 crashes."
      zh: "条目只在 n1 上，客户端却已经收到了 OK。现在 n1 宕机。"
    of: log
  - do:
      - stop n1
      - heal
  - until: leader() > 0
  - do:
      - wait 200ms
      - r = n2$ get x
  - until: ok(r)
  - expect: prints(r) == ''
  - say:
      en: "The read finds no x. Raft lost nothing that was committed, but the client was told more than Raft had guaranteed."
      zh: "读不到 x。Raft 没有丢失任何已提交的条目，是服务端过早地向客户端做了保证。"
    of: stage
