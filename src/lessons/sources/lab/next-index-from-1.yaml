title: {en: "The whole log is sent again", zh: "整份日志又发了一遍"}
scenario:
  unsafe: [next-index-from-1]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - do:
      - n1$ put x 2
      - n1$ put x 3
      - n1$ put x 4
      - n1$ put x 5
      - n1$ put x 6
      - n1$ put x 7
      - wait 200ms
  - expect: all(n => commit(n) == 8)
  - say:
      en: "All three have the same eight entries. n1 is about to crash."
      zh: "三个节点都有同样的 8 个条目。n1 即将宕机。"
    of: log
  - do: stop n1
  - until: leader() == n2
  - do: wait 5ms
  - say:
      en: "The new leader n2 starts at nextIndex 1, and sends n3 all nine entries. n3 lacks only the last, the no-op."
      zh: "新 Leader n2 的 nextIndex 从 1 开始，把 9 个条目全部发给 n3。而 n3 只缺最后那个空条目。"
    of: stage
  - until: commit(n3) == 9
  - do: w = n2$ put z 1
  - until: ok(w)
  - say:
      en: "The logs agree, and writes commit. The cost is entries that a follower already has, sent after every election."
      zh: "日志一致，写入照常提交。代价是每次选举后都要重发 Follower 已有的条目。"
    of: log
