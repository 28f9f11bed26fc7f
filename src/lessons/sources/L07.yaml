title: {en: "PreVote and a flaky link", zh: "PreVote 与时断时续的链路"}
chapter: 2
minutes: 6
summary:
  en: "PreVote keeps a member that cannot win from deposing a healthy leader. In 2020, a partly failed switch left Cloudflare’s etcd without a stable leader. That triggered database failovers, which degraded its API for over six hours."
  zh: "PreVote 防止无法当选的节点迫使正常的 Leader 退位。2020 年，Cloudflare 的一台交换机部分失效，etcd 一度选不出稳定的 Leader；由此触发的数据库切换使 API 受影响超过 6 小时。"
clients: {writer: {en: "Writer", zh: "写入方"}, reader: {en: "Reader", zh: "读取方"}}
scenario: {preVote: false, electionTimeouts: {1: [10], 2: [19], 3: [12, 13, 11, 14]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "n1 leads term 1. To see why etcd has PreVote, we have *turned it off*."
      zh: "n1 是任期 1 的 Leader。为了看清 PreVote 的作用，先*把它关掉*。"
    of: stage
    draw: [links, roles, terms, votes, messageLabels, preVote]
    button: {en: "Isolate n3", zh: "隔离 n3"}
  - do: isolate n3
  - until: inFlight(MsgVote)
  - do: wait 30ms
  - expect: role(n3) == candidate && term(n3) == 2
  - say:
      en: "n3 is cut off and gets no heartbeats, so it starts term 2. It has only its own vote."
      zh: "n3 被隔离后收不到心跳，便进入任期 2 发起选举，但只有自己的一票。"
    of: stage
    button: {en: "`put pet cat` on n1", zh: "向 n1 发送 `put pet cat`"}
  - do: [w0 = n1$ put pet cat, wait 100ms]
  - expect: ok(w0) && commit(n2) == 2 && last(n3) == 1
  - say:
      en: "n1 and n2 are a majority, and commit entry 2. It cannot cross the partition, the red line."
      zh: "n1 和 n2 是多数派，照常提交条目 2。红线表示网络分区，日志传不过去。"
    of: log
    draw: [+log, +commit, +internalEntries]
  - until: term(n3) == 5
  - do: wait 700ms
  - expect: leader() == n1 && term(n1) == 1 && term(n3) == 5 && role(n3) == candidate
  - ask:
      en: "Each timeout has raised n3’s term, now to 5. What happens when n3 reconnects?"
      zh: "n3 每超时一次，任期就加 1，现在已是 5。恢复连接后会怎样？"
    id: higherTermReturns
    of: n3
    answers:
      - text: {en: "n3 takes over as the leader", zh: "n3 接任，成为 Leader"}
        why: {en: "n3 has missed a write, so nobody else votes for it.", zh: "n3 缺少一条写入，得不到别的节点的选票。"}
      - text: {en: "n1 steps down for a new election", zh: "n1 退位，集群重新选举"}
        isRight: true
        why: {en: "n1 has seen term 5, so it is now a follower. A response with a higher term deposes any leader.", zh: "n1 看到任期 5，变成了 Follower。Leader 只要在响应里看到更大的任期就会退位。"}
      - text: {en: "n1 leads on, and n3 follows it", zh: "n1 不受影响，n3 跟随它"}
        why:
          en: "Logs decide who gets votes, but a response with a higher term makes any leader step down."
          zh: "日志只决定谁能得票；Leader 只要收到任期更大的响应，就会退位。"
  - do: rejoin n3
  - until: inFlight(MsgAppResp)
  - do: wait 5ms
  - expect: leader() == n1 && term(n3) == 5 && inFlight(MsgAppResp)
  - say:
      en: "n3 is reconnected, and rejects n1’s heartbeat: “I am in term 5. Your *term is too old*.”"
      zh: "n3 恢复了连接，拒绝了 n1 的心跳：“我已在任期 5，你的*任期过旧*。”"
    of: stage
    draw: [+replies]
  - until: leader() == 0
    within: 1s
  - expect: role(n1) == follower && term(n1) == 5
  - reveal:
    of: n1
    draw: [-replies]
  - expect: last(n3) < last(n1) && last(n3) < last(n2)
  - say:
      en: "A high term does not make n3 the leader. It lacks entry 2, so nobody else votes for it."
      zh: "n3 任期虽大，却缺少条目 2，得不到别的节点的选票，无法当选。"
    of: log
  - until: leader() > 0
  - do: wait 3ms
  - expect: leader() == n1 && term(n1) == 7 && since() > 1s
  - say:
      en: "n1 was healthy all along, yet it took two more terms and *over a second* to lead again."
      zh: "n1 明明一直正常，却*过了 1 秒多*、任期又加了 2，才重新当选。"
    of: stage
    draw: [+elapsed, -preVote]

  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: [cut 1-3, n1$ put pet cat, wait 100ms]
  - say:
      en: "In this new cluster, only the link between n1 and n3 is cut. PreVote is still off."
      zh: "换一个新集群，这次只有 n1 和 n3 之间的链路断开。PreVote 仍然关闭。"
    of: stage
    draw: [links, roles, terms, votes, messageLabels, preVote]
  - do: wait 2900ms
  - expect: leader() == n1 && term(n1) == 1 && term(n2) == 1 && term(n3) == 3
  - say:
      en: "n3’s term rises with each timeout. n2 still hears the leader, so it ignores n3’s vote requests."
      zh: "n3 每超时一次，任期就加 1。n2 仍能收到 Leader 的心跳，所以忽略 n3 的投票请求。"
    of: stage
  - expect: kv(n1, pet) == cat && last(n3) < last(n1)
  - ask:
      en: "n3 has missed a write. Its link to n1 will now return briefly and fail again, several times. What happens?"
      zh: "n3 错过了一次写入。接下来，n3 与 n1 之间的链路会时通时断。结果会怎样？"
    id: flakyLink
    of: stage
    draw: [+values]
    answers:
      - text: {en: "n1 stays the leader throughout", zh: "n1 始终在任"}
        why: {en: "Whenever the link works, n3's higher term reaches n1.", zh: "链路每恢复一次，n3 更大的任期就会传到 n1。"}
      - text: {en: "n1 steps down again and again", zh: "n1 一次又一次退位"}
        isRight: true
        why: {en: "On the timeline, n1 led three times (solid bars). Each time, the higher term of candidate n3 (hollow bar) deposed it.", zh: "时间线上的三段实心条是 n1 在任的时间。n3 一直在参选（空心条），每次都用更大的任期迫使 n1 退位。"}
      - text: {en: "n3 takes over as the leader", zh: "n3 取代 n1"}
        why:
          en: "While n2 hears from a leader, it ignores n3's requests. After that, n3's log is too old."
          zh: "n2 能收到 Leader 的心跳时会忽略 n3 的请求；等到重新选举，n3 的日志又已落后。"
  - do: [heal 1-3, wait 300ms]
  - expect: leader() == 0 && term(n1) == 3
  - say:
      en: "The link returns. n1 sees term 3 and steps down, so the cluster has *no leader*."
      zh: "链路一恢复，n1 就看到任期 3 并退位，集群*没有 Leader* 了。"
    of: stage
    draw: [-values]
    button: {en: "Repeat twice", zh: "再重复两次"}
  - do: [cut 1-3, wait 3s]
  - expect: leader() == n1
  - do: [heal 1-3, wait 300ms]
  - expect: leader() == 0
  - do: [cut 1-3, wait 3s]
  - expect: leader() == n1
  - do: [heal 1-3, wait 300ms]
  - expect: leader() == 0 && term(n3) >= 7
  - reveal:
    show: timeline

  # The slow link keeps the PreVote for n2 in flight until the lost one has faded.
  - scene: {preVote: true, uneven: {2-3: 0.04}}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "n1 leads another new cluster, this time *with PreVote*, which is etcd’s default."
      zh: "再换一个新集群，Leader 仍是 n1。这次*开启 PreVote*（etcd 的默认设置）。"
    of: stage
    button: {en: "Cut the link n1–n3", zh: "切断 n1–n3 链路"}
  - do: cut 1-3
  - until: role(n3) == preCandidate
  - do: wait 20ms
  - expect: inFlight(MsgPreVote) && term(n3) == 1 && last(n3) == last(n1)
  - ask:
      en: "This time n3 has missed no write. It times out, and its PreVote asks n2: “Would you vote for me?” What becomes of n3?"
      zh: "这次 n3 没有错过任何写入。它超时后用 PreVote 问 n2：“你愿意选我吗？”n3 接下来会怎样？"
    id: preVoteWithLiveLeader
    of: stage
    answers:
      - text: {en: "It stays in term 1, and keeps asking", zh: "留在任期 1，只能一次次再问"}
        isRight: true
        why:
          en: "n2 still hears the leader, so it *ignores the PreVote*. Without a majority, n3 cannot raise its term."
          zh: "n2 仍能收到 Leader 的心跳，所以*忽略了 PreVote*。得不到多数派同意，n3 就不能增加任期。"
      - text: {en: "It starts term 2, and wins the vote", zh: "进入任期 2，并且赢得选举"}
        why:
          en: "A complete log is not enough. A member that still hears its leader helps nobody to replace it."
          zh: "光有完整的日志还不够。节点只要还能收到 Leader 的心跳，就不会支持别人参选。"
      - text: {en: "It starts term 2, but gets no vote", zh: "进入任期 2，但是拉不到票"}
        why:
          en: "That happened without PreVote. Now a member raises its term only after a majority has agreed."
          zh: "关闭 PreVote 时才是这样。现在要先得到多数派同意，才能增加任期。"
  - do: wait 100ms
  - expect: role(n3) == preCandidate && leader() == n1 && all(n => term(n) == 1) && !inFlight(MsgPreVoteResp)
  - reveal:
    button: {en: "Restore and cut twice", zh: "恢复、再断开，重复两次"}
  - do: [heal 1-3, wait 300ms, cut 1-3, wait 3s, heal 1-3, wait 300ms, cut 1-3, wait 3s]
  - expect: leader() == n1 && all(n => term(n) == 1) && role(n3) == preCandidate
  - say:
      en: "Despite three cuts, n1 has led *without a break* (solid bar). n3 only became a pre-candidate (hollow bars)."
      zh: "链路断了三次，n1 却*一直*是 Leader（实心条）。n3 每次都止步于 PreVote（空心条）。"
    show: timeline

  - scene: {preVote: true}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: cut 1-3
  - until: role(n3) == preCandidate
  - do: [w2 = writer@n2$ put pet dog, r = reader@n3$ get pet, wait 300ms]
  - expect: ok(w2) && waits(r)
  - say:
      en: "A cut link still hurts. The writer gets OK, but the reader waits: its member cannot reach the leader."
      zh: "链路断开仍有代价：写入方收到了 OK，读取方却只能等待，因为所连的节点与 Leader 失联了。"
    of: stage
    draw: [+clients, +values, -votes]
    button: {en: "Restore the link", zh: "恢复链路"}
  - do: heal all
  - until: ok(r)
  - do: wait 20ms
  - expect: prints(r) == "pet dog" && leader() == n1 && all(n => term(n) == 1 && kv(n, pet) == dog)
  - say:
      en: "n3 catches up, and the reader gets `dog`. All are still in term 1: no election was needed."
      zh: "n3 追上日志，读取方读到了 `dog`。所有节点仍在任期 1，没有重新选举。"
    of: stage
challenge:
  text: {en: "PreVote is on. Get n3 into term 3 anyway, using only network faults.", zh: "PreVote 已开启。只用网络故障，让 n3 的任期达到 3。"}
  why:
    en: "PreVote stops only elections that cannot be won. When a quorum has really lost its leader, the term still increases."
    zh: "PreVote 只阻止注定失败的选举。多数派真的与 Leader 失联时，任期照样会增加。"
  scenario: {preVote: true, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
  draw: [links, roles, terms, timers, votes, messageLabels, preVote]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: term(n3) >= 3
  allowed: [cut, heal]
  limit: 10m
  hints:
    - en: "n3 needs a pre-vote from another member, or a message from a later term. When does a member grant a pre-vote?"
      zh: "n3 要么得到别的节点的 PreVote 票，要么收到任期更大的消息。节点在什么情况下才会同意 PreVote？"
    - en: "Isolate the leader and wait for the election. Reconnect it, and do the same to the new leader."
      zh: "隔离 Leader，等选举结束后恢复它的连接，再对新 Leader 重复一次。"
  solution:
    - do: isolate n1
    - until: leader() == n2
    - do: [heal, wait 500ms, isolate n2]
    - until: term(n3) == 3
  temptation:
    - do: [isolate n3, wait 4s]
  missed:
    - when: role(n3) == preCandidate && leader() > 0 && since() > 3s
      text:
        en: "n3 keeps timing out, but without a quorum of pre-votes its term stays the same."
        zh: "n3 在反复超时，但得不到多数派的 PreVote 票，任期就不会变。"
