/** Chinese results of `lock`, `elect` and `watch`. A client may be named 你, so no sentence calls it 它. */
import type { LockDeparture, LockOwner, LockStatus, RequestedRange } from '../../view/index.ts';
import type { BlockingResult } from '../en/blockingResults.ts';
import type { ClientName, Names } from '../en/clientName.ts';
import type { ResultWording } from '../en/results.ts';
import { spaced } from './clientName.ts';

const LOSSES = { expired: '的租约已过期', revoked: '的租约被撤销', deleted: '的 key 被删除' };
const NOT_RAFT = '这与 Raft 的 Leader 无关，转移 Leader 请用 move-leader。';

const election = (name: string) => `业务选主“${name}”`;

export function describeBlocking(result: BlockingResult, names: Names): ResultWording {
  const subject = names.client(result.client);
  switch (result.type) {
    case 'lock': {
      const [short, statement, detail = ''] = describeLock(result.status, names.client);
      return [short, statement, result.status.kind === 'lock' ? detail : detail + NOT_RAFT];
    }
    case 'observer': {
      const { winner, name } = result;
      const observes = spaced`${subject}开始监听${election(name)}。`;
      if (winner === undefined) return ['监听中', observes, NOT_RAFT];
      return ['监听中', spaced`${ownerName(winner, names.client)}已在${election(name)}中当选。`, observes + NOT_RAFT];
    }
    case 'watching': {
      const { clientFault, replayed, revision, isRevisionChosen } = result;
      const keys = describeKeys(result.keys);
      if (clientFault === 'paused') return ['已挂起', spaced`${subject}已挂起，恢复之前不会读取 watch 事件。`];
      if (clientFault === 'isolated') return ['已断网', spaced`${subject}已断网，watch 收不到新事件。`];
      const exclusion = result.keys.is === 'range' ? `这个范围不包括 ${result.keys.end}。` : '';
      const chosen = `${spaced`${subject}从 revision ${revision} 开始监听`}${keys}`;
      if (replayed > 0)
        return [`已重放 ${replayed} 个`, `${chosen}，重放了 ${replayed} 个历史事件。`, `之后会继续监听。${exclusion}`];
      if (isRevisionChosen) return ['监听中', `${chosen}。`, exclusion];
      return ['监听中', `${spaced`${subject}开始监听`}${keys}。`, `从 revision ${revision} 起的变更都会推送过来。${exclusion}`];
    }
    case 'watchBehind':
      return [
        `${names.member(result.member)} 落后了`,
        spaced`${subject}的 watch 可能有延迟，因为 ${names.member(result.member)} 落后了。`,
        `${names.member(result.member)} 还在 revision ${result.revision}，集群已到 ${result.clusterRevision}。`,
      ];
    case 'watchCompacted':
      return [
        '因压缩而终止',
        spaced`${subject}的 watch 已终止，因为所需的历史已被压缩。`,
        `revision ${result.compactedTo} 之前的事件可能已漏掉。请重新读取，再从下一个 revision 开始 watch。`,
      ];
  }
}

function describeKeys(keys: RequestedRange): string {
  if (keys.is === 'all') return '所有 key';
  if (keys.is === 'key') return ` ${keys.key} 这个 key`;
  if (keys.is === 'prefix') return `以 ${keys.prefix} 开头的 key`;
  return keys.is === 'from' ? ` ${keys.key} 及其后的所有 key` : ` ${keys.key} 到 ${keys.end} 之间的 key`;
}

export function describeLock(status: LockStatus, client: ClientName, isPast = false): ResultWording {
  const isLock = status.kind === 'lock';
  const subject = client(status.client);
  const target = isLock ? `锁 ${status.name}` : election(status.name);
  const holds = isLock ? `${isPast ? '获得了' : '持有'}${target}` : `已在${target}中当选`;
  switch (status.state) {
    case 'waiting': {
      const holder = ownerName(status.holder, client);
      const place = status.position > 1 ? spaced`${subject}排在等待队列的第 ${status.position} 位。` : '';
      return [
        spaced`等待${holder}`,
        isPast ? spaced`${subject}排在${holder}之后，等待${target}。` : spaced`${holder}${holds}，${subject}正在等待。`,
        place,
      ];
    }
    case 'holding': {
      const { previous, waiters, isUnaware } = status;
      const [first, second] = waiters;
      const queue = first && (second ? `另有 ${waiters.length} 个客户端在等待。` : spaced`${ownerName(first, client)}在等待。`);
      const holding = isLock ? '持有锁' : '已当选';
      return [
        isUnaware ? '尚未收到通知' : holding,
        spaced`${subject}${holds}${isUnaware ? '，但尚未收到通知' : ''}。`,
        previous === undefined ? (queue ?? '') : describeHandOver(previous, isLock, client),
      ];
    }
    case 'left': {
      const { departure, successor, wasHolder } = status;
      const { cause, index, isUnaware } = departure;
      const next = successor ? spaced`${ownerName(successor, client)}随即${isLock ? '获得锁' : '当选'}。` : '';
      if (cause === 'released') {
        if (!wasHolder) return ['已放弃', spaced`${subject}已放弃等待${target}。`];
        const released = isLock ? '已释放' : '已退出';
        return [released, spaced`${subject}${released}${target}。`, next];
      }
      const role = !wasHolder ? '的排队位置' : isLock ? '' : '的当选身份';
      const holderLoss = isUnaware ? '已失效，尚不知情' : '已失效';
      return [
        wasHolder ? holderLoss : '失去排队位置',
        spaced`${subject}已失去${target}${role}${isUnaware ? '，自己却还不知道' : ''}。`,
        spaced`${subject}${LOSSES[cause]}（条目 ${index}）。${next}`,
      ];
    }
  }
}

function describeHandOver(previous: LockDeparture, isLock: boolean, client: ClientName): string {
  const { cause, index, revision, isUnaware } = previous;
  const name = ownerName(previous, client);
  if (cause === 'released')
    return spaced`${name}已${revision === undefined ? '' : `在 revision ${revision}`}${isLock ? '释放锁' : '退出'}。`;
  if (previous.client === 0) return spaced`${name}被删除（条目 ${index}）。`;
  return spaced`${name}${LOSSES[cause]}（条目 ${index}）${isUnaware ? '，自己却还不知道' : ''}。`;
}

function ownerName(owner: LockOwner, client: ClientName): string {
  return owner.client === 0 ? `key ${owner.key}` : client(owner.client);
}
