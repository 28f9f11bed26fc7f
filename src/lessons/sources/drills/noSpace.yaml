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
  manual: true
  hints:
    - en: "Try a `put`, then run `alarm list`{prompt} and `endpoint status --cluster -w table`{prompt}. Compare DB SIZE with QUOTA."
      zh: "先试一次 `put`，再执行 `alarm list`{prompt} 和 `endpoint status --cluster -w table`{prompt}，对比 DB SIZE 和 QUOTA。"
    - en: "`get /report -w fields`{prompt} shows its version: etcd still stores every earlier value. Drop them, shrink the file of every member, and clear the alarm last."
      zh: "`get /report -w fields`{prompt} 显示了它的 version：etcd 还保存着此前的每一个值。先清理旧版本，再缩小每个节点的文件，最后解除告警。"
    - en: "Read the Revision in `endpoint status -w fields`{prompt}. Wait for the compaction on each member: `for ep in n1:2379 n2:2379 n3:2379; do etcdctl --endpoints=$ep compaction --physical REVISION --command-timeout=10m; done`{prompt}. “required revision has been compacted” also means that it has finished. Then run `for ep in n1:2379 n2:2379 n3:2379; do etcdctl --endpoints=$ep defrag --command-timeout=10m || break; done`{prompt} and `alarm disarm`{prompt}."
      zh: "从 `endpoint status -w fields`{prompt} 读出 Revision，等每个节点完成 compaction：`for ep in n1:2379 n2:2379 n3:2379; do etcdctl --endpoints=$ep compaction --physical REVISION --command-timeout=10m; done`{prompt}。报“required revision has been compacted”也表示已完成。然后执行 `for ep in n1:2379 n2:2379 n3:2379; do etcdctl --endpoints=$ep defrag --command-timeout=10m || break; done`{prompt} 和 `alarm disarm`{prompt}。"
  solution:
    - do:
        - n1$ for ep in n1:2379 n2:2379 n3:2379; do etcdctl --endpoints=$ep compaction --physical 26 --command-timeout=10m; done
        - wait 500ms
        - n1$ for ep in n1:2379 n2:2379 n3:2379; do etcdctl --endpoints=$ep defrag --command-timeout=10m || break; done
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
        en: "You deleted live data, which frees nothing: its old versions stay until a compaction. Start over."
        zh: "你删除了仍在使用的数据，而且这样释放不了空间：旧版本要到压缩时才会清除。请重新开始。"
    - when: any(n => mod(n, '/report') > 26 || ver(n, '/config/db') > 1 && kv(n, '/config/db') != 'db1.internal')
      text:
        en: "You have overwritten live data. Start over, and test with another key, such as `/status`."
        zh: "在用的数据被覆盖了。请重新开始，并用别的 key 测试，例如 `/status`。"
    - when: sinceAlarm() > 0s
      text:
        en: "You cleared the alarm. It stays off only if the file of every member is below the quota."
        zh: "你解除了告警，但只有每个节点的文件都低于配额，它才不会复发。"
  runbook:
    guide: https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota
    clues:
      - en: "Writes fail with “database space exceeded”, and `alarm list` shows NOSPACE."
        zh: "写入报错“database space exceeded”，`alarm list` 显示 NOSPACE。"
      - en: "DB SIZE is at the quota with only a few keys. The version of `/report` shows that old values fill it."
        zh: "key 只有几个，DB SIZE 却到了配额。从 `/report` 的 version 可以看出，空间被旧版本占满了。"
    steps:
      - text:
          en: "Confirm the alarm, and save a snapshot. The last command prints `LAST_REVISION`."
          zh: "确认告警，并保存快照。最后一条命令输出的就是 `LAST_REVISION`。"
        commands: |
          etcdctl --endpoints=n1:2379 alarm list
          etcdctl --endpoints=n1:2379 snapshot save before-$(date +%s).db &&
          etcdctl --endpoints=n1:2379 endpoint status -w fields | grep '"Revision"'
      - text:
          en: "Compact. `--physical` waits only for the member that you ask, so ask each. “required revision has been compacted” then also means that it has finished. If the timeout expires, the compaction goes on: repeat this step before you defragment."
          zh: "执行 compaction。`--physical` 只等所连的节点清理完，所以每个节点都要执行一次；此时报“required revision has been compacted”也表示该节点已完成。命令超时后 compaction 仍在后台进行，应重新执行本步，不要急着做碎片整理。"
        warning:
          en: "Earlier revisions can then be neither read nor watched."
          zh: "此后，更早的 revision 既不能读取，也不能 watch。"
        commands: |
          for ep in n1:2379 n2:2379 n3:2379; do
            etcdctl --endpoints=$ep compaction --physical LAST_REVISION \
              --command-timeout=10m
          done
      - text:
          en: "Defragment one member after another. Unlike `defrag --cluster`, this loop stops at a failure. If the timeout expires, wait for “finished defragmenting directory” in that member’s server log, then repeat this step."
          zh: "逐个节点做碎片整理。与 `defrag --cluster` 不同，这个循环遇到失败就会停下。如果超时，等该节点的服务日志出现“finished defragmenting directory”，再重新执行本步。"
        warning:
          en: "A member serves no reads or writes while it is defragmented, and needs disk space for a copy of its data."
          zh: "节点在碎片整理期间无法读写，磁盘上还要有再存一份数据的空间。"
        commands: |
          for ep in n1:2379 n2:2379 n3:2379; do
            etcdctl --endpoints=$ep defrag --command-timeout=10m || break
          done
          etcdctl --endpoints=n1:2379 endpoint status --cluster -w table
      - text:
          en: "Clear the alarm only if all three databases are below 80% of the quota. If live keys fill it, delete some and start over, or raise `--quota-backend-bytes`."
          zh: "3 个节点的数据库都低于配额的 80% 时，才解除告警。如果是在用的 key 占满了空间，就删掉一部分再从头操作，或者调大 `--quota-backend-bytes`。"
        commands: |
          small=$(etcdctl --endpoints=n1:2379 endpoint status --cluster -w fields |
            awk '/"DBSize"/ { size = $3 } /"DBSizeQuota"/ && size < 0.8 * $3' | wc -l)
          if [ $small -eq 3 ]
          then etcdctl --endpoints=n1:2379 alarm disarm
          else echo 'FAILED: a database is still too large' >&2; false; fi
      - text:
          en: "Check for three voters, one leader and no errors, and try a write."
          zh: "确认有 3 个投票节点、1 个 Leader 且没有报错，再试一次写入。"
        commands: |
          etcdctl --endpoints=n1:2379 endpoint status --cluster -w table &&
          etcdctl --endpoints=n1:2379 put /runbook-probe ok
      - text:
          en: "Set `--auto-compaction-retention` on every member, and alert on `etcd_mvcc_db_total_size_in_bytes`."
          zh: "给每个节点配置 `--auto-compaction-retention`，并为 `etcd_mvcc_db_total_size_in_bytes` 设置监控告警。"
