/** Chinese messages that explain why a request gets no response. */
import { durationText } from '../../base/index.ts';
import type { ActionDescription, ElectionObstacle, MemberShortage, Obstacle, Starts, VoterShortage } from '../../view/index.ts';
import type { diagnoses as english } from '../en/diagnoses.ts';
import { spaced } from './clientName.ts';
import { describeRequest, wordRequest } from './requestStates.ts';

const SIDES = { old: '旧配置', new: '新配置' };

function obstacle(member: string, fact: Obstacle): string {
  switch (fact.type) {
    case 'removed':
      return `${member} 已被移出集群`;
    case 'learner':
      return `${member} 是 Learner，只处理 get --consistency=s、endpoint status 等少数请求`;
    case 'stopped':
      return `${member} 没有在运行`;
    case 'paused':
      return `${member} 已挂起`;
    case 'fsync':
      return `${fact.blocked.join('、')} 卡在 fsync 上`;
    case 'link':
      return fact.lost === 'to' ? `${member} 连不上 Leader ${fact.leader}` : `${member} 收不到 Leader ${fact.leader} 的消息`;
    case 'election': {
      const { cause, isChange } = fact;
      const verdict = cause.type !== 'tooFew' && cause.claims.length > 0 ? '集群选不出 Leader。' : '';
      return `${verdict}${electionFact(cause)}${isChange ? '。提升、添加或移除节点也是写入，同样需要多数派' : ''}`;
    }
    case 'quorum':
      return tooFewReached(member, fact);
  }
}

export function tooFewReached(member: string, { side, have, includesItself, voters, needed, isHeard }: MemberShortage): string {
  const all = `${side === undefined ? '' : SIDES[side]} ${voters} 个投票节点`;
  const some = `${have} 个${includesItself ? '（含自己）' : ''}`;
  const rule = side === undefined ? `而多数派需要 ${needed} 个` : '而新旧配置都要凑齐多数派';
  return `${member} ${isHeard ? `能发出消息，但${all}中只有 ${some}响应` : `只能连通${all}中的 ${some}`}，${rule}`;
}

export function noMajority(shortage: VoterShortage, isPast: boolean, isSimple: boolean, isStill = false): string {
  const { voters, side, hasLearner } = shortage;
  const ofSide = side === undefined ? '' : `${SIDES[side]}的 `;
  const voting = isSimple ? '有投票权的' : '投票';
  const total = `${ofSide}${voters} 个${hasLearner ? voting : ''}节点`;
  return `${shortageCause(shortage, total)}，${isPast && isStill ? '仍然' : ''}凑不齐多数派。`;
}

function shortageCause({ cause, names, have, needed, hasLearner, side }: VoterShortage, total = ''): string {
  const paused = names.length === 0 ? '' : `，${have === 0 ? '' : '另'}有 ${names.length} 个已挂起`;
  const noun = hasLearner ? '投票节点' : '节点';
  switch (cause) {
    case 'processes':
      if (have === 0) return `${side === undefined ? '' : `${SIDES[side]}中`}没有${noun}在运行${paused}`;
      return `${total && `${total}中`}只有 ${have} 个在运行${paused}`;
    case 'links':
      if (total) return `${total}中能互相连通的不足 ${needed} 个${paused}`;
      return `${have === 1 ? `${noun}之间都连不通` : `能互相连通的最多只有 ${have} 个`}${paused}`;
    case 'stalledDisk':
      return `${names.join('、')} 的磁盘卡住了`;
    case 'slowDisk':
      return `${names.join('、')} 的磁盘太慢，还在等落盘`;
  }
}

function electionFact(fact: ElectionObstacle): string {
  switch (fact.type) {
    case 'tooFew': {
      const { needed, voters, side, hasLearner } = fact;
      const among = `${side === undefined ? '' : `${SIDES[side]}也要凑齐多数派。`}${voters} 个${hasLearner ? '有投票权的' : ''}节点`;
      return `${among}的多数派是 ${needed} 个，${spaced`但${shortageCause(fact)}`}${hasLearner ? '。Learner 没有投票权' : ''}`;
    }
    case 'unpromoted':
      return `${fact.names.join('、')} 还不知道自己已有投票权，无法发起选举${fact.oldLogs.length === 0 ? '' : `，而 ${fact.oldLogs.join('、')} 的日志又不够新`}`;
    case 'oldLogs':
      return `只有 ${fact.names.join('、')} 能连通多数派，但日志不够新`;
    case 'slow':
      return `投票往返需要 ${durationText(fact.roundTrip)}，而选举计时器过 ${durationText(fact.minTimeout)} 到 ${durationText(fact.maxTimeout)} 就会超时`;
  }
}

export function electionObstacle(fact: ElectionObstacle, _isPast: boolean): string {
  return `${electionFact(fact)}。`;
}

function starts({ verb, members, count }: Starts): string {
  const any = members.length === 2 ? members.join(' 或 ') : `${members.join('、')} 中的任意${'一两三四五'[count - 1] ?? count}个`;
  const targets = count === members.length ? members.join('、') : any;
  if (verb === 'resume') return `让 ${targets}${targets.endsWith('个') ? '' : ' '}恢复运行`;
  return `${verb === 'start' ? '启动' : '启动或恢复'} ${targets}`;
}

function repair(fault: ActionDescription['is'], names: readonly string[], active: string): string {
  switch (fault) {
    case 'diskSlow':
    case 'diskStall':
      return `修复 ${names[0]} 的磁盘`;
    case 'split':
      return '修复分区';
    case 'isolate':
      return `修复 ${names[0]} 的链路`;
    case 'cut':
      return names.length === 0 ? '修复切断的链路' : `修复 ${names.join(' 与 ')} 之间的链路`;
    default:
      return `撤销“${active}”`;
  }
}

export const diagnoses: typeof english = {
  sentenceSeparator: '',
  listSeparator: '、',
  request: describeRequest,
  wordRequest,
  obstacle: (member, fact) => `${obstacle(member, fact)}。`,
  electionObstacle,
  noMajority,
  faults: (named, more, isPast) =>
    `${isPast ? '报错时存在' : '当前'}故障：${named.join('；')}${more > 0 ? `；另有 ${more} 项故障` : ''}。`,
  repair,
  starts,
  allSteps: (repairs, isMinimal, ask) =>
    `${[...repairs, ...(ask === undefined ? [] : [`改连 ${ask}`])].join('，并')}${isMinimal ? '' : '（不一定每项都需要）'}`,
  advice: (ways, isPast) => `${isPast ? '可以' : '请'}${ways.join('，或')}。`,
  rejoined: (member) => `${member} 后来已重新连上集群，请重试。`,
  retry: (member, isAtOnce, isPast) => {
    if (!isPast) return isAtOnce ? '请重新发送。' : '请重新发送，可能要试几次。';
    return isAtOnce
      ? `命令结束时，${member} 能连上 Leader 和多数派，可以重试。`
      : `命令结束时，${member} 能连上多数派。请重试，可能要试几次。`;
  },
  pendingWrite: {
    open: '这次写入可能提交，也可能丢失。',
    safe: '无论谁当选，这次写入都不会丢失。',
    safeButBlocked: '无论谁当选，这次写入都不会丢失，但要等故障修复或重新选举后才能提交。',
    lost: '这次写入已不可能提交。',
    committed: '',
    none: '',
  },
  afterRead: '线性一致读依赖 Leader 和多数派；get --consistency=s 可直接读节点的本地存储。',
};
