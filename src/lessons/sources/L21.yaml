title: {en: "Compaction: discarding history", zh: "压缩：丢弃历史版本"}
chapter: 5
minutes: 4
clients: {app: {en: "App", zh: "应用"}}
summary:
  en: "Compaction discards old versions, never current values. A client that needs a discarded one gets the error “required revision has been compacted”. It must read again and watch from there."
  zh: "压缩丢弃旧版本，但保留当前值。请求已丢弃的历史会报错 required revision has been compacted，这时应重新读取，再接着 watch。"
# With etcd's start-up entries in the log, no index equals its revision.
scenario: {members: 1, boot: etcd, electionTimeouts: {1: [10]}}
steps:
  - until: leader() == n1 && applied(n1) >= 4
  - say:
      en: "This store is empty. We will write `owner` once, and a setting, `size`, four times."
      zh: "存储现在是空的。我们把 `owner` 写 1 次，把配置项 `size` 写 4 次。"
    show: store
    draw: [terms, storeDetails]
    button: {en: "Send five puts", zh: "执行 5 次 put"}
  - do: [n1$ put size tiny, wait 30ms, n1$ put owner alice, wait 30ms]
  - do: [n1$ put size small, wait 30ms, n1$ put size big, wait 30ms, newest = n1$ put size huge, wait 30ms]
  - expect: rev(n1) == 6 && ver(n1, size) == 4 && mod(n1, owner) == 3
  - say:
      en: "The key `size` now holds `huge`, but its old versions remain: the history grows with every write."
      zh: "`size` 这个 key 现在的值是 `huge`，但旧版本都还在：每写一次，历史就变长一点。"
    show: store
    button: "`get size --rev=4`"
  - do: [before = n1$ get size --rev=4, wait 30ms]
  - expect: prints(before) == 'size small'
  - say:
      en: "So a get at revision 4 still returns the value `small`. But every old version takes up space."
      zh: "所以在 revision 4 仍能读到 `small`。不过，每个旧版本都要占用空间。"
    show: store
  - ask:
      en: "*Compaction* at revision 5 discards the history before it. Which command will still work?"
      zh: "在 revision 5 *压缩*，会丢弃它之前的历史。之后哪条命令还能成功？"
    show: {view: store, command: newest}
    answers:
      - text: {en: "`get size --rev=4`", zh: "`get size --rev=4`"}
        why:
          en: "Revisions below 5 can no longer be read."
          zh: "小于 5 的 revision 都不能再读了。"
      - text: {en: "`watch size --rev=2`", zh: "`watch size --rev=2`"}
        why:
          en: "The events that it needs are gone, so the watch is canceled."
          zh: "它需要的事件已被丢弃，watch 会被取消。"
      - text: {en: "`get owner`", zh: "`get owner`"}
        isRight: true
        why:
          en: "`owner` dates from revision 3, but compaction keeps every key’s current value."
          zh: "`owner` 虽然写于 revision 3，但压缩会保留每个 key 的当前值。"
  - do: [n1$ compaction 5, wait 50ms]
  - expect: compacted(n1) == 5 && rev(n1) == 6
  - say:
      en: "After `compaction 5`, the hatched revisions cannot be read, for any key. Two old versions of `size` are gone."
      zh: "执行 `compaction 5` 后，斜线部分的 revision 对任何 key 都不能再读。`size` 的两个旧版本没有了。"
    show: store
    button: "`get owner`"
  - do: [kept = n1$ get owner, wait 30ms]
  - expect: prints(kept) == 'owner alice'
  - reveal:
    show: store
    button: "`get size --rev=4`"
  - do: [at4 = n1$ get size --rev=4, wait 30ms]
  - expect: "error(at4) == 'etcdserver: mvcc: required revision has been compacted'"
  - say:
      en: "The get at revision 4 now fails. That revision is compacted, so retrying will never help."
      zh: "再读 revision 4 就报错了。它已被压缩，重试多少次都没用。"
    show: store
    button: "`get size --rev=5`"
  - do: [at5 = n1$ get size --rev=5, wait 30ms]
  - expect: prints(at5) == 'size big'
  - say:
      en: "Revision 5 still returns the value `big`: compaction keeps the revision that you name."
      zh: "revision 5 仍能读到 `big`：压缩会保留你指定的那个 revision。"
    show: store
    button: "`watch size --rev=2`"
  - do: late = app@n1$ watch size --rev=2
  - until: failed(late)
  - do: wait 20ms
  - expect: prints(late) == ''
  - say:
      en: "An app watches from revision 2. That revision is compacted, so the watch ends with an error."
      zh: "某个应用想从 revision 2 开始 watch。这个 revision 已被压缩，所以 watch 报错结束。"
    show: {view: store, command: late}
    button: "`get size`"
  - do: [list = app@n1$ get size, wait 30ms]
  - expect: prints(list) == 'size huge' && rev(n1) == 6
  - say:
      en: "To recover, the app reads the current value, at revision 6. Kubernetes calls this a *relist*."
      zh: "为了恢复，应用先读取当前值，此时 revision 是 6。Kubernetes 把这叫作 *relist*。"
    show: store
    button: "`watch size --rev=7`"
  - do: [resumed = app@n1$ watch size --rev=7, wait 30ms]
  - expect: waits(resumed)
  - say:
      en: "Then it watches from the next revision, 7, so that it misses no later change."
      zh: "再从下一个 revision（7）开始 watch，之后的修改就不会漏掉。"
    show: {view: store, command: resumed}
    button: "`put size giant`"
  - do: [n1$ put size giant, wait 50ms]
  - expect: prints(resumed) == 'PUT size giant'
  - say:
      en: "The new watch receives `giant`. The app is up to date, but has skipped the values before `huge`."
      zh: "新的 watch 收到了 `giant`。应用已同步到最新，但跳过了 `huge` 之前的那些值。"
    show: store
challenge:
  text:
    en: "A client read size=tiny and went offline. Change `size` twice, and make sure it can never learn the value in between."
    zh: "客户端读到 size=tiny 后离线了。把 `size` 修改两次，并让它永远无法得知中间的值。"
  why:
    en: "The client's relist returns the latest value, without any error. So write clients that act on the current state, not on having seen every event."
    zh: "客户端 relist 时只会读到最新值，而且没有任何报错。所以客户端应当依据当前状态行事，不能假定自己见过每个事件。"
  show: store
  draw: [terms, log, commit, storeDetails]
  steps:
    - until: leader() == n1 && applied(n1) >= 4
    - do: [n1$ put size tiny, wait 20ms]
  goal: ver(n1, size) >= 3 && compacted(n1) >= mod(n1, size)
  allowed: [write, maintenance]
  limit: 10m
  hints:
    - en: "Overwriting is not enough: `get size --rev=3` can read an old value."
      zh: "光覆盖还不够：`get size --rev=3` 仍能读到旧值。"
    - en: "After two puts, the store is at revision 4. Run `compaction 4`{prompt}."
      zh: "两次 put 之后存储处于 revision 4，执行 `compaction 4`{prompt}。"
  solution:
    - do: [n1$ put size small, wait 20ms, n1$ put size big, wait 20ms, n1$ compaction 4, wait 50ms]
  temptation:
    - do: [n1$ put size small, wait 20ms, n1$ put size big, wait 20ms, n1$ compaction 9, wait 20ms, n1$ compaction 3, wait 50ms]
  missed:
    - when: ver(n1, size) >= 3 && compacted(n1) > 0
      text:
        en: "An earlier value can still be read: compaction keeps the revision that you name."
        zh: "之前的值仍然读得到：压缩会保留你指定的那个 revision。"
    - when: ver(n1, size) >= 3
      text:
        en: "The value in between is still in the history."
        zh: "中间的值还留在历史版本里。"
