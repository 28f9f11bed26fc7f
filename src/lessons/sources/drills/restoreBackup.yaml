title: {en: "The configuration is gone", zh: "配置丢失"}
order: 7
minutes: 10
story:
  en: "Since a cleanup script ran, services cannot find their configuration under `/config/`. They watch etcd and remember the last revision that they saw. Last night’s `backup.db` is in your directory."
  zh: "清理脚本运行之后，各服务都找不到 `/config/` 下的配置了。这些服务通过 watch 监听 etcd，并记着自己见过的最新 revision。昨晚的 `backup.db` 就在当前目录。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "Bring the configuration back on all three members, so that the services notice. Then write `/status`."
    zh: "在 3 个节点上找回配置，并让各服务能察觉到这次恢复。然后写入 `/status`。"
  why:
    en: "A restore loses every write since the backup. With the revision bumped and marked as compacted, old watches fail and their clients read everything again."
    zh: "恢复会丢掉备份之后的所有写入。调高 revision 并标记为已压缩后，旧的 watch 会报错，客户端因此重新全量读取。"
  backup:
    - until: leader() == n1 && all(n => applied(n) == 8)
    - do:
        - n1$ put /config/db db1.internal
        - wait 100ms
        - n1$ put /config/cache cache1.internal
        - wait 100ms
        - n1$ put /config/replicas 3
        - wait 100ms
        - n1$ snapshot save backup.db
  steps:
    - until: leader() == n1 && all(n => applied(n) >= 7)
    - do: jobs = n1$ for i in $(seq 25); do etcdctl put /jobs/$i done; done; etcdctl del --prefix /; etcdctl compaction 30
    - until: ok(jobs)
    - do: wait 1s
    - expect: all(n => keys(n, '/') == 0)
    - do: [status = n1$ etcdctl get /config/db -w fields | grep Revision, wait 100ms]
    - expect: 'prints(status) == ''"Revision" : 30'''
  # A watch from revision 31 fails only if the store is compacted at 32 or later.
  goal: >-
    bumped() >= 28 && answered() > 0 &&
    count(n => isVoter(n) && kv(n, '/config/db') == 'db1.internal' &&
    kv(n, '/config/cache') == 'cache1.internal' && kv(n, '/config/replicas') == 3) == 3
  allowed: [write, lease, maintenance, member, moveLeader, stop, start, wipe]
  limit: 15m
  manual: true
  hints:
    - en: "Run `get /config/ --prefix -w fields`{prompt}, and note the Revision. Can `--rev` still read an earlier one? What does `etcdutl snapshot status backup.db -w table`{prompt} say?"
      zh: "执行 `get /config/ --prefix -w fields`{prompt}，记下 Revision。加上 `--rev` 还能读到更早的版本吗？再看看 `etcdutl snapshot status backup.db -w table`{prompt}。"
    - en: "The history is compacted, so only the backup has the keys. It is at revision 4, and clients have seen 30: after a plain restore, their watches would wait for revision 31."
      zh: "历史版本已被压缩，只有备份里还有这些 key。备份的 revision 是 4，客户端却已见过 30：如果直接恢复，它们的 watch 会一直等 revision 31。"
    - en: "`--bump-revision` must exceed the number of writes since the backup, which you rarely know. etcd’s guide uses 1000000000: a week at 1,500 writes per second. `--mark-compacted` then makes old watches fail."
      zh: "`--bump-revision` 必须大于备份之后的写入次数，而这个数通常无从得知。etcd 官方文档用的是 1000000000，按每秒 1500 次写入可覆盖一周。再加上 `--mark-compacted`，旧的 watch 就会报错。"
    - en: "A restore creates new data directories. Run `fault stop 1,2,3`{prompt}, and set the old ones aside: `for m in n1 n2 n3; do mv $m.etcd $m.bak; done`{prompt}."
      zh: "恢复会新建数据目录。先执行 `fault stop 1,2,3`{prompt}，再移走旧目录：`for m in n1 n2 n3; do mv $m.etcd $m.bak; done`{prompt}。"
    - en: "Restore once for each stopped member, with its own name and URL: `for m in n1 n2 n3; do etcdutl snapshot restore backup.db --name $m --data-dir $m.etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --initial-cluster-token restore-1 --initial-advertise-peer-urls http://$m:2380 --bump-revision 1000000000 --mark-compacted; done`{prompt}"
      zh: "为每个已停止的节点各恢复一次，使用各自的名称和 URL：`for m in n1 n2 n3; do etcdutl snapshot restore backup.db --name $m --data-dir $m.etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --initial-cluster-token restore-1 --initial-advertise-peer-urls http://$m:2380 --bump-revision 1000000000 --mark-compacted; done`{prompt}"
    - en: "Once all three directories are restored, run `fault start 1,2,3`{prompt}, then `put /status ok`{prompt}."
      zh: "3 个数据目录都恢复好后，执行 `fault start 1,2,3`{prompt}，再执行 `put /status ok`{prompt}。"
  solution:
    - do:
        - stop n1,n2,n3
        - wait 100ms
        - n1$ for m in n1 n2 n3; do mv $m.etcd $m.bak; done
        - wait 100ms
        - n1$ for m in n1 n2 n3; do etcdutl snapshot restore backup.db --name $m --data-dir $m.etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --initial-cluster-token restore-1 --initial-advertise-peer-urls http://$m:2380 --bump-revision 1000000000 --mark-compacted; done
        - start n1,n2,n3
        - wait 3s
        - n1$ put /status ok
        - wait 500ms
  temptation:
    - do:
        - stop n1,n2,n3
        - wait 100ms
        - n1$ for m in n1 n2 n3; do mv $m.etcd $m.bak; done
        - wait 100ms
        - n1$ for m in n1 n2 n3; do etcdutl snapshot restore backup.db --name $m --data-dir $m.etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --initial-cluster-token restore-1 --initial-advertise-peer-urls http://$m:2380; done
        - start n1,n2,n3
        - wait 3s
        - n1$ put /status ok
        - wait 500ms
  missed:
    - when: did(restore) > 0 && bumped() < 28 && any(n => keys(n, '/config/') >= 3)
      text:
        en: "The keys are back, but the revision is not past the one that clients have seen. A watch from revision 31 gets no error, so its client never notices the restore."
        zh: "key 找回来了，但 revision 没有越过客户端见过的值。从 revision 31 开始的 watch 不会报错，客户端也就察觉不到数据已回滚。"
    - when: did(restore) == 0 && any(n => keys(n, '/config/') > 0)
      text:
        en: "That is a new key, not the one in the backup."
        zh: "这是新写入的 key，不是备份里的那个。"
    - when: >-
        bumped() >= 28 && any(n => applied(n) > 3 &&
        (kv(n, '/config/db') != 'db1.internal' || kv(n, '/config/cache') != 'cache1.internal' || kv(n, '/config/replicas') != 3))
      text:
        en: "The configuration differs from the backup again. Test with another key, such as `/status`."
        zh: "配置又和备份不一致了。请用别的 key 测试，例如 `/status`。"
    - when: bumped() >= 28 && leader() > 0 && count(n => isVoter(n)) < 3
      text:
        en: "The backup is restored, but fewer than three voters run. Add and start the missing members, and promote any learner."
        zh: "备份已恢复，但运行中的投票节点不足 3 个。请添加并启动缺少的节点，Learner 还需要提升。"
    - when: bumped() >= 28 && leader() > 0
      text:
        en: "The backup is restored. Does a write succeed?"
        zh: "备份已恢复。写入能成功吗？"
  runbook:
    guide: https://etcd.io/docs/v3.6/op-guide/recovery/
    clues:
      - en: "The cluster is healthy, but the keys are gone, and `get --rev` fails with “required revision has been compacted”."
        zh: "集群是健康的，但 key 没了，`get --rev` 报错“required revision has been compacted”。"
      - en: "The backup is at revision 4 and the cluster was at 30, so a plain restore would move the revision backwards."
        zh: "备份的 revision 是 4，集群已经到了 30，直接恢复会让 revision 倒退。"
    steps:
      - text:
          en: "Check the backup, and copy this same file to all three machines."
          zh: "检查备份，并把同一份文件拷贝到 3 台机器上。"
        warning:
          en: "A restore loses every write since the backup."
          zh: "恢复会丢掉备份之后的所有写入。"
        commands: |
          etcdutl snapshot status backup.db -w table
      - text:
          en: "Stop etcd on every machine, through its service manager if it has one. Wait until it has exited."
          zh: "停止每台机器上的 etcd（由 systemd 等托管的，要通过它来停），等待进程退出。"
        commands: |
          kill N1_PID  # on n1
          kill N2_PID  # on n2
          kill N3_PID  # on n3
      - text:
          en: "Move the data directories aside, and keep them until the restore is verified."
          zh: "移走数据目录，确认恢复成功之前不要删除。"
        commands: |
          mv n1.etcd n1.bak  # on n1
          mv n2.etcd n2.bak  # on n2
          mv n3.etcd n3.bak  # on n3
      - text:
          en: "Restore on each machine, with the same member list, new token and bump. The bump must exceed the number of writes that the snapshot lacks, or watches can miss events silently. 1000000000 covers a week at 1,500 writes per second."
          zh: "在每台机器上各恢复一次，集群成员列表、新 token 和 revision 增量都要一致。revision 的增量必须大于快照缺少的写入次数，否则 watch 可能漏掉事件且不报错。按每秒 1500 次写入计算，1000000000 足够覆盖一周。"
        warning:
          en: "Without `--name`, `--initial-cluster` and `--initial-advertise-peer-urls`, you get three separate clusters, and each reports that it is healthy."
          zh: "不带 `--name`、`--initial-cluster` 和 `--initial-advertise-peer-urls`，会得到 3 个互不相干的集群，而且每个都显示健康。"
        commands: |
          # on n1
          etcdutl snapshot restore backup.db --name n1 --data-dir n1.etcd \
            --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 \
            --initial-cluster-token restore-1 \
            --initial-advertise-peer-urls http://n1:2380 \
            --bump-revision 1000000000 --mark-compacted
          # on n2
          etcdutl snapshot restore backup.db --name n2 --data-dir n2.etcd \
            --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 \
            --initial-cluster-token restore-1 \
            --initial-advertise-peer-urls http://n2:2380 \
            --bump-revision 1000000000 --mark-compacted
          # on n3
          etcdutl snapshot restore backup.db --name n3 --data-dir n3.etcd \
            --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 \
            --initial-cluster-token restore-1 \
            --initial-advertise-peer-urls http://n3:2380 \
            --bump-revision 1000000000 --mark-compacted
      - text:
          en: "Start each member on its restored directory, which must belong to the user that runs etcd."
          zh: "用恢复出的目录启动各节点。目录的属主必须是运行 etcd 的用户。"
        commands: |
          # on n1
          etcd --name n1 --data-dir n1.etcd \
            --listen-peer-urls http://N1_IP:2380 \
            --listen-client-urls http://N1_IP:2379 \
            --advertise-client-urls http://n1:2379 &
          # on n2
          etcd --name n2 --data-dir n2.etcd \
            --listen-peer-urls http://N2_IP:2380 \
            --listen-client-urls http://N2_IP:2379 \
            --advertise-client-urls http://n2:2379 &
          # on n3
          etcd --name n3 --data-dir n3.etcd \
            --listen-peer-urls http://N3_IP:2380 \
            --listen-client-urls http://N3_IP:2379 \
            --advertise-client-urls http://n3:2379 &
      - text:
          en: "Wait until the members are healthy."
          zh: "等待各节点通过健康检查。"
        commands: |
          until etcdctl --endpoints=n1:2379,n2:2379,n3:2379 endpoint health; \
            do sleep 1; done
      - text:
          en: "Check for three voters, one leader and no errors, and try a write."
          zh: "确认有 3 个投票节点、1 个 Leader 且没有报错，再试一次写入。"
        commands: |
          etcdctl --endpoints=n1:2379 endpoint status --cluster -w table
          etcdctl --endpoints=n1:2379 put /status ok
