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
  const cause = shortageCause(shortage, total);
  return isPast && isStill ? spaced`集群仍然凑不齐多数派，因为${cause}。` : `${cause}，凑不齐多数派。`;
}

function shortageCause({ cause, names, have, needed, voters, hasLearner, side }: VoterShortage, total = ''): string {
  const isRest = cause === 'processes' && side === undefined && have + names.length === voters;
  const several = isRest ? '其余都' : `另有 ${names.length} 个`;
  const paused = names.length === 0 ? '' : `，${names.length === 1 ? `${names[0]} ` : several}已挂起`;
  const noun = hasLearner ? '投票节点' : '节点';
  switch (cause) {
    case 'processes':
      if (names.length === voters) return voters === 1 ? `${names[0]} 已挂起` : `${total || `这些${noun}`}都已挂起`;
      if (isRest && names.length === 1 && !total) return `${names[0]} 已挂起`;
      if (have === 0 && paused)
        return `${names.join('、')} 已挂起，${side === undefined ? '' : `${SIDES[side]}的`}其余${noun}都没有在运行`;
      if (have === 0) return `${side === undefined ? '' : `${SIDES[side]}中`}没有${noun}在运行`;
      return `${total && `${total}中`}只有 ${have} 个在运行${paused}`;
    case 'links':
      if (total) return `${total}中找不出 ${needed} 个能互相连通的${paused}`;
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
      if (voters === 1 && side === undefined && fact.cause === 'processes')
        return `唯一${hasLearner ? '有投票权' : ''}的节点${fact.names.length === 0 ? '没有在运行' : '已挂起'}`;
      const among = `${side === undefined ? '' : `${SIDES[side]}也要凑齐多数派。`}${voters} 个${hasLearner ? '有投票权的' : ''}节点`;
      // An unsafe switch makes half of the voters a quorum.
      const goal = 2 * needed > voters ? '凑齐多数派' : '做出决定';
      const state = fact.cause === 'processes' ? '在线' : '可用';
      const rule = needed === voters && voters > 1 ? `必须全部${state}才能${goal}` : `中要有 ${needed} 个才能${goal}`;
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

/** A run of this many consecutive members is named by its ends. */
const MIN_RUN = 4;

function starts({ verb, members, count }: Starts): string {
  const first = Number(members[0]?.slice(1));
  const isRun = members.length >= MIN_RUN && members.every((name, index) => name === memberName(first + index));
  const among = isRun ? `${members[0]} 至 ${members.at(-1)}` : members.join('、');
  const any = members.length === 2 ? members.join(' 或 ') : `${among} 中的任意 ${count} 个`;
  const targets = count === members.length ? members.join('、') : any;
  return verb === 'start' ? `启动 ${targets}` : spaced`让${targets}${verb === 'resume' ? '恢复运行' : '运行起来'}`;
}

/** These name no links, so that a remedy says each of them once. */
const REPAIRS: Partial<Record<ActionDescription['is'], string>> = {
  split: '修复分区',
  cut: '修复被切断的链路',
  slow: '把链路延迟恢复正常',
  loss: '关闭丢包模拟',
  duplicate: '关闭消息重复模拟',
  reorder: '关闭乱序模拟',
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
  if (fault === 'hold') return `放行被拦截的 ${types}`;
  if (fault === 'drop') return `停止丢弃 ${types}`;
  if (fault === 'dropNext') return `取消丢弃 ${types}`;
  if (fault === 'cut' && names.length > 0) return `修复 ${names.join(' 与 ')} 之间的链路`;
  return REPAIRS[fault] ?? `撤销“${active}”`;
}

/** Separates steps of which some may be unnecessary. `advice` introduces them as a list. */
const LIST_SEPARATOR = '；';

function allSteps(repairs: readonly string[], isMinimal: boolean, ask: string | undefined): string {
  const steps = ask === undefined ? repairs : [...repairs, `改连 ${ask}`];
  if (!isMinimal) return steps.join(LIST_SEPARATOR);
  const linked = steps.map((step, index) => {
    const hasSameVerb = step[0] === steps[index - 1]?.[0];
    if (hasSameVerb) return `再${step}`;
    return index > 0 && index === steps.length - 1 ? `并${step}` : step;
  });
  return linked.join('，');
}

/** A way of several steps has a sentence to itself, so that its steps are not taken for alternatives. */
function advice(ways: readonly string[], isPast: boolean): string {
  const main = ways.find((way) => way.includes('，') || way.includes(LIST_SEPARATOR)) ?? ways.join('，或者');
  const others = ways.includes(main) ? ways.filter((way) => way !== main) : [];
  const alternative = others.length === 0 ? '' : `也可以${others.join('，或者')}。`;
  if (main.includes(LIST_SEPARATOR))
    return `${isPast ? '重试之前，' : ''}可以试试这些办法（不一定都需要）：${main}。${alternative}`;
  return `${isPast ? `可以${main}，然后重试` : `请${main}`}。${alternative}`;
}

const WRITE_LOST = '这次写入已不可能提交。';
const AFTER_READ = '线性一致读需要 Leader 和多数派参与。如果只想读节点的本地数据，可以用 get --consistency=s。';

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
    const isWaiting = request?.type === 'readBlocked' || request?.type === 'proposed';
    const isStated = isWaiting && fact.type === 'fsync' && fact.blocked.join() === request.member;
    return isStated ? '' : `${obstacle(member, fact)}。`;
  },
  noMajority,
  faults,
  // Nothing stands between a cause and its repair, and a loss is not said after a fault that may not have caused it.
  order: (cause, repairs, outcome) => {
    const isFirst = outcome === WRITE_LOST || (repairs !== '' && outcome !== AFTER_READ);
    return isFirst ? [outcome, cause, repairs] : [cause, repairs, outcome];
  },
  repair,
  starts,
  allSteps,
  advice,
  rejoined: (member) => `${member} 后来已重新连上集群，请重试。`,
  retry: (member, isAtOnce, isPast) => {
    if (!isPast) return isAtOnce ? '请重新发送请求。' : '请重新发送请求，可能要多试几次。';
    return isAtOnce
      ? `命令结束时集群有 Leader，${member} 也能连上多数派，可以重试。`
      : `命令结束时 ${member} 能连上多数派，可以重试，但可能要多试几次。`;
  },
  afterRead: AFTER_READ,
};
