/** Chinese results of `lock`, `elect` and `watch`. A client may be named 你, so no sentence calls it 它. */
import type { LockOwner, LockStatus, RequestedRange } from '../../view/index.ts';
import type { BlockingResult } from '../en/blockingResults.ts';
import type { ClientName, Names } from '../en/clientName.ts';
import { lockWording } from '../en/lockWording.ts';
import type { ResultWording } from '../en/results.ts';
import { spaced } from './clientName.ts';

const LOSSES = { expired: '的租约已过期', revoked: '的租约被撤销', deleted: '的 key 被删除' };
const NOT_RAFT = '这与 Raft 的 Leader 无关，转移 Leader 请用 move-leader。';

const election = (name: string) => `业务选主“${name}”`;

const WORDS_BY_KIND = {
  lock: {
    target: (name: string) => `锁 ${name}`,
    holding: '持有锁',
    got: '获得锁',
    released: '已释放',
    release: '释放锁',
    role: '',
  },
  election: { target: election, holding: '已当选', got: '当选', released: '已退出', release: '退出', role: '的当选身份' },
};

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
  const words = WORDS_BY_KIND[status.kind];
  const subject = client(status.client);
  const target = words.target(status.name);
  const holds = status.kind === 'lock' ? `${isPast ? '获得了' : '持有'}${target}` : `已在${target}中当选`;
  const name = (owner: LockOwner) => ownerName(owner, client);
  const unaware = (isUnaware: boolean) => (isUnaware ? '，自己却还不知道' : '');
  return lockWording(status, {
    waiting: (holder) => [
      spaced`等待${name(holder)}`,
      isPast ? spaced`${subject}排在${name(holder)}之后，等待${target}。` : spaced`${name(holder)}${holds}，${subject}正在等待。`,
    ],
    holding: (isUnaware) =>
      isUnaware ? ['尚未收到通知', spaced`${subject}${holds}，但尚未收到通知。`] : [words.holding, spaced`${subject}${holds}。`],
    gaveUp: ['已放弃', spaced`${subject}已放弃等待${target}。`],
    released: [words.released, spaced`${subject}${words.released}${target}。`],
    lost(wasHolder, isUnaware) {
      const statement = spaced`${subject}已失去${target}${wasHolder ? words.role : '的排队位置'}${unaware(isUnaware)}。`;
      if (!wasHolder) return ['失去排队位置', statement];
      return [isUnaware ? '已失效，尚不知情' : '已失效', statement];
    },
    position: (position) => spaced`${subject}排在等待队列的第 ${position} 位。`,
    waiter: (waiter) => spaced`${name(waiter)}在等待。`,
    waiters: (count) => `另有 ${count} 个客户端在等待。`,
    previousReleased: (owner) =>
      spaced`${name(owner)}已${owner.revision === undefined ? '' : `在 revision ${owner.revision}`}${words.release}。`,
    previousDeleted: (owner) => spaced`${name(owner)}被删除（条目 ${owner.index}）。`,
    previousLost: (owner, cause) => spaced`${name(owner)}${LOSSES[cause]}（条目 ${owner.index}）${unaware(owner.isUnaware)}。`,
    loss: (cause, index, successor) => spaced`${subject}${LOSSES[cause]}（条目 ${index}）。${successor}`,
    successor: (successor) => spaced`${name(successor)}随即${words.got}。`,
  });
}

function ownerName(owner: LockOwner, client: ClientName): string {
  return owner.client === 0 ? `key ${owner.key}` : client(owner.client);
}
