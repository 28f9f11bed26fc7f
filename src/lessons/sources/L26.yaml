# Assumes the lessons on service discovery, revisions, watches and txns, but none on Raft or compaction.
# The expectations check etcd's side of each claim. For Kubernetes' side, see "Kubernetes API Concepts" and "Operating etcd clusters for
# Kubernetes" in its documentation, and storage/etcd3 in k8s.io/apiserver/pkg.
#
# Simplified, besides what the captions say:
# - A pod's real key is /registry/pods/NAMESPACE/NAME, as in the challenge, and its value is long and binary.
# - Each plain put here is really a txn; a create compares the mod_revision with 0. A real compaction keeps the last five minutes.
# - Every API server has a watch cache, and may use any member. Status updates and compact_rev_key are left out.
# - host1 stands for a kubelet, which lists and watches only its own pods.
# - A real update also gets the key in its failure branch.
# - An API server that already knows that a resourceVersion is stale answers 409 without a txn. A patch that names none is retried.
title: {en: "How Kubernetes uses etcd", zh: "Kubernetes 如何使用 etcd"}
chapter: 5
minutes: 6
clients: {api1: api1, api2: api2, host1: host1}
summary:
  en: "Each Kubernetes *object*, such as a pod, is a key (really under `/registry/`). Its resourceVersion is the mod_revision. After 409, read again; after 410, list again. Without etcd’s majority, pods keep running, but writes and ordinary reads fail."
  zh: "Pod 等 Kubernetes 对象各对应一个 key（实际在 `/registry/` 下），resourceVersion 就是 mod_revision。遇到 409 要重读再改，遇到 410 要重新 list。etcd 失去多数派时，Pod 照常运行，但写入和普通的读取都会失败。"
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
      en: "In Kubernetes, only the *API servers*, api1 and api2, talk to etcd. We simplify their keys and requests."
      zh: "Kubernetes 里只有 *API Server*（api1 和 api2）会访问 etcd。这里的 key 和请求都做了简化。"
    of: stage
    draw: [+clients]
    button: {en: "Run a program", zh: "运行一个程序"}
  - &create
    do: [created = api1@n3$ put /pods/web v1, wait 100ms]
  - expect: ok(created) && all(n => kv(n, '/pods/web') == v1)
  - say:
      en: "A program to run is a *pod*, and each pod is one key. `/pods/web` says: run release `v1`."
      zh: "要运行的程序叫 *Pod*，每个 Pod 对应一个 key。`/pods/web` 的值表示运行 `v1` 版。"
    show: {view: store, command: created}
  - expect: all(n => mod(n, '/pods/web') == 2)
  - say:
      en: "`/pods/web` was last written at revision 2. Kubernetes calls this mod_revision the pod’s *resourceVersion*."
      zh: "`/pods/web` 最近一次写入在 revision 2。这个 mod_revision 就是 Pod 的 *resourceVersion*。"
    show: store
    draw: [+modRevisions]
    button: {en: "Assign the pod to a machine", zh: "为 Pod 分配机器"}
  - do: |
      bound = api2@n2$ txn <<EOF
      mod("/pods/web") = "2"

      put /pods/web v1,host1


      EOF
      wait 100ms
  - expect: prints(bound) == 'SUCCESS OK' && all(n => mod(n, '/pods/web') == 3)
  - say:
      en: "api2 records the pod’s machine, `host1`, with a txn: “if mod_revision is still 2, put.”"
      zh: "api2 用事务记录 Pod 被调度到机器 `host1`：“如果 mod_revision 仍是 2，就写入。”"
    show: {view: store, command: bound}
  - do: |
      stale = api1@n3$ txn <<EOF
      mod("/pods/web") = "2"

      put /pods/web v2


      EOF
      wait 3ms
  - expect: waits(stale)
  - ask:
      en: "api1 now sends an upgrade to `v2`, still based on resourceVersion 2. What happens?"
      zh: "api1 要把 Pod 升级到 `v2`，但依据的还是 resourceVersion 2。结果会怎样？"
    id: staleUpdate
    show: {view: store, command: stale}
    answers:
      - text: {en: "etcd overwrites api2’s change", zh: "etcd 覆盖 api2 的修改"}
        why: {en: "A plain put would, and `host1` would be lost.", zh: "普通的 put 才会这样，`host1` 就丢了。"}
      - text: {en: "etcd leaves the pod as it is", zh: "etcd 不写入任何内容"}
        isRight: true
        why:
          en: "The pod changed at revision 3, so api1’s compare is false. Kubernetes calls this `409 Conflict`."
          zh: "Pod 在 revision 3 被改过，api1 的条件不成立。这就是 Kubernetes 的 `409 Conflict`。"
      - text: {en: "etcd merges both changes", zh: "etcd 合并两次修改"}
        why: {en: "To etcd, a value is only bytes.", zh: "对 etcd 来说，值只是一串字节。"}
  - do: wait 100ms
  - expect: prints(stale) == 'FAILURE' && all(n => rev(n) == 3)
  - reveal:
    show: {view: store, command: stale}
    button: {en: "Read again, and retry", zh: "重新读取后再试"}
  - do: |
      api1@n3$ get /pods/web
      wait 100ms
      redone = api1@n3$ txn <<EOF
      mod("/pods/web") = "3"

      put /pods/web v2,host1


      EOF
      wait 100ms
  - expect: prints(redone) == 'SUCCESS OK' && all(n => kv(n, '/pods/web') == 'v2,host1' && rev(n) == 4)
  - say:
      en: "After a fresh read, api1 sends the upgrade based on resourceVersion 3. Revision 4 has both changes."
      zh: "重新读取后，api1 基于 resourceVersion 3 再次升级。两次修改都保留在 revision 4 里。"
    show: {view: store, command: redone}

  - scene: {}
  - *ready
  - *create
  - do: [list = api2@n2$ get /pods/ --prefix, wait 100ms]
  - expect: prints(list) == '/pods/web v1' && rev(n2) == 2
  - say:
      en: "On a new cluster with one pod, api2 gets (*lists*) all pods, and keeps a copy."
      zh: "换一个只有一个 Pod 的新集群。api2 读取（*list*）所有 Pod，并缓存下来。"
    show: {view: store, command: list}
    draw: [-modRevisions, +knownKeys]
    button: {en: "Watch, then upgrade the pod", zh: "开始 watch，再升级 Pod"}
  - do: |
      w = api2@n2$ watch /pods/ --prefix --rev=3
      wait 100ms
      api1@n3$ put /pods/web v1.1
      wait 100ms
  - expect: prints(w) == 'PUT /pods/web v1.1' && rev(n2) == 3
  - say:
      en: "api2 keeps this copy, its *watch cache*, current with a watch. It has just received revision 3, an upgrade."
      zh: "api2 靠 watch 更新这份缓存（*watch cache*）。api2 刚收到 revision 3 的这次升级。"
    show: {view: store, command: w}
    button: {en: "Disconnect api2", zh: "断开 api2 的连接"}
  - do: |
      isolate client api2
      api1@n3$ put /pods/web v1.2
      wait 100ms
      api1@n3$ put /pods/web v1.3
      wait 100ms
  - expect: all(n => rev(n) == 5) && prints(w) == 'PUT /pods/web v1.1'
  - say:
      en: "While api2 is cut off, it misses two more upgrades: revisions 4 and 5."
      zh: "api2 断连期间，Pod 又升级了两次，所以 api2 错过了 revision 4 和 5。"
    show: {view: store, command: w}
  - ask:
      en: "To save space, Kubernetes will *compact* etcd: discard the history before revision 5. What happens when api2 reconnects?"
      zh: "为了节省空间，Kubernetes 将*压缩*（compact）etcd，丢弃 revision 5 之前的历史。api2 重连后会怎样？"
    id: compactedWatch
    show: {view: store, command: w}
    answers:
      - text: {en: "It receives revisions 4 and 5", zh: "收到 revision 4 和 5"}
        why: {en: "Revision 4 has been discarded.", zh: "revision 4 已被丢弃。"}
      - text: {en: "It receives only revision 5", zh: "只收到 revision 5"}
        why: {en: "A watch never skips an event silently.", zh: "watch 不会悄悄跳过事件。"}
      - text: {en: "Its watch ends with an error", zh: "watch 报错并终止"}
        isRight: true
        why:
          en: "api2 needs revision 4, but the hatched history is gone. Kubernetes calls this `410 Gone`."
          zh: "api2 需要 revision 4，但斜线部分的历史已被丢弃。这就是 Kubernetes 的 `410 Gone`。"
  - do: [discard = api1@n3$ compaction 5, wait 100ms]
  - expect: ok(discard) && all(n => compacted(n) == 5)
  - do: rejoin client api2
  - until: failed(w)
  - do: wait 20ms
  - expect: error(w) == 'watch is canceled by the server'
  - reveal:
    show: {view: store, command: w}
    button: {en: "List again", zh: "重新 list"}
  - do: [relist = api2@n2$ get /pods/ --prefix, wait 100ms]
  - expect: prints(relist) == '/pods/web v1.3' && rev(n2) == 5
  - say:
      en: "So api2 *relists*: it gets all pods at revision 5. Then it can start a new watch."
      zh: "于是 api2 重新 list（*relist*），读到 revision 5 时的所有 Pod，之后就能重新 watch。"
    show: {view: store, command: relist}

  - scene: {}
  - *ready
  - do: |
      api2@n2$ put /pods/db v1,host1
      wait 100ms
      api2@n2$ put /pods/web v1,host1
      wait 100ms
      pods = host1@n2$ get /pods/ --prefix
      wait 100ms
      changes = host1@n2$ watch /pods/ --prefix --rev=4
      wait 1100ms
  - expect: prints(pods) == '/pods/db v1,host1 /pods/web v1,host1' && waits(changes)
  - say:
      en: "In another cluster, host1 runs the two pods on its card. It watches for changes (really through an API server)."
      zh: "另一个集群里，机器 host1 运行着卡片上的两个 Pod，并 watch 它们的变化（实际要经过 API Server）。"
    of: stage
  - ask:
      en: "Two members will crash, so etcd loses its majority. What happens to the pods on host1?"
      zh: "两个节点即将宕机，etcd 会失去多数派。host1 上的 Pod 会怎样？"
    id: podsWithoutQuorum
    of: stage
    answers:
      - text: {en: "They keep running there", zh: "在原机器上继续运行"}
        isRight: true
        why:
          en: "Its watch fails, but host1 still has both pods. It needs etcd only to learn of changes, and nothing tells it to stop them."
          zh: "watch 断了，但 host1 上的两个 Pod 都还在。host1 只靠 etcd 获知变化，并没有收到停止 Pod 的指令。"
      - text: {en: "They are stopped by their machine", zh: "被所在的机器停止"}
        why: {en: "A machine follows its last instructions, even while etcd is unavailable.", zh: "即使 etcd 不可用，机器也会按最后收到的指令运行。"}
      - text: {en: "They move to other machines", zh: "迁移到别的机器"}
        why: {en: "That takes new pods, and creating a pod is a write.", zh: "迁移要创建新 Pod，而创建就得写入 etcd。"}
  - do: [stop n1, stop n3]
  - until: failed(changes)
  - do: wait 20ms
  - expect: count(n => true) < quorum() && leaders() == 0 && keys(n2, '/pods/') == 2 && rev(n2) == 3 && prints(changes) == ''
  - reveal:
    of: stage
    button: {en: "Create a third pod", zh: "创建第三个 Pod"}
  - do: stuck = api2@n2$ put /pods/mail v1
  - until: failed(stuck)
  - expect: error(stuck) == 'context deadline exceeded' && rev(n2) == 3
  - say:
      en: "But api2’s write times out. Until etcd has a majority again, Kubernetes cannot add, change or replace a pod."
      zh: "但 api2 的写入超时了。etcd 恢复多数派之前，Kubernetes 无法新建、修改或替换任何 Pod。"
    of: stage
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
        en: "That was not an update that checks the resourceVersion. Start over: put only if the key’s mod_revision equals the one that you read."
        zh: "这次更新没有正确检查 resourceVersion。重新开始，key 的 mod_revision 等于你读到的值时才 put。"
    - when: mod(n1, '/registry/deployments/default/web') != 3
      text:
        en: "The compare was right, but the value must be `replicas=8`. Your write has changed the mod_revision, so compare with the new one."
        zh: "条件对了，但值应该是 `replicas=8`。刚才的写入改变了 mod_revision，下次要和新的比较。"
    - when: applied(n1) > 4
      text:
        en: "`replicas` has not changed. Compare its key’s mod_revision with the revision of that key’s last write, and put the same key under Then."
        zh: "`replicas` 没有变。条件应是这个 key 的 mod_revision 等于它最近一次写入的 revision，并在“那么”里 put 同一个 key。"
