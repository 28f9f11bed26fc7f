title: {en: "A stale entry stays in the log", zh: "过时的条目留在了日志里"}
scenario:
  unsafe: [skip-prev-log-check]
  electionTimeouts: {1: [10], 2: [19], 3: [19]}
  logs:
    1: {terms: [1, 2], term: 2, vote: 1, commit: 1}
    2: {terms: [1, 1], term: 2, commit: 1}
    3: {terms: [1, 2], term: 2, vote: 1, commit: 1}
steps:
  - say:
      en: "n2 has a stale entry of term 1 at index 2. The next leader's first AppendEntries should reveal the conflict."
      zh: "n2 在索引 2 有一个任期 1 的过时条目。新 Leader 的第一条 AppendEntries 本应发现这个冲突。"
    of: log
  - until: leader() == n1
  - do: wait 300ms
  - expect:
      - terms(n2) == 113 && terms(n1) == 123
      - kv(n2, i2) == t1 && kv(n3, i2) == t2
  - say:
      en: "n2 appended entry 3 without checking the term of entry 2. It then applied its stale entry, and the stores differ."
      zh: "n2 没有检查条目 2 的任期就追加了条目 3，随后应用了自己的过时条目，各节点的数据不再一致。"
    of: log
