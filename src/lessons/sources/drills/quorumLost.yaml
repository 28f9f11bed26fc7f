title: {en: "A fire in one rack", zh: "机柜失火"}
order: 6
minutes: 10
story:
  en: "Every request has timed out since a fire in one rack. Its machines will not come back, and there is no backup. Machine n6 is spare."
  zh: "一个机柜失火后，所有请求都超时。那里的机器无法恢复，也没有备份。有一台备用机 n6。"
scenario: {members: 5, boot: etcd, electionTimeouts: {1: [16], 2: [18], 3: [10], 4: [14], 5: [15]}}
challenge:
  text:
    en: "Get to at least three voters without losing a key under `/orders/`. Then put a test key, such as `/status`."
    zh: "恢复到至少 3 个投票节点，`/orders/` 下的 key 一个都不能丢。然后写入一个测试 key（如 `/status`）。"
  why:
    en: "Without a quorum, not even `member remove` can commit. A restore or `--force-new-cluster` keeps only one member’s data, so choose the most up-to-date one. Writes that only the lost members had would be gone."
    zh: "没有多数派时，连 `member remove` 也无法提交。快照恢复和 `--force-new-cluster` 都只保留一个节点的数据，所以要选日志最新的那个；只存在于已损毁节点上的写入则无法找回。"
  steps:
    - until: leader() == n3 && all(n => applied(n) == 12)
    - do:
        - n3$ put /orders/1 paid
        - wait 100ms
        - n3$ put /orders/2 paid
        - wait 100ms
        - isolate n1
        - w = n3$ put /orders/3 paid
        - wait 300ms
        - stop n3,n4,n5
        - destroy n3,n4,n5
        - isolate n3
        - isolate n4
        - isolate n5
        - heal 1-2
        - workload 2/s keys 3
        - wait 6s
    - expect: ok(w) && leader() == 0 && keys(n1, '/orders/') == 2 && keys(n2, '/orders/') == 3 && mod(n2, '/orders/3') == 4
  goal: >-
    voters() >= 3 && answered() > 0 &&
    count(n => isVoter(n) && inherited(n, '/orders/1') && inherited(n, '/orders/2') && inherited(n, '/orders/3') &&
    kv(n, '/orders/1') == paid && kv(n, '/orders/2') == paid && kv(n, '/orders/3') == paid) == voters()
  allowed: [write, lease, maintenance, member, moveLeader, stop, start, wipe, forceNewCluster]
  limit: 15m
  manual: true
  hints:
    - en: "Run `endpoint status --endpoints=n1:2379,n2:2379 -w table`{prompt}. Is there a leader? Do the survivors have the same RAFT APPLIED INDEX?"
      zh: "执行 `endpoint status --endpoints=n1:2379,n2:2379 -w table`{prompt}。有 Leader 吗？幸存节点的 RAFT APPLIED INDEX 一样吗？"
    - en: "Two of five can never elect a leader. One survivor must start a new cluster with its data. Compare `get /orders/ --prefix --consistency=s`{prompt} on both."
      zh: "5 个节点只剩 2 个，永远选不出 Leader，只能由一个幸存节点带着数据建立新集群。在两个节点上分别执行 `get /orders/ --prefix --consistency=s`{prompt} 对比一下。"
    - en: "n2 is ahead. Copy its data first: `export ETCDCTL_ENDPOINTS=n2:2379`{prompt}, `snapshot save s.db`{prompt}. Then run `fault stop 1,2`{prompt}. Here, moving a data directory wipes its member for good, so do this only with the snapshot saved: `mv n1.etcd $(mktemp -d n1.bak-XXX); mv n2.etcd $(mktemp -d n2.bak-XXX)`{prompt}."
      zh: "n2 的数据最新，先备份：`export ETCDCTL_ENDPOINTS=n2:2379`{prompt}、`snapshot save s.db`{prompt}。然后执行 `fault stop 1,2`{prompt}。在这里，移走数据目录会永久清空该节点，所以保存好快照后再执行：`mv n1.etcd $(mktemp -d n1.bak-XXX); mv n2.etcd $(mktemp -d n2.bak-XXX)`{prompt}。"
    - en: "Restore n2’s snapshot as a cluster of one, bumped by its revision, 4, plus a margin: `etcdutl snapshot restore s.db --name n2 --data-dir n2.etcd --initial-cluster n2=http://n2:2380 --initial-cluster-token restore-4 --initial-advertise-peer-urls http://n2:2380 --bump-revision 1000000004 --mark-compacted`{prompt} Then run `fault start 2`{prompt}. etcd’s guide strongly discourages the alternative, `--force-new-cluster`."
      zh: "用 n2 的快照恢复出单节点集群，增量取它的 revision（4）加上余量：`etcdutl snapshot restore s.db --name n2 --data-dir n2.etcd --initial-cluster n2=http://n2:2380 --initial-cluster-token restore-4 --initial-advertise-peer-urls http://n2:2380 --bump-revision 1000000004 --mark-compacted`{prompt} 然后执行 `fault start 2`{prompt}。另一种办法是 `--force-new-cluster`，但 etcd 官方文档强烈不建议使用。"
    - en: "Once n2 leads the new cluster and n1’s old data is gone, run `member add n1 --peer-urls=http://n1:2380 --learner`{prompt}, `fault start 1`{prompt}, and `member promote ID`{prompt} with n1’s new ID."
      zh: "n2 成为新集群的 Leader、n1 的旧数据也移走后，执行 `member add n1 --peer-urls=http://n1:2380 --learner`{prompt} 和 `fault start 1`{prompt}，再用 n1 的新 ID 执行 `member promote ID`{prompt}。"
    - en: "For the third member, run `sleep 6`{prompt}, `member add n6 --peer-urls=http://n6:2380 --learner`{prompt} and `fault start 6`{prompt}. etcd refuses to add it until a quorum of the enlarged cluster, here n1 and n2, has been connected for 5 s."
      zh: "添加第 3 个节点：执行 `sleep 6`{prompt}、`member add n6 --peer-urls=http://n6:2380 --learner`{prompt} 和 `fault start 6`{prompt}。扩容后的多数派（这里是 n1 和 n2）连通满 5 秒，etcd 才允许再加节点。"
    - en: "Once n6 runs as a learner and has caught up, run `member promote ID`{prompt} with n6’s new ID, then `put /status ok`{prompt}."
      zh: "n6 作为 Learner 启动并追上日志后，用它的新 ID 执行 `member promote ID`{prompt}，再执行 `put /status ok`{prompt}。"
  solution:
    - do:
        - n2$ snapshot save s.db
        - wait 500ms
        - stop n1,n2
        - wait 100ms
        - n2$ mv n1.etcd n1.bak; mv n2.etcd n2.bak
        - wait 100ms
        - n2$ etcdutl snapshot restore s.db --name n2 --data-dir n2.etcd --initial-cluster n2=http://n2:2380 --initial-cluster-token restore-4 --initial-advertise-peer-urls http://n2:2380 --bump-revision 1000000004 --mark-compacted
        - start n2
        - wait 3s
        - n2$ member add n1 --peer-urls=http://n1:2380 --learner
        - wait 100ms
        - start n1
        - wait 3s
        - n2$ member promote $n1
        - wait 500ms
        - wait 3s
        - n2$ member add n6 --peer-urls=http://n6:2380 --learner
        - wait 100ms
        - start n6
        - wait 3s
        - n2$ member promote $n6
        - wait 500ms
        - n2$ put /status ok
        - wait 200ms
  temptation:
    - do: stop n1,n2
    - do: [start n1 --force-new-cluster, wait 3s]
  missed:
    - when: applied(leader()) == last(leader()) && keys(leader(), '/orders/') < 3
      text:
        en: "There is a leader, but it lacks an order that was acknowledged. Start over, and compare the survivors first."
        zh: "有 Leader 了，但它缺少一条已确认的订单。请重新开始，先对比一下幸存的节点。"
    - when: >-
        applied(leader()) == last(leader()) &&
        !(inherited(leader(), '/orders/1') && inherited(leader(), '/orders/2') && inherited(leader(), '/orders/3'))
      text:
        en: "An order was written by hand, so it is not the recovered one. Start over, and test with `/status`."
        zh: "有订单是手工写入的，不是恢复出来的数据。请重新开始，并用 `/status` 测试。"
    - when: wrongPeerUrl()
      text:
        en: "No machine listens at the peer URL that you added: n6’s is `http://n6:2380`. Remove that member and add it again; here, `member update` cannot mend it. If it has cost the quorum, start over with `--learner`."
        zh: "添加的 peer URL 上没有机器在监听，n6 的是 `http://n6:2380`。请移除该节点后重新添加；模拟中无法用 `member update` 修正。如果因此失去了多数派，请重新开始并加上 `--learner`。"
    - when: voters() < 5 && count(n => isVoter(n) || isLearner(n)) < voters() + learners()
      text:
        en: "A member is in the member list, but is not running. `member add` starts nothing: start a new member yourself, with an empty data directory."
        zh: "集群成员列表中有节点没在运行。`member add` 不会启动进程，新节点要由你用空的数据目录启动。"
    - when: learners() > 0
      text:
        en: "A learner does not vote. Once it has caught up, promote it with `member promote`."
        zh: "Learner 不参与投票。等它追上日志后，用 `member promote` 提升。"
    - when: leader() > 0 && voters() == 1 && did(restore) == 0
      text:
        en: "There is a leader again, but `--force-new-cluster` is a last resort: copy the data first, and keep the old members stopped. Wipe each one before you add it as a learner."
        zh: "集群重新有了 Leader，但 `--force-new-cluster` 是最后的手段：应先备份数据，并确保旧节点都已停止。旧节点要先清空数据，再添加为 Learner。"
    - when: leader() > 0 && voters() < 3
      text:
        en: "The cluster has a leader again, but tolerates no failure yet. Add members one at a time, each as a learner first."
        zh: "集群重新有了 Leader，但还经不起任何故障。请逐个添加节点，先作为 Learner 加入。"
    - when: leader() > 0 && count(n => isVoter(n)) == voters()
      text:
        en: "The cluster looks healthy. Does a `put` succeed?"
        zh: "集群看起来正常了。`put` 能成功吗？"
  runbook:
    guide: https://etcd.io/docs/v3.6/op-guide/recovery/
    clues:
      - en: "Only two of five members answer, and neither knows a leader."
        zh: "5 个节点只有 2 个响应，而且都没有 Leader。"
      - en: "n2 has the higher RAFT APPLIED INDEX, and a serializable read finds `/orders/3` only there."
        zh: "n2 的 RAFT APPLIED INDEX 更大，用 serializable 读也只有它能读到 `/orders/3`。"
    steps:
      - text:
          en: "Stop all clients. With Kubernetes, stop every API server."
          zh: "先停掉所有客户端。如果是 Kubernetes，要停掉所有 API server。"
        warning:
          en: "Go on only if the majority is lost for good. Writes that no survivor has applied are lost, even acknowledged ones."
          zh: "确认多数派再也无法恢复后才能继续。幸存节点尚未 apply 的写入都会丢失，包括已向客户端确认的。"
      - text:
          en: "Find the survivor with the highest RAFT APPLIED INDEX. Here it is n2. Without a quorum, this times out if password auth is on, or if a survivor was restarted: then skip steps 3 and 5."
          zh: "找出 RAFT APPLIED INDEX 最大的幸存节点，这里是 n2。没有多数派时，如果启用了密码认证，或者幸存节点重启过，这条命令会超时，此时跳过第 3、5 步。"
        commands: |
          etcdctl --endpoints=n1:2379,n2:2379 endpoint status -w table
      - text:
          en: "Save its snapshot. The Revision that is printed is `LAST_REVISION`."
          zh: "保存它的快照。输出中的 Revision 就是 `LAST_REVISION`。"
        commands: |
          # on n2
          etcdctl --endpoints=n2:2379 snapshot save s.db --command-timeout=10m &&
          etcdutl snapshot status s.db -w fields
      - text:
          en: "Stop etcd on both survivors, and wait until it has exited. Use its service manager if it has one. Otherwise, `ETCD_PID` is the process ID that `pgrep -a etcd` shows there."
          zh: "停止两个幸存节点上的 etcd，等待进程退出。由 systemd 等托管的，要通过它来停；否则用 `pgrep -a etcd` 查出本机的进程号 `ETCD_PID`。"
        commands: |
          # on each of n1, n2
          kill ETCD_PID
      - text:
          en: "Check the snapshot, move n2’s data directory aside, restore a cluster of one, and start it. The first two lines stop the block unless the peer port is closed. If the block prints nothing, the file has another revision, and the rest does not run. Move a separate `--wal-dir` aside too, and give the restore that flag. `N2_IP`, `N1_IP` and `N6_IP` are the machines’ IP addresses. Then go to step 8."
          zh: "核对快照，移走 n2 的数据目录，恢复为单节点集群并启动。前两行检查 peer 端口，端口未关闭就不会继续。如果没有任何输出，说明文件的 revision 不符，后面的命令不会执行。如有单独的 `--wal-dir`，也要移走，并在恢复时带上该参数。`N2_IP`、`N1_IP` 和 `N6_IP` 是各机器的 IP 地址。然后跳到第 8 步。"
        warning:
          en: "The snapshot’s revision plus the bump must exceed every revision that clients have seen, or watches can miss events silently. The extra 1000000000 covers the writes that only the lost members had."
          zh: "快照的 revision 加上增量，必须大于客户端见过的所有 revision，否则 watch 可能漏掉事件且不报错。额外的 1000000000 用来覆盖只存在于已损毁节点上的写入。"
        commands: |
          # on n2
          if sleep 2; curl -sm 5 --noproxy '*' -o /dev/null N2_IP:2380; [ $? -ne 7 ]
          then echo 'FAILED: n2 is still running, or its IP address is wrong' >&2; false; fi &&
          etcdutl snapshot status s.db -w fields | grep '"Revision" : LAST_REVISION$' &&
          if [ -e n2.etcd ]; then mv n2.etcd n2.bak-$(date +%s); fi &&
          etcdutl snapshot restore s.db --name n2 --data-dir n2.etcd \
            --initial-cluster n2=http://n2:2380 \
            --initial-cluster-token restore-LAST_REVISION \
            --initial-advertise-peer-urls http://n2:2380 \
            --bump-revision $(expr LAST_REVISION + 1000000000) \
            --mark-compacted &&
          { nohup etcd --name n2 --data-dir n2.etcd \
            --listen-peer-urls http://N2_IP:2380 \
            --listen-client-urls http://N2_IP:2379 \
            --advertise-client-urls http://n2:2379 >> n2.log 2>&1 & }
      - text:
          en: "Without a snapshot, copy and compare the survivors’ database files. The highest Revision is `LAST_REVISION`. Here it is n2’s."
          zh: "没有快照时，拷贝并对比幸存节点的数据库文件。最大的 Revision 就是 `LAST_REVISION`，这里是 n2 的。"
        commands: |
          # on n1
          cp n1.etcd/member/snap/db copy.db &&
          etcdutl snapshot status copy.db -w fields
          # on n2
          cp n2.etcd/member/snap/db copy.db &&
          etcdutl snapshot status copy.db -w fields
      - text:
          en: "Restore that copy and start n2, as in step 5. It has no checksum, so it needs `--skip-hash-check`. If this fails, repeat only this step: step 6 could now overwrite the copy."
          zh: "按第 5 步的方法恢复这份拷贝并启动 n2。它不带校验和，所以要加 `--skip-hash-check`。失败时只重做本步，重做第 6 步可能覆盖这份拷贝。"
        warning:
          en: "The file can lack writes that are only in the WAL. Keep the old directory."
          zh: "该文件可能缺少只写进了 WAL 的数据，请保留旧目录。"
        commands: |
          # on n2
          if sleep 2; curl -sm 5 --noproxy '*' -o /dev/null N2_IP:2380; [ $? -ne 7 ]
          then echo 'FAILED: n2 is still running, or its IP address is wrong' >&2; false; fi &&
          etcdutl snapshot status copy.db -w fields | grep '"Revision" : LAST_REVISION$' &&
          if [ -e n2.etcd ]; then mv n2.etcd n2.bak-$(date +%s); fi &&
          etcdutl snapshot restore copy.db --name n2 --data-dir n2.etcd \
            --initial-cluster n2=http://n2:2380 \
            --initial-cluster-token restore-LAST_REVISION \
            --initial-advertise-peer-urls http://n2:2380 \
            --bump-revision $(expr LAST_REVISION + 1000000000) \
            --mark-compacted --skip-hash-check &&
          { nohup etcd --name n2 --data-dir n2.etcd \
            --listen-peer-urls http://N2_IP:2380 \
            --listen-client-urls http://N2_IP:2379 \
            --advertise-client-urls http://n2:2379 >> n2.log 2>&1 & }
      - text:
          en: "Wait until n2 is healthy. If an error persists, press Ctrl+C and read `n2.log`."
          zh: "等待 n2 通过健康检查。如果持续报错，按 Ctrl+C 退出并查看 `n2.log`。"
        warning:
          en: "Starting on the old data with `--force-new-cluster` also gives a cluster of one, but etcd’s guide strongly discourages it: etcd can panic if old members still run."
          zh: "用旧数据加 `--force-new-cluster` 启动也能得到单节点集群，但官方文档强烈不建议：旧节点还在运行时，etcd 可能 panic。"
        commands: |
          until etcdctl --endpoints=n2:2379 endpoint health; do sleep 1; done
      - text:
          en: "n1 cannot join with its old data. Move that aside, with any separate `--wal-dir`. Then add n1 as a learner, and start it."
          zh: "n1 带着旧数据无法加入新集群。移走旧数据（包括单独的 `--wal-dir`），再把它添加为 Learner 并启动。"
        warning:
          en: "Without `--learner`, the quorum is two at once. If n1 then fails to start, it is lost again."
          zh: "不加 `--learner` 的话，多数派立刻变为 2；一旦 n1 起不来，集群会再次失去多数派。"
        commands: |
          # on n1
          if sleep 2; curl -sm 5 --noproxy '*' -o /dev/null N1_IP:2380; [ $? -ne 7 ]
          then echo 'FAILED: n1 is still running, or its IP address is wrong' >&2; false; fi &&
          if [ -e n1.etcd ]; then mv n1.etcd n1.bak-$(date +%s); fi &&
          etcdctl --endpoints=n2:2379 member add n1 --peer-urls=http://n1:2380 --learner &&
          { nohup etcd --name n1 --data-dir n1.etcd \
            --listen-peer-urls http://N1_IP:2380 \
            --listen-client-urls http://N1_IP:2379 \
            --advertise-client-urls http://n1:2379 \
            --initial-advertise-peer-urls http://n1:2380 \
            --initial-cluster n1=http://n1:2380,n2=http://n2:2380 \
            --initial-cluster-state existing >> n1.log 2>&1 & }
      - text:
          en: "Promote n1. `N1_ID` is its new ID, from `member add` or `member list`. The loops repeat until it has caught up and serves clients; if an error persists, press Ctrl+C and read `n1.log`."
          zh: "提升 n1。`N1_ID` 是它的新 ID，见 `member add` 或 `member list` 的输出。循环会一直重试到它追上日志、开始对外服务；如果持续报错，按 Ctrl+C 退出并查看 `n1.log`。"
        commands: |
          until etcdctl --endpoints=n2:2379 member promote N1_ID; do sleep 1; done
          until etcdctl --endpoints=n1:2379 endpoint health; do sleep 1; done
      - text:
          en: "Once n1 has been connected for 5 s, add n6 as a learner and start it with an empty data directory. The request goes to n1, so it fails unless n1 has joined."
          zh: "n1 连通 5 秒之后，把 n6 添加为 Learner，并用空的数据目录启动。请求发给 n1，所以 n1 没加入成功时这一步会失败。"
        commands: |
          # on n6
          if sleep 6; curl -sm 5 --noproxy '*' -o /dev/null N6_IP:2380; [ $? -ne 7 ]
          then echo 'FAILED: n6 is still running, or its IP address is wrong' >&2; false; fi &&
          if [ -e n6.etcd ]; then mv n6.etcd n6.bak-$(date +%s); fi &&
          etcdctl --endpoints=n1:2379 member add n6 --peer-urls=http://n6:2380 --learner &&
          { nohup etcd --name n6 --data-dir n6.etcd \
            --listen-peer-urls http://N6_IP:2380 \
            --listen-client-urls http://N6_IP:2379 \
            --advertise-client-urls http://n6:2379 \
            --initial-advertise-peer-urls http://n6:2380 \
            --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n6=http://n6:2380 \
            --initial-cluster-state existing >> n6.log 2>&1 & }
      - text:
          en: "Promote n6 in the same way, with `N6_ID` from `member add` or `member list`. If an error persists, press Ctrl+C and read `n6.log`."
          zh: "同样提升 n6，`N6_ID` 见 `member add` 或 `member list` 的输出。如果持续报错，按 Ctrl+C 退出并查看 `n6.log`。"
        commands: |
          until etcdctl --endpoints=n2:2379 member promote N6_ID; do sleep 1; done
          until etcdctl --endpoints=n6:2379 endpoint health; do sleep 1; done
      - text:
          en: "Check for three voters, one leader and no errors. The write goes to n6, so it prints `OK` only if n6 is a voter. Then start the clients, with n1, n2 and n6 as their endpoints."
          zh: "确认有 3 个投票节点、1 个 Leader 且没有报错。写入发给 n6，只有它已是投票节点才会输出 `OK`。然后把客户端的 endpoints 改为 n1、n2 和 n6，再启动它们。"
        commands: |
          etcdctl --endpoints=n2:2379 endpoint status --cluster -w table &&
          etcdctl --endpoints=n6:2379 put /runbook-probe ok
