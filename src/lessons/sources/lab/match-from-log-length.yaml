title: {en: "An acknowledgement counts for too much", zh: "一次确认被多算了一个条目"}
scenario:
  unsafe: [match-from-log-length]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      # An acknowledgement of the no-op that arrived after this put would already count for too much.
      - wait 100ms
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "Two writes are about to reach n1. Its outgoing links fail after it has replicated the first."
      zh: "n1 即将收到两条写入。第一条复制出去之后，它发出的消息就全部丢失。"
    of: stage
  - do: n1$ put x 2
  - until: last(n2) == 3 && last(n3) == 3
  - do:
      - cut 1>2,3
      - b = n1$ put x 3
  - until: ok(b)
  - expect: match(n1, n2) == 4 && last(n2) == 3 && last(n3) == 3
  - say:
      en: "The followers acknowledged entry 3, but n1 set their matchIndex to its own last index, 4. It has committed x=3, which nobody else has, and is about to crash."
      zh: "Follower 确认的是条目 3，n1 却把它们的 matchIndex 设成了自己的最后索引 4。它提交了只有自己才有的 x=3，而且即将宕机。"
    of: log
  - do: stop n1
  - until: leader() == n2
  - do: wait 100ms
  - expect: all(n => kv(n, x) == 2)
  - say:
      en: "The new leader lacks x=3, for which the client got OK."
      zh: "新 Leader 上没有 x=3，而客户端早已收到 OK。"
    of: log
