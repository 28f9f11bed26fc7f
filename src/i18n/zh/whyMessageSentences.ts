/** Chinese sentences about messages between members: why one was sent, and what its receiver did with it. */
import { unreachable } from '../../base/index.ts';
import type { ReasonOf } from '../../view/index.ts';
import type { Sentences, Wording } from '../en/whyWording.ts';
import { entries, position, ROLE_NAMES, voteNoun } from './whyWording.ts';

type MessageType = ReasonOf<'received'>['message'];

const MESSAGE_NAMES: Readonly<Partial<Record<MessageType, string>>> = {
  MsgApp: ' AppendEntries 请求',
  MsgAppResp: ' AppendEntries 响应',
  MsgHeartbeat: '心跳',
  MsgHeartbeatResp: '心跳响应',
  MsgVote: '投票请求',
  MsgVoteResp: '投票响应',
  MsgPreVote: 'PreVote 请求',
  MsgPreVoteResp: 'PreVote 响应',
  MsgSnap: '快照',
  MsgProp: '转发提案',
  MsgReadIndex: ' ReadIndex 请求',
  MsgReadIndexResp: ' ReadIndex 响应',
  MsgTransferLeader: ' Leader 转移请求',
  MsgTimeoutNow: ' TimeoutNow 消息',
};

/** A name that begins with a Latin letter includes the space before it. */
export function messageName(type: MessageType | undefined): string {
  return type === undefined ? '消息' : (MESSAGE_NAMES[type] ?? ` ${type} 消息`);
}

export function sent({ from, to, message }: ReasonOf<'sent'>, { name }: Wording): Sentences {
  const [a, b] = [name(from), name(to)];
  const { type, term, index, logTerm, reject } = message;
  switch (type) {
    case 'MsgApp':
      return message.entries > 0
        ? [
            `${a} 向 ${b} 发送${entries(index + 1, index + message.entries)}。`,
            'Leader 从每个 Follower 的 nextIndex 开始发送日志。',
          ]
        : [
            `${a} 向 ${b} 发送空的 AppendEntries，commit index 为 ${message.commit}。`,
            `它同时检查双方日志在${position({ term: logTerm, index })}处是否一致。`,
          ];
    case 'MsgAppResp':
      if (reject) return [`${a} 拒绝了 ${b} 的 AppendEntries。`, `它的日志在索引 ${index} 处与 Leader 不一致。`];
      return index === 0
        ? [`${a} 告诉 ${b}：自己的任期是 ${term}。`]
        : [`${a} 向 ${b} 确认已收到索引 ${index} 为止的日志。`, 'Follower 要先落盘才能确认。'];
    case 'MsgHeartbeat':
      return message.hasContext
        ? [`${a} 为读请求向 ${b} 发送心跳。`, `收到多数派的响应，就能确认自己仍是任期 ${term} 的 Leader。`]
        : [`${a} 向 ${b} 发送心跳。`, `心跳会重置 ${b} 的选举计时器，让 ${a} 继续担任任期 ${term} 的 Leader。`];
    case 'MsgHeartbeatResp':
      return [`${a} 响应了 ${b} 的心跳。`, 'Leader 靠这些响应判断自己是否还连着多数派。'];
    case 'MsgVote':
    case 'MsgPreVote':
      return [
        `${a} 向 ${b} 请求任期 ${term} 的${voteNoun(type === 'MsgPreVote')}。`,
        `请求会发给每个投票节点，并附上自己最后一个条目：${position({ term: logTerm, index })}。`,
      ];
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return [`${a} 向 ${b} 发出${messageName(type)}：${reject ? '拒绝' : '同意'}。`];
    case 'MsgSnap':
      return [`${a} 向 ${b} 发送快照（索引 ${index}）。`, `${b} 接下来需要的日志已被压缩。`];
    case 'MsgProp':
      return [`${a} 把提案转发给 ${b}。`, '只有 Leader 能追加新日志。'];
    case 'MsgReadIndex':
      return [`${a} 向 ${b} 请求 read index。`, '只有 Leader 知道最新的 commit index。'];
    case 'MsgReadIndexResp':
      return [`${a} 告诉 ${b}：read index 是 ${index}。`, `${b} 应用到这个条目后即可响应读请求。`];
    case 'MsgTimeoutNow':
      return [`${a} 通知 ${b} 立即发起选举。`, `正在转移 Leader，${b} 的日志已经追平。`];
    default:
      return [`${a} 向 ${b} 发送${messageName(type)}。`];
  }
}

const DROP_REASONS = {
  noLeader: '它不知道谁是 Leader',
  transfer: '当时正在转移 Leader',
  removed: '它已被移出集群',
  tooLarge: '未提交的条目太多',
};

export function received({ from, to, message, check }: ReasonOf<'received'>, { name }: Wording): Sentences {
  const [a, b] = [name(from), name(to)];
  const what = `${a} 的${messageName(message)}`;
  const arrived = `${b} 收到 ${what}。`;
  switch (check?.type) {
    case undefined:
    case 'threw':
      return [arrived];
    case 'staleTerm':
      return [`${b} 没有接受 ${what}。`, `消息的任期 ${check.term} 低于 ${b} 的任期 ${check.currentTerm}。`];
    case 'higherTerm':
      return [arrived, `消息的任期 ${check.term} 高于 ${b} 的任期 ${check.currentTerm}。`];
    case 'appendAccepted':
      return [`${b} 接受了 ${what}。`, `双方日志在${position(check.prev)}处一致。`];
    case 'prevMissing':
      return [`${b} 拒绝了 ${what}。`, `prevLogIndex 是 ${check.prev.index}，而它的日志只到索引 ${check.lastIndex}。`];
    case 'prevMismatch':
      return [
        `${b} 拒绝了 ${what}。`,
        `它的条目 ${check.prev.index} 属于任期 ${check.ownTerm}，而 prevLogTerm 是 ${check.prev.term}。`,
      ];
    case 'belowCommit':
      return [arrived, `prevLogIndex ${check.prev.index} 小于它的 commit index ${check.commit}，所以只回报 commit index。`];
    case 'heartbeatAccepted':
      return [arrived, '它随即重置了选举计时器。'];
    case 'snapshotInstalled':
      return [arrived, `它的日志里没有快照的最后一条：${position(check.snapshot)}。`];
    case 'snapshotIgnored':
      return [
        `${b} 没有安装 ${what}。`,
        check.reason === 'notMember' ? `快照的配置里没有 ${b}。` : `它已经有条目 ${check.snapshot.index}。`,
      ];
    case 'ackCounted':
      return [`${b} 收到 ${a} 对索引 ${check.after.matchIndex} 的确认。`, `此时多数派已落盘到${position(check.quorumAt)}。`];
    case 'staleAck':
      return [arrived, `${a} 的 matchIndex 已经是 ${check.matchIndex}，无需更新。`];
    case 'backedOff':
      return [
        `${b} 得知 ${a} 在索引 ${check.rejectedIndex} 处不匹配。`,
        `它把 ${a} 的 nextIndex 从 ${check.before.nextIndex} 调整为 ${check.after.nextIndex}。`,
      ];
    case 'staleRejection':
      return [`${b} 忽略了 ${a} 针对索引 ${check.rejectedIndex} 的过时拒绝。`];
    case 'heartbeatAcked':
      return [arrived, `下次 CheckQuorum 会把 ${a} 算作活跃节点。`];
    case 'proposalAppended':
      return [arrived, `它是 Leader，把提案追加到索引 ${check.index}。`];
    case 'forwarded':
      return [`${b} 把 ${what}转给了 ${name(check.lead)}。`, '它自己不是 Leader。'];
    case 'dropped':
      return [`${b} 丢弃了 ${what}：${DROP_REASONS[check.reason]}。`];
    case 'readAccepted':
      return [arrived, `它把当前的 commit index ${check.index} 记为 read index。`];
    case 'readPostponed':
      return [`${b} 推迟处理 ${what}。`, `它还没有提交过任期 ${check.term} 的日志。`];
    case 'readIndexKnown':
      return [`${b} 从 ${a} 得到 read index ${check.index}。`, `当时它已应用到索引 ${check.applied}。`];
    case 'transfer':
      return [`${b} ${check.isAccepted ? '接受' : '忽略'}了把 Leader 转移给 ${name(check.transferee)} 的请求。`];
    case 'timeoutNow':
      return [arrived, check.isCampaigning ? '它立即发起选举。' : '它此时无法参选。'];
    case 'voteCounted':
      return [
        `${b} 收到 ${what}：${check.isGranted ? '同意' : '拒绝'}。`,
        `目前 ${check.tally.granted.length} 票同意，${check.tally.rejected.length} 票拒绝。`,
      ];
    case 'wrongRole':
      return [`${b} 忽略了 ${what}。`, `${ROLE_NAMES[check.role]} 不处理这种消息。`];
    case 'unknownSender':
      return [`${b} 忽略了 ${what}。`, `它的配置里没有 ${a}。`];
    default:
      return unreachable(check);
  }
}
