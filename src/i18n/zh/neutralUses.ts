/** The Chinese sentences of *Find the bug*, which do not say whether a decision was right. */
import type { neutralUses as english } from '../en/neutralUses.ts';
import { formatMatchIndexes, formatRange } from '../en/ruleUseParts.ts';
import { count, entries, rejected, ruleUses } from './ruleUses.ts';
import { entryAt, voteNoun } from './whyWording.ts';

export const neutralUses: typeof english = {
  voteOnce: ({ isKept: _, ...use }, names) => ruleUses.voteOnce(use, names),
  voteUpToDate: ({ candidate, candidateLast, ownLast, isGranted, isPreVote }, names) => [
    isGranted ? '同意' : '比较日志后拒绝',
    `${isGranted ? `${names.self} 把${voteNoun(isPreVote)}投给了 ${names.name(candidate)}` : rejected(candidate, names)}，当时对方的日志止于${entryAt(candidateLast)}，自己的止于${entryAt(ownLast)}。`,
  ],
  appendTerm: ({ from, term, currentTerm, outcome }, { self, name }) => [
    outcome === 'passed' ? '已处理' : '不处理',
    `${self} ${outcome === 'passed' ? '处理了' : '没有处理'} ${name(from)} 在任期 ${term} 发出的请求，当时自己的 currentTerm 为 ${currentTerm}。`,
  ],
  appendPrev: (use, names) => {
    const did = use.isAccepted ? '接受' : '拒绝';
    if (use.ownTerm === undefined || use.prev.index === 0) return [did, ruleUses.appendPrev(use, names)[1]];
    return [
      did,
      `${names.self} ${did}了 AppendEntries，当时自己的条目 ${use.prev.index} 属于任期 ${use.ownTerm}，prevLogTerm 是 ${use.prev.term}。`,
    ];
  },
  appendConflict: ({ removed }, { self }) =>
    removed ? [`删除 ${formatRange(removed)}`, `${self} 删除了${entries(removed)}。`] : ['不删除条目', `${self} 没有删除条目。`],
  higherTerm: ({ from, term, currentTerm, staysLeader, keptVote }, { self, name }) => [
    `进入任期 ${term}`,
    `收到 ${name(from)} 的消息后，${self} 的任期从 ${currentTerm} 变为 ${term}，角色为 ${staysLeader ? 'Leader' : 'Follower'}，votedFor 为${keptVote ? ` ${name(keptVote)}` : '空'}。`,
  ],
  winElection: (use, { self, name }) => [
    use.isWon ? '当选' : '未达多数',
    `计入任期 ${use.olderTerm ?? use.term} 的一票后，${self} ${use.isWon ? '赢得了' : '尚未赢得'}任期 ${use.term} 的选举，${count(use, false, name)}。`,
  ],
  appendSucceeded: ({ follower, acknowledged, matchIndex }, { self, name }) => [
    `matchIndex 为 ${matchIndex}`,
    `${name(follower)} 确认到索引 ${acknowledged}，${self} 把对方的 matchIndex 设为 ${matchIndex}。`,
  ],
  leaderCommit: (use, names) => {
    const { quorumAt, before, after } = use;
    if (quorumAt.index <= before) return ruleUses.leaderCommit(use, names);
    const numbers = `matchIndex 为 ${formatMatchIndexes(use, names.name)}，条目 ${quorumAt.index} 属于任期 ${quorumAt.term}，currentTerm 为 ${use.currentTerm}`;
    return after > before
      ? [`提交到 ${after}`, `${names.self} 提交到了条目 ${after}，当时 ${numbers}。`]
      : [`commit 仍为 ${before}`, `${names.self} 的 commitIndex 仍为 ${before}，当时 ${numbers}。`];
  },
};
