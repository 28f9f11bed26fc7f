title: {en: Every kind of step, zh: 所有类型的步骤}
scenario: {members: 5, electionTimeouts: {1: [10], 2: [13], 3: [17], 4: [18], 5: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
    within: 10s
  - ask: Will a put be answered without n4 and n5?
    of: n5
    answers:
      - text: Yes
        isRight: true
        why: Three of five are a majority.
      - text: No
  - do:
      - stop n4,n5
      - first = n1$ put color red
      - wait 300ms
  - expect:
      - ok(first) && prints(first) == OK && took(first) < 100ms
      - role(n4) == stopped && kv(n2, color) == red && keys(n1, "col") == 1
      - term(n1) == termAt(n1, last(n1)) && match(n1, n3) == last(n3) && vote(n2) == n1
  - say: {en: The entry is on three members., zh: 条目已在三个节点上。}
    of: log
  - do:
      - start n4,n5
      - pause n3
      - wait 100ms
      - resume n3
      - isolate n3
      - wait 100ms
      - rejoin n3
      - cut 1-3
      - cut 1>2,4
      - slow 1-3 80ms
      - wait 100ms
      - heal 1-3
      - heal all
      - slow 1-3
      - wait 1s
      - split 1,2 | 3,4,5
      - second = n1$ put color blue
      - timeout n3,n4
  - until: failed(second)
  - expect: count(n => role(n) == leader) == leaders() && any(n => applied(n) > 0) && parted() >= 5s
  - say: A minority cannot commit.
    of: n1
