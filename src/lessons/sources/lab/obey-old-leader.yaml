title: {en: "An old leader overwrites a committed entry", zh: "旧 Leader 覆盖了已提交的条目"}
scenario:
  unsafe: [obey-old-leader]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "n1 is about to lose its link to n2, and its AppendEntries with x=2 will be delayed on the way to n3."
      zh: "n1 与 n2 之间的链路即将断开，n1 发给 n3 的带有 x=2 的 AppendEntries 会被延迟。"
    of: stage
  - do:
      - cut 1-2
      - hold MsgApp 1>3
      - n1$ put x 2
      - wait 20ms
      - timeout n2
  - until: last(n3) == 3
  - do: cut 2>3
  - until: applied(n2) == 3
  - expect: termAt(n3, 3) == 2 && commit(n3) == 2
  - say:
      en: "n2 has won term 2, and committed its no-op at index 3 with n3. Before n3 learns of the commit, n1's message of term 1 will arrive."
      zh: "n2 赢得任期 2，并靠 n3 提交了索引 3 的空条目。n3 还不知道它已提交，而 n1 在任期 1 发出的消息即将到达。"
    of: log
  - do: release
  - until: termAt(n3, 3) == 1
  - do: wait 30ms
  - say:
      en: "n3 is in term 2, yet it accepted the message and replaced entry 3. The committed entry is now only on n2, which is about to crash."
      zh: "n3 已在任期 2，却接受了这条消息，替换了条目 3。已提交的条目现在只在 n2 上，而 n2 即将宕机。"
    of: log
  - do: stop n2
  - until: leader() > 0
  - do: wait 100ms
  - expect: all(n => kv(n, x) == 2)
  - say:
      en: "n1 and n3 have applied x=2 at index 3, where n2 applied its no-op."
      zh: "在索引 3 上，n1 和 n3 应用了 x=2，而 n2 应用的是空条目。"
    of: log
