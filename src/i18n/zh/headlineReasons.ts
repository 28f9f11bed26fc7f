/** The headline's small line, in Chinese. */
import { durationText, unreachable } from '../../base/index.ts';
import type { Rationale, SafetyBreach, VoteRejection } from '../../view/explainHeadline.ts';
import { type ChooseWords, termsFor } from '../en/simpleTerms.ts';
import { describeFaults, faultClause } from './activeFaults.ts';
import { electionObstacle, tooFewReached } from './diagnoses.ts';
import { describeRequest } from './requestStates.ts';

type Reason<Type extends Rationale['type']> = Rationale & { readonly type: Type };

export function why(reason: Exclude<Rationale, { type: 'result' | 'condition' | 'network' }>, isSimple = false): string {
  const term = termsFor(isSimple);
  const fsync = term(' fsync', '落盘');
  switch (reason.type) {
    case 'idle':
      return `Leader 每 ${reason.heartbeat / 1000}\u00a0ms 发一次心跳。${voters(reason)}中任意 ${reason.tolerated} 个出故障，集群仍然可用。`;
    case 'heartbeats':
      return `Leader 每 ${reason.heartbeat / 1000}\u00a0ms 发一次心跳。`;
    case 'noHeartbeats':
      return `落盘完成之前，${reason.leader} 发不出心跳，也无法应用条目。${reason.first === undefined ? '' : `${reason.first} 将最先超时。`}`;
    case 'waitsForSync': {
      const { members, syncTime, others } = reason;
      const kind = syncTime === undefined ? '' : Number.isFinite(syncTime) ? `耗时 ${durationText(syncTime)} 的` : '卡住的';
      if (others.length > 0) return `${list(members)} 在等${kind}${fsync}。此外还有故障：${faultClause(others)}。`;
      return `${list(members)} 在等${kind}${fsync}，其间发不出 Raft 消息，也无法应用条目。`;
    }
    case 'disk':
      if (Number.isFinite(reason.syncTime))
        return `每次${term(' fsync ', '落盘')}耗时 ${durationText(reason.syncTime)}，${reason.member} 落盘之后才计入多数派。`;
      return reason.isIdle
        ? `${reason.member} 暂时一切正常，到下一次写入时才会卡住。`
        : `${reason.member} 的${term(' fsync ', '落盘操作')}一直不返回，所以提交时不能把 ${reason.member} 计入多数派。`;
    case 'clockRate':
      return reason.isLeader
        ? `Leader 每 ${durationText(reason.heartbeat)} 发一次心跳，租约会${reason.isFast ? '提前' : '推迟'}过期。`
        : `${reason.member} 的${term('选举超时', '倒计时')}变为 ${durationText(reason.electionTimeout)} 到 ${durationText(2 * reason.electionTimeout)}。Raft 的安全性不依赖时钟。`;
    case 'wallClock':
      return '计时器和租约用的是单调时钟，不受影响，只有服务日志的时间戳会不准。';
    case 'unplacedVoter':
      return '新增节点的 peer URL 不属于任何机器，该节点永远无法启动。';
    case 'singleMember':
      return '只有一个投票节点，条目在本机落盘就算提交。';
    case 'faultTolerance':
      return describeTolerance(reason);
    case 'noElection':
      return electionObstacle(reason.obstacle, false);
    case 'firstTimer':
      return `Follower 收不到心跳，超时后就会发起选举。${reason.member} 将最先超时。`;
    case 'preVote':
      return `${reason.candidate} ${term('发起 PreVote', '先试探能否当选')}，拿到 ${reason.needed} 票才会进入任期 ${reason.term}，目前有 ${reason.have} 票。`;
    case 'votes':
      return votes(reason);
    case 'refused':
      return refused(reason.refused, isSimple);
    case 'votesLost':
      return votesLost(reason, term);
    case 'sawLaterTerm':
      return `旧 Leader ${reason.old} 发现集群已进入任期 ${reason.term}，随即转为 Follower。`;
    case 'checkQuorum':
      return `Leader 必须在一个${term('选举超时', '选举倒计时')}内收到多数派的响应。`;
    case 'gaveUp':
      return `任期 ${reason.term} 的 Leader 有不同的条目 ${reason.index}，而 Follower 要以 Leader 的日志为准。`;
    case 'splitVotes':
      return splitVotes(reason);
    case 'firstEntry':
      return `新 Leader 的空条目一提交，之前的条目也随之提交。${acks(reason)}`;
    case 'sent':
      return `客户端已把请求发往 ${reason.member}。`;
    case 'readAsked':
      return `${reason.member} 向 Leader 询问这次读取必须包含哪些条目。`;
    case 'readConfirmed':
      return `Leader 告知 ${reason.member} 应先应用到哪个条目，再读取本地存储。`;
    case 'applied':
      return `${reason.member} 应用了这个已提交的条目，并发出响应。`;
    case 'responded':
      return `${reason.member} 已发出响应。`;
    case 'request':
      return describeRequest(reason.state, false, isSimple);
    case 'counting':
      return `条目在多数派上落盘后才能提交。${acks(reason)}`;
    case 'readChecks':
      return `${reason.leader} 先向多数派确认自己仍是 Leader，以免读到旧值。`;
    case 'onMajority':
      return onMajority(reason, term);
    case 'lostWrite':
      return `条目 ${reason.write.index} 提交后，${list(reason.write.wiped)} 的数据被清空。Raft 要求磁盘不丢数据。`;
    case 'leasesRestarted':
      return `租约只由 Leader 计时，新 Leader 会把剩余时间重置为 TTL 加一个${term('选举超时', '选举倒计时')}。`;
    case 'revoked':
      return `Leader 没有按时收到续约，于是用条目 ${reason.index} 撤销了租约 ${reason.lease}。`;
    case 'watchObstacle':
      return {
        clientPaused: '客户端已挂起，恢复后才会读取这些事件。',
        clientIsolated: '客户端与所有节点都断开了。',
        disconnected: '客户端正在重连，连上后会补取错过的事件。',
        paused: `这个 watch 连接的 ${reason.member} 已挂起。`,
        cutOff: `watch 只能收到所连节点已应用的变更，而 ${reason.member} 已失联。`,
        behind: `这个 watch 连的是 ${reason.member}，只能收到该节点已应用的变更。`,
      }[reason.cause];
    case 'lateEvents':
      return 'watch 的事件可能延迟，但不会乱序，也不会遗漏。';
    case 'watchResumes':
      return '客户端会自动重连。还没收到过事件的 watch 从创建时的 revision 重新开始。';
    case 'watchNeedsLeader':
      return `节点连续 3 个${term('选举超时', '选举倒计时')}都没有 Leader 时，会取消 etcdctl 的 watch。`;
    case 'timeoutIsNoFailure':
      return '客户端已不再等待，无从得知结果。没收到响应的写入仍可能生效。';
    case 'wonVotes':
      return `${reason.leader} 得到了 ${reason.members} 票中的 ${reason.voters.length} 票，来自 ${list(reason.voters)}。`;
    case 'queuedWhilePaused':
      return '节点挂起时，发给它的消息会排队，恢复后再逐条处理。';
    case 'resent':
      return reason.isSnapshot
        ? `缺少的条目已被 Leader 压缩，所以改为发送${term('快照', '完整的数据副本')}。`
        : 'Follower 缺哪些条目，Leader 就补发哪些。';
    case 'superseded':
      return `新 Leader 的日志里没有任期 ${reason.term} 的条目 ${reason.index}。`;
    case 'none':
      return '';
    case 'stepsDown': {
      if (reason.ignoredBy.length > 0)
        return `${list(reason.ignoredBy)} 不响应 ${reason.old} 的旧任期消息${term(`。若按图 2 响应，${reason.old} 就会退位`, `，所以 ${reason.old} 无从得知新任期`)}。`;
      if (reason.sinceQuorumContact === 0) return `${reason.old} 还不知道多数派已选出 ${reason.current}。`;
      const silent = `${reason.old} 已有 ${seconds(reason.sinceQuorumContact)}没收到多数派的响应`;
      return `${silent}${reason.isImminent ? '，即将转为 Follower' : ''}。多数派已选出 ${reason.current}。`;
    }
    case 'learnsNewTerm':
      return `${reason.old} 一收到 ${reason.from} 的消息就会发现任期 ${reason.term}，随即转为 Follower。`;
    case 'hearsNoQuorum': {
      const silent =
        reason.sinceQuorumContact === 0 ? '' : `${reason.leader} 已有 ${seconds(reason.sinceQuorumContact)}没收到多数派的响应。`;
      return `${tooFewReached(reason.leader, reason)}。${silent}`;
    }
    case 'overwrites': {
      const starts = reason.conflicts.map(({ members, index }) => `${list(members)} 从条目 ${index} 起`);
      return `${starts.join('、')}与 ${reason.leader} 的日志冲突${reason.claims.length === 0 ? '' : '，这些未提交的条目会被覆盖'}。`;
    }
    case 'lags':
      return `${reason.member} 只确认到条目 ${reason.matchIndex}，${reason.leader} 的日志已到 ${reason.last}，正在补发其余条目。`;
    case 'snapshot':
      return snapshotNeed(reason, isSimple);
    case 'transfer':
      return `${reason.to} 的日志已追平，不等计时结束，直接发起任期 ${reason.term + 1} 的选举。`;
    case 'transferTimeout':
      return `如果在一个${term('选举超时', '倒计时')}内没能完成转移，Leader 就会放弃。`;
    case 'joint':
      return `${term('联合共识期间', '成员变更完成前')}，选举和提交都需要旧配置的 ${reason.old} 票和新配置的 ${reason.new} 票。`;
    case 'alarm':
      return reason.alarm === 'nospace'
        ? '存储已超出配额，但仍可读取和删除。请先用 del、compaction 和 defrag 释放空间，再执行 alarm disarm。'
        : '节点间数据不一致，但仍可读取。请先修复或替换数据损坏的节点，再执行 alarm disarm。';
    case 'faults':
      return describeFaults(reason.faults, reason.isBlocking);
    case 'splitBrain':
      return `${reason.old} 是旧集群的 Leader，${reason.forced} 强制建立了新集群，数据可能不一致。`;
    case 'leaderRemoved':
      return '被移除的 Leader 不再接受写入，要等选出新 Leader。';
    case 'shuttingDown':
      return `收到 SIGTERM 后，${reason.member} 拒绝新的客户端，等待未结束的请求和 watch，${reason.isLeader ? '尝试转移 Leader 后' : '然后'}退出。`;
    case 'breach':
      return describeBreach(reason.breach)[1];
    case 'commitIndex':
      return `${reason.leader} 已提交到条目 ${reason.index}。`;
    case 'commitStuck':
      return `无论收到多少确认，${reason.leader} 都只提交到条目 ${reason.index}。`;
    case 'unsafe':
      return `已打开不安全开关 ${reason.name}，Raft 的常规规则不再适用。`;
    default:
      return unreachable(reason);
  }
}

export function snapshotNeed(need: Omit<Reason<'snapshot'>, 'type' | 'claims'>, isSimple = false): string {
  const snapshot = termsFor(isSimple)('快照', '完整的数据副本');
  const compacted = `${need.leader} 的日志已压缩到条目 ${need.compacted}`;
  return need.index === undefined
    ? `${compacted}，${need.member} 只能靠${snapshot}追上。`
    : `${compacted}，只能给 ${need.member} 发送${snapshot}（截至条目 ${need.index}）。`;
}

function onMajority({ index, endpoint, cannotHearLeader, claims }: Reason<'onMajority'>, term: ChooseWords): string {
  if (endpoint !== undefined && cannotHearLeader) return `条目 ${index} 已提交，但 ${endpoint} 收不到 Leader 的消息，尚不知情。`;
  const next = claims.length > 0 ? `${term('commit index ', '提交进度')}随后会同步给 Follower。` : '';
  return `条目 ${index} 已在多数派上落盘，因此已提交。${next}`;
}

/** Also shown beside the event. */
export function refused(reason: VoteRejection, isSimple = false): string {
  const term = termsFor(isSimple);
  const rejection = 'voter' in reason ? `${reason.voter} 拒绝了 ${reason.candidate} 的请求，因为` : '';
  switch (reason.type) {
    case 'newerLog': {
      const { index, candidate, candidateTerm, candidateIndex } = reason;
      return reason.term === candidateTerm
        ? `${rejection}自己的日志已到条目 ${index}，而 ${candidate} 只到 ${candidateIndex}。`
        : `${rejection}自己最后一个条目的任期是 ${reason.term}，而 ${candidate} 的只有 ${candidateTerm}。`;
    }
    case 'comparedLogs':
      return `${rejection}自己的日志到条目 ${reason.index}（任期 ${reason.term}），而 ${reason.candidate} 的到条目 ${reason.candidateIndex}（任期 ${reason.candidateTerm}）。`;
    case 'hasVote':
      return `${rejection}自己${term('的 votedFor 是', '记录的选票投给了')} ${reason.vote}。`;
    case 'voted':
      return `${rejection}任期 ${reason.term} 的票已经投给了${reason.vote === reason.voter ? '自己' : ` ${reason.vote}`}。`;
    case 'laterTerm':
      return `${rejection}自己已进入任期 ${reason.term}，而请求的任期是 ${reason.asked}。`;
    case 'leads':
      return `${reason.voter} 忽略了 ${reason.candidate} 的请求，因为自己就是 Leader。`;
    case 'hearsLeader': {
      const { voters, leader, candidate, ago, isAnswered } = reason;
      const heard = seconds(Math.max(1, Math.ceil(ago / 100_000)) * 100_000);
      const cause = {
        fsync: `${term('等 fsync 时不会 tick', '磁盘阻塞时倒计时不走')}，仍把 ${leader} 当作 Leader`,
        ticks: `${term('累计的 tick 还不够一个选举超时', '倒计时还没走完')}，仍把 ${leader} 当作 Leader`,
        none: ` ${heard}内刚收到过 Leader ${leader} 的消息`,
      }[reason.overdue ?? 'none'];
      return `${list(voters)} ${isAnswered ? '拒绝' : '忽略'}了 ${candidate} 的请求，因为${cause}。`;
    }
    default:
      return unreachable(reason);
  }
}

function voters({ members, learners }: { readonly members: number; readonly learners: number }): string {
  return `${members} 个${learners === 0 ? '节点' : '投票节点'}`;
}

function describeTolerance(reason: Reason<'faultTolerance'>): string {
  const { running, needed } = reason;
  const quorum = `${voters(reason)}的多数派是 ${needed} 个`;
  if (reason.tolerated > 0) {
    return running === reason.members
      ? `${quorum}，可容忍任意 ${reason.tolerated} 个节点故障。`
      : `${quorum}，目前 ${running} 个在运行，还能容忍 ${reason.tolerated} 个节点故障。`;
  }
  return running === needed
    ? `${quorum}，目前 ${running} 个在运行，再少一个就无法提交。`
    : `${quorum}，只要 ${list(reason.critical)} ${reason.critical.length > 1 ? '中有一个' : ''}出故障就凑不齐了。`;
}

function votes({ candidate, needed, have, side, votesInFlight, unaware }: Reason<'votes'>): string {
  const has = (side === undefined && ['自己的一票正在落盘', '目前只有自己的一票'][have]) || `目前有 ${have} 票`;
  const inFlight = votesInFlight.length === 0 ? '' : `，${list(votesInFlight)} 的票还在路上`;
  const behind = unaware.length === 0 ? '' : `${list(unaware)} 还不知道新任期。`;
  return `${candidate} 需要${side ? `${side === 'old' ? '旧' : '新'}配置中的` : ''} ${needed} 票，${has}${inFlight}。${behind}`;
}

function votesLost({ losses: { candidate, isPreVote, grants, requests } }: Reason<'votesLost'>, term: ChooseWords): string {
  const lostGrants =
    grants.length === 0 ? '' : `${list(grants)} 投给 ${candidate} 的${isPreVote ? term(' PreVote ', '试探') : ''}票在途中丢失了。`;
  const lostRequests =
    requests.length === 0
      ? ''
      : `${candidate} 发给 ${list(requests)} 的${isPreVote ? term(' PreVote ', '试探') : '投票'}请求丢失了。`;
  return lostGrants + lostRequests;
}

export function splitVotes({ candidates, needed, isOver, next }: Reason<'splitVotes'>): string {
  const given = candidates.every(({ votes }) => votes === 1)
    ? `${list(candidates.map(({ name }) => name))} 都投给了自己`
    : candidates.map(({ name, votes }) => `${name} 得 ${votes} 票`).join('，');
  return `${given}，而当选需要 ${needed} 票。${isOver && next !== undefined ? `${next} 将最先超时。` : ''}`;
}

/** Counts the acknowledgements that the leader has received. More members may already have the entry on disk. */
function acks({ leader, have, needed }: Reason<'counting' | 'firstEntry'>): string {
  return `${leader} 需要 ${needed} 个节点落盘确认，目前 ${have} 个。`;
}

export function seconds(time: number): string {
  return `${(time / 1_000_000).toFixed(time < 500_000 && time % 100_000 !== 0 ? 2 : 1)} 秒`;
}

export function list(names: readonly string[]): string {
  return names.join('、');
}

export function describeBreach(breach: SafetyBreach): readonly [string, string] {
  if (breach.type === 'sameTerm')
    return [`${breach.leaders.join('、')} 都是任期 ${breach.term} 的 Leader。`, '这些 Leader 可能在日志的同一位置写入不同的条目。'];
  if (breach.type === 'twoQuorums')
    return [`${breach.leaders.join('、')} 都能提交，出现了脑裂。`, '支持各个 Leader 的节点没有交集。'];
  const { type, member, index, term } = breach;
  const committed = `索引 ${index} 处已提交了任期 ${term} 的条目`;
  return type === 'lacks'
    ? [`${member} 缺少已提交的条目 ${index}。`, `${committed}，但 ${member} 没有这个条目。`]
    : [`各节点提交的条目 ${index} 不一致。`, `${committed}，但 ${member} 提交的是另一个条目。`];
}
