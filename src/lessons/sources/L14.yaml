title: {en: "Linearizable and serializable reads", zh: "线性一致读与串行化读"}
chapter: 4
minutes: 7
scenario: {electionTimeouts: {1: [10], 2: [14, 10], 3: [18, 16]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - w0 = n1$ put x old
      - wait 300ms
      - isolate n3
      - w1 = n1$ put x new
      - wait 300ms
  - expect:
      - ok(w1)
      - kv(n3, x) == old
  - ask:
      en: "n3 was isolated before x changed from old to new. Send it a default get and a `get --consistency=s`. What do they return?"
      zh: "x 从 old 改成 new 之前，n3 已被隔离。现在向 n3 分别发送默认的 get 和 `get --consistency=s`，各返回什么？"
    of: n3
    answers:
      - text: {en: "new and old", zh: "分别返回 new 和 old"}
        why: {en: "No message reaches n3, so it cannot know about new.", zh: "n3 收不到任何消息，不可能读到 new。"}
      - text: {en: "The default get waits; the other returns old", zh: "默认的 get 阻塞，另一个返回 old"}
        isRight: true
        why:
          en: "The default get is linearizable: it needs a leader confirmed by a quorum. The other is serializable: it reads n3's local store. Despite the name, that is the weaker guarantee."
          zh: "默认的 get 是线性一致读，需要多数派确认 Leader 身份。另一个是串行化读，只读 n3 的本地存储；名字听着严格，保证反而更弱。"
      - text: {en: "old and old", zh: "都返回 old"}
        why:
          en: "That would violate linearizability: new was already acknowledged."
          zh: "那就违反了线性一致性：new 早已写入成功。"
  - do:
      - plain = n3$ get x
      - own = n3$ get x --consistency=s
      - wait 100ms
  - expect:
      - prints(own) == 'x old'
      - waits(plain)
  - say:
      en: "With `--consistency=s`, n3 returned `old` from its local store. The default get is still waiting. Next, n3 is reconnected."
      zh: "加了 `--consistency=s`，n3 从本地存储读出了 `old`。默认的 get 仍在等待。接下来恢复 n3 的网络。"
    of: n3
    show: history
  - do: rejoin n3
  - until: ok(plain)
  - expect: prints(plain) == 'x new'
  - do: wait 20ms
  - say:
      en: "n3 reconnected before the timeout, and the waiting get returns new. A linearizable read may be slow, but is never stale."
      zh: "网络在超时前恢复，等待中的 get 返回了 new。线性一致读可能慢，但不会读到旧值。"
    show: history
  - scene: {}
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - say:
      en: "Back to the start. Can the leader, at least, serve reads from its local state? n1 is the leader, and is about to be isolated."
      zh: "回到开头。Leader 总可以直接读本地数据吧？n1 是 Leader，接下来把它隔离。"
    of: n1
  - do:
      - w2 = n1$ put x old
      - wait 1050ms
      - isolate n1
  - until: leaders() == 2
  - do: w3 = n2$ put x new
  - until: ok(w3)
  - expect:
      - role(n1) == leader && term(n1) == 1
      - leader() != n1
  - ask:
      en: "The others have elected a new leader and committed x=new. n1 still considers itself the leader. If it served a get from its local state, what would it return?"
      zh: "其他节点已选出新 Leader，并提交了 x=new，而 n1 仍以为自己是 Leader。如果它直接读本地数据，get 会返回什么？"
    of: n1
    answers:
      - text: {en: "old: a stale read", zh: "old：读到旧值"}
        isRight: true
        why: {en: "x=new was acknowledged before this read began.", zh: "这次读开始之前，x=new 就已写入成功。"}
      - text: {en: "An error: it is no longer the leader", zh: "报错：它已不是 Leader"}
        why: {en: "n1 has not seen the new term yet.", zh: "n1 还不知道已经有了新任期。"}
      - text: {en: "new: a leader is always up to date", zh: "new：Leader 的数据总是最新的"}
        why: {en: "n1 receives no messages from the other side.", zh: "n1 收不到另一侧的任何消息。"}
  - do:
      - own = n1$ get x --consistency=s
      - plain = n1$ get x
      - wait 100ms
  - expect:
      - prints(own) == 'x old'
      - waits(plain)
  - say:
      en: "With `--consistency=s`, n1 returned `old`. For a default get, even the leader first confirms its leadership with a quorum (ReadIndex). No follower responds, so the read waits."
      zh: "加了 `--consistency=s`，n1 返回 `old`。而处理默认的 get 时，Leader 也要先向多数派确认自己的身份（ReadIndex）；现在收不到响应，读请求只能等待。"
    of: n1
    show: history
  - until: role(n1) != leader
  - do: heal all
  - until: ok(plain)
  - expect: prints(plain) == 'x new'
  - do: wait 20ms
  - say:
      en: "After reconnecting, n1 follows the new leader, and the waiting get returns new."
      zh: "网络恢复后，n1 成为新 Leader 的 Follower，等待中的 get 返回 new。"
    of: n1
challenge:
  text:
    en: "Get three different values from three `get x --consistency=s` at the same instant. Commands that you enter while playback is paused start together, each in a console of its own."
    zh: "在同一时刻发出三个 `get x --consistency=s`，让它们返回三个不同的值。暂停播放后，在不同终端里输入的命令会同时发出。"
  why:
    en: "Each member read its local store: n3 was isolated, and n2 learns of a commit slightly later than n1."
    zh: "每个节点读的都是本地存储：n3 被隔离，n2 得知提交又比 n1 稍晚。"
  steps:
    - until: leader() == n1 && all(n => commit(n) >= 1)
  goal: answers() == 3
  allowed: [write, pause, cut, heal, slow, messages]
  limit: 5m
  hints:
    - en: "An isolated member keeps answering with its old value."
      zh: "被隔离的节点会一直返回旧值。"
    - en: "A follower learns of a commit later than the leader. Pause right after an OK, and enter each read in a console of its own."
      zh: "Follower 得知提交比 Leader 晚。收到 OK 后立即暂停，再在三个终端里各输入一条读命令。"
  solution:
    - do:
        - w0 = n1$ put x 1
        - wait 300ms
        - isolate n3
        - w1 = n1$ put x 2
        - wait 300ms
        - w2 = n1$ put x 3
    - until: ok(w2)
    - do:
        - n1$ get x --consistency=s
        - n2$ get x --consistency=s
        - n3$ get x --consistency=s
        - wait 50ms
  temptation:
    - do:
        - w0 = n1$ put x 1
        - wait 300ms
        - isolate n3
        - w1 = n1$ put x 2
        - wait 300ms
    - do:
        - n1$ get x --consistency=s
        - n2$ get x --consistency=s
        - n3$ get x --consistency=s
        - wait 50ms
  missed:
    - when: answers() == 2
      text:
        en: "Two different values so far. Which member has not learned of the latest commit yet, and which cannot learn of it at all?"
        zh: "目前有两个不同的值。哪个节点还没得知最新的提交？哪个节点根本收不到消息？"
