/** Chinese messages of the quorum card. */

import type { quorum as english } from '../en/quorum.ts';
import { describeFaults } from './activeFaults.ts';
import { list, snapshotNeed, splitVotes } from './headlineReasons.ts';

const range = (from: number, to: number) => (from === to ? String(from) : `${from}–${to}`);
const nodes = (hasLearners: boolean) => (hasLearners ? '投票节点' : '节点');
const OFFLINE = { unreachable: '失联', blocked: '等待 fsync', paused: '已暂停', stopped: '未运行', joining: '未启动' };

export const quorum: typeof english = {
  region: '多数派',
  dots: (have, needed) => `需要 ${needed} 个，目前 ${have} 个`,
  mark: (needed) => `多数派：${needed} 个`,
  disk: {
    ownDisk: '已落盘',
    counted: '已确认',
    ackNext: '即将确认',
    ackSent: '确认返回中',
    onDisk: '已落盘',
    ackLost: '确认丢失',
    inMemory: '落盘中',
    appendSent: '日志发送中',
    appendHeld: '日志被扣留',
    appendDropped: '日志被丢弃',
    ackHeld: '确认被扣留',
    waiting: '等待',
    ...OFFLINE,
  },
  ballot: {
    itself: '自己',
    granted: '已同意',
    grantSent: '同意返回中',
    refusalSent: '拒绝返回中',
    grantLost: '响应丢失',
    requestLost: '请求丢失',
    asked: '请求发送中',
    writing: '落盘中',
    unasked: '未请求',
    waiting: '无响应',
    refused: '已拒绝',
    ignored: '已忽略',
    ...OFFLINE,
  },
  propagation: { applied: '已应用', committed: '已提交', behind: '待同步', ...OFFLINE },

  commit: (index, needed, voters, hasLearners) => `条目 ${index} 需要 ${voters} 个${nodes(hasLearners)}中的 ${needed} 个确认`,
  commitJoint: (index) => `条目 ${index} 需要新旧两个多数派`,
  nextAck: '再收到一个确认即可提交。',
  nextAckWhy: (leader, from, index, asked) => {
    const then = asked === '' ? '' : asked === leader ? '，然后响应客户端' : `；${asked} 也应用后再响应客户端`;
    return `${from} 的确认一到，${leader} 就提交并应用条目 ${index}${then}。`;
  },
  onlyReceivedAcks: (leader, onDisk, index) => `条目 ${index} 已在 ${onDisk} 个节点落盘，但 ${leader} 只统计已收到的确认。`,
  ownDisk: (leader) => `${leader} 自己还没落盘。`,
  ownDiskWhy: 'Leader 可以边写盘边发送，但落盘之后才能把自己算进多数派。',
  ownDiskAlone: '只在内存里的日志，宕机就会丢失。',
  moreDisks: (more, onDisk) => `${onDisk === 0 ? '需要' : '还差'} ${more} 个节点落盘。`,
  moreAcks: (more) => `还差 ${more} 个确认。`,
  sentWhy: (leader, names) => `${leader} 已向 ${list(names)} 发出 AppendEntries。Follower 先落盘，再确认。`,
  writingWhy: (names) => `${list(names)} 正在落盘：确认过的日志，宕机后也不能丢。`,
  acksInFlightWhy: (names) => `${list(names)} 已落盘，确认正在返回。`,
  stoppedOnLinkWhy: (leader, names) => `网络故障使 ${leader} 的 AppendEntries 无法送达 ${names.join('、')}。`,
  waitingWhy: (leader) => `${leader} 会不断重试，直到 Follower 确认。`,
  tooFew: '可达的节点不够。',
  tooFewWhy: (leader, needed) => `${leader} 需要 ${needed} 个节点确认（含自己）。`,
  commitsOlderEntries: (from, to, term) =>
    `条目 ${range(from, to)} 会随条目 ${to + 1} 一起提交：只有当前任期（${term}）的日志才能按副本数提交。`,

  election: (name, needed, term) => `${name} 竞选任期 ${term}，需要${needed === undefined ? '两个多数派' : ` ${needed} 票`}`,
  preVote: (name, needed) => `PreVote：${name} 需要${needed === undefined ? '两个多数派' : ` ${needed} 张 PreVote 票`}`,
  moreVotes: (more, name, isPreVote) => `${name} 再得 ${more} ${isPreVote ? '张 PreVote 票就正式竞选' : '票即可当选'}。`,
  missingVotes: (more, name, isPreVote) =>
    more <= 0 ? `${name} 已获得多数票。` : `${name} 还差 ${more} ${isPreVote ? '张 PreVote 票' : '票'}。`,
  newerLogs: (names, candidate) => `${list(names)} 的日志比 ${candidate} 的新。`,
  votesWhy: '每个节点每个任期只投一票，而且只投给日志不比自己旧的 Candidate。',
  savingVoteWhy: '自己的一票落盘后才计入，之后再向其他节点请求投票。',
  preVoteWhy: (term) => `它先试探各节点是否愿意在任期 ${term} 投票给它，自己的任期暂不增加。`,
  cannotWin: (name, term) => `${name} 在任期 ${term} 已无法当选。`,
  tooFewPreVotes: (name) => `${name} 凑不够 PreVote 票。`,
  asksAgain: '下次选举超时后它会重试。',
  cannotWinWhy: '其余节点要么已经投票，要么已失联。下次选举超时后会重新选举。',
  otherCandidates: (names) => `${list(names)} 也在竞选。`,
  otherPreCandidates: (names) => `${list(names)} 也发起了 PreVote。`,

  splitVote: (term, isOver) => `任期 ${term}：${isOver ? '选票被瓜分' : '暂时平票'}`,
  splitVoteBold: '没有 Candidate 领先。',
  splitVoteOver: (term) => `任期 ${term} 选不出 Leader。`,
  splitVoteWhy: (tally) => `每个节点每个任期只投一票。${splitVotes(tally)}`,
  votedFor: { itself: '投自己', other: (name) => `投 ${name}`, none: '未投票', ...OFFLINE },

  noLeader: '当前没有 Leader',
  staleLeader: (leader) => `Leader ${leader} 已失去多数派`,
  timesOutFirst: (name) => `${name} 将最先超时。`,
  noLeaderWhy: '选举超时默认是随机的，所以通常只有一个节点先发起选举。',

  hearsNoQuorumBold: '它收到的响应不够。',
  hearsNoQuorumWhy: 'Follower 还能收到心跳，不会发起选举。',
  stepsDown: '一个选举超时内得不到多数派响应，Leader 就会主动退位（CheckQuorum）。',
  staysLeader: 'CheckQuorum 已关闭，Leader 不会主动退位。',

  fsync: (members) => `${members.join('、')} 阻塞在 fsync 上`,
  fsyncBold: {
    noQuorum: '可用的投票节点凑不齐多数派。',
    slow: 'fsync 很慢，要等它返回才能凑齐多数派。',
    election: 'Follower 将选出新的 Leader。',
    noHeartbeats: 'Follower 收不到心跳。',
    tolerated: '其余节点仍能构成多数派。',
  },
  fsyncWhy: {
    noQuorum: '节点要先落盘，才会确认日志或投票。',
    election: 'etcd 写盘和发心跳在同一个循环里，写盘不返回，心跳就发不出去。',
    tolerated: '落盘完成之前 etcd 不发送 Raft 消息，所以阻塞的节点不计入多数派。',
  },

  noQuorum: '凑不齐多数派',
  nothingCommits: '新的写入无法提交。',
  noElection: '选不出 Leader',
  faults: describeFaults,
  callWaits: (call, asked, ends) => `${call} 要等 ${asked} 连上多数派${ends ? '，否则会超时' : ''}。`,

  conflict: (index) => `索引 ${index} 处日志冲突`,
  conflictEntry: (what, term) => `${what}（任期 ${term}）：`,
  conflictCommitted: '已提交。',
  conflictDisks: (disks) => `${disks} 个节点已落盘。`,
  fateIsland: (island) => `分区 ${island} 不是多数派，该索引已提交了另一个条目。`,
  fateNext: '它会被已提交的条目覆盖。',
  fateWiped: '它曾经已提交，但有节点的数据被清空后，选出的 Leader 没有它。',
  fateReplaced: '该索引已提交了另一个条目。',
  fateOpen: '保留还是被覆盖，取决于下一任 Leader 是谁。',
  fateLost: '有这一条的节点都无法当选：比它们日志新的节点太多。',
  fateLeads: (leader) => `Leader ${leader} 有这一条，但尚未提交。`,
  fateSafe: '可能当选的节点都有这一条。',
  fateOverwrittenByLeader: (leader) => `Leader ${leader} 没有这一条。`,
  winsNext: (names) => `它会覆盖 ${list(names)} 上冲突的日志。`,
  winsIfReached: (names) => `要先复制到 ${list(names)}，才能覆盖冲突的日志。`,

  stuck: (call) => `${call} 等待中`,
  stuckBold: (name) => `${name} 无法提交这次写入。`,
  stuckRead: (name) => `${name} 无法响应。`,

  lost: (call) => `${call} 已丢失`,

  read: (call) => `${call} 在等 ReadIndex`,
  readAsks: (member, leader) => `${member} 向 ${leader} 查询 commit index。`,
  readAsksWhy: 'Follower 可能落后，只有 Leader 知道最新的 commit index。',
  readConfirms: (leader) => `${leader} 先确认自己仍是 Leader。`,
  readConfirmsWhy: (others) => `收到 ${others} 个心跳响应即构成多数派，不需要写日志。`,
  readAnswers: (member, leader) => `${member} 应用到 ${leader} 返回的索引后再读。`,
  readAnswersWhy: '这就是线性一致读：读开始前已完成的写入，一定读得到。',

  catchUp: (name) => `${name} 正在追日志`,
  behind: (name) => `${name} 日志落后`,
  catchUpNote: (has, target) => `索引 ${has} / ${target}`,
  catchUpBold: (name, from, to) => `${name} 还缺已提交的条目 ${range(from, to)}。`,
  catchUpWhy: 'AppendEntries 带有前一个条目的索引和任期，两者都与本地日志匹配，Follower 才会接受。',
  snapshotBold: snapshotNeed,
  snapshotWhy: '快照直接传输完整的数据，不再逐条补日志。',
  learnerWhy: 'Learner 只同步日志，不计入多数派。',
  probingBold: (leader) => `${leader} 正在探测双方日志最后一致的位置。`,
  probingWhy: '前一个条目不匹配，Follower 就拒绝 AppendEntries，并提示下次从哪里试。',
  othersBehind: (others) => `另有 ${others} 个节点落后。`,

  transfer: (name) => `Leader 正在转移给 ${name}`,
  transferBold: (leader, to) => `${leader} 通知 ${to} 立即发起选举（MsgTimeoutNow）。`,
  transferWhy: '目标节点追平日志后 Leader 才发这条消息，转移期间不接受新的提案。',

  joint: '联合共识（Joint Consensus）',
  jointBold: '新旧两个多数派都要同意。',
  jointWhy: '任何一方都不能单独选出 Leader 或提交日志。',
  side: { old: '旧', new: '新' },
  learner: 'Learner',

  commitPropagation: (index) => `条目 ${index} 已提交`,
  commitPropagationBold: '各节点得知后就会应用。',
  commitPropagationWhy: (leader) => `commit index 随 ${leader} 的后续消息同步给 Follower。`,

  idle: (index, applied, voters, hasLearners) => `${applied}/${voters} 个${nodes(hasLearners)}已应用到索引 ${index}`,
  idleEmpty: '还没有已提交的条目',
  faultTolerance: (tolerated, hasLearners) =>
    tolerated === 0 ? '没有容错余量。' : `可容忍任意 ${tolerated} 个${nodes(hasLearners)}故障。`,
  faultToleranceWhy: (leader, members) => (members === 1 ? `${leader} 自己就是多数派。` : '剩下的节点仍能构成多数派。'),
  noFaultToleranceWhy: (critical) => `${list(critical)} ${critical.length > 1 ? '中任何一个' : '一旦'}故障，就凑不齐多数派。`,

  splitBrain: '两个集群',
  splitBrainBold: '旧集群仍有 Leader。',
  splitBrainWhy: '两个集群各自按自己的投票节点计算多数派。',
  breach: '安全性已被破坏',
  breachBold: '已提交的条目不再可靠。',
  breachWhy: 'Raft 只能预防这种状态，无法修复它。',

  starting: '集群启动中',
  startingBold: '各节点正在启动。',
  startingWhy: '它们从磁盘加载日志，以 Follower 身份开始运行。',

  otherRequest: '请求',
};
