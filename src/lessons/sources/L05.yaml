title: {en: "The leader crashes", zh: "Leader 宕机"}
chapter: 2
minutes: 4
summary:
  en: "After a leader crashes, a follower times out and a majority elects it, usually in 1 to 2 s. Nobody can win without the committed writes. A running leader can transfer leadership with no timeout."
  zh: "Leader 宕机后，Follower 超时并由多数派选为新 Leader，通常需要 1 到 2 秒。缺少已提交写入的节点无法当选。Leader 还在运行时可以主动转移，不必等超时。"
scenario: {electionTimeouts: {1: [10, 15], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: [w = n1$ put pet cat, wait 100ms]
  - until: inFlight(MsgHeartbeat) == 0
  - until: inFlight(MsgHeartbeat) == 2
  - do: wait 5ms
  - expect: ok(w) && all(n => kv(n, pet) == cat) && inFlight(MsgHeartbeat) == 2
  - say:
      en: "Leader n1 keeps sending heartbeats. Each one resets a follower’s *election timer*, the ring around it."
      zh: "Leader n1 不断发送心跳。Follower 每收到一次，就重置*选举计时器*（外圈的圆环）。"
    of: stage
    draw: [links, roles, terms, heartbeats, timers, votes, messageLabels, timeouts]
  - ask:
      en: "The heartbeat interval is 100 ms, the election timeout 1 s. If n1 crashes, how long is there no leader?"
      zh: "心跳间隔 100 ms，选举超时 1 秒。如果 n1 宕机，集群会有多久没有 Leader？"
    id: leaderless
    of: stage
    answers:
      - text: {en: "1 to 2 seconds", zh: "1 到 2 秒"}
        isRight: true
        why:
          en: "n2 waited a random time, between one and two times the configured 1 s. Its election took only two round trips."
          zh: "n2 等待的时间是随机的，为配置值（1 秒）的 1 到 2 倍。选举本身只用了两个来回。"
      - text: {en: "About 100 ms: one missed heartbeat", zh: "约 100 ms：丢一次心跳"}
        why: {en: "One missed heartbeat proves nothing: networks drop packets.", zh: "网络本来就会丢包，丢一次心跳不能说明 Leader 故障。"}
      - text: {en: "Until an operator intervenes", zh: "直到人工介入"}
        why: {en: "The other two are a quorum and elect a leader on their own.", zh: "剩下两个节点构成多数派，会自动选出新 Leader。"}
  - do: wait 30ms
  - expect: all(n => commit(n) == 2)
  - say:
      en: "n1 has committed one write, `pet=cat`. Now crash n1, and time the election."
      zh: "n1 已提交一条写入 `pet=cat`。现在让它宕机，给选举计时。"
    of: stage
    draw: [+values, -heartbeats, -timeouts]
    button: {en: "Crash n1", zh: "让 n1 宕机"}
  - do: [stop n1, wait 1s]
  - expect: all(n => role(n) == follower) && !inFlight(MsgHeartbeat)
  - say:
      en: "Without heartbeats, the timers run down. Each has a *random length*, and n2’s is shorter."
      zh: "心跳停了，计时器不再重置。它们的*时长是随机的*，n2 的更短。"
    of: stage
    draw: [+elapsed, -values]
  - until: role(n2) == preCandidate
  - do: wait 5ms
  - expect: inFlight(MsgPreVote) && term(n2) == 1
  - say:
      en: "n2 times out first, and sends *PreVote*: “Would you vote for me in term 2?”"
      zh: "n2 先超时，发出 *PreVote*：“任期 2 你愿意选我吗？”"
    of: stage
  - until: inFlight(MsgPreVoteResp)
  - do: wait 5ms
  - expect: inFlight(MsgPreVoteResp) && term(n3) == 1
  - say:
      en: "n3, which no longer hears from a leader either, answers yes. The PreVote to the crashed member is lost."
      zh: "n3 同样收不到 Leader 的心跳，它表示同意。发给宕机节点的 PreVote 则丢失了。"
    of: stage
    draw: [-timers]
  - until: inFlight(MsgVote)
  - do: wait 5ms
  - expect: role(n2) == candidate && term(n2) == 2 && vote(n2) == n2 && inFlight(MsgVote)
  - say:
      en: "Now n2 becomes a *candidate*: it starts term 2, votes for itself, and sends RequestVote."
      zh: "n2 成为 *Candidate*：进入任期 2，投自己一票，再发出 RequestVote。"
    of: stage
  - until: inFlight(MsgVoteResp)
  - do: wait 7ms
  - expect: vote(n3) == n2 && leader() == 0 && quorum() == 2
  - say:
      en: "n3 grants its vote. Once it arrives, n2 has two of the three votes: a *majority*."
      zh: "n3 投票给 n2。这一票送到后，n2 就拿到了 3 票中的 2 票，达到*多数派*。"
    of: stage
  - until: leader() == n2
  - expect: since() >= 1s && since() <= 2s && term(n2) == 2
  - reveal:
    of: stage
  - until: commit(n3) == 3
  - expect: kv(n2, pet) == cat
  - say:
      en: "The committed write `pet=cat` has survived: it is in the log of the new leader, n2."
      zh: "已提交的 `pet=cat` 没有丢：它就在新 Leader n2 的日志里。"
    of: log
    draw: [-elapsed, -votes, +log, +commit, +internalEntries]
  - say:
      en: "n3 has `pet=cat` too, so it would only have voted for a candidate with that write."
      zh: "这不是巧合：n3 也存着 `pet=cat`，它只会投票给同样有这条写入的节点。"
    of: log
    button: {en: "Restart n1", zh: "重启 n1"}
  - do: [start n1, wait 1500ms]
  - expect: leader() == n2 && role(n1) == follower && term(n1) == 2
  - say:
      en: "The old leader n1 restarts as a follower, like any member. It learns of term 2, and follows n2."
      zh: "节点重启后都是 Follower，原 Leader n1 也不例外。它得知任期已是 2，便跟随 n2。"
    id: oldLeaderReturns
    of: stage
    button: {en: "Transfer leadership to n1", zh: "将 Leader 转移到 n1"}
  - do: m = n2$ move-leader $n1
  - until: inFlight(MsgTimeoutNow)
  - do: wait 5ms
  - expect: inFlight(MsgTimeoutNow) && leader() == n2
  - say:
      en: "A planned transfer (`etcdctl move-leader`) skips the wait: n2 sends *TimeoutNow*, “Start an election at once.”"
      zh: "计划内的转移（`etcdctl move-leader`）不必等超时。n2 发出 *TimeoutNow*：“立即发起选举。”"
    of: stage
    draw: [+elapsed, +votes]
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
