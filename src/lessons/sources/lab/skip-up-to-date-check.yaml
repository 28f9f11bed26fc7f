title: {en: "A stale member wins the election", zh: "日志落后的节点当选"}
scenario:
  unsafe: [skip-up-to-date-check]
  electionTimeouts: {1: [10], 2: [19], 3: [12]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "n3 is about to be isolated, so it will miss the next write."
      zh: "n3 即将被隔离，收不到下一条写入。"
    of: n3
  - do:
      - isolate n3
      - w = n1$ put x 1
  - until: ok(w)
  - do:
      - isolate n1
      - stop n1
      - heal
  - say:
      en: "x=1 was committed on n1 and n2, and the client got OK. n1 has crashed. n3 will time out first, and n2 should reject it."
      zh: "x=1 已在 n1、n2 上提交，客户端收到了 OK。随后 n1 宕机。n3 会先超时，n2 本应拒绝给它投票。"
    of: log
  - until: leader() == n3
  - do:
      - wait 300ms
      - r = n2$ get x
  - until: ok(r)
  - expect: kv(n2, x) == ''
  - say:
      en: "n2 voted without comparing logs. n3 overwrote entry 2, and the acknowledged write is gone."
      zh: "n2 没有比较日志就投了票。n3 覆盖了条目 2，已确认的写入丢失了。"
    of: log
