# Assumes only the introduction.
title: {en: "Service discovery and configuration", zh: "服务发现与配置中心"}
chapter: 5
minutes: 6
clients: {web1: web1, web2: web2, balancer: {en: "Balancer", zh: "负载均衡器"}, you: {en: "You", zh: "你"}}
summary:
  en: "Servers register under a prefix, each with its own lease. Others read those keys at one revision, then watch from the next. Settings work the same way, without a lease."
  zh: "服务器把地址注册到同一前缀下，各自绑定租约；使用方先读取，再从响应的 revision 加 1 开始 watch。配置也这样下发，只是不绑定租约。"
scenario: {electionTimeouts: {1: [10], 2: [13], 3: [17]}}
steps:
  - &ready
    until: leader() == n1 && all(n => applied(n) >= 1) && now() >= 1.3s
  - expect: all(n => keys(n, '') == 0)
  - say:
      en: "A shop has two servers, web1 and web2. Its *load balancer* sends visitors to them, so it needs their addresses."
      zh: "网店有两台服务器 web1 和 web2。*负载均衡器*要把访客分给它们，就得知道它们的地址。"
    of: stage
    draw: [links, roles, clients]
    button: {en: "Start web1", zh: "启动 web1"}
  - do: [lease1 = web1@n3$ lease grant 10, wait 100ms]
  - expect: ok(lease1) && all(n => leases(n) == 1)
  - say:
      en: "To announce itself, web1 first gets a *lease*: a countdown with a time to live (*TTL*) of 10 seconds."
      zh: "为了让别人找到自己，web1 先申请一个*租约*（lease），相当于一个倒计时，存活时间（*TTL*）为 10 秒。"
    of: stage
    button: {en: "Put web1’s address", zh: "写入 web1 的地址"}
  - do: ["first = web1@n3$ put /services/shop/web1 10.0.0.1 --lease=$lease1", wait 100ms]
  - expect: ok(first) && kv(n1, '/services/shop/web1') == '10.0.0.1' && leaseOf(n1, '/services/shop/web1')
  - say:
      en: "web1 *registers*: it puts its address with `--lease=ID`, so this key lasts only as long as the lease."
      zh: "web1 把自己的地址写入一个 key，这叫*注册*。`--lease=ID` 把 key 绑定到租约上，到期就删除。"
    show: {view: store, command: first}
    button: {en: "Keep the lease alive", zh: "让 web1 定期续约"}
  - do: [wait 2s, renew1 = web1@n3$ lease keep-alive $lease1, wait 100ms]
  - expect: waits(renew1) && prints(renew1) != '' && rev(n1) == 2
  - say:
      en: "Every few seconds, web1 *renews* the lease with a *keep-alive* message, which restarts the countdown."
      zh: "web1 每隔几秒就*续约*（keep-alive）一次，让倒计时重新开始。"
    show: store
    button: {en: "Look up the servers", zh: "查询有哪些服务器"}
  - do: [list = balancer@n1$ get /services/shop/ --prefix, wait 100ms]
  - expect: prints(list) == '/services/shop/web1 10.0.0.1' && rev(n1) == 2
  - say:
      en: "At revision 2, the balancer gets the *range* of keys with the *prefix* `/services/shop/`, and finds one address."
      zh: "负载均衡器在 revision 2 读取以 `/services/shop/` 为*前缀*的 key *范围*，查到一个地址。"
    show: {view: store, command: list}
    button: {en: "Start web2", zh: "启动 web2"}
  - do:
      - lease2 = web2@n2$ lease grant 10
      - wait 100ms
      - second = web2@n2$ put /services/shop/web2 10.0.0.2 --lease=$lease2
      - wait 100ms
  - expect: all(n => create(n, '/services/shop/web2') == 3) && leaseOf(n1, '/services/shop/web2') != leaseOf(n1, '/services/shop/web1')
  - say:
      en: "web2 registers at revision 3, with a lease of its own."
      zh: "web2 也申请了自己的租约，在 revision 3 完成注册。"
    show: {view: store, command: second}
  - expect: prints(list) == '/services/shop/web1 10.0.0.1' && keys(n1, '/services/shop/') == 2
  - say:
      en: "The balancer’s card lists the keys that it knows. A get answers only once, so the new server is missing."
      zh: "负载均衡器的卡片列出了它已知的 key。get 只返回一次结果，所以列表里少了新服务器。"
    of: stage
    draw: [+knownKeys]
  - ask:
      en: "Only now will the balancer watch the prefix, from revision 3 (`--rev=3`). Which servers will the watch report?"
      zh: "负载均衡器现在才去 watch 这个前缀，并指定从 revision 3 开始（`--rev=3`）。它会收到哪些服务器的注册通知？"
    id: lateWatch
    show: store
    answers:
      - text: {en: "Neither server", zh: "两台都收不到"}
        why: {en: "That happens only if the watch names no revision.", zh: "不指定 revision 才会漏掉 web2。"}
      - text: {en: "Only web2", zh: "只有 web2"}
        isRight: true
        why:
          en: "etcd keeps past changes, so it sends revision 3 to the balancer as an event (the dot)."
          zh: "etcd 保留着修改历史，把 revision 3 的修改作为事件（圆点）补发给了负载均衡器。"
      - text: {en: "Both servers", zh: "web1 和 web2"}
        why: {en: "web1 registered before revision 3.", zh: "web1 在 revision 3 之前就注册了。"}
  - do:
      - renew2 = web2@n2$ lease keep-alive $lease2
      - wait 100ms
      - w = balancer@n1$ watch /services/shop/ --prefix --rev=3
      - wait 300ms
  - expect: prints(w) == 'PUT /services/shop/web2 10.0.0.2'
  - reveal:
    show: {view: store, command: w}
  - expect: waits(w) && rev(n1) == 3
  - say:
      en: "The balancer missed nothing: its get read at revision 2, so it watched from the next one, revision 3."
      zh: "负载均衡器的 get 读到 revision 2，watch 紧接着从 revision 3 开始，所以没有遗漏。"
    of: stage
  - ask:
      en: "web1 is about to lose its network connection. When will the balancer be told?"
      zh: "web1 马上要断网了。负载均衡器什么时候会得到通知？"
    id: lostServer
    show: store
    answers:
      - text: {en: "As soon as the connection drops", zh: "连接一断开就通知"}
        why: {en: "A lost connection does not end a lease: web1 might reconnect.", zh: "连接断开不会终止租约，web1 还可能连回来。"}
      - text: {en: "Not until web1 deletes its key", zh: "等 web1 自己删除 key"}
        why: {en: "That would be so without a lease.", zh: "没有绑定租约才会这样。"}
      - text: {en: "Several seconds after it is cut off", zh: "断网几秒之后"}
        isRight: true
        why:
          en: "web1’s keep-alives no longer arrived, so its lease expired. etcd deleted its key, and the watch told the balancer."
          zh: "web1 的续约中断，租约过期。etcd 删除了它的 key，watch 随即通知了负载均衡器。"
  - do: [isolate client web1, wait 6s]
  - expect: all(n => keys(n, '/services/shop/') == 2) && prints(w) == 'PUT /services/shop/web2 10.0.0.2'
  - say:
      en: "web1 cannot renew its lease, but it stays on the balancer’s list while the countdown runs."
      zh: "web1 无法续约了，但倒计时还没走完，所以仍留在负载均衡器的列表里。"
    of: stage
  - until: prints(w) == 'PUT /services/shop/web2 10.0.0.2 DELETE /services/shop/web1'
    within: 5s
  - do: wait 50ms
  - expect: all(n => keys(n, '/services/shop/') == 1 && leases(n) == 1)
  - reveal:
    show: {view: store, command: w}
  - expect: kv(n1, '/services/shop/web2') == '10.0.0.2' && waits(renew2)
  - say:
      en: "The balancer now lists only web2, and nobody edited its list by hand: this is *service discovery*."
      zh: "负载均衡器的列表里只剩 web2，全程不用人工修改，这就是*服务发现*。"
    of: stage

  - scene: {uneven: {1-2: 0.04}}
  - *ready
  - do: [ten = you@n1$ put discount 10%, wait 200ms]
  - expect: ok(ten) && mod(n1, discount) == 2 && !leaseOf(n1, discount)
  - say:
      en: "On a new cluster, you put a setting of the shop, `discount=10%`. It has no lease, so it stays."
      zh: "换一个新集群，你写入网店的优惠配置 `discount=10%`。它不绑定租约，会一直保留。"
    show: {view: store, command: ten}
    id: configuration
    button: {en: "Start both web servers", zh: "启动两台 Web 服务器"}
  - do:
      - get1 = web1@n3$ get discount
      - get2 = web2@n2$ get discount
      - wait 200ms
      - watch1 = web1@n3$ watch discount --rev=3
      - watch2 = web2@n2$ watch discount --rev=3
      - wait 200ms
  - expect: prints(get1) == 'discount 10%' && prints(get2) == prints(get1) && waits(watch1) && waits(watch2)
  - say:
      en: "web1 and web2 have each read `10%`, and now watch the key from the next revision."
      zh: "web1 和 web2 都读到了 `10%`，并从下一个 revision 开始 watch 这个 key。"
    of: stage
  - ask:
      en: "You will change `discount` to `25%`, and wait for OK. How do web1 and web2 learn the new value?"
      zh: "你要把 `discount` 改成 `25%`，并等待 OK。web1 和 web2 怎样得知新值？"
    id: configDelay
    show: store
    answers:
      - text: {en: "etcd tells them, independently of your OK", zh: "etcd 通知它们，与返回 OK 互不等待"}
        isRight: true
        why:
          en: "You have your OK, but web2 still has `10%`. A put does not wait for watches."
          zh: "你已收到 OK，web2 手里却还是 `10%`。put 不会等 watch 通知送达。"
      - text: {en: "etcd tells them before it sends your OK", zh: "etcd 先通知到它们，再返回 OK"}
        why: {en: "OK means that a majority of etcd’s members has saved the write.", zh: "OK 只表示 这次写入已在 etcd 的多数派上落盘。"}
      - text: {en: "They read it after you restart them", zh: "你重启服务器，让它们重新读取"}
        why: {en: "Their watches tell them while they run.", zh: "有了 watch，运行中就能收到通知。"}
  - do: change = you@n1$ put discount 25%
  - until: ok(change) && prints(watch1) != ''
  - do: wait 2ms
  - expect: ok(change) && prints(watch1) == 'PUT discount 25%' && prints(watch2) == ''
  - reveal:
    of: stage
  - do: wait 100ms
  - expect: prints(watch2) == prints(watch1)
  - say:
      en: "Now web2 knows too: one put has changed every server’s *configuration*, without a restart."
      zh: "web2 也收到了。一次 put 就更新了所有服务器的配置，不用重启，这就是*配置中心*。"
    of: stage
challenge:
  text:
    en: "web1 is back. Register `10.0.0.1` as `/services/shop/web1`, so that the key expires if web1 fails again. Begin with a lease of 300 s: `lease grant 300`{prompt}."
    zh: "web1 恢复了。把 `10.0.0.1` 注册到 `/services/shop/web1`，并且 web1 再出故障时 key 要能自动过期。先申请 300 秒的租约：`lease grant 300`{prompt}。"
  why:
    en: "An expired lease cannot be renewed. A server that comes back gets a new lease, puts its key again, and keeps renewing."
    zh: "过期的租约无法续约。服务器恢复后，要申请新租约、重新写入 key，然后持续续约。"
  show: store
  draw: [links, roles]
  steps:
    - *ready
    # Nobody renews web2's lease during the attempt, so it must outlast the limit.
    - do:
        - lease1 = web1@n1$ lease grant 2
        - lease2 = web2@n2$ lease grant 3600
        - wait 100ms
        - web2@n2$ put /services/shop/web2 10.0.0.2 --lease=$lease2
        - wait 100ms
        - web1@n1$ put /services/shop/web1 10.0.0.1 --lease=$lease1
        - wait 100ms
    - until: all(n => keys(n, '/services/shop/') == 1)
    - do: wait 100ms
    - expect: rev(n1) == 4 && mod(n1, '/services/shop/web2') == 2
  goal: kv(n1, '/services/shop/web1') == '10.0.0.1' && leaseOf(n1, '/services/shop/web1') && leaseOf(n1, '/services/shop/web1') != leaseOf(n1, '/services/shop/web2')
  always: mod(n1, '/services/shop/web2') == 2
  allowed: [write, lease]
  # It would put a colour, without a lease.
  hiddenActions: [put]
  limit: 15m
  hints:
    - en: "`lease grant 300`{prompt} creates a lease of 300 seconds, and prints its ID. The put must name that ID with `--lease`."
      zh: "`lease grant 300`{prompt} 会创建一个 300 秒的租约，并输出它的 ID。put 时要用 `--lease` 带上这个 ID。"
    - en: "Run `put /services/shop/web1 10.0.0.1 --lease=ID`{prompt}, with your new lease in place of ID."
      zh: "执行 `put /services/shop/web1 10.0.0.1 --lease=ID`{prompt}，把 ID 换成你刚申请的租约。"
  solution:
    - do: [new = n1$ lease grant 300, wait 100ms, "n1$ put /services/shop/web1 10.0.0.1 --lease=$new", wait 100ms]
  temptation:
    - do: ["n1$ put /services/shop/web1 10.0.0.1", wait 100ms]
  missed:
    - when: mod(n1, '/services/shop/web2') != 2
      text:
        en: "You changed web2’s registration. Start over, and leave its key and its lease alone."
        zh: "你改动了 web2 的注册信息。重新开始，不要动它的 key 和租约。"
    - when: ver(n1, '/services/shop/web1') && !leaseOf(n1, '/services/shop/web1')
      text:
        en: "This key has no lease, so it would stay forever. Put it again, with `--lease=` and the ID of a new lease."
        zh: "这个 key 没有绑定租约，永远不会过期。再 put 一次，加上 `--lease=` 和新租约的 ID。"
    - when: leaseOf(n1, '/services/shop/web1') == leaseOf(n1, '/services/shop/web2')
      text:
        en: "That is web2’s lease, so the key would stay as long as web2 runs. Put it again, with a lease of its own."
        zh: "这是 web2 的租约：只要 web2 还在，这个 key 就不会过期。换成 web1 自己的租约再 put 一次。"
    - when: ver(n1, '/services/shop/web1')
      text:
        en: "The lease is right, but the value must be web1’s address, `10.0.0.1`."
        zh: "租约对了，但值应该是 web1 的地址 `10.0.0.1`。"
    - when: keys(n1, '') > 1
      text:
        en: "The store has another key, but web1’s is still missing: `/services/shop/web1`."
        zh: "存储里多了别的 key，但还缺 web1 的 `/services/shop/web1`。"
    - when: leases(n1) > 1
      text:
        en: "You have a lease. Now put the key, with `--lease=` and that lease’s ID."
        zh: "租约有了。现在 put 这个 key，并加上 `--lease=` 和租约的 ID。"
    - when: applied(n1) > 6
      text:
        en: "web1 has neither a key nor a lease now. Begin with `lease grant 300`."
        zh: "web1 现在既没有 key，也没有租约。先执行 `lease grant 300`。"
