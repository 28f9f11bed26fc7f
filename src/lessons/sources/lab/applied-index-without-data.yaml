title: {en: "Equal logs, different data", zh: "日志相同，数据不同"}
scenario:
  unsafe: [applied-index-without-data]
  electionTimeouts: {1: [10], 2: [15], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - a = n1$ put x 1
      - wait 300ms
      - b = n1$ put x 2
      - wait 150ms
  - expect: all(n => kv(n, x) == 2)
  - say:
      en: "Every member has applied x=2. n2 is about to crash, with its applied index saved but not this change."
      zh: "所有节点都已应用 x=2。n2 即将宕机：它的 applied index 已保存，这次变更却没有。"
    of: n2
  - do:
      - stop n2
      - wait 300ms
      - start n2
      - wait 300ms
      - r = n2$ get x
  - until: ok(r)
  - expect:
      - applied(n1) == applied(n2)
      - kv(n1, x) == 2 && prints(r) == 'x 1'
  - say:
      en: "n2 skipped the entry as already applied, and returns x=1. The logs are identical, so Raft will never repair this."
      zh: "n2 以为该条目已经应用，跳过了它，于是返回 x=1。各节点的日志完全相同，Raft 永远不会修复这个差异。"
    of: n2
