title: {en: "Transactions: one lock, one retry", zh: "事务：一把锁，一次重试"}
chapter: 4
minutes: 6
scenario: {electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "Clients A (at n2) and B (at n3) both want a lock. Each sends a transaction: if /lock does not exist, put my name in it, else get it."
      zh: "客户端 A（连 n2）和 B（连 n3）争同一把锁，各发一个事务：如果 /lock 不存在，就写入自己的名字，否则读取它。"
    of: stage
  - ask:
      en: "Both send it in the same millisecond. What is the result?"
      zh: "两个事务在同一毫秒发出，结果会怎样？"
    of: stage
    answers:
      - text: {en: "Neither gets it: they conflict", zh: "都拿不到：两者冲突"}
        why:
          en: "Transactions are applied one at a time, so the first in the log finds no key."
          zh: "事务是逐条应用的，日志里靠前的那个一定看不到这个 key。"
      - text: {en: "Both get the lock: each member sees no /lock", zh: "都拿到锁：各自的节点上都没有 /lock"}
        why:
          en: "The condition is checked when the entry is applied, not when the request arrives."
          zh: "条件是在应用条目时判断的，而不是在收到请求时。"
      - text: {en: "Exactly one gets it", zh: "恰好一个拿到锁"}
        isRight: true
        why:
          en: "Every member applies the two entries in the same order, and gets the same result."
          zh: "每个节点都按相同的顺序应用这两个条目，结果也就相同。"
  - do: |
      la = n2$ txn <<EOF
      create("/lock") = "0"

      put /lock A

      get /lock

      EOF
      lb = n3$ txn <<EOF
      create("/lock") = "0"

      put /lock B

      get /lock

      EOF
      wait 300ms
  - expect:
      - prints(la) == 'SUCCESS OK'
      - prints(lb) == 'FAILURE /lock A'
      - all(n => kv(n, '/lock') == A && rev(n) == 2 && applied(n) == 3)
  - say:
      en: 'A''s entry came first. For B, the compare `create("/lock") = "0"`, which means that the key does not exist, was false. So its failure branch ran and read who holds the lock.'
      zh: 'A 的条目排在前面。轮到 B 时，条件 `create("/lock") = "0"`（即 key 不存在）已不成立，于是执行 failure 分支，读到锁在谁手里。'
    show: {view: inspector, command: lb}
  - do:
      - n1$ put stock 10
      - wait 300ms
  - expect: mod(n1, stock) == 3
  - say:
      en: "A shop has stock=10, last written at revision 3: its mod_revision. A sells one: if mod_revision is still 3, put 9, else get it. n1 will crash before it responds."
      zh: "库存 stock=10，最后一次修改发生在 revision 3，即 mod_revision 为 3。A 卖出一件：如果 mod_revision 仍是 3，就写入 9，否则读取。n1 会在响应之前宕机。"
    of: keys
    show: keys
  - do: |
      cut 2,3>1
      a1 = n1$ txn <<EOF
      mod("stock") = "3"

      put stock 9

      get stock

      EOF
      wait 60ms
      stop n1
      heal
  - until: failed(a1) && leader() == n2 && kv(n2, stock) == 9
  - do: |
      wait 300ms
      b1 = n2$ txn <<EOF
      mod("stock") = "4"

      put stock 5

      get stock

      EOF
      wait 300ms
  - expect:
      - prints(b1) == 'SUCCESS OK'
      - kv(n2, stock) == 5 && mod(n2, stock) == 5
  - ask:
      en: "A got an error, but its write was committed. B then sold four: stock=5. A retries the same transaction. What is stock afterwards?"
      zh: "A 收到了报错，但写入其实已提交。随后 B 又卖出四件，stock=5。现在 A 原样重试那个事务，之后 stock 是多少？"
    of: keys
    show: keys
    answers:
      - text: {en: "9: to etcd it is a new request", zh: "9：对 etcd 来说这是新请求"}
        why:
          en: "It is new, and a plain put would undo B's sale. The condition prevents that."
          zh: "它确实是新请求，换成普通 put 就会覆盖 B 的修改；但条件挡住了它。"
      - text: {en: "5: etcd detects the duplicate", zh: "5：etcd 能识别重复请求"}
        why:
          en: "etcd does not deduplicate requests. The retry gets a log entry of its own."
          zh: "etcd 不会对请求去重，重试会产生一个新的条目。"
      - text: {en: "5: the condition is now false", zh: "5：条件已不成立"}
        isRight: true
        why:
          en: "stock has changed since revision 3, so the failure branch runs."
          zh: "stock 在 revision 3 之后被改过，所以执行的是 failure 分支。"
  - do: |
      a2 = n2$ txn <<EOF
      mod("stock") = "3"

      put stock 9

      get stock

      EOF
      wait 300ms
  - expect:
      - prints(a2) == 'FAILURE stock 5'
      - kv(n2, stock) == 5 && rev(n2) == 5
  - say:
      en: "The retry did no harm. But stock=5 does not tell A whether its first attempt counted. That takes a key for each request."
      zh: "重试没有造成损害。但仅凭 stock=5，A 无法判断第一次是否生效；这需要给每个请求配一个专属的 key。"
    show: {view: inspector, command: a2}
  - do: |
      t = n2$ txn <<EOF
      create("/req/41") = "0"

      put /req/41 done


      EOF
      wait 300ms
  - expect: prints(t) == 'SUCCESS OK'
  - say:
      en: 'To send this one yourself, enter `txn -i`. It asks for the compares, `create("/req/41") = "0"`; the success requests, `put /req/41 done`; and the failure requests, none here. An empty line ends each part.'
      zh: '想自己发送这个事务，就输入 `txn -i`。它依次询问条件 `create("/req/41") = "0"`、success 分支 `put /req/41 done` 和 failure 分支（这里留空），每部分以空行结束。'
    show: {view: inspector, command: t}
challenge:
  text:
    en: "In one transaction (`txn -i`), put stock 9 and create /req/42 to record the request. Then send the same transaction again: it must change nothing."
    zh: "用一个事务（`txn -i`）把 stock 改为 9，并创建 /req/42 记录这次请求。然后原样再发一次：这次重试不能改动任何数据。"
  why:
    en: "The request's key is written atomically with the sale, so it exists exactly if the sale counted. A retry that checks it is idempotent."
    zh: "请求的 key 与库存是原子写入的：它存在，就说明这次请求已生效。重试时先检查它，就能保证幂等。"
  show: keys
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
    - do: [n1$ put stock 10, wait 300ms]
  goal: retried() && kv(n1, stock) == 9 && ver(n1, stock) == 2 && mod(n1, '/req/42') == mod(n1, stock) && rev(n1) == mod(n1, stock)
  allowed: [write]
  limit: 10m
  hints:
    - en: "`txn -i` asks for the compares, the success branch and the failure branch. An empty line ends each part."
      zh: "`txn -i` 会依次询问条件、success 分支和 failure 分支，每部分以空行结束。"
    - en: 'The condition `create("/req/42") = "0"` holds only while that key does not exist.'
      zh: '条件 `create("/req/42") = "0"` 只在这个 key 不存在时成立。'
    - en: 'Enter `txn -i`, `create("/req/42") = "0"`, an empty line, `put stock 9`, `put /req/42 done` and two empty lines. Then do it all again.'
      zh: '依次输入 `txn -i`、`create("/req/42") = "0"`、一个空行、`put stock 9`、`put /req/42 done` 和两个空行；然后完整地再做一遍。'
  solution:
    - &guarded
      do: |
        n1$ txn <<EOF
        create("/req/42") = "0"

        put stock 9
        put /req/42 done


        EOF
        wait 300ms
    - *guarded
  temptation:
    - &unguarded
      do: |
        n1$ txn <<EOF

        put stock 9
        put /req/42 done


        EOF
        wait 300ms
    - *unguarded
  missed:
    - when: ver(n1, stock) > 2
      text:
        en: "stock was written twice, which could undo another client's sale. Try again, with a condition that only the first attempt meets."
        zh: "stock 被写了两次，这可能覆盖其他客户端的修改。再试一次，加上一个只有第一次才成立的条件。"
    - when: ver(n1, stock) == 2 && mod(n1, '/req/42') != mod(n1, stock)
      text:
        en: "stock was written without /req/42. Try again, and write both in one transaction."
        zh: "stock 写入了，/req/42 却没有同时写入。再试一次，把两者放进同一个事务。"
    - when: ver(n1, stock) == 2 && kv(n1, stock) == 9 && rev(n1) == mod(n1, stock)
      text:
        en: "Both keys are written. Now send exactly the same transaction again."
        zh: "两个 key 都已写入。现在把同一个事务原样再发一次。"
