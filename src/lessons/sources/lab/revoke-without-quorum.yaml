title: {en: "A former leader revokes a live lease", zh: "旧 Leader 撤销了仍在续约的租约"}
scenario:
  unsafe: [revoke-without-quorum]
  electionTimeouts: {1: [10], 2: [14, 10], 3: [18, 16]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: g = n1$ lease grant 3
  - until: ok(g)
  - do: p = n1$ put /service up --lease=$g
  - until: ok(p)
  - do: wait 200ms
  - say:
      en: "/service has a lease of 3 s. The leader's disk is about to hang, which blocks its Raft loop but not its lease timer."
      zh: "/service 绑定了一个 3 秒的租约。Leader 的磁盘即将卡住：Raft 循环会被阻塞，租约计时却不会。"
    of: n1
  - do:
      - disk n1 stall
      - n1$ del x # any write, so that n1 waits for an fsync
  - until: role(n3) == leader
  - do:
      - wait 100ms
      - k1 = n3$ lease keep-alive --once $g
      - wait 1s
      - k2 = n3$ lease keep-alive --once $g
      - wait 1s
      - k3 = n3$ lease keep-alive --once $g
  - until: ok(k3)
  - expect:
      - ok(k1) && ok(k2)
      - kv(n2, '/service') == up
  - say:
      en: "The service renews its lease at the new leader n3. n1 saw no renewal and has queued a revocation. Now its disk recovers."
      zh: "服务一直在新 Leader n3 上续约。n1 看不到续约，已经把撤销请求排进了队列。现在它的磁盘恢复了。"
    of: n1
  - do:
      - disk n1 ok
      - wait 300ms
  - expect: kv(n2, '/service') == ''
  - say:
      en: "n1 forwarded the revocation like any other request. Raft committed it correctly, and the live service lost its key."
      zh: "n1 把撤销当作普通请求转发了出去。Raft 正确地提交了它，仍在运行的服务却丢了自己的 key。"
    of: log
