title: {en: "Why 2N+1?", zh: "为什么是 2N+1？"}
chapter: 1
minutes: 5
clients: {alice: Alice, bob: Bob}
summary:
  en: "2N+1 members survive N crashes. Adding one more member only raises the quorum. A write that timed out may still be committed, so retry with care."
  zh: "2N+1 个节点容忍 N 个故障，再加一个节点只会抬高多数派的门槛。超时的写入仍可能提交，重试时要考虑这一点。"
scenario: {members: 4, electionTimeouts: {1: [10], 2: [13], 3: [19], 4: [17]}}
steps:
  - scene: {members: 3, electionTimeouts: {1: [10]}}
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - expect: quorum() == 2
  - say:
      en: "Here are three members. A write needs a quorum: two of them."
      zh: "这里有 3 个节点。写入需要多数派，也就是其中 2 个。"
    of: stage
    draw: [links, roles]
    button: {en: "Crash n3, then put", zh: "让 n3 宕机，再写入"}
  - do: [stop n3, three = alice@n1$ put pet cat, wait 100ms]
  - expect: ok(three) && count(n => kv(n, pet) == cat) == 2
  - say:
      en: "n1 and n2 store `pet=cat`, and Alice gets OK. Three members survive one crash."
      zh: "n1 和 n2 存下了 `pet=cat`，Alice 收到 OK。3 个节点能容忍 1 个故障。"
    of: stage
    draw: [+values, +clients]

  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - ask:
      en: "This new cluster has four members. How many can crash while writes still succeed?"
      zh: "换成 4 节点集群：最多宕机几个节点，仍然可以写入？"
    id: fourMembers
    of: stage
    draw: [-values, -clients]
    answers:
      - text: {en: "Two, leaving half of them", zh: "2 个，剩下一半就行"}
        why:
          en: "The quorum grows with the cluster: two was enough for three members, but not for four."
          zh: "多数派的门槛随集群变大：3 节点时 2 个就够，4 节点时不够。"
      - text: {en: "Three, leaving the leader", zh: "3 个，Leader 还在就行"}
        why:
          en: "A leader cannot commit alone: its only copy would be lost with it."
          zh: "Leader 不能独自提交：只有一份副本，Leader 一坏数据就丢了。"
      - text: {en: "One, leaving three of them", zh: "1 个，剩下 3 个就行"}
        isRight: true
        why:
          en: "With two down, `pet=dog` reaches only half of the logs, which is no quorum. Four members survive no more crashes than three."
          zh: "宕机 2 个后，`pet=dog` 只进了一半的日志，不算多数派。4 节点和 3 节点一样，只能容忍 1 个故障。"
  - do: [stop n4, wait 50ms]
  - do: [cat = alice@n1$ put pet cat, wait 100ms]
  - expect: ok(cat) && count(n => commit(n) == 2) == 3
  - say:
      en: "One member crashes, and Alice puts `pet=cat`. It reaches three of four logs, more than half, and is committed."
      zh: "先宕机 1 个，Alice 再写入 `pet=cat`。这次写入进了 4 份日志中的 3 份，超过一半，提交成功。"
    of: log
    draw: [+log, +commit, +clients]
    button: {en: "Crash n3, then put", zh: "让 n3 宕机，再写入"}
  - do: [stop n3, dog = alice@n1$ put pet dog, wait 300ms]
  - expect: waits(dog) && count(n => last(n) == 3) == 2 && commit(n1) == 2 && quorum() == 3
  - reveal:
    of: log
  - until: leader() == 0
  - expect: waits(dog)
  - say:
      en: "n1 no longer hears from a quorum, so it steps down (*CheckQuorum*). The put is still waiting."
      zh: "n1 迟迟收不到多数派的响应，于是退位（*CheckQuorum*）。put 还在等待。"
    of: stage
  - until: failed(dog)
  - expect:
      - took(dog) == 5s && error(dog) == "context deadline exceeded"
      - leader() == 0 && commit(n1) == 2 && last(n1) == 3
  - say:
      en: "After 5 s, Alice stops waiting: her put has *timed out*."
      zh: "等了 5 秒，Alice 的 put *超时*了。"
    of: stage
    draw: [+elapsed]
  - ask:
      en: "Alice got an error. What happens to `pet=dog` when we restart one of the two crashed members?"
      zh: "Alice 收到了报错。现在重启两个宕机节点中的一个，`pet=dog` 会怎样？"
    id: timedOutPut
    of: log
    draw: [-elapsed]
    answers:
      - text: {en: "It is committed despite the error", zh: "虽然报了错，仍然会被提交"}
        isRight: true
        why:
          en: "n2 has committed its own blank entry 4, and `pet=dog` with it. Copies alone do not commit an earlier leader’s entry."
          zh: "n2 提交了自己的空条目 4，`pet=dog` 随之提交。前任 Leader 的条目不能仅凭副本数提交。"
      - text: {en: "It waits until both are back", zh: "要等两个节点都恢复"}
        why: {en: "3 of 4 is a quorum again.", zh: "4 个节点恢复到 3 个，已经构成多数派。"}
      - text: {en: "It is discarded as a failed write", zh: "作为失败的写入被丢弃"}
        why:
          en: "A timeout removes no entry. Nor can n3 win and erase it: n1 and n2 refuse a log that is behind theirs."
          zh: "超时不会删除条目。n3 也不可能当选并抹掉这个条目，因为 n1、n2 不会投票给日志比自己旧的节点。"
  - do: start n3
  - until: leader() > 0
  - do: wait 5ms
  - expect: leader() == n2 && terms(n2) == 1112 && terms(n1) == 111 && terms(n3) == 11 && commit(n2) == 2
  - say:
      en: "n3 is back, but lacks `pet=dog`, so the others would not vote for it. n2 wins, and adds a blank entry."
      zh: "n3 已重启，但缺少 `pet=dog`，其他节点不会投票给它。n2 当选，并追加了一个空条目。"
    of: log
  - until: commit(n2) > 2
  - expect: commit(n2) == 4
  - until: all(n => kv(n, pet) == dog)
  - expect: count(n => commit(n) == 4) == 3 && role(n4) == stopped
  - reveal:
    of: log
  - expect: failed(dog) && kv(n3, pet) == dog
  - say:
      en: "`pet` is `dog` after all, but nobody tells Alice. A timeout means *unknown*, not failed."
      zh: "`pet` 最终成了 `dog`，但 Alice 不会收到通知。超时表示*结果未知*，不代表失败。"
    of: stage
    draw: [+values]

  - scene: {members: 6, electionTimeouts: {1: [10], 2: [19], 3: [19], 4: [19], 5: [19], 6: [19]}}
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - do: ["split 1,2,3|4,5,6", wait 50ms]
  - ask:
      en: "Six members are running, but a network fault splits them three and three. We send a put to each side. Where does it succeed?"
      zh: "换成 6 个节点：都在运行，但被网络故障隔成两边，每边 3 个。向两边各发一个 put，哪边能成功？"
    id: evenSplit
    of: stage
    draw: [links, roles]
    answers:
      - text: {en: "On neither side", zh: "两边都不能"}
        isRight: true
        why:
          en: "A quorum of six is four, so Alice and Bob both time out. Split an odd number in two, and one side always has a quorum."
          zh: "6 个节点的多数派是 4 个，Alice 和 Bob 都超时了。如果节点数是奇数，分成两边总有一边过半。"
      - text: {en: "On the leader’s side", zh: "只有 Leader 那边能"}
        why:
          en: "The leader does not break a tie. It counts as one member, like any other."
          zh: "Leader 也只算一个节点，它所在的一边同样不过半。"
      - text: {en: "On both sides", zh: "两边都能成功"}
        why:
          en: "A quorum is counted over all six, reachable or not. Otherwise the sides would commit conflicting writes."
          zh: "多数派按全部 6 个节点计算，失联的也算在内，否则两边会提交相互冲突的写入。"
  - do: [near = alice@n1$ put pet cat, far = bob@n5$ put pet dog]
  - until: failed(near) && failed(far)
  - expect: quorum() == 4 && leader() == 0 && count(n => commit(n) == 1) == 6
  - reveal:
    of: stage
    draw: [+clients]

  - scene: {members: 7, electionTimeouts: {1: [10], 2: [19], 3: [19], 4: [19], 5: [19], 6: [19], 7: [19]}}
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - say:
      en: "To survive N crashes, N+1 members must keep running: *2N+1* in all. This new cluster has seven, so N is 3."
      zh: "要容忍 N 个故障，得有 N+1 个节点继续运行，总共 *2N+1* 个。这个新集群有 7 个节点，N 就是 3。"
    of: stage
    draw: [links, roles]
    button: {en: "Crash three, then put", zh: "宕机 3 个，再写入"}
  - do: ["stop n5,n6,n7", seven = alice@n1$ put pet cat, wait 100ms]
  - expect: ok(seven) && count(n => kv(n, pet) == cat) == 4
  - say:
      en: "Four of seven are still a quorum: they store `pet=cat`, and Alice gets OK."
      zh: "剩下的 4 个节点仍是多数派，都存下了 `pet=cat`，Alice 收到 OK。"
    of: stage
    draw: [+values, +clients]
challenge:
  text:
    en: "Crash as many members as you can, and still get an OK for a new put."
    zh: "在新的 put 仍能成功的前提下，让尽量多的节点宕机。"
  why:
    en: "Three of five are still a quorum. Two could not commit."
    zh: "剩 3 个节点仍是多数派，只剩 2 个就无法提交了。"
  scenario: {members: 5, electionTimeouts: {1: [10]}}
  draw: [links, roles, clients, log, commit, appends, votes]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: count(n => true) == 3 && answered() > 0
  allowed: [write, stop, start]
  limit: 2m
  hints:
    - en: "A quorum is more than half of all five members, whether they are running or not."
      zh: "多数派按全部 5 个节点计算，宕机的节点也算在内。"
    - en: "Crash two members, then put a key on one that is still running."
      zh: "让 2 个节点宕机，再向仍在运行的节点写入一个 key。"
  solution:
    - do: stop n4,n5
    - do: w = n1$ put x 1
    - until: ok(w)
  temptation:
    - do: stop n5
    - do: w = n1$ put x 1
    - until: ok(w)
    - do: stop n3,n4
    - do:
        - w2 = n1$ put x 2
        - wait 3s
  missed:
    - when: count(n => true) < 3
      text:
        en: "Fewer than three of five cannot commit. Restart a member."
        zh: "运行中的节点不足 3 个，无法提交。请重启一个节点。"
    - when: count(n => true) > 3 && answered() > 0
      text:
        en: "The put succeeded. Does it with one more member down?"
        zh: "写入成功。再宕机一个节点，还能成功吗？"
    - when: count(n => true) == 3 && leader() > 0 && since() > 2s
      text:
        en: "Three members are running, and they have a leader. Put a key now, even if an earlier put got no response."
        zh: "有 3 个节点在运行，也有 Leader。现在写入一个 key；之前的 put 没有响应的话，就再试一次。"
