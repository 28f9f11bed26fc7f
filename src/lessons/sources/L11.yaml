title: {en: "A write with no response", zh: "没收到响应的写入"}
chapter: 3
minutes: 5
scenario: {electionTimeouts: {1: [10, 19], 2: [15], 3: [12]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "First run: a client writes x=1 to n1. n1 persists the entry, but all its messages are dropped, and then it crashes."
      zh: "第一次实验：客户端向 n1 写入 x=1。n1 会把条目落盘，但发出的消息全部丢失，随后宕机。"
    of: n1
  - do:
      - cut 1>2,3
      - wa = n1$ put x 1
      - wait 60ms
      - stop n1
      - heal all
      - wait 20ms
  - expect: failed(wa)
  - until: leader() > 0
  - do:
      - start n1
      - wait 1s
  - expect: all(n => kv(n, x) == '')
  - say:
      en: "x=1 is lost, and that is allowed: it was never replicated, and the client never got OK."
      zh: "x=1 丢了，但这不违反任何保证：它没有复制到其他节点，客户端也没收到 OK。"
    of: log
  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "Second run: the same put, but this time it reaches n2. n2's acknowledgement is dropped, and then n1 crashes."
      zh: "第二次实验：同样的 put，这次条目复制到了 n2，但 n2 的确认丢失，随后 n1 宕机。"
    of: n1
  - do:
      - cut 1>3 2>1
      - wb = n1$ put x 1
      - wait 60ms
      - stop n1
      - heal all
      - wait 20ms
  - expect:
      - failed(wb)
      - last(n2) == 2 && last(n3) == 1
  - ask:
      en: "The client sees the same error as in the first run. n3 has the shorter election timeout. What will x be?"
      zh: "客户端收到的报错和第一次完全一样。已知 n3 的选举超时更短，x 最终是什么？"
    of: log
    answers:
      - text: {en: "1: the write is committed after all", zh: "1：写入最终提交了"}
        isRight: true
        why: {en: "Only n2 can win the election, and its log has the entry.", zh: "只有 n2 能当选，而它的日志里有这条写入。"}
      - text: {en: "Not set: n2 deletes it after the error", zh: "不存在：报错后 n2 会删掉它"}
        why: {en: "n2 does not know about the client's error.", zh: "n2 并不知道客户端收到了报错。"}
      - text: {en: "Not set, as in the first run", zh: "不存在，和第一次一样"}
        why: {en: "n3 times out first, but n2 rejects it: n2's log is more up-to-date.", zh: "n3 先发起选举，但 n2 的日志比它新，不会投给它。"}
  - until: leader() == n2
  - do:
      - wait 300ms
      - start n1
      - wait 1s
  - expect: all(n => kv(n, x) == 1)
  - say:
      en: "This time x=1 is in every log: the same error, with the opposite outcome. After such an error, read before you retry, or make the retry idempotent."
      zh: "这次每份日志里都有 x=1：报错相同，结果却相反。遇到这类错误，要么先读再重试，要么保证重试幂等。"
    of: log
challenge:
  text:
    en: "Make an unacknowledged write to `x` survive two leader changes before it is committed. A link's menu (right-click or long-press) can cut one direction."
    zh: "让一条没收到响应的 `x` 写入经历两次 Leader 切换后才提交。在链路的菜单（右键或长按）里可以只切断一个方向。"
  why:
    en: "Each new leader had the entry in its log, and the last one committed it."
    zh: "每一任新 Leader 的日志里都有这条写入，最后一任提交了它。"
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: outlived(x) >= 2
  allowed: [write, stop, start, pause, timeout, cut, heal, slow, messages]
  limit: 5m
  hints:
    - en: "Cut links first, so that the entry reaches one follower but its acknowledgement is dropped."
      zh: "先切断链路：让条目到达一个 Follower，但它的确认丢失。"
    - en: "A new leader commits an inherited entry together with its no-op. Pause as soon as it is elected, and isolate it."
      zh: "新 Leader 会随空条目一并提交它继承的条目。它一当选就暂停，并把它隔离。"
  solution:
    - do:
        - cut 1>3 2>1
        - w = n1$ put x 1
        - wait 60ms
        - stop n1
        - heal all
    - until: role(n2) == leader
    - do:
        - isolate n2
        - stop n2
        - start n1
    - until: leader() == n1 && kv(n1, x) == 1
  temptation:
    - do:
        - w = n1$ put x 1
        - wait 1s
        - stop n1
        - wait 3s
        - start n1
        - wait 1s
        - stop n2
        - wait 3s
        - start n2
        - wait 3s
  missed:
    - when: answered() > 0
      text:
        en: "That write got a response: its leader committed it. Cut links before you write."
        zh: "这次写入已被 Leader 提交并返回了响应。请先切断链路再写入。"
