title: {en: "A follower that is far behind", zh: "严重落后的节点"}
chapter: 6
minutes: 5
clients: {alice: Alice}
summary:
  en: "A follower gets a snapshot if the leader has discarded the entries that it needs. By default, etcd keeps 5,000 entries for slow followers."
  zh: "Follower 需要的条目如果已被 Leader 丢弃，就改发快照。etcd 默认为慢节点保留 5000 个条目。"
scenario: {snapshotCount: 4, catchUpEntries: 2, electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - expect: all(n => last(n) == 1)
  - say:
      en: "Each log has one entry. We will isolate n3, and then Alice will write more."
      zh: "每份日志现在只有 1 个条目。我们把 n3 隔离，再让 Alice 写入。"
    of: log
    draw: [links, roles, clients, log, internalEntries, commit]
    button: {en: "Isolate n3, put 3 times", zh: "隔离 n3，写入 3 次"}
  - do: [isolate n3, "w = alice@n1$ for pet in cat dog hen; do etcdctl put pet $pet; done"]
  - until: ok(w) && applied(n2) == 4
  - expect: first(n1) == 1 && last(n3) == 1
  - say:
      en: "Three puts have added entries 2 to 4 on n1 and n2. A log cannot grow like this forever."
      zh: "3 次写入后，n1 和 n2 多了条目 2 到 4。日志不能这样无限增长。"
    of: log
    draw: [+values]
  - expect: kv(n1, pet) == hen && kv(n2, pet) == hen
  - say:
      en: "Both have applied these entries. The result, `pet=hen`, is in their stores, so they no longer need the entries."
      zh: "两个节点都已应用这些条目，结果 `pet=hen` 就在存储里，条目本身用不着了。"
    of: log
    button: "`put pet owl`"
  - do: [alice@n1$ put pet owl, wait 100ms]
  - expect: first(n1) == 4 && first(n2) == 4 && last(n1) == 5
  - say:
      en: "One put later, n1 and n2 *compact* their logs: they discard all up to entry 3, the hexagon, and keep the last two."
      zh: "再写入一次后，n1 和 n2 *压缩*了日志：条目 3（六边形）及之前的全部丢弃，只留最后两条。"
    of: log
  - expect: last(n3) == 1 && kv(n1, pet) == owl
  - ask:
      en: "n3 needs entry 2 next, but n1 has discarded it. How will n3 catch up once we reconnect it?"
      zh: "n3 接下来需要条目 2，但 n1 已经丢弃了这个条目。恢复连接后，n3 怎样追上？"
    id: discardedEntries
    of: log
    answers:
      - text: {en: "It is removed and added again", zh: "把它移除，再重新加入集群"}
        why: {en: "A new member would need the discarded entries just as much.", zh: "新节点同样缺少这些已丢弃的条目。"}
      - text: {en: "The leader sends its whole store", zh: "Leader 发送整个存储"}
        isRight: true
        why: {en: "n1 sends a fresh copy of its store, a *snapshot*. It holds the result of everything up to entry 5.", zh: "n1 发送存储的最新副本，即*快照*，其中是执行到条目 5 为止的结果。"}
      - text: {en: "The leader rebuilds the entry", zh: "Leader 从存储还原该条目"}
        why: {en: "The database holds the results of entries, not the entries themselves.", zh: "数据库里存的是条目执行的结果，不是条目本身。"}
  - do: rejoin n3
  - until: inFlight(MsgSnap)
  - do: wait 5ms
  - expect: inFlight(MsgSnap) && last(n3) == 1
  - reveal:
    of: stage
    draw: [+appends, +messageLabels]
  - ask:
      en: "n3 is about to install the snapshot. Once it has caught up, which of the entries that it missed will be in its log?"
      zh: "n3 即将安装快照。等它追上进度，错过的那些条目，哪些会出现在它的日志里？"
    id: logAfterSnapshot
    of: log
    answers:
      - text: {en: "None of the four entries", zh: "一条也没有"}
        isRight: true
        why:
          en: "n3 replaces its store and log with the snapshot. It has the result, `pet=owl`, so it needs none of those entries."
          zh: "n3 用快照替换了自己的存储和日志。结果 `pet=owl` 已经有了，那些条目就不需要了。"
      - text: {en: "The two that n1 has kept", zh: "n1 还留着的那两条"}
        why:
          en: "The snapshot already includes their results, so n1 does not send them."
          zh: "快照已经包含这两条的结果，n1 不会再发送。"
      - text: {en: "All four, from the snapshot", zh: "从快照解出的全部四条"}
        why:
          en: "A snapshot is a copy of the store, not an archive of entries."
          zh: "快照是存储的副本，不是打包起来的日志。"
  - until: snaps(n3) == 1 && applied(n3) == 5
  - do: wait 50ms
  - expect: first(n3) == 6 && last(n3) == 5 && all(n => kv(n, pet) == owl && term(n) == 1)
  - reveal:
    of: log
    button: "`put pet bee`"
  - do: alice@n1$ put pet bee
  - until: last(n1) == 6
  - do: wait 5ms
  - expect: inFlight(MsgApp) >= 2 && last(n3) == 5
  - say:
      en: "From entry 6 on, n1 sends n3 ordinary entries again."
      zh: "从条目 6 起，n1 照常给 n3 发送条目。"
    of: stage
  - until: all(n => kv(n, pet) == bee)
  - expect: create(n3, pet) == 2
  - ask:
      en: "Entry 2, which wrote `cat`, is gone. What does n3 return if we ask for that write’s revision: `get pet --rev=2`?"
      zh: "写入 `cat` 的条目 2 已被丢弃。在 n3 上按那次写入的 revision 读取，`get pet --rev=2` 会得到什么？"
    id: revisionAfterSnapshot
    of: log
    draw: [-appends]
    answers:
      - text: {en: "A “compacted” error", zh: "“已被压缩”的报错"}
        why: {en: "Only the Raft log was compacted, not the history of the keys.", zh: "被压缩的只是 Raft 日志，不是 key 的历史版本。"}
      - text: {en: "The earlier value, `cat`", zh: "当时写入的值 `cat`"}
        isRight: true
        why: {en: "The snapshot held the whole store with its history, so Alice can read revision 2. (Revisions equal indexes here only by coincidence.)", zh: "快照包含整个存储及其历史版本，所以 Alice 能读到 revision 2。（这里 revision 与索引相等只是巧合。）"}
      - text: {en: "The latest value, `bee`", zh: "最新的值 `bee`"}
        why: {en: "A read at a revision returns the value of that revision, or an error.", zh: "指定 revision 的读取要么返回当时的值，要么报错。"}
  - do: old = alice@n3$ get pet --rev=2
  - until: ok(old)
  - expect: prints(old) == "pet cat"
  - reveal:
    of: log
    show: {view: store, member: n3}
  - expect: compacted(n3) == 0 && first(n3) == 6
  - say:
      en: "n3’s log lacks entry 2, but its store keeps revision 2. Discarding revisions is a separate operation, `etcdctl compaction`."
      zh: "n3 的日志里没有条目 2，存储里却还有 revision 2。丢弃 revision 是另一种操作：`etcdctl compaction`。"
    of: log
    show: {view: store, member: n3, command: old}
challenge:
  text:
    en: "n1 has discarded the entry that n3 needs next. Bring n3 up to date without a snapshot. A member's menu can make it the leader."
    zh: "n3 需要的下一个条目已被 n1 丢弃。不用快照，让 n3 追上日志。在节点的菜单里可以转移 Leader。"
  why:
    en: "Each member compacts its own log, at its own time. n2 still had the entries, so as the leader it could send them."
    zh: "各节点独立压缩自己的日志，时机不一定相同。n2 还留着那些条目，成为 Leader 后就能直接发送。"
  # The task needs the log. Without a view of its own, the challenge would keep the Store.
  show: console
  scenario: {snapshotCount: 8}
  draw: [links, roles, log, commit, appends, messageLabels]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
    - do: a = n1$ for i in $(seq 7); do etcdctl put k $i; done
    - until: ok(a)
    # n2 applies the next entries in one batch, so from then on it takes its snapshots later than n1.
    - do:
        - stop n2
        - b = n1$ for i in $(seq 8 12); do etcdctl put k $i; done
    - until: ok(b)
    - do: [start n2, wait 500ms, stop n3]
    - do: c = n1$ for i in $(seq 13 17); do etcdctl put k $i; done
    - until: ok(c)
    - do: wait 200ms
    - expect: first(n1) > last(n3) + 1 && first(n2) <= last(n3) + 1
  goal: leader() > 0 && last(n3) == last(leader()) && commit(n3) == last(n3)
  always: snaps(n3) == 0
  allowed: [stop, start, moveLeader, cut, heal, timeout]
  limit: 5m
  hints:
    - en: "Compare where the logs of n1 and n2 begin with where n3's ends."
      zh: "比较一下：n1 和 n2 的日志各从哪里开始，n3 的日志到哪里结束？"
    - en: "Only the leader sends entries. Transfer leadership to n2 before you start n3."
      zh: "只有 Leader 会发送条目。先把 Leader 转移给 n2，再启动 n3。"
  solution:
    - do: m = n1$ move-leader $n2
    - until: ok(m)
    - do: [start n3, wait 1s]
  temptation:
    - do: [start n3, wait 1s]
  missed:
    - when: snaps(n3) > 0
      text:
        en: "The leader no longer had n3's next entry, so it sent a snapshot. Does another member have it?"
        zh: "Leader 已经没有 n3 需要的条目，只能发送快照。别的节点还有吗？"
