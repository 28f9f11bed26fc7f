/** The short and the full Chinese sentence for each use of a rule. */
import type { IndexRange, RuleUseOf } from '../../view/index.ts';
import {
  formatMatchIndexes,
  formatRange,
  groupByEntries,
  isOlder,
  type NameOf,
  type RuleUseTexts,
  type UseNames,
  type UseSentences,
} from '../en/ruleUseParts.ts';
import { duration } from '../en/whyWording.ts';
import { position, ROLE_NAMES, voteNoun } from './whyWording.ts';

type VoteCount = Pick<RuleUseOf<'winElection'>, 'tally' | 'config'>;
type TermCheck = Omit<RuleUseOf<'voteTerm'>, 'rule'>;

const DROPPED = { noLeader: '它不知道谁是 Leader', removed: '它已被移出集群', tooLarge: '未提交的数据过多' };

export const entries = (range: IndexRange) => `条目 ${formatRange(range)}`;
const members = (all: readonly number[], name: NameOf) => all.map(name).join('、') || '无';
export const rejected = (candidate: number, { self, name }: UseNames) => `${self} 拒绝了 ${name(candidate)} 的请求`;
export const it = ({ isPlural }: UseNames) => (isPlural ? '它们' : '它');
const older = ({ term, currentTerm }: TermCheck) => `对方的任期 ${term} 低于自己的 currentTerm ${currentTerm}`;

function quorum({ voters, votersOutgoing, quorum: needed, quorumOutgoing }: VoteCount['config']): string {
  if (votersOutgoing.length === 0) return `多数派需要 ${voters.length} 个中的 ${needed} 个`;
  return `多数派需要新配置 ${voters.length} 个中的 ${needed} 个和旧配置 ${votersOutgoing.length} 个中的 ${quorumOutgoing} 个`;
}

export function count({ tally, config }: VoteCount, isPreVote: boolean, name: NameOf): string {
  const counted = (all: readonly number[], noun: string) =>
    `${all.length} ${noun}${all.length > 0 ? `（${members(all, name)}）` : ''}`;
  const rejections = tally.rejected.length === 0 ? '' : `和 ${counted(tally.rejected, '个拒绝')}`;
  return `它已收到 ${counted(tally.granted, `张${voteNoun(isPreVote)}`)}${rejections}，${quorum(config)}`;
}

/** @param refusal what the member did if the term is older */
function termCheck(use: TermCheck, { self, name }: UseNames, refusal: string): UseSentences {
  if (use.term < use.currentTerm && use.outcome === 'passed')
    return ['任期过旧，仍然处理', `${self} 仍然处理了 ${name(use.from)} 的请求：${older(use)}。`];
  if (use.term < use.currentTerm) return ['拒绝：任期过旧', `${self} ${refusal}：${older(use)}。`];
  return ['任期有效', `${name(use.from)} 的任期 ${use.term} 不低于 ${self} 的 currentTerm ${use.currentTerm}。`];
}

function timeout(use: Omit<RuleUseOf<'followerTimeout'>, 'rule'>, { self, name }: UseNames): UseSentences {
  if (use.isForced) return ['选举超时', `用户在任期 ${use.term} 触发了 ${self} 的选举超时。`];
  const why = use.leader === 0 ? '它不知道谁是 Leader' : `它已有 ${duration(use.silence)} 没收到 Leader ${name(use.leader)} 的消息`;
  return ['选举超时', `${self} 的选举计时器（${duration(use.timeout)}）在任期 ${use.term} 超时：${why}。`];
}

export const ruleUses: RuleUseTexts = {
  persist: ({ ballot, entries: saved, snapshot }, { self, name }) => {
    const parts = [
      ballot && `currentTerm ${ballot.term}、votedFor ${ballot.vote === 0 ? '无' : name(ballot.vote)}`,
      snapshot > 0 && `索引 ${snapshot} 的快照`,
      saved && entries(saved),
    ];
    return ['已落盘', `${self} 完成 fsync，已落盘：${parts.filter(Boolean).join('、')}。`];
  },
  voteTerm: (use, names) => termCheck(use, names, `没有同意 ${names.name(use.from)} 的请求`),
  voteOnce: ({ term, votedFor, candidate, outcome }, names) => {
    const { member, self, name } = names;
    if (outcome === 'passed')
      return votedFor === 0
        ? ['没有投票记录', `${self} 在任期 ${term} 没有投票记录。`]
        : ['同一个 Candidate', `${self} 在任期 ${term} 记录的投票对象正是 ${name(candidate)}。`];
    const choice = votedFor === member ? '自己' : ` ${name(votedFor)}`;
    return [
      '拒绝：已投过票',
      `${rejected(candidate, names)}：${it(names)}在任期 ${term} ${names.isPlural ? '各' : '只'}有一票，而 votedFor 已是${choice}。`,
    ];
  },
  voteUpToDate: (use, names) => {
    const { candidateLast: theirs, ownLast: own } = use;
    const other = names.name(use.candidate);
    const decisive = theirs.term === own.term ? '任期相同时，日志长的算新' : '最后任期大的算新';
    const compared =
      theirs.term === own.term && theirs.index === own.index
        ? `${names.isPlural ? '这些节点' : '双方'}的最后一个条目都是${position(own)}`
        : `${other} 的最后一个条目是${position(theirs)}，自己的是${position(own)}；${decisive}`;
    if (!use.isGranted && !isOlder(use)) return ['日志够新，仍然拒绝', `${names.self} 仍然拒绝了 ${other} 的请求：${compared}。`];
    if (!use.isGranted) return ['拒绝：日志过旧', `${rejected(use.candidate, names)}：${compared}。`];
    const granted = `把${voteNoun(use.isPreVote)}投给了 ${other}：${compared}。`;
    return isOlder(use) ? ['日志过旧，仍然同意', `${names.self} 仍然${granted}`] : ['同意：日志够新', `${names.self} ${granted}`];
  },
  appendTerm: (use, names) =>
    termCheck(
      use,
      names,
      use.isAnswered
        ? `拒绝了 ${names.name(use.from)} 的请求`
        : `忽略了 ${names.name(use.from)} 的请求（此配置下 etcd 不作响应；按图 2 响应则对方会转为 Follower）`,
    ),
  appendPrev: ({ prev, ownTerm, lastIndex, isAccepted }, names) => {
    const { self } = names;
    const did = `${isAccepted ? '接受' : '拒绝'}了 AppendEntries`;
    if (ownTerm === undefined)
      return ['拒绝：日志太短', `${self} ${did}：${it(names)}的日志只到索引 ${lastIndex}，没有 prevLogIndex ${prev.index}。`];
    if (prev.index === 0) return ['日志匹配', `${self} ${did}：prevLogIndex 为 0，任何日志都匹配。`];
    const own = `${it(names)}的条目 ${prev.index} 的任期是 ${ownTerm}`;
    if (ownTerm === prev.term) return ['日志匹配', `${self} ${did}：${own}，与 prevLogTerm 一致。`];
    const mismatch = `${did}：${own}，而 prevLogTerm 是 ${prev.term}。`;
    return isAccepted ? ['日志不匹配，仍然接受', `${self} 仍然${mismatch}`] : ['拒绝：日志不匹配', `${self} ${mismatch}`];
  },
  appendConflict: ({ conflict, removed }, names) => {
    const { self } = names;
    const why = conflict
      ? `${it(names)}的条目 ${conflict.index} 的任期是 ${conflict.ownTerm}，Leader 的是 ${conflict.term}`
      : '没有与 Leader 冲突的条目';
    if (removed === undefined) return ['不删除条目', `${self} 没有删除条目：${why}。`];
    return [`删除 ${formatRange(removed)}`, `${self} ${conflict ? '' : '仍然'}删除了${entries(removed)}：${why}。`];
  },
  appendNew: ({ sent, appended, lastIndex }, { self }) => [
    appended ? `追加 ${formatRange(appended)}` : '没有新条目',
    `${self} ${appended ? `追加了 Leader 的${entries(appended)}` : `已有${entries(sent)}`}，最后索引为 ${lastIndex}。`,
  ],
  appendCommit: ({ leaderCommit, lastNew, before, after }, { self }) => [
    after > before ? `提交到 ${after}` : `commit 仍为 ${before}`,
    `${self} ${after > before ? `把 commitIndex 从 ${before} 推进到 ${after}` : `的 commitIndex 仍为 ${before}`}：leaderCommit 为 ${leaderCommit}${lastNew === undefined ? '' : `，最后一个新条目的索引为 ${lastNew}`}。`,
  ],
  snapshotSend: ({ to, firstIndex }, { self, name }) => [
    '发送快照',
    `${name(to)} 接下来需要的条目已被压缩，所以 ${self} 发送了快照：它的日志从索引 ${firstIndex} 开始。`,
  ],
  snapshotTerm: (use, names) => termCheck(use, names, `忽略了 ${names.name(use.from)} 的快照`),
  snapshotRetain: ({ snapshot, commit, reason }, { self }) => {
    if (reason === undefined) return ['日志接不上快照', `${self} 的日志没有快照的最后一个条目：${position(snapshot)}。`];
    const why = reason === 'committed' ? `它的 commitIndex 已是 ${commit}` : '它已有这个条目';
    return ['保留日志', `${self} 保留了日志：快照截至${position(snapshot)}，而${why}。`];
  },
  snapshotReplace: ({ snapshot, lastIndex }, { self }) => [
    '安装快照',
    `${self} 用 Leader 截至${position(snapshot)}的快照，替换了自己的存储和截至索引 ${lastIndex} 的日志。`,
  ],
  apply: ({ index, commit }, { self }) => [`应用到 ${index}`, `${self} 把日志应用到条目 ${index}：它的 commitIndex 为 ${commit}。`],
  higherTerm: ({ from, term, currentTerm, role, staysLeader, keptVote }, { self, name }) => {
    const why = `${name(from)} 的消息带着这个更高的任期${keptVote ? `；votedFor 仍为 ${name(keptVote)}` : ''}`;
    if (staysLeader) return [`仍是 Leader：任期 ${term}`, `${self} 的任期从 ${currentTerm} 变为 ${term}，却没有退位：${why}。`];
    if (role === 'StateFollower') return [`进入任期 ${term}`, `${self} 的任期从 ${currentTerm} 变为 ${term}：${why}。`];
    return [
      `退为 Follower：任期 ${term}`,
      `${self} 从任期 ${currentTerm} 的 ${ROLE_NAMES[role]} 退为任期 ${term} 的 Follower：${why}。`,
    ];
  },
  followerTimeout: timeout,
  startElection: ({ term, last }, { self }) => [
    `在任期 ${term} 竞选`,
    `${self} 成为任期 ${term} 的 Candidate 并投票给自己，lastLogIndex 为 ${last.index}，lastLogTerm 为 ${last.term}。`,
  ],
  winElection: (use, { self, name }) => [
    use.isWon ? '当选' : '未达多数',
    `${self} ${use.isWon ? '赢得' : '没有赢得'}任期 ${use.term} 的选举：${count(use, false, name)}${use.olderTerm ? `；最后一张票属于旧任期 ${use.olderTerm}` : ''}。`,
  ],
  leaderFound: ({ leader, term }, { self, name }) => [
    `跟随 ${name(leader)}`,
    `${self} 停止竞选，转为 Follower：它收到了任期 ${term} 的 Leader ${name(leader)} 的消息。`,
  ],
  candidateTimeout: timeout,
  heartbeat: ({ term, to }, { self, name }) => [
    '发送心跳',
    `${self} 向 ${members(to, name)} 发送任期 ${term} 的心跳，以重置对方的选举计时器。`,
  ],
  clientCommand: ({ entries: appended, term }, { self }) => [
    `追加 ${formatRange(appended)}`,
    `任期 ${term} 的 Leader ${self} 把提案追加为${entries(appended)}。`,
  ],
  replicate: (use, { self, name }) => [
    '发送日志',
    `${self} 从 nextIndex 开始发送日志：${groupByEntries(use)
      .map((each) => `向 ${members(each.to, name)} 发送${entries(each.entries)}`)
      .join('；')}。`,
  ],
  appendSucceeded: ({ follower, acknowledged, before, matchIndex, nextIndex }, { self, name }) => {
    const update =
      matchIndex > before ? `把 ${name(follower)} 的 matchIndex 从 ${before} 推进到` : `确认 ${name(follower)} 的 matchIndex 仍为`;
    const matchNote = matchIndex > acknowledged ? `（但响应只确认到索引 ${acknowledged}）` : '';
    const nextNote = nextIndex > matchIndex + 1 ? '（etcd 在发送时就推进它）' : '';
    return [
      matchIndex > acknowledged ? `matchIndex 为 ${matchIndex}` : `${name(follower)} 已同步到 ${matchIndex}`,
      `${self} ${update} ${matchIndex}${matchNote}，nextIndex 为 ${nextIndex}${nextNote}。`,
    ];
  },
  appendFailed: ({ follower, rejectedIndex, nextIndex }, { self, name }) => [
    `从 ${nextIndex} 重试`,
    `${self} 把 ${name(follower)} 的 nextIndex 回退到 ${nextIndex}：双方日志在 prevLogIndex ${rejectedIndex} 处不匹配。`,
  ],
  leaderCommit: (use, { self, name }) => {
    const { config, quorumAt, currentTerm, before, after } = use;
    const numbers = `（matchIndex ${formatMatchIndexes(use, name)}；${quorum(config)}）`;
    const kept = `${self} 的 commitIndex 仍为 ${before}`;
    if (quorumAt.index <= before) return [`commit 仍为 ${before}`, `${kept}：之后的条目还没得到多数派确认${numbers}。`];
    const isOwn = quorumAt.term === currentTerm;
    const term = isOwn ? '且属于' : `但属于任期 ${quorumAt.term}，而不是`;
    const why = `条目 ${quorumAt.index} 已复制到多数派${numbers}，${term} currentTerm ${currentTerm}`;
    if (after === before && isOwn) return [`commit 仍为 ${before}`, `${kept}，尽管${why}。`];
    if (after === before) return ['不提交：旧任期的条目', `${kept}：${why}。`];
    return [`提交到 ${after}`, `${self} ${isOwn ? '' : '仍然'}提交到条目 ${after}：${why}。`];
  },

  persistedCommit: ({ commit }, { self }) => [`恢复 commit ${commit}`, `${self} 重启时从磁盘恢复了 commitIndex ${commit}。`],
  ignoredOldVote: ({ from, term }, { self, name }) => [
    '忽略：任期过旧',
    `${self} 不响应 ${name(from)} 旧任期 ${term} 的 RequestVote。`,
  ],
  leaderKnown: ({ leader, candidate }, names) => [
    '拒绝：已有 Leader',
    `${rejected(candidate, names)}：${it(names)}已经知道该任期的 Leader 是 ${names.name(leader)}。`,
  ],
  belowCommit: ({ prevIndex, commit }, { self }) => [
    '早已提交',
    `${self} 没有追加条目，只确认到自己的 commitIndex ${commit}：prevLogIndex ${prevIndex} 比它小。`,
  ],
  wholeSnapshot: ({ snapshot }, { self }) => ['收到快照', `${self} 通过一条消息收到了截至${position(snapshot)}的快照。`],
  configAtApply: (use, { self, name }) => {
    if (use.step === 'applied')
      return [
        '新配置生效',
        `${self} 应用了条目 ${use.index}，其中的配置随之生效：投票节点为 ${members(use.config.voters, name)}，${quorum(use.config)}。`,
      ];
    if (use.step === 'unknownSender') return ['忽略：未知的发送方', `${self} 忽略了这条消息：${name(use.sender)} 不在它的配置中。`];
    if (use.step === 'notMember') return ['忽略：不在配置中', `${self} 忽略了快照：它不在快照的配置中。`];
    return ['不能竞选', `${self} 没有发起选举：它没有投票权，或者要先应用快照或配置变更。`];
  },
  staleMessage: (use, { self, name }) => {
    if (use.step === 'olderTerm') return ['忽略：任期过旧', `${self} 忽略了 ${name(use.from)} 的消息：${older(use)}。`];
    if (use.step === 'wrongRole') return ['忽略：与角色不符', `${self} 忽略了这条消息：${ROLE_NAMES[use.role]} 用不到它。`];
    return [
      '忽略：已过时',
      `${name(use.follower)} 关于索引 ${use.index} 的响应没给 ${self} 带来新信息：它的 matchIndex 为 ${use.matchIndex}。`,
    ];
  },
  preVote: (use, { self, name }) => {
    if (use.step === 'started')
      return [
        '发起 PreVote',
        `${self} 成为 PreCandidate：多数派愿意在任期 ${use.term} 投票给它之前，它的任期保持为 ${use.term - 1}。`,
      ];
    if (use.step === 'counted')
      return [
        use.isWon ? 'PreVote 通过' : '未达多数',
        `${self} ${use.isWon ? '发起了' : '不能发起'}任期 ${use.term} 的选举：${count(use, true, name)}。`,
      ];
    const verdict = use.isGranted ? '同意' : '拒绝';
    return [
      `${verdict} PreVote`,
      `${self} 的 currentTerm 和 votedFor 不变：它只是${verdict}了 ${name(use.candidate)} 任期 ${use.term} 的 PreVote。`,
    ];
  },
  transfer: (use, { self, name }) => {
    if (use.step === 'requested')
      return [
        use.isAccepted ? '开始转移' : '不转移',
        `${self} ${use.isAccepted ? '开始' : '没有开始'}把 Leader 转移给 ${name(use.transferee)}。`,
      ];
    if (use.step === 'handedOver')
      return [`转移给 ${name(use.transferee)}`, `${name(use.transferee)} 的日志已经追平，${self} 通知它立即发起选举。`];
    if (use.step === 'proposalDropped') return ['丢弃：正在转移', `${self} 丢弃了提案：它正在转移 Leader。`];
    return ['立即竞选', `${self} 不等选举超时，也跳过 PreVote，直接发起选举：${name(use.leader)} 把 Leader 转移给它。`];
  },
  noOp: ({ entry }, { self }) => ['追加空条目', `${self} 在${position(entry)}追加了空条目，它提交时，之前的条目一并提交。`],
  campaignLost: (use, { self, name }) => [
    '竞选失败',
    `${self} 已不可能赢得${use.isPreVote ? ' PreVote' : '选举'}，退回 Follower：${count(use, use.isPreVote, name)}。`,
  ],
  separateHeartbeats: (use, { self, name }) => {
    if (use.step === 'received')
      return [
        '重置计时器',
        `${self} 收到 Leader ${name(use.leader)} 的心跳，重置了选举计时器；心跳的 commit index 为 ${use.leaderCommit}，不比较日志。`,
      ];
    if (use.step === 'acknowledged')
      return [
        `${name(use.follower)} 活跃`,
        `${self} 记下 ${name(use.follower)} 仍然活跃，其 matchIndex 为 ${use.matchIndex}；自己的最后索引为 ${use.lastIndex}。`,
      ];
    const commits = use.commits.map(({ to, commit }) => `${name(to)}:${commit}`).join(' ');
    return [`同步 commit ${use.commit}`, `${self} 的 commitIndex 为 ${use.commit}，心跳中发出的值是 ${commits}。`];
  },
  checkQuorum: (use, { member, self, name }) => {
    if (use.step === 'checked')
      return [
        use.hasQuorum ? '仍有多数派' : '退位：失去多数派',
        `${self} ${use.hasQuorum ? '继续担任 Leader' : '主动退为 Follower'}：CheckQuorum 发现上一个选举超时内活跃的节点是 ${members(use.active, name)}，${quorum(use.config)}。`,
      ];
    const { leader, heardAgo, minTimeout } = use;
    const limit =
      minTimeout === undefined
        ? ''
        : `，${heardAgo > minTimeout ? '但被暂停或阻塞在 fsync 上时不会 tick，所以' : ''}还没到最小选举超时（${duration(minTimeout)}）`;
    const why = leader === member ? '它自己就是 Leader' : `它 ${duration(heardAgo)} 前收到过 Leader ${name(leader)} 的消息${limit}`;
    return ['忽略：已有 Leader', `${self} 忽略了 ${name(use.candidate)} 的请求：${why}。`];
  },
  forwarding: (use, { self, name }) =>
    use.step === 'forwarded'
      ? [`转发给 ${name(use.leader)}`, `${self} 不是 Leader，所以把请求转发给 ${name(use.leader)}。`]
      : ['丢弃', `${self} 丢弃了请求：${DROPPED[use.reason]}。`],
  readIndex: (use, { self }) => {
    if (use.step === 'accepted')
      return [
        `read index ${use.index}`,
        `${self} 把自己的 commitIndex ${use.index} 记为 read index，${use.needsQuorum ? '还要由多数派确认' : '不再确认'}自己仍是 Leader。`,
      ];
    if (use.step === 'postponed') return ['读请求等待', `${self} 推迟了读请求：它还没提交过自己任期 ${use.term} 的条目。`];
    if (use.step === 'confirmed') return ['读请求已确认', `多数派已为 ${use.count} 个读请求确认 ${self} 仍是 Leader。`];
    return [`read index ${use.index}`, `${self} 应用到 read index ${use.index} 后即可响应读请求；lastApplied 为 ${use.applied}。`];
  },
  sendBeforeFsync: ({ sent, durable }, { self }) => ['先发送后落盘', `${self} 已发送到索引 ${sent}，自己只落盘到 ${durable}。`],
  rejectionHints: ({ step, rejectedIndex, hint }, { self }) => {
    const at = hint.term === 0 ? `索引 ${hint.index}` : position(hint);
    return step === 'sent'
      ? [`提示：${hint.index}`, `${self} 拒绝 prevLogIndex ${rejectedIndex} 时附上了提示：${at}，之后的日志不可能匹配。`]
      : [`按提示回退：${hint.index}`, `${self} 的回退依据是提示：${at}，一次可以跳过多条；图 2 则是递减 nextIndex。`];
  },
};
