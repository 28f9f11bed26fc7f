title: {en: "Compaction: discarding history", zh: "压缩：丢弃历史版本"}
chapter: 5
minutes: 4
clients: {app: {en: "App", zh: "应用"}}
summary:
  en: "Compaction discards old versions, never current values. After “required revision has been compacted”, read again and watch from there."
  zh: "压缩丢弃旧版本，但保留每个 key 的当前值。遇到 required revision has been compacted，就重新读取，再接着 watch。"
# With etcd's start-up entries in the log, no index equals its revision.
scenario: {members: 1, boot: etcd, electionTimeouts: {1: [10]}}
steps:
  - until: leader() == n1 && applied(n1) >= 4
  - say:
      en: "This store is empty. We will write `owner` once, and a setting, `cfg`, four times."
      zh: "存储现在是空的。我们把 `owner` 写 1 次，把配置项 `cfg` 写 4 次。"
    show: store
    draw: [terms, storeDetails]
    button: {en: "Send five puts", zh: "执行 5 次 put"}
  - do: [n1$ put cfg slow, wait 30ms, n1$ put owner alice, wait 30ms]
  - do: [n1$ put cfg fast, wait 30ms, n1$ put cfg safe, wait 30ms, n1$ put cfg auto, wait 30ms]
  - expect: rev(n1) == 6 && ver(n1, cfg) == 4 && mod(n1, owner) == 3
  - say:
      en: "`cfg` is now `auto`, but its old versions remain: the history grows with every write."
      zh: "`cfg` 现在是 `auto`，但旧版本都还在：每写一次，历史就变长一点。"
    show: store
    button: "`get cfg --rev=4`"
  - do: [before = n1$ get cfg --rev=4, wait 30ms]
  - expect: prints(before) == 'cfg fast'
  - say:
      en: "So a get at revision 4 still finds `fast`. But every old version takes up space."
      zh: "所以在 revision 4 仍能读到 `fast`。不过，每个旧版本都要占用空间。"
    show: store
  - ask:
      en: "*Compaction* discards history. Which of these still works after `compaction 5`?"
      zh: "*压缩*（compaction）会丢弃历史。执行 `compaction 5` 之后，哪条命令还能成功？"
    show: store
    answers:
      - text: {en: "`get cfg --rev=4`", zh: "`get cfg --rev=4`"}
        why:
          en: "Revisions below 5 can no longer be read."
          zh: "小于 5 的 revision 都不能再读了。"
      - text: {en: "`watch cfg --rev=2`", zh: "`watch cfg --rev=2`"}
        why:
          en: "The events that it needs are gone, so the watch is canceled."
          zh: "它需要的事件已被丢弃，watch 会被取消。"
      - text: {en: "`get owner`, last written at revision 3", zh: "`get owner`（最后写于 revision 3）"}
        isRight: true
        why:
          en: "Compaction keeps the current value of every key, however old."
          zh: "压缩会保留每个 key 的当前值，不论它是多久以前写的。"
  - do: [n1$ compaction 5, wait 50ms]
  - expect: compacted(n1) == 5 && rev(n1) == 6
  - say:
      en: "The revisions before 5, hatched, are compacted. The versions that `cfg` had there are gone."
      zh: "5 之前的 revision（斜线部分）已被压缩，`cfg` 在那里的旧版本没有了。"
    show: store
    button: "`get owner`"
  - do: [kept = n1$ get owner, wait 30ms]
  - expect: prints(kept) == 'owner alice'
  - reveal:
    show: store
    button: "`get cfg --rev=4`"
  - do: [at4 = n1$ get cfg --rev=4, wait 30ms]
  - expect: "error(at4) == 'etcdserver: mvcc: required revision has been compacted'"
  - say:
      en: "The get at revision 4 now fails. That revision is compacted, so retrying will never help."
      zh: "再读 revision 4 就报错了。它已被压缩，重试多少次都没用。"
    show: store
    button: "`get cfg --rev=5`"
  - do: [at5 = n1$ get cfg --rev=5, wait 30ms]
  - expect: prints(at5) == 'cfg safe'
  - say:
      en: "Revision 5 still returns `safe`: compaction keeps the revision that you name."
      zh: "revision 5 仍能读到 `safe`：压缩会保留你指定的那个 revision。"
    show: store
    button: "`watch cfg --rev=2`"
  - do: late = app@n1$ watch cfg --rev=2
  - until: failed(late)
  - do: wait 20ms
  - expect: prints(late) == ''
  - say:
      en: "A watch from revision 2 needs the discarded changes, so it ends without any event."
      zh: "从 revision 2 开始的 watch 需要已被丢弃的历史，所以一个事件也没收到就结束了。"
    show: {view: store, command: late}
    button: "`get cfg`"
  - do: [list = app@n1$ get cfg, wait 30ms]
  - expect: prints(list) == 'cfg auto' && rev(n1) == 6
  - say:
      en: "To recover, first read the current state: `auto`, at revision 6. Kubernetes calls this a *relist*."
      zh: "恢复的第一步是读取当前状态：值是 `auto`，revision 是 6。Kubernetes 把这叫作 *relist*。"
    show: store
    button: "`watch cfg --rev=7`"
  - do: [resumed = app@n1$ watch cfg --rev=7, wait 30ms]
  - expect: waits(resumed)
  - say:
      en: "Then watch from the next revision, 7, so that no later change is missed."
      zh: "第二步，从下一个 revision（7）开始 watch，之后的修改就不会漏掉。"
    show: {view: store, command: resumed}
    button: "`put cfg quiet`"
  - do: [n1$ put cfg quiet, wait 50ms]
  - expect: prints(resumed) == 'PUT cfg quiet'
  - say:
      en: "The new watch receives `quiet`. It never learns the values that were compacted."
      zh: "新的 watch 收到了 `quiet`。至于被压缩掉的那些值，它永远不会知道。"
    show: store
challenge:
  text:
    en: "A client read cfg=slow and went offline. Change cfg twice, and make sure that the client can never learn the value in between."
    zh: "某个客户端读到 cfg=slow 后离线了。把 cfg 修改两次，并让它永远无法得知中间的那个值。"
  why:
    en: "The client's relist returns the latest value, without any error. So write clients that act on the current state, not on having seen every event."
    zh: "客户端 relist 时只会读到最新值，而且没有任何报错。所以客户端应当依据当前状态行事，不能假定自己见过每个事件。"
  show: store
  steps:
    - until: leader() == n1 && applied(n1) >= 4
    - do: [n1$ put cfg slow, wait 20ms]
  goal: ver(n1, cfg) >= 3 && compacted(n1) >= mod(n1, cfg)
  allowed: [write, maintenance]
  limit: 10m
  hints:
    - en: "Overwriting is not enough: `get cfg --rev=3` can read an old value."
      zh: "光覆盖还不够：`get cfg --rev=3` 仍能读到旧值。"
    - en: "After two puts, the store is at revision 4. Run `compaction 4`."
      zh: "两次 put 之后存储处于 revision 4，执行 `compaction 4`。"
  solution:
    - do: [n1$ put cfg fast, wait 20ms, n1$ put cfg safe, wait 20ms, n1$ compaction 4, wait 50ms]
  temptation:
    - do: [n1$ put cfg fast, wait 20ms, n1$ put cfg safe, wait 20ms, n1$ compaction 9, wait 20ms, n1$ compaction 3, wait 50ms]
  missed:
    - when: ver(n1, cfg) >= 3 && compacted(n1) > 0
      text:
        en: "An earlier value can still be read: compaction keeps the revision that you name."
        zh: "之前的值仍然读得到：压缩会保留你指定的那个 revision。"
    - when: ver(n1, cfg) >= 3
      text:
        en: "The value in between is still in the history."
        zh: "中间的值还留在历史版本里。"
