title: {en: "A fire in one rack", zh: "机柜失火"}
order: 6
minutes: 10
story:
  en: "Every request has timed out since a fire in one rack. Its machines will not come back, and there is no backup. Machine n6 is spare."
  zh: "一个机柜失火后，所有请求都超时。那里的机器无法恢复，也没有备份。有一台备用机 n6。"
scenario: {members: 5, boot: etcd, electionTimeouts: {1: [16], 2: [18], 3: [10], 4: [14], 5: [15]}}
challenge:
  text:
    en: "Get to at least three voters without losing a key under `/orders/`. Then write `/status`."
    zh: "恢复到至少 3 个投票节点，`/orders/` 下的 key 一个都不能丢。然后写入 `/status`。"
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
    - expect: ok(w) && leader() == 0 && keys(n1, '/orders/') == 2 && keys(n2, '/orders/') == 3
  goal: >-
    voters() >= 3 && answered() > 0 &&
    count(n => isVoter(n) && inherited(n, '/orders/1') && inherited(n, '/orders/2') && inherited(n, '/orders/3') &&
    kv(n, '/orders/1') == paid && kv(n, '/orders/2') == paid && kv(n, '/orders/3') == paid) == voters()
  allowed: [write, lease, maintenance, member, moveLeader, stop, start, wipe, forceNewCluster]
  limit: 15m
  hints:
    - en: "Run `endpoint status --endpoints=n1:2379,n2:2379 -w table`{prompt}. Is there a leader? Do the survivors have the same RAFT INDEX?"
      zh: "执行 `endpoint status --endpoints=n1:2379,n2:2379 -w table`{prompt}。有 Leader 吗？幸存节点的 RAFT INDEX 一样吗？"
    - en: "Two of five can never elect a leader. One survivor must start a new cluster with its data. Compare `get /orders/ --prefix --consistency=s`{prompt} on both."
      zh: "5 个节点只剩 2 个，永远选不出 Leader，只能由一个幸存节点带着数据建立新集群。在两个节点上分别执行 `get /orders/ --prefix --consistency=s`{prompt} 对比一下。"
    - en: "n2 is ahead. Run `fault stop 1,2`{prompt}, then `fault start 2 --force-new-cluster`{prompt} and `export ETCDCTL_ENDPOINTS=n2:2379`{prompt}."
      zh: "n2 的日志更新一些。先执行 `fault stop 1,2`{prompt}，再执行 `fault start 2 --force-new-cluster`{prompt} 和 `export ETCDCTL_ENDPOINTS=n2:2379`{prompt}。"
    - en: "Once n2 runs alone as a new cluster, run `member add n1 --peer-urls=http://n1:2380`{prompt}. After `sleep 6`{prompt}, do the same for n6: etcd refuses until a quorum of the enlarged cluster, here n1 and n2, has been connected for 5 s."
      zh: "n2 作为新集群单独运行后，执行 `member add n1 --peer-urls=http://n1:2380`{prompt}，`sleep 6`{prompt} 之后再同样添加 n6：扩容后的多数派（这里是 n1 和 n2）连通满 5 秒，etcd 才允许再加节点。"
    - en: "Instead of forcing a new cluster, you can restore a snapshot: `snapshot save s.db --endpoints=n2:2379`{prompt}, then `etcdutl snapshot restore s.db --name=n2 --initial-advertise-peer-urls=http://n2:2380 --initial-cluster=n1=http://n1:2380,n2=http://n2:2380,n6=http://n6:2380`{prompt}. The page restores all three."
      zh: "不强制新建集群的话，也可以从快照恢复：先执行 `snapshot save s.db --endpoints=n2:2379`{prompt}，再执行 `etcdutl snapshot restore s.db --name=n2 --initial-advertise-peer-urls=http://n2:2380 --initial-cluster=n1=http://n1:2380,n2=http://n2:2380,n6=http://n6:2380`{prompt}，页面会恢复全部 3 个节点。"
  solution:
    - do: stop n1,n2
    - do: start n2 --force-new-cluster
    - until: leader() == n2
    - do:
        - wait 500ms
        - n2$ member add n1 --peer-urls=http://n1:2380
        - wait 100ms
        - start n1
        - wait 6s
        - n2$ member add n6 --peer-urls=http://n6:2380
        - wait 100ms
        - start n6
        - wait 3s
        - n2$ put /status ok
        - wait 200ms
  temptation:
    - do: stop n1,n2
    - do: [start n1 --force-new-cluster, wait 3s]
  missed:
    - when: applied(leader()) == last(leader()) && keys(leader(), '/orders/') < 3
      text:
        en: "There is a leader, but it lacks an order that was acknowledged. Try again, and compare the survivors first."
        zh: "有 Leader 了，但它缺少一条已确认的订单。请重试，先对比一下幸存的节点。"
    - when: >-
        applied(leader()) == last(leader()) &&
        !(inherited(leader(), '/orders/1') && inherited(leader(), '/orders/2') && inherited(leader(), '/orders/3'))
      text:
        en: "An order was written by hand, so it is not the recovered one. Try again, and test with `/status`."
        zh: "有订单是手工写入的，不是恢复出来的数据。请重试，并用 `/status` 测试。"
    - when: leader() > 0 && voters() < 3
      text:
        en: "The cluster has a leader again, but tolerates no failure yet. Add members, one at a time."
        zh: "集群重新有了 Leader，但还经不起任何故障。逐个添加节点。"
    - when: leader() > 0 && count(n => isVoter(n)) == voters()
      text:
        en: "The cluster looks healthy. Does a `put` succeed?"
        zh: "集群看起来正常了。`put` 能成功吗？"
