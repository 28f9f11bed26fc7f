title: {en: "A job is stuck", zh: "任务卡住"}
order: 5
minutes: 8
story:
  en: "The billing job has stopped making progress. Two workers take turns at it under the lock `/locks/billing`. One is waiting, and the other’s machine does not respond. etcd reports no errors."
  zh: "计费任务停住了。两个 worker 通过锁 `/locks/billing` 轮流执行它：一个在等待，另一个所在的机器没有响应。etcd 没有任何报错。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [14], 3: [18]}}
challenge:
  text:
    en: "End the holder’s session, so that the waiting worker gets the lock. Do not disturb anyone else."
    zh: "结束持锁者的会话，让等待的 worker 拿到锁，且不影响其他客户端。"
  why:
    en: "Revoking the lease deleted all of the holder’s keys, so the next key is now the oldest. The old holder may still wake up and write: guard each write with a txn on its lock key’s create revision."
    zh: "撤销租约会删除持锁者的所有 key，排在后面的 key 随即成为最早的一个。旧持锁者醒来后仍可能写入，所以每次写入都应在 txn 中比较锁 key 的 create_revision。"
  steps:
    - until: leader() == n1 && all(n => applied(n) == 8)
    - do:
        - n1$ put /config/db db1.internal
        - wait 200ms
        - api = n1$ lease grant 3600
        - wait 200ms
        - n1$ put /services/api 10.0.0.7 --lease=$api
        - wait 200ms
        - n1$ put /billing/next invoice-1041
        - wait 200ms
        - n1$ put /billing/next invoice-1042
        - wait 200ms
        - n1$ put /billing/next invoice-1043
        - wait 200ms
        # The holder is client 7. The page numbers its consoles from 1, and the user's must not be paused.
        - holder = n3$ lock /locks/billing --ttl 3600
        - wait 1s
        - n3$ put /workers/worker-2 10.0.0.12 --lease=$holder
        - wait 200ms
        - pause client 7
        - next = n2$ lock /locks/billing --ttl 3600
        - wait 1s
        - waiter = n2$ get /locks/billing/ --prefix --keys-only --sort-by=CREATE --order=DESCEND --limit=1
        - wait 200ms
        - n2$ put /workers/worker-1 10.0.0.11 --lease=$waiter
        - wait 2s
    - expect: waits(next) && all(n => keys(n, '/locks/billing/') == 2 && leases(n) == 3)
  goal: all(n => leases(n) == 2 && keys(n, '/workers/worker-2') == 0 && keys(n, '/locks/billing/') == 1)
  always: >-
    all(n => keys(n, '/locks/billing/') > 0 && kv(n, '/workers/worker-1') == '10.0.0.11' && kv(n, '/services/api') == '10.0.0.7' &&
    kv(n, '/billing/next') == 'invoice-1043' && kv(n, '/config/db') == 'db1.internal')
  allowed: [write, lease, moveLeader]
  limit: 15m
  manual: true
  hints:
    - en: "A lock is a queue of keys: `get /locks/billing/ --prefix --keys-only --sort-by=CREATE`{prompt}. The oldest one holds it."
      zh: "锁其实是一组排队的 key：`get /locks/billing/ --prefix --keys-only --sort-by=CREATE`{prompt}，最早创建的那个持有锁。"
    - en: "Each key ends in the ID of its owner’s lease. `lease timetolive ID --keys`{prompt} shows whose it is, and how long you would have to wait."
      zh: "每个 key 都以其租约 ID 结尾。`lease timetolive ID --keys`{prompt} 可以看出它属于谁、还要等多久才过期。"
    - en: "The oldest key under `/locks/billing/` ends in an ID. Run `lease revoke ID`{prompt} with it."
      zh: "用 `/locks/billing/` 下最早那个 key 末尾的 ID 执行 `lease revoke ID`{prompt}。"
  solution:
    - do: [n1$ lease revoke $holder, wait 500ms]
  temptation:
    - do: [n1$ del /locks/billing/$holder, wait 500ms]
  missed:
    - when: >-
        any(n => keys(n, '/locks/billing/') == 0 || kv(n, '/workers/worker-1') != '10.0.0.11' || kv(n, '/services/api') != '10.0.0.7' ||
        kv(n, '/billing/next') != 'invoice-1043' || kv(n, '/config/db') != 'db1.internal')
      text:
        en: "That changed or removed a key of a healthy client. Only the holder’s keys may go."
        zh: "正常客户端的 key 被修改或删除了。只能清理持锁者的 key。"
    - when: all(n => keys(n, '/locks/billing/') == 1 && leases(n) == 3)
      text:
        en: "A lock key is gone, but its lease is alive. Its owner can go on renewing it, and never learns that the key is gone."
        zh: "锁的 key 删掉了，但租约还在。它的所有者可以照常续约，察觉不到 key 已经没了。"
    - when: term(leader()) > 2 && leases(leader()) == 3
      text:
        en: "A new leader gives every lease its full TTL again, so the wait has become longer."
        zh: "新 Leader 会把所有租约的剩余时间重置为完整的 TTL，要等的时间反而更长了。"
  runbook:
    guide: https://etcd.io/docs/v3.6/learning/why/#notes-on-the-usage-of-lock-and-lease
    clues:
      - en: "etcd is healthy, and two keys queue under `/locks/billing/`. The older one holds the lock."
        zh: "etcd 一切正常，`/locks/billing/` 下有两个 key 在排队，较早的那个持有锁。"
      - en: "Its lease also holds `/workers/worker-2`, and was granted for an hour."
        zh: "它的租约上还挂着 `/workers/worker-2`，TTL 长达一小时。"
    steps:
      - text:
          en: "List the queue. The first key ends in `LEASE_ID`, the ID of the holder’s lease."
          zh: "列出排队的 key。第一个 key 的末尾就是持锁者的租约 ID，即 `LEASE_ID`。"
        commands: |
          etcdctl --endpoints=n1:2379 get /locks/billing/ --prefix \
            --keys-only --sort-by=CREATE
      - text:
          en: "Check whose lease it is. All of these keys will be deleted with it."
          zh: "确认租约属于谁。列出的 key 都会随租约一起删除。"
        commands: |
          etcdctl --endpoints=n1:2379 lease timetolive LEASE_ID --keys
      - text:
          en: "Revoke the lease. The next worker gets the lock."
          zh: "撤销租约，下一个 worker 随即拿到锁。"
        warning:
          en: "The old holder may wake up and act as if it still had the lock. Power it off first, unless its writes are checked with a fencing token."
          zh: "旧持锁者醒来后可能以为自己仍持有锁。除非它的写入都有 fencing token 校验，否则应先把它关机。"
        commands: |
          etcdctl --endpoints=n1:2379 lease revoke LEASE_ID
      - text:
          en: "Give the lock a shorter TTL, and guard each write with a txn on the lock key’s create revision."
          zh: "缩短锁的 TTL，并让每次写入都在 txn 中比较锁 key 的 create_revision。"
