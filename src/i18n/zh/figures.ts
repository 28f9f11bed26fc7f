/** Chinese verdicts about a figure of logs, and the errors in its text. */
import { MAX_INDEX, MAX_MEMBERS, MAX_TERM } from '../../figures/index.ts';
import type { figures as english } from '../en/figures.ts';

export const figures: typeof english = {
  possible: '这组日志可能出现。',
  possibleLater: '这组日志可能出现，但需要一个任期高于所有条目的 Leader。',
  impossible: (rule) => `这组日志不可能出现。${rule}`,
  undecided: '无法判定：在步数上限内，搜索既没有找到可行的过程，也未能排除。',
  termsDecrease: '同一份日志中的任期不会递减。',
  aboveCurrentTerm: '条目的任期不能高于当前任期。',
  logMatching: (index, term) =>
    `违反日志匹配特性：两份日志在索引 ${index} 处都有任期 ${term} 的条目，但到该条目为止的内容并不相同。`,
  termBeginsTwice: (term) => `任期 ${term} 从两个不同的索引开始，但一个任期只有一个 Leader。`,
  noMajority: (term) => `任期 ${term} 的 Leader 不可能获得多数派的选票。`,
  noHistory: '已穷举搜索，任何选举和 AppendEntries 的序列都得不到这组日志。',
  elected: (term, leader, voters) => `任期 ${term}：${leader} 获得 ${voters.join('、')} 的选票而当选。`,
  appended: (count) => `它追加 ${count} 个条目。`,
  replicated: (members, upTo) => `它把截至索引 ${upTo} 的日志复制给 ${members.join('、')}。`,
  sentences: (sentences) => sentences.join(''),
  ballots: {
    self: (voter) => `${voter} 投票给自己。`,
    higherLastTerm: (voter) => `${voter} 同意：Candidate 最后一个条目的任期更高。`,
    notShorter: (voter) => `${voter} 同意：最后一个条目的任期相同，且 Candidate 的日志不比它短。`,
    lowerLastTerm: (voter) => `${voter} 拒绝：Candidate 最后一个条目的任期更低。`,
    shorter: (voter) => `${voter} 拒绝：最后一个条目的任期相同，但 Candidate 的日志更短。`,
  },
  errors: {
    noRows: () => '没有日志。请为每个节点写一行任期，例如 1 1 2。',
    emptyRow: () => '这一行是空的。空日志请写 -，否则请删除这一行。',
    notATerm: (text) => `“${text}”不是 1 到 ${MAX_TERM} 之间的任期。每行的格式如 S1: 1 1 2(x=3)，名称和命令可以省略。`,
    missingEntry: () => '中间缺少条目。日志不能有空洞。',
    unclosedCommand: () => '缺少右括号。',
    badCurrentTerm: () => `当前任期只能写一次，取值为 1 到 ${MAX_TERM}，例如 term=4。`,
    badHeading: () => '索引必须从 1 开始依次递增。每份日志都要从第一个条目写起。',
    ambiguousHeading: () => '这一行可能是表头。如果是，请删除；如果是日志，请依次写上名称、冒号和各条目的任期，空日志写作 -。',
    tooManyMembers: () => `最多支持 ${MAX_MEMBERS} 个节点。`,
    tooManyEntries: () => `每份日志最多 ${MAX_INDEX} 个条目。`,
  },
  inRow: (row, cause) => `第 ${row} 行：${cause}`,
};
