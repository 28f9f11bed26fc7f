title: {en: "A follower far behind", zh: "严重落后的节点"}
order: 6
text:
  en: "Start n3: the leader has compacted the entries that n3 is missing, so it sends a snapshot."
  zh: "启动 n3 后，它缺少的条目已被压缩，Leader 会改发快照。"
scenario: {snapshotCount: 5, catchUpEntries: 2, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - stop n3
      - n1$ put color red
      - wait 100ms
      - n1$ put color green
      - wait 100ms
      - n1$ put color blue
      - wait 100ms
      - n1$ put name etcd
      - wait 100ms
      - n1$ put stock 5
      - wait 100ms
      - n1$ put stock 4
      - wait 100ms
      - n1$ put stock 3
      - wait 300ms
goal: kv(n3, stock) == 3
solution:
  - do:
      - start n3
      - wait 1s
