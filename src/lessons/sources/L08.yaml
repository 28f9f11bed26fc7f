title: {en: "The election restriction", zh: "选举限制：谁能当 Leader"}
chapter: 3
minutes: 6
summary:
  en: "A member refuses any candidate whose log is less up-to-date than its own. A majority has each committed entry, so nobody can win without it."
  zh: "节点不会投票给日志比自己旧的 Candidate。已提交的条目都在多数派上，缺少这些条目的节点不可能当选。"
scenario:
  # With these latencies, messages to the member that is down have faded by each stop.
  uneven: {1-2: 0.04, 2-3: 0.002}
  electionTimeouts: {1: [12, 19], 2: [15], 3: [19]}
  logs:
    1: {terms: [1, 1, 1, 1], term: 2, commit: 2}
    2: {terms: [1, 1, 2], term: 2, vote: 2, commit: 1}
    3: {terms: [1, 1], term: 2, vote: 2, commit: 2}
steps:
  - say:
      en: "Each cell shows its entry’s term. n1 led term 1, then n2 led term 2. From entry 3 on, nothing was replicated."
      zh: "格子里的数字是条目的任期。n1、n2 先后是任期 1、2 的 Leader，各自从条目 3 起的日志都没能复制出去。"
    of: log
    draw: [links, roles, terms, log, commit, messageLabels]
  - expect: leader() == 0 && terms(n2) == 112 && terms(n3) == 11
  - say:
      en: "Nobody leads now. Voters refuse a less *up-to-date* log: n2 would refuse n3, whose last entry is from an earlier leader."
      zh: "现在没有 Leader。节点不投票给日志*比自己旧*的一方：n2 会拒绝 n3，因为 n3 的末尾条目出自更早的 Leader。"
    of: log
    button: {en: "Crash n3", zh: "让 n3 宕机"}
  - do: [stop n3, wait 20ms]
  - expect: terms(n1) == 1111 && commit(n1) == 2 && terms(n2) == 112 && commit(n2) == 1
  - ask:
      en: "n1 and n2 need each other’s vote. The bars are their commit indexes. Who can be elected?"
      zh: "n1 和 n2 都需要对方的一票。竖线是各自的 commit index。谁能当选？"
    id: whoCanWin
    of: log
    answers:
      - text: {en: "n1: its commit index is higher", zh: "n1：commit index 更大"}
        why:
          en: "Voters never compare commit indexes: a member may not have heard of a commit yet."
          zh: "投票时不比较 commit index：节点可能只是还没收到提交的消息。"
      - text: {en: "n1: its log has more entries", zh: "n1：日志里的条目更多"}
        why: {en: "Length counts only if the last entries have the same term.", zh: "只有最后一个条目的任期相同，才比较长度。"}
      - text: {en: "n2: its last entry’s term is higher", zh: "n2：末尾条目的任期更大"}
        isRight: true
        why:
          en: "n2’s own PreVote is granted: its entry 3 has the higher term. Voters compare last entries by term, and only then by index."
          zh: "n2 的条目 3 任期更大，所以 n2 的 PreVote 通过了。投票时比较末尾条目，先比任期，再比索引。"
  - until: role(n1) == preCandidate
  - until: inFlight(MsgPreVoteResp)
  - do: wait 20ms
  - expect: leader() == 0 && term(n1) == 2 && role(n2) == follower
  - say:
      en: "n1 sends PreVote first, and n2 says no. n2’s log is shorter, but more up-to-date: it ends with term 2."
      zh: "n1 先发出 PreVote，被 n2 拒绝了。n2 的日志虽短，却比对方的新：末尾条目属于任期 2。"
    id: voteRejected
    of: stage
    draw: [+votes]
  - until: role(n2) == preCandidate
  - until: inFlight(MsgPreVoteResp)
  - do: wait 10ms
  - expect: role(n2) == preCandidate && inFlight(MsgPreVoteResp)
  - reveal:
    of: stage
  - until: role(n2) == candidate && inFlight(MsgVote)
  - do: wait 24ms
  - expect: term(n2) == 3 && inFlight(MsgVote)
  - say:
      en: "n2’s RequestVote describes the end of its log, entry 3: *lastLogIndex* is 3, and *lastLogTerm* is 2."
      zh: "n2 的 RequestVote 带着日志末尾（条目 3）的索引和任期：*lastLogIndex* 为 3，*lastLogTerm* 为 2。"
    of: stage
  - until: inFlight(MsgVoteResp)
  - do: wait 10ms
  - expect: vote(n1) == n2 && leader() == 0
  - say:
      en: "A candidate’s log must be *at least as up-to-date* as the voter’s. n1’s entry 4 has only term 1, so n1 votes yes."
      zh: "Candidate 的日志必须*至少和投票者的一样新*。n1 末尾的条目 4 只是任期 1 的，所以 n1 同意投票。"
    of: stage
  - ask:
      en: "n2 is about to lead term 3. Its entry 3, of term 2, was never committed. What does n2 do with it?"
      zh: "n2 即将成为任期 3 的 Leader。它的条目 3 属于任期 2，从未提交。n2 会怎么处理这个条目？"
    id: leadersOldEntry
    of: log
    answers:
      - text: {en: "It keeps the entry exactly as it is", zh: "原样保留这个条目"}
        isRight: true
        why:
          en: "A leader only appends to its log. n2 keeps entry 3 with term 2, and adds its no-op as entry 4."
          zh: "Leader 对自己的日志只追加、不修改。n2 的条目 3 仍属于任期 2，新的空条目是条目 4。"
      - text: {en: "It relabels the entry as term 3", zh: "把它的任期改成 3"}
        why:
          en: "An entry keeps the term in which it was written. Members identify it by its index and that term."
          zh: "条目的任期在写入时就定了，节点要靠索引和任期来识别它。"
      - text: {en: "It replaces it with a no-op", zh: "用新的空条目覆盖它"}
        why:
          en: "A new leader cannot always tell which of its entries are committed, so it never removes any."
          zh: "新 Leader 未必知道自己的哪些条目已经提交，所以一个也不能删。"
  - until: leader() == n2
  - do: wait 3ms
  - expect: leader() == n2 && terms(n2) == 1123
  - reveal:
    draw: [-votes]
  - expect: terms(n1) == 1111 && terms(n2) == 1123 && commit(n1) == 2
  - say:
      en: "n1’s entries 3 and 4 conflict with the leader’s. They were never committed, so no client got an OK."
      zh: "n1 的条目 3、4 与 Leader 的冲突。这两个条目从未提交，所以没有客户端收到过 OK。"
    of: log
  - until: all(n => commit(n) == 4)
  - expect: all(n => terms(n) == 1123) && last(n3) == 2
  - say:
      en: "The leader has replaced n1’s entries 3 and 4 with its own. A majority has these, and they are committed."
      zh: "Leader 覆盖了 n1 的条目 3、4。新条目已复制到多数派，并且已经提交。"
    of: log
    button: {en: "Crash n2, restart n3", zh: "让 n2 宕机，重启 n3"}
  - do: [stop n2, start n3, timeout n3, wait 1100ms]
  - expect: term(n3) == 3 && role(n3) == follower && last(n3) == 2
  - say:
      en: "n3 is back, but lacks the committed entries 3 and 4. Could it win, and erase them?"
      zh: "n3 已重启，但缺少已提交的条目 3、4。n3 会不会当选，再抹掉这两个条目？"
    of: stage
    button: {en: "Let n3 time out", zh: "让 n3 选举超时"}
  - do: timeout n3
  - until: inFlight(MsgPreVoteResp)
  - do: wait 2ms
  - expect: role(n3) == preCandidate && term(n3) == term(n1) && role(n1) == follower
  - say:
      en: "No: n1 has entries 3 and 4, so it refuses. Every majority includes a member that has them."
      zh: "不会。n1 存有条目 3、4，所以拒绝投票。任何多数派里都至少有一个这样的节点。"
    of: stage
    draw: [+votes]
  - until: leader() == n1 && commit(n3) == 5
  - expect: all(n => terms(n) == 11234)
  - say:
      en: "n1 wins instead, and copies entries 3 and 4 to n3. Every committed entry has survived."
      zh: "最终 n1 当选，并把条目 3、4 复制给 n3。已提交的条目一个也没丢。"
    of: log
    draw: [-votes]

  - scene:
      members: 5
      # With this latency, n1's refusal is still on its way when n3 has won.
      uneven: {1-3: 0.015}
      electionTimeouts: {1: [19], 2: [19], 3: [12], 4: [19], 5: [19]}
      logs:
        1: {terms: [1, 2, 2], term: 2, vote: 1, commit: 2}
        2: {terms: [1, 2], term: 2, vote: 1, commit: 2}
        3: {terms: [1, 2], term: 2, vote: 1, commit: 2}
        4: {terms: [1, 1, 1, 1], term: 2, commit: 1}
        5: {terms: [1], term: 2, commit: 1}
  - say:
      en: "This new cluster of five has no leader. n1 has the most up-to-date log, which ends with entry 3."
      zh: "换一个 5 节点集群，目前没有 Leader。n1 的日志最新，末尾是条目 3。"
    of: log
  - ask:
      en: "n3 will time out first, and ask all four others for their votes. How will its election end?"
      zh: "n3 将最先超时，并向其余 4 个节点拉票。选举结果会怎样？"
    id: winWithoutBestLog
    of: log
    answers:
      - text: {en: "n3 loses, and n1 wins later", zh: "n3 落选，之后由 n1 当选"}
        why:
          en: "Nobody has a veto. A candidate needs a majority, not the most up-to-date log of all."
          zh: "谁都没有否决权。Candidate 只需得到多数派的支持，日志不必是全集群最新的。"
      - text: {en: "n3 wins, and two members refuse", zh: "n3 当选，有两个节点拒绝"}
        why:
          en: "n2 has an equal log, and n4’s longer log ends with a lower term. Both vote yes, as n5 does."
          zh: "n2 的日志和 n3 的一样新；n4 的虽长，末尾任期却更小。这两个节点和 n5 都会同意。"
      - text: {en: "n3 wins, and one member refuses", zh: "n3 当选，只有一个节点拒绝"}
        isRight: true
        why:
          en: "Only n1 refused: before n3’s no-op, both logs ended with term 2, and n1’s was longer. The other four are a majority."
          zh: "只有 n1 拒绝：n3 追加空条目之前，两者的末尾任期都是 2，而 n1 的日志更长。其余 4 票已构成多数派。"
  - until: leader() > 0
  - do: wait 3ms
  - expect: leader() == n3 && count(n => vote(n) == n3) == 4 && vote(n1) == 0 && inFlight(MsgVoteResp) == 1
  - reveal:
    of: stage
    draw: [+votes]
  - until: all(n => commit(n) == 3)
  - expect: all(n => terms(n) == 123)
  - say:
      en: "n1’s old entry 3 is overwritten, but it was never committed. A winner has every *committed* entry, but can lack others."
      zh: "n1 原来的条目 3 从未提交，现在被覆盖了。选举限制只保证当选者拥有全部*已提交*的条目。"
    of: log
    draw: [-votes]
challenge:
  text:
    en: "n1 is isolated, with a long log. Get a member elected whose log is shorter than both others."
    zh: "n1 被隔离，日志很长。让日志比另外两个节点都短的节点当选。"
  why:
    en: "The shortest log won: its last entry has a higher term than that of its voter. The longer logs had only uncommitted entries to lose."
    zh: "日志最短的节点当选了，因为它末尾条目的任期比投票者的大。较长的日志里多出来的，都是未提交的条目。"
  scenario: {logs: {}, uneven: {}, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
  draw: [links, roles, terms, log, commit, internalEntries, votes, messageLabels]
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
        en: "n3 won, but its log was not shorter than n2's. Start over, and give n2 an extra entry first."
        zh: "n3 当选了，但它的日志并不比 n2 的短。请重新开始，先让 n2 多出一个条目。"
    - when: leader() == n2 && termAt(n1, 2) == 2
      text:
        en: "n2 has overwritten n1's long log. Start over, and keep n1 isolated while n2 is the leader."
        zh: "n1 的长日志已被 n2 覆盖。请重新开始：只要 n2 还是 Leader，就不要恢复 n1 的连接。"
