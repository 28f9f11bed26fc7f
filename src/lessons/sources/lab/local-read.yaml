title: {en: "A replaced leader serves a read", zh: "已被取代的 Leader 处理读请求"}
scenario:
  unsafe: [local-read]
  electionTimeouts: {1: [10], 2: [14, 10], 3: [18, 16]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - old = n1$ put x old
      - wait 1050ms
  - say:
      en: "x is old. The leader n1 is about to be isolated, and will not notice for a while."
      zh: "x 的值是 old。Leader n1 即将被隔离，而且一时察觉不到。"
    of: n1
  - do: isolate n1
  - until: leaders() == 2
  - do: new = n2$ put x new
  - until: ok(new)
  - say:
      en: "The new leader n2 has committed x=new, and the client got OK. Next, a client reads x from n1."
      zh: "新 Leader n2 已提交 x=new，客户端收到了 OK。接下来有客户端向 n1 读取 x。"
    of: n1
  - do:
      - r = n1$ get x
      - wait 20ms
  - expect: prints(r) == 'x old'
  - say:
      en: "n1 returned old. With ReadIndex it would have waited for a majority's confirmation, which never comes."
      zh: "n1 返回了 old。如果使用 ReadIndex，它必须等多数派确认，而这个确认永远不会到来。"
    of: n1
