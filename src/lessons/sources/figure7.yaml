title: {en: "Figure 7 of the Raft paper", zh: "Raft 论文图 7"}
text:
  en: "Predict which entries will be overwritten, then press Play: n1 is elected and makes every log match its own."
  zh: "先预测哪些日志会被覆盖，再点“播放”：n1 当选后，各节点的日志都会与它一致。"
scenario:
  members: 7
  electionTimeouts: {1: [10], 2: [19], 3: [18], 4: [17], 5: [16], 6: [15], 7: [14]}
  logs:
    1: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6], term: 7, commit: 3}
    2: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6], term: 7, commit: 3}
    3: {terms: [1, 1, 1, 4], term: 7, commit: 3}
    4: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], term: 7, commit: 3}
    5: {terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], term: 7, commit: 3}
    6: {terms: [1, 1, 1, 4, 4, 4, 4], term: 7, commit: 3}
    7: {terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], term: 7, commit: 3}
goal: leader() == n1 && all(n => terms(n) == 11144556668)
solution:
  - do: wait 3s
