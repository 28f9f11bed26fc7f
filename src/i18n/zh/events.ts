/** Chinese sentences and short labels of sequence events, and the event list's controls. */
import type { events as english } from '../en/events.ts';
import { spaced } from './clientName.ts';

const entries = (first: number, last: number) => `条目 ${first === last ? last : `${first}–${last}`}`;

const ROLES = { follower: 'Follower', preCandidate: 'PreCandidate', candidate: 'Candidate', leader: 'Leader' };

export const events: typeof english = {
  sentences: (parts) => `${parts.join('。')}。`,
  withDetails: (text, details) => `${text}（${details.join('，')}）`,
  term: (term) => `任期 ${term}`,
  workload: { title: '后台负载', start: '后台负载', within: '后台负载' },

  message: {
    append: ({ from, to, index, count }) => `${from} 向 ${to} 发送 AppendEntries，携带${entries(index - count + 1, index)}`,
    commit: ({ from, to }) => `${from} 用不带条目的 AppendEntries 向 ${to} 同步 commit index`,
    ack: ({ from, to, index }) =>
      index === 0 ? `${from} 响应了 ${to}，但没有确认任何条目` : `${from} 向 ${to} 确认日志已匹配到索引 ${index}`,
    reject: ({ from, to, index }) => `${from} 拒绝 ${to} 的 AppendEntries，因为日志在索引 ${index} 处不匹配`,
    heartbeat: ({ from, to, carriesRead }) => `${from} 向 ${to} 发送心跳${carriesRead ? '，为读请求确认自己仍是 Leader' : ''}`,
    heartbeatAck: ({ from, to, carriesRead }) => `${from} 响应 ${to} ${carriesRead ? '为读请求发出' : ''}的心跳`,
    preVote: ({ from, to }) => `${from} 向 ${to} 请求 PreVote`,
    preVoteGranted: ({ from, to }) => `${from} 同意 ${to} 的 PreVote 请求`,
    preVoteRefused: ({ from, to }) => `${from} 拒绝 ${to} 的 PreVote 请求`,
    vote: ({ from, to }) => `${from} 向 ${to} 发送 RequestVote`,
    voteGranted: ({ from, to }) => `${from} 同意投票给 ${to}`,
    voteRefused: ({ from, to }) => `${from} 拒绝投票给 ${to}`,
    snapshot: ({ from, to }) => `${from} 向 ${to} 发送 InstallSnapshot`,
    timeoutNow: ({ from, to }) => `${from} 为转移 Leader，让 ${to} 立即发起选举`,
    forward: ({ from, to }) => `${from} 把提案转发给 ${to}`,
    readIndex: ({ from, to }) => `${from} 向 ${to} 请求 read index`,
    readIndexAnswer: ({ from, to }) => `${from} 向 ${to} 返回 read index`,
    other: ({ from, to }) => `${from} 向 ${to} 发送节点间消息`,
  },
  lost: {
    cut: () => '链路已切断，消息丢失',
    stopped: (to) => `${to} 没有在运行，消息丢失`,
    dropped: () => '消息因故障注入被丢弃',
    lostAtRandom: () => '链路随机丢包，消息丢失',
    overflowed: () => '链路拦截的消息已达上限，消息丢失',
  },
  effects: {
    held: '消息被拦截在链路上',
    released: '消息先被拦截，后被放行',
    delayed: '消息被延迟',
    reordered: '消息被随机延迟，可能被后发的消息超过',
    duplicated: '这是网络产生的重复消息',
  },
  request: (client, text, to) => spaced`${client}向 ${to} 发送“${text}”`,
  response: {
    ok: (from, client, text) => spaced`${from} 对${client}的“${text}”返回 OK`,
    compareFailed: (from, client, text) => spaced`比较条件不成立，${from} 对${client}的“${text}”返回 FAILURE`,
    error: (from, client, text) => spaced`${from} 对${client}的“${text}”返回错误`,
    stream: (from, client, text) => spaced`${from} 通过“${text}”的流向${client}推送一条消息`,
  },
  abort: {
    timeout: (client, text) => spaced`${client}等待“${text}”的响应超时`,
    canceled: (client, text) => spaced`${client}取消“${text}”`,
  },

  role: {
    changes: (name, predicates) => `${name} ${predicates.join('，')}`,
    is: (role, term) => `当前是 ${ROLES[role]}（任期 ${term}）`,
    becomes: (role, term) => `成为 ${ROLES[role]}（任期 ${term}）`,
    stepsDown: (term) => `转为 Follower（任期 ${term}）`,
    movesTo: (term) => `进入任期 ${term}`,
    votesFor: (name) => `投票给 ${name}`,
    votesForItself: '投票给自己',
    follows: (name) => `跟随 ${name}`,
    losesLeader: '不再知道谁是 Leader',
  },
  boot: (name) => `${name} 的进程启动`,
  stop: {
    crash: (name) => `${name} 宕机`,
    shutdown: (name) => `${name} 收到 SIGTERM 后退出`,
    panic: (name) => `${name} 发生 panic`,
    alreadyBootstrapped: (name) => `${name} 此前已初始化过，因此启动失败`,
    noPeers: (name) => `${name} 得不到其他节点的响应，启动失败`,
    notListed: (name) => `${name} 不在集群中，启动失败`,
    threw: (name) => `${name} 因内部错误停止`,
    removed: (name) => `${name} 已被移出集群，进程退出`,
  },
  append: (name, first, last, term) => `${name} 向日志追加${entries(first, last)}（任期 ${term}）`,
  truncate: (name, index) => `${name} 删除索引 ${index} 及之后的冲突条目`,
  fsync: (name, index) => `${name} 的日志已落盘到索引 ${index}（fsync）`,
  commit: (name, index) => `${name} 把 commit index 推进到 ${index}`,
  apply: (name, index, revision) => `${name} 已应用到条目 ${index}，当前 revision 为 ${revision}`,
  snapshot: (name, index) => `${name} 安装截至索引 ${index} 的快照`,
  compact: (name, index) => `${name} 把日志压缩到索引 ${index}`,
  fault: (done) => `用户操作：${done}`,

  label: {
    entries,
    index: (index) => `索引 ${index}`,
    granted: '同意',
    rejected: '拒绝',
    read: 'ReadIndex',
    lost: '丢失',
    effects: { held: '拦截', released: '已放行', delayed: '延迟', reordered: '延迟', duplicated: '重复' },
    peer: '节点间消息',
    response: { ok: 'OK', compareFailed: 'FAILURE', error: '错误', stream: '流消息' },
  },
  mermaidTooLarge: (length, limit) =>
    `Mermaid 文本有 ${length} 个字符，超过了 Mermaid 默认的上限 ${limit}（maxTextSize），请缩小时间范围。`,

  list: {
    title: '事件',
    help: '按方向键选择事件，按 Enter 查看详情，按 Shift+Enter 或双击跳到该时刻。',
    member: (shown) => `节点：${shown}`,
    allMembers: '全部节点',
    find: '在事件中查找',
    findShort: '查找',
    count: (count) => `${count} 个事件`,
    searching: '查找中…',
    none: '没有符合筛选条件的事件。',
    follow: '回到当前时刻',
    copy: '复制',
    copyAll: '把列出的事件复制为文本',
    copied: (count) => `已复制 ${count} 个事件`,
    notCopied: '浏览器不允许复制',
  },
};
