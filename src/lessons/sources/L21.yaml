title: {en: "Compaction: discarding history", zh: "压缩：丢弃历史版本"}
chapter: 5
minutes: 5
clients: {alice: Alice, app: {en: "App", zh: "应用程序"}}
summary:
  en: "Compaction discards old versions, never current values. A client that needs a discarded one gets the error “required revision has been compacted”. It must read again and watch from the next revision."
  zh: "压缩丢弃旧版本，但保留当前值。请求已丢弃的历史会报错 required revision has been compacted，这时应重新读取，再从下一个 revision 开始 watch。"
scenario: {members: 1, boot: etcd, electionTimeouts: {1: [10]}}
steps:
  - until: leader() == n1 && applied(n1) >= 4
  - do: [alice@n1$ put size tiny, wait 30ms, alice@n1$ put color red, wait 30ms]
  - expect: rev(n1) == 3
  - say:
      en: "etcd holds two settings, `color` and `size`. So far, each has one version."
      zh: "etcd 里存着两项配置：`color` 和 `size`，目前各只有一个版本。"
    show: store
    draw: [clients]
    button: {en: "Change `size` three times", zh: "把 `size` 修改 3 次"}
  - do: [alice@n1$ put size small, wait 30ms, alice@n1$ put size big, wait 30ms, alice@n1$ put size huge, wait 30ms]
  - expect: rev(n1) == 6 && ver(n1, size) == 4 && mod(n1, color) == 3
  - say:
      en: "The key `size` now holds `huge`, but its old versions remain: the history grows with every write."
      zh: "`size` 这个 key 现在的值是 `huge`，但旧版本都还在：每写一次，历史就变长一点。"
    show: store
    button: "`get size --rev=4`"
  - do: [before = alice@n1$ get size --rev=4, wait 30ms]
  - expect: prints(before) == 'size small'
  - say:
      en: "So Alice can still read `small`, the value at revision 4. But every old version takes up space."
      zh: "所以 Alice 仍能读到 revision 4 时的值 `small`。不过，每个旧版本都要占用空间。"
    show: store
  - ask:
      en: "*Compaction* discards history (only `defrag` shrinks the data file). We will compact at revision 5. What can a client still do?"
      zh: "*压缩*会丢弃历史，但数据文件要等 `defrag` 后才变小。我们要在 revision 5 压缩，之后客户端还能做什么？"
    id: afterCompaction
    show: store
    answers:
      - text: {en: "Read `small`, written at revision 4", zh: "读取 revision 4 写入的 `small`"}
        why:
          en: "At revision 5, `small` was replaced by `big`, so that version is discarded."
          zh: "到 revision 5 时，`small` 已被 `big` 覆盖，这个旧版本会被丢弃。"
      - text: {en: "Watch `size` from revision 2", zh: "从 revision 2 开始 watch `size`"}
        why:
          en: "The events that it needs are gone, so the watch is canceled."
          zh: "所需的事件已被丢弃，watch 会被取消。"
      - text: {en: "Read `red`, written at revision 3", zh: "读取 revision 3 写入的 `red`"}
        isRight: true
        why:
          en: "The app still reads `color`. It dates from revision 3, but compaction keeps every key’s current value."
          zh: "应用程序仍能读到 `color`。这个值虽然写于 revision 3，但压缩会保留每个 key 的当前值。"
  - do: [alice@n1$ compaction 5, wait 50ms]
  - expect: compacted(n1) == 5 && rev(n1) == 6
  - say:
      en: "The hatched revisions 2 to 4 are now compacted, and two old versions of `size` are gone."
      zh: "画斜线的 revision 2 到 4 已被压缩，`size` 的两个旧版本没有了。"
    show: store
    button: "`get color`"
  - do: [kept = app@n1$ get color, wait 30ms]
  - expect: prints(kept) == 'color red'
  - reveal:
    show: store
    button: "`get size --rev=4`"
  - do: [gone = app@n1$ get size --rev=4, wait 30ms]
  - expect: "error(gone) == 'etcdserver: mvcc: required revision has been compacted'"
  - say:
      en: "Reading `size` at revision 4 now fails. etcd checks the requested revision before it looks for the key."
      zh: "现在读取 revision 4 时的 `size` 会报错。etcd 先检查请求的 revision，再查找 key。"
    show: store
  - ask:
      en: "Compaction has kept `red`, which was written at revision 3. What will `get color --rev=3` return?"
      zh: "压缩保留了 revision 3 写入的 `red`。`get color --rev=3` 会返回什么？"
    id: keptValueAtCompactedRevision
    show: store
    answers:
      - text: {en: "An error message", zh: "一条报错信息"}
        isRight: true
        why:
          en: "etcd refuses revision 3 for every key, even for `color`, whose value it has kept."
          zh: "revision 3 已被压缩，读哪个 key 都会报错，即使 `color` 的值还在。"
      - text: {en: "The value `red`", zh: "值 `red`"}
        why:
          en: "`red` is kept, but only for reads at a revision that is not compacted."
          zh: "`red` 确实还在，但只能在未被压缩的 revision 上读到。"
      - text: {en: "An empty result", zh: "空的结果"}
        why:
          en: "That would wrongly say that the key did not exist then."
          zh: "空结果表示这个 key 当时不存在，这与事实不符。"
  - do: [at3 = app@n1$ get color --rev=3, wait 30ms]
  - expect: error(at3) == error(gone)
  - reveal:
    show: {view: store, command: at3}
    button: "`get color --rev=5`"
  - do: [at5 = app@n1$ get color --rev=5, wait 30ms]
  - expect: prints(at5) == 'color red'
  - say:
      en: "At revision 5 the app reads `red`: compaction keeps the revision that you name."
      zh: "应用程序在 revision 5 就能读到 `red`：压缩会保留你指定的那个 revision。"
    show: {view: store, command: at5}
    button: "`watch size --rev=2`"
  - do: late = app@n1$ watch size --rev=2
  - until: failed(late)
  - do: wait 20ms
  - expect: prints(late) == ''
  - say:
      en: "The app watches for the changes from revision 2 on (`--rev=2`). That revision is compacted, so the watch ends with an error."
      zh: "应用程序想 watch 从 revision 2 起的所有修改（`--rev=2`）。这个 revision 已被压缩，所以 watch 报错结束。"
    show: {view: store, command: late}
    button: "`get size`"
  - do: [list = app@n1$ get size, wait 30ms]
  - expect: prints(list) == 'size huge' && rev(n1) == 6
  - say:
      en: "To recover, the app reads the current value, at revision 6. Kubernetes calls this a *relist*."
      zh: "为了恢复，应用程序先读取当前值，此时是 revision 6。Kubernetes 把这叫作 *relist*。"
    show: store
    button: {en: "Alice: `put size giant`", zh: "Alice：`put size giant`"}
  - do: [alice@n1$ put size giant, wait 30ms]
  - expect: mod(n1, size) == 7
  - ask:
      en: "`size` changed again before the app could watch. Which watch will bring it just the changes since its get?"
      zh: "应用程序还没来得及 watch，`size` 又变了。要不重不漏地收到 get 之后的修改，该用哪条命令？"
    id: watchAfterRelist
    show: store
    answers:
      - text: {en: "`watch size`", zh: "`watch size`"}
        why:
          en: "It reports only future changes, so it would miss `giant`."
          zh: "这样只能收到今后的修改，会漏掉 `giant`。"
      - text: {en: "`watch size --rev=6`", zh: "`watch size --rev=6`"}
        why:
          en: "A watch includes the revision that it names, so `huge` would come again."
          zh: "watch 包含指定的那个 revision，会重复收到 `huge`。"
      - text: {en: "`watch size --rev=7`", zh: "`watch size --rev=7`"}
        isRight: true
        why:
          en: "The app starts at revision 7, one after that of its get, and receives only `giant`."
          zh: "应用程序从 get 的下一个 revision，即 revision 7 开始 watch，恰好只收到 `giant`。"
  - do: [resumed = app@n1$ watch size --rev=7, wait 300ms]
  - expect: waits(resumed) && prints(resumed) == 'PUT size giant'
  - reveal:
    show: {view: store, command: resumed}
  - say:
      en: "The app is up to date again. But it will never get the events that were compacted."
      zh: "应用程序的数据已是最新，但被压缩掉的那些事件再也收不到了。"
    show: {view: store, command: resumed}
challenge:
  text:
    en: "A client read size=tiny and went offline. Change `size` twice, and make sure it can never learn the value in between."
    zh: "客户端读到 size=tiny 后离线了。把 `size` 修改两次，并让客户端永远无法得知中间的值。"
  why:
    en: "The client's relist returns the latest value, without any error. So write clients that act on the current state, not on having seen every event."
    zh: "客户端 relist 时只会读到最新值，而且没有任何报错。所以客户端应当依据当前状态行事，不能假定自己见过每个事件。"
  show: store
  draw: [roles]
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
