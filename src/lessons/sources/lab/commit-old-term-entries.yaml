title: {en: "Figure 8: a committed entry is overwritten", zh: "论文图 8：已提交的条目被覆盖"}
scenario:
  unsafe: [commit-old-term-entries]
  members: 5
  oneEntry: true
  electionTimeouts: {1: [10], 2: [30], 3: [30], 4: [30], 5: [10]}
  logs:
    1: {terms: [1, 2], term: 2, vote: 1, commit: 1}
    2: {terms: [1, 2], term: 2, vote: 1, commit: 1}
    3: {terms: [1], term: 3, vote: 5, commit: 1}
    4: {terms: [1], term: 3, vote: 5, commit: 1}
    5: {terms: [1, 3], term: 3, vote: 5, commit: 1}
steps:
  - say:
      en: "n1 and n2 have an entry of term 2 at index 2, and n5 has one of term 3. n5 is about to crash."
      zh: "在索引 2 上，n1、n2 的条目属于任期 2，n5 的属于任期 3。n5 即将宕机。"
    of: log
  - do:
      - stop n5
      - isolate n4
  - until: leader() == n1 && match(n1, n3) == 2
  - expect: commit(n1) == 2 && kv(n1, i2) == t2
  - say:
      en: "n1 leads term 4. Entry 2 is now on three of five members, so n1 has committed and applied it, although it is from term 2."
      zh: "n1 是任期 4 的 Leader。条目 2 已复制到 5 个节点中的 3 个，n1 便提交并应用了它，尽管它属于任期 2。"
    of: log
  - do:
      - isolate n1
      - stop n1
      - wait 100ms
      - heal
      - start n5
  - until: leader() == n5
  - do: wait 500ms
  - expect: kv(n3, i2) == t3
  - say:
      en: "n5 won, because its last term 3 is newer than 2, and overwrote the committed entry. An entry of term 4 on a majority would have prevented that."
      zh: "n5 最后一个条目的任期是 3，比 2 新，因此当选并覆盖了已提交的条目。如果多数派上有任期 4 的条目，它就无法当选。"
    of: log
