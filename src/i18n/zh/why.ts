/** Chinese messages of the explanations: their questions, labels and citations. The sentences are in the other `why` files. */
import { unreachable } from '../../base/index.ts';
import type { WhyQuestion } from '../../view/index.ts';
import type { why as english } from '../en/why.ts';
import type { Wording } from '../en/whyWording.ts';
import { whyEvents } from './whyEvents.ts';
import { whyStates } from './whyStates.ts';
import { evidenceTexts, whySummaries } from './whySummaries.ts';
import { ROLE_NAMES } from './whyWording.ts';

export const why: typeof english = {
  labels: {
    chain: '因果链，按时间顺序',
    allCauses: '全部原因',
    events: '经过',
    goTo: '跳到这一时刻',
    askedAt: (time) => `截至 ${time}`,
    items: { entry: '查看条目', call: '查看请求', member: '查看节点' },
    follow: '跳到这个事件',
    back: '返回',
    backTo: (time) => `返回 ${time}（Backspace）`,
    unlikePaper: '与论文的不同',
    compare: '关闭 PreVote 和 CheckQuorum 作对比',
  },
  option: (name, rule) => `当前开启了 ${name}。${rule}`,
  inFigure2: {
    stepsDown: (members) => `按论文图 2，${members} 会一直担任 Leader，直到发现更高的任期。`,
    requestIgnored: (members) => `按论文图 2，${members} 的投票请求会让接收方进入更高的任期。`,
    termKept: (members) =>
      `因此 ${members} 选举超时后没有直接增加任期。按论文图 2，每次选举超时都会增加任期，而 Leader 一旦发现更高的任期就会退位。`,
  },
  unknownMember: '新节点',
  sentenceSeparator: '',
  asOf: (time, text) => `${time} 时，${text}`,
  whyNot: (winner, term) => `任期 ${term} 为什么是 ${winner} 当选，而不是`,
  question,
  evidence: evidenceTexts,
  reasons: { ...whyEvents, ...whyStates, ...whySummaries },
};

const ENTRY_QUESTIONS = {
  committed: '为什么能提交？',
  uncommitted: '为什么没有提交？',
  overwritten: '为什么被丢弃？',
  superseded: '为什么再也无法提交？',
};

const CALL_QUESTIONS = {
  waiting: '在等什么？',
  open: '为什么还没结束？',
  read: '为什么得到这个结果？',
  ok: '为什么成功？',
  error: '为什么失败？',
  timeout: '为什么超时？',
  canceled: '为什么结束？',
};

const QUORUM_QUESTIONS = { reached: '能与哪些投票节点通信', missing: '为什么无法提交', outdated: '为什么无法在本任期提交' };

const VOTE_OUTCOMES = { granted: '得到同意', rejected: '被拒绝', ignored: '被忽略' };

function question(asked: WhyQuestion, { name }: Wording): string {
  switch (asked.type) {
    case 'role': {
      const { member, role } = asked;
      if (role === 'down' || role === 'paused') return `${name(member)} 为什么没有响应？`;
      return `${name(member)} 为什么是 ${role === 'learner' ? 'Learner' : ROLE_NAMES[role]}？`;
    }
    case 'roleChange':
      if (asked.change === 'follows') return `${name(asked.member)} 为什么承认 ${name(asked.leader)} 是 Leader？`;
      return `${name(asked.member)} 为什么${asked.change === 'steppedDown' ? '退位' : '发起选举'}？`;
    case 'campaign':
      if (asked.outcome === 'split') return `任期 ${asked.term} 的选票为什么被瓜分？`;
      return asked.outcome === 'won'
        ? `任期 ${asked.term} 为什么是 ${name(asked.member)} 当选？`
        : `${name(asked.member)} 为什么没有当选？`;
    case 'term':
      return `${name(asked.member)} 的任期为什么是 ${asked.term}？`;
    case 'election':
      return `任期 ${asked.term} 为什么是 ${name(asked.winner)} 当选，而不是 ${name(asked.other)}？`;
    case 'quorum':
      return `${name(asked.member)} ${QUORUM_QUESTIONS[asked.outcome]}？`;
    case 'noElection':
      return '为什么选不出 Leader？';
    case 'noMajority':
      return '为什么凑不成多数派？';
    case 'firstTimer':
    case 'noLeader':
      return '为什么还没选出 Leader？';
    case 'compare':
      return asked.holds ? '为什么走 success 分支？' : '比较条件为什么不成立？';
    case 'lag':
      return `${name(asked.member)} 为什么落后？`;
    case 'alarm':
      return '为什么有告警？';
    case 'faults':
      return '哪些故障正在生效？';
    case 'entry':
      return `${asked.write ?? `条目 ${asked.index}`}${asked.write?.endsWith('”') ? '' : ' '}${ENTRY_QUESTIONS[asked.state]}`;
    case 'call':
      return (asked.command ? `“${asked.command}”` : '这个请求') + CALL_QUESTIONS[asked.state];
    case 'vote':
      return `这个${asked.isPreVote ? ' PreVote ' : '投票'}请求为什么${VOTE_OUTCOMES[asked.outcome]}？`;
    case 'sent':
      return '为什么发送这条消息？';
    case 'messageFault':
      return '这条消息怎么了？';
    case 'lost':
      return '这条消息为什么丢失？';
    case 'watchEvent':
      return '为什么会推送这个 watch 事件？';
    case 'lease':
      return '这个租约为什么过期？';
    case 'event':
      return '为什么会发生这件事？';
    default:
      return unreachable(asked);
  }
}
