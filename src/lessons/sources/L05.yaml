title: {en: "The leader crashes", zh: "Leader 宕机"}
chapter: 2
minutes: 4
scenario: {electionTimeouts: {1: [10, 15], 2: [13], 3: [17]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - w = n1$ put x 1
      - wait 300ms
  - ask:
      en: "The leader crashes (heartbeat interval 100 ms, election timeout 1 s). How long is the cluster without a leader?"
      zh: "心跳间隔 100 ms，选举超时 1 秒。Leader 宕机后，集群会有多久没有 Leader？"
    id: leaderless
    of: n1
    answers:
      - text: {en: "1 to 2 seconds", zh: "1 到 2 秒"}
        isRight: true
        why:
          en: "Each follower has a randomized election timeout of 1 to 2 s. Then PreVote and RequestVote take one round trip each."
          zh: "每个 Follower 的选举超时在 1 到 2 秒之间随机；超时后，PreVote 和正式投票各只需一个来回。"
      - text: {en: "About 100 ms: one missed heartbeat", zh: "约 100 ms：丢一次心跳"}
        why: {en: "One missed heartbeat proves nothing: networks drop packets.", zh: "网络本来就会丢包，丢一次心跳不能说明 Leader 故障。"}
      - text: {en: "Until an operator intervenes", zh: "直到人工介入"}
        why: {en: "The other two are a quorum and elect a leader on their own.", zh: "剩下两个节点构成多数派，会自动选出新 Leader。"}
  - do: stop n1
  - until: leader() == n2
  - expect:
      - since() >= 900ms && since() <= 2200ms
      - term(n2) == 2
      - vote(n3) == n2
      - kv(n2, x) == 1
  - say:
      en: "n2 is the new leader. The write x=1, which n1 had acknowledged, is in n2's log. That is guaranteed: it is on two of three members, and a leader needs the votes of two of three."
      zh: "n2 当选。n1 确认过的写入 x=1 仍在 n2 的日志里。这是必然的：它已存到 2 个节点上，而当选也需要 2 票，两个多数派必有交集。"
    of: log
  - do:
      - start n1
      - wait 1500ms
  - expect:
      - leader() == n2
      - role(n1) == follower
      - term(n1) == 2
  - say:
      en: "n1 does not become leader again: it sees term 2 and stays a follower. Terms are Raft's logical clock, and the higher term always wins."
      zh: "n1 重启后不会夺回 Leader：它发现任期已是 2，于是作为 Follower 加入。任期是 Raft 的逻辑时钟，一律以较大的为准。"
    id: oldLeaderReturns
    of: timeline
    show: timeline
  - do: m = n2$ move-leader $n1
  - until: ok(m)
  - do: wait 20ms
  - expect: leader() == n1 && term(n1) == 3 && took(m) < 300ms
  - say:
      en: "Planned maintenance need not wait for a timeout: n2 has just handed leadership to n1. Use “Transfer leadership here” in a member's menu, or `etcdctl move-leader`."
      zh: "计划内的维护不必等待超时：n2 刚把 Leader 转移给了 n1。在节点的菜单里选“将 Leader 转移到此节点”，或执行 `etcdctl move-leader` 即可。"
    of: n1
challenge:
  text:
    en: "Make n3 the leader without a crash, and without waiting for an election timeout."
    zh: "不让任何节点宕机，也不等选举超时，让 n3 成为 Leader。"
  why:
    en: "The old leader sent TimeoutNow, so n3 started an election at once: about 35 ms instead of 1 to 2 s. etcdctl returns after 0.1 s, because the member checks once per heartbeat interval."
    zh: "原 Leader 发出 TimeoutNow，n3 立即发起选举：只需约 35 ms，不用等一两秒。节点每个心跳间隔才检查一次结果，所以 etcdctl 要 0.1 秒后才返回。"
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: leader() == n3 && count(n => true) == 3
  allowed: [write, moveLeader]
  limit: 2m
  hints:
    - en: "A leader can transfer its leadership. Open the menu of n3."
      zh: "Leader 可以主动转移给别的节点。打开 n3 的菜单看看。"
    - en: "In the console: find n3's ID with `member list`, and send `move-leader ID` to the leader."
      zh: "也可以在终端里用 `member list` 查到 n3 的 ID，再向 Leader 发送 `move-leader ID`。"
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
