title: {en: "Storage quota exceeded", zh: "存储空间耗尽"}
order: 8
text:
  en: "Every put is rejected: free space with `compaction 6`{prompt} and `defrag --cluster`{prompt}, then run `alarm disarm`{prompt}."
  zh: "所有 put 都被拒绝：先执行 `compaction 6`{prompt}，再执行 `defrag --cluster`{prompt} 释放空间，最后执行 `alarm disarm`{prompt}。"
scenario: {quotaBytes: 40960, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put report $kib
      - wait 50ms
      - n1$ put report $kib
      - wait 50ms
      - n1$ put report $kib
      - wait 50ms
      - n1$ put report $kib
      - wait 50ms
      - n1$ put report $kib
      - wait 50ms
      - full = n1$ put report $kib
      - wait 500ms
  - expect: "error(full) == 'etcdserver: mvcc: database space exceeded'"
goal: answered() > 0
solution:
  - do:
      - n1$ compaction 6
      - wait 100ms
      - n1$ defrag --endpoints=n1:2379,n2:2379,n3:2379
      - wait 100ms
      - n1$ alarm disarm
      - wait 100ms
      - w = n1$ put report $kib
  - until: ok(w)
temptation:
  - do:
      - n1$ compaction 6
      - wait 100ms
      - n1$ alarm disarm
      - wait 100ms
      - n1$ put report $kib
      - wait 100ms
