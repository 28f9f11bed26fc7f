/** The sentences of the headline's large line and of the list of changes, in Chinese. */

import { unreachable } from '../../base/index.ts';
import type { LeaderStatus, NamedWrites } from '../../view/explainHeadline.ts';
import type { ClientName } from '../en/clientName.ts';
import type { ActivityStyle, headline as english, HeadlineActivity } from '../en/headline.ts';
import { namedWrites } from '../en/namedWrites.ts';
import { spaced, whose } from './clientName.ts';
import { noMajority } from './diagnoses.ts';
import { describeBreach, list, refused, seconds, why } from './headlineReasons.ts';
import { describeLoss, FAILED_STARTS } from './recovery.ts';
import { describeChanges, describeCompaction } from './results.ts';
import { describeUnplacedChange } from './unplacedMembers.ts';

export const headline: typeof english = {
  leaderStatus,
  activity,
  why,
  refused,
  sentence: (text) => `${text}。`,
  took: (time) => `用时 ${seconds(time)}。`,
  weSee: (fact) => `实际上，${fact}`,
};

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

function severalWrites(writes: NamedWrites, fate: string, isRow: boolean): string {
  const { named, count, more } = namedWrites(writes, isRow);
  return `${list(named)}${named.at(-1)?.endsWith('”') ? '' : ' '}${more > 0 ? '等' : '这'} ${count} 次写入${fate}。`;
}

/** A put comes as its key and value, and any other write as its command, in quotes. */
function nameWrite(write: string, who: string): string {
  return write.startsWith('“') ? `${whose(who)}${write}操作` : spaced`${who}写入的 ${write} `;
}

function activity(news: HeadlineActivity, client: ClientName, { owner, isSimple, isPast = false }: ActivityStyle): string {
  const who = owner === undefined ? '' : client(owner);
  const tense = (condition: string, event: string) => (isPast ? event : condition);
  switch (news.type) {
    case 'command':
      if (news.isLost) return spaced`${whose(who)}${news.command} 请求已丢失，只能等到超时。`;
      return spaced`${whose(who)}${news.command} 请求${{ yes: '正在处理中', no: '暂时无法提交', uncertain: '还在等待响应' }[news.completes]}。`;
    case 'waits':
      return spaced`${whose(who)}${news.command} 请求没能立即完成。`;
    case 'breach':
      return `安全性遭到破坏，${describeBreach(news.breach)[0]}`;
    case 'lostWrite': {
      const { key, value, count } = news.write;
      const write = value === undefined ? `删除 ${key}` : `写入 ${key} = ${value}`;
      return count === 1 ? `${write} 的操作已经提交，却丢失了。` : `${count} 次已提交的写入丢失了，最后一次是${write}。`;
    }
    case 'dropped':
      return spaced`${news.from} 发给 ${list(news.members)} 的${(!isSimple && news.message) || '消息'}被丢弃了${news.others === 0 ? '' : `，另有 ${news.others} 条消息也被丢弃`}。`;
    case 'campaigns':
      return `${list(news.candidates)} 正在竞选 Leader。`;
    case 'splitVote':
      return `任期 ${news.term} 的选票被瓜分，无人当选。`;
    case 'notElected':
      return `${news.candidate} 没能当选${news.cause ? `，因为${CAMPAIGN_FAILURES[news.cause]}` : ''}。`;
    case 'campaignFailed':
      return `${list(news.members)} 未能赢得任期 ${news.term} 的选举。`;
    case 'campaigned':
      return `${list(news.members)} 发起了任期 ${news.term} 的选举。`;
    case 'elected':
      if (news.from !== undefined) return `${news.from} 把 Leader 转移给了 ${news.leader}，无需等待超时。`;
      return `${news.leader} 当选${news.isFirst ? '首任' : '新'} Leader（任期 ${news.term}）。`;
    case 'steppedDown': {
      const cause = { laterTerm: '发现了更高的任期', noQuorum: '收不到多数派的响应', removed: '已被移出集群' };
      return `${news.member} ${cause[news.cause]}，不再担任 Leader。`;
    }
    case 'majorityLost':
      return noMajority(news, isPast, isSimple, news.isStill);
    case 'oldLog':
      return `${list(news.members)} 因日志不够新而落选。`;
    case 'majorityBack':
      return news.only ? `${list(news.only)} 重新连上了多数派。` : '集群重新凑齐了多数派。';
    case 'membership': {
      if (news.unplaced) return describeUnplacedChange(news);
      const parts = [
        news.added.length > 0 && `${list(news.added)} 成为投票节点`,
        news.learners.length > 0 && `${list(news.learners)} 成为 Learner`,
        news.removed.length > 0 && `${list(news.removed)} 被移除`,
      ];
      const quorum = news.voters === 1 ? '集群只有 1 个投票节点' : `多数派变为 ${news.voters} 个节点中的 ${news.needed} 个`;
      return `${parts.filter(Boolean).join('，')}，${quorum}。`;
    }
    case 'follows':
      if (news.arrival === 'otherLeader') return `${list(news.members)} 改为跟随 ${news.leader}。`;
      return `${list(news.members)} ${news.arrival === 'joined' ? '加入集群' : '回到集群'}，成为 ${news.leader} 的 Follower${news.isLearner ? '，没有投票权' : ''}。`;
    case 'caughtUp':
      if (news.entries === 0) return `${list(news.members)} 得知条目 ${news.committedIndex} 已经提交。`;
      if (news.entries !== undefined) return `${list(news.members)} 补齐了 ${news.entries} 个条目，追上了进度。`;
      return `${list(news.members)} 通过${isSimple ? '完整的数据副本' : '快照'}追上了进度。`;
    case 'starting':
      return `${list(news.members)} ${tense('已启动，但还不知道谁是 Leader', '已启动')}。`;
    case 'storedOn':
      return `${nameWrite(news.write, who)}已复制到 ${news.count} 个节点，不包括 ${list(news.members)}。`;
    case 'writeLost': {
      const fate = news.isHeld ? '再也无法提交' : '还没提交就丢失了';
      return news.later ? severalWrites(news, fate, isPast) : `${nameWrite(news.write, who)}${fate}。`;
    }
    case 'tookEffect':
      return `${nameWrite(news.write, who)}最终还是提交了。`;
    case 'watchEvents': {
      const [first = 0, second] = news.clients;
      const subject = second === undefined ? spaced`${client(first)}的 watch` : `${news.clients.length} 个 watch`;
      if (news.isLate) return `${subject} 收到了 ${news.count} 个迟到的事件。`;
      return news.count === 1 ? `${subject} 收到了这次变更。` : `${subject} 收到了 ${news.count} 个事件。`;
    }
    case 'watchReplayed': {
      const share = news.older < news.count ? `其中 ${news.older} 个` : '';
      return spaced`${client(news.clients[0] ?? 0)}的 watch 收到 ${news.count} 个事件，${share}是开始监听之前的变更。`;
    }
    case 'watchMissed':
      return spaced`${client(news.client)}的 watch 开始落后。`;
    case 'watchBehind':
      return spaced`${client(news.client)}的 watch 落后 ${news.count} 个事件。`;
    case 'watchBroken':
      return spaced`${client(news.client)}的 watch 发现与 ${news.member} 的连接已断开。`;
    case 'watchResumed':
      return spaced`${client(news.client)}的 watch 已连上 ${news.member}，从 revision ${news.revision} 继续。`;
    case 'watchCanceled':
      return spaced`${client(news.client)}的 watch 被取消了，因为 ${news.member} 找不到 Leader。`;
    case 'leasesRestarted': {
      const leases = `${news.count === 1 ? '' : `${news.count} 个`}租约`;
      return news.seconds === undefined ? `${leases}重新开始计时。` : `${leases}的剩余时间重置为 ${news.seconds} 秒。`;
    }
    case 'newCluster':
      return `${news.member} 强制建立了新集群，${describeLoss(news.lost)}`;
    case 'exited':
      return news.cause && news.members.length === 1
        ? FAILED_STARTS[news.cause]({ name: list(news.members) })
        : `${list(news.members)} 报错退出。`;
    case 'exitedRemoved':
      return `${list(news.members)} 得知自己已被移出集群，于是退出了。`;
    case 'missedHeartbeats':
      return `${list(news.members)} 没有按时收到 Leader ${news.leader} 的心跳，于是开始竞选。`;
    case 'leaseExpired':
      return `${news.fastClock ? `${news.fastClock} 的时钟偏快，` : ''}${news.count} 个租约过期了，etcd ${describeChanges(news.changes)}。`;
    case 'autoCompacted':
      return `etcd 自动压缩后，${describeCompaction(news.revision)}`;
    case 'replaces':
      return `${list(news.members)} 的部分条目被 Leader 覆盖了。`;
    case 'writeDiscarded': {
      const fate = `没有提交，被 ${list(news.members)} 丢弃了`;
      return news.later ? severalWrites(news, fate, isPast) : `${nameWrite(news.write, who)}${fate}。`;
    }
    case 'conflicts':
      return `${list(news.members)} 的日志与 Leader 存在冲突。`;
    case 'fallsBehind':
      return `${list(news.members)} ${tense('的进度落后了', '的进度开始落后')}。`;
    case 'transfer':
      return `开始把 Leader 转移给 ${news.to}。`;
    case 'transferFailed':
      return `${news.from} ${news.isTimedOut ? '已放弃' : '未能'}把 Leader 转移给 ${news.to}。`;
    case 'alarm':
      if (news.alarm === undefined) return '告警已解除。';
      if (isPast) return `集群触发了 ${news.alarm.toUpperCase()} 告警。`;
      return news.alarm === 'nospace' ? '集群出现 NOSPACE 告警，拒绝 put 请求。' : '集群出现 CORRUPT 告警，拒绝写入。';
    case 'joint':
      return `集群${tense('正在进行', '开始')}成员变更，需要新旧两个多数派都同意。`;
    case 'stopped':
      return `${list(news.members)} ${news.isNoCrash ? tense('没有在运行', '已停止运行') : tense('已宕机', '宕机了')}。`;
    case 'paused':
      return `${list(news.members)} ${tense('已', '被')}挂起。`;
    case 'blocked':
      return `${list(news.members)} 卡在磁盘 I/O 上。`;
    case 'disk':
      return `${news.member} 的磁盘${news.isStalled ? '卡住' : '变慢'}了${news.delaysWrites ? '，每次写入都会被拖慢' : ''}。`;
    case 'shuttingDown':
      return `${list(news.members)} ${tense('正在', '开始')}关闭。`;
    case 'threw':
      return `${list(news.members)} 异常退出。`;
    case 'cutOff':
      return `${list(news.members)} ${{ to: '连不上 Leader', from: '收不到 Leader 的消息', majority: '连不上多数派', replies: '收不到多数派的响应' }[news.lost]}。`;
    default:
      return unreachable(news);
  }
}
