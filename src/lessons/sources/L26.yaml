# Assumes the lessons on service discovery, revisions, watches and txns, but none on Raft or compaction.
# The expectations check etcd's side of each claim. For Kubernetes' side, see "Kubernetes API Concepts" and "Operating etcd clusters for
# Kubernetes" in its documentation, and storage/etcd3 in k8s.io/apiserver/pkg.
#
# Simplified, besides what the captions say:
# - Every API server has a watch cache, and may use any member. Status updates and compact_rev_key are left out.
# - A real update also gets the key in its failure branch.
# - An API server that already knows that a resourceVersion is stale answers 409 without a txn. A patch that names none is retried.
title: {en: "How Kubernetes uses etcd", zh: "Kubernetes 如何使用 etcd"}
chapter: 5
minutes: 8
clients: {api1: api1, api2: api2}
summary:
  en: "Each Kubernetes object is a key, and its resourceVersion is the mod_revision. After 409, read again; after 410, list again. Without etcd’s majority, pods keep running, but writes and ordinary reads fail."
  zh: "每个 Kubernetes 对象是一个 key，resourceVersion 就是 mod_revision。遇到 409 要重读再改，遇到 410 要重新 list。etcd 失去多数派时，Pod 照常运行，但写入和普通的读取都会失败。"
scenario: {electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - &ready
    until: leader() == n1 && all(n => applied(n) >= 1) && now() >= 1.3s
  - expect: all(n => keys(n, '') == 0)
  - say:
      en: "*Kubernetes* runs programs on many machines. We draw only its database: an etcd cluster."
      zh: "*Kubernetes*（k8s）在许多机器上运行程序。图中只画出它的数据库：一个 etcd 集群。"
    of: stage
    draw: [links, roles]
  - say:
      en: "Users and machines reach etcd only through *API servers*, api1 and api2. We simulate their requests, not Kubernetes."
      zh: "用户和机器都只能通过 *API Server*（api1 和 api2）访问 etcd。这里只模拟它们的请求，不模拟 Kubernetes 本身。"
    of: stage
    draw: [+clients]
    button: {en: "Run a program, web-0", zh: "运行程序 web-0"}
  - do: |
      created = api1@n3$ txn <<EOF
      mod("/registry/pods/default/web-0") = "0"

      put /registry/pods/default/web-0 shop:v1


      EOF
      wait 100ms
  - expect: prints(created) == 'SUCCESS OK' && all(n => keys(n, '/registry/') == 1)
  - say:
      en: "A program to run is a *pod*. A txn creates its key under `/registry/` if that is absent (its mod_revision is 0)."
      zh: "要运行的程序叫 *Pod*。它是 `/registry/` 下的一个 key，由事务创建：不存在（mod_revision 为 0）才写入。"
    show: {view: store, command: created}
    button: {en: "Read the pod", zh: "读取这个 Pod"}
  - do: [read = api1@n3$ get /registry/pods/default/web-0, wait 100ms]
  - expect: prints(read) == '/registry/pods/default/web-0 shop:v1'
  - say:
      en: "Such a record is an *object*, here in the *namespace* `default`. A real value is long and binary; ours is just `shop:v1`."
      zh: "这样一条记录叫*对象*，`default` 是它所在的*命名空间*。真实的值是很长的二进制数据，这里简化为 `shop:v1`。"
    show: store
  - expect: all(n => mod(n, '/registry/pods/default/web-0') == 2)
  - say:
      en: "The key was last written at revision 2: Kubernetes calls this mod_revision the pod’s *resourceVersion*."
      zh: "这个 key 最近一次写入在 revision 2。这个 mod_revision 就是 Pod 的 *resourceVersion*。"
    show: store
    draw: [+modRevisions]
    button: {en: "List and watch the pods", zh: "list 并 watch 所有 Pod"}
  - do:
      - list = api2@n2$ get /registry/pods/ --prefix
      - wait 100ms
      - w = api2@n2$ watch /registry/pods/ --prefix --rev=3
      - wait 100ms
  - expect: prints(list) == '/registry/pods/default/web-0 shop:v1' && rev(n2) == 2 && waits(w) && prints(w) == ''
  - say:
      en: "api2 gets (*lists*) all pods, then watches from revision 3 to keep its copy, the *watch cache*, current."
      zh: "api2 先读取（*list*）所有 Pod，再从 revision 3 开始 watch，持续更新自己的缓存（*watch cache*）。"
    show: {view: store, command: w}
    draw: [+knownKeys]
    button: {en: "Choose a machine for web-0", zh: "为 web-0 分配机器"}
  - do: |
      bound = api1@n3$ txn <<EOF
      mod("/registry/pods/default/web-0") = "2"

      put /registry/pods/default/web-0 shop:v1,host1


      EOF
      wait 100ms
  - expect: prints(bound) == 'SUCCESS OK' && all(n => mod(n, '/registry/pods/default/web-0') == 3)
  - say:
      en: "Kubernetes’ *scheduler* picks the machine host1, and api1 records that: “if mod_revision is still 2, put.”"
      zh: "Kubernetes 的*调度器*选中了机器 host1，由 api1 写入：“如果 mod_revision 仍是 2，就写入。”"
    show: {view: store, command: bound}
  - expect: prints(w) == 'PUT /registry/pods/default/web-0 shop:v1,host1'
  - say:
      en: "api2 receives the event, and in real Kubernetes passes it on to host1, which starts the pod."
      zh: "api2 收到了事件。在真实的 Kubernetes 里，它会转发给 host1，由 host1 启动这个 Pod。"
    show: {view: store, command: w}
  - do: |
      stale = api1@n3$ txn <<EOF
      mod("/registry/pods/default/web-0") = "2"

      put /registry/pods/default/web-0 shop:v2


      EOF
      wait 3ms
  - expect: waits(stale)
  - ask:
      en: "A user still has the pod as of resourceVersion 2, and saves it with `shop:v2` through api1. What happens?"
      zh: "某个用户手里的 Pod 还是 resourceVersion 2，他改成 `shop:v2` 后通过 api1 保存。结果会怎样？"
    show: {view: store, command: stale}
    answers:
      - text: {en: "It overwrites the scheduler’s change", zh: "覆盖调度器的修改"}
        why: {en: "A plain put would, and host1 would be lost.", zh: "普通的 put 才会这样，host1 就丢了。"}
      - text: {en: "Nothing is written", zh: "什么也不写"}
        isRight: true
        why:
          en: "The mod_revision is 3, not 2, so the compare is false. Kubernetes reports this as the error `409 Conflict`."
          zh: "mod_revision 已经是 3 而不是 2，条件不成立。Kubernetes 会返回错误 `409 Conflict`。"
      - text: {en: "etcd merges both changes", zh: "etcd 合并两次修改"}
        why: {en: "To etcd, a value is only bytes.", zh: "对 etcd 来说，值只是一串字节。"}
  - do: wait 100ms
  - expect: prints(stale) == 'FAILURE' && all(n => rev(n) == 3)
  - reveal:
    show: {view: store, command: stale}
    button: {en: "Read again, and retry", zh: "重新读取后再试"}
  - do: |
      api1@n3$ get /registry/pods/default/web-0
      wait 100ms
      redone = api1@n3$ txn <<EOF
      mod("/registry/pods/default/web-0") = "3"

      put /registry/pods/default/web-0 shop:v2,host1


      EOF
      wait 100ms
  - expect: prints(redone) == 'SUCCESS OK' && all(n => kv(n, '/registry/pods/default/web-0') == 'shop:v2,host1')
  - say:
      en: "The user redoes the edit on resourceVersion 3, so both changes survive, without any lock."
      zh: "用户基于 resourceVersion 3 重新修改，不用加锁，两次修改就都保住了。"
    show: {view: store, command: redone}
    button: {en: "Disconnect api2", zh: "断开 api2 的连接"}
  - do: |
      isolate client api2
      api1@n3$ txn <<EOF
      mod("/registry/pods/default/redis-0") = "0"

      put /registry/pods/default/redis-0 redis


      EOF
      wait 100ms
      api1@n3$ txn <<EOF
      mod("/registry/pods/default/redis-0") = "5"

      put /registry/pods/default/redis-0 redis,host2


      EOF
      wait 100ms
  - expect:
      - all(n => create(n, '/registry/pods/default/redis-0') == 5 && rev(n) == 6)
      - prints(w) == 'PUT /registry/pods/default/web-0 shop:v1,host1 PUT /registry/pods/default/web-0 shop:v2,host1'
  - say:
      en: "While api2 is cut off, it misses revisions 5 and 6, which create and schedule the pod redis-0."
      zh: "api2 断连期间错过了 revision 5 和 6：新 Pod redis-0 的创建和调度。"
    show: store
  - ask:
      en: "To save space, api1 will *compact* etcd: discard the history before revision 6. What happens when api2 reconnects?"
      zh: "为了节省空间，api1 将*压缩*（compact）etcd，丢弃 revision 6 之前的历史。api2 重连后会怎样？"
    show: store
    answers:
      - text: {en: "It receives revisions 5 and 6", zh: "收到 revision 5 和 6"}
        why: {en: "Revision 5 has been discarded.", zh: "revision 5 已被丢弃。"}
      - text: {en: "It receives only revision 6", zh: "只收到 revision 6"}
        why: {en: "A watch never skips an event silently.", zh: "watch 不会悄悄跳过事件。"}
      - text: {en: "Its watch ends with an error", zh: "watch 报错并终止"}
        isRight: true
        why:
          en: "The watch cannot resume at revision 5. Kubernetes reports a resourceVersion that is too old as `410 Gone`."
          zh: "watch 无法从 revision 5 续传。resourceVersion 太旧时，Kubernetes 返回的错误就是 `410 Gone`。"
  - do: [discard = api1@n3$ compaction 6, wait 100ms]
  - expect: ok(discard) && all(n => compacted(n) == 6 && keys(n, '/registry/pods/') == 2)
  - say:
      en: "Both pods stay, but the hatched history is gone (by default, real Kubernetes keeps its last five minutes)."
      zh: "两个 Pod 都还在，但斜线部分的历史没有了（真实的 Kubernetes 默认会保留最近 5 分钟）。"
    show: {view: store, command: discard}
    button: {en: "Reconnect api2", zh: "恢复 api2 的连接"}
  - do: rejoin client api2
  - until: failed(w)
  - do: wait 20ms
  - expect: error(w) == 'watch is canceled by the server'
  - reveal:
    show: {view: store, command: w}
    button: {en: "List again", zh: "重新 list"}
  - do:
      - relist = api2@n2$ get /registry/pods/ --prefix
      - wait 100ms
      - again = api2@n2$ watch /registry/pods/ --prefix --rev=7
      - wait 100ms
  - expect:
      - prints(relist) == '/registry/pods/default/redis-0 redis,host2 /registry/pods/default/web-0 shop:v2,host1'
      - rev(n2) == 6 && waits(again)
  - say:
      en: "So api2 *relists*: it gets both pods at revision 6, and watches from 7."
      zh: "于是 api2 重新 list（*relist*）：在 revision 6 读到两个 Pod，再从 7 开始 watch。"
    show: {view: store, command: again}
    button: {en: "Crash n1 and n3", zh: "让 n1 和 n3 宕机"}
  - do: [stop n1, stop n3, wait 500ms]
  - expect: count(n => true) < quorum() && leaders() == 0
  - ask:
      en: "etcd has lost its majority. What happens to the two running pods?"
      zh: "etcd 失去了多数派。正在运行的两个 Pod 会怎样？"
    of: stage
    answers:
      - text: {en: "They keep running", zh: "继续运行"}
        isRight: true
        why:
          en: "Their records are unchanged, and still name host1 and host2. Those machines (not drawn) need no etcd to keep them running."
          zh: "它们的记录没有变，仍然指向 host1 和 host2。那两台机器（图中未画）不靠 etcd 也能继续运行 Pod。"
      - text: {en: "They are stopped", zh: "被停止"}
        why: {en: "Nothing tells their machines to stop them.", zh: "没有谁通知那两台机器停止它们。"}
      - text: {en: "They move to other machines", zh: "迁移到别的机器"}
        why: {en: "That takes new pods, and creating a pod is a write.", zh: "迁移要创建新 Pod，而创建就得写入 etcd。"}
  - do: wait 100ms
  - expect: keys(n2, '/registry/pods/') == 2 && rev(n2) == 6
  - reveal:
    show: {view: store, member: n2}
    button: {en: "Create a third pod", zh: "创建第三个 Pod"}
  - do: |
      stuck = api2@n2$ txn <<EOF
      mod("/registry/pods/default/web-1") = "0"

      put /registry/pods/default/web-1 shop:v2


      EOF
  - until: failed(stuck)
  - expect: "error(stuck) == 'etcdserver: request timed out' && rev(n2) == 6"
  - say:
      en: "But writes time out, as do ordinary reads: without etcd’s majority, Kubernetes cannot add, change or replace a pod."
      zh: "但写入会超时，普通的读取也一样：在 etcd 恢复多数派之前，Kubernetes 无法新建、修改或替换任何 Pod。"
    of: stage
    draw: [-knownKeys]
    button: {en: "Restart n1, and retry", zh: "重启 n1 后再试"}
  - do: start n1
  - until: leader() && all(n => applied(n) == last(leader()))
  - do: |
      retry = api2@n2$ txn <<EOF
      mod("/registry/pods/default/web-1") = "0"

      put /registry/pods/default/web-1 shop:v2


      EOF
      wait 100ms
  - expect: prints(retry) == 'SUCCESS OK' && all(n => keys(n, '/registry/pods/') == 3)
  - say:
      en: "With two of three members running, the txn succeeds, and Kubernetes can create pods again."
      zh: "3 个节点有 2 个在运行，事务成功，Kubernetes 又能创建 Pod 了。"
    show: {view: store, command: retry}
challenge:
  text:
    en: "The object `…/web` asks for 7 pods (`replicas`). With `txn…`{prompt}, make it 8, only if its resourceVersion is unchanged."
    zh: "对象 `…/web` 要求运行 7 个 Pod（`replicas`）。点 `txn…`{prompt} 把它改成 8，条件是它的 resourceVersion 没有变。"
  why:
    en: "Read, edit, and write only if the mod_revision is unchanged. This is optimistic concurrency: no change is lost, and nobody holds a lock."
    zh: "先读取，再修改，mod_revision 没变才写入。这就是乐观并发控制：不用加锁，也不会丢失别人的修改。"
  show: store
  draw: [links, roles, modRevisions]
  steps:
    - *ready
    - do:
        - n1$ put /registry/deployments/default/web replicas=5
        - wait 100ms
        - n1$ put /registry/deployments/default/web replicas=7
        - wait 100ms
        - n1$ put /registry/pods/default/redis-0 redis
        - wait 100ms
        - n1$ get /registry/deployments/default/web
        - wait 100ms
    # Neither its version nor the store's revision equals the key's mod_revision.
    - expect: mod(n1, '/registry/deployments/default/web') == 3 && rev(n1) == 4 && applied(n1) == 4
  goal: kv(n1, '/registry/deployments/default/web') == 'replicas=8'
  always: mod(n1, '/registry/deployments/default/web') == 3 || comparedMod(n1, '/registry/deployments/default/web')
  allowed: [write]
  # It would put a colour, without a compare.
  hiddenActions: [put]
  limit: 15m
  hints:
    - en: "The resourceVersion is the key’s mod_revision: the revision at which its latest bar begins."
      zh: "resourceVersion 就是 key 的 mod_revision，也就是它最新的色条从哪个 revision 开始。"
    - en: "In `txn…`{prompt}, under If, compare the mod_revision of `/registry/deployments/default/web` with 3. Under Then, put `replicas=8` in that key."
      zh: "点 `txn…`{prompt}：“如果”填 `/registry/deployments/default/web` 的 mod_revision 等于 3，“那么”向这个 key 写入 `replicas=8`。"
  solution:
    - do: |
        n1$ txn <<EOF
        mod("/registry/deployments/default/web") = "3"

        put /registry/deployments/default/web replicas=8


        EOF
        wait 100ms
  temptation:
    - do: [n1$ put /registry/deployments/default/web replicas=8, wait 100ms]
  missed:
    - when: mod(n1, '/registry/deployments/default/web') != 3 && !comparedMod(n1, '/registry/deployments/default/web')
      text:
        en: "That was not an update that checks the resourceVersion. Try again: put only if the key’s mod_revision equals the one that you read."
        zh: "这不是检查了 resourceVersion 的更新。再试一次：key 的 mod_revision 等于你读到的值时才 put。"
    - when: mod(n1, '/registry/deployments/default/web') != 3
      text:
        en: "The compare was right, but the value must be `replicas=8`. Your write has changed the mod_revision, so compare with the new one."
        zh: "条件对了，但值应该是 `replicas=8`。刚才的写入改变了 mod_revision，下次要和新的比较。"
    - when: applied(n1) > 4
      text:
        en: "`replicas` has not changed. Compare its key’s mod_revision with the revision of that key’s last write, and put the same key under Then."
        zh: "`replicas` 没有变。条件应是这个 key 的 mod_revision 等于它最近一次写入的 revision，并在“那么”里 put 同一个 key。"
