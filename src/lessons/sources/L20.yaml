title: {en: "Leases: keys that expire", zh: "租约：会过期的 key"}
chapter: 5
minutes: 5
scenario: {electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: [g = n1$ lease grant 5, wait 100ms, n1$ put /svc/a up --lease=$g, wait 200ms]
  - expect: all(n => kv(n, '/svc/a') == up && last(n) == 3)
  - say:
      en: "A service has registered itself for 5 s: `lease grant 5` printed an ID, and `put /svc/a up --lease=ID` attached its key. It will renew the lease once, after 2 s, and then crash."
      zh: "某个服务用 5 秒的租约注册了自己：`lease grant 5` 返回一个 ID，`put /svc/a up --lease=ID` 把 key 绑定上去。它会在 2 秒后续约一次，随后崩溃。"
    id: registered
    of: leases
    show: leases
  - do: [wait 1800ms, k = n1$ lease keep-alive --once $g, wait 50ms]
  - expect: ok(k) && last(n1) == 3
  - say:
      en: "`lease keep-alive --once ID` has reset the countdown to 5 s. It changed only the leader's memory: the log has no new entry."
      zh: "续约（`lease keep-alive --once ID`）把倒计时重置为 5 秒。它只改动 Leader 的内存，日志里没有新增条目。"
    of: log
    show: leases
  - do: wait 3950ms
  - expect: all(n => kv(n, '/svc/a') == up)
  - ask:
      en: "One second is left. Who deletes the key?"
      zh: "还剩 1 秒。这个 key 由谁来删除？"
    of: leases
    show: leases
    answers:
      - text: {en: "The service's client library", zh: "服务的客户端库"}
        why: {en: "The service has crashed. That is the case that leases are for.", zh: "服务已经崩溃了，租约正是为这种情况设计的。"}
      - text: {en: "Each member, by its own clock", zh: "各节点按自己的时钟删除"}
        why: {en: "Clocks differ, so the members' data would differ too.", zh: "各节点的时钟不一致，数据也会跟着不一致。"}
      - text: {en: "The leader, through the log", zh: "Leader 通过日志删除"}
        isRight: true
        why:
          en: "Only the leader counts down. It proposes to revoke the lease, and every member applies that entry."
          zh: "只有 Leader 在倒计时。到期后它提议撤销租约，每个节点都应用这个条目。"
  - until: all(n => kv(n, '/svc/a') == '')
    within: 2s
  - expect: all(n => applied(n) == 4)
  - do: wait 20ms
  - say:
      en: "Entry 4 revokes the lease and deletes its keys, at the same revision on every member."
      zh: "条目 4 撤销了租约并删除它的 key；在每个节点上，这都发生在同一个 revision。"
    show: {view: inspector, entry: 4}
  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: [g = n1$ lease grant 5, wait 100ms, n1$ put /svc/b up --lease=$g, wait 3950ms]
  - expect: all(n => kv(n, '/svc/b') == up)
  - ask:
      en: "In a new cluster, a lease of 5 s has one second left, and now the leader crashes. What does the new leader do with it?"
      zh: "换一个新集群：一个 5 秒的租约还剩 1 秒，这时 Leader 宕机。新 Leader 会怎么处理它？"
    of: leases
    show: leases
    answers:
      - text: {en: "Revokes it at once: its time is up", zh: "立即撤销：时间已经到了"}
        why: {en: "The owner may have sent renewals while nobody could accept them.", zh: "没有 Leader 的这段时间里，持有者可能一直在尝试续约。"}
      - text: {en: "Counts down the last second", zh: "把剩下的 1 秒数完"}
        why:
          en: "Only the old leader knew the time left, because renewals are not in the log."
          zh: "续约不写日志，所以剩余时间只有旧 Leader 知道。"
      - text: {en: "Restarts the countdown", zh: "重新开始倒计时"}
        isRight: true
        why:
          en: "It starts from the full TTL plus one election timeout: 6 s."
          zh: "它从完整的 TTL 再加一个选举超时算起，共 6 秒。"
  - do: stop n1
  - until: leader() == n2 && applied(n2) == 4
  - do: [t = n2$ lease timetolive $g | grep -o 'remaining.*', wait 50ms]
  - expect: prints(t) == 'remaining(5s)' && kv(n2, '/svc/b') == up
  - say:
      en: "The key would have expired by now, but n2 gives it almost 6 s more."
      zh: "这个 key 本该已经到期，n2 却又给了它将近 6 秒。"
    of: leases
    show: leases
  - until: kv(n2, '/svc/b') == ''
  - expect: now() > 12s && now() < 13500ms
  - do: wait 20ms
  - say:
      en: "A lease of 5 s has lasted over 11 s. The TTL is a lower bound: do not rely on a key to disappear on time."
      zh: "5 秒的租约存活了 11 秒多。TTL 只是下限，不要指望 key 准时消失。"
    of: leases
    show: leases
challenge:
  text:
    en: "/svc/c has a lease of 5 s, with 2 s left. You cannot renew it, but you can crash and start members. Keep the key until the clock shows 00:14.3, when it is 13 s old."
    zh: "/svc/c 的租约为 5 秒，还剩 2 秒。不能续约，但可以让节点宕机，也可以重新启动它。请让这个 key 保留到时钟显示 00:14.3，即总共存活 13 秒。"
  why:
    en: "Only a leader expires leases, and each new leader restarts the countdown. A cluster with no stable leader keeps the keys of dead clients."
    zh: "只有 Leader 会让租约过期，而每个新 Leader 都会重新计时。Leader 不稳定时，已崩溃的客户端留下的 key 就一直不会消失。"
  show: leases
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
        en: "The new leader has restarted the countdown at 6 s. Will that be enough?"
        zh: "新 Leader 从 6 秒开始重新计时。这样够吗？"
