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
    count(n => kv(n, '/config/db') == 'db1.internal' && kv(n, '/config/cache') == 'cache1.internal' && kv(n, '/config/replicas') == 3) == 3
  allowed: [write, lease, maintenance, moveLeader, stop, start, wipe]
  limit: 15m
  hints:
    - en: "Run `get /config/ --prefix -w fields`{prompt}, and note the Revision. Can `--rev` still read an earlier one? What does `etcdutl snapshot status backup.db -w table`{prompt} say?"
      zh: "执行 `get /config/ --prefix -w fields`{prompt}，记下 Revision。加上 `--rev` 还能读到更早的版本吗？再看看 `etcdutl snapshot status backup.db -w table`{prompt}。"
    - en: "The history is compacted, so only the backup has the keys. It is at revision 4, and clients have seen 30: after a plain restore, their watches would wait for revision 31."
      zh: "历史版本已被压缩，只有备份里还有这些 key。备份的 revision 是 4，客户端却已见过 30：如果直接恢复，它们的 watch 会一直等 revision 31。"
    - en: "Run `etcdutl snapshot restore backup.db --data-dir=restored --bump-revision=1000 --mark-compacted`{prompt}, and confirm: the page restores all three members. Then run `put /status ok`{prompt}."
      zh: "执行 `etcdutl snapshot restore backup.db --data-dir=restored --bump-revision=1000 --mark-compacted`{prompt} 并确认，页面会恢复全部 3 个节点。然后执行 `put /status ok`{prompt}。"
  solution:
    - do:
        - n1$ etcdutl snapshot restore backup.db --data-dir=restored --bump-revision=1000 --mark-compacted
        - wait 3s
        - n1$ put /status ok
        - wait 500ms
  temptation:
    - do:
        - n1$ etcdutl snapshot restore backup.db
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
    - when: bumped() >= 28 && leader() > 0
      text:
        en: "The backup is restored. Does a write succeed?"
        zh: "备份已恢复。写入能成功吗？"
