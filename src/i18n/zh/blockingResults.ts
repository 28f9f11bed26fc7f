/** Chinese results of `lock`, `elect` and `watch`. */
import type { LockDeparture, LockOwner, LockStatus } from '../../view/index.ts';
import type { BlockingResult } from '../en/blockingResults.ts';
import type { ResultWording } from '../en/results.ts';

const LOSSES = { expired: '的租约已过期', revoked: '的租约被撤销', deleted: '的 key 被删除' };

export function describeBlocking(result: BlockingResult, member: string): ResultWording {
  switch (result.type) {
    case 'lock':
      return describeLock(result.status);
    case 'observer': {
      const winner = result.winner === undefined ? '' : `：${ownerName(result.winner)} 已当选`;
      return ['监听中', `客户端 ${result.client} 正在监听选主 ${result.name}${winner}。`];
    }
    case 'watching': {
      const { client, clientFault, replayed, revision } = result;
      if (clientFault === 'paused') return ['已暂停', `客户端 ${client} 已暂停，恢复之前不会读取 watch 事件。`];
      if (clientFault === 'isolated') return ['已隔离', `客户端 ${client} 已被隔离，它的 watch 收不到新事件。`];
      if (replayed === 0) return ['监听中', `客户端 ${client} 正在监听从 revision ${revision} 起的变更。`];
      return [`已重放 ${replayed} 个`, `watch 从 revision ${revision} 起重放了 ${replayed} 个历史事件，并继续监听。`];
    }
    case 'watchBehind':
      return [
        `落后：${result.revision}/${result.clusterRevision}`,
        `这个 watch 可能有延迟：${member} 还在 revision ${result.revision}，集群已到 ${result.clusterRevision}。`,
      ];
    case 'watchCompacted':
      return [
        '已终止：历史已压缩',
        `历史已压缩到 revision ${result.compactedTo}，watch 可能漏掉了事件。请重新读取，再从该次读取之后开始 watch。`,
      ];
  }
}

function describeLock(status: LockStatus): ResultWording {
  const isLock = status.kind === 'lock';
  const [subject, target] = [`客户端 ${status.client} `, `${isLock ? '锁' : '选主'} ${status.name}`];
  const holds = isLock ? `持有${target}` : `已在${target} 中当选`;
  switch (status.state) {
    case 'waiting': {
      const holder = ownerName(status.holder);
      const place = status.position > 1 ? `，排第 ${status.position} 位` : '';
      return [status.holder.client === 0 ? `等待 ${holder}` : `等待${holder}`, `${subject}正在等待${place}：${holder} ${holds}。`];
    }
    case 'holding': {
      const { previous, waiters, isUnaware } = status;
      const [first, second] = waiters;
      const queue =
        first === undefined ? '' : second === undefined ? `，${ownerName(first)} 在等待` : `，另有 ${waiters.length} 个在等待`;
      const rest = previous === undefined ? queue : `：${describeHandOver(previous, isLock)}`;
      return [
        isUnaware ? '尚未收到通知' : isLock ? '持有锁' : '已当选',
        `${subject}${holds}${isUnaware ? '，但尚未收到通知' : ''}${rest}。`,
      ];
    }
    case 'left': {
      const { cause, index, isUnaware } = status.departure;
      const next = status.successor === undefined ? '' : `${ownerName(status.successor)} 随即${isLock ? '获得锁' : '当选'}。`;
      if (cause === 'released') {
        if (!status.wasHolder) return ['已放弃', `${subject}已放弃等待${target}。`];
        return isLock ? ['已释放', `${subject}已释放${target}。${next}`] : ['已退出', `${subject}已退出${target}。${next}`];
      }
      const lost = !status.wasHolder ? `${target} 的排队位置` : isLock ? target : `${target} 的当选身份`;
      return [
        isUnaware ? '已失效，未察觉' : '已失效',
        `${subject}已失去${lost}${isUnaware ? '，但自己还不知道' : ''}：它${LOSSES[cause]}（条目 ${index}）。${next}`,
      ];
    }
  }
}

function describeHandOver(previous: LockDeparture, isLock: boolean): string {
  const { client, cause, index, revision, isUnaware } = previous;
  const name = ownerName(previous);
  if (cause === 'released')
    return `${name} 已${revision === undefined ? '' : `在 revision ${revision} `}${isLock ? '释放' : '退出'}`;
  if (client === 0) return `${name} 被删除（条目 ${index}）`;
  return `${name} ${LOSSES[cause]}（条目 ${index}）${isUnaware ? `，${name} 还不知道` : ''}`;
}

function ownerName({ client, key }: LockOwner): string {
  return client === 0 ? `key ${key}` : `客户端 ${client}`;
}
