title: {en: "Replacing a member: remove it first", zh: "替换故障节点：先移除，再添加"}
chapter: 6
minutes: 7
look: {en: "Count the voters: a quorum is more than half of them.", zh: "留意投票节点的个数：多数派是其中的一半以上。"}
scenario: {electionTimeouts: {1: [10], 2: [14], 3: [18], 4: [19]}}
steps:
  # etcd accepts a membership change only from a member that has been connected to a quorum for 5 s.
  - until: leader() == n1 && since() >= 6500ms
  - say:
      en: "n3 is about to fail. To be safe, we try to add its replacement n4 before we remove n3."
      zh: "n3 即将故障。为了“保险”，我们打算先添加替换它的 n4，再移除 n3。"
    of: n3
  - do:
      - stop n3
      - wait 300ms
      - early = n1$ member add n4 --peer-urls=http://n4:2380
  - until: failed(early)
  - do: wait 100ms
  - expect: 'error(early) == "etcdserver: unhealthy cluster" && voters() == 3'
  - say:
      en: "etcd refuses: “etcdserver: unhealthy cluster”. To see what this check prevents, we restart n3, wait the 5 s that etcd requires, and add n4 again."
      zh: "etcd 拒绝了：etcdserver: unhealthy cluster。这项检查在防什么？我们重启 n3，等够 etcd 要求的 5 秒，再添加一次 n4。"
    of: n1
  - do:
      - start n3
      - wait 6s
      - add = n1$ member add n4 --peer-urls=http://n4:2380
      - wait 300ms
  - expect: ok(add) && voters() == 4 && isVoter(n4) && role(n4) == stopped
  - ask:
      en: "n4 was added, but it never starts: its machine is misconfigured. Now n3 fails for good. Can n1 and n2 still commit?"
      zh: "n4 已加入集群，但机器配置有误，一直没能启动。现在 n3 彻底损坏，n1 和 n2 还能提交吗？"
    of: n4
    answers:
      - text: {en: "Yes, after we remove n3", zh: "能，移除 n3 就行"}
        why: {en: "A removal is a log entry too, and needs three of the four voters.", zh: "移除节点也要提交一个条目，同样需要 4 个节点中的 3 个。"}
      - text: {en: "Yes: n4 counts only once it starts", zh: "能：n4 启动后才计入"}
        why: {en: "A voter counts as soon as the change is applied, whether it runs or not.", zh: "成员变更一经应用，新节点就计入总数，与是否启动无关。"}
      - text: {en: "No: four voters need three", zh: "不能：4 个节点需要 3 票"}
        isRight: true
        why: {en: "Adding n4 raised the quorum from two to three.", zh: "加入 n4 后，多数派从 2 个变成了 3 个。"}
  - do:
      - stop n3
      - w1 = n1$ put x 2
      - remove = n1$ member remove $n3
  - until: failed(w1) && failed(remove)
  - do: wait 100ms
  - expect: leader() == 0 && voters() == 4 && quorum() == 3
  - say:
      en: "The put failed, and so did `member remove`: it needs the quorum that is missing. Unless n3 or n4 starts, only disaster recovery is left."
      zh: "put 失败了，`member remove` 也失败了，因为它同样需要多数派。除非 n3 或 n4 能启动，否则只能做灾难恢复。"
    of: stage
  - scene: {}
  - until: leader() == n1 && since() >= 6500ms
  - say:
      en: "Again, in the right order: when n3 fails, we remove it first. Then we add n4 as a learner, with `member add --learner`."
      zh: "按正确的顺序再来一次：n3 故障后先移除它，再用 `member add --learner` 把 n4 添加为 Learner。"
    of: n3
  - do:
      - stop n3
      - wait 300ms
      - removed = n1$ member remove $n3
      - wait 100ms
      - learner = n1$ member add n4 --peer-urls=http://n4:2380 --learner
      - wait 100ms
  - expect: ok(removed) && ok(learner) && voters() == 2 && !isVoter(n3) && isLearner(n4) && role(n4) == stopped
  - ask:
      en: "n3 is removed. n4 is a learner, and has not started yet. Does a put succeed?"
      zh: "n3 已移除，n4 是 Learner，尚未启动。现在 put 能成功吗？"
    of: n4
    answers:
      - text: {en: "Yes: n1 and n2 are the quorum", zh: "能：n1 和 n2 就是多数派"}
        isRight: true
        why: {en: "A learner receives the log, but does not vote or count towards the quorum.", zh: "Learner 只同步日志，不投票，也不计入多数派。"}
      - text: {en: "No: a cluster needs three voters", zh: "不能：至少要 3 个投票节点"}
        why: {en: "Two voters can commit. They just tolerate no failure.", zh: "2 个投票节点也能提交，只是不能容忍任何故障。"}
      - text: {en: "No: n4 must catch up first", zh: "不能：要等 n4 追上日志"}
        why: {en: "A commit never waits for a learner.", zh: "提交从不等待 Learner。"}
  - do: v1 = n1$ put x 2
  - until: ok(v1)
  - do: start n4
  - until: last(n4) == last(n1) && kv(n4, x) == 2 && match(n1, n4) == last(n1)
  - say:
      en: "The put succeeded without n4, which has now started and caught up. Only now do we make it a voter, with `member promote`. Then n2 crashes."
      zh: "put 没等 n4 就成功了。现在 n4 已启动并追上日志，这时才用 `member promote` 把它提升为投票节点。随后让 n2 宕机。"
    of: n4
  - do:
      - promote = n1$ member promote $n4
      - wait 200ms
      - stop n2
      - v2 = n1$ put x 3
  - until: ok(v2) && kv(n4, x) == 3
  - expect: ok(promote) && voters() == 3 && isVoter(n4) && kv(n1, x) == 3
  - say:
      en: "n1 and n4 committed a put without n2: the cluster has survived a second failure. Remove, add a learner, promote: the quorum never rose above two."
      zh: "没有 n2，n1 和 n4 照样提交了写入：集群挺过了第二次故障。先移除，再添加 Learner，最后提升，多数派始终是 2 个。"
    of: stage
challenge:
  text:
    en: "Grow the cluster from three to five running voters. At every moment it must be able to lose one voter and keep its quorum. The members' menus can add and promote members."
    zh: "把集群从 3 个投票节点扩到 5 个，并且全部在运行。任何时刻都要能容忍一个投票节点故障。在节点的菜单里可以添加和提升节点。"
  why:
    en: "Four voters need three, so the fourth had to be running before it counted. A learner makes that possible."
    zh: "4 个投票节点需要 3 票，所以第 4 个必须先运行起来，再计入多数派。Learner 正是为此设计的。"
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
