title: {en: "/cron/jobs: prefixes and watches", zh: "/cron/jobs：前缀查询与 watch"}
chapter: 5
minutes: 5
clients: {alice: Alice, app: {en: "App", zh: "应用程序"}}
summary:
  en: "A prefix selects a range of sorted keys. A watch delivers changes in order and resumes after a crash, so etcd suits distributing configuration."
  zh: "key 按序排列，前缀相同的 key 连成一段。watch 按顺序推送变化，节点宕机后还能续传，所以 etcd 适合做配置分发。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => applied(n) >= 8)
  - do: [alice@n1$ put /cron/jobs/job1 backup, wait 50ms, alice@n1$ put /cron/jobs/job2 report, wait 100ms]
  - expect: all(n => keys(n, '/cron/jobs/') == 2)
  - say:
      en: "Alice has stored two jobs, one key each. An app runs such *cron* jobs at set times."
      zh: "Alice 写入了两个 job，各占一个 key。应用程序负责按时执行这些定时任务（*cron* job）。"
    show: store
    draw: [links, roles, clients]
  - ask:
      en: "The keys of job1 and job2 look like file paths. What does `get /cron/jobs` print?"
      zh: "job1 和 job2 的 key 看起来像文件路径。`get /cron/jobs` 会输出什么？"
    show: store
    id: getWithoutPrefix
    answers:
      - text: {en: "An empty result, without an error", zh: "空结果，也不报错"}
        isRight: true
        why:
          en: "The app finds no key that is exactly `/cron/jobs`. A slash is an ordinary character."
          zh: "应用程序什么也没查到：没有哪个 key 恰好是 `/cron/jobs`，斜杠只是普通字符。"
      - text: {en: "Both jobs, with their values", zh: "两个 job 及其值"}
        why:
          en: "That needs `--prefix`."
          zh: "那需要加 `--prefix`。"
      - text: {en: "An error about a directory", zh: "“这是目录”的报错"}
        why:
          en: "etcd v3 has no directories."
          zh: "etcd v3 没有目录。"
  - do: [exact = app@n2$ get /cron/jobs, wait 100ms]
  - expect: ok(exact) && prints(exact) == ''
  - reveal:
    show: store
    button: {en: "Get with `--prefix`", zh: "加上 `--prefix` 再查"}
  - do: [both = app@n2$ get /cron/jobs/ --prefix, wait 100ms]
  - expect: prints(both) == '/cron/jobs/job1 backup /cron/jobs/job2 report'
  - say:
      en: "`--prefix` returns all keys that begin with `/cron/jobs/`: job1 and job2. Keys are sorted, so these form one range."
      zh: "`--prefix` 返回以 `/cron/jobs/` 开头的所有 key：job1 和 job2。key 是有序的，所以它们连成一段范围。"
    show: store
    button: {en: "Watch this prefix", zh: "watch 这个前缀"}
  - do: ["w = app@n2$ watch --prefix /cron/jobs/ --endpoints=n2:2379,n3:2379", wait 60ms]
  - expect: waits(w) && prints(w) == '' && rev(n2) == 3
  - say:
      en: "The app opens a *watch* on n2. It waits for changes to any key in that range, existing or new, from the next revision on."
      zh: "应用程序在 n2 上创建了一个 *watch*，从下一个 revision 起监听这个范围内的所有 key，包括以后新建的。"
    show: {view: store, command: w}
    button: {en: "Change job2", zh: "修改 job2"}
  - do: [alice@n1$ put /cron/jobs/job2 email, wait 100ms]
  - expect: prints(w) == 'PUT /cron/jobs/job2 email'
  - say:
      en: "job2 changes, and the app receives an *event*, the filled dot, without asking again. An event is a PUT or DELETE of one key."
      zh: "job2 一变，应用程序就收到一个*事件*（实心点），不用轮询。每个事件对应一个 key 的 PUT 或 DELETE。"
    show: {view: store, command: w}
  - ask:
      en: "Alice will delete both jobs with one atomic request, `del /cron/jobs/ --prefix`. What will the app’s watch receive?"
      zh: "Alice 要用一个原子请求 `del /cron/jobs/ --prefix` 删掉两个 job。应用程序的 watch 会收到什么？"
    id: deleteOfWatchedPrefix
    show: {view: store, command: w}
    answers:
      - text: {en: "One event for the whole prefix", zh: "整个前缀的 1 个事件"}
        why:
          en: "An event is about one key, not one command. There is no directory whose deletion it could report."
          zh: "事件对应的是 key，不是命令，也不存在“目录被删除”这种事件。"
      - text: {en: "Two events, at revisions 5 and 6", zh: "2 个事件，分别在 revision 5、6"}
        why:
          en: "Then a read at revision 5 would see half of the delete. A request changes the store in one step."
          zh: "那样在 revision 5 就会读到只删了一半的状态。一个请求对存储的修改是一步完成的。"
      - text: {en: "Two events, both at revision 5", zh: "2 个事件，都在 revision 5"}
        isRight: true
        why:
          en: "One request makes one revision, but job1 and job2 each have a DELETE event. On the watch’s line, the two share one dot."
          zh: "一个请求只产生一个 revision，但 job1 和 job2 各有一个 DELETE 事件。在 watch 的横线上，两者合为一个圆点。"
  - do: [alice@n1$ del /cron/jobs/ --prefix, wait 100ms]
  - expect: prints(w) == 'PUT /cron/jobs/job2 email DELETE /cron/jobs/job1 DELETE /cron/jobs/job2' && rev(n2) == 5 && waits(w)
  - reveal:
    show: {view: store, command: w}
  - say:
      en: "Events arrive in order, and each carries its revision. The range is empty after revision 5, but the watch stays open."
      zh: "事件按顺序到达，各自带着 revision。revision 5 之后，这个范围里没有 key 了，但 watch 仍在继续。"
    show: {view: store, command: w}
  - ask:
      en: "n2 will crash, and the app will switch to n3. Just then, Alice adds a job. What happens to that event?"
      zh: "n2 即将宕机，应用程序会改连 n3。恰在此时，Alice 写入一个新 job。这个事件会怎样？"
    id: missedEvent
    of: stage
    answers:
      - text: {en: "It arrives once, after the switch", zh: "切换后收到一次"}
        isRight: true
        why:
          en: "The app’s etcd library remembers how far it got. It resumed the watch from revision 6, and received job3."
          zh: "应用程序里的 etcd 客户端库记录了接收进度，于是从 revision 6 续传，收到了 job3。"
      - text: {en: "It arrives twice, after the switch", zh: "切换后收到两次"}
        why:
          en: "The app resumes from exactly the next revision."
          zh: "应用程序正好从下一个 revision 续传，不会重复。"
      - text: {en: "It is lost during the switch", zh: "在切换时丢失"}
        why:
          en: "The app remembers the last revision it received."
          zh: "应用程序记着自己收到的最后一个 revision。"
  - do: [stop n2, third = alice@n1$ put /cron/jobs/job3 clean]
  - until: ok(third)
  - expect: rev(n1) == 6 && prints(w) == 'PUT /cron/jobs/job2 email DELETE /cron/jobs/job1 DELETE /cron/jobs/job2'
  - say:
      en: "The app has reconnected to n3. It has not received the event for job3, the hollow dot."
      zh: "应用程序已改连 n3，此刻还没收到 job3 的事件（空心点）。"
    show: {view: store, command: w}
  - until: prints(w) == 'PUT /cron/jobs/job2 email DELETE /cron/jobs/job1 DELETE /cron/jobs/job2 PUT /cron/jobs/job3 clean'
  - do: wait 20ms
  - expect: prints(w) == 'PUT /cron/jobs/job2 email DELETE /cron/jobs/job1 DELETE /cron/jobs/job2 PUT /cron/jobs/job3 clean'
  - reveal:
    show: {view: store, command: w}
  - say:
      en: "Despite the crash, the app has received revisions 4 to 6: in order, with no gap and no duplicate."
      zh: "即使有节点宕机，应用程序也收齐了 revision 4 到 6 的事件：有序、不丢、不重。"
    show: {view: store, command: w}
challenge:
  text:
    en: "Write a key outside the “directory” /cron/jobs/ that `get /cron/jobs --prefix` still returns."
    zh: "写入一个不在 /cron/jobs/ “目录”下，却能被 `get /cron/jobs --prefix` 查到的 key。"
  why:
    en: "A prefix is just the first bytes of a key. End it with a slash to match only keys “in the directory”."
    zh: "前缀只是 key 开头的若干字节。要只匹配“目录下”的 key，前缀必须以斜杠结尾。"
  show: store
  draw: [links, roles, clients]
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
