title: {en: "/cron/jobs: prefixes, and resuming a watch", zh: "/cron/jobs：前缀查询与 watch 断线续传"}
chapter: 5
minutes: 7
clients: {app: {en: "App", zh: "应用"}}
summary:
  en: "A prefix selects a range of sorted keys. A watch delivers changes in order and resumes after a crash, so etcd suits distributing configuration."
  zh: "key 是按序排列的字节串，前缀选中其中连续的一段。watch 按顺序推送变化，节点宕机后还能续传，所以 etcd 适合做配置分发。"
# With etcd's start-up entries in the log, no index equals its revision.
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => applied(n) >= 8)
  - say:
      en: "This empty store will hold jobs that run at set times (*cron* jobs), one key for each."
      zh: "存储现在是空的。我们用它保存定时任务（*cron* job），每个 job 一个 key。"
    show: store
    draw: [links, roles, terms, storeDetails]
    button: {en: "Put two jobs", zh: "写入两个 job"}
  - do: [n1$ put /cron/jobs/job1 backup, wait 50ms, n1$ put /cron/jobs/job2 report, wait 100ms]
  - expect: all(n => keys(n, '/cron/jobs/') == 2)
  - ask:
      en: "Both keys look like file paths. What does `get /cron/jobs` print?"
      zh: "这两个 key 看起来像文件路径。`get /cron/jobs` 会输出什么？"
    show: store
    id: getWithoutPrefix
    answers:
      - text: {en: "Nothing", zh: "没有输出"}
        isRight: true
        why:
          en: "No key is exactly `/cron/jobs`. A slash is an ordinary character."
          zh: "没有哪个 key 恰好是 `/cron/jobs`。斜杠只是普通字符。"
      - text: {en: "Both jobs", zh: "两个 job"}
        why:
          en: "That needs `--prefix`."
          zh: "那需要加 `--prefix`。"
      - text: {en: "An error: it is a directory", zh: "报错：这是目录"}
        why:
          en: "etcd v3 has no directories."
          zh: "etcd v3 没有目录。"
  - do: [exact = n1$ get /cron/jobs, wait 60ms]
  - expect: ok(exact) && prints(exact) == ''
  - reveal:
    show: store
    button: {en: "Get with `--prefix`", zh: "加上 `--prefix` 再查"}
  - do: [both = n1$ get /cron/jobs/ --prefix, wait 60ms]
  - expect: prints(both) == '/cron/jobs/job1 backup /cron/jobs/job2 report'
  - say:
      en: "`--prefix` returns every key that begins with `/cron/jobs/`. Keys are sorted, so these form one range."
      zh: "`--prefix` 返回以 `/cron/jobs/` 开头的所有 key。key 是有序的，所以它们连成一段范围。"
    show: store
    button: {en: "Watch this prefix", zh: "watch 这个前缀"}
  - do: ["w = app@n2$ watch --prefix /cron/jobs/ --endpoints=n2:2379,n3:2379", wait 60ms]
  - expect: waits(w) && prints(w) == '' && rev(n2) == 3
  - say:
      en: "An app opens a *watch* on n2. It waits for changes in that range, from revision 4."
      zh: "应用在 n2 上创建了一个 *watch*，从 revision 4 起等待这个范围内的变化。"
    show: {view: store, command: w}
    button: {en: "Change job2", zh: "修改 job2"}
  - do: [n1$ put /cron/jobs/job2 email, wait 100ms]
  - expect: prints(w) == 'PUT /cron/jobs/job2 email'
  - say:
      en: "job2 changes, and the watch receives a PUT *event*, the filled dot, without asking again."
      zh: "job2 一变，watch 就收到一个 PUT *事件*（实心点），不用轮询。"
    show: store
    button: {en: "Delete job2", zh: "删除 job2"}
  - do: [n1$ del /cron/jobs/job2, wait 100ms]
  - expect: prints(w) == 'PUT /cron/jobs/job2 email DELETE /cron/jobs/job2' && rev(n2) == 5
  - say:
      en: "A delete is an event too. Events arrive in revision order: 4, then 5."
      zh: "删除也是事件。事件按 revision 顺序到达：先 4，后 5。"
    show: store
  - ask:
      en: "This watch uses n2; the app also knows n3. If n2 crashes, what happens to a later event, for job3?"
      zh: "watch 连着 n2，应用也配置了 n3 的地址。如果 n2 宕机，随后写入 job3，这个事件会怎样？"
    show: {view: store, command: w}
    answers:
      - text: {en: "Delivered once, a little later", zh: "只收到一次，但稍有延迟"}
        isRight: true
        why:
          en: "The app’s etcd library resumed the watch on n3 from the next revision, 6, and received job3."
          zh: "应用里的 etcd 客户端库在 n3 上从下一个 revision（6）续传，收到了 job3。"
      - text: {en: "Delivered twice", zh: "收到两次"}
        why:
          en: "The app resumes from exactly the next revision."
          zh: "应用正好从下一个 revision 续传，不会重复。"
      - text: {en: "Lost", zh: "会丢"}
        why:
          en: "The app remembers the last revision it received."
          zh: "应用记着自己收到的最后一个 revision。"
  - say:
      en: "So far, the last event that the watch has received is the DELETE, at revision 5."
      zh: "目前，watch 最后收到的事件是 revision 5 的 DELETE。"
    show: {view: store, command: w}
    button: {en: "Crash n2, put job3", zh: "让 n2 宕机，写入 job3"}
  - do: [stop n2, third = n1$ put /cron/jobs/job3 clean]
  - until: ok(third)
  - expect: rev(n1) == 6 && prints(w) == 'PUT /cron/jobs/job2 email DELETE /cron/jobs/job2'
  - say:
      en: "With n2 down, the app reconnects to n3. The event for job3, the hollow dot, is still to come."
      zh: "n2 宕机后，应用改连 n3。job3 的事件（空心点）还没有送到。"
    show: store
  - until: prints(w) == 'PUT /cron/jobs/job2 email DELETE /cron/jobs/job2 PUT /cron/jobs/job3 clean'
  - do: wait 20ms
  - reveal:
    show: {view: store, command: w}
  - say:
      en: "Three changes, three events: in order, with no gap and no duplicate, despite the crash."
      zh: "3 次修改，3 个事件：即使有节点宕机，也有序、不丢、不重。"
    show: {view: store, command: w}
challenge:
  text:
    en: "Write a key outside the “directory” /cron/jobs/ that `get /cron/jobs --prefix` still returns."
    zh: "写入一个不在 /cron/jobs/ “目录”下，却能被 `get /cron/jobs --prefix` 查到的 key。"
  why:
    en: "A prefix is just the first bytes of a key. End it with a slash to match only keys “in the directory”."
    zh: "前缀只是 key 开头的若干字节。要只匹配“目录下”的 key，前缀必须以斜杠结尾。"
  show: store
  draw: [links, roles, terms, log, commit, storeDetails]
  steps:
    - until: leader() == n1 && all(n => applied(n) >= 8)
    - do:
        - n1$ put /cron/jobs/job1 backup
        - wait 300ms
  goal: keys(n1, '/cron/jobs') > keys(n1, '/cron/jobs/')
  allowed: [write]
  # It would overwrite job1.
  hiddenActions: [put]
  limit: 2m
  hints:
    - en: "etcd has no directories: `--prefix` compares the first bytes of each key."
      zh: "etcd 没有目录，`--prefix` 只比较 key 开头的字节。"
    - en: "Continue `/cron/jobs` with something other than a slash."
      zh: "在 `/cron/jobs` 后面接一个不是斜杠的字符。"
  solution:
    - do:
        - n1$ put /cron/jobs2 report
        - wait 300ms
  temptation:
    - do:
        - n1$ put /cron/jobs/job2 report
        - wait 300ms
  missed:
    - when: keys(n1, '/cron/jobs/') > 1
      text:
        en: "A key under /cron/jobs/ is “in the directory” too. Which key starts with /cron/jobs but has no slash right after it?"
        zh: "以 /cron/jobs/ 开头的 key 都在“目录下”。什么样的 key 以 /cron/jobs 开头，后面紧跟的却不是斜杠？"
