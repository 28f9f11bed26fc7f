title: {en: "A member does not come back", zh: "节点起不来"}
order: 1
minutes: 6
story:
  en: "Since last night’s maintenance, clients cannot connect to n3. Someone has restarted it, without success. The application still works."
  zh: "昨晚维护之后，客户端一直连不上 n3。有人重启过，没有效果。业务目前正常。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "Get back to three healthy voters, each with all the data. Then write `/status`."
    zh: "恢复到 3 个健康的投票节点，且每个节点都有完整数据。然后写入 `/status`。"
  why:
    en: "A member that has lost its disk has forgotten its votes and the entries that it acknowledged. It can only come back safely with a new ID."
    zh: "数据丢失的节点不记得自己投过的票和确认过的日志，只有换一个新 ID 加入才安全。"
  steps:
    - until: leader() == n1 && all(n => applied(n) == 8)
    - do:
        - n1$ put /config/db db1.internal
        - wait 100ms
        - workload 2/s keys 3
        - wait 1s
        - stop n3
        - wipe n3
        - wait 2s
        - start n3
        - wait 3s
    - expect: role(n3) == stopped && last(n3) == 0 && leader() == n1 && removals() == 0
  goal: >-
    removals() > 0 && voters() == 3 && count(n => isVoter(n) && create(n, '/config/db') == 2 && kv(n, '/config/db') == 'db1.internal') == 3 && answered() > 0
  allowed: [write, lease, maintenance, member, moveLeader, stop, start, wipe]
  limit: 15m
  hints:
    - en: "Run `endpoint health --cluster`{prompt}, then read the end of n3’s server log."
      zh: "先执行 `endpoint health --cluster`{prompt}，再看 n3 服务日志的最后几行。"
    - en: "“has already been bootstrapped”: n3’s data directory is empty, but the others still know its ID. It has to join as a new member."
      zh: "“has already been bootstrapped”表示 n3 的数据目录是空的，而其他节点还记得它的 ID。它必须以新节点的身份加入。"
    - en: "Find n3’s ID with `member list`{prompt}. Run `member remove ID`{prompt}, then `member add n3 --peer-urls=http://n3:2380`{prompt}. The page starts the new member."
      zh: "用 `member list`{prompt} 查到 n3 的 ID，执行 `member remove ID`{prompt}，再执行 `member add n3 --peer-urls=http://n3:2380`{prompt}。页面会自动启动新节点。"
  solution:
    - do:
        - n1$ member remove $n3
        - wait 500ms
        - n1$ member add n3 --peer-urls=http://n3:2380
        - wait 100ms
        - start n3
        - wait 3s
        - n1$ put /status ok
        - wait 200ms
  temptation:
    - do: [start n3 --initial-cluster-state existing, wait 3s, n1$ put /status ok, wait 200ms]
    - expect: role(n3) == stopped
  missed:
    - when: any(n => ver(n, '/config/db') > 1 && kv(n, '/config/db') != 'db1.internal')
      text:
        en: "You have overwritten `/config/db`, which the application needs. Test with another key, such as `/status`."
        zh: "业务要用的 `/config/db` 被覆盖了。请用别的 key 测试，例如 `/status`。"
    - when: removals() == 0 && role(n3) != stopped
      text:
        en: "n3 started with its old ID and an empty log. That usually ends in a panic, and if it does not, n3 may vote twice in one term."
        zh: "n3 带着旧 ID 和空日志启动了。这通常会 panic；即使没有，它也可能在同一任期内投两次票。"
    - when: voters() == 2
      text:
        en: "Two voters tolerate no failure. Add the third."
        zh: "只有 2 个投票节点时，一个都不能坏。还要再加一个。"
    - when: removals() > 0 && count(n => isVoter(n)) == 3
      text:
        en: "The cluster looks healthy. Does a `put` succeed?"
        zh: "集群看起来正常了。`put` 能成功吗？"
