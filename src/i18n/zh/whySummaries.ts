/** The Chinese sentences and table cells of an answer's summary and evidence. */
import type { ReasonOf, SummaryReason } from '../../view/index.ts';
import type { evidenceTexts as english } from '../en/whySummaries.ts';
import { duration, type Sentences, type SentenceTable } from '../en/whyWording.ts';
import { delay, setback } from './whySetback.ts';
import { names, quorum } from './whyWording.ts';

const FAILURES = {
  logBehind: (voters: string) => `因日志太旧被 ${voters} 拒绝`,
  leaderAlive: (voters: string) => ` ${voters} 仍认为原 Leader 还在`,
  tooFewVotes: () => '没拿到多数票',
};

const LOSSES = {
  restore: '集群后来从快照恢复，而快照里没有这次写入',
  forceNewCluster: '后来用 --force-new-cluster 重建了集群，新集群里没有这次写入',
  wipe: '后来节点的数据目录被删除，这次写入也随之丢失',
};

const PRINCIPLES: Readonly<Record<ReasonOf<'principle'>['name'], Sentences>> = {
  neverAnswered: ['etcd 要等条目应用之后才响应写入，而这个条目再也无法提交。', '客户端得不到通知，只能等到超时。'],
  neverResent: ['节点无法知道转发出去的写入是否已进入 Leader 的日志。', '重发可能导致执行两次，所以 etcd 只让请求超时。'],
  needsLeader: [
    '写入和线性一致读都需要 Leader，而只有多数派才能选出 Leader。',
    '请求会一直在节点上等待，直到节点得知谁是 Leader，或者请求超时。',
  ],
  needsOwnLeader: [
    '集群有 Leader，但这个节点收不到它的消息。',
    '写入和线性一致读都要经过 Leader，所以在恢复联系之前，请求无法完成。',
  ],
  readNeedsMajority: ['线性一致读要等多数派确认 Leader 的身份，因为可能已有新 Leader 接受了新的写入。'],
  readsAfterConfirmation: [
    'Leader 先向多数派确认了自己的身份，所以其 commit index 涵盖了所有已完成的写入。',
    '节点以这个索引作为 read index，应用到这个位置后才读取本地存储。',
  ],
  readsOwnLog: [
    'Leader 先向多数派确认了自己的身份。',
    '节点以 Leader 的 commit index 作为 read index，应用到这个位置后才读取本地存储。',
  ],
  retriesEndpoints: ['客户端只连接指定的 endpoint，不管其他节点是否在运行。', '连不上就一直重试，直到超时。'],
  pauseLooksSlow: ['被挂起的进程不会断开连接，看起来只是很慢。', '请求会一直在那里排队。'],
  countsAllVoters: ['多数派按全部投票节点计算，没有响应的也算在内。', '节点分不清宕机和断网，而两组节点绝不能各自提交。'],
  awaitsTimeout: [
    '没有谁会通知节点“现在没有 Leader”，每个节点只能等自己的选举超时。',
    '超时通常各不相同，先到期的节点就能抢先当选。',
  ],
  followsHeartbeat: [
    '即使节点没有响应，Leader 也会照常发送心跳。',
    '只要没见过更高的任期，节点一收到 Leader 的消息就会承认这个 Leader。',
  ],
  higherTermWins: [
    '更高的任期说明新的选举已经开始，参与投票的节点不再接受旧 Leader。',
    '所以 Leader 一见到更高的任期就转为 Follower。',
  ],
};

export const whySummaries: SentenceTable<SummaryReason> = {
  majorityStored({ stored, isLasting }, w) {
    const holders = names(stored.members, w);
    if (stored.members.length === 1) return [`${holders} 是唯一的投票节点，条目在本机落盘就算达到多数派。`];
    return [`条目已在多数派（${holders}）上落盘。`, isLasting ? '任意两个多数派必有交集，所以没有这个条目的节点无法当选。' : ''];
  },
  lacksMajority: ({ stored }) => [
    `条目要在多数派上落盘后才能提交，${stored.limiting.side ? `而${quorum(stored)}` : `也就是 ${stored.limiting.voters} 个节点中至少 ${stored.limiting.needed} 个`}。`,
    '在此之前，没有这个条目的节点仍可能当选，并覆盖这个条目。',
  ],
  neverCommitted({ wasOnMajority, isOverwritten }) {
    if (wasOnMajority)
      return ['这个条目虽然复制到了多数派，但 Leader 只能凭副本数提交本任期的条目。', '因此，缺少这个条目的节点仍然可以当选。'];
    return [
      '这个条目从未复制到多数派，所以缺少该条目的节点也能当选。',
      isOverwritten ? 'Follower 会删除与 Leader 冲突的条目。' : '新 Leader 已提交了与之冲突的条目，而提交不可撤销。',
    ];
  },
  leaderAppended({ leader, index, holders }, w) {
    const appended = `${w.name(leader)} 已把这个条目追加到日志（索引 ${index}）`;
    if (holders === undefined) return [`${appended}。`];
    if (holders.length === 1 && holders[0] === leader) return [`${appended}，但其他节点都没有落盘。`];
    return [`${appended}，但${holders.length === 0 ? '没有任何节点' : `只有 ${names(holders, w)} `}完成落盘。`];
  },
  onDisks: ({ stored }, w) => [
    `条目已在 ${names(stored.members, w)} 上落盘，${stored.limiting.side ? '新旧配置都达到了多数派' : `达到了多数派所需的 ${stored.limiting.needed} 个节点`}。`,
  ],
  leaderCommitted: ({ leader, index }, { name }) => [`${name(leader)} 收到足够的确认，提交了条目 ${index}。`],
  wonWithout: ({ leader, term, committed }, { name }) => [
    `${name(leader)} 没有这个条目，却在任期 ${term} 当选${committed === undefined ? '' : `，并提交了自己的条目 ${committed}`}。`,
  ],
  overwritten: ({ members, index, leader }, w) => [
    `为了与 ${w.name(leader)} 的日志保持一致，${names(members, w)} 删除了条目 ${index}。`,
  ],
  localRead: ({ member, applied }, { name }) => [
    `${name(member)} 直接读取本地存储，没有询问其他节点。`,
    `当时日志应用到了条目 ${applied}，所以结果不包含此后的写入。`,
  ],
  missingWrite: ({ key, how }) => [
    `对 ${key} 的写入本已成功，但${LOSSES[how]}。`,
    'Raft 保证已提交的写入不丢失，前提是节点上的数据还在。',
  ],
  setback,
  delay,
  wonCampaign({ winner, start, shuttingDown }, w) {
    const { name } = w;
    const who = name(winner);
    const votes = `${who} 的日志足够新，得到了多数票。`;
    if (start === 'alone') return [`${who} 是唯一的投票节点，自己的一票就是多数。`];
    if (typeof start === 'object')
      return [
        `${name(start.rival)} ${start.isTie ? '同时' : '更早'}超时，但${FAILURES[start.cause](names(start.voters, w))}。`,
        `而 ${votes}`,
      ];
    const leader = shuttingDown === undefined ? '原 Leader ' : `正在关闭的原 Leader ${name(shuttingDown)} `;
    if (start === 'transfer')
      return [`${leader}确认 ${who} 的日志已追平后，通知 ${who} 立即发起选举。`, `${who} 随后得到了多数票。`];
    const starts = {
      first: `${who} 最先超时`,
      retry: `上一任期无人当选，之后 ${who} 最先超时`,
      forced: `${who} 的选举超时被手动触发`,
    };
    return [`${starts[start]}，而且日志足够新，因此得到了多数票。`];
  },
  alsoRefused: ({ voters, isIgnored }, w) => [`${names(voters, w)} 也${isIgnored ? '忽略' : '拒绝'}了这个请求。`],
  ttlRanOut: () => ['租约的 TTL 已到期。'],
  revokeProposed: ({ leader }, { name }) => [`${name(leader)} 发起撤销该租约的提案。`],
  votesSplit: ({ candidates }, w) => [
    `${names(candidates, w)} 都在得知对手的新任期之前发起了选举。`,
    '每个节点在一个任期里只有一票，而 Candidate 会投给自己。',
  ],
  unawareOfTerm: ({ member, term }, { name }) => [`${name(member)} 还不知道集群已进入任期 ${term}，所以仍以 Leader 自居。`],
  principle: ({ name }) => PRINCIPLES[name],
};

export const evidenceTexts: typeof english = {
  member: '节点',
  entry: (index) => `条目 ${index}`,
  obstacle: '障碍',
  replicas: { stored: '已落盘', unacknowledged: '已落盘，确认未送达', inMemory: '只在内存中', missing: '没有' },
  absences: (peer) => ({ down: '宕机', paused: '已挂起', cutOff: `与 ${peer} 不通` }),
  timeoutLength: '选举超时',
  timeLeft: '剩余时间',
  timer: '计时器到期',
  lastEntry: '最后的条目',
  vote: (isPreVote) => (isPreVote ? 'PreVote' : '投票'),
  timedOut: (isForced) => (isForced ? '手动触发' : '已超时'),
  lag: (time, candidate) =>
    time === 0 ? `与 ${candidate} 同时` : `比 ${candidate} ${time > 0 ? '晚' : '早'} ${duration(Math.abs(time))}`,
  leader: '原 Leader',
  position: (index, term) => (index === 0 ? '空日志' : `${index}，任期 ${term}`),
  forItself: '投给自己',
  forMember: (name) => `投给 ${name}`,
  weights: { decisive: '，凑成多数', late: '，当选时未计入' },
  refusals: { logBehind: '不投：自己的日志较新', leaderAlive: '忽略：认为 Leader 还在', staleTerm: '不投：自己的任期更高' },
  noVote: '未收到请求',
};
