title: {en: "One round trip for each missing entry", zh: "每缺一个条目，就多一次往返"}
scenario:
  unsafe: [ignore-rejection-hint]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "n3 is about to be isolated, and will miss six writes. Then n1 crashes, and n3 rejoins."
      zh: "n3 即将被隔离，会错过 6 条写入。随后 n1 宕机，n3 恢复连接。"
    of: n3
  - do:
      - isolate n3
      - n1$ put x 2
      - n1$ put x 3
      - n1$ put x 4
      - n1$ put x 5
      - n1$ put x 6
      - n1$ put x 7
      - wait 100ms
      - stop n1
      - wait 50ms
      - heal
  - until: leader() == n2
  - do: wait 15ms
  - expect: last(n2) == 9 && last(n3) == 2
  - say:
      en: "n3 rejects the new leader's AppendEntries, with a hint that its log ends at index 2. n2 will ignore that, and lower nextIndex by one."
      zh: "n3 拒绝了新 Leader 的 AppendEntries，并提示自己的日志只到索引 2。n2 会忽略提示，只把 nextIndex 减 1。"
    of: log
  - until: commit(n3) == 9
  - do: w = n2$ put z 1
  - until: ok(w)
  - say:
      en: "The logs agree, and writes commit. n2 went back six times, where once is enough with the hint."
      zh: "日志一致，写入照常提交。n2 回退了 6 次，而利用提示只需 1 次。"
    of: log
