/**
 * The Chinese sentences for each state that keeps a member from leading, an entry from committing, or a request from completing.
 */
import type { StateReason } from '../../view/index.ts';
import { duration, type SentenceTable } from '../en/whyWording.ts';
import { foundByCompare } from './compareResults.ts';
import { electionObstacle } from './diagnoses.ts';
import { snapshotNeed } from './headlineReasons.ts';
import { wordRequest } from './requestStates.ts';
import { againstQuorum, counted, entryAt, names, voteNoun } from './whyWording.ts';

export const whyStates: SentenceTable<StateReason> = {
  termFromDisk: ({ member, term }, { name }) => [
    `${name(member)} 启动时的任期是 ${term}，此后没见过更高的任期。`,
    '任期保存在磁盘上，重启后不会丢失。',
  ],
  notRunning: ({ member, isRemoved }, { name }) => [`${name(member)} ${isRemoved ? '已被移出集群，不再运行' : '没有在运行'}。`],
  paused: ({ member }, { name }) => [`${name(member)} 的进程被挂起，计时器不再走动，发来的消息都在排队。`],
  slowDisk: ({ member, took, isBlocking }, { name }) => [
    took === undefined
      ? `${name(member)} 的 fsync 卡住了，一直没有返回。`
      : `${name(member)} 正在等 fsync 返回，这次要花 ${duration(took)}。`,
    isBlocking
      ? 'fsync 返回之前，etcd 不发送 Raft 消息、不应用日志，Raft 的计时器也不走。'
      : 'fsync 返回之前，节点既不确认日志，也不投票。',
  ],
  learner: ({ member }, { name }) => [
    `${name(member)} 是 Learner。`,
    'Learner 只接收日志，提升为投票节点之前既不参选，也不计入多数派。',
  ],
  notVoter: ({ member }, { name }) => [`${name(member)} 在自己的配置里不是投票节点，所以不参选。`],
  campaigning: ({ member, isPreVote, granted, cast }, w) => [
    `${w.name(member)} 已收到 ${counted(granted, `张${voteNoun(isPreVote)}`, w)}，${againstQuorum(granted, '票')}。`,
    cast.members.length > granted.members.length
      ? `实际已有 ${counted(cast, '票', w)}投给 ${w.name(member)}，但选票要落盘并送达后才算数。`
      : '',
  ],
  firstTimer: ({ member, resetAt, dueAt, next }, { name, clock }) => [
    `${name(member)} 的选举计时器从 ${clock(resetAt)} 开始计时，${clock(dueAt)} 到期${next === undefined ? '' : `；其次是 ${name(next.member)}，${clock(next.dueAt)} 到期`}。`,
    '选举超时默认是随机的，这样通常在其他节点参选之前就已有 Candidate 当选。',
  ],
  laterTerm: ({ member, term, ahead, accepting, isUnanswered }, w) => [
    `${w.name(member)} 是任期 ${term} 的 Leader，但 ${names(ahead, w)} 已进入更高的任期，不再接受 ${w.name(member)} 的日志。`,
    `还认可这个 Leader 的只剩 ${counted(accepting, '个投票节点', w)}，${againstQuorum(accepting)}。` +
      (isUnanswered ? `未启用 PreVote 和 CheckQuorum 时，etcd 不作响应；按图 2 应当响应，${w.name(member)} 就会退位。` : ''),
  ],
  noQuorum({ member, reached, isOneWay }, w) {
    const isAlone = reached.members.every((voter) => voter === member);
    const [none, some] = isOneWay ? ['收不到', '只能收到'] : ['连不上', '只能连上'];
    const reach = isAlone ? `${none}其他任何投票节点` : `${some} ${counted(reached, '个投票节点', w)}`;
    return [`${w.name(member)} ${reach}${isOneWay ? '的响应' : ''}，${againstQuorum(reached)}。`];
  },
  noElection: ({ obstacle, remedies }, { advice }) => [electionObstacle(obstacle, false), advice(remedies)],
  reaches: ({ member, reached }, w) => [
    `${w.name(member)} 能连上 ${counted(reached, '个运行中的投票节点', w)}${reached.members.includes(member) ? '，其中包括自己' : ''}，${againstQuorum(reached)}。`,
    '每次选举和每次提交都需要多数派。',
  ],
  faultInEffect: ({ action, since }, w) => [`${w.action(action)}（${w.clock(since)}），这项故障一直没有解除。`],
  repeatedTimeouts: ({ member, count, until, term, lastTerm }, { name, clock }) => [
    `到 ${clock(until)} 为止，${name(member)} 连续 ${count} 次选举超时${lastTerm > term ? `，任期从 ${term} 起每竞选一次就加 1` : ''}。`,
  ],
  behind: ({ leader, member, match, last }, { name }) => [
    `${name(leader)} 的日志已写到索引 ${last}，但${match === 0 ? `本任期内还不知道 ${name(member)} 的日志匹配到哪里` : ` ${name(member)} 只确认到索引 ${match}`}。`,
    '提交只需要多数派，Leader 不会等所有节点。',
  ],
  needsSnapshot: (need) => [snapshotNeed(need), '该节点缺少的条目，Leader 上已经没有了。'],
  alarm: ({ alarm }) => [
    alarm === 'nospace'
      ? '如果一次写入会让数据库超出配额，节点就会触发 NOSPACE 告警。'
      : 'CORRUPT 告警表示某个节点的数据与其他节点不一致。',
    '告警通过 Raft 日志复制，解除之前对所有节点都有效。',
  ],
  leaderUnreachable: ({ member, leader, isRunning }, { name }) => [
    isRunning
      ? `${name(member)} 无法与 Leader ${name(leader)} 通信。`
      : `${name(member)} 以为 Leader 还是 ${name(leader)}，但 ${name(leader)} 没有在运行。`,
  ],

  timedOutLater: ({ winner, other, at, timeout, otherTimeout, left }, { name, clock }) => [
    timeout === 0
      ? `用户在 ${clock(at)} 触发了 ${name(winner)} 的选举超时。`
      : `${name(winner)} 这次的选举超时是 ${duration(timeout)}，在 ${clock(at)} 到期，比 ${name(other)} 早。`,
    `${name(other)} 的选举超时是 ${duration(otherTimeout)}，当时还剩 ${duration(left)}。`,
  ],
  outvoted({ winner, other, lag, isPreVote, granted }, w) {
    const when =
      lag === 0 ? `与 ${w.name(winner)} 同时` : `比 ${w.name(winner)} ${lag > 0 ? '晚' : '早'} ${duration(Math.abs(lag))} `;
    return [
      `${w.name(other)} ${when}超时，也参加了竞选。`,
      `但 ${w.name(other)} 只得到 ${counted(granted, `张${voteNoun(isPreVote)}`, w)}，${againstQuorum(granted, '票')}。`,
    ];
  },
  logBehind: ({ other, last, voter, voterLast, supporters }, w) => [
    `${w.name(other)} 的日志比 ${w.name(voter)} 旧，前者止于${entryAt(last)}，后者止于${entryAt(voterLast)}。`,
    `节点不会投给日志比自己旧的 Candidate，所以 ${w.name(other)} 最多得到 ${counted(supporters, '票', w)}，${againstQuorum(supporters, '票')}。`,
  ],
  stillLeader: ({ member, term }, { name }) => [`${name(member)} 仍以任期 ${term} 的 Leader 身份运行，而 Leader 不会发起选举。`],

  awaitsAcks: ({ leader, index, stored }, w) => [
    stored.members.length === 0
      ? `条目 ${index} 还没提交，因为 Leader ${w.name(leader)} 还没得到任何确认。`
      : `条目 ${index} 还没提交，因为 Leader ${w.name(leader)} 只得到 ${counted(stored, '个节点', w)}的确认，还不够多数派。`,
  ],
  olderTerm: ({ leader, leaderTerm, index, term, ownIndex }, { name }) => [
    `条目 ${index} 属于任期 ${term}，而 ${name(leader)} 是任期 ${leaderTerm} 的 Leader。`,
    `旧任期的条目即使已复制到多数派，也不能仅凭副本数提交，只能随 Leader 本任期的条目 ${ownIndex} 一起提交。`,
  ],
  commitStuck: ({ leader, leaderTerm, index, term }, { name }) => [
    `${name(leader)} 是任期 ${leaderTerm} 的 Leader，但第一个未提交的条目（索引 ${index}）属于任期 ${term}。`,
  ],
  committedWithLater: ({ index, term, by }) => [
    `提交条目 ${by.index} 时，之前的条目也一并提交，其中包括条目 ${index}。`,
    term < by.term ? `条目 ${index} 属于之前的任期 ${term}，只能这样间接提交。` : '',
  ],
  notOnLeader: ({ leader, leaderTerm, index, term }, { name }) => [
    `任期 ${leaderTerm} 的 Leader ${name(leader)} 没有这个条目（索引 ${index}，任期 ${term}）。`,
    '日志只从 Leader 流向 Follower，与 Leader 冲突的条目会被覆盖。',
  ],
  superseded: ({ index, term, byIndex, byTerm, isOfCall, isFinal }) => {
    const place = byIndex === index ? '同一索引处' : `索引 ${byIndex} 处`;
    if (!isFinal) return [`任期 ${term} 的条目 ${index} 与${place}已提交的条目冲突。`];
    const loss = `条目 ${index}（任期 ${term}）再也不会提交，因为${place}已提交了任期 ${byTerm} 的条目。`;
    return [isOfCall ? `这次写入已丢失，对应的${loss}etcd 不会就此通知客户端。` : loss];
  },
  noLeaderForEntry: ({ index, term }) => [
    `只有 Leader 能提交日志，而运行中的节点里没有任期 ${term} 或更高任期的 Leader。`,
    `只有持有条目 ${index} 的节点当选，这个条目才可能提交。`,
  ],

  waits({ state }) {
    const [, ...sentences] = wordRequest(state);
    return sentences;
  },
  notResent: ({ member }, { name }) => [`${name(member)} 不会重发提案，请求只能等到超时。`],
  awaitsCommitIndex: ({ member, commit }, { name }) => [
    `${name(member)} 的 commit index 还是 ${commit}，要等 Leader 通知才知道条目已提交。`,
  ],
  readPostponed: ({ leader, term }, { name }) => [
    `Leader ${name(leader)} 还没有提交过本任期（任期 ${term}）的条目。`,
    '提交之前，Leader 无法确定最新的 commit index，只能推迟读请求。',
  ],
  watching: ({ member }, { name }) => [`watch 只要不取消就一直有效。${name(member)} 每应用一次对相关 key 的修改，就推送一个事件。`],
  inProgress: ({ member }, { name }) => [`${name(member)} 已收到请求，还没处理完。`],
  reconnecting: () => ['客户端还没有为这个请求连上任何节点。'],
  compared: ({ compares }) => [
    compares.map((each) => `条件 ${each.text} ${each.result?.holds ? '成立' : '不成立'}（${foundByCompare(each)}）。`).join(''),
  ],
  mayStillCommit: () => ['这不代表写入失败，因为条目已经写进日志，只是尚未提交，持有该条目的 Leader 仍可能完成提交。'],
  committedAnyway: ({ index, at }, { clock }) => [`不过写入其实已经生效，条目 ${index} 已在 ${clock(at)} 提交。`],
};
