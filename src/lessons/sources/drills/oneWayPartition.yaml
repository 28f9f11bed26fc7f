title: {en: "Some requests time out", zh: "部分请求超时"}
order: 4
minutes: 6
story:
  en: "About a third of all requests time out, although all three processes are running. No other team can change anything before Monday."
  zh: "大约三分之一的请求超时，但 3 个 etcd 进程都在运行。其他团队周一之前都无法做任何变更。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "Get all three members to serve requests again, with all the data. Then put a test key, such as `/status`."
    zh: "让 3 个节点都能重新处理请求且数据完整，然后写入一个测试 key（如 `/status`）。"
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
  manual: true
  hints:
    - en: "Run `endpoint status --cluster -w table`{prompt} twice, and compare the RAFT INDEX of the members. Then read the server log of the one that is stuck."
      zh: "执行两次 `endpoint status --cluster -w table`{prompt}，对比各节点的 RAFT INDEX，再看停住的那个节点的服务日志。"
    - en: "n3 keeps logging “is starting a new election”, so it does not hear the leader n1. Which member can talk to both others?"
      zh: "n3 不断打印“is starting a new election”，说明它收不到 Leader n1 的消息。哪个节点与另外两个都能正常通信？"
    - en: "At n1’s prompt, run `move-leader ID`{prompt} with n2’s ID from `member list`{prompt}. Then run `put /status ok`{prompt}."
      zh: "用 `member list`{prompt} 查到 n2 的 ID，在 n1 的终端执行 `move-leader ID`{prompt}，再执行 `put /status ok`{prompt}。"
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
  runbook:
    guide: https://etcd.io/docs/v3.6/op-guide/failures/#network-partition
    clues:
      - en: "n3 answers `endpoint status`, but its RAFT INDEX stands still."
        zh: "n3 能响应 `endpoint status`，但 RAFT INDEX 不再增长。"
      - en: "n3 keeps logging “is starting a new election” while n2 follows n1, so only n3 misses the heartbeats."
        zh: "n3 不断打印“is starting a new election”，n2 却正常跟随 n1，可见只有 n3 收不到心跳。"
    steps:
      - text:
          en: "Find the leader and the member that is behind. With password auth, that member fails the login instead, so ask each one separately. The member list shows `N2_ID`."
          zh: "查出 Leader 和落后的节点。启用了密码认证时，落后的节点会直接登录超时，所以要逐个查询。`N2_ID` 见 `member list` 的输出。"
        commands: |
          for ep in n1:2379 n2:2379 n3:2379; do
            etcdctl --endpoints=$ep endpoint status -w table
          done
          etcdctl --endpoints=n1:2379 member list -w table
      - text:
          en: "Test the peer ports, to find a member that reaches both others. Here it is n2."
          zh: "测试 peer 端口，找出与另外两个节点都连通的节点，这里是 n2。"
        commands: |
          # on each of n1, n2, n3
          curl --max-time 2 http://n1:2380/version
          curl --max-time 2 http://n2:2380/version
          curl --max-time 2 http://n3:2380/version
      - text:
          en: "Transfer leadership to that member. The request must go to the current leader."
          zh: "把 Leader 转移给该节点。这条请求必须发给当前的 Leader。"
        warning:
          en: "This lasts only until the next election. Have the firewall or the route between n1 and n3 repaired."
          zh: "这只能维持到下一次选举，n1 与 n3 之间的防火墙或路由仍然要修。"
        commands: |
          etcdctl --endpoints=n1:2379 move-leader N2_ID
      - text:
          en: "Check for three voters, one leader and no errors, and try a write."
          zh: "确认有 3 个投票节点、1 个 Leader 且没有报错，再试一次写入。"
        commands: |
          etcdctl --endpoints=n3:2379 endpoint status --cluster -w table &&
          etcdctl --endpoints=n3:2379 put /runbook-probe ok
