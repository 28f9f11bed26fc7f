/** One sentence for each use of a rule, with its numbers. It reports what the member did, which an unsafe switch may have changed. */
import type { IndexRange, RuleUseOf } from '../../view/index.ts';
import { list, plural } from './lists.ts';
import { compareTerms, formatRange, isOlder, milliseconds, type NameOf, type RuleUseTexts, relation } from './ruleUseParts.ts';

type VoteCount = Pick<RuleUseOf<'winElection'>, 'tally' | 'config'>;

const ROLES = { StateFollower: 'follower', StatePreCandidate: 'pre-candidate', StateCandidate: 'candidate', StateLeader: 'leader' };

const entries = (range: IndexRange) => `${range.first === range.last ? 'entry' : 'entries'} ${formatRange(range)}`;
const position = ({ index, term }: RuleUseOf<'noOp'>['entry']) => `index ${index} (term ${term})`;
const members = (all: readonly number[], name: NameOf) => list(all.map(name)) || 'no member';
const verdict = (isAccepted: boolean, isValid: boolean, accepted: string) =>
  isAccepted ? (isValid ? accepted : `${accepted} anyway`) : 'rejected';

function quorumOf({ voters, votersOutgoing, quorum, quorumOutgoing }: VoteCount['config']): string {
  if (votersOutgoing.length === 0) return `${quorum} of ${voters.length}`;
  return `${quorum} of ${voters.length} new and ${quorumOutgoing} of ${votersOutgoing.length} old voters`;
}

function count({ tally, config }: VoteCount, name: NameOf): string {
  const rejected = tally.rejected.length === 0 ? '' : `, rejected by ${members(tally.rejected, name)}`;
  return `Granted by ${members(tally.granted, name)}${rejected}; a quorum is ${quorumOf(config)}`;
}

function timeout({ timeout: duration, isForced, term }: Omit<RuleUseOf<'followerTimeout'>, 'rule'>): string {
  return `${isForced ? 'The election timeout was triggered' : `The timeout of ${milliseconds(duration)} expired`} in term ${term}.`;
}

export const ruleUses: RuleUseTexts = {
  persist: ({ ballot, entries: saved, snapshot }, name) => {
    const parts = [
      ballot && `currentTerm ${ballot.term}, votedFor ${ballot.vote === 0 ? 'none' : name(ballot.vote)}`,
      snapshot > 0 && `the snapshot at ${snapshot}`,
      saved && entries(saved),
    ];
    return `fsync completed: ${parts.filter(Boolean).join(', ')}.`;
  },
  voteTerm: (use) => `${compareTerms(use)}${use.term < use.currentTerm ? ': no vote' : ''}.`,
  voteOnce: ({ term, votedFor, candidate, outcome }, name) =>
    `In term ${term}, votedFor is ${votedFor === 0 ? 'none' : name(votedFor)}${outcome === 'decided' ? `: ${name(candidate)} is rejected` : votedFor === 0 ? '' : ', the same candidate'}.`,
  voteUpToDate: (use, name) => {
    const { candidateLast: theirs, ownLast: own } = use;
    const compared =
      theirs.term === own.term
        ? `Same last term ${own.term}; ${name(use.candidate)}’s last index ${theirs.index} ${relation(theirs.index, own.index)} own ${own.index}`
        : `${name(use.candidate)}’s last term ${theirs.term} ${relation(theirs.term, own.term)} own ${own.term} (last indexes ${theirs.index} and ${own.index})`;
    return `${compared}: ${use.isPreVote ? 'pre-vote' : 'vote'} ${verdict(use.isGranted, !isOlder(use), 'granted')}.`;
  },
  appendTerm: (use) =>
    `${compareTerms(use)}${use.term < use.currentTerm ? (use.isAnswered ? ': rejected' : ': not accepted. Without PreVote and CheckQuorum, etcd sends no response') : ''}.`,
  appendPrev: ({ prev, ownTerm, lastIndex, isAccepted }) => {
    if (ownTerm === undefined) return `The log ends at ${lastIndex}, before prevLogIndex ${prev.index}: rejected.`;
    if (prev.index === 0) return 'prevLogIndex is 0, which every log matches.';
    const isMatch = ownTerm === prev.term;
    return `Entry ${prev.index} has term ${ownTerm} ${isMatch ? '=' : '≠'} prevLogTerm ${prev.term}: ${verdict(isAccepted, isMatch, 'accepted')}.`;
  },
  appendConflict: ({ conflict, removed }) =>
    (conflict ? `Entry ${conflict.index} has term ${conflict.ownTerm}, the leader’s ${conflict.term}` : 'No conflict') +
    (removed ? `: ${entries(removed)} deleted${conflict ? '' : ' anyway'}.` : ': nothing is deleted.'),
  appendNew: ({ sent, appended, lastIndex }) =>
    `${appended ? `Appended ${entries(appended)}` : `The log already has ${entries(sent)}`}; the log ends at ${lastIndex}.`,
  appendCommit: ({ leaderCommit, lastNew, before, after }) =>
    `leaderCommit ${leaderCommit}${lastNew === undefined ? '' : `, last new index ${lastNew}`}: commitIndex ${after > before ? `${before} → ${after}` : `stays ${before}`}.`,
  snapshotSend: ({ to, firstIndex }, name) => `The log starts at ${firstIndex}, too late for ${name(to)}, which gets a snapshot.`,
  snapshotTerm: (use) => `${compareTerms(use)}${use.term < use.currentTerm ? ': ignored' : ''}.`,
  snapshotRetain: ({ snapshot, commit, reason }) => {
    if (reason === 'committed') return `The snapshot ends at ${snapshot.index} ≤ commitIndex ${commit}: the log is kept.`;
    return reason === 'inLog' ? `The log has ${position(snapshot)} and is kept.` : `The log lacks ${position(snapshot)}.`;
  },
  snapshotReplace: ({ snapshot, lastIndex }) =>
    `The snapshot up to ${position(snapshot)} replaces a log that ended at ${lastIndex}.`,
  apply: ({ index, commit }) => `commitIndex is ${commit}: lastApplied becomes ${index}.`,
  higherTerm: (use) =>
    use.term > use.currentTerm
      ? `${compareTerms(use)}: the ${ROLES[use.role]} ${use.role === 'StateFollower' ? 'moves to' : 'becomes a follower in'} term ${use.term}, where it has not voted yet.`
      : `${compareTerms(use)}.`,
  followerTimeout: timeout,
  startElection: ({ term, last }) => `Campaigns in term ${term}, with lastLogIndex ${last.index} and lastLogTerm ${last.term}.`,
  winElection: (use, name) => `${count(use, name)}: ${use.isWon ? `leader of term ${use.term}` : 'not elected'}.`,
  leaderFound: ({ leader, term }, name) => `${name(leader)} leads term ${term}: the candidate becomes a follower.`,
  candidateTimeout: timeout,
  heartbeat: ({ term, to }, name) => `Heartbeats of term ${term} to ${members(to, name)}.`,
  clientCommand: ({ entries: appended, term }) => `Appended ${entries(appended)} in term ${term}.`,
  replicate: ({ sent }, name) =>
    `Sent ${[...new Set(sent.map((each) => entries(each.entries)))]
      .map((range) => `${range} to ${list(sent.filter((each) => entries(each.entries) === range).map(({ to }) => name(to)))}`)
      .join('; ')}.`,
  appendSucceeded: ({ follower, before, matchIndex, nextIndex }, name) =>
    `${name(follower)}: matchIndex ${matchIndex > before ? `${before} → ` : 'stays '}${matchIndex}, nextIndex ${nextIndex}${nextIndex > matchIndex + 1 ? ' (etcd advances it when it sends)' : ''}.`,
  appendFailed: ({ follower, rejectedIndex, nextIndex }, name) =>
    `${name(follower)} rejected prevLogIndex ${rejectedIndex}: its nextIndex becomes ${nextIndex}.`,
  leaderCommit: ({ matchIndexes, config, quorumAt, currentTerm, before, after }, name) => {
    const matches = matchIndexes.map(({ member, matchIndex }) => `${name(member)}:${matchIndex}`).join(' ');
    const term =
      quorumAt.index > before
        ? `, of term ${quorumAt.term} ${quorumAt.term === currentTerm ? '=' : '≠'} currentTerm ${currentTerm}`
        : '';
    return `matchIndex ${matches}. With ${quorumOf(config)}, N = ${quorumAt.index}${term}: commitIndex ${after > before ? `${before} → ${after}` : `stays ${before}`}.`;
  },

  persistedCommit: ({ commit }) => `The member restarts with commitIndex ${commit}.`,
  ignoredOldVote: (use, name) => `${compareTerms(use)}: ${name(use.candidate)} gets no response.`,
  leaderKnown: ({ leader, term, candidate }, name) => `${name(leader)} leads term ${term}: ${name(candidate)} is rejected.`,
  belowCommit: ({ prevIndex, commit }) => `prevLogIndex ${prevIndex} < commitIndex ${commit}: the log is unchanged.`,
  wholeSnapshot: ({ snapshot }) => `The snapshot up to ${position(snapshot)} arrived as one message.`,
  configAtApply: (use, name) => {
    if (use.step === 'applied') return `Entry ${use.index} is applied: a quorum is now ${quorumOf(use.config)}.`;
    if (use.step === 'unknownSender') return `${name(use.sender)} is not in the applied configuration: ignored.`;
    if (use.step === 'notMember') return 'The member is not in the snapshot’s configuration: ignored.';
    return 'No campaign: the member is no voter, or must first apply a snapshot or a configuration change.';
  },
  staleMessage: (use, name) => {
    if (use.step === 'olderTerm') return `${compareTerms(use)}: ignored.`;
    if (use.step === 'wrongRole') return `A ${ROLES[use.role]} ignores this message.`;
    return `${name(use.follower)}’s response about index ${use.index} changes nothing: its matchIndex is ${use.matchIndex}.`;
  },
  preVote: (use, name) => {
    if (use.step === 'started') return `The member requests pre-votes for term ${use.term}.`;
    if (use.step === 'counted') return `${count(use, name)}: ${use.isWon ? `term ${use.term} may begin` : 'no election yet'}.`;
    return `${name(use.candidate)}’s pre-vote for term ${use.term} is ${use.isGranted ? 'granted' : 'rejected'}; currentTerm and votedFor stay.`;
  },
  transfer: (use, name) => {
    if (use.step === 'requested') return `The transfer to ${name(use.transferee)} ${use.isAccepted ? 'begins' : 'is not started'}.`;
    if (use.step === 'handedOver') return `${name(use.transferee)} has the whole log, and is told to campaign.`;
    return use.step === 'timeoutNow'
      ? `${name(use.leader)} told this member to campaign now.`
      : 'A proposal is dropped during the transfer.';
  },
  noOp: ({ entry }) => `Appended an empty entry at ${position(entry)}.`,
  campaignLost: (use, name) => `${count(use, name)}: the candidate becomes a follower.`,
  separateHeartbeats: (use, name) => {
    if (use.step === 'received') return `A heartbeat from ${name(use.leader)}, with commit index ${use.leaderCommit}.`;
    if (use.step === 'acknowledged')
      return `${name(use.follower)} responded. Its matchIndex is ${use.matchIndex}; the log ends at ${use.lastIndex}.`;
    return `commitIndex is ${use.commit}; sent as ${use.commits.map(({ to, commit }) => `${name(to)}:${commit}`).join(' ')}.`;
  },
  checkQuorum: (use, name) => {
    if (use.step === 'checked')
      return `Active: ${members(use.active, name)}; a quorum is ${quorumOf(use.config)}: the leader ${use.hasQuorum ? 'stays' : 'steps down'}.`;
    const heard =
      use.heardAgo === 0
        ? `${name(use.leader)} is the leader`
        : `The member heard from ${name(use.leader)} ${milliseconds(use.heardAgo)} ago`;
    return `${heard}: ${name(use.candidate)}’s request is ignored.`;
  },
  forwarding: (use, name) =>
    use.step === 'forwarded'
      ? `Forwarded to ${name(use.leader)}.`
      : `Dropped: ${{ noLeader: 'no leader is known', removed: 'the member has been removed', tooLarge: 'too much is uncommitted' }[use.reason]}.`,
  readIndex: (use) => {
    if (use.step === 'accepted')
      return `The read index is ${use.index}, ${use.needsQuorum ? 'once a quorum confirms' : 'without heartbeats'}.`;
    if (use.step === 'postponed') return `No entry of term ${use.term} is committed yet: the read waits.`;
    if (use.step === 'confirmed') return `A quorum has confirmed ${plural(use.count, 'read request')}.`;
    return `The read index is ${use.index}; lastApplied is ${use.applied}.`;
  },
  sendBeforeFsync: ({ sent, durable }) => `Sent up to ${sent}; the leader’s disk has up to ${durable}.`,
  rejectionHints: ({ step, rejectedIndex, hint }) =>
    `${step === 'sent' ? 'The follower rejects' : 'The follower rejected'} prevLogIndex ${rejectedIndex}, with the hint ${position(hint)}.`,
};
