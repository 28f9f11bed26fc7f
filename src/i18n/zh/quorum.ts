/** Chinese messages of the quorum card. */

import type { quorum as english } from '../en/quorum.ts';
import { describeFaults } from './activeFaults.ts';
import { spaced } from './clientName.ts';
import { list, snapshotNeed, splitVotes } from './headlineReasons.ts';

const range = (from: number, to: number) => (from === to ? String(from) : `${from}–${to}`);
const nodes = (hasLearners: boolean) => (hasLearners ? '投票节点' : '节点');
const OTHER_REQUEST = '请求';
/** A command is followed by a space, and the Chinese word by none. */
const subject = (call: string) => (call === OTHER_REQUEST ? call : `${call} `);
const OFFLINE = { unreachable: '失联', blocked: '等待 fsync', paused: '已挂起', stopped: '没有在运行', joining: '未启动' };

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
    appendSent: '发送中',
    appendHeld: '条目被拦截',
    appendDropped: '条目被丢弃',
    ackHeld: '确认被拦截',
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
  propagation: { applied: '已应用', committed: '已提交', behind: '还不知道', ...OFFLINE },

  commit: (index, needed, voters, hasLearners) =>
    `条目 ${index} 需要 ${voters} 个${nodes(hasLearners)}${needed < voters ? `中的 ${needed} 个` : voters > 1 ? '全部' : ''}确认`,
  commitJoint: (index) => `条目 ${index} 需要新旧两个多数派都确认`,
  nextAck: '再收到一个确认即可提交。',
  nextAckWhy: (leader, from, index, asked) => {
    const then = asked === '' ? '' : asked === leader ? '，然后响应客户端' : `；${asked} 也应用后再响应客户端`;
    return `${from} 的确认一到，${leader} 就提交并应用条目 ${index}${then}。`;
  },
  onlyReceivedAcks: (leader, onDisk, index) => `条目 ${index} 已在 ${onDisk} 个节点落盘，但 ${leader} 只统计已收到的确认。`,
  ownDisk: (leader) => `${leader} 自己还没落盘。`,
  ownDiskWhy: 'Leader 可以边写盘边发送，但落盘之后才能把自己算进多数派。',
  ownDiskAlone: '条目如果只在内存里，节点一宕机就会丢失。',
  moreDisks: (more, onDisk) => `${onDisk === 0 ? '需要' : '还差'} ${more} 个节点落盘。`,
  moreAcks: (more) => `还差 ${more} 个确认。`,
  sentWhy: (leader, names) => `${leader} 已向 ${list(names)} 发出 AppendEntries。Follower 先落盘，再确认。`,
  writingWhy: (names) => `${list(names)} 正在落盘，之后才会确认，以免宕机时丢失已确认的条目。`,
  acksInFlightWhy: (names) => `${list(names)} 已落盘，确认消息还在路上。`,
  stoppedOnLinkWhy: (leader, names) => `网络故障使 ${leader} 的 AppendEntries 无法送达 ${names.join('、')}。`,
  waitingWhy: (leader) => `${leader} 会不断重试，直到 Follower 确认。`,
  tooFew: '可达的节点不够。',
  tooFewWhy: (leader, needed) => `${leader} 连同自己在内，需要 ${needed} 个节点确认。`,
  commitsOlderEntries: (from, to, term) =>
    `条目 ${range(from, to)} 会随条目 ${to + 1} 一起提交，因为 Leader 只对任期 ${term} 的条目统计副本数。`,

  election: (name, needed, term) => `${name} 竞选任期 ${term}，需要${needed === undefined ? '两个多数派' : ` ${needed} 票`}`,
  preVote: (name, needed) => `${name} 发起 PreVote，需要${needed === undefined ? '两个多数派同意' : ` ${needed} 票`}`,
  moreVotes: (more, name, isPreVote) => `${name} 再得 ${more} ${isPreVote ? '票就能正式竞选' : '票即可当选'}。`,
  missingVotes: (more, name) => (more <= 0 ? `${name} 已获得多数票。` : `${name} 还差 ${more} 票。`),
  newerLogs: (names, candidate) => `${list(names)} 的日志比 ${candidate} 的新。`,
  votesWhy: '每个节点每个任期只投一票，而且只投给日志不比自己旧的 Candidate。',
  savingVoteWhy: 'Candidate 要等自己的一票落盘，才会向其他节点请求投票。',
  preVoteWhy: (term) => `PreVote 只是试探能否赢得任期 ${term} 的选举，任期暂时不会增加。`,
  cannotWin: (name, term) => `${name} 在任期 ${term} 已无法当选。`,
  tooFewPreVotes: (name) => `${name} 在 PreVote 中凑不够票。`,
  asksAgain: '下次选举超时后会再试。',
  cannotWinWhy: '其余节点要么已经投票，要么已失联。下次选举超时后会重新选举。',
  otherCandidates: (names) => `${list(names)} 也在竞选。`,
  otherPreCandidates: (names) => `${list(names)} 也发起了 PreVote。`,

  splitVote: (term, isOver) => `任期 ${term} ${isOver ? '的选票被瓜分' : '暂时平票'}`,
  splitVoteBold: '没有 Candidate 领先。',
  splitVoteOver: (term) => `任期 ${term} 选不出 Leader。`,
  splitVoteWhy: (tally) => `每个节点每个任期只投一票。${splitVotes(tally)}`,
  votedFor: { itself: '投自己', other: (name) => `投 ${name}`, none: '未投票', ...OFFLINE },

  noQuorum: '凑不齐多数派',
  nothingCommits: '新的写入无法提交。',
  waitsForDisk: '要等 fsync 返回，才能凑齐多数派。',
  noElection: '选不出 Leader',
  faults: describeFaults,
  callWaits: (call, asked, ends) =>
    `${call === OTHER_REQUEST ? '已发出的请求' : `“${call}”`}要等 ${asked} 连上多数派才能完成${ends ? '，否则会超时' : ''}。`,

  conflict: (index) => `索引 ${index} 处日志冲突`,
  conflictEntry(what, term, disks) {
    if (disks === undefined) return spaced`任期 ${term} 的${what}已提交。`;
    return disks === 0 ? spaced`任期 ${term} 的${what}还没有落盘。` : spaced`任期 ${term} 的${what}已在 ${disks} 个节点落盘。`;
  },
  fateIsland: (island) => `但分区 ${island} 凑不齐多数派。集群已在该索引提交了另一个条目。`,
  fateNext: '这个条目会被已提交的条目覆盖。',
  fateWiped: '这个条目本已提交，但有节点的数据被清空，新 Leader 的日志里没有这一条。',
  fateReplaced: '但集群已在该索引提交了另一个条目。',
  fateOpen: '保留还是被覆盖，取决于下一任 Leader 是谁。',
  fateLost: '持有这个条目的节点日志太旧，都无法当选。',
  fateLeads: (leader) => `Leader ${leader} 有这个条目，但尚未提交。`,
  fateSafe: '可能当选的节点都有这个条目。',
  fateOverwrittenByLeader: (leader) => `Leader ${leader} 没有这个条目。`,
  winsNext: (names) => `${list(names)} 上与之冲突的条目会被覆盖。`,
  winsIfReached: (names) => `要先复制到 ${list(names)}，才能覆盖冲突的条目。`,

  stuck: (call) => `${subject(call)}还在等待`,
  stuckBold: (name) => `${name} 无法提交这个条目。`,

  lost: (call) => `${subject(call)}已丢失`,

  read: (call) => `${subject(call)}在等 ReadIndex`,
  readAsks: (member, leader) => `${member} 向 ${leader} 查询 commit index。`,
  readAsksWhy: 'Follower 可能落后，只有 Leader 知道最新的 commit index。',
  readConfirms: (leader) => `${leader} 先确认自己仍是 Leader。`,
  readConfirmsWhy: (others) => `只要收到 ${others} 个心跳响应就能凑齐多数派，不需要写日志。`,
  readAnswers: (member, leader) => `${leader} 返回了 commit index，${member} 应用到这个位置后就能读取。`,
  readAnswersWhy: '这是线性一致读，读之前完成的写入一定读得到。',

  catchUp: (name) => `${name} 正在追赶日志`,
  behind: (name) => `${name} 日志落后`,
  catchUpNote: (has, target) => `索引 ${has} / ${target}`,
  catchUpBold: (name, from, to) => `${name} 还缺已提交的条目 ${range(from, to)}。`,
  catchUpWhy: 'AppendEntries 带有前一个条目的索引和任期，两者都与本地日志匹配，Follower 才会接受。',
  snapshotBold: snapshotNeed,
  snapshotWhy: '快照直接传输完整的数据，不再逐条补日志。',
  learnerWhy: 'Learner 只接收日志，不计入多数派。',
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
  commitPropagationBold: '各节点得知提交后就会应用这个条目。',
  commitPropagationWhy: (leader) => `commit index 随 ${leader} 的后续消息同步给 Follower。`,

  idle: (index, applied, voters, hasLearners) =>
    applied === voters
      ? `所有${nodes(hasLearners)}都已应用条目 ${index}`
      : `${voters} 个${nodes(hasLearners)}中有 ${applied} 个已应用条目 ${index}`,
  idleEmpty: '还没有已提交的条目',
  faultTolerance: (tolerated, hasLearners) =>
    tolerated === 0 ? '已无法再容忍节点故障。' : `可容忍任意 ${tolerated} 个${nodes(hasLearners)}故障。`,
  faultToleranceWhy: (leader, members) => (members === 1 ? `${leader} 自己就是多数派。` : '剩下的节点仍能构成多数派。'),
  noFaultToleranceWhy: (critical) => `只要 ${list(critical)} ${critical.length > 1 ? '中有一个' : ''}出故障，就凑不齐多数派。`,

  otherRequest: OTHER_REQUEST,
};
