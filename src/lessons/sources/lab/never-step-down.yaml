title: {en: "A leader of a term that it never won", zh: "没赢得选举，却成了新任期的 Leader"}
scenario:
  unsafe: [never-step-down]
  preVote: false
  checkQuorum: false
  electionTimeouts: {1: [10], 2: [13], 3: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do:
      - n1$ put x 1
      - wait 200ms
  - say:
      en: "n1 leads term 1, and is about to be isolated."
      zh: "n1 是任期 1 的 Leader，即将被隔离。"
    of: n1
  - do: isolate n1
  - until: leader() == n2 && commit(n3) == 3
  - do:
      - n2$ put x 2
      - wait 100ms
  - expect: role(n1) == leader && term(n1) == 1 && term(n2) == 2
  - say:
      en: "n2 has won term 2, and n1 does not know it yet. That is safe, because n1 cannot commit. The links are about to heal."
      zh: "n2 赢得了任期 2，n1 还不知道。n1 无法提交，所以目前仍是安全的。链路即将恢复。"
    of: stage
  - do: heal
  - until: term(n1) == 2
  - do: wait 50ms
  - expect: leaders() == 2 && term(n2) == 2
  - say:
      en: "n1 took term 2 from n2's message, but did not become a follower. Term 2 now has two leaders."
      zh: "n1 根据 n2 的消息把任期更新为 2，却没有转为 Follower。任期 2 出现了两个 Leader。"
    of: stage
