/** Chinese sentences that say which check decided what a member did with a message. */
import type { CheckSentences } from '../en/messageChecks.ts';

const position = ({ term, index }: { readonly term: number; readonly index: number }) => `任期 ${term}，索引 ${index}`;
const ROLES = { StateFollower: 'Follower', StatePreCandidate: 'PreCandidate', StateCandidate: 'Candidate', StateLeader: 'Leader' };

export const messageChecks: CheckSentences = {
  voteGranted: ({ candidateLast, ownLast }, { self, peer, isPreVote }) =>
    `${self} ${isPreVote ? '同意 PreVote' : '没有把票投给别人，同意投票'}：${peer} 的最后一个条目（${position(candidateLast)}）不比自己的（${position(ownLast)}）旧。`,
  logBehind: ({ candidateLast, ownLast }, { self, peer }) =>
    `${self} 拒绝：${peer} 的最后一个条目（${position(candidateLast)}）比自己的（${position(ownLast)}）旧。先比任期，任期相同再比索引。`,
  alreadyVoted: ({ term, vote }, { self, nameOf }) =>
    `${self} 拒绝：每个任期只能投一票，任期 ${term} 的票已经投给了${nameOf(vote) === self ? '自己' : ` ${nameOf(vote)}`}。`,
  leaderAlive: ({ lead, heardAgo }, { self, nameOf }) =>
    nameOf(lead) === self
      ? `${self} 自己就是 Leader，所以不投票。`
      : `${self} 在 ${Math.round(heardAgo / 1000)} ms 前收到过 Leader ${nameOf(lead)} 的消息，仍在跟随它，所以不投票。`,
  staleTerm: ({ term, currentTerm }, { self }) => `${self} 不接受：消息的任期 ${term} 小于自己的当前任期 ${currentTerm}。`,
  appendAccepted: ({ prev, appended, truncatedFrom, matchIndex }, { self }) => {
    const match =
      prev.index === 0 ? '消息从日志开头开始' : `它在索引 ${prev.index} 处的日志任期为 ${prev.term}，与 prevLogTerm 一致`;
    const effect =
      truncatedFrom > 0
        ? `删除从索引 ${truncatedFrom} 起的冲突日志，再追加 ${appended} 条`
        : appended > 0
          ? `追加 ${appended} 个条目`
          : '没有需要追加的新日志';
    return `${self} 接受：${match}。${effect}，双方日志到索引 ${matchIndex} 为止一致。`;
  },
  prevMissing: ({ prev, lastIndex, hint }, { self }) =>
    `${self} 拒绝：它的日志只到索引 ${lastIndex}，在 prevLogIndex ${prev.index} 处没有日志。${rejectionHint(hint)}`,
  prevMismatch: ({ prev, ownTerm, hint }, { self }) =>
    `${self} 拒绝：它在索引 ${prev.index} 处的日志任期为 ${ownTerm}，而 prevLogTerm 是 ${prev.term}。${rejectionHint(hint)}`,
  belowCommit: ({ prev, commit }, { self }) =>
    `prevLogIndex ${prev.index} 小于 ${self} 的 commit index ${commit}，所以 ${self} 不追加日志，直接返回索引 ${commit}。`,
  heartbeatAccepted: ({ leaderCommit }, { self, peer }) =>
    `${self} 承认 ${peer} 是 Leader，重置选举计时器，并可以提交到索引 ${leaderCommit}。etcd 的心跳不做日志一致性检查。`,
  snapshotInstalled: ({ snapshot }, { self }) =>
    `${self} 没有快照的最后一个条目（${position(snapshot)}），所以用快照替换自己的日志和存储。`,
  snapshotIgnored: ({ snapshot, commit, reason }, { self }) =>
    `${self} 不安装快照：${
      {
        committed: `快照只到索引 ${snapshot.index}，而它的 commit index 已经是 ${commit}`,
        inLog: `它已有快照的最后一个条目（${position(snapshot)}），只需提交到该处`,
        notMember: '快照的集群配置里没有它',
      }[reason]
    }。`,
  ackCounted: ({ before, after, quorumAt, commit }, { self, peer }) =>
    `${self} ${after.matchIndex === before.matchIndex ? `确认 ${peer} 的 matchIndex 为` : `把 ${peer} 的 matchIndex 从 ${before.matchIndex} 推进到`} ${after.matchIndex}。${
      quorumAt.index > commit
        ? `多数派已复制到索引 ${quorumAt.index}，但这个条目属于旧任期 ${quorumAt.term}，所以 commit index 仍是 ${commit}。`
        : `已知多数派复制到了索引 ${quorumAt.index}，commit index 为 ${commit}。`
    }`,
  staleAck: ({ index, matchIndex }, { self, peer }) =>
    `这条响应确认到索引 ${index}，而 ${self} 记录的 ${peer} 的 matchIndex 已经是 ${matchIndex}，复制进度不变。`,
  backedOff: ({ rejectedIndex, hint, before, after }, { self, peer }) =>
    `双方日志在索引 ${rejectedIndex} 处不一致，${self} 把 ${peer} 的 nextIndex 从 ${before.nextIndex} 回退到 ${after.nextIndex}。${
      before.state === 'StateProbe'
        ? `etcd 根据提示（${position(hint)}）回退，一次可以跳过多条；论文中每次只减 1。`
        : `它从 matchIndex ${before.matchIndex} 之后重新探测，每次只发一条消息。`
    }`,
  staleRejection: ({ rejectedIndex, progress }, { self, peer }) =>
    `被拒绝的是之前在索引 ${rejectedIndex} 处的尝试，已经过时，${self} 保持 ${peer} 的 nextIndex 为 ${progress.nextIndex}。`,
  heartbeatAcked: ({ progress, lastIndex, confirmedReads }, { self, peer }) =>
    `${self} 把 ${peer} 记为活跃。它的 matchIndex 是 ${progress.matchIndex}，${self} 的日志到索引 ${lastIndex}。${
      confirmedReads > 0 ? `加上这个响应，${confirmedReads} 个读请求得到了多数派的确认。` : ''
    }`,
  proposalAppended: ({ index, count }, { self }) => `${self} 是 Leader，从索引 ${index} 起追加 ${count} 个条目。`,
  forwarded: ({ lead }, { self, nameOf }) => `${self} 不是 Leader，把消息转发给 ${nameOf(lead)}。`,
  dropped: ({ reason }, { self }) =>
    `${self} 丢弃了这条消息：${{ noLeader: '它不知道谁是 Leader', transfer: '它正在转移 Leader 身份', removed: '它已被移出集群', tooLarge: '未提交的条目太多' }[reason]}。`,
  readAccepted: ({ index, needsQuorum }, { self }) =>
    `${self} 把当前的 commit index ${index} 作为 read index。${needsQuorum ? '响应之前，需要多数派确认它仍是 Leader。' : '不需要其他节点确认。'}`,
  readPostponed: ({ term, committed }, { self }) =>
    `${self} 暂缓处理：最后一个已提交的条目（${position(committed)}）还不属于当前任期 ${term}。`,
  readIndexKnown: ({ index, applied }, { self }) => `${self} 应用到索引 ${index} 后就可以响应读请求，目前已应用到 ${applied}。`,
  transfer: ({ transferee, isAccepted }, { self, nameOf }) =>
    `${self} ${isAccepted ? '开始' : '没有开始'}把 Leader 身份转移给 ${nameOf(transferee)}。`,
  timeoutNow: ({ isCampaigning }, { self }) =>
    isCampaigning ? `${self} 跳过 PreVote，立即发起选举。` : `${self} 不发起选举：它没有参选资格，或者还有成员变更没有应用。`,
  voteCounted: ({ isGranted, tally, config, result }, { self, peer, nameOf, isPreVote }) => {
    const needed =
      config.quorumOutgoing > 0 ? `新配置 ${config.quorum} 票和旧配置 ${config.quorumOutgoing} 票` : ` ${config.quorum} 票`;
    const names = tally.granted.length === 0 ? '' : `（${tally.granted.map(nameOf).join('、')}）`;
    const outcome = { won: isPreVote ? '于是正式发起选举' : '于是成为 Leader', lost: '已经不可能凑够', pending: '继续等待' };
    return `${self} 收到 ${peer} 的${isGranted ? '赞成票' : '拒绝'}。目前 ${tally.granted.length} 票${names}，需要${needed}，${outcome[result]}。`;
  },
  higherTerm: ({ term, currentTerm }, { self }) =>
    `消息的任期 ${term} 大于 ${self} 的任期 ${currentTerm}，${self} 转为任期 ${term} 的 Follower。`,
  wrongRole: ({ role }, { self }) => `${self} 现在是 ${ROLES[role]}，不需要处理这条消息，直接忽略。`,
  unknownSender: ({ isRemoved }, { self, peer }) =>
    `${self} 忽略这条消息：${peer} ${isRemoved ? '已被移出集群' : '不在它的集群配置里'}。`,
  threw: (_check, { self }) => `${self} 处理这条消息时发生内部错误，已停止运行。`,
};

function rejectionHint({ index, term }: { readonly index: number; readonly term: number }): string {
  if (index === 0) return '它给出的提示是索引 0：双方没有相同的日志。';
  if (term === 0) return `它给出的提示是索引 ${index}，不带任期：双方日志最多到这里为止一致。`;
  return `它给出的提示是索引 ${index}、任期 ${term}：只有索引不超过 ${index}、且 Leader 日志的任期不超过 ${term} 的位置，双方才可能一致。`;
}
