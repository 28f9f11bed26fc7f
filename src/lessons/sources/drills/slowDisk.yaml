title: {en: "Slow writes", zh: "写入变慢"}
order: 3
minutes: 8
story:
  en: "Writes used to take 30 ms and now take hundreds, whichever member a client uses. The load is unchanged. Hardware cannot be repaired today, but machine n4 is spare."
  zh: "写入原来只要 30 ms，现在要几百毫秒，连哪个节点都一样。负载没有变化。今天修不了硬件，但有一台备用机 n4。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "Get back to three voters on sound hardware, with all the data. Then write `/status` in under 100 ms."
    zh: "让 3 个投票节点都运行在正常的硬件上且数据完整，然后在 100 ms 内写入 `/status`。"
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
  hints:
    - en: "Find the leader with `endpoint status --cluster -w table`{prompt}, and read the warnings in its server log."
      zh: "用 `endpoint status --cluster -w table`{prompt} 找到 Leader，查看它服务日志中的警告。"
    - en: "n1 logs “leader is overloaded likely from slow disk”. Confirm it with `curl -s n1:2379/metrics | grep wal_fsync`{prompt}, and compare with n2."
      zh: "n1 的日志里有“leader is overloaded likely from slow disk”。用 `curl -s n1:2379/metrics | grep wal_fsync`{prompt} 确认，并与 n2 对比。"
    - en: "First take the leadership away: at n1’s prompt, run `move-leader ID`{prompt} with n2’s ID from `member list`{prompt}."
      zh: "先把 Leader 转走：用 `member list`{prompt} 查到 n2 的 ID，在 n1 的终端执行 `move-leader ID`{prompt}。"
    - en: "Once n2 leads, replace n1: run `export ETCDCTL_ENDPOINTS=n2:2379`{prompt}, `member remove ID`{prompt} with n1’s ID, and `member add n4 --peer-urls=http://n4:2380`{prompt}."
      zh: "n2 成为 Leader 后再替换 n1：执行 `export ETCDCTL_ENDPOINTS=n2:2379`{prompt}，用 n1 的 ID 执行 `member remove ID`{prompt}，再执行 `member add n4 --peer-urls=http://n4:2380`{prompt}。"
  solution:
    - do: m = n1$ move-leader $n2
    - until: ok(m)
    - do:
        - n2$ member remove $n1
        - wait 500ms
        - n2$ member add n4 --peer-urls=http://n4:2380
        - wait 100ms
        - start n4
        - wait 3s
        - n2$ put /status ok
        - wait 200ms
  temptation:
    - do: [n1$ move-leader $n2, wait 3s, n2$ put /status ok, wait 200ms]
  missed:
    - when: any(n => ver(n, '/config/db') > 1 && kv(n, '/config/db') != 'db1.internal')
      text:
        en: "You have overwritten `/config/db`, which the application needs. Test with another key, such as `/status`."
        zh: "业务要用的 `/config/db` 被覆盖了。请用别的 key 测试，例如 `/status`。"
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
