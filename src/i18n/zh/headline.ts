/** Chinese messages of the headline, which describes the cluster's state and explains it. */
import { unreachable } from '../../base/index.ts';
import type {
  ClientOperation,
  ClusterActivity,
  Explanation,
  LeaderStatus,
  Rationale,
  VoteRejection,
} from '../../view/explainHeadline.ts';
import type { headline as english } from '../en/headline.ts';

const NUMBERS = ['零', '一', '两', '三', '四', '五', '六', '七', '八', '九'];
const WORK: Readonly<Record<ClientOperation, string>> = { put: '写入', delete: '删除', read: '读取' };

export const headline: typeof english = {
  statement: ({ said: status, note }: Explanation) =>
    note === undefined ? describeLeader(status) : `${describeLeader(status)}${describeActivity(note, status)}`,
  said: describeLeader,
  why,
  refused,
  seconds,
};

function describeLeader(status: LeaderStatus): string {
  switch (status.type) {
    case 'leads':
      return `${status.leader} 是任期 ${status.term} 的 Leader。`;
    case 'twoLeaders':
      return `${number(status.leaders)}个成员都认为自己是 Leader，${status.able ? `只有 ${status.current} 能提交` : '但都无法提交'}。`;
    case 'cutOffLeader':
      return `${status.leader} 仍是任期 ${status.term} 的 Leader，但无法提交。`;
    case 'nobodyYet':
      return '还没有 Leader。';
    case 'nobody':
      return status.stopped === undefined ? '没有 Leader。' : `Leader ${status.stopped} 已${status.isPaused ? '暂停' : '停止'}。`;
    case 'noQuorum':
      return '选不出 Leader：能互相通信的成员不足多数派。';
    default:
      return unreachable(status);
  }
}

function describeActivity(note: ClusterActivity, status: LeaderStatus): string {
  switch (note.type) {
    case 'rehearses':
      return `${list(note.candidates)} 正在为任期 ${note.term} 发起预投票。`;
    case 'campaigns':
      return `${note.candidate} 在任期 ${note.term} 请求投票。`;
    case 'rivals':
      return `${list(note.candidates)} 都在竞选任期 ${note.term} 的 Leader。`;
    case 'nobodyWon':
      return `任期 ${note.term} 无人当选。`;
    case 'notElected':
      return `${note.candidate} 请求投票未果。`;
    case 'timersRun':
      return status.type === 'nobodyYet' ? '所有成员都在等待选举超时。' : '其余成员在等待选举超时。';
    case 'firstEntry':
      return '它的第一个条目正在复制。';
    case 'asked':
      return `一个${WORK[note.work]}请求已发出。`;
    case 'copied':
      return `一次${WORK[note.work]}正在复制。`;
    case 'checked':
      return '一个读取请求正在等待确认。';
    case 'committed':
      return `一次${WORK[note.work]}已提交。`;
    case 'answered':
      return `一个${WORK[note.work]}请求已应答。`;
    case 'waits':
      return `一个${WORK[note.work]}请求在等待。`;
    case 'replaces':
      return `它正在覆盖 ${list(note.members)} 上的条目 ${note.index}。`;
    case 'catchesUp':
      return `${note.member}${note.isLearner ? '（learner）' : ' '}正在追赶日志。`;
    case 'handsOver':
      return `它正把领导权移交给 ${note.to}。`;
    case 'alarm':
      return note.alarm === 'nospace' ? '存储已满，所有 put 都被拒绝。' : '成员的存储不一致，所有写入都被拒绝。';
    case 'joint':
      return '新旧两套成员配置并存。';
    case 'stopped':
      return `${list(note.members)} 已停止。`;
    case 'paused':
      return `${list(note.members)} 已暂停。`;
    case 'joining':
      return `${list(note.members)} 尚未启动。`;
    case 'threw':
      return `${list(note.members)} 出错了。`;
    case 'cutOff':
      if (note.mute.length === 0) return `${list(note.deaf)} 收不到它的消息。`;
      return `${note.deaf.length === 0 ? '' : `${list(note.deaf)} 收不到它的消息，`}它收不到 ${list(note.mute)} 的消息。`;
    case 'linksCut':
      return `有${number(note.count)}条链路已切断。`;
    default:
      return unreachable(note);
  }
}

function why(reason: Rationale): string {
  switch (reason.type) {
    case 'calm':
      return `它每秒向其他成员发送十次心跳。${voters(reason)}中任意${number(reason.spare)}个故障，集群仍可用。`;
    case 'alone':
      return '只有一个投票成员：写入它自己的磁盘就算提交。';
    case 'spare':
      return spare(reason);
    case 'tooFew':
      return `${number(reason.members)}个成员中需要${number(reason.needed)}个同意，但${together(reason.reached)}。无法提交新的写入，已提交的不会丢失。`;
    case 'firstTimer':
      return `收不到 Leader 心跳的成员，选举超时后会请求投票。${reason.member} 将最先超时。`;
    case 'rehearsal':
      return `先预投票（PreVote）：有${number(reason.needed)}个成员愿意投票，${reason.candidate} 才会增加任期、正式竞选。${reason.granted === 0 ? '目前还没有' : `目前：${number(reason.granted)}个`}。`;
    case 'votes':
      return votes(reason);
    case 'refused':
      return refused(reason.refused);
    case 'splitVotes':
      return splitVotes(reason);
    case 'firstEntry':
      return `新 Leader 先写一个空条目（no-op），之前的条目随它一起提交。${counted(reason)}`;
    case 'sent':
      return `请求正从控制台发往 ${reason.member}。`;
    case 'passedOn':
      return `${reason.member} 是 Follower，把请求转发给 ${reason.leader}。`;
    case 'cannotPass':
      return `${reason.member} 无法转发请求：它到 ${reason.leader} 的链路已切断。`;
    case 'lostOnWay':
      return `${reason.member} 转发了这个请求，但它在途中丢失了。不会有人重发，客户端只能等到超时。`;
    case 'notRunning':
      return `${reason.member} 没有运行，无法应答。`;
    case 'knowsNoLeader':
      return `${reason.member} 不知道谁是 Leader，请求只能在那里等待。`;
    case 'counting':
      return counting(reason);
    case 'readChecks':
      return `${reason.leader} 先向多数派确认自己仍是 Leader，这样读到的就不会是旧值。`;
    case 'onMajority':
      return onMajority(reason);
    case 'resigns': {
      if (reason.silence === 0) return `${reason.old} 还不知道多数派已选出 ${reason.current}。`;
      const silent = `${reason.old} 已有 ${seconds(reason.silence)}没有收到多数派的回应`;
      return `${silent}${reason.soon ? '，即将退位' : ''}。多数派已选出 ${reason.current}。`;
    }
    case 'learns':
      return `${reason.from} 的下一条消息会让 ${reason.old} 得知任期 ${reason.term}，它随即退位。`;
    case 'silent': {
      const reach = reason.isHeard
        ? `多数派能收到 ${reason.leader} 的消息，但应答丢失：它需要${number(reason.needed)}个投票成员的应答，只有${number(reason.reached)}个（含自己）`
        : `${reason.leader} 需要${number(reason.needed)}个投票成员，只能联系到${number(reason.reached)}个（含自己）`;
      return reason.silence === 0 ? `${reach}。` : `${reach}，已有 ${seconds(reason.silence)}没有收到多数派的回应。`;
    }
    case 'neverCommitted':
      return `任期 ${reason.term} 的条目 ${reason.index} 从未提交，因此以 ${reason.leader} 的日志为准。`;
    case 'lags':
      return `${reason.member} 有 ${reason.last} 个条目中的 ${reason.has} 个，${reason.leader} 正在补发其余的。`;
    case 'snapshot':
      return `${reason.member} 缺少的条目已被压缩，${reason.leader} 改为发送索引 ${reason.index} 处的快照。`;
    case 'handsOver':
      return `${reason.to} 的日志已经完整，不必等待选举超时，可以立即竞选：下一个任期是 ${reason.term + 1}。`;
    case 'joint':
      return `变更完成之前，旧配置中的${number(reason.old)}个成员和新配置中的${number(reason.new)}个成员都必须同意。`;
    case 'alarm':
      return reason.alarm === 'nospace'
        ? '读取和删除照常。先用 compaction 和 defrag 腾出空间，再执行 alarm disarm，才能继续 put。'
        : '读取照常。执行 alarm disarm 之前不再写入。';
    case 'goesOn':
      return '集群的其余成员照常运行。';
    default:
      return unreachable(reason);
  }
}

function together(reached: number): string {
  if (reached === 0) return '它们都没有运行';
  return reached === 1 ? '没有一个能联系到其他成员' : `最多只有${number(reached)}个能互相通信`;
}

function onMajority({ index, needed, asked, follows, isDeaf, spreads }: Extract<Rationale, { type: 'onMajority' }>): string {
  const mayAnswer = follows ? `，${asked} 应用它之后就可以应答` : `，${asked} 可以应答了`;
  const then = asked === undefined ? '' : isDeaf ? `，但 ${asked} 收不到 Leader 的消息，还无从得知` : mayAnswer;
  return `条目 ${index} 已写入至少${number(needed)}块磁盘${then}。${spreads ? '其余成员随后得知。' : ''}`;
}

function refused(reason: VoteRejection): string {
  switch (reason.type) {
    case 'newerLog': {
      const { voter, term, index, candidate, candidateTerm, candidateIndex } = reason;
      return term === candidateTerm
        ? `${voter} 拒绝投给 ${candidate}：它的日志到索引 ${index}，${candidate} 的只到 ${candidateIndex}。`
        : `${voter} 拒绝投给 ${candidate}：它的最后一个条目属于任期 ${term}，${candidate} 的属于任期 ${candidateTerm}。`;
    }
    case 'voted':
      return `${reason.voter} 拒绝投给 ${reason.candidate}：它在任期 ${reason.term} 已投给${reason.vote === reason.voter ? '自己' : ` ${reason.vote}`}。`;
    case 'laterTerm':
      return `${reason.voter} 拒绝投给 ${reason.candidate}：它已在任期 ${reason.term}，而 ${reason.candidate} 竞选的是任期 ${reason.asked}。`;
    case 'leads':
      return `${reason.voter} 忽略了 ${reason.candidate} 的请求：它自己就是 Leader。`;
    case 'hearsLeader': {
      const { voters, leader, candidate, ago, isAnswered } = reason;
      const heard = seconds(Math.ceil(ago / 100_000) * 100_000);
      return `${list(voters)} ${isAnswered ? `拒绝投给 ${candidate}` : `忽略了 ${candidate} 的请求`}：${heard}内刚收到过 Leader ${leader} 的消息。`;
    }
    default:
      return unreachable(reason);
  }
}

function voters({ members, learners }: { readonly members: number; readonly learners: number }): string {
  return `${number(members)}个${learners === 0 ? '成员' : '投票成员'}`;
}

function spare(reason: Extract<Rationale, { type: 'spare' }>): string {
  const { running, needed } = reason;
  if (reason.spare > 0) {
    return running === reason.members
      ? `${voters(reason)}中需要${number(needed)}个同意：任意${number(reason.spare)}个故障，集群仍可用。`
      : `${voters(reason)}中还有${number(running)}个在运行，需要${number(needed)}个：再有任意${number(reason.spare)}个故障，集群仍可用。`;
  }
  return running === needed
    ? `${voters(reason)}中还有${number(running)}个在运行，一个都不能少：再有一个故障就无法提交。`
    : `${voters(reason)}中需要${number(needed)}个同意：${reason.vital.join(' 或 ')} 一旦故障，就凑不齐多数派。`;
}

function votes(reason: Extract<Rationale, { type: 'votes' }>): string {
  const has = ['自己的一票正在写入磁盘', '已有自己的一票'][reason.granted] ?? `已有${number(reason.granted)}票`;
  const coming = reason.coming.length === 0 ? '' : `，${list(reason.coming)} 的票在途中`;
  const unaware = reason.unaware.length === 0 ? '' : `${list(reason.unaware)} 还不知道这个任期。`;
  return `${reason.candidate} 需要${number(reason.needed)}票：${has}${coming}。${unaware}`;
}

function splitVotes({ candidates, needed, isOver, next }: Extract<Rationale, { type: 'splitVotes' }>): string {
  const given = candidates.every(({ votes }) => votes === 1)
    ? `${list(candidates.map(({ name }) => name))} 都投给了自己`
    : candidates.map(({ name, votes }) => `${name} 得${number(votes)}票`).join('，');
  if (!isOver) return `${given}，而当选需要${number(needed)}票。若没有变化，这个任期就无人当选。`;
  return `${given}，而当选需要${number(needed)}票。${next === undefined ? '' : `接下来 ${next} 将最先超时，再次请求投票。`}`;
}

function counting(reason: Extract<Rationale, { type: 'counting' }>): string {
  if (reason.spare === 0 || reason.needed === 1) return counted(reason);
  return `${counted(reason)}凑齐之后，失去任意${number(reason.spare)}块磁盘也不会丢失它。`;
}

/** 按 Leader 已知的计数：实际写入的磁盘可能更多。 */
function counted(reason: Extract<Rationale, { type: 'counting' | 'firstEntry' }>): string {
  if (reason.needed === 1) return '写入这一块磁盘就算提交。';
  return `${reason.leader} 需要${number(reason.needed)}块磁盘的确认，${reason.counted === 0 ? '还没有收到' : `已有${number(reason.counted)}块`}。`;
}

function number(count: number): string {
  return NUMBERS[count] ?? String(count);
}

function seconds(time: number): string {
  return `${(time / 1_000_000).toFixed(1)} 秒`;
}

function list(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join('、')} 和 ${names.at(-1)}`;
}
