title: {en: "Why 2N+1?", zh: "为什么是 2N+1？"}
chapter: 1
minutes: 6
scenario: {members: 4, electionTimeouts: {1: [10], 2: [13], 3: [19], 4: [17]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - ask:
      en: "This cluster has four members. How many can crash while writes still succeed?"
      zh: "4 节点集群最多宕机几个节点，仍然可以写入？"
    id: fourMembers
    of: stage
    answers:
      - text: {en: "2", zh: "2 个"}
        why:
          en: "Two of four is not a majority: the two halves could commit conflicting entries."
          zh: "2 个只是一半，没有过半：两边可能各自提交相互冲突的条目。"
      - text: {en: "3", zh: "3 个"}
        why:
          en: "Then any member could commit alone, and their logs could diverge."
          zh: "那样每个节点都能独自提交，数据就会不一致。"
      - text: {en: "1", zh: "1 个"}
        isRight: true
        why:
          en: "The quorum of 4 is 3, so it tolerates one failure, just like a cluster of 3."
          zh: "4 个节点的多数派是 3 个，只能容忍 1 个故障，和 3 节点集群一样。"
  - do:
      - stop n4
      - w1 = n1$ put a 1
      - wait 300ms
  - expect: ok(w1)
  - say:
      en: "n4 is down, and a put still succeeded. 3 members tolerate one failure and 5 tolerate two: 2N+1 tolerate N. A fourth or sixth only raises the quorum. Next, n3 crashes too."
      zh: "n4 宕机后，put 仍然成功。3 个节点容忍 1 个故障，5 个容忍 2 个，即 2N+1 个容忍 N 个；第 4 个或第 6 个节点只会抬高多数派的门槛。接下来 n3 也宕机。"
    of: stage
  - do:
      - stop n3
      - w2 = n1$ put b 2
  - until: leader() == 0
  - expect: waits(w2)
  - say:
      en: "n1 is no longer the leader: without responses from a quorum for an election timeout, a leader steps down (CheckQuorum). The client that wrote b=2 is still waiting."
      zh: "n1 也不再是 Leader 了：一个选举超时内收不到多数派的响应，Leader 就会退位（CheckQuorum）。写 b=2 的客户端并不知情，仍在等待。"
    of: n1
  - until: failed(w2)
  - expect:
      - took(w2) == 5s
      - error(w2) == "context deadline exceeded"
      - leader() == 0
      - commit(n1) == 2
      - last(n1) == 3
  # Until the console prints the error.
  - do: wait 100ms
  - ask:
      en: "After 5 s the put of b=2 timed out: “context deadline exceeded”. Now n3 restarts. What happens to b?"
      zh: "5 秒后，b=2 的写入超时：context deadline exceeded。现在重启 n3，b 会怎样？"
    of: log
    answers:
      - text: {en: "It may still be committed", zh: "仍可能提交"}
        isRight: true
        why:
          en: "n1 and n2 still have the entry. Only they can be elected, and the new leader commits it."
          zh: "n1 和 n2 还存有这个条目，也只有它们能当选，新 Leader 会提交它。"
      - text: {en: "Nothing, until n4 is back too", zh: "要等 n4 也恢复"}
        why: {en: "3 of 4 is a quorum again.", zh: "4 个节点恢复到 3 个，已经构成多数派。"}
      - text: {en: "It is discarded: the client saw an error", zh: "被丢弃：客户端已收到报错"}
        why: {en: "A client timeout does not remove the entry from the log.", zh: "客户端超时并不会删除日志里的条目。"}
  - do: start n3
  - until: leader() > 0 && kv(leader(), b) == 2
  - do: wait 300ms
  - expect: kv(n3, b) == 2
  - say:
      en: "b=2 is committed after all. A timeout means that the outcome is unknown, not that the write failed. Keep this in mind when you write retry logic."
      zh: "b=2 最终还是提交了。超时表示结果未知，不代表写入失败。写重试逻辑时一定要考虑这一点。"
    of: log
challenge:
  text:
    en: "Five members: crash as many as you can while a new put still succeeds."
    zh: "5 节点集群：在 put 仍能成功的前提下，让尽量多的节点宕机。"
  why:
    en: "Three of five are still a quorum. Two could not commit."
    zh: "剩 3 个节点仍是多数派，只剩 2 个就无法提交了。"
  scenario: {members: 5, electionTimeouts: {1: [10]}}
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: count(n => true) == 3 && answered() > 0
  allowed: [write, stop, start]
  limit: 2m
  hints:
    - en: "A quorum is more than half of all five members, whether they are running or not."
      zh: "多数派按全部 5 个节点计算，宕机的节点也算在内。"
    - en: "Crash two members, then put a key on one that is still running."
      zh: "让 2 个节点宕机，再向仍在运行的节点写入一个 key。"
  solution:
    - do: stop n4,n5
    - do: w = n1$ put x 1
    - until: ok(w)
  temptation:
    - do: stop n5
    - do: w = n1$ put x 1
    - until: ok(w)
    - do: stop n3,n4
    - do:
        - w2 = n1$ put x 2
        - wait 3s
  missed:
    - when: count(n => true) < 3
      text:
        en: "Fewer than three of five cannot commit. Restart a member."
        zh: "运行中的节点不足 3 个，无法提交。请重启一个节点。"
    - when: count(n => true) > 3 && answered() > 0
      text:
        en: "The put succeeded. Does it with one more member down?"
        zh: "写入成功。再宕机一个节点，还能成功吗？"
    - when: count(n => true) == 3 && leader() > 0 && since() > 2s
      text:
        en: "Three members are left, and they have a leader. Put a key now, even if an earlier put got no response."
        zh: "还剩 3 个节点，也有 Leader。现在写入一个 key；之前的 put 没有响应的话，就再试一次。"
