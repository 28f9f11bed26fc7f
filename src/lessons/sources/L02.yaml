title: {en: "Why 2N+1?", zh: "为什么是 2N+1？"}
chapter: 1
minutes: 6
clients: {you: {en: "You", zh: "你"}}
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
  - do: [stop n3, three = you@n1$ put pet cat, wait 100ms]
  - expect: ok(three) && count(n => kv(n, pet) == cat) == 2
  - say:
      en: "n1 and n2 store `pet=cat`, and you get OK. Three members survive one crash."
      zh: "n1 和 n2 存下了 `pet=cat`，你收到 OK。3 个节点能容忍 1 个故障。"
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
      - text: {en: "Two members", zh: "2 个"}
        why:
          en: "Two of four is not a majority: the two halves could commit conflicting entries."
          zh: "2 个只是一半，没有过半：两边可能各自提交相互冲突的条目。"
      - text: {en: "Three members", zh: "3 个"}
        why:
          en: "Then any member could commit alone, and their logs could diverge."
          zh: "那样每个节点都能独自提交，数据就会不一致。"
      - text: {en: "One member", zh: "1 个"}
        isRight: true
        why:
          en: "The quorum is three, so n1 and n2 are not enough. Four members survive no more crashes than three do."
          zh: "多数派需要 3 个节点，只剩 n1 和 n2 不够。4 节点集群和 3 节点一样，只能容忍 1 个故障。"
  - do: [stop n4, wait 50ms]
  - say:
      en: "n4 crashes first. The cluster still has four members, and three of them are running."
      zh: "先让 n4 宕机。集群仍是 4 个节点，其中 3 个在运行。"
    of: stage
    button: "`put pet cat`"
  - do: [cat = you@n1$ put pet cat, wait 100ms]
  - expect: ok(cat) && count(n => commit(n) == 2) == 3
  - say:
      en: "Three of four logs have `pet=cat`. That is more than half, so it is committed."
      zh: "4 份日志里有 3 份存有 `pet=cat`，超过一半，所以提交了。"
    of: log
    draw: [+log, +commit, +clients]
    button: {en: "Crash n3, then put", zh: "让 n3 宕机，再写入"}
  - do: [stop n3, dog = you@n1$ put pet dog, wait 300ms]
  - expect: waits(dog) && count(n => last(n) == 3) == 2 && commit(n1) == 2 && quorum() == 3
  - say:
      en: "`pet=dog` reaches only two of four logs. Half is not a quorum, so it stays uncommitted."
      zh: "`pet=dog` 只进了 2 份日志。刚好一半不算多数派，所以无法提交。"
    of: log
  - reveal:
    of: stage
  - until: leader() == 0
  - expect: waits(dog)
  - say:
      en: "n1 no longer hears from a quorum, so it steps down (*CheckQuorum*). You are still waiting."
      zh: "n1 迟迟收不到多数派的响应，于是退位（*CheckQuorum*）。你还在等待。"
    of: stage
  - until: failed(dog)
  - expect:
      - took(dog) == 5s && error(dog) == "context deadline exceeded"
      - leader() == 0 && commit(n1) == 2 && last(n1) == 3
  - say:
      en: "After 5 s you stop waiting: the put has timed out."
      zh: "5 秒后你不再等待：put 超时了。"
    of: stage
    draw: [+elapsed]
  - ask:
      en: "Your put timed out. What happens to `pet=dog` if one crashed member restarts?"
      zh: "你的 put 超时了。如果重启一个宕机的节点，`pet=dog` 会怎样？"
    id: timedOutPut
    of: log
    draw: [-elapsed]
    answers:
      - text: {en: "It may still be committed", zh: "仍可能提交"}
        isRight: true
        why:
          en: "The new leader has copied `pet=dog` to a third log, and committed it."
          zh: "新 Leader 把 `pet=dog` 复制到第三份日志后，就提交了它。"
      - text: {en: "Nothing, until both are back", zh: "要等两个节点都恢复"}
        why: {en: "3 of 4 is a quorum again.", zh: "4 个节点恢复到 3 个，已经构成多数派。"}
      - text: {en: "It is discarded: the client saw an error", zh: "被丢弃：客户端已收到报错"}
        why: {en: "A client timeout does not remove the entry from the log.", zh: "客户端超时并不会删除日志里的条目。"}
  - do: start n3
  - until: leader() > 0
  - do: wait 5ms
  - expect: leader() == n2 && termAt(leader(), 3) == 1 && last(n3) == 2 && commit(leader()) == 2
  - say:
      en: "Three members run again, and elect n2. Its log still has `pet=dog`, before its new blank entry."
      zh: "又有 3 个节点在运行，它们选出了 n2。它的日志里还留着 `pet=dog`，后面是新加的空白条目。"
    of: log
  - until: all(n => kv(n, pet) == dog)
  - reveal:
    of: log
  - expect: failed(dog) && kv(n3, pet) == dog
  - say:
      en: "`pet` is `dog` after all, but nobody tells you. A timeout means *unknown*, not failed."
      zh: "`pet` 最终成了 `dog`，但你不会收到通知。超时表示*结果未知*，不代表失败。"
    of: stage
    draw: [+values]

  - scene: {members: 7, electionTimeouts: {1: [10], 2: [19], 3: [19], 4: [19], 5: [19], 6: [19], 7: [19]}}
  - until: leader() == n1 && all(n => commit(n) >= 1) && now() >= 1.3s
  - say:
      en: "To survive N crashes, N+1 members must keep running: *2N+1* in all. This new cluster has seven, so N is 3."
      zh: "要容忍 N 个故障，得有 N+1 个节点继续运行，总共 *2N+1* 个。这个新集群有 7 个节点，N 就是 3。"
    of: stage
    draw: [links, roles]
    button: {en: "Crash three, then put", zh: "宕机 3 个，再写入"}
  - do: ["stop n5,n6,n7", seven = you@n1$ put pet cat, wait 100ms]
  - expect: ok(seven) && count(n => kv(n, pet) == cat) == 4
  - say:
      en: "Four of seven are still a quorum: they store `pet=cat`, and you get OK."
      zh: "7 个里剩下 4 个，仍是多数派：它们存下 `pet=cat`，你收到 OK。"
    of: stage
    draw: [+values, +clients]
challenge:
  text:
    en: "Crash as many members as you can, and still get an OK for a new put."
    zh: "让尽量多的节点宕机，同时新的 put 仍能成功。"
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
