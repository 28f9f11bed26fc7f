title: {en: "A member does not come back", zh: "节点起不来"}
order: 1
minutes: 6
story:
  en: "Since last night’s maintenance, clients cannot connect to n3. Someone has restarted it, without success. The application still works."
  zh: "昨晚维护之后，客户端一直连不上 n3。有人重启过，没有效果。业务目前正常。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "Get back to three healthy voters, each with all the data. Then put a test key, such as `/status`."
    zh: "恢复到 3 个健康的投票节点，且每个节点都有完整数据。然后写入一个测试 key（如 `/status`）。"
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
  manual: true
  hints:
    - en: "Run `endpoint health --cluster`{prompt}, then read the end of n3’s server log."
      zh: "先执行 `endpoint health --cluster`{prompt}，再看 n3 服务日志的最后几行。"
    - en: "“has already been bootstrapped”: n3’s data directory is empty, but the others still know its ID. It has to join as a new member."
      zh: "“has already been bootstrapped”表示 n3 的数据目录是空的，而其他节点还记得它的 ID。它必须以新节点的身份加入。"
    - en: "Find n3’s ID with `member list`{prompt}. Run `member remove ID`{prompt}, `member add n3 --peer-urls=http://n3:2380 --learner`{prompt} and `fault start 3`{prompt}. If `ls` shows an `n3.etcd`, wipe n3 before the start: here, moving that directory deletes its data for good."
      zh: "用 `member list`{prompt} 查到 n3 的 ID，依次执行 `member remove ID`{prompt}、`member add n3 --peer-urls=http://n3:2380 --learner`{prompt} 和 `fault start 3`{prompt}。如果 `ls` 还能看到 `n3.etcd`，启动前要先清空 n3：在这里，移走该目录就会永久删除其中的数据。"
    - en: "Once n3 runs as a learner and has caught up, run `member promote ID`{prompt} with n3’s new ID, then `put /status ok`{prompt}."
      zh: "n3 作为 Learner 启动并追上日志后，用它的新 ID 执行 `member promote ID`{prompt}，再执行 `put /status ok`{prompt}。"
  solution:
    - do:
        - n1$ member remove $n3
        - wait 500ms
        - n1$ member add n3 --peer-urls=http://n3:2380 --learner
        - wait 100ms
        - start n3
        - wait 3s
        - n1$ member promote $n3
        - wait 500ms
        - n1$ put /status ok
        - wait 200ms
  temptation:
    - do: [start n3 --initial-cluster-state existing, wait 3s, n1$ put /status ok, wait 200ms]
    - expect: role(n3) == stopped
  missed:
    - when: did(restore) > 0
      text:
        en: "A restore stops the whole cluster and loses every write since the snapshot. This cluster had a quorum: start over, and replace only one member."
        zh: "快照恢复要停掉整个集群，还会丢失快照之后的写入。这个集群的多数派还在，请重新开始，只替换一个节点。"
    - when: any(n => ver(n, '/config/db') > 1 && kv(n, '/config/db') != 'db1.internal')
      text:
        en: "You have overwritten `/config/db`, which the application needs. Test with another key, such as `/status`."
        zh: "业务要用的 `/config/db` 被覆盖了。请用别的 key 测试，例如 `/status`。"
    - when: removals() == 0 && role(n3) != stopped
      text:
        en: "n3 started with its old ID and an empty log. That usually ends in a panic, and if it does not, n3 may vote twice in one term."
        zh: "n3 带着旧 ID 和空日志启动了。这通常会 panic；即使没有，它也可能在同一任期内投两次票。"
    - when: removals() == 0 && voters() + learners() > 3
      text:
        en: "The old n3 is still a voter, and counts towards the quorum. Remove a failed member before you add its replacement."
        zh: "旧的 n3 仍是投票节点，计算多数派时还算着它。应先移除故障节点，再添加新节点。"
    - when: wrongPeerUrl()
      text:
        en: "No machine listens at the peer URL that you added: n3’s is `http://n3:2380`. Remove that member and add it again; here, `member update` cannot mend it."
        zh: "添加的 peer URL 上没有机器在监听，n3 的是 `http://n3:2380`。请移除该节点后重新添加；模拟中无法用 `member update` 修正。"
    - when: removals() > 0 && count(n => isVoter(n) || isLearner(n)) < voters() + learners()
      text:
        en: "A member is in the member list, but is not running. `member add` starts nothing: start a new member yourself, with an empty data directory."
        zh: "集群成员列表中有节点没在运行。`member add` 不会启动进程，新节点要由你用空的数据目录启动。"
    - when: learners() > 0
      text:
        en: "A learner does not vote. Once it has caught up, promote it with `member promote`."
        zh: "Learner 不参与投票。等它追上日志后，用 `member promote` 提升。"
    - when: voters() == 2
      text:
        en: "Two voters tolerate no failure. Add the third."
        zh: "只有 2 个投票节点时，一个都不能坏。还要再加一个。"
    - when: removals() > 0 && count(n => isVoter(n)) == 3
      text:
        en: "The cluster looks healthy. Does a `put` succeed?"
        zh: "集群看起来正常了。`put` 能成功吗？"
  runbook:
    guide: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#replace-a-failed-machine
    clues:
      - en: "`endpoint health --cluster` fails only for n3, so the quorum is intact."
        zh: "`endpoint health --cluster` 只有 n3 失败，多数派还在。"
      - en: "n3 exits with “has already been bootstrapped”: its data is gone, but the others still know its ID."
        zh: "n3 退出时打印“has already been bootstrapped”：它的数据没了，其他节点却还记得它的 ID。"
    steps:
      - text:
          en: "On n3, stop the etcd service, so that nothing restarts it."
          zh: "在 n3 上停掉 etcd 服务，避免它被自动拉起。"
      - text:
          en: "Save a snapshot from a healthy member. `OLD_N3_ID` is the ID in n3’s row of the member list."
          zh: "从健康节点保存快照。`member list` 输出中 n3 那一行的 ID 就是 `OLD_N3_ID`。"
        commands: |
          etcdctl --endpoints=n1:2379 snapshot save before-$(date +%s).db &&
          etcdctl --endpoints=n1:2379 member list -w table
      - text:
          en: "Move aside whatever is left of n3’s data directory, and of a separate `--wal-dir`: on that data, etcd would take the old ID and exit. Remove the old member, add n3 as a learner, which does not count towards the quorum, and start it. `N3_IP` is its IP address. The first two lines stop the block unless the peer port is closed."
          zh: "n3 的数据目录和单独的 `--wal-dir` 如有残留，先移走，否则 etcd 会使用旧 ID，随即退出。然后移除旧节点，把 n3 添加为 Learner（不计入多数派）并启动。`N3_IP` 是它的 IP 地址。前两行检查 peer 端口，端口未关闭就不会继续。"
        warning:
          en: "Remove first. A fourth voter would raise the quorum to three while only two members run."
          zh: "务必先移除。加入第 4 个投票节点后多数派变为 3，而正在运行的只有 2 个。"
        commands: |
          # on n3
          if sleep 2; curl -sm 5 --noproxy '*' -o /dev/null N3_IP:2380; [ $? -ne 7 ]
          then echo 'FAILED: n3 is still running, or its IP address is wrong' >&2; false; fi &&
          if [ -e n3.etcd ]; then mv n3.etcd n3.bak-$(date +%s); fi &&
          etcdctl --endpoints=n1:2379 member remove OLD_N3_ID &&
          etcdctl --endpoints=n1:2379 member add n3 --peer-urls=http://n3:2380 --learner &&
          { nohup etcd --name n3 --data-dir n3.etcd \
            --listen-peer-urls http://N3_IP:2380 \
            --listen-client-urls http://N3_IP:2379 \
            --advertise-client-urls http://n3:2379 \
            --initial-advertise-peer-urls http://n3:2380 \
            --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 \
            --initial-cluster-state existing >> n3.log 2>&1 & }
      - text:
          en: "Promote n3. `N3_ID` is its new ID, from `member add` or `member list`. The loops repeat until it has caught up and serves clients; if an error persists, press Ctrl+C and read `n3.log`."
          zh: "提升 n3。`N3_ID` 是它的新 ID，见 `member add` 或 `member list` 的输出。循环会一直重试到它追上日志、开始对外服务；如果持续报错，按 Ctrl+C 退出并查看 `n3.log`。"
        commands: |
          until etcdctl --endpoints=n1:2379 member promote N3_ID; do sleep 1; done
          until etcdctl --endpoints=n3:2379 endpoint health; do sleep 1; done
      - text:
          en: "Check for three voters, one leader and no errors. The write goes to n3, so it prints `OK` only if n3 is a voter."
          zh: "确认有 3 个投票节点、1 个 Leader 且没有报错。写入发给 n3，只有它已是投票节点才会输出 `OK`。"
        commands: |
          etcdctl --endpoints=n1:2379 endpoint status --cluster -w table &&
          etcdctl --endpoints=n3:2379 put /runbook-probe ok
