title: {en: "Transactions: one lock, one retry", zh: "事务：一把锁，一次重试"}
chapter: 4
minutes: 7
clients: {alice: Alice, bob: Bob}
summary:
  en: "A txn compares and writes in one step, which decides between competing clients and makes retries safe. At the prompt, `txn…` opens a form for one."
  zh: "事务把比较和写入合成一步，既能决定并发时谁成功，也能保证重试幂等。在命令行点 `txn…`，可以用表单填写事务。"
scenario: {boot: etcd, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => applied(n) >= 8)
  - expect: keys(n1, '') == 0
  - say:
      en: "Alice and Bob both want the same lock. They agree that taking it means creating a key."
      zh: "Alice 和 Bob 想要同一把锁。两人约定：加锁就是创建一个 key。"
    of: stage
    draw: [links, roles, clients]
    button: {en: "Both try at once", zh: "两人同时抢锁"}
  - do: |
      la = alice@n2$ txn <<EOF
      create("lock") = "0"

      put lock Alice

      get lock

      EOF
      lb = bob@n3$ txn <<EOF
      create("lock") = "0"

      put lock Bob

      get lock

      EOF
      wait 3ms
  - expect: waits(la) && waits(lb)
  - say:
      en: "Alice and Bob each send a *transaction* (txn): one request that checks a condition and then writes."
      zh: "Alice 和 Bob 各发一个*事务*（txn）：在同一个请求里先判断条件，再写入。"
    of: stage
  - say:
      en: "Alice’s txn has three parts: *if* a condition holds, *then* put her name, *else* get the key."
      zh: "Alice 的事务分三部分：条件（*if*）成立就写入她的名字（*then*），否则读取这个 key（*else*）。"
    show: {view: store, command: la}
  - say:
      en: "The condition is called a *compare*. `create(\"lock\") = \"0\"` means “no such key”, which is true for now."
      zh: "这个*条件*（compare）写作 `create(\"lock\") = \"0\"`，意思是“这个 key 不存在”，目前是成立的。"
    show: {view: store, command: la}
  - ask:
      en: "Bob’s txn has the same compare, and both are under way at once. Who gets the lock?"
      zh: "Bob 的事务条件相同，两个事务同时在处理。谁会拿到锁？"
    id: racingTxns
    show: {view: store, command: lb}
    answers:
      - text: {en: "Neither: the two txns conflict", zh: "都拿不到：两个事务冲突"}
        why:
          en: "Transactions are applied one at a time, so the first in the log finds no key."
          zh: "事务是逐条应用的，日志里靠前的那个一定看不到这个 key。"
      - text: {en: "Both: neither txn sees the key", zh: "都拿到：两个事务都看不到这个 key"}
        why:
          en: "The compare is checked when the entry is applied, not when the request arrives."
          zh: "条件是在应用条目时判断的，而不是在收到请求时。"
      - text: {en: "One: the other txn sees the key", zh: "一人拿到：另一个事务会看到这个 key"}
        isRight: true
        why:
          en: "Txns run one at a time. Alice’s was first, and created `lock`. SUCCESS means that “then” ran, FAILURE that “else” ran."
          zh: "事务是逐个执行的。Alice 的在前，创建了 `lock`。SUCCESS 表示走了 then，FAILURE 表示走了 else。"
  - until: ok(la) && ok(lb)
  - do: wait 20ms
  - expect:
      - prints(la) == 'SUCCESS OK'
      - prints(lb) == 'FAILURE lock Alice'
      - all(n => kv(n, lock) == Alice && rev(n) == 2)
  - reveal:
    show: {view: store, command: la}
  - say:
      en: "The store numbers its changes, and `lock` was created at revision 2. The compare tests this *create_revision* for 0."
      zh: "存储会给每次修改编号，`lock` 在 revision 2 创建。条件判断的正是这个 *create_revision* 是否为 0。"
    show: {view: store, command: lb}
    draw: [+createRevisions]
  - say:
      en: "Bob’s txn came second, so its compare was false. That is no error: its *failure branch* (else) read `lock`."
      zh: "Bob 的事务排在后面，所以条件不成立。这不是报错：它执行 *failure 分支*（else），读取了 `lock`。"
    show: {view: store, command: lb}
  - ask:
      en: "Alice still holds the lock. Bob will now send a plain `put lock Bob`, without a txn. What happens to his put?"
      zh: "锁还在 Alice 手里。Bob 这次不用事务，直接发送 `put lock Bob`。这个 put 会怎样？"
    id: putWithoutCompare
    show: store
    draw: [-createRevisions]
    answers:
      - text: {en: "It waits until Alice deletes the key", zh: "阻塞，直到 Alice 删除 key"}
        why:
          en: "Alice’s txn is over, and blocks nothing. It left only an ordinary key."
          zh: "Alice 的事务已经结束，不会阻塞任何请求，只留下了一个普通的 key。"
      - text: {en: "It replaces Alice’s value at once", zh: "成功，覆盖 Alice 的值"}
        isRight: true
        why:
          en: "To etcd, `lock` is an ordinary key. It works as a lock only if every client uses the compare."
          zh: "对 etcd 来说，`lock` 只是普通的 key。所有客户端都带上条件，它才能起到锁的作用。"
      - text: {en: "It fails while Alice’s key exists", zh: "失败，Alice 的值保持不变"}
        why:
          en: "A compare guards only its own txn. A plain put has no condition."
          zh: "条件只约束它所在的事务，普通的 put 不带任何条件。"
  - do: [plain = bob@n3$ put lock Bob, wait 100ms]
  - expect: ok(plain) && all(n => kv(n, lock) == Bob)
  - reveal:
    show: {view: store, command: plain}

  - scene: {}
  - until: leader() == n1 && all(n => applied(n) >= 8)
  - do: [alice@n1$ put order new, wait 100ms]
  - expect: mod(n1, order) == 2
  - say:
      en: "On a new cluster, Alice orders from Bob’s shop. The *mod_revision* of `order`, 2, is the revision of its last write."
      zh: "换一个新集群，Alice 在 Bob 的店里下单。`order` 的 *mod_revision* 是 2，即它最近一次写入的 revision。"
    draw: [+modRevisions]
    show: store
    button: {en: "Alice pays", zh: "Alice 付款"}
  - do: |
      a1 = alice@n1$ txn <<EOF
      mod("order") = "2"

      put order paid

      get order

      EOF
  - until: last(n2) > commit(n1) && last(n3) > commit(n1)
  - do: wait 3ms
  - expect: waits(a1) && all(n => last(n) == 10 && commit(n) == 9)
  - say:
      en: "Alice sends a txn: if the mod_revision of `order` is still 2, mark it `paid`."
      zh: "Alice 发出事务：如果 `order` 的 mod_revision 仍是 2，就改为 `paid`（已付款）。"
    show: {view: store, command: a1}
    button: {en: "Crash n1", zh: "让 n1 宕机"}
  - do: stop n1
  - until: failed(a1)
  - expect: kv(n2, order) == new
  - say:
      en: "n1 crashes before it responds. Alice cannot know whether her txn will take effect."
      zh: "n1 还没响应就宕机了，Alice 无从得知事务会不会生效。"
    show: {view: store, command: a1}
  - until: leader() == n2 && all(n => kv(n, order) == paid)
  - say:
      en: "The txn had reached n2, which now leads and commits it: `order` is `paid`. Nobody tells Alice."
      zh: "事务此前已复制到 n2。n2 当选后提交了事务，`order` 变为 `paid`，但 Alice 并不知道。"
    show: {view: store, command: a1}
    button: {en: "Bob ships the order", zh: "Bob 发货"}
  - do: [b1 = bob@n3$ put order shipped, wait 150ms]
  - expect: ok(b1) && mod(n2, order) == 4
  - say:
      en: "Meanwhile, Bob sends the goods and sets `order` to `shipped`."
      zh: "这时，Bob 发了货，把 `order` 改成 `shipped`（已发货）。"
    show: {view: store, command: b1}
    button: {en: "Alice retries", zh: "Alice 重试"}
  - do: |
      a2 = alice@n2$ txn <<EOF
      mod("order") = "2"

      put order paid

      get order

      EOF
      wait 3ms
  - expect: waits(a2)
  - ask:
      en: "Alice sends the same txn again. Which value will `order` have afterwards?"
      zh: "Alice 把同一个事务原样再发一次。之后 `order` 的值是什么？"
    id: retriedTxn
    show: {view: store, command: a2}
    answers:
      - text: {en: "`paid`: to etcd it is a new request", zh: "`paid`：etcd 把它当作新请求"}
        why:
          en: "It is new, and a plain put would undo Bob's change. The compare prevents that."
          zh: "这确实是新请求，换成普通 put 就会覆盖 Bob 的修改，但事务有条件把关。"
      - text: {en: "`shipped`: etcd detects the duplicate", zh: "`shipped`：etcd 能识别重复请求"}
        why:
          en: "etcd does not deduplicate requests. The retry gets a log entry of its own."
          zh: "etcd 不会对请求去重，重试会产生一个新的条目。"
      - text: {en: "`shipped`: the compare is false", zh: "`shipped`：条件已不成立"}
        isRight: true
        why:
          en: "The mod_revision of `order` is 4, no longer 2, so Alice’s txn takes its failure branch."
          zh: "`order` 的 mod_revision 已经是 4，不再是 2，所以 Alice 的事务走了 failure 分支。"
  - do: wait 150ms
  - expect: prints(a2) == 'FAILURE order shipped' && rev(n2) == 4
  - reveal:
    show: {view: store, command: a2}
  - say:
      en: "The retry did no harm. But FAILURE does not tell Alice whether her payment took effect."
      zh: "重试没有改坏数据。但仅凭 FAILURE，Alice 无法判断之前的付款是否生效。"
    show: {view: store, command: a2}
    button: {en: "Alice closes the order", zh: "Alice 关闭订单"}
  - do: |
      t1 = alice@n2$ txn <<EOF
      create("/req/41") = "0"

      put order closed
      put /req/41 done


      EOF
      wait 150ms
  - expect: mod(n2, order) == 5 && create(n2, '/req/41') == 5
  - say:
      en: "Alice’s next txn has a key of its own, `/req/41`. If that key is absent, the txn both creates it and closes the order."
      zh: "Alice 的下一个事务有个专属的 key：`/req/41`。仅当这个 key 不存在时，事务才会创建它并关闭订单。"
    show: {view: store, command: t1}
    draw: [-modRevisions]
  - ask:
      en: "Suppose that Alice missed this response too. She will send the same txn again. What does the new response tell her?"
      zh: "假设这次的响应也丢了，Alice 把同一个事务再发一次。她能从新的响应得知什么？"
    id: retryWithRequestKey
    show: {view: store, command: t1}
    answers:
      - text: {en: "SUCCESS: the order is closed once more", zh: "SUCCESS：订单又关闭了一次"}
        why:
          en: "A plain put would write again. This txn checks its compare first, and now the key exists."
          zh: "普通的 put 才会再写一次。事务要先判断条件，而此时 key 已经存在。"
      - text: {en: "FAILURE: her first attempt took effect", zh: "FAILURE：上一次已经生效"}
        isRight: true
        why:
          en: "The retry finds `/req/41` and changes nothing. Only her own txn writes that key, so she knows that it took effect."
          zh: "重试发现 `/req/41` 已存在，什么也不改。只有她自己的事务会写这个 key，可见上一次已经生效。"
      - text: {en: "FAILURE: again, she cannot be sure", zh: "FAILURE：仍不知是否生效"}
        why:
          en: "Anyone’s write to the order could make the earlier compare false. This key belongs to her request alone."
          zh: "之前那个条件，谁改了订单都会让它不成立；而这个 key 只属于她的这次请求。"
  - do: |
      t2 = alice@n2$ txn <<EOF
      create("/req/41") = "0"

      put order closed
      put /req/41 done


      EOF
      wait 150ms
  - expect: prints(t2) == FAILURE && rev(n2) == 5 && kv(n2, order) == closed
  - reveal:
    show: {view: store, command: t2}
  - say:
      en: "A txn is *atomic*: both keys changed together, at revision 5. So if `/req/41` exists, the order was closed too."
      zh: "事务是*原子的*：两个 key 在 revision 5 一起写入。所以只要 `/req/41` 存在，就说明订单也关闭了。"
    show: store
challenge:
  text:
    en: "In one `txn…`{prompt}, set `order` to `paid` and create `/req/42`. Then send the same transaction again: it must change nothing."
    zh: "用一个 `txn…`{prompt} 把 `order` 改为 `paid`，并创建 `/req/42`。再原样发一次：这次不能改动任何数据。"
  why:
    en: "The request's key is written atomically with the order, so it exists exactly if the request counted. A retry that checks it is idempotent."
    zh: "请求的 key 与订单是原子写入的，key 存在就说明请求已生效。重试时先检查这个 key，就能保证幂等。"
  show: store
  draw: [links, roles, clients, storeDetails]
  steps:
    - until: leader() == n1 && all(n => applied(n) >= 8)
    - do: [n1$ put order new, wait 300ms]
  goal: retried() && kv(n1, order) == paid && ver(n1, order) == 2 && mod(n1, '/req/42') == mod(n1, order) && rev(n1) == mod(n1, order)
  allowed: [write]
  # It would write the order outside the transaction.
  hiddenActions: [put]
  limit: 10m
  hints:
    - en: "In `txn…`{prompt}, both puts go under Then, whose + adds a row. If needs a compare that holds only the first time."
      zh: "在 `txn…`{prompt} 里，两个 put 都填在“那么”下，点 + 可以加一行。“如果”要填一个只有第一次才成立的条件。"
    - en: "A key's create_revision is 0 only while that key does not exist."
      zh: "只有 key 不存在时，它的 create_revision 才是 0。"
    - en: "Write both keys only if the create_revision of `/req/42` is 0. Then open `txn…`{prompt} again, and run it unchanged."
      zh: "仅当 `/req/42` 的 create_revision 为 0 时才写入两个 key。然后再打开 `txn…`{prompt}，原样执行一次。"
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
        en: "The order was written twice, which could undo another client's change. Start over, with a condition that only the first attempt meets."
        zh: "order 被写了两次，这可能覆盖其他客户端的修改。请重新开始，加上一个只有第一次才成立的条件。"
    - when: ver(n1, order) == 2 && mod(n1, '/req/42') != mod(n1, order)
      text:
        en: "The order was written without /req/42. Start over, and write both in one transaction."
        zh: "order 写入了，/req/42 却没有同时写入。请重新开始，把两者放进同一个事务。"
    - when: ver(n1, order) == 2 && kv(n1, order) == paid && rev(n1) == mod(n1, order)
      text:
        en: "Both keys are written. Now send exactly the same transaction again."
        zh: "两个 key 都已写入。现在把同一个事务原样再发一次。"
