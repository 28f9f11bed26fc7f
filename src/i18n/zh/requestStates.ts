/** Chinese sentences that say where a request without a response is. */
import type { RequestState } from '../../view/explainHeadline.ts';
import type { RequestWording } from '../en/requestStates.ts';
import { termsFor } from '../en/simpleTerms.ts';

export function describeRequest(state: RequestState, isPast = false, isSimple = false): string {
  return wordRequest(state, isPast, isSimple)[1];
}

export function wordRequest(state: RequestState, isPast = false, isSimple = false): RequestWording {
  const term = termsFor(isSimple);
  const then = isPast ? '当时' : '';
  switch (state.type) {
    case 'notConnected':
      return [
        '未连接',
        state.isCutOff
          ? '客户端已断网，连不上任何节点。'
          : isPast
            ? '当时连接已断开，客户端在等待重连。'
            : '连接已断开，客户端正在等待重连。',
      ];
    case 'notRunning': {
      const absent = `${state.member} ${state.isPaused ? '已挂起' : state.isNoCrash ? '没有在运行' : '已宕机'}`;
      return [absent, `${absent}，无法响应。`];
    }
    case 'notReady':
      return [
        `${state.member} 未就绪`,
        state.awaitsLogin
          ? `${state.member} ${then}还没应用客户端的登录请求，所以尚未就绪。`
          : `${state.member} ${then}尚未就绪，因为启动后还没能通过 Raft 发布自身信息。`,
      ];
    case 'noLeader':
      return ['等待 Leader', withoutLeader(state.member, state.isRead === true, isPast)];
    case 'raisesAlarm':
      return [`${state.member} 空间不足`, `${state.member} ${then}存不下这次写入，正在发出告警。`];
    case 'proposed':
      return ['等待中', `${state.member} ${then}在等${term(' fsync', '落盘')}，还没转发请求。`];
    case 'forwarded': {
      const { member, to, status } = state;
      const ending = {
        inFlight: isPast ? '，但消息当时还没送到' : '，消息还在路上',
        held: '，但消息被拦截在网络中',
        lost: `，但请求在途中丢失了，${member} 也不会重发`,
        dropped: `，但请求被 ${to} 丢弃了，${member} 也不会重发`,
        paused: `，但 ${to} 已挂起，${member} 也不会重发`,
        unread: `，但 ${to} 还没处理`,
      };
      const label = status === 'lost' || status === 'dropped' ? `转发给 ${to} 时丢失` : `已转发给 ${to}`;
      const reason = status === 'inFlight' && !isPast ? '只有 Leader 能追加条目，所以 ' : '';
      return [label, `${reason}${member} 把请求转发给了 ${to}${ending[status]}。`];
    }
    case 'appended': {
      const { member, leader } = state;
      const appended = member === leader ? `${leader} 已把写入追加到日志` : `${leader} 已把 ${member} 转发的写入追加到日志`;
      return ['等待多数派', `${appended}，但${isPast ? '当时' : '还'}没有得到多数派的确认。`];
    }
    case 'uncommitted':
      return ['等待中', `${state.leader} 已把写入追加到日志，但${isPast ? '' : '还'}没有提交。`];
    case 'lost':
      return [
        '已丢失，等待超时',
        isPast ? '请求对应的条目已丢失，但客户端收不到通知，只能等到超时。' : '这次写入已丢失，客户端只能等到超时。',
        `对应的条目 ${state.index}（任期 ${state.term}）再也不会提交，而 etcd 不会通知客户端。`,
      ];
    case 'committed':
      if (state.isUnaware) return ['已提交', `条目 ${state.index} 已提交，但 ${state.member} 还没有收到通知。`];
      return ['已提交', `条目 ${state.index} 已提交，但 ${state.member} 只应用到条目 ${state.applied}。`];
    case 'readBlocked':
      return ['等待磁盘', `读请求${isPast ? '当时在' : '要'}等 ${state.member} 完成${term(' fsync', '落盘')}。`];
    case 'readIndex': {
      const { member, leader } = state;
      const detail = `${leader} 要先向多数派确认自己仍是 Leader，否则可能读到旧值。`;
      return member === leader
        ? ['等待多数派', `多数派${then}还没确认 ${leader} 仍是 Leader。`, '不经确认就读取，可能会读到旧值。']
        : [
            `等待 Leader ${leader}`,
            `${member} ${then}还没收到 ${leader} ${term('的 ReadIndex 响应', '对这次读取的确认')}。`,
            detail,
          ];
    }
    case 'readApply':
      return [
        `等待 ${state.member} 追上`,
        `${term('ReadIndex 已完成，但 ', '')}${state.member} 只应用到条目 ${state.applied}，要应用到条目 ${state.index} 才能读取。`,
      ];
  }
}

function withoutLeader(member: string, isRead: boolean, isPast: boolean): string {
  if (!isPast) return `${member} 不知道谁是 Leader，请求只能等待。`;
  return isRead
    ? `这次读取一直没有得到 Leader 的确认，到最后 ${member} 也不知道谁是 Leader。`
    : `${member} 当时不知道谁是 Leader，无法处理请求。`;
}
