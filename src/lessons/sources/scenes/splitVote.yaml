title: {en: "A split vote", zh: "选票瓜分"}
order: 3
text:
  en: "n2 and n3 have two votes each and need three: predict which member times out next, and in which term a leader is elected."
  zh: "n2 和 n3 各得 2 票，而当选需要 3 票：猜猜下一个发起选举的是谁，哪个任期能选出 Leader。"
scenario: {members: 5, uneven: {2-4: 0.004, 3-5: 0.004}, electionTimeouts: {1: [10], 2: [19], 3: [19], 4: [19], 5: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - stop n1
      - wait 1s
      - timeout 2,3
  - until: role(n2) == candidate && role(n3) == candidate
  - do: wait 60ms
  - expect:
      - vote(n4) == n2 && vote(n5) == n3
      - leader() == 0
goal: leader() > 0 && term(leader()) == 3
solution:
  - do: wait 5s
