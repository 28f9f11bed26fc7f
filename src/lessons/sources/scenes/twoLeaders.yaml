title: {en: "A partition with two leaders", zh: "分区后出现两个 Leader"}
order: 2
text:
  en: "Put one value on n1 and another on n2: only one of the two leaders can commit and return OK."
  zh: "分别向 n1 和 n2 写入一个值：两个 Leader 中只有一个能提交并返回 OK。"
scenario: {members: 5, electionTimeouts: {1: [10], 2: [14, 12], 3: [19], 4: [19], 5: [19]}}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x old
      - wait 1050ms
      - split 1,5 | 2,3,4
  - until: leaders() == 2
goal: answered() > 0 && leaders() == 2
solution:
  - do:
      - a = n1$ put x left
      - b = n2$ put x right
  - until: ok(b)
  - expect: waits(a)
temptation:
  - do: a = n1$ put x left
  - until: failed(a)
