title: {en: "The first election, in the server log", zh: "从服务日志看第一次选举"}
chapter: 2
minutes: 6
summary:
  en: "An election is a timeout, a PreVote, and a majority of votes in a new term. Even a single member holds one, and its server log records each step."
  zh: "选举的过程是：超时、PreVote，再在新任期里获得多数票。单节点也要选举，每一步都记在服务日志里。"
scenario: {members: 3, boot: etcd, electionTimeouts: {1: [13], 2: [17], 3: [19]}}
steps:
  - do: wait 340ms
  - expect: all(n => role(n) == follower && term(n) == 1)
  - say:
      en: "A new cluster has only followers. Each ring is an *election timer*, and n1’s expires first."
      zh: "新集群里只有 Follower。圆环是各自的*选举计时器*，n1 的会最先到期。"
    of: stage
    draw: [links, roles, terms, timers, votes, messageLabels]
  - until: role(n1) == preCandidate
  - do: wait 5ms
  - expect: inFlight(MsgPreVote) == 2 && term(n1) == 1
  - say:
      en: "n1 times out. Still in term 1, it sends *PreVote*: “Would you vote for me in term 2?”"
      zh: "n1 超时了。它仍在任期 1，先发出 *PreVote*：“任期 2 你愿意选我吗？”"
    of: stage
    draw: [-timers]
  - ask:
      en: "n2 and n3 are about to answer yes. What is their state just after that?"
      zh: "n2 和 n3 马上会回答“愿意”。刚回答完时，它们处于什么状态？"
    id: afterPreVote
    of: stage
    answers:
      - text: {en: "In term 1, with no vote cast", zh: "仍在任期 1，尚未投票"}
        isRight: true
        why:
          en: "A *pre-vote* only says “I would”. n2 and n3 keep their term, and are still free to vote for anyone."
          zh: "*PreVote 票*只是表个态。n2 和 n3 的任期不变，正式的一票仍可以投给任何节点。"
      - text: {en: "In term 2, with no vote cast yet", zh: "进入任期 2，但尚未投票"}
        why:
          en: "Term 2 has not begun: even the member that asks is still in term 1."
          zh: "任期 2 还没开始：就连发起 PreVote 的节点也还在任期 1。"
      - text: {en: "In term 2, having voted for n1", zh: "进入任期 2，已投给 n1"}
        why:
          en: "PreVote only tests the chances. Votes are cast in the real election, which comes next."
          zh: "PreVote 只是试探能否当选，接下来的正式选举才投票。"
  - until: inFlight(MsgPreVoteResp) == 2
  - do: wait 4ms
  - expect: inFlight(MsgPreVoteResp) == 2 && all(n => term(n) == 1 && vote(n) == 0)
  - reveal:
    of: stage
  - until: inFlight(MsgVote) == 2
  - do: wait 5ms
  - expect: role(n1) == candidate && term(n1) == 2 && vote(n1) == n1 && inFlight(MsgVote) == 2
  - say:
      en: "The real election starts a new term: n1 becomes a *candidate*, votes for itself, and sends RequestVote."
      zh: "正式选举开启了新的任期 2。n1 成为 *Candidate*，投自己一票，再发出 RequestVote。"
    of: stage
  - until: inFlight(MsgVoteResp) == 2
  - do: wait 4ms
  - expect: all(n => term(n) == 2 && vote(n) == n1) && leader() == 0
  - say:
      en: "n2 and n3 adopt the new term. Each has *one vote per term*, and gives it to the candidate."
      zh: "n2 和 n3 跟着进入新任期。每个节点*一个任期只有一票*，两票都投给了这个 Candidate。"
    of: stage
  - until: leader() == n1
  - say:
      en: "A *majority* has voted for n1, so it is the leader of term 2."
      zh: "n1 得到*多数派*的选票，成为任期 2 的 Leader。"
    of: stage
  - say:
      en: "The leader’s *server log* (etcd’s stderr) has each step. The marked line counts two votes (MsgVoteResp): n1’s own and n2’s."
      zh: "这些步骤都记在 Leader 的*服务日志*（etcd 的 stderr 输出）里。标出的一行有 2 票（MsgVoteResp），分别来自 n1 自己和 n2。"
    show: {view: memberLog, member: n1, line: has received 2 MsgVoteResp}
    draw: [-votes]

  - scene: {members: 1, electionTimeouts: {1: [10]}}
  - expect: role(n1) == follower && term(n1) == 1 && last(n1) == 1 && commit(n1) == 1
  - say:
      en: "We start again, with just one member. n1 begins as a follower in term 1."
      zh: "从头再来，这次启动一个单节点集群。n1 一开始是任期 1 的 Follower。"
    id: started
    of: stage
    draw: [+votes]
  - ask:
      en: "n1 has nobody else to ask. In which term will it become the leader?"
      zh: "集群里没有别的节点可问。n1 会在哪个任期成为 Leader？"
    id: firstTerm
    of: stage
    answers:
      - text: {en: "Term 1", zh: "任期 1"}
        why: {en: "Even a single member holds an election, and a candidate increments its term.", zh: "单节点也要选举，而成为 Candidate 时任期会加 1。"}
      - text: {en: "Term 2", zh: "任期 2"}
        isRight: true
        why: {en: "Even n1’s lone election starts a new term. (Most other lessons simplify startup, so their first leader has term 1.)", zh: "即使只有 n1，选举也会开启新任期。（其他课大多简化了启动过程，首任 Leader 才会在任期 1。）"}
      - text: {en: "Term 3", zh: "任期 3"}
        why: {en: "PreVote comes before the election, but does not increment the term.", zh: "正式选举前虽然有一轮 PreVote，但 PreVote 不增加任期。"}
  - until: leader() == n1
    within: 3s
  - expect: term(n1) == 2 && vote(n1) == n1 && terms(n1) == 122 && since() <= 200ms
  - reveal:
    show: {view: memberLog, member: n1, line: became leader at term 2}
  - expect: quorum() == 1
  - say:
      en: "The steps are the same, but the marked line counts one vote: a majority in a cluster of one."
      zh: "步骤完全一样，只是标出的一行只有 1 票：在单节点集群里，这就是多数派。"
    show: {view: memberLog, member: n1, line: has received 1 MsgVoteResp}
  - say:
      en: "The election began almost at once, because etcd fast-forwards the timer at startup: by 9 *ticks* of 100 ms."
      zh: "选举几乎立刻就开始了，因为 etcd 启动时把选举计时器快进了 9 个 *tick*（每个 100 ms）。"
    show: {view: memberLog, member: n1, line: fast-forwarding}

  - scene: {members: 1, electionTimeouts: {1: [10]}}
  - expect: last(n1) == 1
  - say:
      en: "We replay that start, with the Raft log. It begins with one *config* entry per member: here, only entry 1."
      zh: "再从 Raft 日志看一遍启动过程。日志开头是*成员变更*条目，每个节点对应一个，这里只有条目 1。"
    of: log
    draw: [+log, +internalEntries, +commit]
  - until: applied(n1) == 4
  - expect: terms(n1) == 1222
  - say:
      en: "A leader begins its term with an empty entry, the *no-op*: entry 2. etcd’s own records follow it."
      zh: "Leader 上任后先写一个*空条目*（no-op），即条目 2。随后是 etcd 自己的记录。"
    of: log
  - say:
      en: "Entry 3 records the member’s name and address (“attrs”), and entry 4 the cluster version. Most lessons keep only the no-op."
      zh: "条目 3 记录节点信息（名称和地址），条目 4 记录集群版本。其他课大多只保留空条目。"
    of: log
  - ask:
      en: "The log ends at entry 4. If you run put, get, del and get, how many entries does that add?"
      zh: "日志目前写到条目 4。如果依次执行 put、get、del、get，会新增几个条目？"
    id: loggedCommands
    of: log
    answers:
      - text: {en: "None: del undoes the put", zh: "0 个：del 抵消了 put"}
        why: {en: "A committed entry is never undone. The delete is a new entry.", zh: "已提交的条目不会撤销，删除会追加一个新条目。"}
      - text: {en: "Four: one per command", zh: "4 个：每条命令一个"}
        why: {en: "Reads do not go through the log, so a get adds no entry.", zh: "读请求不经过日志，所以 get 不产生条目。"}
      - text: {en: "Two: the put and the del", zh: "2 个：put、del 各一个"}
        isRight: true
        why: {en: "They are entries 5 and 6. Only writes go through the Raft log, and a delete is a write.", zh: "新增的是条目 5、6。只有写操作才进入 Raft 日志，删除也是写操作。"}
  - do:
      - p = n1$ put name etcd
      - wait 50ms
      - g = n1$ get name
      - wait 50ms
      - d = n1$ del name
      - wait 50ms
      - g2 = n1$ get name
      - wait 50ms
  - expect:
      - ok(p) && prints(g) == "name etcd" && prints(d) == 1 && ok(g2) && prints(g2) == ""
      - last(n1) == 6 && rev(n1) == 3
  - reveal:
    of: log
  - say:
      en: "The delete is entry 6, but revision 3: the store starts at 1, and counts only changes to keys."
      zh: "这次删除在日志里是条目 6，在存储里却是 revision 3：存储从 1 开始计数，只在 key 变更时增加。"
    of: log
    show: {view: store, command: d}
challenge:
  text:
    en: "Get this new cluster its first leader. At which index is its no-op entry? Answer with `put noop INDEX`{prompt}."
    zh: "让这个新集群选出首任 Leader。它的空条目索引是几？用 `put noop INDEX`{prompt} 作答（INDEX 换成该索引）。"
  why:
    en: "Entries 1 to 3 each add one member, running or not, so the first leader's no-op entry has index 4."
    zh: "条目 1 到 3 各添加一个节点（无论是否已启动），所以首任 Leader 的空条目索引是 4。"
  scenario: {electionTimeouts: {1: [10], 2: [13], 3: [17]}}
  draw: [links, roles, terms, timers, votes, messageLabels, log, commit, internalEntries, panels]
  steps:
    - do: [wait 20ms, "stop n1,n2,n3"]
  goal: kv(leader(), noop) == 4
  allowed: [write, start]
  # It would put a colour instead of an index.
  hiddenActions: [put]
  limit: 10m
  show: memberLog
  hints:
    - en: "Start n1 from its menu, and read its server log. It needs the vote of a second member."
      zh: "先从菜单启动 n1，再看服务日志，会发现还差另一个节点的一票。"
    - en: "The no-op entry is the first entry of the leader's term. Find it in the Raft log."
      zh: "空条目是 Leader 任期内的第一个条目，在 Raft 日志里找到它。"
  solution:
    - do: start n1,n2
    - until: leader() > 0
    - expect: termAt(leader(), 3) == 1 && termAt(leader(), 4) == 2
    - do: [n1$ put noop 4, wait 200ms]
  temptation:
    - do: ["start n1,n2", wait 3s, n1$ put noop 2, wait 200ms]
  missed:
    - when: ver(leader(), noop) > 0
      text:
        en: "The stored value of `noop` is not that index. How many entries did the log have before the election?"
        zh: "`noop` 当前的值不是那个索引。选举之前，日志里已经有几个条目？"
    - when: leader() > 0
      text: {en: "There is a leader. Which entry is the first of its term?", zh: "已经选出 Leader。它任期内的第一个条目是哪一个？"}
    - when: count(n => true) == 1 && any(n => role(n) == preCandidate)
      text:
        en: "In a cluster of three, a member's own vote is not enough, so it stays a pre-candidate."
        zh: "在 3 节点集群里，只有自己的一票不够，所以它一直是 PreCandidate。"
