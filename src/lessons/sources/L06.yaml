title: {en: "Two timeouts at once", zh: "两个节点同时超时"}
chapter: 2
minutes: 5
summary:
  en: "Candidates that start together can split the vote, and that term has no leader. Random timeouts make a second tie unlikely."
  zh: "多个 Candidate 同时参选可能瓜分选票，这个任期就没有 Leader。超时是随机的，所以很难再次打平。"
scenario:
  members: 5
  # With this seed, n2 and n5 tick at almost the same instant.
  seed: 165
  latency: 0.04
  uneven: {2-3: 0.012, 4-5: 0.012}
  electionTimeouts: {1: [10], 2: [15, 14, 19], 3: [19, 19, 12], 4: [19, 19, 18], 5: [15, 14, 18]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "n1 leads a cluster of five. If it crashes, the election will begin with *PreVote*, a poll that changes nobody’s term or vote."
      zh: "5 节点集群，Leader 是 n1。n1 宕机后，选举将从 *PreVote* 开始。这一步只是询问，不改变任期和投票记录。"
    of: stage
    draw: [links, roles, terms, votes, messageLabels]
    button: {en: "Crash n1", zh: "让 n1 宕机"}
  - do: [stop n1, wait 1150ms]
  - expect: all(n => role(n) == follower)
  - say:
      en: "The rings are election timers. By chance, those of n2 and n5 will *expire together*."
      zh: "圆环是选举计时器。n2 和 n5 的计时器碰巧会*同时到期*。"
    of: stage
    draw: [+timers]
  - ask:
      en: "n2 and n5 will both send PreVote. Each needs three pre-votes, counting its own. Who will become a candidate?"
      zh: "n2 和 n5 都将发出 PreVote，算上自己，各需 3 票才能通过。谁会成为 Candidate？"
    id: whoPassesPreVote
    of: stage
    answers:
      - text: {en: "Only the faster one", zh: "只有较快的那个"}
        why:
          en: "Granting a pre-vote changes nothing on a member, so the slower request gets the same answer."
          zh: "同意 PreVote 不会改变节点的状态，所以后到的请求也会得到同样的答复。"
      - text: {en: "Both of them", zh: "两个都会"}
        isRight: true
        why:
          en: "n2 and n5 are both candidates. A member can grant *several pre-votes*, so PreVote stops neither."
          zh: "n2 和 n5 都成了 Candidate。PreVote 票*可以同时给多个节点*，所以谁也不会被拦下。"
      - text: {en: "Neither of them", zh: "两个都不会"}
        why:
          en: "They do not have to share four pre-votes: each member can say yes to both."
          zh: "两者不必争这 4 票，每个节点都可以对两边都表示同意。"
  - until: role(n2) == preCandidate && role(n5) == preCandidate
  - until: role(n2) == candidate && role(n5) == candidate
  - do: wait 7ms
  - expect: role(n2) == candidate && role(n5) == candidate
  - reveal:
    draw: [-timers]
  - expect: vote(n2) == n2 && vote(n5) == n5 && inFlight(MsgVote) >= 6
  - say:
      en: "n2 and n5 each vote for themselves. Each RequestVote carries term 2 and the sender’s id, *candidateId*."
      zh: "n2 和 n5 各投自己一票，再发出 RequestVote，其中带着任期 2 和自己的 ID（*candidateId*）。"
    of: stage
  - ask:
      en: "n2 and n5 each reach one neighbour first, over a fast 12 ms link. Who wins term 2?"
      zh: "n2 和 n5 各有一条 12 ms 的快链路，能抢先联系到一个邻居。谁会在任期 2 当选？"
    id: whoWins
    of: stage
    draw: [+latencies]
    answers:
      - text: {en: "Neither of the candidates", zh: "两个都不能当选"}
        isRight: true
        why: {en: "n2 and n5 each have two votes and need three. No running member has a vote left.", zh: "n2 和 n5 各得 2 票，当选却要 3 票，而运行中的节点都已投过票。"}
      - text: {en: "The candidate with the lower id", zh: "ID 较小的当选"}
        why: {en: "Ids play no role. A member votes for the first suitable candidate that asks.", zh: "投票与 ID 无关：哪个合格的 Candidate 先来请求，就投给谁。"}
      - text: {en: "Both of the candidates", zh: "两个都能当选"}
        why:
          en: "The quorum of five is three, even while one is down. A term never has two leaders."
          zh: "5 个节点中要有 3 个才构成多数派，宕机一个也不变。同一任期不会有两个 Leader。"
  - until: vote(n3) == n2 && vote(n4) == n5
  - do: wait 10ms
  - expect: inFlight(MsgVoteResp) == 2
  - say:
      en: "n3 and n4 each vote for the nearer candidate: they save its id as *votedFor*, and reply with *voteGranted* true."
      zh: "n3 和 n4 各自投给较近的 Candidate，把对方的 ID 记入 *votedFor*，响应中的 *voteGranted* 为 true。"
    of: stage
  - until: inFlight(MsgVoteResp) == 0
  - expect: leader() == 0 && count(n => vote(n) == n2) == 2 && count(n => vote(n) == n5) == 2
  - reveal:
    draw: [-latencies]
  - until: inFlight(MsgVoteResp) == 4
  - do: wait 29ms
  - expect: inFlight(MsgVoteResp) == 4
  - say:
      en: "All later requests get voteGranted false, because votedFor names someone else: *one vote per term*."
      zh: "后到的请求都被拒绝（voteGranted 为 false），因为 votedFor 已是别的节点：*一个任期只有一票*。"
    of: stage
  - do: wait 60ms
  - expect:
      - role(n2) == candidate && role(n5) == candidate && leader() == 0
      - all(n => term(n) == 2) && vote(n3) == n2 && vote(n4) == n5
  - ask:
      en: "The tie between n2 and n5 is a *split vote*. How does the cluster get a leader?"
      zh: "n2 和 n5 打成平手，这就是*选票瓜分*。集群怎样才能选出 Leader？"
    id: afterTie
    of: stage
    answers:
      - text: {en: "n3 or n4 changes its vote", zh: "n3 或 n4 改投另一方"}
        why: {en: "A vote is persisted and final. Otherwise a term could have two leaders.", zh: "选票已落盘，不能更改，否则同一任期可能出现两个 Leader。"}
      - text: {en: "n1 must restart and break the tie", zh: "等 n1 重启后投决胜票"}
        why: {en: "Four of five are a quorum, so they do not need n1.", zh: "4 个节点已构成多数派，不需要 n1。"}
      - text: {en: "A timeout starts a new election", zh: "等某个节点超时，再重新选举一次"}
        isRight: true
        why: {en: "n3 timed out and started term 3. A new term clears votedFor, so every member can vote again.", zh: "n3 超时后进入任期 3。新任期会清空 votedFor，每个节点又可以投一票。"}
  - do: wait 750ms
  - expect: role(n3) == follower && all(n => term(n) == 2)
  - say:
      en: "Each new term gives the timers new *random lengths*. The followers’ rings show that n3’s is about to expire."
      zh: "每进入新任期，选举计时器都会*重新随机取时长*。从 Follower 的圆环可以看出，n3 的马上到期。"
    of: stage
    draw: [+timers]
  - until: all(n => term(n) == 3 && vote(n) == n3)
  - do: wait 29ms
  - expect: role(n3) == candidate && term(n3) == 3 && role(n1) == stopped && inFlight(MsgVoteResp)
  - reveal:
    draw: [-timers]
  - until: leader() > 0
  - do: wait 3ms
  - expect: leader() == n3 && term(n3) == 3
  - say:
      en: "With no rival, n3 wins term 3. The split vote only cost time: *term 2 never had a leader*."
      zh: "这次没有对手，n3 在任期 3 当选。选票瓜分只是耽误了时间：*任期 2 始终没有 Leader*。"
    of: stage
challenge:
  text:
    en: "Cause two split votes in a row: no leader in term 2 or 3. A follower's menu can trigger timeouts."
    zh: "连续制造两次选票瓜分，让任期 2 和 3 都没有 Leader。Follower 的菜单可以触发选举超时。"
  why:
    en: "You had to synchronize the timeouts twice. Raft has no limit on split votes; randomized timeouts only make a long series unlikely."
    zh: "你连续两次让节点同时超时，才得到这个结果。Raft 并不限制选票瓜分的次数，只是靠随机超时降低连续瓜分的概率。"
  scenario: {seed: 6, latency: 0.01, uneven: {}, electionTimeouts: {1: [10], 2: [16], 3: [17], 4: [18], 5: [19]}}
  draw: [links, roles, terms, timers, votes, messageLabels]
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: count(n => true) >= 4 && all(n => term(n) >= 3 && vote(n) > 0 && count(m => vote(m) == n) < 3)
  always: leader() == 0 || term(leader()) == 1
  allowed: [stop, timeout]
  limit: 2m
  hints:
    - en: "Choose “Force a split vote” in a follower's menu. If all four time out together, each votes for itself."
      zh: "在 Follower 的菜单里选择“制造选票瓜分”。4 个节点一起超时，就会各投自己一票。"
    - en: "After the first split vote you have less than two seconds. Pause playback, and make all four running members time out together again."
      zh: "第一次瓜分之后只有不到 2 秒。请暂停播放，再让运行中的 4 个节点同时超时一次。"
  solution:
    - do: [stop n1, "timeout n2,n3,n4,n5", wait 500ms, "timeout n2,n3,n4,n5", wait 100ms]
  temptation:
    - do: [stop n1, "timeout n2,n3,n4,n5"]
    - until: leader() > 0
  missed:
    - when: term(leader()) == 2
      text: {en: "Term 2 has a leader. Several members must time out together.", zh: "任期 2 选出了 Leader。需要让多个节点同时超时。"}
    - when: term(leader()) > 2
      text:
        en: "After one split vote, a single member timed out first and won. Trigger the timeouts again before that."
        zh: "瓜分一次之后，有一个节点率先超时并当选了。要赶在这之前再让各节点同时超时。"
