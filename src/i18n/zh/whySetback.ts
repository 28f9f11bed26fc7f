/** The Chinese sentences on what a request got past. */
import type { ReasonOf } from '../../view/index.ts';
import type { Sentences, Wording } from '../en/whyWording.ts';
import { messageName } from './whyEvents.ts';
import { names } from './whyWording.ts';

function describeFault(
  { fault, members, message, leader }: Omit<ReasonOf<'setback'>, 'type' | 'recovery' | 'isRead'>,
  w: Wording,
): string {
  const who = names(members, w);
  const lead = w.name(leader);
  const noun = message?.type === 'MsgAppResp' ? '确认' : messageName(message?.type);
  const messages = message?.isFromLeader ? `${lead} 发给 ${who} 的${noun}` : `${who} 发给 ${lead} 的${noun}`;
  const faults = {
    lost: `${messages}丢失了`,
    held: `${messages}被拦截`,
    delayed: `${messages}被延迟`,
    slowLink: `${messages}因链路慢而迟到`,
    duplicated: `${messages}被网络重复投递`,
    slowDisk: `${who} 的磁盘很慢`,
    stalledDisk: `${who} 的磁盘卡住了`,
    down: `${who} 当时处于宕机状态`,
    paused: `${who} 当时被挂起`,
    cutOff: `${who} 当时与 ${lead} 网络不通`,
  };
  return faults[fault];
}

export function setback(reason: ReasonOf<'setback'>, w: Wording): Sentences {
  const { fault, members, message, recovery, leader, isRead } = reason;
  const who = names(members, w);
  const lead = w.name(leader);
  const awaited = fault.endsWith('Disk') ? '等到 fsync 结束才完成' : `等到 ${who} 恢复后才完成`;
  const recoveries = {
    resentAfterHeartbeat: `于是 ${lead} 在心跳之后重发了这个条目`,
    resent: `于是 ${lead} 重发了这个条目`,
    confirmedLater: isRead ? `但 ${lead} 靠后续的心跳得到了确认` : `但 ${lead} 从后续的确认得知条目已经落盘`,
    askedAgain: `于是 ${who} 重新请求了 read index`,
    waited: `这次${isRead ? '读取' : '写入'}${message ? '只好多等了一会儿' : awaited}`,
    caughtUp: `所以 ${who} 靠后续消息追上进度后才返回响应`,
    didWithout: `但其余节点足以构成多数派，${isRead ? '读取照常完成' : '条目照常提交'}`,
    countedOnce: message?.type === 'MsgApp' ? '但同一个条目 Follower 只会追加一次' : '但重复的消息不影响结果',
  };
  return [`${describeFault(reason, w)}，${recoveries[recovery]}。`];
}

export function delay({ failedAttempts, election, leaderless, isRead, oldLeader }: ReasonOf<'delay'>, w: Wording): Sentences {
  const { name } = w;
  const cause = oldLeader ? `（原 Leader ${describeFault(oldLeader, w)}）` : '';
  const event = election ? `${name(election.leader)} 当选${cause}` : leaderless && `${name(leaderless)} 得知谁是 Leader`;
  const wait = event && `这次${isRead ? '读取' : '写入'}一直等到 ${event}`;
  if (failedAttempts === undefined) return [`此外，${wait}。`];
  const { count, firstMember } = failedAttempts;
  const attempts = count === 1 ? `向 ${name(firstMember)} 发起的第一次尝试` : `的前 ${count} 次尝试都`;
  return [`客户端${attempts}失败了，${wait || '重试后才成功'}。`];
}
