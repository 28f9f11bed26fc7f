title: {en: "A lease about to expire", zh: "即将过期的租约"}
order: 7
text:
  en: "In one second the lease expires and /session is deleted: crash the leader before that, and see how much longer the key lives."
  zh: "再过 1 秒租约就会过期，/session 随之删除：赶在这之前让 Leader 宕机，看这个 key 能多存活多久。"
scenario: {electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: g = n1$ lease grant 10
  - until: ok(g)
  - do: p = n1$ put /session alice --lease=$g
  - until: ok(p)
  - do: wait 8900ms
  - expect: kv(n1, '/session') == alice
goal: kv(leader(), '/session') == alice && did(stop) > 0 && since() > 5s
solution:
  - do:
      - stop n1
      - wait 6s
temptation:
  - do: wait 6s
