/** The sentences of the headline's large line and of the list of changes, in Chinese. */

import { unreachable } from '../../base/index.ts';
import type { LeaderStatus, SkipReason } from '../../view/explainHeadline.ts';
import type { ActivitySentences, ActivityWording, WriteList } from '../en/activitySentences.ts';
import type { headline as english } from '../en/headline.ts';
import { spaced, whose } from './clientName.ts';
import { noMajority } from './diagnoses.ts';
import { describeBreach, list, refused, seconds, why } from './headlineReasons.ts';
import { describeLoss, FAILED_STARTS } from './recovery.ts';
import { describeChanges, describeCompaction } from './results.ts';
import { describeUnplacedChange } from './unplacedMembers.ts';

function skipReason(reason: SkipReason): string {
  switch (reason.is) {
    case 'otherKey':
      return `监听的 key 是 ${reason.name}，不是 ${reason.key}`;
    case 'otherPrefix':
      return `${reason.key} 不以 ${reason.name} 开头`;
    case 'excludedEnd':
      return `监听范围不包括 ${reason.name} 及其后的 key`;
    case 'filtered':
      return `${reason.event} 事件被过滤掉了`;
    case 'early':
      return `监听从 revision ${reason.start} 才开始，这次写入是 revision ${reason.revision}`;
    case 'unchanged':
      return '监听的 key 没有变化';
  }
}

function leaderStatus(status: LeaderStatus): string {
  switch (status.type) {
    case 'leads':
      return `当前 Leader：${status.leader}（任期 ${status.term}）`;
    case 'twoLeaders':
      if (status.canCommit === undefined) return `同时有 ${status.leaders} 个 Leader，${status.current} 的任期最新。`;
      return `同时有 ${status.leaders} 个 Leader，但${status.canCommit ? `只有 ${status.current} 能提交` : '都无法提交'}。`;
    case 'splitBrain':
      return '出现脑裂，两个集群在用同一个集群 ID。';
    case 'breach':
      return describeBreach(status.breach)[0];
    case 'cutOffLeader':
      return `Leader ${status.leader} 失去了多数派的支持${status.claims.length > 0 ? '，无法提交' : ''}。`;
    case 'blockedLeader':
      return `Leader ${status.leader} 卡在磁盘 I/O 上。`;
    case 'noLeaderYet':
      return '尚未选出 Leader。';
    case 'noLeader':
      return `${status.stopped === undefined ? '当前没有 Leader' : `Leader ${status.stopped} ${status.isPaused ? '已挂起' : status.isNoCrash ? '没有在运行' : '已宕机'}`}，需要重新选举。`;
    case 'noElection': {
      const cause = { oldLogs: '日志不够新，', slow: '消息传得太慢，', tooFew: '', unpromoted: '' };
      return `${cause[status.obstacle?.type ?? 'tooFew']}没有节点能赢得选举。`;
    }
    default:
      return unreachable(status);
  }
}

const CAMPAIGN_FAILURES = {
  newerLog: '日志不够新',
  comparedLogs: '日志没有通过比较',
  voted: '选票已投给别的节点',
  hasVote: '选票已投给别的节点',
  laterTerm: '任期已经落后',
  leaderContact: '收到 Leader 的消息后退出了竞选',
  leads: '请求被 Leader 忽略了',
  hearsLeader: '其他节点仍认可原来的 Leader',
  noQuorum: '连不上多数派',
};

function severalWrites({ named, count, more }: WriteList, fate: string): string {
  return `${list(named)}${named.at(-1)?.endsWith('”') ? '' : ' '}${more > 0 ? '等' : '这'} ${count} 次写入${fate}。`;
}

function who({ owner, client }: ActivityWording): string {
  return owner === undefined ? '' : client(owner);
}

function nameCommand(name: string, wording: ActivityWording): string {
  return spaced`${whose(who(wording))}${name} 请求`;
}

/** A put comes as its key and value, and any other write as its command, in quotes. */
function nameWrite(write: string, wording: ActivityWording): string {
  return write.startsWith('“') ? `${whose(who(wording))}${write}操作` : spaced`${who(wording)}写入的 ${write} `;
}

const LOST_CONTACTS = {
  to: '连不上 Leader',
  from: '收不到 Leader 的消息',
  majority: '连不上多数派',
  replies: '收不到多数派的响应',
};
const STEP_DOWN_CAUSES = { laterTerm: '发现了更高的任期', noQuorum: '收不到多数派的响应', removed: '已被移出集群' };
const COMMAND_STATES = { yes: '正在处理中', no: '暂时无法提交', uncertain: '还在等待响应' };

const activities: ActivitySentences = {
  command: ({ command, completes }, wording) => `${nameCommand(command, wording)}${COMMAND_STATES[completes]}。`,
  commandLost: ({ command }, wording) => `${nameCommand(command, wording)}已丢失，只能等到超时。`,
  waits: ({ command }, wording) => `${nameCommand(command, wording)}没能立即完成。`,
  breach: ({ breach }) => `安全性遭到破坏，${describeBreach(breach)[0]}`,
  lostWrite: ({ write: { key, value, count } }) => {
    const write = value === undefined ? `删除 ${key}` : `写入 ${key} = ${value}`;
    return count === 1 ? `${write} 的操作已经提交，却丢失了。` : `${count} 次已提交的写入丢失了，最后一次是${write}。`;
  },
  dropped: ({ message, from, members, others }) =>
    spaced`${from} 发给 ${list(members)} 的${message || '消息'}被丢弃了${others === 0 ? '' : `，另有 ${others} 条消息也被丢弃`}。`,
  campaigns: ({ candidates }) => `${list(candidates)} 正在竞选 Leader。`,
  splitVote: ({ term }) => `任期 ${term} 的选票被瓜分，无人当选。`,
  notElected: ({ candidate, cause }) => `${candidate} 没能当选${cause ? `，因为${CAMPAIGN_FAILURES[cause]}` : ''}。`,
  campaignFailed: ({ members, term }) => `${list(members)} 未能赢得任期 ${term} 的选举。`,
  campaigned: ({ members, term }) => `${list(members)} 发起了任期 ${term} 的选举。`,
  elected: ({ leader, term, isFirst }) => `${leader} 当选${isFirst ? '首任' : '新'} Leader（任期 ${term}）。`,
  handedOver: ({ from, leader }) => `${from} 把 Leader 转移给了 ${leader}，无需等待超时。`,
  steppedDown: ({ member, cause }) => `${member} ${STEP_DOWN_CAUSES[cause]}，不再担任 Leader。`,
  majorityLost: (shortage, { isPast, isSimple }) => noMajority(shortage, isPast, isSimple, shortage.isStill),
  oldLog: ({ members }) => `${list(members)} 因日志不够新而落选。`,
  majorityBack: ({ only }) => (only ? `${list(only)} 重新连上了多数派。` : '集群重新凑齐了多数派。'),
  membership: (change) => {
    if (change.unplaced) return describeUnplacedChange(change);
    const { added, learners, removed, needed, voters } = change;
    const parts = [
      added.length > 0 && `${list(added)} 成为投票节点`,
      learners.length > 0 && `${list(learners)} 成为 Learner`,
      removed.length > 0 && `${list(removed)} 被移除`,
    ];
    const quorum = voters === 1 ? '集群只有 1 个投票节点' : `多数派变为 ${voters} 个节点中的 ${needed} 个`;
    return `${parts.filter(Boolean).join('，')}，${quorum}。`;
  },
  follows: ({ members, leader, arrival, isLearner }) =>
    `${list(members)} ${arrival === 'joined' ? '加入集群' : '回到集群'}，成为 ${leader} 的 Follower${isLearner ? '，没有投票权' : ''}。`,
  followsOtherLeader: ({ members, leader }) => `${list(members)} 改为跟随 ${leader}。`,
  caughtUp: ({ members, entries }) => `${list(members)} 补齐了 ${entries} 个条目，追上了进度。`,
  caughtUpBySnapshot: ({ members }, { isSimple }) => `${list(members)} 通过${isSimple ? '完整的数据副本' : '快照'}追上了进度。`,
  learnedCommit: ({ members, committedIndex }) => `${list(members)} 得知条目 ${committedIndex} 已经提交。`,
  starting: ({ members }, { tense }) => `${list(members)} ${tense('已启动，但还不知道谁是 Leader', '已启动')}。`,
  storedOn: ({ write, count, members }, wording) =>
    `${nameWrite(write, wording)}已复制到 ${count} 个节点，不包括 ${list(members)}。`,
  writeLost: ({ write, isHeld }, wording) => `${nameWrite(write, wording)}${isHeld ? '再也无法提交' : '还没提交就丢失了'}。`,
  writesLost: (writes) => severalWrites(writes, writes.isHeld ? '再也无法提交' : '还没提交就丢失了'),
  tookEffect: ({ write }, wording) => `${nameWrite(write, wording)}最终还是提交了。`,
  watchEvents: ({ clients, count, isLate }, { client }) => {
    const subject = clients.length > 1 ? `${clients.length} 个 watch` : spaced`${client(clients[0] ?? 0)}的 watch`;
    if (isLate) return `${subject} 收到了 ${count} 个迟到的事件。`;
    return count === 1 ? `${subject} 收到了这次变更。` : `${subject} 收到了 ${count} 个事件。`;
  },
  watchReplayed: ({ clients, count, older }, { client }) =>
    spaced`${client(clients[0] ?? 0)}的 watch 收到 ${count} 个事件，${older < count ? `其中 ${older} 个` : ''}是开始监听之前的变更。`,
  watchMissed: (watch, { client }) => spaced`${client(watch.client)}的 watch 开始落后。`,
  watchSkipped: (watch, { client }) => `${spaced`${client(watch.client)}的 watch 没有收到事件`}：${skipReason(watch.reason)}。`,
  watchBehind: (watch, { client }) => spaced`${client(watch.client)}的 watch 落后 ${watch.count} 个事件。`,
  watchBroken: (watch, { client }) => spaced`${client(watch.client)}的 watch 发现与 ${watch.member} 的连接已断开。`,
  watchResumed: (watch, { client }) =>
    spaced`${client(watch.client)}的 watch 已连上 ${watch.member}，从 revision ${watch.revision} 继续。`,
  watchCanceled: (watch, { client }) => spaced`${client(watch.client)}的 watch 被取消了，因为 ${watch.member} 找不到 Leader。`,
  leasesRestarted: ({ count, seconds }) => {
    const leases = `${count === 1 ? '' : `${count} 个`}租约`;
    return seconds === undefined ? `${leases}重新开始计时。` : `${leases}的剩余时间重置为 ${seconds} 秒。`;
  },
  newCluster: ({ member, lost }) => `${member} 强制建立了新集群，${describeLoss(lost)}`,
  exited: ({ members }) => `${list(members)} 报错退出。`,
  failedStart: ({ members, cause }) => FAILED_STARTS[cause]({ name: list(members) }),
  exitedRemoved: ({ members }) => `${list(members)} 得知自己已被移出集群，于是退出了。`,
  missedHeartbeats: ({ members, leader }) => `${list(members)} 没有按时收到 Leader ${leader} 的心跳，于是开始竞选。`,
  leaseExpired: ({ count, fastClock, changes }) =>
    `${fastClock ? `${fastClock} 的时钟偏快，` : ''}${count} 个租约过期了，etcd ${describeChanges(changes)}。`,
  autoCompacted: ({ revision }) => `etcd 自动压缩后，${describeCompaction(revision)}`,
  replaces: ({ members }) => `${list(members)} 丢弃了日志末尾的条目。`,
  writeDiscarded: ({ write, members }, wording) => `${nameWrite(write, wording)}没有提交，被 ${list(members)} 丢弃了。`,
  writesDiscarded: (writes) => severalWrites(writes, `没有提交，被 ${list(writes.members)} 丢弃了`),
  conflicts: ({ members }) => `${list(members)} 的日志与 Leader 存在冲突。`,
  fallsBehind: ({ members }, { tense }) => `${list(members)} ${tense('的进度落后了', '的进度开始落后')}。`,
  transfer: ({ to }) => `开始把 Leader 转移给 ${to}。`,
  transferFailed: ({ from, to, isTimedOut }) => `${from} ${isTimedOut ? '已放弃' : '未能'}把 Leader 转移给 ${to}。`,
  alarm: ({ alarm }) => (alarm === 'nospace' ? '集群出现 NOSPACE 告警，拒绝 put 请求。' : '集群出现 CORRUPT 告警，拒绝写入。'),
  alarmRaised: ({ alarm }) => `集群触发了 ${alarm} 告警。`,
  alarmCleared: () => '告警已解除。',
  joint: (_, { tense }) => `集群${tense('正在进行', '开始')}成员变更，需要新旧两个多数派都同意。`,
  stopped: ({ members, isNoCrash }, { tense }) =>
    `${list(members)} ${isNoCrash ? tense('没有在运行', '已停止运行') : tense('已宕机', '宕机了')}。`,
  paused: ({ members }, { tense }) => `${list(members)} ${tense('已', '被')}挂起。`,
  blocked: ({ members }) => `${list(members)} 卡在磁盘 I/O 上。`,
  disk: ({ member, isStalled, delaysWrites }) =>
    `${member} 的磁盘${isStalled ? '卡住' : '变慢'}了${delaysWrites ? '，每次写入都会被拖慢' : ''}。`,
  shuttingDown: ({ members }, { tense }) => `${list(members)} ${tense('正在', '开始')}关闭。`,
  threw: ({ members }) => `${list(members)} 异常退出。`,
  cutOff: ({ members, lost }) => `${list(members)} ${LOST_CONTACTS[lost]}。`,
};

export const headline: typeof english = {
  leaderStatus,
  activities,
  why,
  refused,
  sentence: (text) => `${text}。`,
  took: (time) => `用时 ${seconds(time)}。`,
  weSee: (fact) => `实际上，${fact}`,
};
