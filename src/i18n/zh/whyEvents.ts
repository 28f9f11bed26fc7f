/** The Chinese sentences for each kind of event: what happened, then why. */
import type { EventReason, ReasonOf } from '../../view/index.ts';
import { duration, type Sentences, type SentenceTable } from '../en/whyWording.ts';
import { entries, names, ROLE_NAMES } from './whyWording.ts';

type MessageType = ReasonOf<'received'>['message'];

const MESSAGE_NAMES: Readonly<Partial<Record<MessageType, string>>> = {
  MsgApp: ' AppendEntries 请求',
  MsgAppResp: ' AppendEntries 响应',
  MsgHeartbeat: '心跳',
  MsgHeartbeatResp: '心跳响应',
  MsgVote: '投票请求',
  MsgVoteResp: '投票响应',
  MsgPreVote: ' PreVote 请求',
  MsgPreVoteResp: ' PreVote 响应',
  MsgSnap: '快照',
  MsgProp: '提案',
  MsgReadIndex: ' ReadIndex 请求',
  MsgReadIndexResp: ' ReadIndex 响应',
  MsgTransferLeader: ' Leader 转移请求',
  MsgTimeoutNow: ' TimeoutNow 消息',
};

/** A name that begins with a Latin letter includes the space before it. */
export function messageName(type: MessageType | undefined): string {
  return type === undefined ? '消息' : (MESSAGE_NAMES[type] ?? ` ${type} 消息`);
}

const ERROR_CAUSES: Readonly<Partial<Record<ReasonOf<'errorResponse'>['code'], string>>> = {
  noLeader: '这个请求要求集群有 Leader，而该节点当时不知道谁是 Leader。',
  leaderChanged: 'read index 还没确认，Leader 就变了。',
  proposalDropped: 'Leader 在转移期间或被移出集群后不接受提案。',
  learnerNotSupported: 'Learner 只处理 serializable 读和状态查询。',
  unhealthyCluster: '稳定连接的节点太少，此时做成员变更不安全。',
  noSpace: '存储已超出配额。',
  compacted: '这个 revision 已被压缩。',
  leaseNotFound: '租约已过期、已撤销或从未存在。',
  connectionLost: '响应到达之前，连接就断开了。',
};

const NOTICES = { unreachable: '不可达', snapshotLost: '没有确认收到快照', connected: '已连接', disconnected: '已断开' };
const ENDINGS = { ok: '成功', error: '失败', timeout: '超时', canceled: '已取消' };

export const whyEvents: SentenceTable<EventReason> = {
  start: () => ['集群启动。'],
  action: ({ action }, w) => [action.is === 'call' ? `客户端执行“${action.text}”。` : `用户操作：${w.action(action)}。`],
  cancelAction: () => ['客户端取消了请求。'],
  boot: ({ member, term, lastIndex, isRestart }, { name }) =>
    isRestart
      ? [`${name(member)} 重启。`, `从磁盘恢复后，任期是 ${term}，日志到索引 ${lastIndex} 为止。`]
      : [`${name(member)} 启动。`],
  stop({ member, how }, { name }) {
    const who = name(member);
    const failed = (cause: string) => `${who} 的数据目录为空，${cause}，因此 ${who} 以状态码 1 退出。`;
    const sentences = {
      crash: [`${who} 宕机。`, '只有已落盘的数据会保留。'],
      removed: [`${who} 被移出集群，进程退出。`],
      threw: [`${who} 异常退出。`],
      shutdown: [`${who} 收到 SIGTERM 后退出。`],
      panic: [
        `${who} 发生 panic。`,
        '该节点的日志不再满足 Raft 的假设。删除数据目录、强制建立新集群或打开不安全开关都可能导致这种情况。',
      ],
      alreadyBootstrapped: [failed(`其他节点却记得 ${who} 运行过`)],
      noPeers: [failed('又没能从其他节点取得节点列表')],
      notListed: [failed('节点列表里也没有该节点')],
    } as const;
    return sentences[how];
  },

  decided: ({ member, use }, w) => [w.decision(member, use)],

  electionTimer: ({ member }, { name }) => [`${name(member)} 的选举计时器超时。`],
  heartbeatTimer: ({ member }, { name }) => [`${name(member)} 的心跳计时器触发。`, 'Leader 定期发送心跳，防止 Follower 发起选举。'],
  tick: ({ member }, { name }) => [`${name(member)} 执行了一项定时任务。`],
  requestTimer: ({ member, waited }, { name }) => [`${name(member)} 等待 ${duration(waited)} 后放弃了这个请求。`],
  deadline: ({ waited }) => [`客户端等了 ${duration(waited)} 仍没收到响应，于是放弃。`],
  workloadRequest: ({ text }) => [`后台负载发出“${text}”。`],
  backoff: () => ['客户端等完了重试间隔。'],

  sent: ({ from, to, message, use }, w) => [
    `${w.name(from)} 向 ${w.name(to)} 发送${messageName(message)}。`,
    w.decision(from, use),
  ],
  received: ({ from, to, message, use }, w) => [
    `${w.name(to)} 收到 ${w.name(from)} 的${messageName(message)}。`,
    w.decision(to, use),
  ],
  peerSent: ({ from, to }, { name }) => [`${name(from)} 向 ${name(to)} 发送了一条非 Raft 消息。`],
  peerReceived: ({ from, to }, { name }) => [`${name(to)} 收到 ${name(from)} 的非 Raft 消息。`],
  lost({ from, to, message, how, since }, { name, clock }) {
    const why = {
      cut: `${name(from)} 到 ${name(to)} 的链路从 ${clock(since)} 起就已断开。`,
      cutInFlight: `消息还在途中，链路就在 ${clock(since)} 断开了。`,
      stopped: `接收方的进程已在 ${clock(since)} 停止。`,
      absent: '该节点没有在这个地址上运行。',
      dropped: `${clock(since)} 注入的故障丢弃了这条消息，发送方并不知情。`,
      lostAtRandom: `这条链路从 ${clock(since)} 起随机丢包。`,
      overflowed: `这条链路从 ${clock(since)} 起一直在拦截消息，缓冲区已满。`,
    };
    return [`${name(from)} 发给 ${name(to)} 的${messageName(message)}丢失了。`, why[how]];
  },
  messageFault({ from, to, message, effect, since }, { name, clock }) {
    const what = `${name(from)} 发给 ${name(to)} 的${messageName(message)}`;
    const sentences = {
      held: `${clock(since)} 注入的故障拦截了 ${what}。`,
      released: `${what}之前被拦截，现在已放行。`,
      delayed: `${clock(since)} 注入的故障延迟了 ${what}，后发的消息可能先到。`,
      reordered: `这条链路从 ${clock(since)} 起会打乱消息顺序，${what}被随机延迟。`,
      duplicated: `${clock(since)} 注入的故障把 ${what}多投递了一次，这就是多出来的那条。`,
    };
    return [sentences[effect]];
  },
  notice: ({ member, peer, notice }, { name }) => [`${name(member)} 发现 ${name(peer)} ${NOTICES[notice]}。`],

  roleChanged: ({ member, term, role }, { name }) => [`${name(member)} 在任期 ${term} 成为 ${ROLE_NAMES[role]}。`],
  follows: ({ member, term, leader }, { name }) => [
    `${name(member)} 承认 ${name(leader)} 是任期 ${term} 的 Leader。`,
    `${name(leader)} 发来了日志或心跳，而这两种消息只有 Leader 才会发。`,
  ],
  voteRecorded: ({ member, term, candidate }, { name }) => [
    `${name(member)} 把任期 ${term} 的选票投给 ${name(candidate)}，并记录下来。`,
  ],
  leaderRemoved: ({ member, term }, { name }) => [
    `任期 ${term} 的 Leader ${name(member)} 主动退位，成为 Follower。`,
    `新配置生效后，${name(member)} 不再是投票节点。`,
  ],
  startsAsFollower: ({ member, term }, { name }) => [
    `${name(member)} 以 Follower 身份启动，任期为 ${term}。`,
    '无论之前是什么角色，节点启动时都是 Follower。',
  ],

  appended: ({ member, term, index, last, isAtBoot }, { name }) => [
    `${name(member)} 追加了${entries(index, last)}（任期 ${term}）。`,
    isAtBoot ? '节点启动时从磁盘恢复日志，首次启动则写入初始配置。' : '',
  ],
  fsync: ({ member }, { name }) => [`${name(member)} 完成了一次 fsync。`],
  commitRaised: ({ member, index }, { name }) => [`${name(member)} 的 commit index 变为 ${index}。`],
  applied: ({ member, index }, { name }) => [`${name(member)} 的存储已更新到索引 ${index}。`],
  snapshot: ({ member, index }, { name }) => [`${name(member)} 保存了快照（索引 ${index}）。`, '有了快照，之前的条目就可以丢弃。'],
  compacted: ({ member, index }, { name }) => [`${name(member)} 压缩了索引 ${index} 及之前的日志。`, '这些条目已包含在快照里。'],
  config: ({ member, voters, isJoint }, w) => [
    `${w.name(member)} 切换到${isJoint ? '联合配置，新的' : '新配置，'}投票节点为 ${names(voters, w)}。`,
  ],
  leaseExpired({ member, lease, ttl, startedAt, expiredAt, isExtended, keys }, { name, clock }) {
    const since = isExtended
      ? `${name(member)} 在 ${clock(startedAt)} 接任 Leader 时重新计时，并额外宽限了一个选举超时的时长`
      : `计时从 ${clock(startedAt)} 创建或最后一次续约时算起`;
    return [
      `租约 ${lease}（TTL ${ttl}\u00a0s）在 ${clock(expiredAt)} 到期，${isExtended ? '此前 ' : ''}${since}。`,
      `Leader ${name(member)} 在随后的定期扫描中发现租约已过期，于是发起撤销提案${keys === 0 ? '' : `，关联的 ${keys} 个 key 会一并删除`}。`,
    ];
  },

  request: ({ member, text, attempt }, { name }) => [
    `客户端把“${text}”发往 ${name(member)}${attempt > 1 ? `（第 ${attempt} 次尝试）` : ''}。`,
  ],
  requestLost: ({ member }, { name }) => [`${name(member)} 没有在运行，请求未能送达。`],
  arrival: ({ member }, { name }) => [`请求到达 ${name(member)}。`],
  cancelArrived: ({ member }, { name }) => [`${name(member)} 得知客户端已取消请求。`],
  proposal: ({ member, isInternal, use }, w) => [
    `${w.name(member)} 为${isInternal ? '一次内部写入' : '这次写入'}发起提案。`,
    w.decision(member, use),
  ],
  readIndex: ({ member, isRetry }, { name }) => [
    `${name(member)} ${isRetry ? '再次' : ''}请求 read index。`,
    '线性一致读必须能读到请求发出前已提交的所有写入。',
  ],
  readConfirmed: ({ member, index }, { name }) => [
    `${name(member)} 拿到了 read index，值为 ${index}。`,
    'Leader 已确认自己的身份仍然有效。',
  ],
  response({ member, after, index }, { name }): Sentences {
    if (after === 'local') return [`${name(member)} 返回响应。`];
    return after === 'apply'
      ? [`${name(member)} 应用条目 ${index} 后返回响应。`]
      : [`${name(member)} 响应了读请求。`, `Leader 确认的 read index 是 ${index}，而 ${name(member)} 已经应用了这个条目。`];
  },
  errorResponse: ({ member, code, text }, { name }) => [`${name(member)} 返回错误“${text}”。`, ERROR_CAUSES[code] ?? ''],
  watchRefused: ({ member, text }, { name }) =>
    text.endsWith('range is empty')
      ? [
          `两个参数表示一个范围，而这个范围是空的，所以 ${name(member)} 拒绝了这个 watch。`,
          '第一个参数是起点，第二个是终点（不含），所以终点必须排在起点之后。',
        ]
      : [`${name(member)} 取消了这个 watch，原因是“${text}”。`],
  watchEvent: ({ member, key, isDelete, revision, index }, { name }) => [
    `${name(member)} 向 watcher 推送 ${key} 的 ${isDelete ? 'DELETE' : 'PUT'} 事件（revision ${revision}）。`,
    index > 0 ? `刚应用的条目 ${index} 修改了 watch 范围内的 key。` : 'watcher 的进度落后于存储，所以节点补发了之前的变更。',
  ],
  delivery: ({ member }, { name }) => [`客户端收到 ${name(member)} 推送的消息。`],
  attemptFailed: ({ member, code, text }, { name }) => [
    `客户端${member === 0 ? '的这次请求' : `这次发往 ${name(member)} 的请求`}失败，错误是“${text}”。`,
    ERROR_CAUSES[code] ?? '',
  ],
  callEnded: ({ outcome }) => [`请求${ENDINGS[outcome]}。`],
};
