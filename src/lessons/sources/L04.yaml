title: {en: "The first election, in the server log", zh: "从服务日志看第一次选举"}
chapter: 2
minutes: 4
look:
  en: "The server log has the lines that etcd writes to stderr, or to nohup.out."
  zh: "“服务日志”就是 etcd 输出到 stderr（或 nohup.out）的内容。"
scenario: {members: 1, boot: etcd, electionTimeouts: {1: [10]}}
steps:
  - expect: role(n1) == follower && term(n1) == 1 && last(n1) == 1 && commit(n1) == 1
  - say:
      en: "A single member has just started for the first time, as a follower in term 1. Before any election, it has written one Raft log entry, which adds n1 to the cluster."
      zh: "单节点 etcd 刚刚首次启动，是任期 1 的 Follower。还没有选举，它就已写入一个日志条目：把 n1 加入集群。"
    id: started
    of: log
    show: {view: memberLog, member: n1, line: became follower at term 1}
  - ask:
      en: "n1 is a follower, and there is no leader. In which term will it become the leader?"
      zh: "n1 现在是 Follower，集群没有 Leader。它会在哪个任期成为 Leader？"
    of: memberLog
    show: {view: memberLog, member: n1, line: became follower at term 1}
    answers:
      - text: {en: "Term 1", zh: "任期 1"}
        why: {en: "Even a single member holds an election, and a candidate increments its term.", zh: "单节点也要选举，而成为 Candidate 时任期会加 1。"}
      - text: {en: "Term 2", zh: "任期 2"}
        isRight: true
        why: {en: "It is in term 1, and a candidate increments its term.", zh: "当前任期是 1，成为 Candidate 时加 1。"}
      - text: {en: "Term 3", zh: "任期 3"}
        why: {en: "PreVote comes before the election, but does not increment the term.", zh: "正式选举前虽然有一轮 PreVote，但 PreVote 不增加任期。"}
  - until: leader() == n1
    within: 3s
  - expect: term(n1) == 2 && vote(n1) == n1 && terms(n1) == 122 && since() <= 200ms
  - say:
      en: "A single member has no leader to wait for, so etcd skips 9 of the 10 ticks of the election timeout (`forward-ticks`). The election starts within a second, instead of after 1 to 2 s."
      zh: "单节点不必等别的 Leader，所以 etcd 把选举超时的 10 个 tick 快进了 9 个（`forward-ticks`），1 秒之内就会发起选举，不用等 1 到 2 秒。"
    of: memberLog
    show: {view: memberLog, member: n1, line: fast-forwarding}
  - say:
      en: "Pre-candidate in term 1, then candidate and leader in term 2. The quorum of one member is one, so its own vote is enough."
      zh: "先在任期 1 成为 PreCandidate，再在任期 2 成为 Candidate 和 Leader。单节点的多数派就是 1，自己的一票就够了。"
    of: memberLog
    show: {view: memberLog, member: n1, line: became leader at term 2}
  - until: applied(n1) == 4
  - ask:
      en: "Entries 2 to 4 are the leader's no-op, n1's attributes and the cluster version. Now a client runs put, get, del and get. How many entries does that add?"
      zh: "条目 2 到 4 分别是 Leader 的空条目（no-op）、节点信息和集群版本。现在客户端依次执行 put、get、del、get，会新增几个条目？"
    of: log
    answers:
      - text: {en: "None: del removes the entry of put", zh: "0 个：del 删掉了 put 的条目"}
        why: {en: "A committed entry is never undone. The delete is a new entry.", zh: "已提交的条目不会撤销，删除会追加一个新条目。"}
      - text: {en: "Four: one per command", zh: "4 个：每条命令一个"}
        why: {en: "A get changes nothing, and etcd serves it without a log entry.", zh: "get 不修改数据，etcd 处理它不需要写日志。"}
      - text: {en: "Two: put and del", zh: "2 个：put 和 del"}
        isRight: true
        why: {en: "Only writes go through the Raft log, and a delete is a write.", zh: "只有写操作才进入 Raft 日志，删除也是写操作。"}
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
  - say:
      en: "Four commands added two entries. The store's revision went from 1 to 3: it counts changes to keys, not log entries."
      zh: "4 条命令新增了 2 个条目。存储的 revision 从 1 变成 3：它统计的是 key 的变更次数，不是日志条目数。"
    of: log
    show: {view: keys, member: n1}
challenge:
  text:
    en: "A new cluster of three was stopped before its first election. Predict the index of the first leader's no-op entry. Then get a leader elected, check, and run `put noop INDEX`."
    zh: "一个新建的 3 节点集群在首次选举前全部宕机了。先猜一猜：首任 Leader 的空条目索引是几？然后启动节点选出 Leader，核对后执行 `put noop INDEX`（INDEX 换成该索引）。"
  why:
    en: "Entries 1 to 3 each add one member, running or not, so the first leader's no-op entry has index 4."
    zh: "条目 1 到 3 各添加一个节点（无论它是否在运行），所以首任 Leader 的空条目索引是 4。"
  scenario: {members: 3, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
  steps:
    - do: [wait 20ms, "stop n1,n2,n3"]
  goal: kv(leader(), noop) == 4
  allowed: [write, start]
  limit: 10m
  hints:
    - en: "Start n1 from its menu, and read its server log. It needs the vote of a second member."
      zh: "先从菜单启动 n1，查看它的服务日志：它还需要另一个节点的一票。"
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
        en: "That is not its index. How many entries did the log have before the election?"
        zh: "索引不对。选举之前，日志里已经有几个条目？"
    - when: leader() > 0
      text: {en: "There is a leader. Which entry is the first of its term?", zh: "已经选出 Leader。它任期内的第一个条目是哪一个？"}
    - when: count(n => true) == 1 && any(n => role(n) == preCandidate)
      text:
        en: "In a cluster of three, a member's own vote is not enough, so it stays a pre-candidate."
        zh: "在 3 节点集群里，只有自己的一票不够，所以它一直是 PreCandidate。"
