title: {en: "Equal logs elect nobody", zh: "日志相同，谁也选不上"}
scenario:
  unsafe: [strictly-newer-log]
  preVote: false
  checkQuorum: false
  logs:
    1: {terms: [1, 1], term: 1, vote: 1, commit: 1}
    2: {terms: [1], term: 1, vote: 1, commit: 1}
    3: {terms: [1], term: 1, vote: 1, commit: 1}
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 3)
  - do:
      - n1$ put x 1
      - wait 200ms
  - expect: all(n => terms(n) == 1122)
  - say:
      en: "n1 was elected while its log was the longest. Now all three logs are equal, and n1 is about to crash."
      zh: "n1 当选时，它的日志最长。现在三份日志完全相同，而 n1 即将宕机。"
    of: log
  - do: stop n1
  - until: role(n2) == candidate
  - do: wait 50ms
  - expect: term(n3) == 3 && vote(n3) == 0
  - say:
      en: "n3 has not voted in term 3, but refuses n2, whose log is only as up to date as its own."
      zh: "n3 在任期 3 还没有投票，却拒绝了 n2，因为 n2 的日志只是和它一样新。"
    of: n3
  - do: w = n2$ put z 1
  - until: failed(w)
  - expect: leader() == 0 && term(n2) > 4
  - say:
      en: "A majority is connected, yet the put has timed out. Only a leader could make one log newer, and nobody can be elected."
      zh: "多数派内部是连通的，写入却超时了。只有 Leader 才能让某份日志变得更新，可是谁也无法当选。"
    of: stage
