title: {en: "A new leader returns an old value", zh: "新 Leader 返回了旧值"}
scenario:
  unsafe: [read-before-first-commit]
  electionTimeouts: {1: [10], 2: [12], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - old = n1$ put x old
      - wait 300ms
  - say:
      en: "x is old. n1 will commit x=new with n2, and crash before n2 learns of the commit."
      zh: "x 的值是 old。n1 将靠 n2 提交 x=new，但 n2 还没得知提交，n1 就宕机了。"
    of: stage
  - do:
      - isolate n3
      - new = n1$ put x new
  - until: ok(new)
  - do:
      - isolate n1
      - stop n1
      - wait 50ms
      - heal
      - drop MsgApp 2>3
  - until: leader() == n2
  - say:
      en: "n2 leads and has x=new, but its commit index is still before that entry. Its appends to n3 are being dropped. Next, a client reads x."
      zh: "n2 已当选，日志里有 x=new，但 commit index 还在这个条目之前。它发给 n3 的 AppendEntries 正被丢弃。接下来有客户端读取 x。"
    of: log
  - do:
      - r = n2$ get x
      - wait 60ms
  - expect: prints(r) == 'x old'
  - say:
      en: "A majority confirmed that n2 leads, yet it returned old. Only committing an entry of its own term brings its commit index up to date."
      zh: "多数派确认了 n2 是 Leader，它却返回了 old。只有提交本任期的一个条目，它的 commit index 才会追上来。"
    of: n2
