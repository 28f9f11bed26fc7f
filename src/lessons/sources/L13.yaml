title: {en: "A full power outage", zh: "整个集群断电"}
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
      - text: {en: "Not set: memory is lost", zh: "不存在：内存数据都丢了"}
        why: {en: "A member persists its term, vote and log before it responds.", zh: "节点在响应之前，就已把任期、投票和日志落盘。"}
      - text: {en: "1, or 2 if n1 is elected", zh: "1；若 n1 当选则是 2"}
        isRight: true
        why:
          en: "x=1 was acknowledged, so it must survive. x=2 is only on n1's disk."
          zh: "x=1 已确认，一定不会丢；x=2 只在 n1 的磁盘上。"
      - text: {en: "Always 1", zh: "一定是 1"}
        why: {en: "n1 still has the entry for x=2 and may be elected.", zh: "n1 还存有 x=2 这条日志，而且可能当选。"}
  - do: wait 1s
  - say: {en: "Crashed members keep their tinted cells: persisted entries survive a crash.", zh: "宕机的节点仍保留浅色格子：已落盘的日志不会丢失。"}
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
  text: {en: "Try to lose an acknowledged write using only crashes and restarts.", zh: "只用宕机和重启，试试能否让已确认的写入丢失。"}
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
