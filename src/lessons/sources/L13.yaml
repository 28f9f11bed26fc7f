title: {en: "A full power outage", zh: "整个集群断电"}
chapter: 4
minutes: 4
scenario: {electionTimeouts: {1: [10], 2: [14], 3: [18]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - w1 = n1$ put x 1
      - wait 300ms
      - stop n2,n3
      - w2 = n1$ put x 2
      - wait 50ms
      - stop n1
      - wait 20ms
  - expect:
      - ok(w1)
      - failed(w2)
  - ask:
      en: "x=1 was acknowledged. x=2 was not: only n1 had persisted it when all members lost power. Now all three restart. What can x be?"
      zh: "x=1 已返回 OK；x=2 没有，断电时它只在 n1 上落了盘。现在 3 个节点全部重启，x 可能是什么？"
    of: log
    answers:
      - text: {en: "1, or 2 if n1 is elected", zh: "1；若 n1 当选则是 2"}
        isRight: true
        why:
          en: "x=1 was acknowledged, so it must survive. x=2 is only on n1's disk."
          zh: "x=1 已确认，一定不会丢；x=2 只在 n1 的磁盘上。"
      - text: {en: "Not set: memory is lost", zh: "不存在：内存数据都丢了"}
        why: {en: "A member persists its term, vote and log before it responds.", zh: "节点在响应之前，就已把任期、投票和日志落盘。"}
      - text: {en: "Always 1", zh: "一定是 1"}
        why: {en: "n1 still has the entry for x=2 and may be elected.", zh: "n1 还存有 x=2 这个条目，而且可能当选。"}
  - do: wait 1s
  - say: {en: "The grey rows of crashed members keep their cells: persisted entries survive a crash.", zh: "宕机节点的日志变为灰色，但格子还在：已落盘的条目不会丢失。"}
    of: log
  - do: start n1,n2,n3
  - until: leader() > 0
  - do: wait 500ms
  - expect:
      - leader() == n1
      - all(n => kv(n, x) == 2)
  - say:
      en: "No acknowledged write is lost. This time even the unacknowledged write was committed, because n1 timed out first and was elected."
      zh: "已确认的写入都没有丢。这次 n1 先发起选举并当选，所以连未确认的写入也提交了。"
    of: log
challenge:
  text:
    en: "x=1 was acknowledged while n3 was down. Try to lose it, using only crashes and restarts."
    zh: "n3 宕机期间，x=1 已返回 OK。只用宕机和重启，试试能否让它丢失。"
  why:
    en: "x=1 was on two of three disks before its OK. Every majority includes one of them, and that member votes only for a log that has x=1."
    zh: "返回 OK 之前，x=1 已在 2 个节点上落盘。任何多数派都包含其中至少一个，而它只会投票给含有 x=1 的日志。"
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
    - do:
        - stop n3
        - w = n1$ put x 1
        - wait 500ms
    - expect: ok(w)
  goal: applied(leader()) == last(leader()) && kv(leader(), x) != 1
  impossibleAfter: did(start) >= 2 && term(leader()) > 1 && applied(leader()) == last(leader()) && kv(leader(), x) == 1
  allowed: [stop, start]
  limit: 2m
  hints:
    - en: "Only n3 lacks x=1. Can you get it elected?"
      zh: "只有 n3 没有 x=1。能让它当选吗？"
    - en: "Crash n1 and n2, then restart n3 and one of them."
      zh: "让 n1 和 n2 都宕机，再重启 n3 和其中一个。"
  solution:
    - do: stop n1,n2
    - do: start n3
    - do: [wait 3s, start n2]
    - until: leader() == n2 && applied(n2) == last(n2)
  temptation:
    - do: [start n3, wait 1s]
  missed:
    - when: role(n3) != stopped && kv(n3, x) == 1
      text:
        en: "n3 has copied x=1 from the leader, so now every disk has it. Does it survive if all three crash and restart?"
        zh: "n3 已从 Leader 同步到 x=1，现在每个节点都有它了。3 个节点全部宕机再重启，它还在吗？"
