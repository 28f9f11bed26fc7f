title: {en: "Some requests time out", zh: "部分请求超时"}
order: 4
minutes: 6
story:
  en: "About a third of all requests time out, although all three processes are running. No other team can change anything before Monday."
  zh: "大约三分之一的请求超时，但 3 个 etcd 进程都在运行。其他团队周一之前都无法做任何变更。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "Get all three members to serve requests again, with all the data. Then write `/status`."
    zh: "让 3 个节点都能重新处理请求且数据完整，然后写入 `/status`。"
  why:
    en: "Replication needs only the links between the leader and each follower, and those of n2 work. The faulty link still needs a repair, because n1 may be elected again."
    zh: "日志复制只用到 Leader 与各 Follower 之间的链路，而 n2 的链路都是好的。故障链路仍然要修，因为 n1 可能再次当选。"
  steps:
    - until: leader() == n1 && all(n => applied(n) == 8)
    - do:
        - n1$ put /config/db db1.internal
        - wait 100ms
        - workload 2/s keys 3
        - wait 1s
        - cut 1>3
        - w = n3$ put /status busy
        - wait 8s
    - expect: failed(w) && leader() == n1 && role(n3) == preCandidate && applied(n3) < applied(n1)
  goal: >-
    count(n => applied(n) == last(leader()) && create(n, '/config/db') == 2 && kv(n, '/config/db') == 'db1.internal') == 3 && answered() > 0
  allowed: [write, lease, maintenance, moveLeader, stop, start]
  limit: 15m
  hints:
    - en: "Run `endpoint status --cluster -w table`{prompt} twice, and compare the RAFT INDEX of the members. Then read the server log of the one that is stuck."
      zh: "执行两次 `endpoint status --cluster -w table`{prompt}，对比各节点的 RAFT INDEX，再看停住的那个节点的服务日志。"
    - en: "n3 keeps logging “is starting a new election”, so it does not hear the leader n1. Which member can talk to both others?"
      zh: "n3 不断打印“is starting a new election”，说明它收不到 Leader n1 的消息。哪个节点与另外两个都能正常通信？"
    - en: "At n1’s prompt, run `move-leader ID`{prompt} with n2’s ID from `member list`{prompt}."
      zh: "用 `member list`{prompt} 查到 n2 的 ID，在 n1 的终端执行 `move-leader ID`{prompt}。"
  solution:
    - do: [n1$ move-leader $n2, wait 2s, n3$ put /status ok, wait 200ms]
  temptation:
    - do: [shutdown n3, wait 8s, start n3, wait 3s, n1$ put /status ok, wait 200ms]
  missed:
    - when: any(n => ver(n, '/config/db') > 1 && kv(n, '/config/db') != 'db1.internal')
      text:
        en: "You have overwritten `/config/db`, which the application needs. Test with another key, such as `/status`."
        zh: "业务要用的 `/config/db` 被覆盖了。请用别的 key 测试，例如 `/status`。"
    - when: did(start) > 0 && leader() == n1 && role(n3) == preCandidate
      text:
        en: "A restart has changed nothing: the same requests still time out."
        zh: "重启没有用：同样的请求仍然超时。"
    - when: count(n => applied(n) == last(leader())) == 3
      text:
        en: "The cluster looks healthy. Does a `put` succeed?"
        zh: "集群看起来正常了。`put` 能成功吗？"
