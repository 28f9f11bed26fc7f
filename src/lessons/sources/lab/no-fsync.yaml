title: {en: "A power failure after OK", zh: "返回 OK 之后断电"}
scenario:
  unsafe: [no-fsync]
  electionTimeouts: {1: [10], 2: [14], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: wait 1200ms
  - say:
      en: "n3 is about to be isolated. n1 and n2 will acknowledge a write that is only in their page caches."
      zh: "n3 即将被隔离。接下来的写入只进了 n1、n2 的页缓存，它们就会确认。"
    of: stage
  - do:
      - isolate n3
      - w = n1$ put x 1
  - until: ok(w)
  - do: wait 150ms
  - expect: kv(n1, x) == 1 && kv(n2, x) == 1
  - say:
      en: "x=1 is committed, and the client got OK. Now n1 and n2 lose power."
      zh: "x=1 已提交，客户端收到了 OK。现在 n1 和 n2 断电。"
    of: log
  - do:
      - stop n1,n2
      - heal
      - wait 1s
      - start n2
  - until: leader() > 0
  - do:
      - wait 300ms
      - r = n2$ get x
  - until: ok(r)
  - expect: all(n => kv(n, x) == '')
  - say:
      en: "n2 restarted without the entry, and formed a majority with n3. The acknowledged write is on no disk."
      zh: "n2 重启后已没有这个条目，又和 n3 组成了多数派。已确认的写入不在任何一块磁盘上。"
    of: log
