title: {en: "Locks and fencing", zh: "分布式锁与 fencing"}
chapter: 5
minutes: 5
clients: {alice: Alice, bob: Bob}
summary:
  en: "A client can lose its lock without noticing. So guard each write with the lock key's create_revision. Storage outside etcd must itself check this number, the *fencing token*."
  zh: "客户端可能丢了锁却不知情，所以每次写入都要用事务比较锁 key 的 create_revision。etcd 之外的存储得自己检查这个编号（*fencing token*）。"
scenario: {electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - &ready
    until: leader() == n1 && all(n => applied(n) >= 1) && now() >= 1.3s
  - say:
      en: "Alice and Bob must take turns to write a report, so each will first ask etcd for a *lock*."
      zh: "Alice 和 Bob 不能同时写一份报告，于是约定先向 etcd 申请一把*锁*。"
    of: stage
    draw: [links, roles, clients]
    button: {en: "Alice: `lock job`", zh: "Alice：`lock job`"}
  - do:
      - a = alice@n1$ etcdctl lock --ttl=3 job -- sh -c 'sleep 1; etcdctl put report stale; sleep 60'
      - wait 300ms
  - expect: keys(n1, 'job/') == 1 && leases(n1) == 1
  - say:
      en: "Alice holds the lock `job`. Her key is `job/` plus the ID of a lease that she must keep renewing."
      zh: "Alice 拿到了锁 `job`。她的 key 是 `job/` 加上租约 ID，这个租约需要不断续约。"
    show: store
    button: {en: "Bob: `lock job`", zh: "Bob：`lock job`"}
  - do:
      - b = bob@n2$ etcdctl lock --ttl=3 job -- sh -c 'sleep 0.5; etcdctl put report fresh; sleep 60'
      - wait 300ms
  - expect: keys(n1, 'job/') == 2 && rev(n1) == 3
  - say:
      en: "The keys form a queue, and the oldest holds the lock. Bob's came later, at revision 3, so he waits."
      zh: "这些 key 排成一队，谁的最早创建，谁就持有锁。Bob 的 key 到 revision 3 才创建，只能等待。"
    show: store
  - ask:
      en: "Suppose Alice's process pauses for a long time, just before her write. What happens to the lock?"
      zh: "假设 Alice 正要写入，进程却被长时间挂起。这把锁会怎样？"
    id: pausedHolder
    show: store
    answers:
      - text: {en: "She keeps it until she releases it", zh: "一直归她，直到她主动释放"}
        why: {en: "Then a crashed holder would block everyone forever. The lease prevents that.", zh: "那样的话，持有者一崩溃，别人就永远等下去。租约正是为了避免这一点。"}
      - text: {en: "Bob gets it after a few seconds", zh: "过几秒，Bob 拿到锁"}
        isRight: true
        why: {en: "Alice stopped renewing, so etcd deleted her key. Bob's is now the oldest.", zh: "Alice 不再续约，etcd 删除了她的 key。现在 Bob 的 key 最早。"}
      - text: {en: "Bob gets it as soon as she pauses", zh: "她的进程一挂起，Bob 就拿到锁"}
        why: {en: "etcd cannot see the pause. It only sees the lease run out.", zh: "etcd 察觉不到进程挂起，只能等租约到期。"}
  - do: [pause client alice, wait 2s]
  - expect: keys(n1, 'job/') == 2 && !kv(n1, report)
  - say:
      en: "While she is paused, Alice sends no keep-alives. Her lease is running out."
      zh: "Alice 挂起期间无法续约，她的租约快到期了。"
    show: store
  - until: keys(n1, 'job/') == 1
  - do: wait 250ms
  - expect: rev(n1) == 4 && keys(n1, 'job/') == 1 && leases(n1) == 1
  - reveal:
  - until: kv(n1, report) == fresh
  - do: wait 60ms
  - say:
      en: "Bob holds the lock, so he writes `report=fresh`."
      zh: "Bob 持有锁，于是写入他的新报告：`report=fresh`。"
    show: store
  - ask:
      en: "Alice will resume, unaware that she lost the lock, and send `put report stale`. What happens?"
      zh: "Alice 即将恢复。她不知道锁已丢失，会接着发送 `put report stale`。结果会怎样？"
    id: unfencedWrite
    show: store
    answers:
      - text: {en: "It fails with a lease error", zh: "报错，提示租约过期"}
        why: {en: "Only her lock key had that lease. The put does not mention it.", zh: "绑定租约的只是她的锁 key，这个 put 与租约无关。"}
      - text: {en: "It waits for Bob's unlock", zh: "等 Bob 解锁后执行"}
        why: {en: "Only a client that asks for the lock waits for it.", zh: "只有申请锁的客户端才会等锁。"}
      - text: {en: "It overwrites Bob's new report", zh: "覆盖 Bob 刚写的报告"}
        isRight: true
        why:
          en: "Without the lock, Alice wrote `report=stale`, and got OK. etcd does not know which keys a lock protects."
          zh: "Alice 没有锁，却成功写入了 `report=stale`。etcd 并不知道一把锁保护的是哪些 key。"
  - do: resume client alice
  - until: kv(n1, report) == stale
  - do: wait 60ms
  - expect: kv(n1, report) == stale && keys(n1, 'job/') == 1 && ver(n1, report) == 2
  - reveal:

  # $ETCD_LOCK_REV would not do for Bob: a waiter gets the revision at which it acquired the lock.
  - scene: {}
  - *ready
  - do: |
      a = alice@n1$ etcdctl lock --ttl=3 job -- sh -c 'sleep 1; printf "create(\"%s\") = \"2\"\n\nput report stale\n\n\n" $ETCD_LOCK_KEY | etcdctl txn; sleep 60'
      wait 300ms
      b = bob@n2$ etcdctl lock --ttl=3 job -- sh -c 'sleep 0.5; printf "create(\"%s\") = \"3\"\n\nput report fresh\n\n\n" $ETCD_LOCK_KEY | etcdctl txn; sleep 60'
      wait 300ms
  - expect: keys(n1, 'job/') == 2 && rev(n1) == 3
  - say:
      en: "We start again on a new cluster. Each client remembers its key's create_revision: 2 for Alice, 3 for Bob."
      zh: "换一个新集群从头再来。这次两人都记下自己 key 的 create_revision：Alice 是 2，Bob 是 3。"
    show: store
    draw: [+createRevisions]
    button: {en: "Pause Alice", zh: "挂起 Alice"}
  - do: pause client alice
  - until: keys(n1, 'job/') == 1
  - do: wait 250ms
  - expect: rev(n1) == 4
  - say:
      en: "As before, Alice's lease expires while she is paused, and Bob gets the lock."
      zh: "和刚才一样，Alice 挂起期间租约过期，Bob 拿到了锁。"
    show: store
  - until: kv(n1, report) == fresh
  - do: wait 60ms
  - say:
      en: "Bob writes with a txn: “if my key's create_revision is still 3, then put.” It succeeds."
      zh: "Bob 改用事务写入：“如果我的 key 的 create_revision 仍是 3，就写入。”条件成立。"
    show: store
  - ask:
      en: "Alice will resume and send: “if my key's create_revision is still 2, then put.” What happens?"
      zh: "Alice 即将恢复并发送：“如果我的 key 的 create_revision 仍是 2，就写入。”结果会怎样？"
    id: fencedWrite
    show: store
    answers:
      - text: {en: "The txn ends without writing", zh: "事务结束，什么也不写"}
        isRight: true
        why: {en: "The compare is false: Alice's key is gone, and a missing key's create_revision counts as 0.", zh: "条件不成立：Alice 的 key 已被删除；key 不存在时，create_revision 按 0 算。"}
      - text: {en: "The txn writes her report", zh: "事务写入她的报告"}
        why: {en: "Her key was created at revision 2, but a compare reads the current store, not its history.", zh: "她的 key 确实创建于 revision 2，但条件比较的是当前数据，不是历史版本。"}
      - text: {en: "The txn waits until she has the lock", zh: "事务等她重新拿到锁再执行"}
        why: {en: "A txn never waits for its compare to become true.", zh: "事务不会等待条件成立。"}
  - do: resume client alice
  - until: applied(n1) == 8
  - do: wait 60ms
  - expect: kv(n1, report) == fresh && rev(n1) == 5
  - reveal:
  - say:
      en: "`report=fresh` survives. Rejecting the writes of a former lock holder is called *fencing*."
      zh: "`report=fresh` 保住了。拒绝前任持锁者的写入，就叫 *fencing*。"
    show: store
  - say:
      en: "The compare and the put must be one txn. Otherwise Alice could be paused between them."
      zh: "比较和写入必须放在同一个事务里，否则 Alice 可能恰好在两步之间被挂起。"
    show: {view: store, command: a}
# The keys are put directly, because those of `etcdctl lock` end in 16 hex digits, which are hard to type.
challenge:
  text:
    en: "With `txn…`{prompt}, send Bob's `put report fresh` if `job/bob` has create_revision 3. Guard Alice's `put report stale` likewise: her expired `job/alice` had 2."
    zh: "点 `txn…`{prompt} 发送 Bob 的 `put report fresh`，条件是 `job/bob` 的 create_revision 为 3。再照此发送 Alice 的 `put report stale`（`job/alice` 过期前为 2）。"
  why:
    en: "Both clients did the same thing, and neither had to know who held the lock. etcd checked that at the moment of each write."
    zh: "两个客户端的做法完全一样，谁都不必知道锁在谁手里：etcd 会在写入的那一刻检查。"
  show: store
  draw: [links, roles, clients, log, commit, storeDetails, createRevisions]
  steps:
    - *ready
    - do:
        - a = n1$ lease grant 2
        - b = n1$ lease grant 3600
        - wait 100ms
        - n1$ put job/alice lock --lease=$a
        - wait 100ms
        - n1$ put job/bob lock --lease=$b
        - wait 100ms
    - expect: create(n1, 'job/alice') == 2 && create(n1, 'job/bob') == 3
    - until: all(n => keys(n, 'job/') == 1)
    - do: wait 100ms
    - expect: rev(n1) == 4 && applied(n1) == 6
  goal: guarded(n1, report, fresh, 'job/bob') && guarded(n1, report, stale, 'job/alice')
  always: keys(n1, 'job/') == 1 && create(n1, 'job/bob') == 3 && ver(n1, report) == guarded(n1, report, fresh, 'job/bob')
  allowed: [write]
  # It would overwrite Bob's lock, or the report without a guard.
  hiddenActions: [put]
  limit: 10m
  hints:
    - en: "Each client sends its own `txn…`{prompt}. The compare on its lock key goes under If, and its put under Then."
      zh: "两人各发一个 `txn…`{prompt}：“如果”比较自己的锁 key，“那么”填要执行的 put。"
    - en: "Under If, choose create_revision instead of value. `job/bob` was created at revision 3, and `job/alice` at 2."
      zh: "在“如果”一行把 value 改选为 create_revision。`job/bob` 创建于 revision 3，`job/alice` 创建于 revision 2。"
    - en: "`txn…`{prompt} keeps your last txn. For Alice, change the key, the revision and the value. `job/alice` is gone, so type it."
      zh: "`txn…`{prompt} 会保留上一个事务。发送 Alice 的事务时，只需改 key、revision 和值。`job/alice` 已被删除，要手动输入。"
  solution:
    - do: |
        n1$ txn <<EOF
        create("job/bob") = "3"

        put report fresh


        EOF
        wait 300ms
        n1$ txn <<EOF
        create("job/alice") = "2"

        put report stale


        EOF
        wait 300ms
  temptation:
    - do: [n1$ put report stale, wait 300ms, n1$ put report fresh, wait 300ms]
  missed:
    - when: keys(n1, 'job/') != 1 || create(n1, 'job/bob') != 3
      text:
        en: "You changed the keys under `job/`. Start over, and only compare them."
        zh: "你改动了 `job/` 下的 key。重新开始，只比较它们，不要修改。"
    - when: kv(n1, report) == stale
      text:
        en: "Alice's write took effect without the lock. Start over: it must run only while `job/alice` exists."
        zh: "Alice 没有锁，写入却生效了。重新开始，让这次写入只在 `job/alice` 存在时执行。"
    - when: ver(n1, report) != guarded(n1, report, fresh, 'job/bob')
      text:
        en: "That was not Bob's guarded write. Start over: `put report fresh` must run only while `job/bob` exists."
        zh: "这不是 Bob 带锁条件的写入。重新开始：`put report fresh` 只能在 `job/bob` 存在时执行。"
    - when: kv(n1, report) == fresh
      text:
        en: "Bob's write is done. Now send `put report stale`, with a compare on `job/alice` that was true while she held the lock."
        zh: "Bob 的写入已完成。现在发送 `put report stale`：条件要针对 `job/alice`，并且在她持锁期间成立。"
    - when: guarded(n1, report, stale, 'job/alice')
      text:
        en: "Alice's write was stopped. Now send `put report fresh`, with a compare on the create_revision of `job/bob`."
        zh: "Alice 的写入被挡住了。现在发送 `put report fresh`，条件是 `job/bob` 的 create_revision。"
    - when: applied(n1) > 6
      text:
        en: "Neither guarded write has arrived yet. Compare the writer's own key with its create_revision, and write in the success branch (Then)."
        zh: "还没有收到符合要求的事务。请比较写入方自己那个 key 的 create_revision，并把写入放在 success 分支（Then）里。"
