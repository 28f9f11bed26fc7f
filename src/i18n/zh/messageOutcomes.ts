/** The Chinese sentence that says what has become of messages that the user has dropped, delayed or repeated. */
import type { ArrivalOutcome, FlightKind, LossOutcome, MessageOutcome } from '../../view/index.ts';
import { type messageOutcomes as english, MAX_OUTCOME_NAMES } from '../en/messageOutcomes.ts';
import { spaced } from './clientName.ts';

const NOUNS: Readonly<Record<FlightKind, readonly [term: string, plain?: string]>> = {
  append: ['AppendEntries', '消息'],
  commit: ['AppendEntries', '消息'],
  ack: ['确认'],
  reject: ['拒绝响应'],
  heartbeat: ['心跳'],
  heartbeatAck: ['心跳响应'],
  preVote: ['PreVote 请求', '试探投票请求'],
  preVoteGranted: ['PreVote 赞成票', '试探赞成票'],
  preVoteRefused: ['反对票'],
  vote: ['投票请求'],
  voteGranted: ['选票'],
  voteRefused: ['反对票'],
  snapshot: ['快照', '消息'],
  timeoutNow: ['TimeoutNow', '消息'],
  forward: ['转发请求'],
  readIndex: ['ReadIndex 请求', '读请求'],
  readIndexAnswer: ['ReadIndex 响应', '响应'],
  other: ['消息'],
};

const FAULTS = { late: '迟到', repeated: '重复' };

function oldTerm({ terms }: MessageOutcome): string {
  return terms === undefined ? '任期已经过时' : `任期 ${terms.message} 已过时，当前是任期 ${terms.receiver}`;
}

/** Each outcome has what the receiver did with the message, and the clause after it. */
const ARRIVALS: Readonly<Record<ArrivalOutcome, (outcome: MessageOutcome) => readonly [verb: string, clause: string]>> = {
  oldTerm: (outcome) => ['忽略了', `：${oldTerm(outcome)}`],
  rejectedOldTerm: (outcome) => ['拒绝了', `：${oldTerm(outcome)}`],
  electionOver: () => ['忽略了', '：那一轮投票已经结束'],
  notLeader: () => ['忽略了', '：自己已不是 Leader'],
  afterCommit: () => ['没有等待', '，此前已经提交了条目'],
  counted: () => ['忽略了', '：此前已经计入'],
  hasEntries: () => ['收到', '，但已有这些条目，不再追加'],
  sameVote: () => ['收到', '，响应与上次相同，仍只算一票'],
  voted: () => ['没有同意', '：已经投过票'],
  newerLog: () => ['没有同意', '：对方的日志太旧'],
  hearsLeader: () => ['没有同意', '：已经有 Leader'],
  nothingNew: () => ['收到', '，其中没有新信息'],
  noRead: () => ['收到', '，但已没有读请求在等待'],
  down: () => ['没有收到', '：当时已宕机'],
  restarted: () => ['没有收到', '：期间重启过'],
  timerReset: () => ['收到', '，照常重置计时器'],
  handled: ({ kind }) => (kind === 'voteGranted' ? ['计入了', '：那次选举还没有结束'] : ['照常处理了', '']),
};

const LOSSES: Readonly<Record<LossOutcome, (outcome: MessageOutcome) => string>> = {
  notResent: () => 'Raft 不会重发',
  retried: () => '超时后重新发起了竞选',
  campaignFailed: () => '这次竞选没有成功',
  resent: ({ kind }) => `Leader 稍后重发了${kind === 'snapshot' ? '数据' : '条目'}`,
  otherVotes: () => '但其余选票已经足够',
  otherAcks: () => '但其余确认已达到多数派',
  next: ({ kind }) => `但下一条${kind === 'heartbeat' ? '及时' : '已经'}送达`,
  laterCommit: () => '但后续消息告知了提交进度',
  notNeeded: () => '但当时已经用不上',
};

function names(members: readonly string[]): string {
  return members.length > MAX_OUTCOME_NAMES ? `${members.length} 个节点` : members.join('、');
}

export const messageOutcomes: typeof english = {
  sentence(outcome, { isSimple }) {
    const [term, plain = term] = NOUNS[outcome.kind];
    const noun = spaced`${outcome.isMixed ? '部分' : ''}${isSimple ? plain : term}`;
    const from = names(outcome.senders);
    const to = names(outcome.receivers);
    if (outcome.fault === 'lost') return spaced`${from}发给${to}的${noun}丢失了，${LOSSES[outcome.outcome](outcome)}。`;
    const [verb, clause] = ARRIVALS[outcome.outcome](outcome);
    return spaced`${to}${verb}${from}${FAULTS[outcome.fault]}的${noun}${clause}。`;
  },
  othersNotListed: '同类情况不再列出。',
  name: (fault, kind) => spaced`${FAULTS[fault]}的${NOUNS[kind][0]}`,
  labels: {
    oldTerm: '任期过时，忽略',
    rejectedOldTerm: '任期过时，拒绝',
    electionOver: '投票已结束，忽略',
    notLeader: '已不是 Leader，忽略',
    afterCommit: '此前已提交',
    counted: '此前已计入',
    hasEntries: '已有这些条目',
    sameVote: '仍是同一票',
    voted: '已投过票',
    newerLog: '日志太旧',
    hearsLeader: '已有 Leader',
    nothingNew: '没有新信息',
    noRead: '已没有读请求',
    down: '已宕机',
    restarted: '已重启',
    timerReset: '重置计时器',
    handled: '照常处理',
  },
};
