/** Chinese messages that explain why a request gets no response. */
import { durationText, memberName } from '../../base/index.ts';
import type {
  ActionDescription,
  Diagnosis,
  ElectionObstacle,
  MemberShortage,
  Obstacle,
  Starts,
  VoterShortage,
} from '../../view/index.ts';
import type { diagnoses as english } from '../en/diagnoses.ts';
import { faultClause } from './activeFaults.ts';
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
  const rule = side === undefined ? `凑不齐多数派（需要 ${needed} 个节点）` : '而新旧配置都要凑齐多数派';
  const ofSide = side === undefined ? '' : `${SIDES[side]}的`;
  if (have === (includesItself ? 1 : 0)) {
    const others = `${ofSide}${includesItself ? '其他' : '任何'}投票节点`;
    return `${member} ${isHeard ? `能发出消息，却收不到${others}的响应` : `连不上${others}`}，${rule}`;
  }
  const all = `${ofSide} ${voters} 个投票节点`;
  const itself = includesItself ? '算上自己也' : '';
  return `${member} ${isHeard ? `能发出消息，但${itself}只得到${all}中 ${have} 个的响应` : `${itself}只能连通${all}中的 ${have} 个`}，${rule}`;
}

export function noMajority(shortage: VoterShortage, isPast: boolean, isSimple: boolean, isStill = false): string {
  const { voters, side, hasLearner } = shortage;
  const ofSide = side === undefined ? '' : `${SIDES[side]}的 `;
  const voting = isSimple ? '有投票权的' : '投票';
  const total = `${ofSide}${voters} 个${hasLearner ? voting : ''}节点`;
  return `${shortageCause(shortage, total)}，${isPast && isStill ? '仍然' : ''}凑不齐多数派。`;
}

function shortageCause({ cause, names, have, needed, voters, hasLearner, side }: VoterShortage, total = ''): string {
  const paused = names.length === 0 ? '' : `，另有 ${names.length} 个已挂起`;
  const noun = hasLearner ? '投票节点' : '节点';
  switch (cause) {
    case 'processes':
      if (names.length === voters) return total ? `${total}${voters === 1 ? '' : '全都'}被挂起` : `${names.join('、')} 已被挂起`;
      if (have === 0 && paused)
        return `${names.join('、')} 已挂起，${side === undefined ? '' : `${SIDES[side]}的`}其余${noun}都没有在运行`;
      if (have === 0) return `${side === undefined ? '' : `${SIDES[side]}中`}没有${noun}在运行`;
      return `${total && `${total}中`}只有 ${have} 个在运行${paused}`;
    case 'links':
      if (total) return `${total}中能互相连通的不足 ${needed} 个${paused}`;
      return `${have === 1 ? `各${noun}互不连通` : `能互相连通的最多只有 ${have} 个`}${paused}`;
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
      // An unsafe switch makes half of the voters a quorum.
      const goal = 2 * needed > voters ? '凑齐多数派' : '做出决定';
      const rule = needed === voters && voters > 1 ? `必须全部在线才能${goal}` : `中要有 ${needed} 个才能${goal}`;
      return `${among}${rule}，${spaced`但${shortageCause(fact)}`}${hasLearner ? '。Learner 没有投票权' : ''}`;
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
  return verb === 'start' ? `启动 ${targets}` : spaced`让${targets}${verb === 'resume' ? '恢复运行' : '运行起来'}`;
}

/** These name no links, so that a remedy says each of them once. */
const REPAIRS: Partial<Record<ActionDescription['is'], string>> = {
  split: '修复分区',
  cut: '修复被切断的链路',
  slow: '把链路延迟恢复正常',
  loss: '取消丢包',
  duplicate: '取消消息重复',
  reorder: '取消消息乱序',
  workload: '停止后台负载',
};

function repair(
  fault: ActionDescription['is'],
  names: readonly string[],
  active: string,
  all: readonly ActionDescription[],
): string {
  const ownersOf = (part: string) => all.flatMap(({ is, members }) => (is.startsWith(part) ? members.map(memberName) : []));
  if (fault.startsWith('disk')) return `修复 ${ownersOf('disk').join('、')} 的磁盘`;
  if (fault.startsWith('clock')) return `校正 ${ownersOf('clock').join('、')} 的时钟`;
  if (fault === 'isolate') return `解除对 ${ownersOf('isolate').join('、')} 的隔离`;
  const types = [...new Set(all.filter(({ is }) => is === fault).map(({ text }) => text))].join('、');
  if (fault === 'hold') return `放行被扣留的 ${types}`;
  if (fault === 'drop' || fault === 'dropNext') return `停止丢弃 ${types}`;
  if (fault === 'cut' && names.length > 0) return `修复 ${names.join(' 与 ')} 之间的链路`;
  return REPAIRS[fault] ?? `撤销“${active}”`;
}

function allSteps(repairs: readonly string[], isMinimal: boolean, ask: string | undefined): string {
  const steps = ask === undefined ? repairs : [...repairs, `改连 ${ask}`];
  if (steps.length < 2) return steps.join('');
  return `${steps.slice(0, -1).join('，')}，并${steps.at(-1)}${isMinimal ? '' : '（未必每一步都需要）'}`;
}

/** Further clauses are only counted. */
const MAX_FAULT_CLAUSES = 3;

/** Leaves out the faults that the sentences before it have stated: that the member is absent, or that the leader is paused. */
function faults({ member, request, faults: all }: Diagnosis, isPast: boolean): string {
  const absent = request?.type === 'forwarded' && request.status === 'paused' ? request.to : member;
  const rest = all.filter(({ is, members }) => !['stop', 'shutdown', 'pause'].includes(is) || memberName(members[0]) !== absent);
  if (rest.length === 0) return '';
  const lead = rest.length < all.length ? `${isPast ? '报错时' : '目前'}还有其他故障` : `${isPast ? '报错时存在' : '当前'}故障`;
  return `${lead}：${faultClause(rest, MAX_FAULT_CLAUSES)}。`;
}

export const diagnoses: typeof english = {
  sentenceSeparator: '',
  listSeparator: '、',
  request: describeRequest,
  wordRequest,
  obstacle: (member, fact, _isPast, request) => {
    const isStated = request?.type === 'readBlocked' && fact.type === 'fsync' && fact.blocked.join() === request.member;
    return isStated ? '' : `${obstacle(member, fact)}。`;
  },
  electionObstacle,
  noMajority,
  faults,
  ending: (advice, outcome) => [outcome, advice],
  repair,
  starts,
  allSteps,
  advice: (ways, isPast) => `${isPast ? '可以' : '请'}${[...new Set(ways)].join('，或者')}${isPast ? '，然后重试' : ''}。`,
  rejoined: (member) => `${member} 后来已重新连上集群，请重试。`,
  retry: (member, isAtOnce, isPast) => {
    if (!isPast) return isAtOnce ? '请重新发送请求。' : '请重新发送请求，可能要多试几次。';
    return isAtOnce
      ? `命令结束时集群有 Leader，${member} 也能连上多数派，可以重试。`
      : `命令结束时 ${member} 能连上多数派，可以重试，但可能要多试几次。`;
  },
  pendingWrite: {
    open: '这次写入最终可能提交，也可能丢失。',
    safe: '无论谁当选，这次写入都不会丢失。',
    safeButBlocked: '无论谁当选，这次写入都不会丢失，但要等故障修复或重新选举后才能提交。',
    lost: '这次写入已不可能提交。',
    committed: '',
    none: '',
  },
  afterRead: '线性一致读需要 Leader 和多数派参与，若只想读节点的本地数据，可用 get --consistency=s。',
};
