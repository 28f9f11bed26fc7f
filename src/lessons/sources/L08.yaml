title: {en: "The election restriction", zh: "选举限制：谁能当 Leader"}
chapter: 3
minutes: 4
look:
  en: "The writes are placeholders: i3=t2 is index 3, term 2."
  zh: "写入的内容只是占位：i3=t2 表示索引 3、任期 2。"
scenario:
  electionTimeouts: {1: [12, 19], 2: [15], 3: [19]}
  logs:
    1: {terms: [1, 1, 1, 1], term: 2, commit: 2}
    2: {terms: [1, 1, 2], term: 2, vote: 2, commit: 1}
    3: {terms: [1, 1], term: 2, vote: 2, commit: 2}
steps:
  - say:
      en: "There is no leader now. n1 led term 1 and wrote four entries, of which two reached the others. n2 led term 2 and wrote one, which reached nobody. Now n3 crashes."
      zh: "现在没有 Leader。n1 曾是任期 1 的 Leader，写了 4 个条目，只有前 2 个复制了出去；n2 曾是任期 2 的 Leader，写了 1 个条目，没来得及复制。接下来 n3 宕机。"
    of: log
  - do: [stop n3, wait 20ms]
  - expect: terms(n1) == 1111 && commit(n1) == 2 && terms(n2) == 112 && commit(n2) == 1
  - ask:
      en: "n1 has four entries and commit index 2. n2 has three entries, the last of term 2, and commit index 1. Who can be elected?"
      zh: "n1 有 4 个条目，commit index 是 2；n2 有 3 个条目，最后一个属于任期 2，commit index 是 1。谁能当选？"
    id: whoCanWin
    of: log
    answers:
      - text: {en: "n1: its commit index is higher", zh: "n1：commit index 更大"}
        why:
          en: "Voters never compare commit indexes: a member may not have heard of a commit yet."
          zh: "投票时不比较 commit index：节点可能只是还没收到提交的消息。"
      - text: {en: "n1: its log is longer", zh: "n1：日志更长"}
        why: {en: "Length counts only if the last entries have the same term.", zh: "只有最后一个条目的任期相同，才比较长度。"}
      - text: {en: "n2: its last term is higher", zh: "n2：末尾条目的任期更大"}
        isRight: true
        why:
          en: "Voters compare the last entries, first by term and then by index. Term 2, index 3 beats term 1, index 4."
          zh: "投票时比较最后一个条目，先比任期，再比索引：任期 2、索引 3 胜过任期 1、索引 4。"
  - until: role(n1) == preCandidate
  - do: wait 30ms
  - expect: leader() == 0 && term(n1) == 2 && role(n2) == follower
  - say:
      en: "n1 timed out first, but n2 rejected its PreVote: n2's own log is more up-to-date. Its server log shows both last entries."
      zh: "n1 先超时，但 n2 拒绝了它的 PreVote 请求，因为 n2 自己的日志更“新”。n2 的服务日志列出了双方的最后一个条目。"
    id: voteRejected
    of: memberLog
    show: {view: memberLog, member: n2, line: rejected MsgPreVote}
  - until: leader() == n2 && all(n => commit(n) == 4)
  - expect: term(n2) == 3 && vote(n1) == n2 && all(n => terms(n) == 1123)
  - say:
      en: "n2 won with n1's vote, and overwrote n1's entries 3 and 4. They were never committed, so no client got an OK for them."
      zh: "n2 得到 n1 的选票而当选，并覆盖了 n1 的条目 3 和 4。这两个条目从未提交，客户端也没有收到过 OK。"
    of: log
  - do: start n3
  - until: all(n => commit(n) == 4) && terms(n3) == 1123
  - say:
      en: "Committed entries are safe: a quorum has each of them. A candidate that lacks one needs a vote from that quorum, whose members all have a more up-to-date log."
      zh: "已提交的条目不会丢：它存在于多数派上。缺少它的 Candidate 至少需要其中一个节点的选票，而这些节点的日志都比它新。"
    of: log
challenge:
  text:
    en: "n1, the leader of term 1, is isolated with a long log. Get a member elected whose log is shorter than both others."
    zh: "任期 1 的 Leader n1 被隔离，日志很长。请让日志比另外两个节点都短的节点当选。"
  why:
    en: "The shortest log won: its last entry has a higher term than that of its voter. The longer logs had only uncommitted entries to lose."
    zh: "最短的日志胜出：它最后一个条目的任期比投票者的大。较长的日志里多出来的，都是未提交的条目。"
  scenario: {logs: {}, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
    - do:
        - isolate n1
        - n1$ put a 1
        - n1$ put b 1
        - n1$ put c 1
    - until: leader() == n2 && commit(n3) == 2
    - do: wait 4s
    - expect: terms(n1) == 1111 && terms(n2) == 12 && terms(n3) == 12
  # A new leader has just appended its no-op entry, where both others still have an older one.
  goal: >-
    leader() > 0
    && (leader() == n1 || last(n1) >= last(leader()) && termAt(n1, last(leader())) < term(leader()))
    && (leader() == n2 || last(n2) >= last(leader()) && termAt(n2, last(leader())) < term(leader()))
    && (leader() == n3 || last(n3) >= last(leader()) && termAt(n3, last(leader())) < term(leader()))
  allowed: [write, stop, start, cut, heal, timeout]
  limit: 15m
  hints:
    - en: "n3's log is shorter than n1's, yet more up-to-date. n2 still needs an entry that n3 does not get."
      zh: "n3 的日志比 n1 的短，却更“新”。还差一步：让 n2 多出一个 n3 没有的条目。"
    - en: "Give n2 an entry that n3 lacks: pause playback, crash n3, put a key from n2's menu, and play on. Without n3, n2 steps down within two seconds."
      zh: "让 n2 多出一个 n3 没有的条目：暂停播放，让 n3 宕机，从 n2 的菜单写入一个 key，再继续播放。没有 n3，n2 会在 2 秒内退位。"
    - en: "Once n2 has an entry that n3 lacks, crash n2, start n3 and reconnect n1."
      zh: "等 n2 多出一个 n3 没有的条目后，让 n2 宕机，启动 n3，并恢复 n1 的连接。"
  solution:
    - do: [stop n3, n2$ put d 1, wait 500ms, stop n2, start n3, rejoin n1]
    - until: leader() == n3
  temptation:
    - do: [stop n2, rejoin n1]
    - until: leader() == n3
  missed:
    - when: leader() == n3 && term(n3) > 2 && last(n2) < last(n3)
      text:
        en: "n3 won, but its log was not shorter than n2's. Try again, and give n2 an extra entry first."
        zh: "n3 当选了，但它的日志并不比 n2 的短。请重试，先让 n2 多出一个条目。"
    - when: leader() == n2 && termAt(n1, 2) == 2
      text:
        en: "n2 has overwritten n1's long log. Try again, and keep n1 isolated while n2 is the leader."
        zh: "n1 的长日志已被 n2 覆盖。请重试：只要 n2 还是 Leader，就不要恢复 n1 的连接。"
