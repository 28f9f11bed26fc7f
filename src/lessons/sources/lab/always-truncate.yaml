title: {en: "A late message deletes an entry", zh: "迟到的消息删掉了条目"}
scenario:
  unsafe: [always-truncate]
  electionTimeouts: {1: [10], 2: [12], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: wait 300ms
  - say:
      en: "n3 is about to be isolated. Two writes follow, and the AppendEntries with the first is delayed on its way to n2."
      zh: "n3 即将被隔离。接着有两条写入，其中第一条的 AppendEntries 在发往 n2 的途中被延迟。"
    of: stage
  - do:
      - isolate n3
      - reorder 1>2 400ms
      - a = n1$ put x 1
      - wait 5ms
      - reorder 1>2 0ms
      - b = n1$ put x 2
  - until: last(n2) == 3
  - do: slow 1>2 500ms
  - until: ok(b)
  - expect: last(n2) == 3
  - say:
      en: "n1 has resent both entries, and committed them with n2. The delayed message, which has only entry 2, is still in flight."
      zh: "n1 重发了两个条目，并靠 n2 提交了它们。那条只带条目 2 的旧消息还在路上。"
    of: log
  - until: last(n2) == 2
  - say:
      en: "n2 has cut its log after entry 2, although nothing conflicted. The committed x=2 is now only on n1, which is about to crash."
      zh: "并没有任何冲突，n2 却截掉了条目 2 之后的日志。已提交的 x=2 现在只在 n1 上，而 n1 即将宕机。"
    of: log
  - do:
      - isolate n1
      - stop n1
      - wait 50ms
      - heal
  - until: leader() > 0
  - do: wait 300ms
  - expect: all(n => kv(n, x) == 1)
  - say:
      en: "The new leader lacks x=2, for which the client got OK."
      zh: "新 Leader 上没有 x=2，而客户端早已收到 OK。"
    of: log
