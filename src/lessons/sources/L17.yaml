title: {en: "Revisions, versions and reading the past", zh: "revision、version 与历史读取"}
chapter: 5
minutes: 5
scenario: {members: 1, electionTimeouts: {1: [10]}}
steps:
  - until: leader() == n1 && commit(n1) >= 1
  - expect: rev(n1) == 1
  - say:
      en: "An empty store is at revision 1. Three writes follow: `put a 1`, `put b 1`, `put a 2`."
      zh: "空的存储处于 revision 1。接下来有三次写入：`put a 1`、`put b 1`、`put a 2`。"
    of: keys
    show: keys
  - do: [n1$ put a 1, wait 20ms, n1$ put b 1, wait 20ms, n1$ put a 2, wait 20ms]
  - expect:
      - rev(n1) == 4
      - ver(n1, a) == 2 && create(n1, a) == 2 && mod(n1, a) == 4
      - ver(n1, b) == 1 && mod(n1, b) == 3
  - say:
      en: "The revision counts changes to the whole store: now 4. Key a was created at revision 2 (create_revision), last written at 4 (mod_revision), and written twice (version 2)."
      zh: "revision 是整个存储的修改计数，现在是 4。key a 在 revision 2 创建（create_revision），在 4 最后一次修改（mod_revision），共写入 2 次（version）。"
    of: keys
    show: keys
  - ask:
      en: "Next come `del a` and `put a 3`. What does a have then?"
      zh: "接着执行 `del a` 和 `put a 3`。之后 a 的元数据是什么？"
    of: keys
    show: keys
    answers:
      - text: {en: "version 1, create_revision 6", zh: "version 为 1，create_revision 为 6"}
        isRight: true
        why: {en: "The delete is revision 5, and the put creates the key again at 6.", zh: "删除占用 revision 5，put 在 revision 6 重新创建了这个 key。"}
      - text: {en: "version 1, create_revision 5", zh: "version 为 1，create_revision 为 5"}
        why: {en: "A delete changes the store too, so it takes revision 5.", zh: "删除也是一次修改，revision 5 被它占用了。"}
      - text: {en: "version 3, create_revision 2", zh: "version 为 3，create_revision 为 2"}
        why: {en: "After a delete, the key is created anew, at version 1.", zh: "删除后再写入，key 是重新创建的，version 从 1 开始。"}
  - do: [n1$ del a, wait 20ms, n1$ put a 3, wait 20ms]
  - expect: rev(n1) == 6 && ver(n1, a) == 1 && create(n1, a) == 6 && mod(n1, a) == 6
  - ask:
      en: "a was deleted at revision 5, and is now 3. What does `get a --rev=4` return?"
      zh: "a 在 revision 5 被删除过，现在的值是 3。`get a --rev=4` 会返回什么？"
    of: keys
    show: keys
    answers:
      - text: {en: "2", zh: "2"}
        isRight: true
        why: {en: "It reads the store as it was at revision 4.", zh: "它读到的是存储在 revision 4 时的状态。"}
      - text: {en: "An error: a never had version 4", zh: "报错：a 没有 version 4"}
        why: {en: "`--rev` is a revision of the store, not a version of the key.", zh: "`--rev` 指的是整个存储的 revision，不是 key 的 version。"}
      - text: {en: "Nothing: the delete erased it", zh: "没有结果：旧值已被删除"}
        why: {en: "A delete only adds a tombstone. Earlier versions stay.", zh: "删除只是追加一个墓碑标记（tombstone），旧版本仍然保留。"}
  - do:
      - g3 = n1$ get a --rev=3
      - g4 = n1$ get a --rev=4
      - g5 = n1$ get a --rev=5
      - wait 20ms
  - expect:
      - prints(g3) == 'a 1' && prints(g4) == 'a 2'
      - ok(g5) && prints(g5) == ''
  - say:
      en: "a was 1 at revision 3, 2 at revision 4, and absent at 5. This is MVCC: old versions can be read until they are compacted."
      zh: "a 在 revision 3 是 1，在 4 是 2，在 5 不存在。这就是 MVCC：旧版本在被压缩（compaction）之前一直可读。"
    of: keys
    show: {view: keys, command: g4}
challenge:
  text:
    en: "The store is at revision 4. Give the key k version 3 (three writes) and create_revision 10 (created at revision 10)."
    zh: "存储当前处于 revision 4。请让 key k 的 version 为 3（写入 3 次），create_revision 为 10（在 revision 10 创建）。"
  why:
    en: "Every change to any key advances the revision. Only puts of k advance its version."
    zh: "任何 key 的修改都会推进 revision；只有对 k 的 put 才会增加它的 version。"
  show: keys
  steps:
    - until: leader() == n1 && commit(n1) >= 1
    - do: [n1$ put a 1, wait 20ms, n1$ put b 1, wait 20ms, n1$ put a 2, wait 20ms]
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
    - do: ["n1$ for i in 1 2 3 4 5; do etcdctl put a $i; done", wait 300ms]
    - do: [n1$ put k 1, wait 20ms, n1$ put k 2, wait 20ms, n1$ put k 3, wait 20ms]
  temptation:
    - do: [n1$ put k 1, wait 20ms, n1$ put k 2, wait 20ms, n1$ put k 3, wait 20ms]
  missed:
    - when: rev(n1) >= 10 && create(n1, k) != 10 || rev(n1) == 9 && ver(n1, k) > 0
      text:
        en: "k can no longer be created at revision 10, because revisions never go back. Try again."
        zh: "revision 不会回退，k 已经无法在 revision 10 创建了。再试一次。"
    - when: ver(n1, k) > 0 && create(n1, k) < 10
      text:
        en: "k was created too early, and a put does not change its create_revision. What does?"
        zh: "k 创建得太早了，而 put 不会改变它的 create_revision。怎样才能改变？"
