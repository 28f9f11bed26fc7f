/** Chinese sentences that say where a request without a response is. */
import type { RequestState } from '../../view/explainHeadline.ts';
import type { RequestWording } from '../en/requestStates.ts';
import { termsFor } from '../en/simpleTerms.ts';

export function describeRequest(state: RequestState, isPast = false, isSimple = false): string {
  return wordRequest(state, isPast, isSimple)[1];
}

export function wordRequest(state: RequestState, isPast = false, isSimple = false): RequestWording {
  const term = termsFor(isSimple);
  const then = isPast ? '当时 ' : '';
  switch (state.type) {
    case 'notConnected':
      return ['未连接', `${then.trim()}${state.isCutOff ? '客户端与所有节点的网络都已断开' : '客户端正在等待重连'}。`];
    case 'notRunning': {
      const absent = `${state.member} ${state.isPaused ? '已暂停' : '未运行'}`;
      return [absent, `${then}${absent}${isPast ? '' : '，无法响应'}。`];
    }
    case 'notReady':
      return [
        `${state.member} 未就绪`,
        `${then}${state.member} 尚未就绪：还没应用${state.awaitsLogin ? '客户端的登录' : '自己的节点信息日志'}。`,
      ];
    case 'noLeader':
      return ['等待 Leader', `${then}${state.member} 不知道谁是 Leader，请求只能等待。`];
    case 'proposed':
      return ['等待中', `${then}${state.member} 在等${term(' fsync', '落盘')}，还没转发请求。`];
    case 'forwarded': {
      const ending = {
        inFlight: `（只有 Leader 能追加日志），消息${then.trim()}还在路上`,
        held: '，但消息被网络扣留',
        lost: '，但消息在途中丢失，不会重发',
        dropped: `，但被 ${state.to} 丢弃，不会重发`,
        paused: `，但${then || ' '}${state.to} 已暂停；${state.member} 不会重发`,
        unread: `，${then}${state.to} 还没处理`,
      };
      const label = state.status === 'lost' || state.status === 'dropped' ? `转发给 ${state.to} 时丢失` : `已转发给 ${state.to}`;
      return [label, `${state.member} 已把请求转发给 ${state.to}${ending[state.status]}。`];
    }
    case 'appended':
      return [
        '等待多数派',
        `${state.member === state.leader ? '' : `${state.member} 转发了这次写入。`}${state.leader} 当时是 Leader，已把写入追加到日志，但没有得到多数派确认。`,
      ];
    case 'uncommitted':
      return ['等待中', `${state.leader} 当时是 Leader，已把写入追加到日志，但没有提交。`];
    case 'lost':
      return [
        '已丢失，等待超时',
        `${then.trim()}这次写入已丢失，客户端只能等到超时。`,
        `对应的条目 ${state.index}（任期 ${state.term}）再也不会提交，而 etcd 不会通知客户端。`,
      ];
    case 'committed':
      return ['已提交', `${then.trim()}条目 ${state.index} 已提交，但 ${state.member} 只应用到 ${state.applied}。`];
    case 'readBlocked':
      return ['等待磁盘', `${then}${state.member} ${term('阻塞在 fsync 上', '被磁盘阻塞')}，读请求暂时无法处理。`];
    case 'readIndex': {
      const { member, leader } = state;
      const detail = `${leader} 要先向多数派确认自己的 Leader 身份，否则可能读到旧数据。`;
      return member === leader
        ? ['等待多数派', `${then.trim()}多数派还没确认 ${leader} 仍是 Leader。`, detail]
        : [
            `等待 Leader ${leader}`,
            `${then}${member} 还没收到 ${leader} ${term('的 ReadIndex 响应', '对这次读取的确认')}。`,
            detail,
          ];
    }
    case 'readApply':
      return [
        `等待 ${state.member} 追上`,
        `${term(`${then}ReadIndex 已完成，`, then.trim())}读请求在等 ${state.member} 应用条目 ${state.index}（只应用到 ${state.applied}）。`,
      ];
  }
}
