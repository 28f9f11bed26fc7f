title: {en: "The leader crashes", zh: "Leader 宕机"}
chapter: 2
minutes: 5
summary:
  en: "After a leader crashes, a follower times out and a majority elects it, usually in 1 to 2 s. Nobody can win without the committed writes. A running leader can transfer leadership with no timeout."
  zh: "Leader 宕机后，某个 Follower 会超时，再由多数派选为新 Leader，通常需要 1 到 2 秒。缺少已提交写入的节点无法当选。Leader 还在运行时可以主动转移，不必等超时。"
scenario: {electionTimeouts: {1: [10, 15], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: [w = n1$ put pet cat, wait 100ms]
  - until: inFlight(MsgHeartbeat) == 0
  - until: inFlight(MsgHeartbeat) == 2
  - do: wait 5ms
  - expect: ok(w) && all(n => kv(n, pet) == cat) && inFlight(MsgHeartbeat) == 2
  - say:
      en: "The rings around n2 and n3 are their *election timers*. Each heartbeat from the leader resets them."
      zh: "n2 和 n3 外圈的圆环是*选举计时器*，每收到一次 Leader 的心跳就重置。"
    of: stage
    draw: [links, roles, terms, heartbeats, timers, votes, messageLabels, timeouts]
    button: {en: "Crash n1", zh: "让 n1 宕机"}
  - do: [wait 30ms, stop n1, wait 20ms]
  - ask:
      en: "n1 has crashed. The heartbeat interval is 100 ms, and the election timeout 1 s. How long is there no leader?"
      zh: "n1 刚刚宕机。心跳间隔 100 ms，选举超时 1 秒，集群会有多久没有 Leader？"
    id: leaderless
    of: stage
    answers:
      - text: {en: "Between 1 and 2 seconds", zh: "大约 1 到 2 秒"}
        isRight: true
        why:
          en: "n2 waited a random time, between one and two times the configured 1 s. Its election took only two round trips."
          zh: "n2 等待的时间是随机的，为配置值（1 秒）的 1 到 2 倍。选举本身只用了两个来回。"
      - text: {en: "About 100 milliseconds", zh: "大约 100 毫秒"}
        why: {en: "One missed heartbeat proves nothing: networks drop packets.", zh: "网络本来就会丢包，丢一次心跳不能说明 Leader 故障。"}
      - text: {en: "Until someone removes n1", zh: "直到 n1 被手动移除"}
        why: {en: "n1 still counts as a member, but two of three are a quorum and can elect a leader.", zh: "n1 虽然仍算在集群里，但剩下两个节点已是多数派，能自行选出 Leader。"}
  - do: wait 980ms
  - expect: all(n => role(n) == follower) && !inFlight(MsgHeartbeat)
  - say:
      en: "Without heartbeats, the timers run down. Each has a *random length*, and n2’s is shorter."
      zh: "心跳停了，计时器不再重置。计时器的*时长是随机的*，n2 的更短。"
    of: stage
    draw: [+elapsed, -heartbeats, -timeouts]
  - until: leader() == n2
  - expect: since() >= 1s && since() <= 2s && term(n2) == 2
  - reveal:
    of: stage
    draw: [-timers]

  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: [w = n1$ put pet cat, wait 100ms]
  - until: inFlight(MsgHeartbeat) == 0
  - until: inFlight(MsgHeartbeat) == 2
  - do: wait 5ms
  - do: [wait 30ms, stop n1]
  - until: role(n2) == preCandidate
  - do: wait 5ms
  - expect: inFlight(MsgPreVote) && term(n2) == 1
  - say:
      en: "We replay that election step by step. n2 times out, and sends *PreVote*: “Would you vote for me in term 2?”"
      zh: "逐步重放这次选举。n2 先超时，发出 *PreVote*：“任期 2 你愿意选我吗？”"
    of: stage
  - until: inFlight(MsgVote)
  - do: wait 5ms
  - expect: role(n2) == candidate && term(n2) == 2 && vote(n2) == n2 && inFlight(MsgVote)
  - say:
      en: "After a yes, n2 is a *candidate*: it raises its term (*currentTerm*) to 2, votes for itself, and sends RequestVote."
      zh: "得到同意后，n2 成为 *Candidate*：把当前任期（*currentTerm*）加到 2，投自己一票，再发出 RequestVote。"
    of: stage
  - until: inFlight(MsgVoteResp)
  - do: wait 7ms
  - expect: vote(n3) == n2 && leader() == 0 && quorum() == 2
  - say:
      en: "n3 adopts term 2 and grants its vote. It saves both first: a member keeps its term, vote and log *on disk*."
      zh: "n3 进入任期 2 并投出一票，响应前先把任期和投票*落盘*。节点要持久化的是任期、投票和日志。"
    of: stage
  - until: commit(n3) == 3
  - expect: leader() == n2 && all(n => kv(n, pet) == cat)
  - say:
      en: "Two votes of three make n2 the leader. It has `pet=cat`, a write that was committed before the crash."
      zh: "n2 拿到 3 票中的 2 票，当选 Leader。之前已提交的 `pet=cat` 也在 n2 的日志里。"
    of: stage
    draw: [-elapsed, -votes, +values]
  - say:
      en: "That is no accident: `pet=cat` was *committed*, so a majority, including n3, would refuse any candidate that lacks it."
      zh: "这不是巧合：`pet=cat` *已经提交*，所以包括 n3 在内的多数派都不会投票给缺少它的节点。"
    of: stage
  - ask:
      en: "n1 crashed as the leader, and we will restart it. Which role and term will it have before any message reaches it?"
      zh: "n1 宕机时还是 Leader。如果现在重启，在收到任何消息之前，n1 的角色和任期是什么？"
    id: roleAfterRestart
    of: stage
    draw: [-values]
    answers:
      - text: {en: "The leader of term 1", zh: "任期 1 的 Leader"}
        why:
          en: "A member does not save its role on disk. Leadership ends with the process."
          zh: "节点不会把角色存到磁盘上。进程一退出，Leader 身份就没了。"
      - text: {en: "A follower in term 1", zh: "任期 1 的 Follower"}
        isRight: true
        why:
          en: "n1 read currentTerm 1 from its disk. The role is not saved, so every member starts as a follower."
          zh: "n1 从磁盘读出 currentTerm 为 1。角色不落盘，所以节点启动时都是 Follower。"
      - text: {en: "A candidate in term 2", zh: "任期 2 的 Candidate"}
        why:
          en: "A former leader does not try to win its role back. Like any member, it first waits for its election timer."
          zh: "原 Leader 不会急着夺回位置，而是和别的节点一样，要等选举超时才会参选。"
  - do: [start n1, wait 3ms]
  - expect: role(n1) == follower && term(n1) == 1
  - reveal:
  - do: wait 1500ms
  - expect: leader() == n2 && role(n1) == follower && term(n1) == 2
  - say:
      en: "Then n1 hears from the leader. The message’s term is above its currentTerm, so n1 adopts term 2."
      zh: "随后 n1 收到 Leader 的消息，其中的任期比自己的 currentTerm 大，于是更新为 2。"
    id: oldLeaderReturns
    of: stage
    button: {en: "Transfer leadership to n1", zh: "将 Leader 转移到 n1"}
  - do: m = n2$ move-leader $n1
  - until: inFlight(MsgTimeoutNow)
  - do: wait 5ms
  - expect: inFlight(MsgTimeoutNow) && leader() == n2
  - say:
      en: "A running leader can hand over with `etcdctl move-leader`. It sends one message to its successor: *TimeoutNow*."
      zh: "运行中的 Leader 可以用 `etcdctl move-leader` 主动交接，做法是向接任者发一条 *TimeoutNow* 消息。"
    of: stage
    draw: [+elapsed, +votes]
  - ask:
      en: "n2 leads term 2, and has chosen n1 to succeed it. What does n1 do when this message arrives?"
      zh: "n2 是任期 2 的 Leader，现在指定 n1 接任。n1 收到这条消息后会怎么做？"
    id: afterTimeoutNow
    of: stage
    answers:
      - text: {en: "It leads for the rest of term 2", zh: "直接接任，沿用任期 2"}
        why:
          en: "A term has at most one leader, and term 2 has had n2. A new leader needs a new term."
          zh: "一个任期最多只有一个 Leader，任期 2 已经有 n2 了。换 Leader 就得换任期。"
      - text: {en: "It leads term 3 without a vote", zh: "不经投票，在任期 3 接任"}
        why:
          en: "A leader cannot appoint another. Only a majority’s votes rule out a second leader in term 3."
          zh: "Leader 无权任命下一任。只有拿到多数派的选票，才能保证任期 3 没有第二个 Leader。"
      - text: {en: "It asks for votes in term 3", zh: "在任期 3 发起选举"}
        isRight: true
        why:
          en: "n1 is a candidate in term 3. It skipped the timer and PreVote, but every leader needs a majority’s votes."
          zh: "n1 成了任期 3 的 Candidate，不用等超时，也跳过了 PreVote，但仍要拿到多数派的选票。"
  - until: inFlight(MsgVote)
  - do: wait 5ms
  - expect: role(n1) == candidate && term(n1) == 3 && inFlight(MsgVote) == 2
  - reveal:
  - until: leader() == n1
  - do: wait 3ms
  - expect: term(n1) == 3
  - say:
      en: "n1 leads term 3 after a few dozen milliseconds, instead of more than a second."
      zh: "只过了几十毫秒，n1 就成为任期 3 的 Leader，不用等 1 秒多。"
    of: stage
  - until: ok(m)
  - expect: took(m) < 300ms
challenge:
  text:
    en: "Make n3 the leader, without a crash or an election timeout."
    zh: "不让节点宕机，也不等选举超时，让 n3 成为 Leader。"
  why:
    en: "The old leader sent TimeoutNow, so n3 started an election at once: about 35 ms instead of 1 to 2 s. etcdctl returns after 0.1 s, because the member checks once per heartbeat interval."
    zh: "原 Leader 发出 TimeoutNow，n3 立即发起选举：只需约 35 ms，不用等一两秒。节点每个心跳间隔才检查一次结果，所以 etcdctl 要 0.1 秒后才返回。"
  draw: [links, roles, terms, timers, heartbeats, votes, messageLabels]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: leader() == n3 && count(n => true) == 3
  allowed: [write, moveLeader]
  limit: 2m
  hints:
    - en: "A leader can transfer its leadership. Open the menu of n3."
      zh: "Leader 可以主动转移给别的节点。打开 n3 的菜单看看。"
    - en: "In the console: find n3's ID with `member list`{prompt}, and send `move-leader ID`{prompt} to the leader."
      zh: "也可以在终端里用 `member list`{prompt} 查到 n3 的 ID，再向 Leader 发送 `move-leader ID`{prompt}。"
  solution:
    - do: w = n1$ move-leader $n3
    - until: ok(w)
  temptation:
    - do:
        - stop n1
        - wait 3s
        - stop n2
        - start n1
        - wait 3s
        - start n2
        - wait 1s
