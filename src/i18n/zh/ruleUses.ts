/** Chinese sentences for the uses of rules. */
import type { IndexRange, RuleUseOf } from '../../view/index.ts';
import { compareTerms, formatRange, isOlder, milliseconds, type NameOf, type RuleUseTexts, relation } from '../en/ruleUseParts.ts';

type VoteCount = Pick<RuleUseOf<'winElection'>, 'tally' | 'config'>;

const ROLES = { StateFollower: 'Follower', StatePreCandidate: 'PreCandidate', StateCandidate: 'Candidate', StateLeader: 'Leader' };

const entries = (range: IndexRange) => `条目 ${formatRange(range)}`;
const position = ({ index, term }: RuleUseOf<'noOp'>['entry']) => `索引 ${index}（任期 ${term}）`;
const members = (all: readonly number[], name: NameOf) => all.map(name).join('、') || '无';
const verdict = (isAccepted: boolean, isValid: boolean, accepted: string) =>
  isAccepted ? (isValid ? accepted : `仍然${accepted}`) : '拒绝';

function quorumOf({ voters, votersOutgoing, quorum, quorumOutgoing }: VoteCount['config']): string {
  if (votersOutgoing.length === 0) return `需要 ${voters.length} 个中的 ${quorum} 个`;
  return `需要新配置 ${voters.length} 个中的 ${quorum} 个和旧配置 ${votersOutgoing.length} 个中的 ${quorumOutgoing} 个`;
}

function count({ tally, config }: VoteCount, name: NameOf): string {
  const rejected = tally.rejected.length === 0 ? '' : `；拒绝：${members(tally.rejected, name)}`;
  return `同意：${members(tally.granted, name)}${rejected}。${quorumOf(config)}`;
}

function timeout({ timeout: duration, isForced, term }: Omit<RuleUseOf<'followerTimeout'>, 'rule'>): string {
  return `任期 ${term} 中，${isForced ? '选举超时被手动触发' : `${milliseconds(duration)} 的选举计时器到期`}。`;
}

export const ruleUses: RuleUseTexts = {
  persist: ({ ballot, entries: saved, snapshot }, name) => {
    const parts = [
      ballot && `currentTerm ${ballot.term}、votedFor ${ballot.vote === 0 ? '无' : name(ballot.vote)}`,
      snapshot > 0 && `索引 ${snapshot} 的快照`,
      saved && entries(saved),
    ];
    return `fsync 完成：${parts.filter(Boolean).join('、')}。`;
  },
  voteTerm: (use) => `${compareTerms(use)}${use.term < use.currentTerm ? '：不投票' : ''}。`,
  voteOnce: ({ term, votedFor, candidate, outcome }, name) =>
    `任期 ${term} 中${votedFor === 0 ? '尚未投票' : `已投给 ${name(votedFor)}`}${outcome === 'decided' ? `：拒绝 ${name(candidate)}` : votedFor === 0 ? '' : '，正是这个 Candidate'}。`,
  voteUpToDate: (use, name) => {
    const { candidateLast: theirs, ownLast: own } = use;
    const compared =
      theirs.term === own.term
        ? `最后任期都是 ${own.term}，${name(use.candidate)} 的最后索引 ${theirs.index} ${relation(theirs.index, own.index)} 自己的 ${own.index}`
        : `${name(use.candidate)} 的最后任期 ${theirs.term} ${relation(theirs.term, own.term)} 自己的 ${own.term}（最后索引分别为 ${theirs.index} 和 ${own.index}）`;
    return `${compared}：${verdict(use.isGranted, !isOlder(use), '同意')}${use.isPreVote ? ' PreVote' : '投票'}。`;
  },
  appendTerm: (use) =>
    `${compareTerms(use)}${use.term < use.currentTerm ? (use.isAnswered ? '：拒绝' : '：不接受。未启用 PreVote 和 CheckQuorum 时，etcd 不作响应') : ''}。`,
  appendPrev: ({ prev, ownTerm, lastIndex, isAccepted }) => {
    if (ownTerm === undefined) return `日志只到索引 ${lastIndex}，没有 prevLogIndex ${prev.index}：拒绝。`;
    if (prev.index === 0) return 'prevLogIndex 为 0，任何日志都匹配。';
    const isMatch = ownTerm === prev.term;
    return `条目 ${prev.index} 的任期 ${ownTerm} ${isMatch ? '=' : '≠'} prevLogTerm ${prev.term}：${verdict(isAccepted, isMatch, '接受')}。`;
  },
  appendConflict: ({ conflict, removed }) =>
    (conflict ? `条目 ${conflict.index} 的任期是 ${conflict.ownTerm}，Leader 的是 ${conflict.term}` : '没有冲突') +
    (removed ? `：${conflict ? '' : '仍然'}删除${entries(removed)}。` : '：不删除条目。'),
  appendNew: ({ sent, appended, lastIndex }) =>
    `${appended ? `追加${entries(appended)}` : `已有${entries(sent)}`}，最后索引为 ${lastIndex}。`,
  appendCommit: ({ leaderCommit, lastNew, before, after }) =>
    `leaderCommit 为 ${leaderCommit}${lastNew === undefined ? '' : `，最后一个新条目的索引为 ${lastNew}`}：commitIndex ${after > before ? `${before} → ${after}` : `仍为 ${before}`}。`,
  snapshotSend: ({ to, firstIndex }, name) => `日志从索引 ${firstIndex} 开始，${name(to)} 接不上：发送快照。`,
  snapshotTerm: (use) => `${compareTerms(use)}${use.term < use.currentTerm ? '：忽略' : ''}。`,
  snapshotRetain: ({ snapshot, commit, reason }) => {
    if (reason === 'committed') return `快照的最后索引 ${snapshot.index} ≤ commitIndex ${commit}：保留日志。`;
    return reason === 'inLog' ? `日志已有${position(snapshot)}：保留日志。` : `日志没有${position(snapshot)}。`;
  },
  snapshotReplace: ({ snapshot, lastIndex }) => `用截至${position(snapshot)}的快照，替换截至索引 ${lastIndex} 的日志。`,
  apply: ({ index, commit }) => `commitIndex 为 ${commit}：lastApplied 变为 ${index}。`,
  higherTerm: (use) =>
    use.term > use.currentTerm
      ? `${compareTerms(use)}：${ROLES[use.role]} 进入任期 ${use.term}${use.role === 'StateFollower' ? '' : '，转为 Follower'}，新任期里尚未投票。`
      : `${compareTerms(use)}。`,
  followerTimeout: timeout,
  startElection: ({ term, last }) => `在任期 ${term} 发起选举，lastLogIndex 为 ${last.index}，lastLogTerm 为 ${last.term}。`,
  winElection: (use, name) => `${count(use, name)}：${use.isWon ? `成为任期 ${use.term} 的 Leader` : '未当选'}。`,
  leaderFound: ({ leader, term }, name) => `${name(leader)} 是任期 ${term} 的 Leader：转为 Follower。`,
  candidateTimeout: timeout,
  heartbeat: ({ term, to }, name) => `任期 ${term} 的心跳，接收方：${members(to, name)}。`,
  clientCommand: ({ entries: appended, term }) => `在任期 ${term} 追加${entries(appended)}。`,
  replicate: ({ sent }, name) =>
    `${[...new Set(sent.map((each) => entries(each.entries)))]
      .map(
        (range) => `向 ${sent.flatMap((each) => (entries(each.entries) === range ? name(each.to) : [])).join('、')} 发送${range}`,
      )
      .join('；')}。`,
  appendSucceeded: ({ follower, before, matchIndex, nextIndex }, name) =>
    `${name(follower)}：matchIndex ${matchIndex > before ? `${before} → ` : '仍为 '}${matchIndex}，nextIndex 为 ${nextIndex}${nextIndex > matchIndex + 1 ? '（etcd 在发送时就推进它）' : ''}。`,
  appendFailed: ({ follower, rejectedIndex, nextIndex }, name) =>
    `${name(follower)} 拒绝了 prevLogIndex ${rejectedIndex}：它的 nextIndex 变为 ${nextIndex}。`,
  leaderCommit: ({ matchIndexes, config, quorumAt, currentTerm, before, after }, name) => {
    const matches = matchIndexes.map(({ member, matchIndex }) => `${name(member)}:${matchIndex}`).join(' ');
    const term =
      quorumAt.index > before
        ? `，其任期 ${quorumAt.term} ${quorumAt.term === currentTerm ? '=' : '≠'} currentTerm ${currentTerm}`
        : '';
    return `matchIndex ${matches}。${quorumOf(config)}，N = ${quorumAt.index}${term}：commitIndex ${after > before ? `${before} → ${after}` : `仍为 ${before}`}。`;
  },

  persistedCommit: ({ commit }) => `重启后 commitIndex 为 ${commit}。`,
  ignoredOldVote: (use, name) => `${compareTerms(use)}：不响应 ${name(use.candidate)}。`,
  leaderKnown: ({ leader, term, candidate }, name) => `${name(leader)} 是任期 ${term} 的 Leader：拒绝 ${name(candidate)}。`,
  belowCommit: ({ prevIndex, commit }) => `prevLogIndex ${prevIndex} < commitIndex ${commit}：日志不变。`,
  wholeSnapshot: ({ snapshot }) => `截至${position(snapshot)}的快照通过一条消息送达。`,
  configAtApply: (use, name) => {
    if (use.step === 'applied') return `条目 ${use.index} 已应用：多数派现在${quorumOf(use.config)}。`;
    if (use.step === 'unknownSender') return `${name(use.sender)} 不在已应用的配置中：忽略。`;
    if (use.step === 'notMember') return '本节点不在快照的配置中：忽略。';
    return '不发起选举：本节点没有投票权，或者要先应用快照或配置变更。';
  },
  staleMessage: (use, name) => {
    if (use.step === 'olderTerm') return `${compareTerms(use)}：忽略。`;
    if (use.step === 'wrongRole') return `${ROLES[use.role]} 忽略这条消息。`;
    return `${name(use.follower)} 关于索引 ${use.index} 的响应不带来变化：它的 matchIndex 为 ${use.matchIndex}。`;
  },
  preVote: (use, name) => {
    if (use.step === 'started') return `为任期 ${use.term} 发起 PreVote。`;
    if (use.step === 'counted') return `${count(use, name)}：${use.isWon ? `可以在任期 ${use.term} 发起选举` : '暂不发起选举'}。`;
    return `${use.isGranted ? '同意' : '拒绝'} ${name(use.candidate)} 任期 ${use.term} 的 PreVote；currentTerm 和 votedFor 不变。`;
  },
  transfer: (use, name) => {
    if (use.step === 'requested') return `${use.isAccepted ? '开始' : '未发起'}向 ${name(use.transferee)} 的转移。`;
    if (use.step === 'handedOver') return `${name(use.transferee)} 已有完整日志，通知它发起选举。`;
    return use.step === 'timeoutNow' ? `${name(use.leader)} 通知本节点立即发起选举。` : '转移期间，提案被丢弃。';
  },
  noOp: ({ entry }) => `在${position(entry)}追加空条目。`,
  campaignLost: (use, name) => `${count(use, name)}：转为 Follower。`,
  separateHeartbeats: (use, name) => {
    if (use.step === 'received') return `收到 ${name(use.leader)} 的心跳，commit index 为 ${use.leaderCommit}。`;
    if (use.step === 'acknowledged')
      return `${name(use.follower)} 已响应。它的 matchIndex 为 ${use.matchIndex}，Leader 的最后索引为 ${use.lastIndex}。`;
    return `commitIndex 为 ${use.commit}；发出的值：${use.commits.map(({ to, commit }) => `${name(to)}:${commit}`).join(' ')}。`;
  },
  checkQuorum: (use, name) => {
    if (use.step === 'checked')
      return `活跃节点：${members(use.active, name)}。${quorumOf(use.config)}：${use.hasQuorum ? '继续担任 Leader' : '退位'}。`;
    const heard =
      use.heardAgo === 0 ? `${name(use.leader)} 是 Leader` : `${milliseconds(use.heardAgo)} 前收到过 ${name(use.leader)} 的消息`;
    return `${heard}：忽略 ${name(use.candidate)} 的请求。`;
  },
  forwarding: (use, name) =>
    use.step === 'forwarded'
      ? `转发给 ${name(use.leader)}。`
      : `丢弃：${{ noLeader: '不知道谁是 Leader', removed: '本节点已被移除', tooLarge: '未提交的数据过多' }[use.reason]}。`,
  readIndex: (use) => {
    if (use.step === 'accepted') return `read index 为 ${use.index}，${use.needsQuorum ? '等待多数派确认' : '不经心跳确认'}。`;
    if (use.step === 'postponed') return `任期 ${use.term} 还没有已提交的条目：读请求等待。`;
    if (use.step === 'confirmed') return `多数派已确认 ${use.count} 个读请求。`;
    return `read index 为 ${use.index}，lastApplied 为 ${use.applied}。`;
  },
  sendBeforeFsync: ({ sent, durable }) => `已发送到索引 ${sent}，自己只落盘到 ${durable}。`,
  rejectionHints: ({ step, rejectedIndex, hint }) =>
    `${step === 'sent' ? '拒绝' : 'Follower 拒绝了'} prevLogIndex ${rejectedIndex}，提示为${position(hint)}。`,
};
