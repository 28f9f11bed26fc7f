title: {en: "Revisions, versions and reading the past", zh: "revision、version 与历史读取"}
chapter: 5
minutes: 5
clients: {alice: Alice}
summary:
  en: "The revision counts changes to the whole store, a version counts one key’s writes, and the Raft index counts log entries."
  zh: "revision 是整个存储的修改计数，version 是单个 key 的写入次数，Raft index 是日志条目的序号。"
# With etcd's start-up entries in the log, no index equals its revision.
scenario: {members: 1, boot: etcd, electionTimeouts: {1: [10]}}
steps:
  - until: leader() == n1 && applied(n1) >= 4
  - expect: rev(n1) == 1
  - do: [alice@n1$ put pet cat, wait 30ms]
  - expect: rev(n1) == 2
  - say:
      en: "One counter, the *revision*, numbers the store’s changes. It starts at 1, so Alice’s first put makes revision 2."
      zh: "整个存储共用一个修改计数，叫 *revision*。它从 1 开始，所以 Alice 的第一次 put 产生了 revision 2。"
    show: store
    draw: [clients]
    button: "`put toy ball`"
  - do: [alice@n1$ put toy ball, wait 30ms]
  - expect: rev(n1) == 3 && mod(n1, pet) == 2
  - say:
      en: "Another key, `toy`, advances the same counter to revision 3. Each bar grows while its value is current."
      zh: "再写入另一个 key `toy`，计数照样加 1，到了 revision 3。只要值没变，色条就一直向右延长。"
    show: store
    button: "`put pet dog`"
  - do: [alice@n1$ put pet dog, wait 30ms]
  - expect: rev(n1) == 4 && ver(n1, pet) == 2 && ver(n1, toy) == 1
  - say:
      en: "A *version* counts one key’s writes: `pet` is at version 2. (We come to the Raft index later.)"
      zh: "*version* 是单个 key 的写入次数：`pet` 到了 version 2。（Raft index 稍后再讲。）"
    show: store
    draw: [+storeDetails]
  - expect: create(n1, pet) == 2 && mod(n1, pet) == 4
  - say:
      en: "`pet` was created at revision 2, its *create_revision*. Each bar shows its *mod_revision*: when it was written."
      zh: "`pet` 在 revision 2 创建，这是它的 *create_revision*。色条上的 *mod_revision* 是写入该值时的 revision。"
    show: store
    draw: [+modRevisions]
  - ask:
      en: "Next come a delete, `del pet`, and `put pet fish`. What are the version and create_revision of `pet` then?"
      zh: "接着执行 `del pet` 和 `put pet fish`。之后 `pet` 的 version 和 create_revision 各是多少？"
    id: recreatedKey
    show: store
    draw: [-modRevisions]
    answers:
      - text: {en: "version 1, create_revision 6", zh: "version 为 1，create_revision 为 6"}
        isRight: true
        why:
          en: "The put after the delete creates `pet` anew, at revision 6."
          zh: "删除之后，put 在 revision 6 重新创建了 `pet`。"
      - text: {en: "version 1, create_revision 5", zh: "version 为 1，create_revision 为 5"}
        why:
          en: "The delete took revision 5."
          zh: "revision 5 被删除操作占用了。"
      - text: {en: "version 3, create_revision 2", zh: "version 为 3，create_revision 为 2"}
        why:
          en: "A delete resets both."
          zh: "删除后，两者都重新计算。"
  - do: [alice@n1$ del pet, wait 30ms]
  - expect: rev(n1) == 5 && ver(n1, pet) == 0
  - say:
      en: "Deleting `pet` is a change too: it takes revision 5, where the bar of `dog` ends."
      zh: "删除 `pet` 也是一次修改，占用了 revision 5，`dog` 的色条到此结束。"
    show: store
    button: "`put pet fish`"
  - do: [alice@n1$ put pet fish, wait 30ms]
  - expect: rev(n1) == 6 && ver(n1, pet) == 1 && create(n1, pet) == 6
  - reveal:
    show: store
  - ask:
      en: "`pet` was deleted, and is now `fish`. What does `get pet --rev=4` return?"
      zh: "`pet` 被删除过，现在的值是 `fish`。`get pet --rev=4` 会返回什么？"
    id: pastRead
    show: store
    draw: [-storeDetails]
    answers:
      - text: {en: "`dog`: the delete left the old values intact", zh: "`dog`：删除之后旧值仍然保留"}
        isRight: true
        why:
          en: "The get reads `pet` as it was at revision 4, along the vertical line."
          zh: "读到的是 `pet` 在 revision 4 时的值，即竖线所在的那一列。"
      - text: {en: "An error: `pet` never had version 4", zh: "报错：`pet` 没有 version 4"}
        why:
          en: "`--rev` is a revision of the store, not a version of the key."
          zh: "`--rev` 指的是整个存储的 revision，不是 key 的 version。"
      - text: {en: "Nothing: the delete erased the old values", zh: "没有结果：旧值已被一并删除"}
        why:
          en: "A delete only adds a marker, a tombstone. Earlier versions stay until old history is discarded."
          zh: "删除只是追加一个墓碑标记（tombstone），旧版本在历史被清理之前一直保留。"
  - do: [at4 = alice@n1$ get pet --rev=4, wait 30ms]
  - expect: prints(at4) == 'pet dog'
  - reveal:
    show: store
    button: "`get pet --rev=5`"
  - do: [at5 = alice@n1$ get pet --rev=5, wait 30ms]
  - expect: ok(at5) && prints(at5) == ''
  - say:
      en: "At revision 5 the line meets no bar of `pet`, so the get finds nothing."
      zh: "在 revision 5，竖线没有穿过 `pet` 的任何色条，所以查不到。"
    show: store
    button: "`get pet --rev=3`"
  - do: [at3 = alice@n1$ get pet --rev=3, wait 30ms]
  - expect: prints(at3) == 'pet cat'
  - say:
      en: "At revision 3, `pet` was `cat`. Keeping old versions readable beside new ones is called *MVCC*."
      zh: "在 revision 3，`pet` 的值是 `cat`。保留旧版本供读取，这就是 *MVCC*（多版本并发控制）。"
    show: store

  - scene: {}
  - until: leader() == n1 && applied(n1) >= 4
  - do: [alice@n1$ put pet cat, wait 30ms]
  - expect: rev(n1) == 2 && last(n1) == 5
  - say:
      en: "The *Raft index* is a write’s place in the log. In this new cluster, revision 2 is entry 5, after etcd’s set-up."
      zh: "*Raft index* 是写入在日志里的位置。这个新集群的前几个条目用于初始化，所以 revision 2 对应条目 5。"
    show: store
    of: log
    draw: [+log, +commit, +storeDetails]
  - ask:
      en: "Alice will send `del hobby`, but there is no such key. What does her request add?"
      zh: "Alice 要执行 `del hobby`，但这个 key 并不存在。日志和 revision 会怎样变化？"
    id: deleteOfMissingKey
    show: store
    of: log
    answers:
      - text: {en: "A log entry and a new revision", zh: "新增日志条目，也新增 revision"}
        why:
          en: "The revision counts changes to the store, and this delete changes nothing."
          zh: "revision 是存储的修改计数，而这次删除什么也没改。"
      - text: {en: "A log entry, but no new revision", zh: "新增日志条目，revision 不变"}
        isRight: true
        why:
          en: "The delete is logged first, as entry 6. It then finds nothing to change, so the store stays at revision 2."
          zh: "删除请求先写入日志，成为条目 6；执行时没有 key 可删，所以存储还停在 revision 2。"
      - text: {en: "No log entry and no new revision", zh: "日志和 revision 都不变"}
        why:
          en: "Every write goes through the log. Only afterwards does etcd look for the key."
          zh: "写请求都要先进日志，之后 etcd 才去查 key 是否存在。"
  - do: [none = alice@n1$ del hobby, wait 30ms]
  - expect: prints(none) == '0' && rev(n1) == 2 && last(n1) == 6
  - reveal:
    show: store
    of: log
    button: "`put pet dog`"
  - do: [alice@n1$ put pet dog, wait 30ms]
  - expect: rev(n1) == 3 && last(n1) == 7
  - say:
      en: "The next put is entry 7, but revision 3: the Raft index counts entries, and the revision counts changes."
      zh: "下一次 put 是条目 7，却只到 revision 3：每个条目都占用 Raft index，只有修改了 key 才增加 revision。"
    show: store
    of: log
challenge:
  text:
    en: "Give the key `k` version 3 and create_revision 10. The store starts at revision 4."
    zh: "从 revision 4 开始，让 key `k` 的 version 为 3，create_revision 为 10。"
  why:
    en: "Every change to any key advances the revision. Only puts of k advance its version."
    zh: "任何 key 的修改都会推进 revision；只有对 k 的 put 才会增加它的 version。"
  show: store
  draw: [storeDetails]
  steps:
    - until: leader() == n1 && applied(n1) >= 4
    - do: [n1$ put pet cat, wait 20ms, n1$ put toy ball, wait 20ms, n1$ put pet dog, wait 20ms]
    - expect: rev(n1) == 4
  goal: ver(n1, k) == 3 && create(n1, k) == 10
  allowed: [write]
  limit: 10m
  hints:
    - en: "k must not exist at revision 9. Every put, of any key, adds 1 to the revision."
      zh: "在 revision 9 时 k 必须还不存在。对任何 key 执行一次 put，revision 都会加 1。"
    - en: "Put another key five times, then put k three times."
      zh: "先对别的 key 执行 5 次 put，再对 k 执行 3 次。"
  solution:
    - do: ["n1$ for pet in fish bird frog duck pony; do etcdctl put pet $pet; done", wait 300ms]
    - do: [n1$ put k tea, wait 20ms, n1$ put k milk, wait 20ms, n1$ put k juice, wait 20ms]
  temptation:
    - do: [n1$ put k tea, wait 20ms, n1$ put k milk, wait 20ms, n1$ put k juice, wait 20ms]
  missed:
    - when: rev(n1) >= 10 && create(n1, k) != 10 || rev(n1) == 9 && ver(n1, k) > 0
      text:
        en: "k can no longer be created at revision 10, because revisions never go back. Start over."
        zh: "revision 不会回退，k 已经无法在 revision 10 创建了。请重新开始。"
    - when: ver(n1, k) > 0 && create(n1, k) < 10
      text:
        en: "k was created too early, and a put does not change its create_revision. What does?"
        zh: "k 创建得太早了，而 put 不会改变它的 create_revision。怎样才能改变？"
