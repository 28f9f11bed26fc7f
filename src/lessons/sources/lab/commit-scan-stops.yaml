title: {en: "One old entry blocks every commit", zh: "一个旧条目挡住了所有提交"}
scenario:
  unsafe: [commit-scan-stops]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "n1 is about to replicate x=2, and crash before it can commit it."
      zh: "n1 即将复制 x=2，但来不及提交就会宕机。"
    of: n1
  - do: n1$ put x 2
  - until: last(n2) == 3 && last(n3) == 3
  - do: stop n1
  - until: leader() == n2 && match(n2, n3) == 4
  - do: wait 20ms
  - expect: commit(n2) == 2 && terms(n2) == 1112
  - say:
      en: "A majority has n2's no-op of term 2, which should commit entries 3 and 4. But n2 stops looking at entry 3, because it is of term 1."
      zh: "多数派已持有 n2 在任期 2 的空条目，条目 3 和 4 本应一起提交。但条目 3 属于任期 1，n2 扫描到它就停下了。"
    of: log
  - do: w = n2$ put z 1
  - until: failed(w)
  - expect: commit(n2) == 2 && match(n2, n3) == 5
  - say:
      en: "The next put is on a majority too, and has timed out. The log grows, but the commit index stays at 2."
      zh: "下一条写入也复制到了多数派，却超时了。日志在增长，commit index 始终停在 2。"
    of: log
