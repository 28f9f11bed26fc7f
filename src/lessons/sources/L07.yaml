title: {en: "PreVote and a flaky link", zh: "PreVote 与时断时续的链路"}
chapter: 2
minutes: 7
look: {en: "Watch the term of each member.", zh: "留意各节点的任期。"}
scenario: {preVote: false, electionTimeouts: {1: [10], 2: [19], 3: [12, 13, 11, 14]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "PreVote is off in this cluster. A loose cable isolates n3 for six seconds, and a client writes in the meantime."
      zh: "这个集群关闭了 PreVote。网线松动，n3 将被隔离 6 秒，其间客户端写入一次。"
    of: n3
  - do: [isolate n3, wait 1s, w0 = n1$ put x 1, wait 5s]
  - expect:
      - ok(w0) && leader() == n1 && term(n1) == 1
      - term(n3) >= 5 && role(n3) == candidate
  - ask:
      en: "n3 has incremented its term at every timeout, while n1 is still the leader of term 1. What happens when n3 reconnects?"
      zh: "n3 每超时一次就把任期加 1，而 n1 仍是任期 1 的 Leader。n3 恢复连接后会怎样？"
    of: n3
    answers:
      - text: {en: "n3 leads: its term is the highest", zh: "n3 当选：它的任期最大"}
        why: {en: "n3 has missed a write, so nobody votes for it.", zh: "n3 缺少一条写入，没有节点会投票给它。"}
      - text: {en: "n1 steps down, and an election follows", zh: "n1 退位，重新选举"}
        isRight: true
        why: {en: "n3 responds to a heartbeat with its higher term.", zh: "n3 响应心跳时带上了更大的任期。"}
      - text: {en: "Nothing: n3 has no new data", zh: "没有影响：n3 没有新数据"}
        why:
          en: "Logs decide who gets votes, but a response with a higher term makes any leader step down."
          zh: "日志只决定谁能得票；Leader 只要收到任期更大的响应，就会退位。"
  - do: rejoin n3
  - until: leader() == 0
    within: 1s
  - until: leader() > 0
  - expect: leader() != n3 && term(leader()) >= 6 && since() > 1s
  - say:
      en: "n1 and n2 were healthy all along, yet the cluster had no leader for about a second. The marked line of n1's server log shows the cause."
      zh: "n1 和 n2 一直正常，集群却有约 1 秒没有 Leader。n1 服务日志中标出的那一行就是原因。"
    of: memberLog
    show: {view: memberLog, member: n1, line: MsgAppResp message with higher term}
  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - ask:
      en: "Still without PreVote, the link n1–n3 now fails for 3 s, works for 0.3 s, and so on. n1 and n2 stay connected. Does n1 remain the leader?"
      zh: "仍然关闭 PreVote。这次 n1–n3 链路断 3 秒、通 0.3 秒，如此反复；n1 和 n2 始终连通。n1 能一直当 Leader 吗？"
    of: n1
    answers:
      - text: {en: "Yes: it has a quorum", zh: "能：它与多数派连通"}
        why: {en: "Whenever the link works, n3's higher term reaches n1.", zh: "链路每恢复一次，n3 更大的任期就会传到 n1。"}
      - text: {en: "No: it steps down again and again", zh: "不能：它会反复退位"}
        isRight: true
        why: {en: "n3 raises its term while the link is down, and n1 sees it when the link is back.", zh: "链路断开时 n3 不断增加任期，链路一恢复 n1 就会看到。"}
      - text: {en: "No: n3 takes over", zh: "不能：n3 会接任"}
        why:
          en: "While n2 hears from a leader, it ignores n3's requests. After that, n3's log is too old."
          zh: "n2 能收到 Leader 的心跳时会忽略 n3 的请求；等到重新选举，n3 的日志又已落后。"
  - do: [cut 1-3, wait 1s, n1$ put x 1, wait 2s]
  - expect: leader() == n1 && term(n1) == 1
  - do: [heal 1-3, wait 300ms]
  - expect: leader() == 0
  - do: [cut 1-3, wait 3s]
  - expect: leader() == n1
  - do: [heal 1-3, wait 300ms]
  - expect: leader() == 0
  - do: [cut 1-3, wait 3s]
  - expect: leader() == n1
  - do: [heal 1-3, wait 300ms]
  - expect: leader() == 0 && term(n3) >= 7
  - say:
      en: "n1 stepped down three times in ten seconds. In 2020, a partly failed switch left Cloudflare's etcd without a stable leader. That triggered database failovers, and its API was degraded for over six hours."
      zh: "10 秒内 n1 退位了三次。2020 年，Cloudflare 的一台交换机部分失效，etcd 选不出稳定的 Leader，进而触发数据库切换，API 受影响超过 6 小时。"
    of: timeline
    show: timeline
  - scene: {preVote: true}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "The same link with PreVote, etcd's default: a member increments its term only after a quorum has said that it would vote for it."
      zh: "同样的链路故障，这次开启 PreVote（etcd 的默认设置）：节点先确认多数派愿意投票给自己，然后才增加任期。"
    of: n3
  - do:
      - cut 1-3
      - wait 1s
      - n1$ put x 1
      - wait 2s
      - heal 1-3
      - wait 300ms
      - cut 1-3
      - wait 3s
      - heal 1-3
      - wait 300ms
      - cut 1-3
      - wait 3s
  - expect: leader() == n1 && all(n => term(n) == 1) && role(n3) == preCandidate
  - say:
      en: "Every member is still in term 1. n2 hears from the leader, so it ignores n3's PreVote, and n3 never becomes a candidate."
      zh: "所有节点仍在任期 1。n2 能收到 Leader 的心跳，所以忽略 n3 的 PreVote 请求，n3 始终成不了 Candidate。"
    of: memberLog
    show: {view: memberLog, member: n2, line: ignored MsgPreVote}
  - do: [w2 = n2$ put x 2, r = n3$ get x, wait 300ms]
  - expect: ok(w2) && waits(r)
  - say:
      en: "A put at n2 succeeded, but a get at n3 is still waiting. The cluster can be healthy while your endpoint is not."
      zh: "发给 n2 的 put 成功了，发给 n3 的 get 却还在等待。集群健康，不代表你连接的那个节点可用。"
    of: n3
  - do: heal all
  - until: ok(r)
  - expect: prints(r) == "x 2" && leader() == n1 && all(n => term(n) == 1 && kv(n, x) == 2)
  - do: wait 20ms
  - say:
      en: "The link is back. n3 caught up and served the get, without any election."
      zh: "链路恢复后，n3 追上日志并响应了 get，全程没有发生选举。"
    of: n3
challenge:
  text: {en: "PreVote is on. Get n3 into term 3 anyway, using only network faults.", zh: "PreVote 已开启。只用网络故障，让 n3 的任期达到 3。"}
  why:
    en: "PreVote stops only elections that cannot be won. When a quorum has really lost its leader, the term still increases."
    zh: "PreVote 只阻止注定失败的选举。多数派真的与 Leader 失联时，任期照样会增加。"
  scenario: {preVote: true, electionTimeouts: {1: [10], 2: [13], 3: [17]}}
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
