title: {en: "Every write fails", zh: "写入全部失败"}
order: 2
minutes: 6
story:
  en: "The application can read, but every write fails. Nothing was deployed today, and there are only a few keys."
  zh: "业务能读，但所有写入都失败。今天没有发布，key 也只有几个。"
scenario: {boot: etcd, quotaBytes: 81920, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "Make writes succeed again, and keep succeeding. Keep the current values of `/config/db` and `/report`."
    zh: "让写入恢复并保持正常，`/config/db` 和 `/report` 的当前值不能丢。"
  why:
    en: "Compaction drops old versions, defragmentation shrinks one member’s file, and only then does the alarm stay off. `--auto-compaction-retention` keeps the history from growing."
    zh: "compaction 清理旧版本，defrag 缩小单个节点的文件，之后解除告警才不会复发。配置 `--auto-compaction-retention` 可以避免历史版本不断堆积。"
  steps:
    - until: leader() == n1 && all(n => applied(n) == 8)
    - do:
        - n1$ put /config/db db1.internal
        - wait 100ms
        - fill = n1$ while etcdctl put /report "$kib"; do :; done
    - until: "!waits(fill)"
    - do: [workload 2/s reads 0% keys 3, wait 2s]
    - expect: mod(n1, '/report') == 26 && sinceAlarm() == 0s
  # The workload writes meanwhile, so a member that is still full raises the alarm again.
  goal: >-
    sinceAlarm() > 3s && since() > 3s &&
    count(n => create(n, '/config/db') == 2 && create(n, '/report') == 3 &&
    kv(n, '/config/db') == 'db1.internal' && mod(n, '/report') == 26) == 3
  allowed: [write, lease, maintenance, moveLeader, stop, start]
  limit: 15m
  hints:
    - en: "Try a `put`, then run `alarm list`{prompt} and `endpoint status --cluster -w table`{prompt}. Compare DB SIZE with QUOTA."
      zh: "先试一次 `put`，再执行 `alarm list`{prompt} 和 `endpoint status --cluster -w table`{prompt}，对比 DB SIZE 和 QUOTA。"
    - en: "`get /report -w fields`{prompt} shows its version: etcd still stores every earlier value. Drop them, shrink the file of every member, and clear the alarm last."
      zh: "`get /report -w fields`{prompt} 显示了它的 version：etcd 还保存着此前的每一个值。先清理旧版本，再缩小每个节点的文件，最后解除告警。"
    - en: "Read the Revision in `endpoint status -w fields`{prompt}. Run `compaction REVISION`{prompt}, `defrag --cluster`{prompt} and `alarm disarm`{prompt}."
      zh: "从 `endpoint status -w fields`{prompt} 读出 Revision，依次执行 `compaction REVISION`{prompt}、`defrag --cluster`{prompt} 和 `alarm disarm`{prompt}。"
  solution:
    - do:
        - n1$ etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
        - wait 500ms
        - n1$ defrag --cluster
        - wait 500ms
        - n1$ alarm disarm
        - wait 6s
  temptation:
    - do:
        - n1$ etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
        - wait 500ms
        - n1$ defrag
        - wait 500ms
        - n1$ alarm disarm
        - wait 6s
  missed:
    - when: keys(leader(), '/config/db') + keys(leader(), '/report') < 2 && applied(leader()) == last(leader())
      text:
        en: "That was live data, and deleting it frees nothing: its old versions stay until a compaction. Try again."
        zh: "删掉的是在用的数据，而且删除并不释放空间：旧版本要到 compaction 才会清理。请重试。"
    - when: any(n => mod(n, '/report') > 26 || ver(n, '/config/db') > 1 && kv(n, '/config/db') != 'db1.internal')
      text:
        en: "You have overwritten live data. Try again, and test with another key, such as `/status`."
        zh: "在用的数据被覆盖了。请重试，并用别的 key 测试，例如 `/status`。"
    - when: sinceAlarm() > 0s
      text:
        en: "You cleared the alarm. It stays off only if the file of every member is below the quota."
        zh: "你解除了告警，但只有每个节点的文件都低于配额，它才不会复发。"
