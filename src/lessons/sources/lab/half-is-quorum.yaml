title: {en: "Both halves commit", zh: "两半各自提交"}
scenario:
  unsafe: [half-is-quorum]
  members: 4
  electionTimeouts: {1: [10], 2: [19], 3: [13], 4: [17]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "Four members are about to be partitioned two and two. Each half will count as a quorum."
      zh: "4 个节点即将被分成 2 + 2，每一半都会被当成多数派。"
    of: stage
  - do:
      - split 1,2 | 3,4
      - a = n1$ put x left
  - until: ok(a)
  - say:
      en: "n1 has committed x=left with n2 alone. n3 and n4 know nothing of it."
      zh: "n1 只靠 n2 就提交了 x=left，n3、n4 毫不知情。"
    of: log
  - until: role(n3) == leader
  - do:
      - b = n3$ put x right
      - wait 300ms
  - expect:
      - ok(b)
      - kv(n2, x) == left && kv(n4, x) == right
  - say:
      en: "Both clients got OK, and the halves have committed different entries at index 2. With a quorum of three, neither could commit."
      zh: "两个客户端都收到了 OK，两边在索引 2 提交了不同的条目。如果需要 3 个节点确认，哪边都无法提交。"
    of: log
