/** Chinese wording of what a command did. */
import { shortHex } from '../../base/index.ts';
import type { CommandResult, KeyChanges } from '../../view/index.ts';
import type { Names } from '../en/clientName.ts';
import {
  type results as english,
  isEmptyRange,
  isRefusedChange,
  namesItsClient,
  RESULT_COMMANDS,
  type ResultOfType,
  type ResultWording,
  refusedRangeOf,
  staleAnswer,
} from '../en/results.ts';
import { describeBlocking, describeLock } from './blockingResults.ts';
import { spaced } from './clientName.ts';
import { describeCluster } from './clusterResults.ts';
import { consoleHints } from './consoleHints.ts';

export const results: typeof english = { describe, describeLock, withClient };

const EMPTY_RANGE = '范围的终点必须排在起点之后。';

function describe(result: CommandResult, names: Names): ResultWording {
  const [short, statement, detail = ''] = describeOutcome(result, names);
  return [short, statement, detail + describeNote(result, names.member(result.member))];
}

function withClient(result: CommandResult, names: Names): string {
  const client = names.client(result.client);
  const [, statement] = describe(result, names);
  if (namesItsClient(result)) return statement;
  if (result.type === 'put' || ('stale' in result && result.stale !== undefined)) return spaced`${client}${statement}`;
  if (result.type === 'failed' && result.effect !== 'diverged') return spaced`${client}的${statement}`;
  return spaced`${client}的${result.typed ?? RESULT_COMMANDS[result.request] ?? '请求'}：${statement}`;
}

/** A further sentence, about a cause or a side effect that the response does not show. */
function describeNote(result: CommandResult, member: string): string {
  if (result.divergedAt !== undefined) return `${member} 的存储从条目 ${result.divergedAt} 起与其他节点不一致。`;
  if (result.type === 'get' && result.missedCompaction !== undefined && result.stale === undefined)
    return `集群已压缩到 ${result.missedCompaction}，但 ${member} 当时还没应用。`;
  if ('detached' in result && result.detached !== undefined)
    return `${result.type === 'put' ? '' : `${result.detached.key} `}已与租约 ${shortHex(result.detached.lease)} 解绑。`;
  if (result.type === 'leaseRemaining' && result.restartedIn !== undefined)
    return `任期 ${result.restartedIn} 的 Leader 当选后，TTL 已重新计时。`;
  if (result.type === 'failed' && result.request.startsWith('member') && ['unknown', 'lost'].includes(result.effect))
    return '成员变更也是写入，需要多数派。';
  if (isRefusedChange(result)) return consoleHints.unhealthy[result.request];
  return '';
}

function describeOutcome(result: CommandResult, names: Names): ResultWording {
  const member = names.member(result.member);
  const { revision } = result;
  const entry = result.entry === undefined ? '' : `（条目 ${result.entry.index}）`;
  const at = `revision ${revision}${entry}。`;
  const logged = result.entry === undefined ? '' : `对应日志条目 ${result.entry.index}。`;
  switch (result.type) {
    case 'put': {
      const value = result.value === undefined ? '的值不变' : `= ${result.value}`;
      const version = result.version === undefined ? '' : `，version ${result.version}`;
      return [`rev ${revision}`, `写入成功：${result.key} ${value}。`, `revision ${revision}${version}${entry}。`];
    }
    case 'get':
      return orStale(describeGet(result, member), result, member);
    case 'delete':
      if (isEmptyRange(result.range)) return ['删除 0 个', '范围为空，什么也没删除。', EMPTY_RANGE];
      return result.count === 0
        ? ['删除 0 个', '没有匹配的 key，什么也没删除。', `revision 仍是 ${revision}。`]
        : [`删除 ${result.count} 个`, `删除了 ${result.count} 个 key。`, at];
    case 'txn': {
      if (result.isEnqueue) return ['已排队', `“${result.command}”的 key 已在队列中。`, `${at}先创建的 key 排在前面。`];
      const short = result.succeeded ? 'SUCCESS' : 'FAILURE';
      return orStale([short, describeBranch(result), describeEffect(result.changes, revision, entry) ?? at], result, member);
    }
    case 'compaction':
      return [`已压缩到 ${revision}`, ...describeCompaction(revision)];
    case 'leaseGranted':
      if (result.command !== undefined)
        return ['准备中', spaced`${names.client(result.client)}已为“${result.command}”申请到 ${result.ttl} 秒的租约。`, logged];
      return [`TTL ${result.ttl} 秒`, `已创建 ${result.ttl} 秒的租约。`, `租约 ID 是 ${result.lease}${entry}。`];
    case 'leaseRenewed':
      return [`已续约，TTL ${result.ttl} 秒`, `租约 ${result.lease} 已续约，TTL 重置为 ${result.ttl} 秒。`];
    case 'leaseRemaining':
      if (result.ttl < 0)
        return [
          `${-result.ttl} 秒前到期`,
          `查询时租约 ${result.lease} 已到期 ${-result.ttl} 秒。`,
          '撤销操作提交之前，租约和它的 key 都还在。',
        ];
      return [`剩余 ${result.ttl} 秒`, `查询时租约 ${result.lease} 还剩 ${result.ttl} 秒。`];
    case 'leaseRevoked': {
      const changes = result.changes === undefined ? '' : `，${describeChanges(result.changes)}`;
      return ['已撤销', `已撤销租约${changes}。`, `租约 ${result.lease}，${at}`];
    }
    case 'leaseList':
      return describeLeaseList(result, member);
    case 'leaseMissing': {
      const state = { expired: '已过期', revoked: '已被撤销', missing: '不存在' }[result.cause ?? 'missing'];
      return [`租约${state}`, `租约 ${result.lease} ${state}${result.request === 'put' ? '，这次 put 没有写入' : ''}。`];
    }
    case 'compacted':
      return result.request === 'compaction'
        ? ['此前已压缩', `此前已压缩到 revision ${result.compactedTo ?? `${revision} 或之后`}。`]
        : ['已被压缩', `revision ${revision} 已被压缩，无法再读取。`];
    case 'futureRevision':
      if (result.isBehind) return [`还没有 rev ${revision}`, `集群已有 revision ${revision}，但 ${member} 当时还没同步到。`];
      return [`还没有 rev ${revision}`, `当时还没有 revision ${revision}，无法${result.request === 'range' ? '读取' : '压缩'}。`];
    case 'failed':
      return describeFailure(result, member);
    case 'lock':
    case 'observer':
    case 'watching':
    case 'watchBehind':
    case 'watchCompacted':
      return describeBlocking(result, names);
    default:
      return describeCluster(result, member);
  }
}

function describeBranch({ succeeded, compareCount, falseCompare }: ResultOfType<'txn'>): string {
  if (!succeeded) return `${falseCompare ?? 'compare'} 不成立，执行了 failure 分支。`;
  if (compareCount === 0) return '没有 compare，直接执行了 success 分支。';
  return `compare ${compareCount === 1 ? '' : '全部'}成立，执行了 success 分支。`;
}

function describeGet({ count, returned, pair, range, revision, isPast }: ResultOfType<'get'>, member: string): ResultWording {
  const keys = `${count} 个 key`;
  const at = `读自 revision ${revision}`;
  if (isEmptyRange(range)) return ['范围为空', `范围为空，${member} 没有返回任何 key。`, EMPTY_RANGE];
  if (count === 0) return ['没有查到 key', `${member} 没有查到匹配的 key。`, `${at}。`];
  if (returned === undefined) return [keys, `${member} 上共匹配 ${keys}。`, `${at}。`];
  if (returned < count) return [`${count} 个中的 ${returned} 个`, `${member} 返回了 ${keys} 中的 ${returned} 个。`, `${at}。`];
  if (pair === undefined) return [keys, `${member} 返回了 ${keys}。`, `${at}。`];
  const { key, value, version } = pair;
  return [
    range?.rangeEnd === '' ? value : `${key}=${value}`,
    `${member} 返回：${isPast ? `revision ${revision} 时 ` : ''}${key} = ${value}。`,
    `${isPast ? '当时是 ' : `${at}，`}version ${version}。`,
  ];
}

function orStale(wording: ResultWording, result: ResultOfType<'get' | 'txn'>, member: string): ResultWording {
  if (result.stale === undefined) return wording;
  const { key, value, revision } = result.stale;
  const answer = staleAnswer(result);
  const answered = answer === null ? `查不到 ${key}，但它` : `返回 ${answer}，但 ${key} `;
  return [
    `${wording[0]}（旧数据）`,
    answer === undefined
      ? `读到旧数据：${member} 漏掉了 ${key} 的修改。`
      : `读到旧数据：${member} ${answered}${value === undefined ? '已被删除' : `已是 ${value}`}。`,
    `${member} 读的是本地 revision ${result.revision} 的数据，而 ${key} 已在 revision ${revision} 被修改。`,
  ];
}

function describeLeaseList({ count, stale }: ResultOfType<'leaseList'>, member: string): ResultWording {
  const leases = `${count} 个租约`;
  if (stale === undefined) return [leases, `${member} 返回了 ${leases}。`];
  const change = { granted: '已创建', expired: '已过期', revoked: '已被撤销' }[stale.change];
  return [
    `${leases}（旧数据）`,
    `读到旧数据：${member} 返回了 ${leases}。`,
    `它还不知道租约 ${stale.lease} ${change}（条目 ${stale.index}）。`,
  ];
}

function describeFailure(result: ResultOfType<'failed'>, member: string): ResultWording {
  const { request, command, cause, error, effect, revision, entry, refusedRead } = result;
  const [short, verb] = FAILURES[cause];
  const within = command === undefined ? '' : `“${command}”的 `;
  const subject = result.typed === undefined ? `${within}${RESULT_COMMANDS[request] ?? ''} 请求` : `“${result.typed}”`;
  const empty = refusedRangeOf(result);
  if (empty !== undefined)
    return [
      '范围为空',
      `${subject}失败：从 ${empty.key} 到 ${empty.end} 的范围是空的。`,
      `两个参数表示一个范围，不是两个 key。${EMPTY_RANGE}`,
    ];
  const failure = `${subject}${verb}${cause === 'error' ? `：${error}` : ''}`.trimStart();
  const unknown = '客户端无法知道是否生效。';
  switch (effect) {
    case 'none':
      return [short, `${failure}。`];
    case 'unknown':
      return [short, `${failure}。`, unknown];
    case 'applied':
      return [short, `${failure}，但它已生效。`, `实际已在 revision ${revision} 生效，客户端无从得知。`];
    case 'committed':
      return [short, `${failure}。`, `${unknown}实际上条目 ${entry?.index} 已提交，没有修改任何 key。`];
    case 'lost':
      return [short, `${failure}。`, '写入已丢失，客户端无从得知。'];
    case 'diverged':
      return [
        `仅在 ${member} 上失败`,
        `只有 ${member} 拒绝了 txn，导致数据不一致。`,
        `txn ${REFUSED_READS[refusedRead ?? 'futureRevision']}，其他节点却照常写入（etcd 3.6 的 bug）。`,
      ];
  }
}

const REFUSED_READS = {
  compacted: '读取的 revision 已被压缩',
  futureRevision: '读取的 revision 还不存在',
  permissionDenied: '没有读权限',
};

const FAILURES = {
  timeout: ['已超时', '超时'],
  canceled: ['已取消', '被取消'],
  connection: ['连接断开', '的连接断开'],
  error: ['失败', '失败'],
} as const;

function describeEffect(changes: KeyChanges | undefined, revision: number, entry: string): string | undefined {
  if (changes === undefined) return undefined;
  const isWritten = changes.put.names.length + changes.deleted.names.length > 0;
  return `${describeChanges(changes)}：revision ${isWritten ? '' : '仍是 '}${revision}${entry}。`;
}

export function describeChanges({ put, deleted }: KeyChanges): string {
  const phrase = (verb: string, { names, more }: KeyChanges['put']) =>
    names.length === 0 ? [] : [`${verb} ${names.join('、')}${more === 0 ? '' : ` 等 ${names.length + more} 个 key`}`];
  return [...phrase('写入了', put), ...phrase('删除了', deleted)].join('，') || '没有修改任何 key';
}

export function describeCompaction(revision: number): readonly [string, string] {
  return [`revision ${revision} 之前的历史已无法读取或 watch。`, '各 key 的当前值不受影响。'];
}
