/** The Chinese sentences for each kind of event: what happened, then why. */
import { unreachable } from '../../base/index.ts';
import type { EventReason, ReasonOf } from '../../view/index.ts';
import { duration, type Sentences, type SentenceTable, type Wording } from '../en/whyWording.ts';
import { messageName, received, sent } from './whyMessageSentences.ts';
import { counted, entries, names, position, quorum, ROLE_NAMES } from './whyWording.ts';

const ERROR_CAUSES: Readonly<Partial<Record<ReasonOf<'errorResponse'>['code'], string>>> = {
  noLeader: '请求要求有 Leader，而它当时不知道谁是 Leader。',
  leaderChanged: 'read index 还没确认，Leader 就变了。',
  proposalDropped: 'Leader 在转移期间或被移出集群后不接受提案。',
  learnerNotSupported: 'Learner 只处理 serializable 读和状态查询。',
  unhealthyCluster: '稳定连接的节点太少，此时做成员变更不安全。',
  noSpace: '存储已超出配额。',
  compacted: '这个 revision 已被压缩。',
  leaseNotFound: '租约已过期、已撤销或从未存在。',
  connectionLost: '响应到达之前，连接就断开了。',
};

const NOTICES = { unreachable: '不可达', snapshotLost: '没有确认收到快照', connected: '已连接', disconnected: '已断开' };
const ENDINGS = { ok: '成功', error: '失败', timeout: '超时', canceled: '已取消' };
const VOTE_OUTCOMES = { granted: '同意', rejected: '拒绝', ignored: '忽略' };

export const whyEvents: SentenceTable<EventReason> = {
  start: () => ['集群启动。'],
  action: ({ action }, w) => [action.is === 'call' ? `客户端执行“${action.text}”。` : `用户操作：${w.action(action)}。`],
  cancelAction: () => ['客户端取消了请求。'],
  boot: ({ member, term, lastIndex, isRestart }, { name }) =>
    isRestart
      ? [`${name(member)} 重启。`, `它从磁盘恢复了任期 ${term} 和索引 ${lastIndex} 为止的日志。`]
      : [`${name(member)} 启动。`],
  stop({ member, how }, { name }) {
    const who = name(member);
    const failed = `${who} 以状态码 1 退出：它的数据目录为空`;
    const sentences = {
      crash: [`${who} 宕机。`, '只有已落盘的数据会保留。'],
      removed: [`${who} 被移出集群，进程退出。`],
      threw: [`${who} 异常退出。`],
      shutdown: [`${who} 收到 SIGTERM 后退出。`],
      panic: [
        `${who} 发生 panic。`,
        '它的日志不再满足 Raft 的假设。删除数据目录、强制建立新集群或打开不安全开关都可能导致这种情况。',
      ],
      alreadyBootstrapped: [`${failed}，而其他节点报告它曾经运行过。`],
      noPeers: [`${failed}，又没有节点返回节点列表。`],
      notListed: [`${failed}，而且它不在节点列表中。`],
    } as const;
    return sentences[how];
  },

  electionTimer({ member, timeout, isForced, leader, silence }, { name }) {
    if (isForced) return [`${name(member)} 的选举计时器被用户提前触发。`];
    const why = leader === 0 ? '它当时不知道谁是 Leader。' : `它已有 ${duration(silence)} 没收到 Leader ${name(leader)} 的消息。`;
    return [`${name(member)} 的选举计时器（${duration(timeout)}）超时。`, why];
  },
  heartbeatTimer: ({ member }, { name }) => [`${name(member)} 的心跳计时器触发。`, 'Leader 定期发送心跳，防止 Follower 发起选举。'],
  tick: ({ member }, { name }) => [`${name(member)} 执行了一项定时任务。`],
  quorumCheck: ({ member, interval, active }, w) => [
    `${w.name(member)} 的 CheckQuorum 计时器触发。`,
    `过去 ${duration(interval)} 内有 ${counted(active, '个投票节点活跃', w)}，${quorum(active)}。`,
  ],
  requestTimer: ({ member, waited }, { name }) => [`${name(member)} 等待 ${duration(waited)} 后放弃了这个请求。`],
  deadline: ({ waited }) => [`客户端等了 ${duration(waited)} 仍没收到响应，于是放弃。`],
  workloadRequest: ({ text }) => [`后台负载发出“${text}”。`],
  backoff: () => ['客户端重试前的等待结束。'],

  sent,
  received,
  peerSent: ({ from, to }, { name }) => [`${name(from)} 向 ${name(to)} 发送了一条非 Raft 消息。`],
  peerReceived: ({ from, to }, { name }) => [`${name(to)} 收到 ${name(from)} 的非 Raft 消息。`],
  lost({ from, to, message, how, since }, { name, clock }) {
    const why = {
      cut: `${name(from)} 到 ${name(to)} 的链路从 ${clock(since)} 起就已断开。`,
      cutInFlight: `消息还在途中，链路就在 ${clock(since)} 断开了。`,
      stopped: `接收方的进程已在 ${clock(since)} 停止。`,
      absent: '该节点没有在这个地址上运行。',
      dropped: `${clock(since)} 注入的故障丢弃了它，发送方不会得到通知。`,
      lostAtRandom: `这条链路从 ${clock(since)} 起随机丢包。`,
      overflowed: `这条链路从 ${clock(since)} 起扣留消息，已经达到上限。`,
    };
    return [`${name(from)} 发给 ${name(to)} 的${messageName(message)}丢失。`, why[how]];
  },
  messageFault({ from, to, message, effect, since }, { name, clock }) {
    const what = `${name(from)} 发给 ${name(to)} 的${messageName(message)}`;
    const sentences = {
      held: `${clock(since)} 注入的故障扣留了 ${what}。`,
      released: `${what}先被扣留，后被放行。`,
      delayed: `${clock(since)} 注入的故障延迟了 ${what}，后发的消息可能先到。`,
      reordered: `这条链路从 ${clock(since)} 起乱序，随机延迟了 ${what}。`,
      duplicated: `${clock(since)} 注入的故障重复了 ${what}，这是多出来的那一条。`,
    };
    return [sentences[effect]];
  },
  notice: ({ member, peer, notice }, { name }) => [`${name(member)} 发现 ${name(peer)} ${NOTICES[notice]}。`],

  preCandidate: ({ member, term, timeout }, { name }) => [
    `${name(member)} ${timer(timeout)}，成为 PreCandidate。`,
    `拿到多数派的 PreVote 票之前，它的任期保持为 ${term}。`,
  ],
  candidateByTimeout: ({ member, term, timeout }, { name }) => [
    `${name(member)} ${timer(timeout)}，成为 Candidate。`,
    `它把任期加到 ${term}，并投票给自己。`,
  ],
  candidateByPreVote: ({ member, term, granted }, w) => [
    `${w.name(member)} 把任期加到 ${term}，成为 Candidate。`,
    `它得到 ${counted(granted, '张 PreVote 票', w)}，${quorum(granted)}。`,
  ],
  candidateByTransfer: ({ member, term, from }, { name }) => [
    `${name(from)} 把 Leader 转移给 ${name(member)}。`,
    `${name(member)} 不等选举超时，也跳过 PreVote，直接发起任期 ${term} 的选举。`,
  ],
  elected: ({ member, term, granted }, w) => [
    `${w.name(member)} 赢得任期 ${term} 的选举。`,
    `它得到 ${counted(granted, '票', w)}，${quorum(granted)}。`,
  ],
  campaignLost: ({ member, isPreVote, rejected }, w) => [
    `${w.name(member)} ${isPreVote ? 'PreVote ' : '竞选'}失败，退回 Follower。`,
    `它被 ${counted(rejected, '个节点', w)}拒绝，而${quorum(rejected)}，已不可能凑齐。`,
  ],
  higherTerm: ({ member, term, previous, was, from, message }, { name }) => [
    was === 'StateFollower'
      ? `${name(member)} 的任期从 ${previous} 变为 ${term}。`
      : `${name(member)} 从任期 ${previous} 的 ${ROLE_NAMES[was]} 退为任期 ${term} 的 Follower。`,
    `${name(from)} 的${messageName(message)}带着这个任期，而节点见到更高的任期就会跟进。`,
  ],
  follows: ({ member, term, leader, was }, { name }) => [
    `${name(member)} ${was === 'StateFollower' ? '' : '停止竞选，'}承认 ${name(leader)} 是任期 ${term} 的 Leader。`,
    `它收到了 ${name(leader)} 的日志或心跳，而这些消息只有该任期的 Leader 才会发。`,
  ],
  voteRecorded: ({ member, term, candidate }, { name }) => [
    `${name(member)} 记下任期 ${term} 的票投给了 ${name(candidate)}。`,
    '每个节点在一个任期内最多投一票。',
  ],
  quorumLost: ({ member, term, interval, active }, w) => [
    `任期 ${term} 的 Leader ${w.name(member)} 主动退为 Follower。`,
    `CheckQuorum 发现过去 ${duration(interval)} 内只有 ${counted(active, '个投票节点活跃', w)}，而${quorum(active)}。`,
  ],
  leaderRemoved: ({ member, term }, { name }) => [
    `任期 ${term} 的 Leader ${name(member)} 主动退为 Follower。`,
    '在刚应用的配置里，它已不是投票节点。',
  ],
  startsAsFollower: ({ member, term }, { name }) => [
    `${name(member)} 以 Follower 身份启动，任期为 ${term}。`,
    '无论之前是什么角色，节点启动时都是 Follower。',
  ],
  vote: (reason, w) => [
    `${w.name(reason.member)} ${VOTE_OUTCOMES[reason.outcome]}了 ${w.name(reason.candidate)} 任期 ${reason.term} 的${reason.isPreVote ? '预' : ''}投票请求。`,
    voteCheck(reason, w),
  ],

  appended({ member, term, index, last, origin }, { name }) {
    const why = {
      proposal: 'Leader 先把提案追加到自己的日志。',
      noOp: '新 Leader 会追加一个空条目，它提交时，之前的条目一并提交。',
      leader: '前一个条目匹配，Follower 就追加 Leader 发来的日志。',
      boot: '节点启动时从磁盘恢复日志，首次启动则写入初始配置。',
    };
    return [`${name(member)} 追加${entries(index, last)}（任期 ${term}）。`, why[origin]];
  },
  overwritten: ({ member, index, last, term, leader, by }, { name }) => [
    `${name(member)} 删除了未提交的${entries(index, last)}。`,
    by.index === index
      ? `索引 ${index} 处，它的任期是 ${term}，Leader ${name(leader)} 的是 ${by.term}；发生冲突时，Follower 要删掉这个条目及其后的所有条目。`
      : `Leader ${name(leader)} 截至${position(by)}的快照取代了它的日志。`,
  ],
  fsync: ({ member, took, last, hasBallot }, { name }) => [
    `${name(member)} 把${last > 0 ? `索引 ${last} 为止的日志` : hasBallot ? '任期和投票' : '状态'}落盘。`,
    `fsync 用时 ${duration(took)}；在此之前宕机，这些数据就会丢失。`,
  ],
  committed: ({ member, index, term, stored }, w) => [
    `${w.name(member)} 提交了条目 ${index}。`,
    `这个条目属于它自己的任期 ${term}，且已在 ${counted(stored, '个节点', w)}落盘，${quorum(stored)}。`,
  ],
  commitLearned: ({ member, index, from }, { name }) =>
    from === 0
      ? [`${name(member)} 启动时的 commit index 是 ${index}。`]
      : [`${name(member)} 把 commit index 推进到 ${index}。`, `commit index 随 Leader ${name(from)} 的消息同步给 Follower。`],
  applied: ({ member, index, revision }, { name }) => [
    `${name(member)} 应用了条目 ${index}${revision > 0 ? `，生成 revision ${revision}` : ''}。`,
    '每个节点都按顺序应用已提交的条目。',
  ],
  snapshot: ({ member, index, isFromLeader }, { name }) =>
    isFromLeader
      ? [`${name(member)} 安装了 Leader 的快照（索引 ${index}）。`, '快照取代了它的日志和存储。']
      : [`${name(member)} 保存了快照（索引 ${index}）。`, '有了快照，之前的条目就可以丢弃。'],
  compacted: ({ member, index }, { name }) => [`${name(member)} 把日志压缩到索引 ${index}。`, '这些日志已包含在快照里。'],
  config: ({ member, voters, isJoint }, w) => [
    `${w.name(member)} 切换到${isJoint ? '联合配置，新的' : '新配置，'}投票节点为 ${names(voters, w)}。`,
    '在 etcd 中，配置要等对应的条目被应用才生效。',
  ],
  leaseExpired({ member, lease, ttl, startedAt, expiredAt, isExtended, keys }, { name, clock }) {
    const since = isExtended
      ? `${name(member)} 在 ${clock(startedAt)} 接任 Leader 时重新计时，并多给了一个选举超时`
      : `它最后一次创建或续约是在 ${clock(startedAt)}`;
    return [
      `租约 ${lease}（TTL ${ttl}\u00a0s）在 ${clock(expiredAt)} 到期：${since}。`,
      `Leader ${name(member)} 在随后的定期扫描中发现它已过期，提议撤销${keys === 0 ? '' : `，关联的 ${keys} 个 key 会一并删除`}。`,
    ];
  },

  request: ({ member, text, attempt }, { name }) => [
    `客户端把“${text}”发往 ${name(member)}${attempt > 1 ? `（第 ${attempt} 次尝试）` : ''}。`,
  ],
  requestLost: ({ member }, { name }) => [`${name(member)} 的进程没在运行，请求未能送达。`],
  arrival: ({ member }, { name }) => [`请求到达 ${name(member)}。`],
  cancelArrived: ({ member }, { name }) => [`${name(member)} 得知客户端已取消请求。`],
  proposal({ member, leader, isDropped, isInternal }, { name }) {
    const what = `${name(member)} 为${isInternal ? '一次内部写入' : '这次写入'}发起提案`;
    if (isDropped) return [`${what}，但被 Raft 丢弃。`];
    return [`${what}。`, leader === member ? '它是 Leader，直接追加到日志。' : `它不是 Leader，所以转发给 ${name(leader)}。`];
  },
  readIndex: ({ member, isRetry }, { name }) => [
    `${name(member)} ${isRetry ? '再次' : ''}请求 read index。`,
    '线性一致读必须看到它开始之前提交的所有日志。',
  ],
  readConfirmed: ({ member, index }, { name }) => [`${name(member)} 得到 read index ${index}。`, 'Leader 已确认自己仍是 Leader。'],
  response({ member, after, index }, { name }): Sentences {
    if (after === 'local') return [`${name(member)} 返回响应。`];
    return after === 'apply'
      ? [`${name(member)} 应用条目 ${index} 后返回响应。`]
      : [`${name(member)} 响应了读请求。`, `Leader 已确认 read index ${index}，${name(member)} 也已应用到这个条目。`];
  },
  errorResponse: ({ member, code, text }, { name }) => [`${name(member)} 返回错误“${text}”。`, ERROR_CAUSES[code] ?? ''],
  watchEvent: ({ member, key, isDelete, revision, index }, { name }) => [
    `${name(member)} 向 watcher 推送 ${key} 的 ${isDelete ? 'DELETE' : 'PUT'} 事件（revision ${revision}）。`,
    index > 0 ? `它刚应用了条目 ${index}，其中修改了 watch 范围内的 key。` : 'watcher 的进度落后于存储，所以补发它还没收到的变更。',
  ],
  delivery: ({ member }, { name }) => [`客户端收到 ${name(member)} 推送的消息。`],
  attemptFailed: ({ member, code, text }, { name }) => [
    `客户端${member === 0 ? '' : `对 ${name(member)} `}的这次尝试失败：“${text}”。`,
    ERROR_CAUSES[code] ?? '',
  ],
  callEnded: ({ outcome }) => [`请求${ENDINGS[outcome]}。`],
};

function timer(timeout: number): string {
  return timeout === 0 ? '被用户触发选举超时' : `的选举计时器（${duration(timeout)}）超时`;
}

function voteCheck({ member, candidate, isPreVote, outcome, check, votedAt }: ReasonOf<'vote'>, { name, clock }: Wording): string {
  const other = name(candidate);
  switch (check.type) {
    case 'voteGranted': {
      const { candidateLast: theirs, ownLast: own } = check;
      const ends =
        theirs.term === own.term && theirs.index === own.index
          ? `双方的最后一条都是${position(own)}`
          : `${other} 的最后一条是${position(theirs)}，自己的是${position(own)}`;
      return `${isPreVote ? '' : '它还没投给别的节点，且 '}${other} 的日志不比自己旧：${ends}。`;
    }
    case 'logBehind': {
      const decides =
        check.ownLast.term === check.candidateLast.term ? '任期相同时，日志长的算新' : '先比任期，任期大的算新，与长度无关';
      return `自己的最后一个条目是${position(check.ownLast)}，${other} 的是${position(check.candidateLast)}；${decides}。`;
    }
    case 'alreadyVoted':
      return `它在任期 ${check.term} 只有一票，已${votedAt === undefined ? '' : `在 ${clock(votedAt)} `}投给${check.vote === member ? '自己' : ` ${name(check.vote)}`}。`;
    case 'leaderAlive':
      if (check.lead === member) return '当时它自己就是 Leader。';
      if (outcome === 'ignored' && check.heardAgo > check.minTimeout)
        return `它上次收到 Leader ${name(check.lead)} 的消息是在 ${duration(check.heardAgo)} 前，但累计的 tick 数还没达到最小选举超时（${duration(check.minTimeout)}）。节点阻塞在 fsync 上或被暂停时不会 tick。`;
      return outcome === 'ignored'
        ? `它 ${duration(check.heardAgo)} 前刚收到 Leader ${name(check.lead)} 的消息，此后的最小选举超时（${duration(check.minTimeout)}）内不理会投票请求。`
        : `它已经知道该任期的 Leader 是 ${name(check.lead)}。`;
    case 'staleTerm':
      return `它已经在任期 ${check.currentTerm}。`;
    default:
      return unreachable(check);
  }
}
