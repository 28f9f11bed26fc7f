title: {en: "An outdated matchIndex", zh: "过时的 matchIndex"}
scenario:
  unsafe: [keep-match-index]
  preVote: false
  checkQuorum: false
  members: 5
  electionTimeouts: {1: [10], 2: [19], 3: [13], 4: [15], 5: [17]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "A partition is about to leave the leader n1 with only n2."
      zh: "即将发生网络分区，Leader n1 这一侧只剩 n2。"
    of: stage
  - do:
      - split 1,2 | 3,4,5
      - n1$ put x 2
      - wait 100ms
  - expect: match(n1, n2) == 3 && commit(n1) == 2
  - say:
      en: "n2 has acknowledged x=2, so its matchIndex is 3. Two of five cannot commit it."
      zh: "n2 确认了 x=2，它的 matchIndex 变为 3。5 个节点中只有 2 个持有该条目，无法提交。"
    of: log
  - do: timeout n3
  - until: commit(n3) == 3
  - do:
      - heal
      - isolate n2
  - until: termAt(n1, 3) == 2 && commit(n1) == 3
  - do: wait 50ms
  - say:
      en: "n3 won term 2 and has overwritten entry 3 on n1, but not on the isolated n2. Next, n1 is elected again, and n2 rejoins."
      zh: "n3 赢得任期 2，覆盖了 n1 的条目 3，但被隔离的 n2 还留着旧条目。接下来 n1 再次当选，n2 恢复连接。"
    of: log
  - do: timeout n1
  - until: leader() == n1 && commit(n1) == 4
  - do: heal
  - until: applied(n2) == 3
  - do: wait 5ms
  - expect: match(n1, n2) == 3 && kv(n2, x) == 2 && kv(n1, x) == 1
  - say:
      en: "n1 still has matchIndex 3 for n2, so its heartbeat told n2 to commit up to 3. n2 has applied x=2 where the others applied a no-op."
      zh: "n1 记录的 n2 的 matchIndex 仍是 3，于是通过心跳让 n2 提交到索引 3。在这个索引上，n2 应用了 x=2，其他节点应用的却是空条目。"
    of: log
