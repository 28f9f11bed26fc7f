title: {en: "A leader that cannot commit stays", zh: "无法提交的 Leader 不肯退位"}
scenario:
  unsafe: [no-check-quorum]
  members: 5
  electionTimeouts: {1: [10], 2: [16, 14], 3: [17, 18], 4: [15, 13, 11], 5: [19, 13, 12]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: wait 300ms
  - say:
      en: "All links are about to be cut except those of n2. The leader n1 will reach only n2, and n2 will reach everyone."
      zh: "除 n2 的链路外，其余链路即将全部断开。Leader n1 只能与 n2 通信，而 n2 能与所有节点通信。"
    of: n2
  - do:
      - cut 1-3,4,5
      - cut 3-4,5
      - cut 4-5
      - w = n2$ put x 1
  - until: failed(w)
  - expect:
      - leader() == n1 && term(n1) == 1
      - role(n3) == preCandidate && role(n4) == preCandidate && role(n5) == preCandidate
  - say:
      en: "No invariant is violated, but nothing commits. n2 could lead, yet it still gets n1's heartbeats. With CheckQuorum, n1 would step down and n2 take over."
      zh: "没有违反任何不变式，但什么也提交不了。n2 本可以当 Leader，却一直收到 n1 的心跳。打开 CheckQuorum 后，n1 会退位，由 n2 接任。"
    of: n1
