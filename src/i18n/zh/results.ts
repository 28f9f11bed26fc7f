/** Chinese wording of what a command did. */
import { shortHex } from '../../base/index.ts';
import type { CommandResult, KeyChanges } from '../../view/index.ts';
import type { Names } from '../en/clientName.ts';
import {
  type results as english,
  isEmptyRange,
  isRefusedChange,
  RESULT_COMMANDS,
  type ResultOfType,
  type ResultWording,
  refusedRangeOf,
  staleAnswer,
} from '../en/results.ts';
import { describeBlocking, describeLock } from './blockingResults.ts';
import { spaced, whose } from './clientName.ts';
import { describeCluster } from './clusterResults.ts';
import { consoleHints } from './consoleHints.ts';

export const results: typeof english = { describe, describeLock, withClient };

const EMPTY_RANGE = '范围的终点必须排在起点之后。';

function describe(result: CommandResult, names: Names): ResultWording {
  const [short, statement, detail = ''] = describeOutcome(result, names);
  return [short, statement, detail + describeNote(result, names.member(result.member))];
}

function withClient(result: CommandResult, names: Names): string {
  return describeOutcome(result, names, names.client(result.client))[1];
}

/** A further sentence, about a cause or a side effect that the response does not show. */
function describeNote(result: CommandResult, member: string): string {
  if (result.divergedAt !== undefined) return `${member} 的存储从条目 ${result.divergedAt} 起与其他节点不一致。`;
  if (result.type === 'get' && result.missedCompaction !== undefined && result.stale === undefined)
    return `集群已压缩到 revision ${result.missedCompaction}，但 ${member} 还没应用这次压缩。`;
  if ('detached' in result && result.detached !== undefined)
    return `${result.type === 'put' ? '这个 key' : result.detached.key} 已与租约 ${shortHex(result.detached.lease)} 解绑。`;
  if (result.type === 'leaseRemaining' && result.restartedIn !== undefined)
    return `任期 ${result.restartedIn} 的 Leader 当选后，TTL 已重新计时。`;
  if (result.type === 'failed' && result.request.startsWith('member') && ['unknown', 'lost'].includes(result.effect))
    return '成员变更也是写入，需要多数派。';
  if (isRefusedChange(result)) return consoleHints.unhealthy[result.request];
  return '';
}

/** @param who the client, as the subject of the statement. Each statement is also a whole sentence without it. */
function describeOutcome(result: CommandResult, names: Names, who = ''): ResultWording {
  const member = names.member(result.member);
  const { revision } = result;
  const entry = result.entry === undefined ? '' : `（条目 ${result.entry.index}）`;
  const at = `对应 revision ${revision}${entry}`;
  const logged = result.entry === undefined ? '' : `对应日志条目 ${result.entry.index}。`;
  switch (result.type) {
    case 'put': {
      const value = result.value === undefined ? '，值保持不变' : ` = ${result.value}`;
      const version = result.version === undefined ? '' : `，key 的 version 是 ${result.version}`;
      return [`rev ${revision}`, spaced`${who}成功写入 ${result.key}${value}。`, `这次写入${at}${version}。`];
    }
    case 'get':
      return orStale(describeGet(result, member, who), result, member, who);
    case 'delete':
      if (isEmptyRange(result.range)) return ['删除 0 个', spaced`${who}指定的范围是空的，没有删除任何 key。`, EMPTY_RANGE];
      return result.count === 0
        ? ['删除 0 个', spaced`${who}没有找到要删除的 key。`, `revision 仍是 ${revision}。`]
        : [`删除 ${result.count} 个`, spaced`${who}删除了 ${result.count} 个 key。`, `这次删除${at}。`];
    case 'txn': {
      if (result.isEnqueue)
        return ['已排队', `${whose(who)}“${result.command}”已把 key 排入队列。`, `这个 key ${at}，先创建的排在前面。`];
      const short = result.succeeded ? 'SUCCESS' : 'FAILURE';
      const effect = describeEffect(result.changes, revision, entry) ?? `这个事务${at}。`;
      return orStale([short, whose(who) + describeBranch(result), effect], result, member, who);
    }
    case 'compaction':
      return [`已压缩到 ${revision}`, spaced`${who}完成了压缩，${describeCompaction(revision)}`, '各 key 的当前值不受影响。'];
    case 'leaseGranted':
      if (result.command !== undefined)
        return ['准备中', spaced`${names.client(result.client)}已为“${result.command}”申请到 ${result.ttl} 秒的租约。`, logged];
      return [`TTL ${result.ttl} 秒`, spaced`${who}创建了一个 ${result.ttl} 秒的租约。`, `租约 ID 是 ${result.lease}${entry}。`];
    case 'leaseRenewed':
      if (result.key !== undefined)
        return [
          `已续约，TTL ${result.ttl} 秒`,
          spaced`${who}给 ${result.key} 的租约续了 ${result.ttl} 秒。`,
          `一旦停止续约，租约 ${result.lease} 就会过期，绑定的 key 也会被删除。`,
        ];
      return [`已续约，TTL ${result.ttl} 秒`, spaced`${who}续约成功，租约 ${result.lease} 的 TTL 重置为 ${result.ttl} 秒。`];
    case 'leaseRemaining':
      if (result.ttl < 0)
        return [
          `${-result.ttl} 秒前到期`,
          spaced`${who}查到租约 ${result.lease} 已到期 ${-result.ttl} 秒。`,
          '撤销操作提交之前，租约和绑定的 key 都还在。',
        ];
      return [`剩余 ${result.ttl} 秒`, spaced`${who}查到租约 ${result.lease} 还剩 ${result.ttl} 秒。`];
    case 'leaseRevoked': {
      const changes = result.changes === undefined ? '' : `，${describeChanges(result.changes)}`;
      return ['已撤销', spaced`${who}撤销了租约${changes}。`, `撤销的是租约 ${result.lease}，${at}。`];
    }
    case 'leaseList':
      return describeLeaseList(result, member, who);
    case 'leaseMissing': {
      const state = { expired: '已过期', revoked: '已被撤销', missing: '不存在' }[result.cause ?? 'missing'];
      const consequence = result.request === 'put' ? '，这次 put 没有写入' : '';
      return [`租约${state}`, spaced`${who}指定的租约 ${result.lease} ${state}${consequence}。`];
    }
    case 'compacted':
      return result.request === 'compaction'
        ? ['已压缩过', spaced`${who}请求压缩，但历史已经压缩到 revision ${result.compactedTo ?? `${revision} 或之后`}。`]
        : ['已被压缩', spaced`${who}要读的 revision ${revision} 已被压缩，无法再读取。`];
    case 'futureRevision': {
      const absence = result.isBehind ? `但 ${member} 还没追上该 revision` : '但该 revision 还不存在';
      const asked = result.request === 'compaction' ? '压缩到' : '读取';
      return [`还没有 rev ${revision}`, spaced`${who}请求${asked} revision ${revision}，${absence}。`];
    }
    case 'failed':
      return describeFailure(result, member, who);
    case 'lock':
    case 'observer':
    case 'watching':
    case 'watchBehind':
    case 'watchCompacted':
      return describeBlocking(result, names);
    default:
      return describeCluster(result, member, who);
  }
}

function describeBranch({ succeeded, compareCount, compares }: ResultOfType<'txn'>): string {
  const named = ` ${compares.join(' 和 ')} `;
  if (!succeeded) return `事务执行了 failure 分支，因为${compares.length > 0 ? named : '有比较条件'}不成立。`;
  if (compareCount === 0) return '事务没有比较条件，直接执行了 success 分支。';
  const more = compareCount > compares.length ? `等 ${compareCount} 个条件` : '';
  return `事务执行了 success 分支，因为${named}${more}${compareCount > 1 ? '都' : ''}成立。`;
}

function describeGet(result: ResultOfType<'get'>, member: string, who: string): ResultWording {
  const { count, returned, pair, range, revision, isPast } = result;
  const keys = `${count} 个 key`;
  const read = spaced`${who}从 ${member} 读到`;
  const at = `这次读的是 revision ${revision} 的数据`;
  if (isEmptyRange(range)) return ['范围为空', spaced`${who}指定的范围是空的，${member} 没有返回任何 key。`, EMPTY_RANGE];
  if (count === 0)
    return ['没有查到 key', spaced`${who}在 ${member} 上没有查到${range?.rangeEnd ? '匹配的' : '指定的'} key。`, `${at}。`];
  if (returned === undefined) return [keys, spaced`${who}在 ${member} 上查到 ${count} 个匹配的 key。`, `${at}。`];
  if (returned < count)
    return [
      `${count} 个中的 ${returned} 个`,
      spaced`${who}在 ${member} 上查到 ${count} 个匹配的 key，只返回了 ${returned} 个。`,
      `${at}。`,
    ];
  if (pair === undefined) return [keys, `${read} ${keys}。`, `${at}。`];
  const { key, value, version } = pair;
  const short = range?.rangeEnd === '' ? value : `${key}=${value}`;
  if (isPast) return [short, `${read}历史值 ${key} = ${value}（revision ${revision}）。`, `这个值的 version 是 ${version}。`];
  return [short, `${read} ${key} = ${value}。`, `${at}，key 的 version 是 ${version}。`];
}

function orStale(wording: ResultWording, result: ResultOfType<'get' | 'txn'>, member: string, who: string): ResultWording {
  if (result.stale === undefined) return wording;
  const { key, value, revision } = result.stale;
  const answer = staleAnswer(result);
  const read = answer === null ? `在 ${member} 上没有查到 ${key}，其实` : `从 ${member} 读到旧值 ${answer}，其实`;
  return [
    `${wording[0]}（旧值）`,
    answer === undefined
      ? spaced`${who}从 ${member} 读到旧值，没有看到 ${key} 的修改。`
      : spaced`${who}${read} ${key} ${value === undefined ? '已被删除' : `已经是 ${value}`}。`,
    `${member} 读的是本地 revision ${result.revision} 的数据，而 ${key} 在 revision ${revision} 已被修改。`,
  ];
}

function describeLeaseList({ count, stale }: ResultOfType<'leaseList'>, member: string, who: string): ResultWording {
  const leases = `${count} 个租约`;
  const found = spaced`${who}在 ${member} 上查到 ${leases}`;
  if (stale === undefined) return [leases, `${found}。`];
  const change = { granted: '已创建', expired: '已过期', revoked: '已被撤销' }[stale.change];
  return [
    `${leases}（已过时）`,
    `${found}，但这个结果已经过时。`,
    `该节点还不知道租约 ${stale.lease} ${change}（条目 ${stale.index}）。`,
  ];
}

function describeFailure(result: ResultOfType<'failed'>, member: string, who: string): ResultWording {
  const { request, command, cause, error, effect, revision, entry, refusedRead } = result;
  const [short, verb] = FAILURES[cause];
  const owner = command === undefined ? whose(who) : spaced`${who}${who && '执行'}“${command}”${who && '时'}发出的`;
  const subject =
    result.typed === undefined ? spaced`${owner}${RESULT_COMMANDS[request] ?? ''}请求` : `${whose(who)}“${result.typed}”`;
  const empty = refusedRangeOf(result);
  if (empty !== undefined)
    return [
      '范围为空',
      `${subject}失败了，因为从 ${empty.key} 到 ${empty.end} 的范围是空的。`,
      `两个参数表示一个范围，不是两个 key。${EMPTY_RANGE}`,
    ];
  const failure = `${subject}${verb}${cause === 'error' ? `，报错“${error}”` : ''}`;
  const unknown = '客户端无法知道请求是否生效。';
  switch (effect) {
    case 'none':
      return [short, `${failure}。`];
    case 'unknown':
      return [short, `${failure}。`, unknown];
    case 'applied':
      return [short, `${failure}，但其实已经生效。`, `这次写入对应 revision ${revision}，只是客户端无从得知。`];
    case 'committed':
      return [short, `${failure}。`, `${unknown}实际上条目 ${entry?.index} 已提交，但没有修改任何 key。`];
    case 'lost':
      return [short, `${failure}。`, '这次写入已丢失，但客户端无从得知。'];
    case 'diverged':
      return [
        `仅在 ${member} 上失败`,
        `${whose(who)}事务只在 ${member} 上被拒绝，导致各节点数据不一致。`,
        `这个事务${REFUSED_READS[refusedRead ?? 'futureRevision']}，其他节点却照常写入（etcd 3.6 的 bug）。`,
      ];
  }
}

const REFUSED_READS = {
  compacted: '读取的 revision 已被压缩',
  futureRevision: '读取的 revision 还不存在',
  permissionDenied: '没有读权限',
};

const FAILURES = {
  timeout: ['已超时', '超时了'],
  canceled: ['已取消', '被取消了'],
  connection: ['连接断开', '还没收到响应，连接就断开了'],
  error: ['失败', '失败'],
} as const;

function describeEffect(changes: KeyChanges | undefined, revision: number, entry: string): string | undefined {
  if (changes === undefined) return undefined;
  const isWritten = changes.put.names.length + changes.deleted.names.length > 0;
  return spaced`这个事务${describeChanges(changes)}，${isWritten ? '对应 revision' : 'revision 仍是'} ${revision}${entry}。`;
}

export function describeChanges({ put, deleted }: KeyChanges): string {
  const phrase = (verb: string, { names, more }: KeyChanges['put']) =>
    names.length === 0 ? [] : [`${verb} ${names.join('、')}${more === 0 ? '' : ` 等 ${names.length + more} 个 key`}`];
  return [...phrase('写入了', put), ...phrase('删除了', deleted)].join('，') || '没有修改任何 key';
}

export function describeCompaction(revision: number): string {
  return `revision ${revision} 之前的历史已无法读取或 watch。`;
}
