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
import { spaced } from './clientName.ts';
import { entryAt, position, ROLE_NAMES, voteNoun } from './whyWording.ts';

type VoteCount = Pick<RuleUseOf<'winElection'>, 'tally' | 'config'>;
type TermCheck = Omit<RuleUseOf<'voteTerm'>, 'rule'>;

const DROPPED = { noLeader: '不知道谁是 Leader', removed: '已被移出集群', tooLarge: '积压了太多未提交的日志' };

export const entries = (range: IndexRange) => `条目 ${formatRange(range)}`;
const members = (all: readonly number[], name: NameOf) => all.map(name).join('、') || '无';
export const rejected = (candidate: number, { self, name }: UseNames) => `${self} 拒绝了 ${name(candidate)} 的请求`;
const older = ({ from, term, currentTerm }: TermCheck, { self, name }: UseNames) =>
  `${name(from)} 的任期 ${term} 低于 ${self} 的 currentTerm ${currentTerm}`;

function quorumSize({ voters, votersOutgoing, quorum: needed, quorumOutgoing }: VoteCount['config']): string {
  if (votersOutgoing.length === 0) return `${voters.length} 个节点中的 ${needed} 个`;
  return `新配置 ${voters.length} 个节点中的 ${needed} 个和旧配置 ${votersOutgoing.length} 个节点中的 ${quorumOutgoing} 个`;
}

const quorum = (config: VoteCount['config']) => spaced`多数派需要${quorumSize(config)}`;

/** Continues a sentence whose subject is the candidate. */
export function count({ tally, config }: VoteCount, isPreVote: boolean, name: NameOf): string {
  const counted = (all: readonly number[], noun: string) =>
    `${all.length} ${noun}${all.length > 0 ? `（${members(all, name)}）` : ''}`;
  const rejections = tally.rejected.length === 0 ? '' : `和 ${counted(tally.rejected, '张反对票')}`;
  return `共得到 ${counted(tally.granted, `张${voteNoun(isPreVote)}`)}${rejections}，${config.votersOutgoing.length === 0 ? `所需票数为 ${config.quorum}` : quorum(config)}`;
}

/** @param refusal what the member did if the term is older */
function termCheck(use: TermCheck, names: UseNames, refusal: string): UseSentences {
  const { self, name } = names;
  if (use.term < use.currentTerm && use.outcome === 'passed')
    return ['任期过旧，仍然处理', `${older(use, names)}，${self} 却仍然处理了这个请求。`];
  if (use.term < use.currentTerm) return ['拒绝：任期过旧', `${older(use, names)}，所以 ${self} ${refusal}。`];
  return ['任期有效', `${name(use.from)} 的任期 ${use.term} 不低于 ${self} 的 currentTerm ${use.currentTerm}。`];
}

function timeout(use: Omit<RuleUseOf<'followerTimeout'>, 'rule'>, { self, name }: UseNames): UseSentences {
  if (use.isForced) return ['选举超时', `用户在任期 ${use.term} 触发了 ${self} 的选举超时。`];
  const why = use.leader === 0 ? '不知道谁是 Leader' : `已有 ${duration(use.silence)} 没收到 Leader ${name(use.leader)} 的消息`;
  return ['选举超时', `${self} ${why}，选举计时器（${duration(use.timeout)}）到期，当时任期为 ${use.term}。`];
}

export const ruleUses: RuleUseTexts = {
  persist: ({ ballot, entries: saved, snapshot }, { self, name }) => {
    const parts = [
      ballot && `currentTerm ${ballot.term}、votedFor（${ballot.vote === 0 ? '空' : name(ballot.vote)}）`,
      snapshot > 0 && `索引 ${snapshot} 的快照`,
      saved && entries(saved),
    ];
    return ['已落盘', `${self} 完成 fsync，保存了${ballot ? ' ' : ''}${parts.filter(Boolean).join('、')}。`];
  },
  voteTerm: (use, names) => termCheck(use, names, '没有同意这个请求'),
  voteOnce: ({ term, votedFor, candidate, outcome, isKept }, names) => {
    const { member, self, name } = names;
    if (outcome === 'passed')
      return votedFor === 0
        ? ['没有投票记录', `${self} 在任期 ${term} 还没有投票记录。`]
        : ['同一个 Candidate', `${self} 在任期 ${term} 记录的投票对象正是 ${name(candidate)}。`];
    const choice = votedFor === member ? '自己' : ` ${name(votedFor)}`;
    if (isKept)
      return ['拒绝：保留了旧选票', `${self} 拒绝了 ${name(candidate)} 的请求：votedFor 仍是${choice}，那是更早任期的投票。`];
    return [
      '拒绝：已投过票',
      `${self} 在任期 ${term} 已把${names.isPlural ? '各自' : ''}仅有的一票投给了${choice}，所以拒绝了 ${name(candidate)} 的请求。`,
    ];
  },
  voteUpToDate: (use, names) => {
    const { candidateLast: theirs, ownLast: own } = use;
    const other = names.name(use.candidate);
    const rule = theirs.term === own.term ? '任期相同时，日志越长越新' : '末尾条目的任期越高，日志越新';
    const decisive = use.isGranted === isOlder(use) ? `按图 2 的规则，${rule}` : rule;
    const compared =
      theirs.term === own.term && theirs.index === own.index
        ? `${names.isPlural ? '各方' : '双方'}的日志都止于${entryAt(own)}`
        : `对方的日志止于${entryAt(theirs)}，自己的止于${entryAt(own)}；${decisive}`;
    if (!use.isGranted && !isOlder(use))
      return ['日志够新，仍然拒绝', `${names.self} 仍然拒绝了 ${other} 的请求，尽管${compared}。`];
    if (!use.isGranted) return ['拒绝：日志过旧', `${rejected(use.candidate, names)}，因为${compared}。`];
    const granted = `把${voteNoun(use.isPreVote)}投给了 ${other}，${isOlder(use) ? '尽管' : '因为'}${compared}。`;
    return isOlder(use) ? ['日志过旧，仍然同意', `${names.self} 仍然${granted}`] : ['同意：日志够新', `${names.self} ${granted}`];
  },
  appendTerm: (use, names) =>
    termCheck(
      use,
      names,
      use.isAnswered
        ? '拒绝了这个请求'
        : `忽略了这个请求（etcd 在此配置下不作响应；若按图 2 响应，${names.name(use.from)} 就会转为 Follower）`,
    ),
  appendPrev: ({ prev, ownTerm, lastIndex, isAccepted }, { self }) => {
    const did = `${isAccepted ? '接受' : '拒绝'}了 AppendEntries`;
    if (ownTerm === undefined)
      return ['拒绝：日志太短', `${self} 的日志只到索引 ${lastIndex}，还没到 prevLogIndex ${prev.index}，所以${did}。`];
    if (prev.index === 0) return ['日志匹配', `prevLogIndex 为 0，与任何日志都匹配，所以 ${self} ${did}。`];
    const own = `${self} 的条目 ${prev.index} 属于任期 ${ownTerm}`;
    if (ownTerm === prev.term) return ['日志匹配', `${own}，与 prevLogTerm 一致，所以${did}。`];
    const mismatch = `${own}，与 prevLogTerm ${prev.term} 不符`;
    return isAccepted ? ['日志不匹配，仍然接受', `${mismatch}，却仍然${did}。`] : ['拒绝：日志不匹配', `${mismatch}，所以${did}。`];
  },
  appendConflict: ({ conflict, removed }, { self }) => {
    const why = conflict
      ? `${self} 的条目 ${conflict.index} 属于任期 ${conflict.ownTerm}，与 Leader 的（任期 ${conflict.term}）冲突`
      : `${self} 的日志与 Leader 没有冲突`;
    if (removed === undefined) return ['不删除条目', `${why}，${conflict ? '却' : '所以'}没有删除条目。`];
    return [`删除 ${formatRange(removed)}`, `${why}，${conflict ? '所以' : '却仍然'}删除了${entries(removed)}。`];
  },
  appendNew: ({ sent, appended, lastIndex }, { self }) => [
    appended ? `追加 ${formatRange(appended)}` : '没有新条目',
    `${self} ${appended ? `追加了 Leader 的${entries(appended)}` : `已有${entries(sent)}`}，日志现在到索引 ${lastIndex} 为止。`,
  ],
  appendCommit: ({ leaderCommit, lastNew, before, after }, { self }) => [
    after > before ? `提交到 ${after}` : `commit 仍为 ${before}`,
    `${self} ${after > before ? `把 commitIndex 从 ${before} 推进到 ${after}` : `的 commitIndex 仍为 ${before}`}，因为 leaderCommit 是 ${leaderCommit}${lastNew === undefined ? '' : `，最后一个新条目的索引是 ${lastNew}`}。`,
  ],
  snapshotSend: ({ to, firstIndex }, { self, name }) => [
    '发送快照',
    `${self} 的日志只保留了索引 ${firstIndex} 起的部分，${name(to)} 需要的条目已被压缩，所以改发快照。`,
  ],
  snapshotTerm: (use, names) => termCheck(use, names, '忽略了这个快照'),
  snapshotRetain: ({ snapshot, commit, reason }, { self }) => {
    if (reason === undefined) return ['日志接不上快照', `快照止于${entryAt(snapshot)}，而 ${self} 的日志里没有这个条目。`];
    const why = reason === 'committed' ? `的 commitIndex 已是 ${commit}` : '已有这个条目';
    return ['保留日志', `快照止于${entryAt(snapshot)}，而 ${self} ${why}，所以保留了自己的日志。`];
  },
  snapshotReplace: ({ snapshot, lastIndex }, { self }) => [
    '安装快照',
    `${self} 安装了 Leader 的快照，数据更新到${position(snapshot)}，原有的日志（到索引 ${lastIndex} 为止）被丢弃。`,
  ],
  apply: ({ index, commit }, { self }) => [`应用到 ${index}`, `${self} 的 commitIndex 为 ${commit}，日志已应用到条目 ${index}。`],
  higherTerm: ({ from, term, currentTerm, role, staysLeader, keptVote }, { self, name }) => {
    const saw = `${self} 从 ${name(from)} 的消息中发现了更高的任期`;
    const kept = keptVote ? `，votedFor 仍为 ${name(keptVote)}` : '';
    if (staysLeader) return [`仍是 Leader：任期 ${term}`, `${saw}，从任期 ${currentTerm} 进入任期 ${term}，却没有退位${kept}。`];
    if (role === 'StateFollower') return [`进入任期 ${term}`, `${saw}，于是从任期 ${currentTerm} 进入任期 ${term}${kept}。`];
    return [
      `转为 Follower：任期 ${term}`,
      `${saw}，于是从任期 ${currentTerm} 的 ${ROLE_NAMES[role]} 转为任期 ${term} 的 Follower${kept}。`,
    ];
  },
  followerTimeout: timeout,
  startElection: ({ term, last }, { self }) => [
    `在任期 ${term} 竞选`,
    `${self} 成为任期 ${term} 的 Candidate 并投票给自己，lastLogIndex 为 ${last.index}，lastLogTerm 为 ${last.term}。`,
  ],
  winElection: (use, { self, name }) => [
    use.isWon ? '当选' : '未达多数',
    `${self} ${use.isWon ? '赢得了' : '尚未赢得'}任期 ${use.term} 的选举，${count(use, false, name)}${use.olderTerm ? `；其中最后一张票来自之前的任期 ${use.olderTerm}` : ''}。`,
  ],
  leaderFound: ({ leader, term }, { self, name }) => [
    `跟随 ${name(leader)}`,
    `${self} 得知 ${name(leader)} 已是任期 ${term} 的 Leader，于是停止竞选，转为 Follower。`,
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
    `${self} 按 Follower 的 nextIndex，${groupByEntries(use)
      .map((each) => `向 ${members(each.to, name)} 发送${entries(each.entries)}`)
      .join('，')}。`,
  ],
  appendSucceeded: ({ follower, acknowledged, before, matchIndex, nextIndex }, { self, name }) => {
    const update =
      matchIndex > before ? `把 ${name(follower)} 的 matchIndex 从 ${before} 推进到` : `确认 ${name(follower)} 的 matchIndex 仍为`;
    const matchNote = matchIndex > acknowledged ? `（但响应只确认到索引 ${acknowledged}）` : '';
    const nextNote = nextIndex > matchIndex + 1 ? '（etcd 在发送时就已推进）' : '';
    return [
      matchIndex > acknowledged ? `matchIndex 为 ${matchIndex}` : `${name(follower)} 已确认到 ${matchIndex}`,
      `${self} ${update} ${matchIndex}${matchNote}，nextIndex 为 ${nextIndex}${nextNote}。`,
    ];
  },
  appendFailed: ({ follower, rejectedIndex, nextIndex }, { self, name }) => [
    `从 ${nextIndex} 重试`,
    `双方日志在 prevLogIndex ${rejectedIndex} 处不匹配，所以 ${self} 把 ${name(follower)} 的 nextIndex 回退到 ${nextIndex}。`,
  ],
  leaderCommit: (use, { self, name }) => {
    const { config, quorumAt, currentTerm, before, after } = use;
    const numbers = `（matchIndex ${formatMatchIndexes(use, name)}；${quorum(config)}）`;
    const kept = `${self} 的 commitIndex 仍为 ${before}`;
    if (quorumAt.index <= before) return [`commit 仍为 ${before}`, `${kept}，因为之后的条目还没得到多数派确认${numbers}。`];
    const isOwn = quorumAt.term === currentTerm;
    const term = isOwn ? '且属于' : `但属于任期 ${quorumAt.term}，而不是`;
    const why = `条目 ${quorumAt.index} 已复制到多数派${numbers}，${term} currentTerm ${currentTerm}`;
    if (after === before && isOwn) return [`commit 仍为 ${before}`, `${kept}，尽管${why}。`];
    if (after === before) return ['不提交：旧任期的条目', `${why}，所以 ${kept}。`];
    return [`提交到 ${after}`, `${why}，${isOwn ? `所以 ${self} ` : `${self} 却仍然`}提交到了条目 ${after}。`];
  },

  persistedCommit: ({ commit }, { self }) => [`恢复 commit ${commit}`, `${self} 重启时从磁盘恢复了 commitIndex ${commit}。`],
  ignoredOldVote: ({ from, term }, { self, name }) => [
    '忽略：任期过旧',
    `${name(from)} 的投票请求来自已经过去的任期 ${term}，${self} 不作响应。`,
  ],
  leaderKnown: ({ leader, candidate }, names) => [
    '拒绝：已有 Leader',
    `${names.self} 已知道该任期的 Leader 是 ${names.name(leader)}，所以拒绝了 ${names.name(candidate)} 的请求。`,
  ],
  belowCommit: ({ prevIndex, commit }, { self }) => [
    '早已提交',
    `prevLogIndex ${prevIndex} 小于 ${self} 的 commitIndex ${commit}，所以 ${self} 不追加条目，只确认到索引 ${commit}。`,
  ],
  wholeSnapshot: ({ snapshot }, { self }) => ['收到快照', `${self} 一次性收到了整个快照，快照止于${entryAt(snapshot)}。`],
  configAtApply: (use, { self, name }) => {
    if (use.step === 'applied')
      return [
        '新配置生效',
        `${self} 应用了条目 ${use.index}，新配置随之生效，投票节点变为 ${members(use.config.voters, name)}，${quorum(use.config)}。`,
      ];
    if (use.step === 'unknownSender')
      return ['忽略：未知的发送方', `${self} 的配置里没有 ${name(use.sender)}，所以忽略了这条消息。`];
    if (use.step === 'notMember') return ['忽略：不在配置中', `${self} 不在快照的配置里，所以忽略了这个快照。`];
    return ['不能竞选', `${self} 没有发起选举，原因是没有投票权，或者还有快照或成员变更尚未应用。`];
  },
  staleMessage: (use, names) => {
    const { self, name } = names;
    if (use.step === 'olderTerm') return ['忽略：任期过旧', `${older(use, names)}，所以 ${self} 忽略了这条消息。`];
    if (use.step === 'wrongRole') return ['忽略：与角色不符', `${self} 是 ${ROLE_NAMES[use.role]}，用不到这条消息，直接忽略。`];
    return [
      '忽略：已过时',
      `${name(use.follower)} 的 matchIndex 已是 ${use.matchIndex}，这条针对索引 ${use.index} 的响应没有给 ${self} 带来新信息。`,
    ];
  },
  preVote: (use, { self, name }) => {
    if (use.step === 'started')
      return [
        '发起 PreVote',
        `${self} 成为 PreCandidate，任期仍是 ${use.term - 1}，等多数派表示愿意投票后才进入任期 ${use.term}。`,
      ];
    if (use.step === 'counted')
      return [
        use.isWon ? 'PreVote 通过' : '未达多数',
        `${self} ${use.isWon ? '发起了' : '还不能发起'}任期 ${use.term} 的选举，此前${count(use, true, name)}。`,
      ];
    const verdict = use.isGranted ? '同意' : '拒绝';
    return [
      `${verdict} PreVote`,
      `${self} ${verdict}了 ${name(use.candidate)} 为任期 ${use.term} 发起的 PreVote，自己的 currentTerm 和 votedFor 都不变。`,
    ];
  },
  transfer: (use, { self, name }) => {
    if (use.step === 'requested')
      return [
        use.isAccepted ? '开始转移' : '不转移',
        `${self} ${use.isAccepted ? '开始' : '没有开始'}把 Leader 身份转移给 ${name(use.transferee)}。`,
      ];
    if (use.step === 'handedOver')
      return [`转移给 ${name(use.transferee)}`, `${name(use.transferee)} 的日志已经追平，${self} 通知对方立即发起选举。`];
    if (use.step === 'proposalDropped') return ['丢弃：正在转移', `${self} 正在转移 Leader 身份，所以丢弃了提案。`];
    return [
      '立即竞选',
      `${name(use.leader)} 要把 Leader 身份转移给 ${self}，所以 ${self} 不等选举超时，跳过 PreVote 直接发起选举。`,
    ];
  },
  noOp: ({ entry }, { self }) => ['追加空条目', `${self} 在${position(entry)}追加了一个空条目，之前的条目会随这个空条目一起提交。`],
  campaignLost: (use, { self, name }) => [
    '竞选失败',
    `${self} ${count(use, use.isPreVote, name)}；这轮${use.isPreVote ? ' PreVote ' : '选举'}已无法获胜，${self} 退回 Follower。`,
  ],
  separateHeartbeats: (use, { self, name }) => {
    if (use.step === 'received')
      return [
        '重置计时器',
        `${self} 收到 Leader ${name(use.leader)} 的心跳，重置了选举计时器；心跳携带的 commit index 为 ${use.leaderCommit}，不做日志一致性检查。`,
      ];
    if (use.step === 'acknowledged')
      return [
        `${name(use.follower)} 活跃`,
        `${self} 得知 ${name(use.follower)} 仍然活跃；对方的 matchIndex 为 ${use.matchIndex}，自己的日志到索引 ${use.lastIndex} 为止。`,
      ];
    const commits = use.commits.map(({ to, commit }) => `${name(to)}:${commit}`).join(' ');
    return [`同步 commit ${use.commit}`, `${self} 的 commitIndex 为 ${use.commit}，通过心跳告知各节点的值是 ${commits}。`];
  },
  checkQuorum: (use, { member, self, name }) => {
    if (use.step === 'checked')
      return [
        use.hasQuorum ? '仍有多数派' : '退位：失去多数派',
        `CheckQuorum 发现最近一个选举超时内${use.hasQuorum ? '' : '只'}有 ${members(use.active, name)} 活跃，${use.hasQuorum ? '达到了' : '不够'}多数派（${quorumSize(use.config)}），所以 ${self} ${use.hasQuorum ? '继续担任 Leader' : '主动退位'}。`,
      ];
    const { leader, heardAgo, minTimeout } = use;
    const limit =
      minTimeout === undefined
        ? ''
        : `，${heardAgo > minTimeout ? '但挂起或等待 fsync 期间不计时，算起来' : ''}还没到最小选举超时（${duration(minTimeout)}）`;
    const why = leader === member ? '自己就是 Leader' : `在 ${duration(heardAgo)} 前收到过 Leader ${name(leader)} 的消息${limit}`;
    return ['忽略：已有 Leader', `${self} ${why}，所以忽略了 ${name(use.candidate)} 的请求。`];
  },
  forwarding: (use, { self, name }) =>
    use.step === 'forwarded'
      ? [`转发给 ${name(use.leader)}`, `${self} 不是 Leader，所以把请求转发给 ${name(use.leader)}。`]
      : ['丢弃', `${self} ${DROPPED[use.reason]}，所以丢弃了请求。`],
  readIndex: (use, { self }) => {
    if (use.step === 'accepted')
      return [
        `read index ${use.index}`,
        `${self} 把自己的 commitIndex ${use.index} 记为 read index，${use.needsQuorum ? '接下来还要向多数派确认' : '但没有确认'}自己仍是 Leader。`,
      ];
    if (use.step === 'postponed') return ['读请求等待', `${self} 还没提交过本任期（任期 ${use.term}）的条目，所以推迟了读请求。`];
    if (use.step === 'confirmed') return ['读请求已确认', `多数派已确认 ${self} 仍是 Leader，${use.count} 个读请求可以继续。`];
    return [
      `read index ${use.index}`,
      `${self} 应用到 read index ${use.index} 后即可响应读请求，目前 lastApplied 为 ${use.applied}。`,
    ];
  },
  sendBeforeFsync: ({ sent, durable }, { self }) => [
    '先发送后落盘',
    `${self} 已把日志发送到索引 ${sent}，而自己才落盘到索引 ${durable}。`,
  ],
  rejectionHints: ({ step, rejectedIndex, hint }, { self }) => {
    const at = hint.term === 0 ? `索引 ${hint.index}` : position(hint);
    return step === 'sent'
      ? [
          `提示：${hint.index}`,
          `${self} 拒绝 prevLogIndex ${rejectedIndex} 时附上提示，说明${at}${hint.term === 0 ? ' ' : ''}之后的日志不可能匹配。`,
        ]
      : [
          `按提示回退：${hint.index}`,
          `${self} 根据提示的${at}${hint.term === 0 ? ' ' : ''}回退，一次可以跳过多个条目，而图 2 是逐个递减 nextIndex。`,
        ];
  },
};
