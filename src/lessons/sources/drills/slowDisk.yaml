title: {en: "Slow writes", zh: "写入变慢"}
order: 3
minutes: 8
story:
  en: "Writes used to take 30 ms and now take hundreds, whichever member a client uses. The load is unchanged. Hardware cannot be repaired today, but machine n4 is spare."
  zh: "写入原来只要 30 ms，现在要几百毫秒，连哪个节点都一样。负载没有变化。今天修不了硬件，但有一台备用机 n4。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "Get back to three voters on sound hardware, with all the data. Then put a test key, such as `/status`, in under 100 ms."
    zh: "让 3 个投票节点都运行在正常的硬件上且数据完整，然后在 100 ms 内写入一个测试 key（如 `/status`）。"
  why:
    en: "Every write waited for the leader’s fsync. Moving leadership helps at once; replacing the member keeps the slow disk out of every later quorum."
    zh: "每次写入都要等 Leader 的 fsync。转移 Leader 能立即缓解；替换掉该节点，慢盘才不会再拖累多数派。"
  steps:
    - until: leader() == n1 && all(n => applied(n) == 8)
    - do:
        - n1$ put /config/db db1.internal
        - wait 100ms
        - workload 2/s keys 3
        - wait 2s
        - disk n1 slow 400ms
        - wait 4s
        - w = n2$ put /status busy
    - until: ok(w)
    - expect: took(w) > 300ms && leader() == n1
  goal: >-
    !isVoter(n1) && voters() == 3 && count(n => isVoter(n) && create(n, '/config/db') == 2 && kv(n, '/config/db') == 'db1.internal') == 3 &&
    answered() > 0 && answered() < 100ms
  allowed: [write, lease, maintenance, member, moveLeader, stop, start, wipe]
  limit: 15m
  manual: true
  hints:
    - en: "Find the leader with `endpoint status --cluster -w table`{prompt}, and read the warnings in its server log."
      zh: "用 `endpoint status --cluster -w table`{prompt} 找到 Leader，查看它服务日志中的警告。"
    - en: "n1 logs “leader is overloaded likely from slow disk”. Confirm it with `curl -s n1:2379/metrics | grep wal_fsync`{prompt}, and compare with n2."
      zh: "n1 的服务日志里有“leader is overloaded likely from slow disk”。用 `curl -s n1:2379/metrics | grep wal_fsync`{prompt} 确认，并与 n2 对比。"
    - en: "First take the leadership away: at n1’s prompt, run `move-leader ID`{prompt} with n2’s ID from `member list`{prompt}."
      zh: "先把 Leader 转走：用 `member list`{prompt} 查到 n2 的 ID，在 n1 的终端执行 `move-leader ID`{prompt}。"
    - en: "Once n2 leads, replace n1: run `export ETCDCTL_ENDPOINTS=n2:2379`{prompt}, `member remove ID`{prompt} with n1’s ID, `member add n4 --peer-urls=http://n4:2380 --learner`{prompt} and `fault start 4`{prompt}."
      zh: "n2 成为 Leader 后再替换 n1：执行 `export ETCDCTL_ENDPOINTS=n2:2379`{prompt}，用 n1 的 ID 执行 `member remove ID`{prompt}，再执行 `member add n4 --peer-urls=http://n4:2380 --learner`{prompt} 和 `fault start 4`{prompt}。"
    - en: "Once n4 runs as a learner and has caught up, run `member promote ID`{prompt} with n4’s new ID, then `put /status ok`{prompt}."
      zh: "n4 作为 Learner 启动并追上日志后，用它的新 ID 执行 `member promote ID`{prompt}，再执行 `put /status ok`{prompt}。"
  solution:
    - do: m = n1$ move-leader $n2
    - until: ok(m)
    - do:
        - n2$ member remove $n1
        - wait 500ms
        - n2$ member add n4 --peer-urls=http://n4:2380 --learner
        - wait 100ms
        - start n4
        - wait 3s
        - n2$ member promote $n4
        - wait 500ms
        - n2$ put /status ok
        - wait 200ms
  temptation:
    - do: [n1$ move-leader $n2, wait 3s, n2$ put /status ok, wait 200ms]
  missed:
    - when: did(restore) > 0
      text:
        en: "A restore stops the whole cluster and loses every write since the snapshot. This cluster had a quorum: start over, and replace only one member."
        zh: "快照恢复要停掉整个集群，还会丢失快照之后的写入。这个集群的多数派还在，请重新开始，只替换一个节点。"
    - when: any(n => ver(n, '/config/db') > 1 && kv(n, '/config/db') != 'db1.internal')
      text:
        en: "You have overwritten `/config/db`, which the application needs. Test with another key, such as `/status`."
        zh: "业务要用的 `/config/db` 被覆盖了。请用别的 key 测试，例如 `/status`。"
    - when: wrongPeerUrl()
      text:
        en: "No machine listens at the peer URL that you added: n4’s is `http://n4:2380`. Remove that member and add it again; here, `member update` cannot mend it."
        zh: "添加的 peer URL 上没有机器在监听，n4 的是 `http://n4:2380`。请移除该节点后重新添加；模拟中无法用 `member update` 修正。"
    - when: (!isVoter(n1) || voters() + learners() > 3) && count(n => isVoter(n) || isLearner(n)) < voters() + learners()
      text:
        en: "A member is in the member list, but is not running. `member add` starts nothing: start a new member yourself, with an empty data directory."
        zh: "集群成员列表中有节点没在运行。`member add` 不会启动进程，新节点要由你用空的数据目录启动。"
    - when: learners() > 0
      text:
        en: "A learner does not vote. Once it has caught up, promote it with `member promote`."
        zh: "Learner 不参与投票。等它追上日志后，用 `member promote` 提升。"
    - when: voters() > 3
      text:
        en: "The task asks for three voters. Remove the member with the faulty hardware."
        zh: "任务要求 3 个投票节点。请移除硬件有问题的那个。"
    - when: isVoter(n1) && leader() > 0 && leader() != n1
      text:
        en: "With another leader, writes can be fast. But n1 is still a voter: if another member fails or n1 is elected, they are slow again."
        zh: "换了 Leader，写入可以变快。但 n1 仍是投票节点：一旦别的节点故障或 n1 再次当选，写入又会变慢。"
    - when: voters() == 2
      text:
        en: "Two voters tolerate no failure. Add the third."
        zh: "只有 2 个投票节点时，一个都不能坏。还要再加一个。"
    - when: "!isVoter(n1) && count(n => isVoter(n)) == 3"
      text:
        en: "The cluster looks healthy. Does a `put` succeed?"
        zh: "集群看起来正常了。`put` 能成功吗？"
  runbook:
    guide: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#replace-a-failed-machine
    clues:
      - en: "Writes are slow through every member, which points to the leader."
        zh: "连哪个节点写入都慢，问题多半在 Leader。"
      - en: "n1 logs “leader is overloaded likely from slow disk”, and only its WAL fsyncs take hundreds of milliseconds."
        zh: "n1 的服务日志里有“leader is overloaded likely from slow disk”，而且只有它的 WAL fsync 耗时几百毫秒。"
    steps:
      - text:
          en: "Find the leader, and check its disk: 99% of fsyncs should take less than 10 ms. The member list shows `N1_ID` and `N2_ID`."
          zh: "查出 Leader 并检查它的磁盘，fsync 的 p99 应低于 10 ms。`N1_ID` 和 `N2_ID` 见 `member list` 的输出。"
        commands: |
          etcdctl --endpoints=n2:2379 endpoint status --cluster -w table
          etcdctl --endpoints=n2:2379 member list -w table
          curl -s --max-time 5 http://n1:2379/metrics | grep wal_fsync_duration
      - text:
          en: "Transfer leadership to n2. The request must go to the current leader."
          zh: "把 Leader 转移给 n2。这条请求必须发给当前的 Leader。"
        commands: |
          etcdctl --endpoints=n1:2379 move-leader N2_ID
      - text:
          en: "Save a snapshot, remove n1, add n4 as a learner, and start it with an empty data directory. `N4_IP` is its IP address. The first two lines stop the block unless the peer port is closed. n1 exits: disable its service."
          zh: "保存快照，移除 n1，把 n4 添加为 Learner，并用空的数据目录启动。`N4_IP` 是它的 IP 地址。前两行检查 peer 端口，端口未关闭就不会继续。n1 会自行退出，记得禁用它的服务。"
        warning:
          en: "Until n4 is promoted, the two voters tolerate no failure. Take n1 out of your clients’ endpoints first."
          zh: "n4 提升之前只有 2 个投票节点，一个都不能坏。请先把 n1 从客户端的 endpoints 中去掉。"
        commands: |
          # on n4
          if sleep 2; curl -sm 5 --noproxy '*' -o /dev/null N4_IP:2380; [ $? -ne 7 ]
          then echo 'FAILED: n4 is still running, or its IP address is wrong' >&2; false; fi &&
          if [ -e n4.etcd ]; then mv n4.etcd n4.bak-$(date +%s); fi &&
          etcdctl --endpoints=n2:2379 snapshot save before-$(date +%s).db &&
          etcdctl --endpoints=n2:2379 member remove N1_ID &&
          etcdctl --endpoints=n2:2379 member add n4 --peer-urls=http://n4:2380 --learner &&
          { nohup etcd --name n4 --data-dir n4.etcd \
            --listen-peer-urls http://N4_IP:2380 \
            --listen-client-urls http://N4_IP:2379 \
            --advertise-client-urls http://n4:2379 \
            --initial-advertise-peer-urls http://n4:2380 \
            --initial-cluster n2=http://n2:2380,n3=http://n3:2380,n4=http://n4:2380 \
            --initial-cluster-state existing >> n4.log 2>&1 & }
      - text:
          en: "Promote n4. `N4_ID` is its new ID, from `member add` or `member list`. The loops repeat until it has caught up and serves clients; if an error persists, press Ctrl+C and read `n4.log`."
          zh: "提升 n4。`N4_ID` 是它的新 ID，见 `member add` 或 `member list` 的输出。循环会一直重试到它追上日志、开始对外服务；如果持续报错，按 Ctrl+C 退出并查看 `n4.log`。"
        commands: |
          until etcdctl --endpoints=n2:2379 member promote N4_ID; do sleep 1; done
          until etcdctl --endpoints=n4:2379 endpoint health; do sleep 1; done
      - text:
          en: "Check for three voters, one leader and no errors. The write goes to n4, so it prints `OK` only if n4 is a voter. Then add n4 to your clients’ endpoints."
          zh: "确认有 3 个投票节点、1 个 Leader 且没有报错。写入发给 n4，只有它已是投票节点才会输出 `OK`。最后把 n4 加入客户端的 endpoints。"
        commands: |
          etcdctl --endpoints=n2:2379 endpoint status --cluster -w table &&
          etcdctl --endpoints=n4:2379 put /runbook-probe ok
