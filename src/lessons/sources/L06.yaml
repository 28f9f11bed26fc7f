title: {en: "A split vote", zh: "选票瓜分"}
chapter: 2
minutes: 4
look:
  en: "The ring around a follower is its election timer."
  zh: "Follower 外圈的圆环是它的选举计时器。"
scenario:
  members: 5
  # With this seed, n2 and n3 tick within a few milliseconds of each other.
  seed: 6
  uneven: {2-4: 0.004, 3-5: 0.004}
  electionTimeouts: {1: [10], 2: [15, 15, 15, 12], 3: [16, 15, 16, 18], 4: [19], 5: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "Five members, and the leader is about to crash. n4 has a fast link to n2, and n5 has one to n3."
      zh: "5 节点集群，Leader 即将宕机。n4 到 n2 的链路较快，n5 到 n3 的链路较快。"
    of: n1
  - do: [stop n1, wait 1100ms]
  - expect: all(n => role(n) == follower)
  - ask:
      en: "n2 and n3 will time out at almost the same instant. n4 hears from n2 first, and n5 from n3. Who wins term 2?"
      zh: "n2 和 n3 几乎同时超时。n4 先收到 n2 的请求，n5 先收到 n3 的请求。谁会在任期 2 当选？"
    of: stage
    answers:
      - text: {en: "Nobody", zh: "谁都不能当选"}
        isRight: true
        why: {en: "Each gets two votes and needs three. A member votes only once per term.", zh: "各得 2 票，而当选需要 3 票；每个节点在一个任期里只能投一票。"}
      - text: {en: "The one with the lower id", zh: "ID 较小的那个"}
        why: {en: "Ids play no role. A member votes for the first suitable candidate that asks.", zh: "投票与 ID 无关：哪个合格的 Candidate 先来请求，就投给谁。"}
      - text: {en: "Both: two of four are enough", zh: "都当选：4 票里得 2 票就够"}
        why:
          en: "The quorum of five is three, even while one is down. A term never has two leaders."
          zh: "5 个节点的多数派是 3 个，宕机一个也不变。同一任期不会有两个 Leader。"
  - until: role(n2) == candidate && role(n3) == candidate
  - do: wait 40ms
  - expect:
      - role(n2) == candidate && role(n3) == candidate && leader() == 0
      - all(n => term(n) == 2) && vote(n4) == n2 && vote(n5) == n3
  - say:
      en: "Two votes each. PreVote did not prevent the split vote: a member may grant pre-votes to several candidates, but its vote to only one."
      zh: "2 比 2。PreVote 也避免不了选票瓜分：PreVote 票可以同时给多个节点，正式选票只能给一个。"
    show: sequence
  - ask:
      en: "All four votes of term 2 are cast. How does the cluster get a leader?"
      zh: "任期 2 的 4 张选票都已投出。集群怎样才能选出 Leader？"
    of: stage
    answers:
      - text: {en: "n4 or n5 changes its vote", zh: "n4 或 n5 改投"}
        why: {en: "A vote is persisted and final. Otherwise a term could have two leaders.", zh: "选票已落盘，不能更改，否则同一任期可能出现两个 Leader。"}
      - text: {en: "n1 must restart and break the tie", zh: "等 n1 重启，投出决胜票"}
        why: {en: "Four of five are a quorum, so they do not need n1.", zh: "4 个节点已构成多数派，不需要 n1。"}
      - text: {en: "A timeout starts another election", zh: "有节点超时，重新选举"}
        isRight: true
        why: {en: "In term 3, every member has a new vote.", zh: "到了任期 3，每个节点又可以投一票。"}
  - until: leader() > 0
  - expect: leader() == n2 && term(n2) == 3 && vote(n5) == n2
  - say:
      en: "Both candidates drew a new random election timeout, and n2's expired first. Randomized timeouts make a second tie unlikely. Term 2 never had a leader."
      zh: "两个 Candidate 各自重新随机选了选举超时，n2 先到期并当选。超时是随机的，所以很难再次打平。任期 2 始终没有 Leader。"
    of: timeline
    show: timeline
challenge:
  text:
    en: "Cause two split votes in a row: no leader in term 2 or in term 3. A follower's menu can trigger election timeouts."
    zh: "连续制造两次选票瓜分：让任期 2 和任期 3 都选不出 Leader。在 Follower 的菜单里可以触发选举超时。"
  why:
    en: "You had to synchronize the timeouts twice. Raft has no limit on split votes; randomized timeouts only make a long series unlikely."
    zh: "你两次让节点同时超时才做到。Raft 并不限制选票瓜分的次数，只是靠随机超时让它很难连续发生。"
  scenario: {uneven: {}, electionTimeouts: {1: [10], 2: [16], 3: [17], 4: [18], 5: [19]}}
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
        zh: "瓜分一次之后，有一个节点率先超时并当选了。要赶在这之前再让它们同时超时。"
