/** The headline's large line, in Chinese. */

import { durationText, unreachable } from '../../base/index.ts';
import type { LeaderStatus, ServiceStatus } from '../../view/explainHeadline.ts';
import type { headline as english, HeadlineActivity } from '../en/headline.ts';
import { spaced } from './clientName.ts';
import { describeBreach, list, refused, seconds, why } from './headlineReasons.ts';
import { describeLoss } from './recovery.ts';
import { describeChanges, describeCompaction } from './results.ts';

export const headline: typeof english = {
  leaderStatus,
  activity,
  service,
  why,
  refused,
  sentence: (text) => `${text}。`,
  stillLeads: (leader) => `Leader 仍是 ${leader}。`,
  watched: (first, count) => (count === 1 ? spaced`${first}的 watch 收到这次变更。` : `${count} 个客户端的 watch 收到这次变更。`),
  took: (time) => `用时 ${seconds(time)}。`,
  weSee: (fact) => `我们能看到：${fact}`,
};

function service({ works, others }: ServiceStatus): string {
  if (!works) return '任何写入都无法提交。';
  return others === undefined ? '集群仍可用。' : `其余 ${others} 个节点正常。`;
}

function leaderStatus(status: LeaderStatus): string {
  switch (status.type) {
    case 'leads':
      return `当前 Leader：${status.leader}（任期 ${status.term}）`;
    case 'twoLeaders':
      if (status.canCommit === undefined) return `同时有 ${status.leaders} 个 Leader，${status.current} 的任期最新。`;
      return `同时有 ${status.leaders} 个 Leader，${status.canCommit ? `只有 ${status.current} 能提交` : '都无法提交'}。`;
    case 'splitBrain':
      return '脑裂：两个集群使用同一个集群 ID。';
    case 'breach':
      return describeBreach(status.breach)[0];
    case 'cutOffLeader':
      return `Leader ${status.leader} 失去了多数派${status.claims.length > 0 ? '，无法提交' : ''}。`;
    case 'blockedLeader':
      return `Leader ${status.leader} 被磁盘阻塞。`;
    case 'noLeaderYet':
      return '尚未选出 Leader。';
    case 'noLeader':
      return `${status.stopped === undefined ? '当前没有 Leader' : `Leader ${status.stopped} ${status.isPaused ? '已暂停' : '未运行'}`}，需要重新选举。`;
    case 'noQuorum':
      return '凑不齐多数派，选不出 Leader，也无法提交。';
    case 'noElection': {
      const cause = { oldLogs: '：日志太旧', slow: '：消息太慢', tooFew: '', unpromoted: '' };
      return `没有节点能赢得选举${cause[status.obstacle?.type ?? 'tooFew']}。`;
    }
    default:
      return unreachable(status);
  }
}

function activity(news: HeadlineActivity, status: LeaderStatus): string {
  switch (news.type) {
    case 'command': {
      if (news.completes !== 'uncertain') return `${news.command} 请求${news.completes === 'yes' ? '正在处理' : '无法提交'}。`;
      const cause = status.type === 'noQuorum' ? '：凑不齐多数派' : status.type.startsWith('no') ? '：当前没有 Leader' : '';
      return `${news.command} 请求在等待${cause}。`;
    }
    case 'lostWrite': {
      const { key, value, count } = news.write;
      const write = value === undefined ? `删除 ${key}` : `${key} = ${value}`;
      return count === 1 ? `已提交的写入丢失了：${write}。` : `${count} 条已提交的写入丢失了，最后一条是 ${write}。`;
    }
    case 'dropped':
      return `已丢弃 ${news.from} 发往 ${list(news.to)} 的${news.message ? ` ${news.message}` : '消息'}${news.others === 0 ? '' : `，以及另外 ${news.others} 条消息`}。`;
    case 'campaigns':
      return `${list(news.candidates)} 正在竞选 Leader。`;
    case 'noWinner':
      return `选票被瓜分：任期 ${news.term} 无人当选。`;
    case 'notElected': {
      const leads = status.type === 'leads' ? `：Leader 仍是 ${status.leader}` : '';
      return `${news.candidate} 竞选失败${news.refusal === 'newerLog' ? '：它的日志太旧' : leads}。`;
    }
    case 'elected':
      return `${news.leader} 当选新 Leader（任期 ${news.term}）${news.extendsLeases ? '，租约因此推迟过期' : ''}。`;
    case 'follows':
      return `${news.member} ${news.isNew ? '已加入' : '回来了'}，成为 ${news.leader} 的 Follower${news.isLearner ? '，没有投票权' : ''}${news.hasCaughtUp ? '，已追上进度' : ''}。`;
    case 'starting':
      return `${news.member} 已在运行，正等待 Leader 的消息。`;
    case 'handedOver':
      return `${news.from} 把 Leader 交给了 ${news.to}，无需等计时器到期。`;
    case 'newCluster':
      return `${news.member} 强制建立了新集群，${describeLoss(news.lost)}`;
    case 'startFailed':
      return `${news.member} 启动后又退出了。`;
    case 'leaseExpired':
      return `有租约过期${news.changes === undefined ? '' : `，${describeChanges(news.changes)}`}。`;
    case 'autoCompacted':
      return `已自动压缩：${describeCompaction(news.revision)[0]}`;
    case 'replaces':
      if (news.write !== undefined) return `${list(news.members)} 上未提交的写入 ${news.write} 被丢弃。`;
      return `${list(news.members)} 的${news.isCertain ? '冲突条目被 Leader 覆盖' : '日志与 Leader 冲突'}。`;
    case 'catchesUp':
      return `${news.member} 正在追日志。`;
    case 'fallsBehind':
      return `${news.member} 日志落后。`;
    case 'transfer':
      return `正在把 Leader 转移给 ${news.to}。`;
    case 'transferPending':
      return '正在转移 Leader，新的写入会被丢弃。';
    case 'transferFailed':
      return `move-leader 超时：Leader 仍是 ${news.leader}。`;
    case 'leaderRemoved':
      return 'Leader 已被移出集群。';
    case 'alarm':
      return news.alarm === 'nospace' ? 'NOSPACE 告警，拒绝 put。' : 'CORRUPT 告警，拒绝写入。';
    case 'joint':
      return '节点正在变更，需要新旧两个多数派都同意。';
    case 'stopped':
      return `${list(news.members)} 未运行。`;
    case 'paused':
      return `${list(news.members)} 已暂停。`;
    case 'blocked':
      return `${list(news.members)} 被磁盘阻塞。`;
    case 'disk':
      return `${news.member} 磁盘${news.isStalled ? '卡住' : '变慢'}${news.delaysWrites ? '，每次写入都要等慢磁盘' : ''}。`;
    case 'clockRate':
      return `${news.member} 时钟走得${news.isFast ? '快' : '慢'}。`;
    case 'wallClock':
      return `${news.member} 系统时间${news.error > 0 ? '快' : '慢'}了 ${durationText(Math.abs(news.error))}。`;
    case 'shuttingDown':
      return `${news.member} 正在关闭。`;
    case 'joining':
      return `${list(news.members)} 尚未启动。`;
    case 'threw':
      return `${list(news.members)} 异常退出。`;
    case 'cutOff':
      return `${list(news.members)} ${news.lost === 'to' ? '连不上 Leader' : '收不到 Leader 的消息'}。`;
    case 'linksCut':
      return `Follower 之间有 ${news.count} 条链路断开。`;
    default:
      return unreachable(news);
  }
}
