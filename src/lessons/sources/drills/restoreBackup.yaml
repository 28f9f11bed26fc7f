title: {en: "The configuration is gone", zh: "配置丢失"}
order: 7
minutes: 10
story:
  en: "Since a cleanup script ran, services cannot find their configuration under `/config/`. They watch etcd and remember the last revision that they saw. Last night’s `backup.db` is in your directory."
  zh: "清理脚本运行之后，各服务都找不到 `/config/` 下的配置了。这些服务通过 watch 监听 etcd，并记着自己见过的最新 revision。昨晚的 `backup.db` 就在当前目录。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "Bring the configuration back on all three members, so that the services notice. Then put a test key, such as `/status`."
    zh: "在 3 个节点上找回配置，并让各服务能察觉到这次恢复。然后写入一个测试 key（如 `/status`）。"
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
    - en: "The backup’s revision plus `--bump-revision` must exceed every revision that clients have seen. So bump by the cluster’s revision, 30, plus a margin of 1000000000. `--mark-compacted` then makes old watches fail."
      zh: "备份的 revision 加上 `--bump-revision`，必须大于客户端见过的所有 revision。所以增量取集群当前的 revision（30）加 1000000000 的余量。再加上 `--mark-compacted`，旧的 watch 就会报错。"
    - en: "A restore creates new data directories. On a real cluster, you would stop the clients first. Here, moving a data directory wipes its member for good. Run `fault stop 1,2,3`{prompt}, and move the old ones: `for m in n1 n2 n3; do mv $m.etcd $(mktemp -d $m.bak-XXX); done`{prompt}."
      zh: "恢复会新建数据目录。真实环境中要先停掉客户端。在这里，移走数据目录会永久清空该节点。执行 `fault stop 1,2,3`{prompt}，再移走旧目录：`for m in n1 n2 n3; do mv $m.etcd $(mktemp -d $m.bak-XXX); done`{prompt}。"
    - en: "Restore once for each stopped member, with its own name and URL: `for m in n1 n2 n3; do etcdutl snapshot restore backup.db --name $m --data-dir $m.etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --initial-cluster-token restore-30 --initial-advertise-peer-urls http://$m:2380 --bump-revision 1000000030 --mark-compacted; done`{prompt}"
      zh: "为每个已停止的节点各恢复一次，使用各自的名称和 URL：`for m in n1 n2 n3; do etcdutl snapshot restore backup.db --name $m --data-dir $m.etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --initial-cluster-token restore-30 --initial-advertise-peer-urls http://$m:2380 --bump-revision 1000000030 --mark-compacted; done`{prompt}"
    - en: "Once all three directories are restored, run `fault start 1,2,3`{prompt}, then `put /status ok`{prompt}."
      zh: "3 个数据目录都恢复好后，执行 `fault start 1,2,3`{prompt}，再执行 `put /status ok`{prompt}。"
  solution:
    - do:
        - stop n1,n2,n3
        - wait 100ms
        - n1$ for m in n1 n2 n3; do mv $m.etcd $m.bak; done
        - wait 100ms
        - n1$ for m in n1 n2 n3; do etcdutl snapshot restore backup.db --name $m --data-dir $m.etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --initial-cluster-token restore-30 --initial-advertise-peer-urls http://$m:2380 --bump-revision 1000000030 --mark-compacted; done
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
        - n1$ for m in n1 n2 n3; do etcdutl snapshot restore backup.db --name $m --data-dir $m.etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 --initial-cluster-token restore-30 --initial-advertise-peer-urls http://$m:2380; done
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
        en: "A key that you put under `/config/` is a new key, not the one in the backup."
        zh: "手动写到 `/config/` 下的是新 key，不是备份里的那个。"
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
          en: "Stop whatever deleted the keys, and all clients. With Kubernetes, stop every API server."
          zh: "先停掉误删 key 的程序和所有客户端。如果是 Kubernetes，要停掉所有 API server。"
      - text:
          en: "Copy the backup to all three machines, and check that each shows the same hash."
          zh: "把备份拷贝到 3 台机器上，确认各处显示的 hash 一致。"
        warning:
          en: "A restore loses every write since the backup, including changes of users and passwords."
          zh: "恢复会丢掉备份之后的所有写入，包括对用户和密码的修改。"
        commands: |
          # on each of n1, n2, n3
          etcdutl snapshot status backup.db -w table
      - text:
          en: "Read the cluster’s revision: this is `LAST_REVISION`. If no member answers, take the highest `etcd_debugging_mvcc_current_revision` from your monitoring."
          zh: "读出集群当前的 revision，即 `LAST_REVISION`。如果节点都不响应，就取监控中 `etcd_debugging_mvcc_current_revision` 的最大值。"
        warning:
          en: "The snapshot’s revision plus the bump must exceed every revision that clients have seen, or watches can miss events silently. A fixed bump is too small if the cluster has been restored since the backup."
          zh: "快照的 revision 加上增量，必须大于客户端见过的所有 revision，否则 watch 可能漏掉事件且不报错。如果备份之后集群已经恢复过一次，固定的增量就不够了。"
        commands: |
          etcdctl --endpoints=n1:2379 endpoint status -w fields | grep '"Revision"'
      - text:
          en: "Stop etcd on every machine, and wait until it has exited. Use its service manager if it has one. Otherwise, `ETCD_PID` is the process ID that `pgrep -a etcd` shows there."
          zh: "停止每台机器上的 etcd，等待进程退出。由 systemd 等托管的，要通过它来停；否则用 `pgrep -a etcd` 查出本机的进程号 `ETCD_PID`。"
        commands: |
          # on each of n1, n2, n3
          kill ETCD_PID
      - text:
          en: "On each machine, move the data directory aside, restore, and start etcd. The first two lines stop the block unless the peer port is closed. If it fails on one machine, repeat it only there. Use the same `LAST_REVISION` everywhere; the extra 1000000000 is a margin, a week at 1,500 writes per second. The token includes the backup’s checksum, so a member with a different file cannot join. Move a separate `--wal-dir` aside too, and give the restore that flag. `N1_IP`, `N2_IP` and `N3_IP` are the machines’ IP addresses."
          zh: "在每台机器上移走数据目录、恢复并启动 etcd。前两行检查 peer 端口，端口未关闭就不会继续。某台机器上失败时，只在那台上重做。各处的 `LAST_REVISION` 必须相同；额外的 1000000000 是余量，按每秒 1500 次写入可覆盖一周。token 中带有备份的校验和，用错文件的节点无法加入集群。如有单独的 `--wal-dir`，也要移走，并在恢复时带上该参数。`N1_IP`、`N2_IP` 和 `N3_IP` 是各机器的 IP 地址。"
        warning:
          en: "Never start etcd after a failed restore: it would create an empty cluster. A restore without `--name`, `--initial-cluster` and `--initial-advertise-peer-urls` gives three separate clusters. Both look healthy."
          zh: "恢复失败后切勿启动 etcd，否则会建立一个空集群。恢复时不带 `--name`、`--initial-cluster` 和 `--initial-advertise-peer-urls`，则会得到 3 个互不相干的集群。这两种情况都会显示健康。"
        commands: |
          # on n1
          if sleep 2; curl -sm 5 --noproxy '*' -o /dev/null N1_IP:2380; [ $? -ne 7 ]
          then echo 'FAILED: n1 is still running, or its IP address is wrong' >&2; false; fi &&
          etcdutl snapshot status backup.db &&
          if [ -e n1.etcd ]; then mv n1.etcd n1.bak-$(date +%s); fi &&
          etcdutl snapshot restore backup.db --name n1 --data-dir n1.etcd \
            --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 \
            --initial-cluster-token "restore-LAST_REVISION-$(cksum < backup.db)" \
            --initial-advertise-peer-urls http://n1:2380 \
            --bump-revision $(expr LAST_REVISION + 1000000000) \
            --mark-compacted &&
          { nohup etcd --name n1 --data-dir n1.etcd \
            --listen-peer-urls http://N1_IP:2380 \
            --listen-client-urls http://N1_IP:2379 \
            --advertise-client-urls http://n1:2379 >> n1.log 2>&1 & }
          # on n2
          if sleep 2; curl -sm 5 --noproxy '*' -o /dev/null N2_IP:2380; [ $? -ne 7 ]
          then echo 'FAILED: n2 is still running, or its IP address is wrong' >&2; false; fi &&
          etcdutl snapshot status backup.db &&
          if [ -e n2.etcd ]; then mv n2.etcd n2.bak-$(date +%s); fi &&
          etcdutl snapshot restore backup.db --name n2 --data-dir n2.etcd \
            --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 \
            --initial-cluster-token "restore-LAST_REVISION-$(cksum < backup.db)" \
            --initial-advertise-peer-urls http://n2:2380 \
            --bump-revision $(expr LAST_REVISION + 1000000000) \
            --mark-compacted &&
          { nohup etcd --name n2 --data-dir n2.etcd \
            --listen-peer-urls http://N2_IP:2380 \
            --listen-client-urls http://N2_IP:2379 \
            --advertise-client-urls http://n2:2379 >> n2.log 2>&1 & }
          # on n3
          if sleep 2; curl -sm 5 --noproxy '*' -o /dev/null N3_IP:2380; [ $? -ne 7 ]
          then echo 'FAILED: n3 is still running, or its IP address is wrong' >&2; false; fi &&
          etcdutl snapshot status backup.db &&
          if [ -e n3.etcd ]; then mv n3.etcd n3.bak-$(date +%s); fi &&
          etcdutl snapshot restore backup.db --name n3 --data-dir n3.etcd \
            --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380 \
            --initial-cluster-token "restore-LAST_REVISION-$(cksum < backup.db)" \
            --initial-advertise-peer-urls http://n3:2380 \
            --bump-revision $(expr LAST_REVISION + 1000000000) \
            --mark-compacted &&
          { nohup etcd --name n3 --data-dir n3.etcd \
            --listen-peer-urls http://N3_IP:2380 \
            --listen-client-urls http://N3_IP:2379 \
            --advertise-client-urls http://n3:2379 >> n3.log 2>&1 & }
      - text:
          en: "Wait for the members, then check that all three have the bumped revision and that the keys are back. With password auth, first export the password that root had at the time of the backup. If an error persists, press Ctrl+C and read the server logs, such as `n1.log`. Start the clients only if this ends with `OK`, and keep the old directories until the data is verified."
          zh: "等待各节点就绪，再确认 3 个节点的 revision 都已调高、key 也已找回。启用了密码认证的，先 export 备份时 root 的密码。如果持续报错，按 Ctrl+C 退出并查看 `n1.log` 等服务日志。最后输出 `OK` 才能启动客户端；数据核对无误之前，不要删除旧目录。"
        commands: |
          until etcdctl --endpoints=n1:2379,n2:2379,n3:2379 endpoint health; do
            sleep 1
          done
          restored=$(etcdctl --endpoints=n1:2379 endpoint status --cluster -w fields |
            awk '/"Revision"/ && $3 > LAST_REVISION + 1000000000' | wc -l)
          if [ $restored -eq 3 ] &&
            etcdctl --endpoints=n1:2379 get /config/ --prefix --keys-only | grep .
          then etcdctl --endpoints=n1:2379 put /runbook-probe ok
          else echo 'FAILED: the keys are not restored on three members' >&2; false; fi
