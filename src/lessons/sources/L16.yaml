title: {en: "Transactions: one lock, one retry", zh: "事务：一把锁，一次重试"}
chapter: 4
minutes: 6
clients: {alice: Alice, bob: Bob}
summary:
  en: "A txn compares and writes in one step, which settles races and makes retries safe. To send one, enter `txn -i`, then the compares, the success branch and the failure branch. An empty line ends each part."
  zh: "事务把比较和写入合成一步，既能裁决竞争，也能保证重试幂等。发送方法：输入 `txn -i`，再依次输入条件、success 分支和 failure 分支，每部分以空行结束。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => applied(n) >= 8)
  - expect: keys(n1, '') == 0
  - say:
      en: "Alice and Bob both want a lock: the first to create the key `/lock` has it."
      zh: "Alice 和 Bob 争同一把锁：谁创建了 `/lock` 这个 key，锁就归谁。"
    show: store
    draw: [links, roles, clients, storeDetails]
    button: {en: "Both try at once", zh: "两人同时抢锁"}
  - do: |
      la = alice@n2$ txn <<EOF
      create("/lock") = "0"

      put /lock Alice

      get /lock

      EOF
      lb = bob@n3$ txn <<EOF
      create("/lock") = "0"

      put /lock Bob

      get /lock

      EOF
      wait 3ms
  - expect: waits(la) && waits(lb)
  - say:
      en: 'Each sends a *transaction* (txn): if, then, else. Its *compare*, `create("/lock") = "0"`, means “no such key”.'
      zh: '两人各发一个*事务*（txn）：if、then、else。*条件* `create("/lock") = "0"` 表示“key 不存在”。'
    show: {view: store, command: la}
  - ask:
      en: "Bob sent his txn in the same millisecond, to another member. Who gets the lock?"
      zh: "Bob 的事务在同一毫秒发往另一个节点。谁会拿到锁？"
    show: {view: store, command: lb}
    answers:
      - text: {en: "Neither gets it: they conflict", zh: "都拿不到：两者冲突"}
        why:
          en: "Transactions are applied one at a time, so the first in the log finds no key."
          zh: "事务是逐条应用的，日志里靠前的那个一定看不到这个 key。"
      - text: {en: "Both get the lock: each member sees no /lock", zh: "都拿到锁：各自的节点上都没有 /lock"}
        why:
          en: "The compare is checked when the entry is applied, not when the request arrives."
          zh: "条件是在应用条目时判断的，而不是在收到请求时。"
      - text: {en: "Exactly one gets it", zh: "恰好一个拿到锁"}
        isRight: true
        why:
          en: "The log orders the two txns. Alice's came first, so only her *success branch* (then) ran."
          zh: "日志给两个事务排了序。Alice 的在前，所以只有她执行了 *success 分支*（then）。"
  - until: ok(la) && ok(lb)
  - do: wait 20ms
  - expect:
      - prints(la) == 'SUCCESS OK'
      - prints(lb) == 'FAILURE /lock Alice'
      - all(n => kv(n, '/lock') == Alice && rev(n) == 2)
  - reveal:
    show: {view: store, command: la}
  - say:
      en: "Bob's compare was false, so his *failure branch* (else) ran, and read who holds the lock."
      zh: "Bob 的条件不成立，于是执行 *failure 分支*（else），读到锁在谁手里。"
    show: {view: store, command: lb}

  - scene: {}
  - until: leader() == n1 && all(n => applied(n) >= 8)
  - do: [alice@n1$ put order new, wait 100ms]
  - expect: mod(n1, order) == 2
  - say:
      en: "Alice places an order. Each change gets a number, its *revision*. A key's latest is its *mod_revision*: here, 2."
      zh: "Alice 下了一个订单。每次修改都有编号，叫 *revision*。订单最后修改于 2，这就是它的 *mod_revision*。"
    show: store
    button: {en: "Alice pays", zh: "Alice 付款"}
  - do: |
      a1 = alice@n1$ txn <<EOF
      mod("order") = "2"

      put order paid

      get order

      EOF
  - until: last(n2) > commit(n1) && last(n3) > commit(n1)
  - expect: waits(a1)
  - say:
      en: "Alice sends a txn: if the order's mod_revision is still 2, mark it `paid`."
      zh: "Alice 发出事务：如果订单的 mod_revision 仍是 2，就改为 `paid`（已付款）。"
    show: {view: store, command: a1}
    button: {en: "Crash n1", zh: "让 n1 宕机"}
  - do: stop n1
  - until: failed(a1)
  - expect: kv(n2, order) == new
  - say:
      en: "Alice loses her connection. She cannot know whether her txn will take effect."
      zh: "Alice 的连接断了，她无从得知事务会不会生效。"
    show: {view: store, command: a1}
  - until: leader() == n2 && all(n => kv(n, order) == paid)
  - say:
      en: "It does take effect, under the new leader: the order is `paid`."
      zh: "新 Leader 上任后，事务生效了：订单变为 `paid`。"
    show: {view: store, command: a1}
    button: {en: "Bob ships the order", zh: "Bob 发货"}
  - do: [b1 = bob@n3$ put order shipped, wait 150ms]
  - expect: ok(b1) && mod(n2, order) == 4
  - ask:
      en: "Bob has marked the order `shipped`. Alice retries her txn unchanged. What is the order afterwards?"
      zh: "Bob 已把订单改为 `shipped`（已发货）。Alice 原样重试她的事务，之后订单是什么状态？"
    show: {view: store, command: b1}
    answers:
      - text: {en: "paid: to etcd it is a new request", zh: "paid：对 etcd 来说这是新请求"}
        why:
          en: "It is new, and a plain put would undo Bob's change. The compare prevents that."
          zh: "它确实是新请求，换成普通 put 就会覆盖 Bob 的修改；但条件挡住了它。"
      - text: {en: "shipped: etcd detects the duplicate", zh: "shipped：etcd 能识别重复请求"}
        why:
          en: "etcd does not deduplicate requests. The retry gets a log entry of its own."
          zh: "etcd 不会对请求去重，重试会产生一个新的条目。"
      - text: {en: "shipped: the compare is now false", zh: "shipped：条件已不成立"}
        isRight: true
        why:
          en: "The order has changed since revision 2, so the failure branch runs."
          zh: "order 在 revision 2 之后被改过，所以执行的是 failure 分支。"
  - do: |
      a2 = alice@n2$ txn <<EOF
      mod("order") = "2"

      put order paid

      get order

      EOF
      wait 150ms
  - expect: prints(a2) == 'FAILURE order shipped' && rev(n2) == 4
  - reveal:
    show: {view: store, command: a2}
  - say:
      en: "The retry did no harm. But FAILURE does not tell Alice whether her first attempt counted."
      zh: "重试没有造成损害。但仅凭 FAILURE，Alice 无法判断第一次是否生效。"
    show: {view: store, command: a2}
    button: {en: "Use a request key", zh: "发送带请求 key 的事务"}
  - do: |
      t1 = alice@n2$ txn <<EOF
      create("/req/41") = "0"

      put order closed
      put /req/41 done


      EOF
      wait 150ms
  - expect: mod(n2, order) == 5 && create(n2, '/req/41') == 5
  - say:
      en: "So her next txn also creates a key for this request, `/req/41`. Both puts share one revision."
      zh: "所以她的下一个事务还为这次请求创建了专属的 key：`/req/41`。两个 put 共用一个 revision。"
    show: {view: store, command: t1}
    button: {en: "Retry it", zh: "原样重试"}
  - do: |
      t2 = alice@n2$ txn <<EOF
      create("/req/41") = "0"

      put order closed
      put /req/41 done


      EOF
      wait 150ms
  - expect: prints(t2) == FAILURE && rev(n2) == 5
  - say:
      en: "The retry finds `/req/41` and changes nothing. Now FAILURE proves that the first attempt counted."
      zh: "重试发现 `/req/41` 已存在，什么也不改。这时 FAILURE 就证明第一次已经生效。"
    show: {view: store, command: t2}
challenge:
  text:
    en: "In one transaction (`txn -i`), set order to paid and create /req/42 to record the request. Then send the same transaction again: it must change nothing."
    zh: "用一个事务（`txn -i`）把 order 改为 paid，并创建 /req/42 记录这次请求。然后原样再发一次：这次重试不能改动任何数据。"
  why:
    en: "The request's key is written atomically with the order, so it exists exactly if the request counted. A retry that checks it is idempotent."
    zh: "请求的 key 与订单是原子写入的：它存在，就说明这次请求已生效。重试时先检查它，就能保证幂等。"
  show: store
  steps:
    - until: leader() == n1 && all(n => applied(n) >= 8)
    - do: [n1$ put order new, wait 300ms]
  goal: retried() && kv(n1, order) == paid && ver(n1, order) == 2 && mod(n1, '/req/42') == mod(n1, order) && rev(n1) == mod(n1, order)
  allowed: [write]
  limit: 10m
  hints:
    - en: "`txn -i` asks for the compares, the success branch and the failure branch. An empty line ends each part."
      zh: "`txn -i` 会依次询问条件、success 分支和 failure 分支，每部分以空行结束。"
    - en: 'The condition `create("/req/42") = "0"` holds only while that key does not exist.'
      zh: '条件 `create("/req/42") = "0"` 只在这个 key 不存在时成立。'
    - en: 'Enter `txn -i`, `create("/req/42") = "0"`, an empty line, `put order paid`, `put /req/42 done` and two empty lines. Then do it all again.'
      zh: '依次输入 `txn -i`、`create("/req/42") = "0"`、一个空行、`put order paid`、`put /req/42 done` 和两个空行；然后完整地再做一遍。'
  solution:
    - &guarded
      do: |
        n1$ txn <<EOF
        create("/req/42") = "0"

        put order paid
        put /req/42 done


        EOF
        wait 300ms
    - *guarded
  temptation:
    - &unguarded
      do: |
        n1$ txn <<EOF

        put order paid
        put /req/42 done


        EOF
        wait 300ms
    - *unguarded
  missed:
    - when: ver(n1, order) > 2
      text:
        en: "The order was written twice, which could undo another client's change. Try again, with a condition that only the first attempt meets."
        zh: "order 被写了两次，这可能覆盖其他客户端的修改。再试一次，加上一个只有第一次才成立的条件。"
    - when: ver(n1, order) == 2 && mod(n1, '/req/42') != mod(n1, order)
      text:
        en: "The order was written without /req/42. Try again, and write both in one transaction."
        zh: "order 写入了，/req/42 却没有同时写入。再试一次，把两者放进同一个事务。"
    - when: ver(n1, order) == 2 && kv(n1, order) == paid && rev(n1) == mod(n1, order)
      text:
        en: "Both keys are written. Now send exactly the same transaction again."
        zh: "两个 key 都已写入。现在把同一个事务原样再发一次。"
