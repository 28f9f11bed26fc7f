title: {en: "Figure 10: two disjoint majorities", zh: "论文图 10：两个不相交的多数派"}
scenario:
  unsafe: [no-joint-consensus]
  electionTimeouts: {1: [10], 2: [14], 3: [18], 4: [19]}
steps:
  - until: leader() == n1 && all(n => commit(n) >= 1)
  - do: wait 6s
  - say:
      en: "n3 is about to be replaced with n4 in a single step."
      zh: "接下来一步完成节点替换：用 n4 换掉 n3。"
    of: n3
  - do: replace n3 n4
  - until: applied(n1) == 2
  - do:
      - split 1,4 | 2,3
      - start n4
      - wait 300ms
  - expect: applied(n2) == 1 && applied(n3) == 1
  - say:
      en: "For n1 the voters are now n1, n2 and n4. The partition came before n2 and n3 learned of the commit, so they still use n1, n2 and n3."
      zh: "对 n1 来说，投票节点已是 n1、n2、n4。n2、n3 还没得知变更已提交就发生了分区，仍然使用 n1、n2、n3。"
    of: stage
  - do: w = n1$ put x 1
  - until: ok(w)
  - until: role(n2) == leader
  - do: wait 200ms
  - expect: commit(n1) >= 3 && commit(n2) >= 3 && termAt(n1, 3) != termAt(n2, 3)
  - say:
      en: "Each side was a majority of its own configuration, and they committed different entries at index 3. A joint configuration needs both majorities."
      zh: "两边各自是所用配置的多数派，在索引 3 提交了不同的条目。联合配置则要求新旧两个多数派同时确认。"
    of: log
