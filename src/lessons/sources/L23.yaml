title: {en: "Too far behind: a snapshot", zh: "落后太多：发送快照"}
chapter: 6
minutes: 4
scenario: {snapshotCount: 5, catchUpEntries: 2, electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "Each member compacts its own Raft log after a snapshot. etcd retains 5,000 entries for slow followers; this cluster retains 2. Now n3 is isolated, and k is written nine times."
      zh: "每个节点生成快照后，都会压缩自己的 Raft 日志。etcd 默认为慢节点保留 5000 个条目，这里只保留 2 个。现在隔离 n3，再对 k 写入 9 次。"
    of: log
  - do:
      - isolate n3
      - w = n1$ for i in $(seq 9); do etcdctl put k $i; done
  - until: ok(w)
  - do: wait 50ms
  - expect: first(n1) > 2 && last(n3) == 1 && kv(n1, k) == 9
  - ask:
      en: "n3 needs entry 2 next, but the leader has discarded it. How does n3 catch up once it reconnects?"
      zh: "n3 接下来需要条目 2，但 Leader 已经把它丢弃了。恢复连接后，n3 怎样追上？"
    of: log
    answers:
      - text: {en: "It must be removed and added again", zh: "只能移除后重新添加"}
        why: {en: "A new member would need the discarded entries just as much.", zh: "新节点同样缺少这些已丢弃的条目。"}
      - text: {en: "The leader sends its whole store", zh: "Leader 发送整个存储"}
        isRight: true
        why: {en: "A snapshot replaces all entries up to its index. AppendEntries continues from there.", zh: "快照可以代替其索引之前的全部条目，之后再用 AppendEntries 继续复制。"}
      - text: {en: "The leader rebuilds the entry", zh: "Leader 从数据库还原该条目"}
        why: {en: "The database holds the results of entries, not the entries themselves.", zh: "数据库里存的是条目执行的结果，不是条目本身。"}
  - do: rejoin n3
  - until: snaps(n3) == 1 && applied(n3) == 10
  - expect: first(n3) > 2 && all(n => kv(n, k) == 9 && rev(n) == 10 && term(n) == 1)
  - say:
      en: "n1 sent InstallSnapshot (MsgSnap), and n3 replaced its store and its log with it. n3 has k=9 without ever receiving the nine entries."
      zh: "n1 发送了 InstallSnapshot（MsgSnap），n3 用它替换了自己的存储和日志。n3 没有收到那 9 个条目，却已经有了 k=9。"
    of: memberLog
    show: {view: memberLog, member: n3, line: restored snapshot}
  - ask:
      en: "The first put, k=1, had revision 2. What does `get k --rev=2` return at n3?"
      zh: "第一次写入 k=1 的 revision 是 2。在 n3 上执行 `get k --rev=2` 会得到什么？"
    of: n3
    answers:
      - text: {en: "An error: it has been compacted", zh: "报错：已被压缩"}
        why: {en: "Only the Raft log was compacted, not the history of the keys.", zh: "被压缩的只是 Raft 日志，不是 key 的历史版本。"}
      - text: {en: "The old value, 1", zh: "旧值 1"}
        isRight: true
        why: {en: "The snapshot holds the whole store, with the history of its keys.", zh: "快照包含整个存储，也包括 key 的历史版本。"}
      - text: {en: "The latest value, 9", zh: "最新的值 9"}
        why: {en: "A read at a revision returns the value of that revision, or an error.", zh: "指定 revision 的读取要么返回当时的值，要么报错。"}
  - do: old = n3$ get k --rev=2
  - until: ok(old)
  - do: wait 50ms
  - expect: prints(old) == "k 1"
  - say:
      en: "n3 returned k=1. Compacting the Raft log leaves the store's history intact. Only `etcdctl compaction` or auto-compaction discards old revisions."
      zh: "n3 返回了 k=1。压缩 Raft 日志不影响存储里的历史版本；只有 `etcdctl compaction` 或自动压缩才会丢弃旧的 revision。"
    of: keys
    show: {view: keys, member: n3}
challenge:
  text:
    en: "n3 is down, and the leader has discarded the entry that it needs next. Bring n3 up to date without a snapshot. A member's menu can start it, or transfer leadership to it."
    zh: "n3 已宕机，它接下来需要的条目已被 Leader 丢弃。请不用快照，让 n3 追上日志。在节点的菜单里可以启动它，或把 Leader 转移给它。"
  why:
    en: "Each member compacts its own log, at its own time. n2 still had the entries, so as the leader it could send them."
    zh: "各节点独立压缩自己的日志，时机不一定相同。n2 还留着那些条目，它成为 Leader 后就能直接发送。"
  scenario: {snapshotCount: 8}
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
