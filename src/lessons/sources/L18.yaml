title: {en: "/cron/jobs: prefixes, and resuming a watch", zh: "/cron/jobs：前缀查询与 watch 断线续传"}
chapter: 5
minutes: 7
scenario: {electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put /cron/jobs/job1 "{...job1}"
      - wait 50ms
      - n1$ put /cron/jobs/job2 "{...job2}"
      - wait 300ms
  - ask:
      en: "/cron/jobs/job1 and /cron/jobs/job2 exist. What does `etcdctl get /cron/jobs` print?"
      zh: "已有 /cron/jobs/job1 和 /cron/jobs/job2 两个 key。`etcdctl get /cron/jobs` 会输出什么？"
    id: getWithoutPrefix
    of: keys
    show: keys
    answers:
      - text: {en: "Nothing", zh: "没有输出"}
        isRight: true
        why:
          en: "No key is exactly /cron/jobs. Keys are byte strings in sorted order, and a slash has no special meaning."
          zh: "没有哪个 key 恰好是 /cron/jobs。key 只是按序排列的字节串，斜杠没有特殊含义。"
      - text: {en: "Both jobs", zh: "两个 job"}
        why: {en: "That needs `--prefix`.", zh: "那需要加 `--prefix`。"}
      - text: {en: "An error: it is a directory", zh: "报错：这是目录"}
        why: {en: "etcd v3 has no directories.", zh: "etcd v3 没有目录。"}
  - do:
      - g0 = n1$ get /cron/jobs
      - g1 = n1$ get /cron/jobs/job1
      - wait 100ms
  - expect:
      - ok(g0) && prints(g0) == ''
      - prints(g1) == '/cron/jobs/job1 {...job1}'
  - say:
      en: "That get prints nothing: it needs the exact key, or `--prefix`. Next, a client of n2 watches the prefix /cron/jobs/, and another client updates job2 and then deletes it."
      zh: "这条 get 没有输出：它默认精确匹配，按前缀查询要加 `--prefix`。接下来一个客户端在 n2 上 watch 前缀 /cron/jobs/，再由另一个客户端修改并删除 job2。"
    of: keys
    show: {view: keys, command: g0}
  - do:
      - w = n2$ watch --prefix /cron/jobs/ --endpoints=n2:2379,n3:2379
      - wait 100ms
      - n1$ put /cron/jobs/job2 "{111}"
      - wait 300ms
      - n1$ del /cron/jobs/job2
      - wait 300ms
  - expect: prints(w) == 'PUT /cron/jobs/job2 {111} DELETE /cron/jobs/job2'
  - say:
      en: "Events are pushed in revision order, so clients do not need to poll."
      zh: "事件按 revision 顺序推送，客户端不用轮询。"
    of: watches
    show: watches
  - ask:
      en: "The watch is connected to n2. Its `--endpoints` are n2 and n3. Now n2 crashes, and then job3 is written on n1. Is the event lost?"
      zh: "watch 的 `--endpoints` 是 n2 和 n3，当前连的是 n2。现在 n2 宕机，随后在 n1 上写入 job3。这个事件会丢吗？"
    id: watchFailover
    of: watches
    show: watches
    answers:
      - text: {en: "Delivered once, a little later", zh: "只收到一次，但稍有延迟"}
        isRight: true
        why:
          en: "The client reconnects to the next of its `--endpoints` and resumes from the next revision. Every member has the history."
          zh: "客户端改连 `--endpoints` 中的下一个节点，从下一个 revision 续传；每个节点都保存着历史版本。"
      - text: {en: "Delivered twice", zh: "收到两次"}
        why: {en: "The client resumes from exactly the next revision.", zh: "客户端正好从下一个 revision 续传，不会重复。"}
      - text: {en: "Lost", zh: "会丢"}
        why: {en: "The client remembers the last revision it received.", zh: "客户端记着自己收到的最后一个 revision。"}
  - do:
      - stop n2
      - n1$ put /cron/jobs/job3 "{job3}"
  - until: prints(w) == 'PUT /cron/jobs/job2 {111} DELETE /cron/jobs/job2 PUT /cron/jobs/job3 {job3}'
  - do: wait 20ms
  - say:
      en: "The watch has moved to n3 and received job3. Events arrive in order, without gaps or duplicates. This is why etcd suits configuration distribution."
      zh: "watch 已改连 n3，并收到了 job3。事件有序、不丢、不重。这就是 etcd 适合做配置分发的原因。"
    of: watches
    show: watches
challenge:
  text:
    en: "Write a key that `get /cron/jobs --prefix` returns although it is not in the “directory” /cron/jobs/."
    zh: "写入一个不在 /cron/jobs/ “目录”下，却能被 `get /cron/jobs --prefix` 查到的 key。"
  why:
    en: "A prefix is just the first bytes of a key. End it with a slash to match only keys “in the directory”."
    zh: "前缀只是 key 开头的若干字节。要只匹配“目录下”的 key，前缀必须以斜杠结尾。"
  show: keys
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
    - do:
        - n1$ put /cron/jobs/job1 "{...job1}"
        - wait 300ms
  goal: keys(n1, '/cron/jobs') > keys(n1, '/cron/jobs/')
  allowed: [write]
  limit: 2m
  hints:
    - en: "etcd has no directories: `--prefix` compares the first bytes of each key."
      zh: "etcd 没有目录，`--prefix` 只比较 key 开头的字节。"
    - en: "Continue `/cron/jobs` with something other than a slash."
      zh: "在 `/cron/jobs` 后面接一个不是斜杠的字符。"
  solution:
    - do:
        - n1$ put /cron/jobs2 x
        - wait 300ms
  temptation:
    - do:
        - n1$ put /cron/jobs/job2 x
        - wait 300ms
  missed:
    - when: keys(n1, '/cron/jobs/') > 1
      text:
        en: "That key is “in the directory” too. Which key starts with /cron/jobs but has no slash right after it?"
        zh: "这个 key 也在“目录下”。什么样的 key 以 /cron/jobs 开头，后面紧跟的却不是斜杠？"
