/** Chinese sentences of an invariant violation: what happened, its two facts, and why it is bad. */
import { type Bytes, utf8Decode } from '../../base/index.ts';
import type { EntrySummary, ResponseDetail, StoreSummary } from '../../view/index.ts';
import type { violations as english, FactSentences, FactWording } from '../en/violations.ts';

function content(summary: EntrySummary, { text, isInvented }: FactWording): string | undefined {
  if (isInvented(summary)) return undefined;
  const { kind, key, value } = summary;
  if (kind === 'put') return `“put ${text(key)} ${text(value)}”`;
  if (kind === 'delete') return `“del ${text(key)}”`;
  if (kind === 'other') return key === '' ? undefined : `“${key}”请求`;
  return { noop: '空条目', txn: '事务', lease: '租约请求', conf: '成员变更', compact: '压缩请求' }[kind];
}

function entry(summary: EntrySummary, wording: FactWording): string {
  return `任期 ${summary.term} 的${content(summary, wording) ?? '条目'}`;
}

function store({ revision, changes, compactRevision, leaseCount }: StoreSummary, { text }: FactWording): string {
  return [
    `revision 为 ${revision}`,
    ...(changes.length === 0 ? ['没有修改任何 key'] : []),
    ...changes.map(({ key, value }) => (value === undefined ? `${text(key)} 已删除` : `${text(key)} = ${text(value)}`)),
    ...(compactRevision === undefined ? [] : [`已压缩到 ${compactRevision}`]),
    ...(leaseCount === undefined ? [] : [`有 ${leaseCount} 个租约`]),
  ].join('，');
}

function detail({ field, key, value }: ResponseDetail, wording: FactWording): string {
  const text = (bytes: Bytes | undefined) => wording.text(bytes === undefined ? '' : utf8Decode(bytes));
  if (field === 'error') return value === undefined ? '没有报错' : `报错“${value}”`;
  if (key === '') return `${field} = ${text(value)}`;
  if (value === undefined) return `${text(key)} 不存在`;
  return field === 'value' ? `${text(key)} = ${text(value)}` : `${text(key)} 的 ${field} 为 ${text(value)}`;
}

const facts: FactSentences = {
  elected: ({ member, term }, { name }) => `${name(member)} 当选任期 ${term} 的 Leader。`,
  voted: ({ member, term, candidate }, { name }) =>
    `${name(member)} 在任期 ${term} 投票给${candidate === member ? '自己' : ` ${name(candidate)}`}。`,
  logged: (fact, wording) => {
    const before = fact.previous === undefined ? '' : `，前一个是${entry(fact.previous, wording)}`;
    return `${wording.name(fact.member)} 在索引 ${fact.entry.index} 处存的是${entry(fact.entry, wording)}${before}。`;
  },
  truncated: ({ member, index }, { name }) => `${name(member)} 删除了索引 ${index} 及之后的条目。`,
  committed: (fact, wording) => `${wording.name(fact.member)} 在索引 ${fact.entry.index} 提交了${entry(fact.entry, wording)}。`,
  commitIndex: ({ member, index }, { name }) => `${name(member)} 的 commit index 为 ${index}。`,
  applied: (fact, wording) => `${wording.name(fact.member)} 在索引 ${fact.entry.index} 应用了${entry(fact.entry, wording)}。`,
  leaderLacks: ({ member, term, index, found }, wording) => {
    const replacement = found === undefined ? '' : `，该位置是${entry(found, wording)}`;
    return `${wording.name(member)} 当选任期 ${term} 的 Leader，却没有已提交的条目 ${index}${replacement}。`;
  },
  copies: ({ index, holders, voters }, { name }) =>
    holders.length === 0
      ? `${voters} 个投票节点都没有将条目 ${index} 落盘。`
      : `${voters} 个投票节点中，只有 ${holders.map(name).join('、')} 已将条目 ${index} 落盘。`,
  synced: ({ member, index }, { name }) => `${name(member)} 报告日志已落盘到索引 ${index}。`,
  restartedWithout: ({ member, index }, { name }) => `${name(member)} 重启后没有条目 ${index}。`,
  acknowledged: (fact, wording) =>
    `客户端的${content(fact.entry, wording) ?? '写入'}返回了 OK，对应索引 ${fact.entry.index}、任期 ${fact.entry.term} 的条目。`,
  store: (fact, wording) => `${wording.name(fact.member)} 应用条目 ${fact.index} 后，${store(fact.store, wording)}。`,
  response: (fact, wording) => {
    const from = fact.member === 0 ? '收到响应' : `收到 ${wording.name(fact.member)} 的响应`;
    const result = fact.detail === undefined ? 'OK' : detail(fact.detail, wording);
    const revision = fact.revision === 0 ? '' : `（revision ${fact.revision}）`;
    return `${wording.clock(fact.called)} 发出的${fact.text === '' ? '请求' : `“${fact.text}”`}${from}：${result}${revision}。`;
  },
  storeState: (fact, wording) =>
    `应用条目 ${fact.index}${fact.text === '' ? ' ' : `（${fact.text}）`}后，存储的 revision 为 ${fact.revision}${fact.detail === undefined ? '' : `，${detail(fact.detail, wording)}`}。`,
  watchMessage: (fact, wording) => {
    const outcome = {
      event: `收到 revision ${fact.revision} 的事件${fact.detail === undefined ? '' : `：${detail(fact.detail, wording)}`}`,
      progress: `收到进度通知，revision 为 ${fact.revision}`,
      compacted: `因存储已压缩到 revision ${fact.revision} 而被取消`,
    };
    return `${fact.text === '' ? '一个 watch ' : `“${fact.text}”`}${outcome[fact.message]}。`;
  },
  leaseRenewed: ({ lease, ttl, called }, { clock }) =>
    `客户端的租约 ${lease} 获得 ${ttl} 秒 TTL，至少到 ${clock(called + ttl * 1_000_000)} 都有效。`,
  leaseExpired: ({ lease, index, proposedAt }, { clock }) =>
    `${clock(proposedAt)} 追加的条目 ${index} 以过期为由撤销了租约 ${lease}。`,
};

export const violations: typeof english = {
  rules: {
    electionSafety: '同一任期出现两个 Leader',
    oneVote: '同一任期投了两票',
    leaderAppendOnly: 'Leader 删除了自己的条目',
    logMatching: '两份日志的索引和任期相同，内容却不同',
    leaderCompleteness: 'Leader 缺少已提交的条目',
    stateMachineSafety: '同一索引上出现两个不同的条目',
    quorumCommit: '条目未复制到多数派就被提交',
    committedStays: '已提交的条目被删除',
    durability: '已报告落盘的条目在重启后丢失',
    lostWrite: '已确认的写入丢失了',
    replicaAgreement: '应用到同一索引，数据却不同',
    applyCommitted: '条目未提交就被应用，或应用顺序错误',
    linearizability: '没有任何执行顺序能解释这些响应',
    revisionOrder: 'revision 与写入的先后顺序矛盾',
    readsByRevision: '读到的数据与其 revision 不符',
    monotonicReads: '同一节点的读结果发生了回退',
    watchOrdered: 'watch 事件乱序',
    watchUnique: 'watch 事件重复',
    watchReliable: 'watch 事件与存储的变更不符',
    watchAtomic: 'watch 只收到了一个 revision 的部分事件',
    watchResumable: 'watch 没有从断开处续传',
    watchProgress: '进度通知先于事件到达',
    leaseNeverEarly: '租约提前过期',
    leaseAllOrNothing: '租约和它的 key 没有同时删除',
    threw: '节点抛出异常',
    readBack: '已确认的写入读不到',
    agreement: '故障恢复后各节点仍不一致',
    recovery: '故障恢复后集群仍不响应',
  },
  cases: { stale: '后发出的请求读到了更旧的数据', sameRevision: '两次写入得到了同一个 revision' },
  consequences: {
    electionSafety:
      '索引和任期能唯一确定一个条目，前提是每个任期只有一个 Leader。两个 Leader 可以在相同的索引和任期写入不同的内容，之后的检查无法分辨。',
    leaderAppendOnly: '所有节点都以 Leader 的日志为准。Leader 删掉的条目，Follower 也会删掉。',
    logMatching: 'AppendEntries 只比较一处的索引和任期，就认定此前的日志全部相同。现在日志不同，检查却能通过，所以永远不会被修复。',
    leaderCompleteness:
      'Leader 会让所有节点的日志与自己一致，从而覆盖这个已提交的条目。该条目可能已被应用，客户端也可能已收到 OK。',
    stateMachineSafety: '各节点执行了不同的命令，数据从此不一致。客户端读到什么，取决于连的是哪个节点。',
    durability: '客户端收到 OK 后不会重试，并且会基于这次写入继续工作。写入丢失时，没有人会得到通知。',
    replicaAgreement: 'Raft 从不比较数据，所以无法修复。客户端读到什么，取决于连的是哪个节点。',
    linearizability: '客户端不能再把集群当成一份数据，因为可能根据已被别人改掉的旧值做决定，例如拿到一把已被占用的锁。',
    watches: '靠 watch 事件维护缓存的客户端会得到错误的副本，而且无从察觉。',
    leases: '按时续约的客户端以为自己仍持有锁或注册信息，实际上别的客户端已经可以取而代之。',
  },
  risks: {
    oneVote: '任意两个多数派都有共同的节点。如果这个节点投了两票，两个 Candidate 就能在同一任期当选。',
    quorumCommit: '没有这个条目的节点也能组成多数派，选出的 Leader 会覆盖这个已提交的条目。',
    durability: 'Leader 把这个副本算进了多数派。条目可能已被提交，实际落盘的节点却不够。',
  },
  facts,
  entry,
};
