title: {en: "Compaction: discarding history", zh: "压缩：丢弃历史版本"}
chapter: 5
minutes: 4
scenario: {members: 1, electionTimeouts: {1: [10]}}
steps:
  - until: leader() == n1 && commit(n1) >= 1
  - do:
      - n1$ put cfg v1
      - wait 20ms
      - n1$ put old x
      - wait 20ms
      - n1$ put cfg v2
      - wait 20ms
      - n1$ put cfg v3
      - wait 20ms
      - n1$ put cfg v4
      - wait 20ms
  - expect: rev(n1) == 6 && ver(n1, cfg) == 4 && mod(n1, old) == 3
  - say:
      en: "The store is at revision 6, and keeps all four versions of cfg. History grows with every write, until it is compacted."
      zh: "存储处于 revision 6，cfg 的 4 个版本都还在。不做压缩，历史就会随着写入不断增长。"
    of: keys
    show: keys
  - ask:
      en: "Which of these still works after `compaction 5`?"
      zh: "执行 `compaction 5` 之后，下面哪条命令还能成功？"
    of: keys
    show: keys
    answers:
      - text: {en: "`get cfg --rev=4`", zh: "`get cfg --rev=4`"}
        why: {en: "Revisions below 5 can no longer be read.", zh: "小于 5 的 revision 都不能再读了。"}
      - text: {en: "`watch cfg --rev=2`", zh: "`watch cfg --rev=2`"}
        why: {en: "The events that it needs are gone, so the watch is canceled.", zh: "它需要的事件已被丢弃，watch 会被取消。"}
      - text: {en: "`get old`, last written at revision 3", zh: "`get old`（最后写于 revision 3）"}
        isRight: true
        why: {en: "Compaction keeps the current value of every key, however old.", zh: "压缩会保留每个 key 的当前值，不论它是多久以前写的。"}
  - do:
      - n1$ compaction 5
      - wait 50ms
      - g4 = n1$ get cfg --rev=4
      - g5 = n1$ get cfg --rev=5
      - go = n1$ get old
      - w = n1$ watch cfg --rev=2
  - until: failed(w) && failed(g4) && ok(g5) && ok(go)
  - expect:
      - compacted(n1) == 5 && rev(n1) == 6
      - "error(g4) == 'etcdserver: mvcc: required revision has been compacted'"
      - prints(g5) == 'cfg v3' && prints(go) == 'old x' && prints(w) == ''
  - do: wait 20ms
  - say:
      en: "The read at revision 4 fails with “required revision has been compacted”, as a watch from 2 does. Retrying will never help."
      zh: "读 revision 4 和从 revision 2 开始的 watch 都失败了：required revision has been compacted。原样重试永远不会成功。"
    show: {view: inspector, command: g4}
  - do:
      - list = n1$ get cfg
      - wait 20ms
      - w2 = n1$ watch cfg --rev=7
      - wait 20ms
      - n1$ put cfg v5
      - wait 50ms
  - expect: prints(list) == 'cfg v4' && prints(w2) == 'PUT cfg v5'
  - say:
      en: "To recover, the client reads the current state, at revision 6, and watches from 7. Kubernetes calls this a relist."
      zh: "恢复的办法：先读取当前状态（revision 6），再从 7 开始 watch。Kubernetes 把这一步叫作 relist。"
    of: watches
    show: watches
challenge:
  text:
    en: "A client read cfg=v1 and went offline. Change cfg twice, and make sure that the client can never learn the value in between."
    zh: "某个客户端读到 cfg=v1 后离线了。把 cfg 修改两次，并让它永远无法得知中间的那个值。"
  why:
    en: "The client's relist returns the latest value, without any error. So write clients that act on the current state, not on having seen every event."
    zh: "客户端 relist 时只会读到最新值，而且没有任何报错。所以客户端应当依据当前状态行事，不能假定自己见过每个事件。"
  show: keys
  steps:
    - until: leader() == n1 && commit(n1) >= 1
    - do: [n1$ put cfg v1, wait 20ms]
  goal: ver(n1, cfg) >= 3 && compacted(n1) >= mod(n1, cfg)
  allowed: [write, maintenance]
  limit: 10m
  hints:
    - en: "Overwriting is not enough: `get cfg --rev=3` can read an old value."
      zh: "光覆盖还不够：`get cfg --rev=3` 仍能读到旧值。"
    - en: "After two puts, the store is at revision 4. Run `compaction 4`."
      zh: "两次 put 之后存储处于 revision 4，执行 `compaction 4`。"
  solution:
    - do: [n1$ put cfg v2, wait 20ms, n1$ put cfg v3, wait 20ms, n1$ compaction 4, wait 50ms]
  temptation:
    - do: [n1$ put cfg v2, wait 20ms, n1$ put cfg v3, wait 20ms, n1$ compaction 9, wait 20ms, n1$ compaction 3, wait 50ms]
  missed:
    - when: ver(n1, cfg) >= 3 && compacted(n1) > 0
      text:
        en: "An earlier value can still be read: compaction keeps the revision that you name."
        zh: "之前的值仍然读得到：压缩会保留你指定的那个 revision。"
    - when: ver(n1, cfg) >= 3
      text:
        en: "The value in between is still in the history."
        zh: "中间的值还留在历史版本里。"
