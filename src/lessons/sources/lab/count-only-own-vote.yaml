title: {en: "Two leaders in one term", zh: "同一任期的两个 Leader"}
scenario:
  unsafe: [count-only-own-vote]
  seed: 2
  electionTimeouts: {1: [30], 2: [19], 3: [19]}
steps:
  - do: wait 500ms
  - say:
      en: "The election timers of n2 and n3 are about to fire together. Each will take its own vote as enough."
      zh: "n2 和 n3 即将同时选举超时，它们都认为有自己这一票就够了。"
    of: stage
  - do: timeout n2,n3
  - until: leaders() == 2
  - do: wait 100ms
  - expect: leaders() == 2 && term(n2) == term(n3)
  - say:
      en: "Both lead term 1, so neither makes the other step down. Now each gets a write."
      zh: "两者都是任期 1 的 Leader，谁也无法让对方退位。现在分别向它们写入。"
    of: stage
  - do:
      - a = n3$ put x A
      - wait 5ms
      - b = n2$ put x B
      - wait 200ms
  - expect:
      - ok(a) && ok(b)
      - kv(n1, x) == A && kv(n3, x) == A && kv(n2, x) == B
  - say:
      en: "Both clients got OK, and index 2 holds x=A on n3 but x=B on n2. Only one could have won a majority."
      zh: "两个客户端都收到了 OK，但索引 2 在 n3 上是 x=A，在 n2 上是 x=B。如果需要多数派的选票，两者只有一个能当选。"
    of: log
