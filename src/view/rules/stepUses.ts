/** Maps a step of Raft to the rules that it used, from the check that decided it and the state before and after. */
import { unreachable } from '../../base/index.ts';
import type { Check, RaftStep, VoteCheck } from '../../sim/index.ts';
import type { IndexRange, RuleUse } from './decision.ts';
import { decided, decidedIf, leaderCommitUse, rangeOf } from './uses.ts';

type CheckOf<Type extends Check['type']> = Extract<Check, { readonly type: Type }>;
type FollowerCheck = CheckOf<
  'appendAccepted' | 'prevMissing' | 'prevMismatch' | 'belowCommit' | 'heartbeatAccepted' | 'snapshotInstalled' | 'snapshotIgnored'
>;

export function* stepUses(step: RaftStep): Generator<RuleUse> {
  const { from, message, before, after, check, keptVote } = step;
  if (message.term > before.term && after.term >= message.term && message.type !== 'MsgPreVote' && check?.type !== 'voteCounted')
    yield decided({
      rule: 'higherTerm',
      from,
      term: message.term,
      currentTerm: before.term,
      role: before.role,
      ...(after.role === 'StateLeader' && { staysLeader: true }),
      ...(keptVote !== undefined && { keptVote }),
    });
  if (check !== undefined) yield* checkUses(step, check);
  else if (after.lastIndex > before.lastIndex)
    // The leader proposes to itself to leave a joint configuration.
    yield proposalUse(step);
  if (after.role === 'StateCandidate' && after.term > before.term)
    yield decided({ rule: 'startElection', term: after.term, last: { term: after.lastTerm, index: after.lastIndex } });
  if (after.role === 'StateLeader') yield* sendUses(step);
}

function* checkUses(step: RaftStep, check: Check): Generator<RuleUse> {
  const { from, to, message, before, after } = step;
  switch (check.type) {
    case 'staleTerm':
      return yield* staleTermUses(step);
    case 'voteGranted':
    case 'logBehind':
    case 'alreadyVoted':
    case 'leaderAlive':
      return yield* voteUses(step, check);
    case 'appendAccepted':
    case 'prevMissing':
    case 'prevMismatch':
    case 'belowCommit':
    case 'heartbeatAccepted':
    case 'snapshotInstalled':
    case 'snapshotIgnored':
      return yield* followerUses(step, check);
    case 'voteCounted':
      return yield* tallyUses(step, check);
    case 'ackCounted': {
      const { matchIndex, nextIndex } = check.after;
      if (from !== to)
        yield decided({
          rule: 'appendSucceeded',
          follower: from,
          acknowledged: message.index,
          before: check.before.matchIndex,
          matchIndex,
          nextIndex,
        });
      return yield leaderCommitUse(check, {
        quorumAt: check.quorumAt,
        currentTerm: after.term,
        before: before.commit,
        after: after.commit,
      });
    }
    case 'backedOff': {
      const { rejectedIndex, hint } = check;
      // `check.after` may already count the append that follows.
      const retry = step.replies.find(({ type }) => type === 'MsgApp');
      yield decided({
        rule: 'appendFailed',
        follower: from,
        rejectedIndex,
        nextIndex: retry ? retry.index + 1 : check.after.nextIndex,
      });
      // A leader that was replicating goes back to matchIndex + 1 and ignores the hint.
      if (check.before.state !== 'StateReplicate' && !check.ignoresHint)
        yield decided({ rule: 'rejectionHints', step: 'used', rejectedIndex, hint });
      return;
    }
    case 'staleAck':
    case 'staleRejection': {
      const { matchIndex } = check.type === 'staleAck' ? check : check.progress;
      if (from !== to) yield decided({ rule: 'staleMessage', step: 'outdated', follower: from, index: message.index, matchIndex });
      return;
    }
    case 'heartbeatAcked': {
      const { progress, lastIndex, confirmedReads } = check;
      yield decided({
        rule: 'separateHeartbeats',
        step: 'acknowledged',
        follower: from,
        matchIndex: progress.matchIndex,
        lastIndex,
      });
      if (confirmedReads > 0) yield decided({ rule: 'readIndex', step: 'confirmed', count: confirmedReads });
      return;
    }
    case 'proposalAppended':
      return yield proposalUse(step);
    case 'forwarded':
      return yield decided({ rule: 'forwarding', step: 'forwarded', leader: check.lead });
    case 'dropped':
      return yield check.reason === 'transfer'
        ? decided({ rule: 'transfer', step: 'proposalDropped' })
        : decided({ rule: 'forwarding', step: 'dropped', reason: check.reason });
    case 'readAccepted':
      return yield decided({ rule: 'readIndex', step: 'accepted', index: check.index, needsQuorum: check.needsQuorum });
    case 'readPostponed':
      return yield decided({ rule: 'readIndex', step: 'postponed', term: check.term, committed: check.committed });
    case 'readIndexKnown':
      return yield decided({ rule: 'readIndex', step: 'known', index: check.index, applied: check.applied });
    case 'transfer':
      return yield decided({ rule: 'transfer', step: 'requested', transferee: check.transferee, isAccepted: check.isAccepted });
    case 'timeoutNow':
      return yield check.isCampaigning
        ? decided({ rule: 'transfer', step: 'timeoutNow', leader: from })
        : decided({ rule: 'configAtApply', step: 'cannotCampaign' });
    case 'wrongRole':
      if (from !== to) yield decided({ rule: 'staleMessage', step: 'wrongRole', role: after.role });
      return;
    case 'unknownSender':
      return yield decided({ rule: 'configAtApply', step: 'unknownSender', sender: from });
    case 'higherTerm':
    case 'threw':
      return;
    default:
      return unreachable(check);
  }
}

function proposalUse({ before, after }: RaftStep): RuleUse {
  return decided({ rule: 'clientCommand', entries: { first: before.lastIndex + 1, last: after.lastIndex }, term: after.term });
}

function* staleTermUses({ from, to, message: { type, term }, before, replies }: RaftStep): Generator<RuleUse> {
  const terms = { from, term, currentTerm: before.term };
  if (type === 'MsgVote' || type === 'MsgPreVote') {
    yield decided({ rule: 'voteTerm', ...terms });
    yield type === 'MsgVote'
      ? decided({ rule: 'ignoredOldVote', ...terms })
      : decided({ rule: 'preVote', step: 'answered', term, candidate: from, isGranted: false });
  } else if (type === 'MsgApp' || type === 'MsgHeartbeat')
    yield decided({ rule: 'appendTerm', ...terms, isAnswered: replies.length > 0 });
  else if (type === 'MsgSnap') yield decided({ rule: 'snapshotTerm', ...terms });
  else if (from !== to) yield decided({ rule: 'staleMessage', step: 'olderTerm', ...terms });
}

function* voteUses(step: RaftStep, check: Exclude<VoteCheck, { type: 'staleTerm' }>): Generator<RuleUse> {
  const { from: candidate, message, before, after } = step;
  const { term } = message;
  const isPreVote = message.type === 'MsgPreVote';
  const isGranted = check.type === 'voteGranted';
  if (check.type === 'leaderAlive' && term > after.term) {
    const { lead: leader, heardAgo, minTimeout } = check;
    return yield decided({ rule: 'checkQuorum', step: 'voteIgnored', candidate, leader, heardAgo, minTimeout });
  }
  yield decidedIf(false, { rule: 'voteTerm', from: candidate, term, currentTerm: after.term });
  // No vote has been cast in the future term of a pre-vote.
  if (term === after.term) {
    const votedFor = term > before.term ? (step.keptVote ?? 0) : before.vote;
    const kept = votedFor !== 0 && term > before.term && { isKept: true as const };
    yield decidedIf(votedFor !== 0 && votedFor !== candidate, { rule: 'voteOnce', term, votedFor, candidate, ...kept });
    if (check.type === 'leaderAlive' && votedFor === 0) yield decided({ rule: 'leaderKnown', leader: check.lead, candidate });
  }
  if (check.type === 'voteGranted' || check.type === 'logBehind') {
    const { candidateLast, ownLast } = check;
    yield decided({ rule: 'voteUpToDate', candidate, candidateLast, ownLast, isGranted, isPreVote });
  }
  if (isPreVote) yield decided({ rule: 'preVote', step: 'answered', term, candidate, isGranted });
}

function* tallyUses({ message, before, after }: RaftStep, { tally, config, result }: CheckOf<'voteCounted'>): Generator<RuleUse> {
  const isPreVote = before.role === 'StatePreCandidate';
  const isWon = result === 'won';
  yield isPreVote
    ? decided({ rule: 'preVote', step: 'counted', term: before.term + 1, isWon, tally, config })
    : decided({
        rule: 'winElection',
        term: before.term,
        isWon,
        tally,
        config,
        ...(message.term < before.term && { olderTerm: message.term }),
      });
  if (result === 'lost') yield decided({ rule: 'campaignLost', isPreVote, tally, config });
  if (isWon && !isPreVote) yield decided({ rule: 'noOp', entry: { term: after.term, index: after.lastIndex } });
}

function* followerUses(step: RaftStep, check: FollowerCheck): Generator<RuleUse> {
  const { from: leader, message, before, after } = step;
  const terms = { from: leader, term: message.term, currentTerm: after.term };
  if (before.role !== 'StateFollower' && message.term === before.term)
    yield decided({ rule: 'leaderFound', leader, term: after.term });
  if (check.type === 'snapshotInstalled' || check.type === 'snapshotIgnored') {
    const { snapshot } = check;
    const reason = check.type === 'snapshotIgnored' ? check.reason : undefined;
    yield decidedIf(false, { rule: 'snapshotTerm', ...terms });
    yield decided({ rule: 'wholeSnapshot', snapshot });
    if (reason === 'notMember') return yield decided({ rule: 'configAtApply', step: 'notMember' });
    yield decidedIf(reason !== undefined, { rule: 'snapshotRetain', snapshot, commit: before.commit, reason });
    if (reason === undefined) yield decided({ rule: 'snapshotReplace', snapshot, lastIndex: before.lastIndex });
    return;
  }
  yield decidedIf(false, { rule: 'appendTerm', ...terms, isAnswered: true });
  if (check.type === 'belowCommit') yield decided({ rule: 'belowCommit', prevIndex: check.prev.index, commit: check.commit });
  else if (check.type === 'appendAccepted') yield* appendUses(step, check);
  else if (check.type === 'heartbeatAccepted') {
    yield decided({ rule: 'separateHeartbeats', step: 'received', leader, leaderCommit: message.commit });
    yield followerCommitUse(step, undefined);
  } else {
    const { prev, hint } = check;
    const ownTerm = check.type === 'prevMismatch' ? check.ownTerm : undefined;
    yield decided({ rule: 'appendPrev', prev, ownTerm, lastIndex: before.lastIndex, isAccepted: false });
    yield decided({ rule: 'rejectionHints', step: 'sent', rejectedIndex: prev.index, hint });
  }
}

function* appendUses(step: RaftStep, check: CheckOf<'appendAccepted'>): Generator<RuleUse> {
  const { message, before, after } = step;
  const { prev, ownTerm, truncatedFrom, truncatedTerm } = check;
  const lastNew = prev.index + message.entries.length;
  const sent = rangeOf(prev.index + 1, lastNew);
  const isOnlyCheck = sent === undefined && after.commit === before.commit;
  yield decidedIf(isOnlyCheck, { rule: 'appendPrev', prev, ownTerm, lastIndex: before.lastIndex, isAccepted: true });
  if (sent !== undefined) {
    const entry = message.entries.find(({ index }) => index === truncatedFrom);
    const conflict = entry && { index: entry.index, ownTerm: truncatedTerm, term: entry.term };
    const removed = rangeOf(truncatedFrom || after.lastIndex + 1, before.lastIndex);
    yield decidedIf(removed !== undefined, { rule: 'appendConflict', conflict, removed });
    const appended = rangeOf(after.lastIndex - check.appended + 1, after.lastIndex);
    yield decided({ rule: 'appendNew', sent, appended, lastIndex: after.lastIndex });
  }
  yield followerCommitUse(step, lastNew);
}

function followerCommitUse({ message, before, after }: RaftStep, lastNew: number | undefined): RuleUse {
  const values = { leaderCommit: message.commit, lastNew, before: before.commit, after: after.commit };
  return decidedIf(after.commit > before.commit, { rule: 'appendCommit', ...values });
}

/** The rules by which a leader sent the step's messages. */
function* sendUses({ message, before, after, replies, recipients }: RaftStep): Generator<RuleUse> {
  const sent = new Map<number, IndexRange>();
  for (const [position, { type, index, entries }] of replies.entries()) {
    const to = recipients[position] ?? 0;
    if (type === 'MsgSnap') yield decided({ rule: 'snapshotSend', to, firstIndex: after.firstIndex });
    else if (type === 'MsgTimeoutNow') yield decided({ rule: 'transfer', step: 'handedOver', transferee: to });
    else if (type === 'MsgApp' && entries.length > 0)
      sent.set(to, { first: sent.get(to)?.first ?? index + 1, last: index + entries.length });
  }
  if (message.type === 'MsgBeat') {
    const commits = replies.map(({ commit }, position) => ({ to: recipients[position] ?? 0, commit })).sort((a, b) => a.to - b.to);
    if (commits.length === 0) return;
    yield decided({ rule: 'heartbeat', term: after.term, to: commits.map(({ to }) => to) });
    yield decided({ rule: 'separateHeartbeats', step: 'sent', commit: after.commit, commits });
  }
  if (sent.size === 0) return;
  const appends = [...sent].map(([to, entries]) => ({ to, entries })).sort((a, b) => a.to - b.to);
  yield decided({ rule: 'replicate', lastIndex: after.lastIndex, sent: appends });
  // Older entries may become durable while their message waits for the next Ready. Those of this step cannot.
  const last = Math.max(...appends.map(({ entries }) => entries.last));
  if (last > before.lastIndex) yield decided({ rule: 'sendBeforeFsync', sent: last, durable: after.durable });
}
