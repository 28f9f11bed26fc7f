/** The two Chinese lines of a step: who does what, and the values that it has compared. */
import { memberName as name } from '../../base/index.ts';
import {
  type ComparisonSign,
  type CountMark,
  countedEntry,
  countedMembers,
  countOf,
  type IndexRange,
  type RuleUseOf,
  ruleUseIn,
  tallyOf,
} from '../../view/index.ts';
import type { steps as english } from '../en/steps.ts';
import {
  backUpMethodOf,
  isMajority,
  matchedEntryOf,
  type StepActTexts,
  type StepLines,
  type StepUseTexts,
  type StepWording,
} from '../en/stepWording.ts';
import { duration } from '../en/whyWording.ts';
import { spaced } from './clientName.ts';
import { entries as entriesBetween } from './whyWording.ts';

const names = (members: readonly number[]): string => members.map(name).join('、');
const entries = ({ first, last }: IndexRange): string => entriesBetween(first, last);
const preVote = ({ words }: StepWording): string => words('PreVote', '试探投票');

const SIDES = { old: '旧配置', new: '新配置' };

function share({ counts }: Pick<CountMark, 'counts'>, unit = '个'): string {
  const parts = counts.map(({ have, voters, side }) => spaced`${side ? SIDES[side] : ''}${voters} ${unit}中的 ${have} ${unit}`);
  return parts.join('和');
}

function timeout(use: RuleUseOf<'followerTimeout' | 'candidateTimeout'>, w: StepWording): StepLines {
  const election = ruleUseIn(w.decision, 'startElection');
  const next = election ? `竞选任期 ${election.term}` : spaced`发起${preVote(w)}`;
  const large = spaced`${w.all.names}${use.rule === 'candidateTimeout' ? '再次' : ''}超时，${next}。`;
  const who = w.same.names;
  if (use.isForced) return [large, `${who} 的超时是人为触发的。`];
  if (use.rule === 'candidateTimeout') return [large, `${who} 在 ${duration(use.timeout)} 内没有胜出。`];
  if (use.leader === 0) return [large, `${who} 不知道谁是 Leader，${duration(use.timeout)} 的计时器已到期。`];
  return [large, `${who} 已有 ${duration(use.silence)} 没收到 Leader ${name(use.leader)} 的消息。`];
}

function vote({ isGranted, isPreVote }: RuleUseOf<'voteUpToDate'>, { all, from }: StepWording): string {
  if (isPreVote) return spaced`${all.names}${isGranted ? '愿意' : '不愿'}投票给 ${from}`;
  return spaced`${all.names}${isGranted ? '投票给' : '拒绝'} ${from}`;
}

function lastEntries({ candidateLast: theirs, ownLast: own }: RuleUseOf<'voteUpToDate'>, { same, from }: StepWording): string {
  if (own.index === 0) return `${same.names} 的日志为空，任何日志都够新。`;
  if (theirs.index === 0) return `${from} 的日志为空，而 ${same.names} 有 ${own.index} 个条目。`;
  if (theirs.term !== own.term) return `先比末尾条目的任期：${from} 是 ${theirs.term}，${same.names} 是 ${own.term}。`;
  if (theirs.index === own.index) return `${from} 和 ${same.names} 的日志都止于条目 ${own.index}（任期 ${own.term}）。`;
  return `${same.names} 和 ${from} 的末尾任期都是 ${own.term}，再比长度：${from} 是 ${theirs.index}，${same.names} 是 ${own.index}。`;
}

const oldTerm = ({ term, currentTerm }: RuleUseOf<'voteTerm' | 'appendTerm' | 'snapshotTerm'>, { same, from }: StepWording) =>
  `${from} 发来的是任期 ${term}，而 ${same.names} 已在任期 ${currentTerm}。`;

function commit(use: RuleUseOf<'leaderCommit'>, { all }: StepWording): StepLines {
  const count = countOf(use);
  const { before, after, currentTerm, quorumAt } = use;
  if (after === before)
    return [
      `${all.names} 还不能提交旧任期的条目 ${count.index}。`,
      spaced`已有${share(count)}确认，但条目属于任期 ${quorumAt.term}，而 ${all.names} 领导的是任期 ${currentTerm}。`,
    ];
  const earlier = after > before + 1 ? `${entries({ first: before + 1, last: after - 1 })} 也随之提交。` : '';
  const size = isMajority(count) ? '达到多数派' : spaced`即${share(count)}`;
  return [`${all.names} 提交条目 ${after}。`, `已计入 ${names(countedMembers(use, count.index))}，${size}。${earlier}`];
}

const BACK_UP_METHODS = {
  byOne: '，因为双方的日志在那里不匹配。',
  byHint: '：根据拒绝消息中的提示，一次跳过不可能匹配的条目。',
  toMatch: '，紧接在已确认的条目之后。',
};

const DROPPED = { noLeader: '不知道谁是 Leader', removed: '已被移出集群', tooLarge: '积压了太多未提交的日志' };

const uses: StepUseTexts = {
  persist: ({ entries: saved }, { all }) => [
    spaced`${all.names}把${saved ? entries(saved) : '自己的状态'}写入了磁盘。`,
    '落盘之后，节点才会给出确认。',
  ],

  followerTimeout: timeout,
  candidateTimeout: timeout,
  startElection: ({ term }, w) => [
    spaced`${w.all.names}通过${preVote(w)}，竞选任期 ${term}。`,
    '先投票给自己，再向其他节点请求选票。',
  ],
  voteTerm: (use, w) => [
    spaced`${w.all.names}${ruleUseIn(w.decision, 'ignoredOldVote') ? '忽略' : '拒绝'} ${w.from}：对方的任期过旧。`,
    oldTerm(use, w),
  ],
  voteOnce: ({ votedFor, term, isKept }, { all, from, decision, isNeutral }) => [
    spaced`${all.names}${ruleUseIn(decision, 'preVote') ? '不愿投票给' : '拒绝'} ${from}：${isKept && !isNeutral ? '在更早的任期' : ''}已投票给${votedFor === decision.member ? '自己' : name(votedFor)}。`,
    `每个节点在任期 ${term} 只有一票。`,
  ],
  leaderKnown: ({ leader }, { all, from }) => [spaced`${all.names}拒绝 ${from}：已有 Leader。`, `${name(leader)} 已赢得这个任期。`],
  voteUpToDate: (use, w) => [`${vote(use, w)}：${use.isGranted ? '对方的日志够新' : '自己的日志比对方新'}。`, lastEntries(use, w)],
  winElection({ term, tally, config }, { all, decision }) {
    const noOp = ruleUseIn(decision, 'noOp');
    return [
      spaced`${all.names}${all.isPlural ? '各' : ''}以${share(tallyOf(config, tally.granted), '票')}赢得任期 ${term}。`,
      `${name(decision.member)} 的选票来自 ${names(tally.granted.toSorted())}。${noOp ? `随即追加空条目 ${noOp.entry.index}。` : ''}`,
    ];
  },
  campaignLost: ({ tally }, { all, words }) => [
    `${all.names} 放弃竞选：反对的节点太多。`,
    `少了 ${names(tally.rejected.toSorted())} 就无法胜出，于是立即转回 Follower${words('，这与图 2 不同', '')}。`,
  ],
  leaderFound: ({ term }, { all, from }) => [spaced`${all.names}放弃竞选，跟随 Leader ${from}。`, `${from} 已赢得任期 ${term}。`],
  higherTerm: ({ term, currentTerm, role }, { all, same, from }) => [
    role === 'StateFollower'
      ? spaced`${all.names}进入更高的任期 ${term}。`
      : spaced`${all.names}看到更高的任期 ${term}，转为 Follower。`,
    `${from} 的消息带有任期 ${term}，而 ${same.names} 原本在任期 ${currentTerm}。`,
  ],
  checkQuorum(use, { all, from, decision, words }) {
    if (use.step === 'checked')
      return [
        `${all.names} 卸任 Leader：能联系上的节点太少。`,
        `在${words('一个选举超时', '限定时间')}内，活跃的节点只有 ${names(use.active)}。`,
      ];
    return [
      spaced`${all.names}忽略 ${from}：${use.leader === decision.member ? '自己就是 Leader' : `仍在跟随 ${name(use.leader)}`}。`,
    ];
  },

  clientCommand({ entries: appended, term }, { all, decision, entryOf }) {
    const followers = ruleUseIn(decision, 'replicate')?.sent.map(({ to }) => to) ?? [];
    const small = `条目记下当前任期 ${term}${followers.length > 0 ? `，并发往 ${names(followers)}` : ''}。`;
    const entry = appended.first === appended.last ? entryOf(term, appended.last) : undefined;
    if (entry?.isExpiry) return [`租约已过期，${all.names} 追加${entries(appended)} 来撤销该租约。`, small];
    return [`Leader ${all.names} 追加${entries(appended)}${entry ? `：${entry.command}` : ''}。`, small];
  },
  forwarding: (use, { all }) =>
    use.step === 'forwarded'
      ? [`${all.names} 把请求转发给 ${name(use.leader)}：只有 Leader 能决定。`, 'Follower 不能独自处理这个请求。']
      : [`${all.names} 丢弃请求：${DROPPED[use.reason]}。`, ''],
  replicate({ sent: [first] }, { all, words }) {
    if (first === undefined) return [`${all.names} 发送条目。`];
    const start = first.entries.first;
    return [
      `${all.names} 发送 ${name(first.to)} 尚未确认的${entries(first.entries)}。`,
      words(`${name(first.to)} 的 nextIndex 是 ${start}。`, `从条目 ${start} 起继续发送。`),
    ];
  },
  appendTerm: (use, w) =>
    use.isAnswered
      ? [spaced`${w.all.names}拒绝旧任期的 Leader ${w.from}。`, oldTerm(use, w)]
      : [spaced`${w.all.names}忽略旧任期的 Leader ${w.from}。`],
  appendPrev({ prev, ownTerm, lastIndex }, { all, same, from, words }) {
    const place = words(`prevLogIndex ${prev.index}`, `条目 ${prev.index}`);
    if (ownTerm !== undefined)
      return [
        spaced`${all.names}拒绝：条目 ${prev.index} 与 Leader 的不同。`,
        spaced`在${place} 处，${from} 是任期 ${prev.term}，${same.names} 是任期 ${ownTerm}。`,
      ];
    const end = lastIndex === 0 ? '的日志为空' : `只有 ${lastIndex} 个条目`;
    return [
      spaced`${all.names}拒绝：自己没有条目 ${prev.index}。`,
      spaced`${from} 要求${place} 处是任期 ${prev.term}，而 ${same.names} ${end}。`,
    ];
  },
  appendFailed(use, { all, decision, words }) {
    const follower = name(use.follower);
    const lowered = words(`${follower} 的 nextIndex `, '发送起点');
    return [
      `${all.names} 被 ${follower} 拒绝，退到条目 ${use.nextIndex} 重试。`,
      `${lowered}退到 ${use.nextIndex}${BACK_UP_METHODS[backUpMethodOf(use, decision)]}`,
    ];
  },
  appendNew({ sent, appended = sent }, w) {
    const match = matchedEntryOf(w.decision);
    const large = spaced`${w.all.names}追加${entries(appended)}`;
    if (match === undefined) return [`${large}。`, `${w.from} 从头发送日志，无需匹配前一个条目。`];
    return [`${large}：条目 ${match.index} 匹配。`, `条目 ${match.index} 与 ${w.from} 的一样，都属于任期 ${match.term}。`];
  },
  appendConflict({ conflict, removed }, w) {
    if (conflict === undefined || removed === undefined) return [spaced`${w.all.names}保留原有条目。`];
    const match = matchedEntryOf(w.decision);
    const matches = match ? `条目 ${match.index}（任期 ${match.term}）匹配。` : '';
    return [
      spaced`${w.all.names}替换掉冲突的${entries(removed)}。`,
      `${matches}在条目 ${conflict.index} 处，${w.from} 是任期 ${conflict.term}，${w.same.names} 原本是 ${conflict.ownTerm}。`,
    ];
  },
  appendSucceeded: ({ follower, matchIndex }, { all }) => [`${all.names} 认定 ${name(follower)} 确认了条目 ${matchIndex}。`],
  leaderCommit: commit,
  appendCommit: ({ after }, { all, from, words }) => [
    spaced`${all.names}从 ${from} 得知条目 ${after} 已提交。`,
    `${from} 的消息${words('带来了 commit index', '说明了已提交到哪里')}。`,
  ],
  heartbeat: ({ to }, { all }) => [`Leader ${all.names} 发送心跳，以免其他节点超时。`, `心跳发往 ${names(to)}。`],
  separateHeartbeats: (_use, { all, from }) => [
    spaced`${all.names}收到 Leader 的心跳，重置计时器。`,
    `${from} 的心跳不带条目，也不比较日志。`,
  ],

  snapshotSend: ({ to, firstIndex }, { all, words }) => [
    `${all.names} 改向 ${name(to)} 发送${words('快照', '全部数据')}。`,
    `${name(to)} 需要条目 ${firstIndex} 之前的日志，而 ${all.names} 已不再保留。`,
  ],
  snapshotTerm: (use, w) => [spaced`${w.all.names}忽略旧任期的 Leader ${w.from}。`, oldTerm(use, w)],
  snapshotRetain: ({ snapshot }, { all }) => [`${all.names} 保留日志：其中已包含条目 ${snapshot.index}。`],
  snapshotReplace: ({ snapshot, lastIndex }, { all, from, words }) => [
    `${all.names} 用 ${from} 的${words('快照', '数据')}替换自己的日志。`,
    `其中包含到条目 ${snapshot.index} 为止的内容，而原有日志只到 ${lastIndex}。`,
  ],

  readIndex(use, { all, from, words }) {
    if (use.step === 'postponed') return [`${all.names} 暂缓读请求，先等任期 ${use.term} 的条目提交。`];
    if (use.step === 'confirmed') return [`${all.names} 确认了自己仍是 Leader。`, `${from} 的响应凑够了所需数量，读请求可以继续。`];
    const needed = words(`read index 是 ${use.index}`, `这次读取必须看到条目 ${use.index}`);
    if (use.step === 'known')
      return [`${all.names} 应用完条目 ${use.index} 即可读取。`, `${needed}，${all.names} 已应用到条目 ${use.applied}。`];
    return use.needsQuorum
      ? [`${all.names} 在读取前先确认自己仍是 Leader。`, `${needed}，需要一轮心跳来确认。`]
      : [`${all.names} 不询问其他节点就允许读取。`, `${needed}。`];
  },
  transfer(use, { all, from, decision }) {
    if (use.step === 'proposalDropped') return [`${all.names} 丢弃请求：正在转移 Leader。`];
    if (use.step === 'timeoutNow')
      return [`${all.names} 应 ${from} 的要求竞选任期 ${ruleUseIn(decision, 'startElection')?.term}。`];
    if (use.step === 'handedOver') return [`${all.names} 通知 ${name(use.transferee)} 立即接任。`];
    return [`${all.names} ${use.isAccepted ? '开始' : '不'}把 Leader 转移给 ${name(use.transferee)}。`];
  },
  configAtApply(use, { all, from }) {
    if (use.step === 'applied') return [spaced`${all.names}应用条目 ${use.index} 的成员变更。`];
    if (use.step === 'cannotCampaign') return [`${all.names} 不能发起选举。`];
    return [`${all.names} 忽略 ${from}：${use.step === 'notMember' ? all.names : from} 不在集群配置中。`];
  },
};

const acts: StepActTexts = {
  voteUpToDate: (use, w) => `${vote(use, w)}。`,
  winElection: (use, w) => (use.isWon ? uses.winElection(use, w)[0] : `${w.all.names} 计入 ${w.from} 的响应。`),
  higherTerm: ({ term }, { all }) => spaced`${all.names}进入任期 ${term}。`,
  appendTerm: ({ term, outcome }, { all, from }) =>
    spaced`${all.names}${outcome === 'passed' ? '接受' : '丢弃'} ${from} 在任期 ${term} 的请求。`,
  appendPrev: ({ isAccepted }, { all, from }) => spaced`${all.names}${isAccepted ? '接受' : '拒绝'} ${from} 的请求。`,
  appendNew: ({ sent, appended = sent }, { all }) => spaced`${all.names}追加${entries(appended)}。`,
  appendConflict: ({ removed }, { all }) => spaced`${all.names}${removed ? `删除${entries(removed)}` : '不删除条目'}。`,
  leaderCommit: (use, { all }) => `${all.names} ${use.after > use.before ? '提交' : '不提交'}条目 ${countedEntry(use).index}。`,
};

const SIGNS: Readonly<Record<ComparisonSign, (other: string) => string>> = {
  equal: (other) => `与 ${other} 的条目一致`,
  different: (other) => `与 ${other} 的条目不一致`,
  granted: (other) => `与 ${other} 的末尾条目比较后同意投票`,
  refused: (other) => `与 ${other} 的末尾条目比较后拒绝投票`,
};

export const steps: typeof english = {
  uses,
  acts,
  manyMembers: (count) => `${count} 个节点`,
  call: (client, command) => spaced`${client}执行“${command}”。`,
  crash: (member) => [`${member} 宕机。`, '只有已写入磁盘的内容会保留。'],
  boot: (member, term, lastIndex) => [
    `${member} 启动。`,
    lastIndex === 0 ? '日志为空。' : `从磁盘读出任期 ${term}，以及到条目 ${lastIndex} 为止的日志。`,
  ],
  watchEvent: (client, key, isDelete) => spaced`${client}收到 ${key} 的 ${isDelete ? 'DELETE' : 'PUT'} 事件。`,
  response: (client, member) => spaced`${client}收到 ${member} 的响应。`,
  mixedVotes: (granting, refusing, candidate, isPreVote) =>
    spaced`${refusing.names}因 ${candidate} 的日志较旧而拒绝，但${granting.names}${isPreVote ? '愿意投票' : '投了票'}。`,
  none: '无',
  ballots: { granted: '投票', refused: '拒绝', candidate: 'Candidate' },
  count: (count) => {
    if (count.isEarlierTerm) return `${share(count)}已确认，但属于旧任期`;
    return `${share(count)}已确认${isMajority(count) ? '，达到多数派' : ''}`;
  },
  mark: ({ sign }) => (sign ? SIGNS[sign.is](name(sign.other.member)) : '本步标出的条目'),
};
