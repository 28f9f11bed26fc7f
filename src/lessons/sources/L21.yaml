title: {en: "Compaction: discarding history", zh: "压缩：丢弃历史版本"}
chapter: 5
minutes: 4
clients: {alice: Alice, app: {en: "App", zh: "应用"}}
summary:
  en: "Compaction discards old versions, never current values. A client that needs a discarded one gets the error “required revision has been compacted”. It must read again and watch from there."
  zh: "压缩丢弃旧版本，但保留当前值。请求已丢弃的历史会报错 required revision has been compacted，这时应重新读取，再接着 watch。"
scenario: {members: 1, boot: etcd, electionTimeouts: {1: [10]}}
steps:
  - until: leader() == n1 && applied(n1) >= 4
  - do: [alice@n1$ put size tiny, wait 30ms, alice@n1$ put color red, wait 30ms]
  - expect: rev(n1) == 3
  - say:
      en: "Alice keeps an app’s settings in etcd. So far, each of the two keys has one version."
      zh: "Alice 把应用的配置存在 etcd 里。目前，两个 key 各只有一个版本。"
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
      en: "*Compaction* at revision 5 discards the history of revisions 2 to 4. Which command will still work?"
      zh: "在 revision 5 *压缩*，会丢弃 revision 2 到 4 的历史。之后哪条命令还能成功？"
    id: afterCompaction
    show: store
    answers:
      - text: {en: "`get size --rev=4`", zh: "`get size --rev=4`"}
        why:
          en: "Revisions below 5 can no longer be read."
          zh: "小于 5 的 revision 都不能再读了。"
      - text: {en: "`watch size --rev=2`", zh: "`watch size --rev=2`"}
        why:
          en: "The events that it needs are gone, so the watch is canceled."
          zh: "它需要的事件已被丢弃，watch 会被取消。"
      - text: {en: "`get color`", zh: "`get color`"}
        isRight: true
        why:
          en: "The app still reads `color`. It dates from revision 3, but compaction keeps every key’s current value."
          zh: "应用仍能读到 `color`。它虽然写于 revision 3，但压缩会保留每个 key 的当前值。"
  - do: [alice@n1$ compaction 5, wait 50ms]
  - expect: compacted(n1) == 5 && rev(n1) == 6
  - say:
      en: "Alice compacts. The hatched revisions 2 to 4 can no longer be read, and two old versions of `size` are gone."
      zh: "Alice 执行了压缩。画斜线的 revision 2 到 4 都不能再读，`size` 的两个旧版本没有了。"
    show: store
    button: "`get color`"
  - do: [kept = app@n1$ get color, wait 30ms]
  - expect: prints(kept) == 'color red'
  - reveal:
    show: store
    button: "`get size --rev=4`"
  - do: [at4 = app@n1$ get size --rev=4, wait 30ms]
  - expect: "error(at4) == 'etcdserver: mvcc: required revision has been compacted'"
  - say:
      en: "The app’s get at revision 4 now fails. That revision is compacted, so retrying will never help."
      zh: "应用再读 revision 4 就报错了。这个 revision 已被压缩，重试多少次都没用。"
    show: store
    button: "`get size --rev=5`"
  - do: [at5 = app@n1$ get size --rev=5, wait 30ms]
  - expect: prints(at5) == 'size big'
  - say:
      en: "At revision 5 the app still reads `big`: compaction keeps the revision that you name."
      zh: "应用在 revision 5 仍能读到 `big`：压缩会保留你指定的那个 revision。"
    show: store
    button: "`watch size --rev=2`"
  - do: late = app@n1$ watch size --rev=2
  - until: failed(late)
  - do: wait 20ms
  - expect: prints(late) == ''
  - say:
      en: "The app tries to watch from revision 2. That revision is compacted, so the watch ends with an error."
      zh: "应用想从 revision 2 开始 watch。这个 revision 已被压缩，所以 watch 报错结束。"
    show: {view: store, command: late}
    button: "`get size`"
  - do: [list = app@n1$ get size, wait 30ms]
  - expect: prints(list) == 'size huge' && rev(n1) == 6
  - say:
      en: "To recover, the app reads the current value, at revision 6. Kubernetes calls this a *relist*."
      zh: "为了恢复，应用先读取当前值，此时是 revision 6。Kubernetes 把这叫作 *relist*。"
    show: store
    button: "`watch size --rev=7`"
  - do: [resumed = app@n1$ watch size --rev=7, wait 30ms]
  - expect: waits(resumed)
  - say:
      en: "Then the app watches from just after revision 6, with `--rev=7`, so that it misses no later change."
      zh: "应用再用 `--rev=7` 紧接着 revision 6 开始 watch，之后的修改就不会漏掉。"
    show: {view: store, command: resumed}
    button: "`put size giant`"
  - do: [alice@n1$ put size giant, wait 50ms]
  - expect: prints(resumed) == 'PUT size giant'
  - say:
      en: "The app receives `size=giant` and is up to date. But it will never get the events that were compacted."
      zh: "应用收到了 `size=giant`，已同步到最新。但被压缩掉的那些事件，它再也收不到了。"
    show: {view: store, command: resumed}
challenge:
  text:
    en: "A client read size=tiny and went offline. Change `size` twice, and make sure it can never learn the value in between."
    zh: "客户端读到 size=tiny 后离线了。把 `size` 修改两次，并让它永远无法得知中间的值。"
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
