title: {en: "Replacing a failed member", zh: "替换故障节点"}
chapter: 6
minutes: 5
clients: {alice: Alice}
summary:
  en: "Remove the failed member, add a learner, then promote it. A new voter can raise the quorum even before it runs; a learner never does."
  zh: "先移除故障节点，再添加 Learner，最后提升。新的投票节点还没运行就可能抬高多数派的门槛，Learner 则不会。"
scenario: {electionTimeouts: {1: [10], 2: [14], 3: [18], 4: [19]}}
steps:
  # etcd accepts a membership change only from a member that has been connected to a quorum for 5 s.
  - until: leader() == n1 && since() >= 6500ms
  - do: [stop n3, wait 300ms]
  - say:
      en: "n3 has crashed. Alice, who runs this cluster, thinks it safest to add a replacement first."
      zh: "n3 宕机了。负责运维的 Alice 觉得，先添加新节点、再移除 n3 最保险。"
    of: stage
    draw: [links, roles, clients]
    button: "`member add n4`"
  - do: early = alice@n1$ member add n4 --peer-urls=http://n4:2380
  - until: failed(early)
  - do: wait 100ms
  - expect: 'error(early) == "etcdserver: unhealthy cluster" && voters() == 3'
  - say:
      en: "Alice’s request fails: with n3 down, etcd considers the cluster unhealthy. Let us see what this check prevents."
      zh: "Alice 的请求失败了：n3 宕机，etcd 认为集群不健康（unhealthy cluster）。我们来看看这项检查在防什么。"
    of: stage
    button: {en: "Restart n3", zh: "重启 n3"}
  - do: [start n3, wait 6s]
  - say:
      en: "n3 has been back for more than 5 s, so etcd considers the cluster healthy again."
      zh: "n3 恢复运行已超过 5 秒，etcd 认为集群又健康了。"
    of: stage
    draw: [-clients, +elapsed]
    button: "`member add n4`"
  - do:
      - add = alice@n1$ member add n4 --peer-urls=http://n4:2380
      - wait 300ms
  - expect: ok(add) && commit(n1) == 2 && voters() == 4 && isVoter(n4) && role(n4) == stopped
  - say:
      en: "This time entry 2, a *config* entry, adds the new member. But suppose that it never starts."
      zh: "这次条目 2（*成员变更*条目）添加了新节点，但假设新节点一直没能启动。"
    of: n4
    draw: [+clients, -elapsed, +log, +commit, +internalEntries]
    button: {en: "Crash n3", zh: "让 n3 宕机"}
  - do: [stop n3, wait 20ms]
  - ask:
      en: "n3 has crashed again, and n4 never started. Can the other two still commit?"
      zh: "n3 再次宕机，n4 从未启动。剩下的两个节点还能提交吗？"
    id: addedFirst
    of: stage
    answers:
      - text: {en: "Yes, once Alice removes n3", zh: "能，先移除 n3 就行"}
        why: {en: "A removal is a log entry too, and needs three of the four voters.", zh: "移除节点也要提交一个条目，同样需要 4 个节点中的 3 个。"}
      - text: {en: "Yes, n4 does not count yet", zh: "能，n4 启动后才计入"}
        why: {en: "A voter counts as soon as the change is applied, whether it runs or not.", zh: "成员变更一经应用，新节点就计入总数，与是否启动无关。"}
      - text: {en: "No, they are too few", zh: "不能，节点数不够"}
        isRight: true
        why: {en: "A new member is a voter even before it starts, and four voters need three. `pet=cat` has two copies, so Alice waits.", zh: "新节点没启动也算投票节点，4 个节点需要 3 票。`pet=cat` 只有 2 份副本，Alice 只能等待。"}
  - do: [w1 = alice@n1$ put pet cat, wait 200ms]
  - expect: waits(w1) && quorum() == 3 && last(n2) == 3 && commit(n1) == 2
  - reveal:
    of: log
    button: {en: "Ask n1 to remove n3", zh: "请求 n1 移除 n3"}
  - do: [remove = alice@n1$ member remove $n3, wait 200ms]
  - expect: waits(remove) && last(n2) == 4 && commit(n1) == 2
  - say:
      en: "Alice’s `member remove` goes into the log too, as entry 4. With only two copies, it cannot be committed either."
      zh: "Alice 的 `member remove` 也要写日志，就是条目 4。这个条目只有 2 份副本，同样无法提交。"
    of: log
  - until: failed(w1) && failed(remove)
  - expect: leader() == 0 && voters() == 4 && quorum() == 3
  - say:
      en: "The leader steps down, and Alice’s request times out. With two of four voters running, nothing can be committed."
      zh: "Leader 退位，Alice 的请求也超时了。4 个投票节点只有 2 个在运行，集群什么都提交不了。"
    of: stage

  - scene: {}
  - until: leader() == n1 && since() >= 6500ms
  - do: [stop n3, wait 300ms]
  - say:
      en: "We start again with three members, and n3 has crashed. This time, Alice removes it first."
      zh: "从头再来：还是 3 个节点，n3 宕机了。这次 Alice 先移除它。"
    of: stage
    draw: [-log]
    button: {en: "Ask n1 to remove n3", zh: "请求 n1 移除 n3"}
  - do: [removed = alice@n1$ member remove $n3, wait 200ms]
  - expect: ok(removed) && voters() == 2 && !isVoter(n3)
  - say:
      en: "n1 and n2 commit the removal. They are now the only voters."
      zh: "n1 和 n2 提交了这次移除。现在投票节点只剩这两个。"
    of: stage
    button: "`member add n4 --learner`"
  - do:
      - learner = alice@n1$ member add n4 --peer-urls=http://n4:2380 --learner
      - wait 200ms
  - expect: ok(learner) && voters() == 2 && isLearner(n4) && role(n4) == stopped
  - ask:
      en: "n4 is added as a *learner*, a member without a vote, and has not started yet. Does a put succeed?"
      zh: "n4 以 *Learner*（不投票的节点）的身份加入，尚未启动。现在 put 能成功吗？"
    id: learnerPut
    of: n4
    answers:
      - text: {en: "Yes, n1 and n2 are a quorum", zh: "能，n1 和 n2 就是多数派"}
        isRight: true
        why: {en: "n1 and n2 are still the only voters. Both have the write, so Alice gets OK.", zh: "投票节点仍然只有 n1 和 n2。两者都保存了这次写入，所以 Alice 收到 OK。"}
      - text: {en: "No, a cluster needs three voters", zh: "不能，至少要 3 个投票节点"}
        why: {en: "Two voters can commit. They just tolerate no failure.", zh: "2 个投票节点也能提交，只是不能容忍任何故障。"}
      - text: {en: "No, n4 must catch up first", zh: "不能，要等 n4 追上日志"}
        why: {en: "A commit never waits for a learner.", zh: "提交从不等待 Learner。"}
  - do: [v1 = alice@n1$ put pet cat, wait 200ms]
  - expect: ok(v1) && quorum() == 2
  - reveal:
    of: stage
    draw: [+values]
    button: {en: "Start n4", zh: "启动 n4"}
  - do: start n4
  - until: kv(n4, pet) == cat && match(n1, n4) == last(n1)
  - do: wait 100ms
  - expect: all(n => last(n) == 5 && commit(n) == 5)
  - say:
      en: "n4 has started and copied the log. Entry 5 tells the cluster its name and address, its *attributes* (attrs)."
      zh: "n4 已启动并同步了日志。条目 5 向集群公布它的名称和地址，即*节点信息*（attrs）。"
    of: log
    draw: [+log]
  - ask:
      en: "n4 has caught up. Now n2 will crash, and Alice will send `put pet hen`. When is her write committed?"
      zh: "n4 已追上进度。现在让 n2 宕机，Alice 再执行 `put pet hen`。这次写入何时提交？"
    id: caughtUpLearner
    of: stage
    answers:
      - text: {en: "When n4 has saved a copy", zh: "等 n4 保存了副本"}
        why:
          en: "A quorum is a majority of the voters. A learner’s copy does not count."
          zh: "多数派只算投票节点，Learner 的副本不算数。"
      - text: {en: "When n2 is running again", zh: "等 n2 重新运行起来"}
        isRight: true
        why:
          en: "n1 and n4 have entry 6, but the commit needs both voters. Even a learner that has caught up counts only once it is *promoted*."
          zh: "n1 和 n4 都有条目 6，但还得等另一个投票节点。Learner 即使追上了进度，也要*提升*之后才算数。"
      - text: {en: "When n4 has taken over n2’s vote", zh: "等 n4 接替 n2 投票"}
        why:
          en: "etcd never makes a learner a voter by itself. That change needs a quorum too."
          zh: "etcd 不会自动把 Learner 变成投票节点，而且这种变更同样需要多数派。"
  - do: [stop n2, held = alice@n1$ put pet hen, wait 200ms]
  - expect: waits(held) && isLearner(n4) && match(n1, n4) == 6 && commit(n1) == 5
  - reveal:
    of: log
    button: {en: "Restart n2, promote n4", zh: "重启 n2，提升 n4"}
  - do: [start n2, wait 6s]
  - expect: ok(held) && leader() == n1
  - do: [promote = alice@n1$ member promote $n4, wait 200ms]
  - expect: ok(promote) && voters() == 3 && isVoter(n4) && quorum() == 2
  - say:
      en: "Alice has promoted n4, which etcd allows only once it has caught up. Three voters are running again."
      zh: "Alice 提升了 n4（追上进度后 etcd 才允许提升）。现在又有 3 个投票节点在运行。"
    of: n4
    button: {en: "Crash n2, then put", zh: "让 n2 宕机，再写入"}
  - do: [stop n2, v2 = alice@n1$ put pet dog, wait 200ms]
  - expect: ok(v2) && all(n => kv(n, pet) == dog)
  - say:
      en: "This time n1 and n4 are a quorum, and commit `pet=dog`. The cluster tolerates a failure again."
      zh: "这次 n1 和 n4 构成多数派，提交了 `pet=dog`：集群又能容忍 1 个节点故障了。"
    of: stage
challenge:
  text:
    en: "Grow to five running voters, using the members' menus. At every moment, the cluster must be able to lose one voter."
    zh: "通过节点的菜单，扩容到 5 个运行中的投票节点。任何时刻都要能容忍一个投票节点故障。"
  why:
    en: "Four voters need three, so the fourth had to be running before it counted. A learner makes that possible."
    zh: "4 个投票节点需要 3 票，所以第 4 个必须先运行起来，再计入多数派。Learner 正是为此设计的。"
  draw: [links, roles, clients, log, commit, internalEntries]
  steps:
    - until: leader() == n1 && since() >= 6500ms
  goal: voters() == 5 && count(n => isVoter(n)) == 5
  always: count(n => isVoter(n)) > quorum()
  allowed: [member, start, write]
  limit: 5m
  hints:
    - en: "A new voter raises the quorum before it has started. A learner does not."
      zh: "新的投票节点还没启动就会抬高多数派的门槛，Learner 则不会。"
    - en: "Add a learner from the leader's menu, which also starts it. Promote it from its own menu, and repeat."
      zh: "从 Leader 的菜单添加 Learner（会自动启动），再从它自己的菜单提升为投票节点，然后重复一遍。"
    - en: "`member add` needs a quorum of the enlarged cluster that has been connected for five seconds. n1, n2 and n3 are enough, so you need not wait after promoting n4."
      zh: "`member add` 要求连通满 5 秒的投票节点足以构成扩容后的多数派。n1、n2、n3 已经够了，提升 n4 之后不必等待。"
  solution:
    - do:
        - n1$ member add n4 --peer-urls=http://n4:2380 --learner
        - wait 200ms
        - start n4
        - wait 1s
        - n1$ member promote $n4
        - wait 200ms
        - n1$ member add n5 --peer-urls=http://n5:2380 --learner
        - wait 200ms
        - start n5
        - wait 1s
        - n1$ member promote $n5
        - wait 200ms
  temptation:
    - do:
        - n1$ member add n4 --peer-urls=http://n4:2380
        - wait 200ms
  missed:
    - when: count(n => isVoter(n)) <= quorum() && voters() == 2
      text: {en: "Two voters tolerate no failure.", zh: "只剩 2 个投票节点，不能容忍任何故障。"}
    - when: count(n => isVoter(n)) <= quorum()
      text:
        en: "The new voter counted before it was running. Until it started, one failure would have stopped all writes."
        zh: "新节点还没运行就计入了多数派。在它启动之前，只要一个节点故障就无法写入。"
