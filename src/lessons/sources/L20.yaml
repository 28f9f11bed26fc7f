title: {en: "Leases: keys that expire", zh: "租约：会过期的 key"}
chapter: 5
minutes: 5
clients: {app: {en: "App", zh: "应用程序"}}
summary:
  en: "A lease's keys are deleted when its TTL passes without a keep-alive. Only the leader counts down, and a new leader starts again, so do not rely on a key to disappear on time."
  zh: "超过 TTL 仍未续约，租约上的 key 就会被删除。只有 Leader 在倒计时，换了 Leader 还会重新计时，所以不要指望 key 准时消失。"
scenario: {electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => applied(n) >= 1) && now() >= 1.3s
  - do: g = app@n1$ lease grant 5
  - until: ok(g)
  - expect: leases(n1) == 1
  - say:
      en: "An app gets a *lease* from etcd: a countdown with a time to live (*TTL*) of 5 s."
      zh: "应用程序向 etcd 申请了一个*租约*，相当于一个倒计时，存活时间（*TTL*）为 5 秒。"
    of: stage
    draw: [links, roles, clients, commit, internalEntries]
    button: "`put /svc/a up --lease=ID`"
  - do: [p = app@n1$ put /svc/a up --lease=$g, wait 100ms]
  - expect: all(n => kv(n, '/svc/a') == up && last(n) == 3)
  - say:
      en: "The app puts `/svc/a` (“this service is up”) with the lease’s ID. The countdown belongs to the lease; at zero, the key is deleted."
      zh: "应用程序带上租约 ID 写入 `/svc/a`，表示“服务在线”。倒计时属于租约，一旦归零，这个 key 就会被删除。"
    show: {view: store, command: p}
    id: registered
  - do: wait 2900ms
  - expect: kv(n1, '/svc/a') == up
  - say:
      en: "Under 2 s are left. To keep `/svc/a`, the app must renew the lease, which takes a special request."
      zh: "只剩不到 2 秒了。要保住 `/svc/a`，应用程序必须发送专门的请求来续约。"
    show: store
    button: {en: "Renew the lease", zh: "续约"}
  - do: [k = app@n1$ lease keep-alive --once $g, wait 20ms]
  - expect: ok(k) && last(n1) == 3
  - say:
      en: "The app’s *keep-alive* has restarted the countdown from 5 s."
      zh: "应用程序*续约*（keep-alive）后，倒计时从 5 秒重新开始。"
    show: {view: store, command: k}
  - say:
      en: "The keep-alive added nothing to the log. After an empty *no-op*, it has only entries 2 and 3: lease and put."
      zh: "续约不写日志。除了空条目（*no-op*），日志里只有条目 2、3：租约和 put。"
    show: store
    of: log
    draw: [+log]
    button: {en: "Pause the app", zh: "挂起应用程序"}
  - do: [pause client app, wait 3950ms]
  - expect: all(n => kv(n, '/svc/a') == up)
  - ask:
      en: "The app has stopped renewing. When the last second has passed, who deletes `/svc/a`?"
      zh: "应用程序不再续约了。最后 1 秒过去后，`/svc/a` 由谁来删除？"
    id: whoDeletes
    show: store
    of: log
    answers:
      - text: {en: "The app’s etcd library, by a timer", zh: "应用程序的 etcd 客户端库定时删除"}
        why: {en: "The library pauses or crashes with the app. A lease must expire without it.", zh: "客户端库会随应用程序一起挂起或崩溃，不能指望它来删除。"}
      - text: {en: "Each member, by its own clock", zh: "各节点按自己的时钟删除"}
        why: {en: "Clocks differ, so the members' data would differ too.", zh: "各节点的时钟不一致，数据也会跟着不一致。"}
      - text: {en: "The leader, through the log", zh: "Leader 通过日志删除"}
        isRight: true
        why:
          en: "Only the leader counts down. At zero it adds entry 4, which ends (*revokes*) the lease, and sends it to the followers."
          zh: "只有 Leader 在倒计时。到期后，Leader 追加*撤销*（revoke）租约的条目 4，并发给 Follower。"
  - until: last(n1) == 4
    within: 2s
  - do: wait 5ms
  - expect: leader() == n1 && last(n1) == 4 && last(n2) == 3 && inFlight(MsgApp) == 2 && all(n => kv(n, '/svc/a') == up)
  - reveal:
    of: log
    show: store
    draw: [+appends]
  - until: all(n => applied(n) == 4)
  - expect: all(n => kv(n, '/svc/a') == '' && rev(n) == 3)
  - say:
      en: "Every member carries out (*applies*) entry 4, so all of them delete the key at revision 3."
      zh: "每个节点都执行条目 4，所以都在 revision 3 删除这个 key。"
    show: store
    of: log
    draw: [-appends]

  - scene: {}
  - until: leader() == n1 && all(n => applied(n) >= 1) && now() >= 1.3s
  - do: [g = app@n3$ lease grant 5, wait 100ms, app@n3$ put /svc/a up --lease=$g, wait 3730ms]
  - expect: all(n => kv(n, '/svc/a') == up)
  - ask:
      en: "On a new cluster, the 5 s lease of `/svc/a` has about 1 s left. The app will put a new key with that lease. When are the keys due to expire?"
      zh: "换一个新集群，`/svc/a` 的 5 秒租约只剩约 1 秒。应用程序要用同一个租约再写入一个新 key。写入后，两个 key 各自还有多久过期？"
    id: secondKeyOfLease
    show: store
    draw: [-log]
    answers:
      - text: {en: "Old key in 5 s, new key in 5 s", zh: "旧 key 剩 5 秒，新 key 剩 5 秒"}
        why:
          en: "A put only attaches the key to the lease. Renewing takes a keep-alive."
          zh: "put 只是把 key 绑定到租约上，续约要靠 keep-alive。"
      - text: {en: "Old key in 1 s, new key in 1 s", zh: "旧 key 剩 1 秒，新 key 剩 1 秒"}
        isRight: true
        why:
          en: "`/svc/a` and `/svc/b` share the lease’s countdown, so both have 1 s left. A put does not renew the lease."
          zh: "`/svc/a` 和 `/svc/b` 共用租约的倒计时，都只剩 1 秒。put 不会续约。"
      - text: {en: "Old key in 1 s, new key in 5 s", zh: "旧 key 剩 1 秒，新 key 剩 5 秒"}
        why:
          en: "A key has no countdown of its own. It is deleted when its lease expires, however new it is."
          zh: "key 没有自己的倒计时。不管写入得多晚，都会在租约到期时被删除。"
  - do: [app@n3$ put /svc/b up --lease=$g, wait 60ms, left = app@n3$ lease timetolive $g, wait 60ms]
  # Replaces "1 s left" on the app's card, which would contradict the later countdown.
  - do: [app@n3$ get /svc/b, wait 50ms]
  - expect:
      - all(n => keys(n, '/svc/') == 2 && leaseOf(n, '/svc/b') != '' && leaseOf(n, '/svc/b') == leaseOf(n, '/svc/a'))
      - prints(left) == 'lease 4dc99b76daa80001 granted with TTL(5s), remaining(1s)'
  - reveal:
    show: store
  - ask:
      en: "If the leader, n1, crashes now, what does the next leader do with the app’s lease?"
      zh: "如果 Leader n1 现在宕机，新 Leader 会怎么处理应用程序的租约？"
    id: leaseAfterElection
    show: store
    answers:
      - text: {en: "Revokes it as soon as it is elected", zh: "当选后立即撤销"}
        why: {en: "The owner may have sent renewals while nobody could accept them.", zh: "没有 Leader 的这段时间里，持有者可能一直在尝试续约。"}
      - text: {en: "Counts down the last second", zh: "把剩下的 1 秒数完"}
        why:
          en: "Only the old leader knew the time left, because renewals are not in the log."
          zh: "续约不写日志，所以剩余时间只有旧 Leader 知道。"
      - text: {en: "Starts the whole countdown again", zh: "从头开始倒计时"}
        isRight: true
        why:
          en: "n2 gives the app’s lease 6 s: the full TTL of 5 s, plus 1 s to allow for the election."
          zh: "n2 让应用程序的租约从 6 秒算起：完整的 TTL（5 秒）加上留给选举的 1 秒。"
  - do: [stop n1, wait 1100ms]
  - expect: leaders() == 0 && kv(n2, '/svc/b') == up
  - say:
      en: "That second has passed, but without a leader nobody counts down the app’s lease. `/svc/a` and `/svc/b` stay."
      zh: "这 1 秒已经过去，但没有 Leader 为应用程序的租约计时，`/svc/a` 和 `/svc/b` 都还在。"
    show: store
    draw: [+elapsed]
  - until: leader() == n2 && applied(n2) == 5
  - expect: kv(n2, '/svc/b') == up
  - reveal:
    of: stage
  - do: wait 2700ms
  - expect: since() > 4s && since() < 4100ms && all(n => kv(n, '/svc/b') == up)
  - say:
      en: "The app’s lease had one second left, yet 4 s after the crash, `/svc/a` and `/svc/b` are still there."
      zh: "应用程序的租约本来只剩 1 秒，但宕机 4 秒后，`/svc/a` 和 `/svc/b` 还在。"
    show: store
  - until: all(n => kv(n, '/svc/b') == '')
  - expect: since() > 7s && since() < 8500ms && all(n => keys(n, '/svc/') == 0)
  - say:
      en: "`/svc/a` and `/svc/b` are deleted only now, over 7 s after the crash. A TTL is a minimum."
      zh: "直到宕机 7 秒多以后，`/svc/a` 和 `/svc/b` 才一起被删除。TTL 只是下限。"
    show: store
challenge:
  text:
    en: "The lease of /svc/c has 2 s left. Without renewing it, keep the key until the clock shows 00:14.3. You may crash members."
    zh: "/svc/c 的租约还剩 2 秒。让这个 key 保留到时钟显示 00:14.3。不能续约，但可以让节点宕机和重启。"
  why:
    en: "Only a leader expires leases, and each new leader restarts the countdown. A cluster with no stable leader keeps the keys of dead clients."
    zh: "只有 Leader 会让租约过期，而每个新 Leader 都会重新计时。Leader 不稳定时，已崩溃的客户端留下的 key 就一直不会消失。"
  show: leases
  draw: [links, roles, terms, values, votes, log, commit, storeDetails, timeline]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
    - do: [g = n1$ lease grant 5, wait 100ms, n1$ put /svc/c up --lease=$g, wait 2950ms]
    - expect: now() > 4s && now() < 4300ms
  goal: now() > 14300ms && any(n => kv(n, '/svc/c') == up)
  always: all(n => applied(n) < 3 || kv(n, '/svc/c') == up)
  allowed: [stop, start, moveLeader]
  limit: 1m
  hints:
    - en: "Each new leader gives the lease 6 s. One change of leader is not enough."
      zh: "每个新 Leader 会给租约 6 秒，只换一次 Leader 还不够。"
    - en: "Change the leader twice, or crash two members so that there is none. Raise the speed to shorten the wait."
      zh: "换两次 Leader，或者让两个节点宕机，使集群没有 Leader。调高速度可以缩短等待。"
  solution:
    - do: [stop n1, wait 3s, start n1, wait 3s, stop leader, wait 5s]
  temptation:
    - do: [stop n1, wait 11s]
  missed:
    - when: any(n => applied(n) >= 3 && kv(n, '/svc/c') != up)
      text:
        en: "The lease has expired, and /svc/c is deleted. Which member counts down, and what restarts its countdown?"
        zh: "租约已过期，/svc/c 被删除了。倒计时由哪个节点负责？怎样才能让它重新计时？"
    - when: leader() && term(leader()) == 2 && kv(leader(), '/svc/c') == up
      text:
        en: "The leader change restarted the countdown at 6 s. Is one change enough?"
        zh: "Leader 切换时，租约从 6 秒重新计时。只切换一次够吗？"
