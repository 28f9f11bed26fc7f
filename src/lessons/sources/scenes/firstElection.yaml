title: {en: "The first election", zh: "第一次选举"}
order: 1
text:
  en: "All five start as followers in term 0: predict how many replies n2 needs to become leader, then step through it."
  zh: "5 个节点起初都是任期 0 的 Follower：先预测 n2 收到几个响应就能当选，再单步观察。"
scenario: {members: 5, preVote: false, checkQuorum: false}
steps:
  # The timers have run long enough to look different.
  - do: wait 700ms
  - expect: count(n => role(n) == follower && term(n) == 0 && last(n) == 0) == 5
goal: leader() == n2 && all(n => term(n) == 1 && vote(n) == n2 && commit(n) == 1)
solution:
  - until: leader() == n2
  - do: wait 1s
