/** Chinese messages of the log's nextIndex and matchIndex markers. */
import type { progress as english } from '../en/progress.ts';

export const progress: typeof english = {
  owner: (leader, term) => `由 ${leader} 维护（任期 ${term}）`,
  showOther: (leader, term) => `改看 ${leader}（任期 ${term} 的 Leader）`,
  markers: (leader, { next, match, state }) => `Leader ${leader} 的记录：nextIndex ${next}，matchIndex ${match}，${state} 状态`,
  simultaneous: '同一时刻还有：',
  noLeader:
    '只有 Leader 才维护这两个值。按论文图 2，新 Leader 把 nextIndex 初始化为自己最后一个条目的下一个索引，matchIndex 初始化为 0。',
  definitions: 'nextIndex 是下一个要发给该 Follower 的条目；matchIndex 是已确认复制到该 Follower 的最后一个条目。',
  rejected: ({ leader, follower }, { rejected, followerTerm, hint, hintTerm }, leaderTerm) => {
    const reason =
      followerTerm === 0 ? '自己没有这个条目' : `自己这个条目的任期是 ${followerTerm}，而 ${leader} 的是 ${leaderTerm}`;
    return `${follower} 拒绝了 prevLogIndex ${rejected}，因为${reason}。响应中的 hint 指出，最后一个可能匹配的是条目 ${hint}（任期 ${hintTerm}）。`;
  },
  jumped: ({ leader, follower }, { from, to, hint, hintTerm }, usesHint) => {
    const step = `${leader} 把 ${follower} 的 nextIndex 从 ${from} 退到 ${to} 后重试`;
    if (!usesHint) return `${step}。`;
    if (to === from - 1) return `${step}。这一步 hint 没有省下重试，按论文图 2 同样是减 1。`;
    const jump = to <= hint ? `按 hint 跳过所有任期大于 ${hintTerm} 的条目` : `直接跳到 hint 的索引 ${hint} 之后`;
    return `${step}。etcd ${jump}，而按论文图 2 只会减 1，退到 ${from - 1}。`;
  },
  fellBack: ({ leader, follower }, { from, to }) =>
    `${leader} 原本不等确认就连续向 ${follower} 发送条目，现在把 nextIndex 从 ${from} 重置为 matchIndex + 1 = ${to} 后重试。`,
  matched: ({ follower }, match, retries, byPaper) => {
    const result = `重试 ${retries} 次后 ${follower} 接受了请求，matchIndex 更新为 ${match}。`;
    return byPaper === undefined || byPaper === retries ? result : `${result}若每次只减 1，需要重试 ${byPaper} 次。`;
  },
};
