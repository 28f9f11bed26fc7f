title: {en: "A follower commits its stale entries", zh: "Follower 提交了自己的过时条目"}
scenario:
  unsafe: [raw-heartbeat-commit]
  uneven: {1-2: 0.08}
  electionTimeouts: {1: [10], 2: [19], 3: [19]}
  logs:
    1: {terms: [1, 2, 2], term: 2, vote: 1, commit: 1}
    2: {terms: [1, 1, 1, 1], term: 2, commit: 1}
    3: {terms: [1, 2, 2], term: 2, vote: 1, commit: 1}
steps:
  - say:
      en: "n2 has three stale entries and a slow link to n1, so repairing its log will take a while."
      zh: "n2 有 3 个过时条目，到 n1 的链路又慢，修复它的日志需要一段时间。"
    of: log
  - until: leader() == n1 && commit(n1) == 4
  - say:
      en: "n1 has committed index 4 with n3. Its next heartbeat will pass that index to n2, whose log is not repaired yet."
      zh: "n1 和 n3 已提交到索引 4。下一次心跳会把这个索引发给 n2，而 n2 的日志还没修复。"
    of: log
  - until: commit(n2) == 4
  - do: wait 400ms
  - expect: terms(n2) == 1111 && applied(n2) == 4
  - say:
      en: "n2 has committed and applied its own stale entries. A follower never overwrites what it has committed, so they stay."
      zh: "n2 提交并应用了自己的过时条目。Follower 不会覆盖已提交的条目，所以它们会一直留着。"
    of: log
