/** Checks the values of a rule's use against the fields that `observeMembers.ts` has read from the member. */
import { isDeepStrictEqual as same } from 'node:util';
import type { Configuration, Tally } from '../../../src/sim/index.ts';
import type { RuleUse } from '../../../src/view/index.ts';
import type { Fields, Instant, ObservedStep } from './observeMembers.ts';

export function hasOwnNumbers(use: RuleUse, { member, steps, states, applies, senders }: Instant): boolean {
  switch (use.rule) {
    case 'persist': {
      const { ballot, entries } = use;
      const isWritten = ({ writing }: Fields) =>
        entries === undefined || (writing.includes(entries.first) && writing.includes(entries.last));
      return (
        states.some(isWritten) &&
        (ballot === undefined || states.some(({ stored }) => stored.term === ballot.term && stored.vote === ballot.vote))
      );
    }
    case 'apply':
      return applies.length > 0
        ? applies.some(({ index, commit }) => index === use.index && commit === use.commit)
        : states[0]?.applied === use.index && states[0].commit === use.commit;
    case 'persistedCommit':
      return states.some(({ commit, stored }) => commit === use.commit && stored.lastIndex >= commit);
    case 'configAtApply':
      if (use.step === 'applied') return states.some((state) => state.applied === use.index && isConfigOf(state, use.config));
      if (use.step === 'unknownSender') return senders.includes(use.sender);
      break;
    case 'leaderCommit':
      if (states.some((state) => state.applied > (states[0]?.applied ?? 0) && use.after > use.before && isQuorumOf(state, use)))
        return true;
      break;
    default:
  }
  return steps.some((step) => fitsStep(use, step, member));
}

function isConfigOf({ voters, votersOutgoing }: Fields, config: Configuration): boolean {
  return same([voters, votersOutgoing], [config.voters, config.votersOutgoing]);
}

function isQuorumOf(state: Fields, use: Extract<RuleUse, { rule: 'leaderCommit' }>): boolean {
  const matchOf = (member: number) => state.peers.get(member)?.matchIndex ?? 0;
  const reached = (voters: number[], quorum: number) =>
    voters.map(matchOf).sort((a, b) => b - a)[quorum - 1] ?? Number.POSITIVE_INFINITY;
  const index = Math.min(reached(state.voters, use.config.quorum), reached(state.votersOutgoing, use.config.quorumOutgoing));
  const voters = [...new Set([...state.voters, ...state.votersOutgoing])].sort((a, b) => a - b);
  return (
    isConfigOf(state, use.config) &&
    same(
      use.matchIndexes,
      voters.map((member) => ({ member, matchIndex: matchOf(member) })),
    ) &&
    same([use.quorumAt, use.currentTerm, use.after], [{ term: state.terms[index] ?? 0, index }, state.term, state.commit])
  );
}

function fitsStep(use: RuleUse, { from, message, before, after, sent }: ObservedStep, member: number): boolean {
  const has = (values: object) => Object.entries(values).every(([name, value]) => same(Reflect.get(use, name), value));
  const decidesIf = (condition: boolean) => has({ outcome: condition ? 'decided' : 'passed' });
  const range = (first: number, last: number) => (first <= last ? { first, last } : undefined);
  const { type, term, index, entries } = message;
  const [reply] = sent;
  const isAccepted = reply?.reject === false;
  const position = { term: message.logTerm, index };
  const snapshot = { term: message.snapshot?.term, index: message.snapshot?.index };
  const firstNew = entries.find((entry) => before.terms[entry.index] !== entry.term);
  const isTally = (count: { tally: Tally; config: Configuration }) => {
    const isNew = ![...before.granted, ...before.rejected].includes(from);
    const add = (members: number[], isAdded: boolean) => [...members, ...(isNew && isAdded ? [from] : [])].sort((a, b) => a - b);
    const tally = { granted: add(before.granted, !message.reject), rejected: add(before.rejected, message.reject) };
    return same(count.tally, tally) && isConfigOf(before, count.config);
  };
  switch (use.rule) {
    case 'voteTerm':
    case 'appendTerm':
    case 'snapshotTerm':
      return (
        has({ from, term, currentTerm: after.term }) &&
        decidesIf(
          term < before.term &&
            !(type === 'MsgApp' && reply !== undefined && (reply.index > 0 || (index === 0 && use.outcome === 'passed'))),
        ) &&
        (use.rule !== 'appendTerm' || has({ isAnswered: reply !== undefined }))
      );
    case 'voteOnce':
      return (
        has({ term: after.term, candidate: from }) &&
        (has({ votedFor: after.term > before.term ? 0 : before.vote }) ||
          (after.vote === before.vote && has({ votedFor: after.vote }))) &&
        (use.outcome === 'passed' || !isAccepted)
      );
    case 'voteUpToDate':
      return has({
        candidate: from,
        candidateLast: position,
        ownLast: before.last,
        isGranted: isAccepted,
        isPreVote: type === 'MsgPreVote',
      });
    case 'appendPrev':
      return has({ prev: position, ownTerm: before.terms[index], lastIndex: before.last.index, isAccepted });
    case 'appendConflict': {
      const ownTerm = firstNew && before.terms[firstNew.index];
      const conflict = firstNew && ownTerm !== undefined ? { index: firstNew.index, ownTerm, term: firstNew.term } : undefined;
      const changed = before.terms.findIndex((old, at) => old !== after.terms[at]);
      return has({ conflict, removed: changed < 0 ? undefined : range(changed, before.last.index) }) && decidesIf(changed >= 0);
    }
    case 'appendNew':
      return has({
        sent: range(index + 1, index + entries.length),
        appended: firstNew && range(firstNew.index, after.last.index),
        lastIndex: after.last.index,
      });
    case 'appendCommit':
      return has({
        leaderCommit: message.commit,
        lastNew: type === 'MsgApp' ? reply?.index : undefined,
        before: before.commit,
        after: after.commit,
      });
    case 'snapshotSend':
      return has({ firstIndex: after.firstIndex }) && sent.some((other) => other.type === 'MsgSnap' && other.to === use.to);
    case 'snapshotRetain':
      return has({ snapshot, commit: before.commit }) && decidesIf(same(before.terms, after.terms));
    case 'snapshotReplace':
      return has({ snapshot: after.last, lastIndex: before.last.index });
    case 'wholeSnapshot':
      return has({ snapshot });
    case 'higherTerm':
      return (
        has({ from, term, currentTerm: before.term, role: before.role }) &&
        term > before.term &&
        (after.role === (use.staysLeader ? 'StateLeader' : 'StateFollower') || type === 'MsgTimeoutNow')
      );
    case 'followerTimeout':
    case 'candidateTimeout':
      return (
        type === 'MsgHup' &&
        has({ term: before.term, leader: before.lead }) &&
        (before.role === 'StateFollower') === (use.rule === 'followerTimeout') &&
        use.timeout >= before.timeoutTicks
      );
    case 'startElection':
      return has({ term: after.term, last: after.last }) && after.role === 'StateCandidate' && after.vote === member;
    case 'winElection':
      return type === 'MsgVoteResp' && has({ term: after.term, isWon: after.role === 'StateLeader' }) && isTally(use);
    case 'campaignLost':
      return has({ isPreVote: type === 'MsgPreVoteResp' }) && after.role === 'StateFollower' && isTally(use);
    case 'leaderFound':
      return has({ leader: after.lead, term: before.term }) && before.role.endsWith('Candidate') && after.role === 'StateFollower';
    case 'heartbeat':
      return type === 'MsgBeat' && has({ term: after.term, to: sent.map(({ to }) => to).sort((a, b) => a - b) });
    case 'clientCommand':
      return has({ term: after.term, entries: range(before.last.index + 1, after.last.index) });
    case 'replicate': {
      const indexesFor = (to: number) =>
        sent.flatMap((other) => (other.type === 'MsgApp' && other.to === to ? other.entries.map((entry) => entry.index) : []));
      return (
        has({ lastIndex: after.last.index }) &&
        use.sent.every(({ to, entries }) => same(entries, { first: indexesFor(to)[0], last: indexesFor(to).at(-1) }))
      );
    }
    case 'appendSucceeded':
      return has({ follower: from, acknowledged: index, before: before.peers.get(from)?.matchIndex, ...after.peers.get(from) });
    case 'appendFailed':
      return (
        message.reject &&
        has({ follower: from, rejectedIndex: index }) &&
        use.nextIndex === (reply?.type === 'MsgApp' ? reply.index + 1 : after.peers.get(from)?.nextIndex)
      );
    case 'leaderCommit':
      return has({ before: before.commit }) && isQuorumOf(after, use);
    case 'ignoredOldVote':
      return type === 'MsgVote' && has({ from, term, currentTerm: before.term }) && reply === undefined;
    case 'leaderKnown':
      return has({ leader: before.lead, candidate: from }) && term === after.term && after.vote === 0 && !isAccepted;
    case 'belowCommit':
      return has({ prevIndex: index, commit: before.commit }) && same(before.terms, after.terms) && reply?.index === use.commit;
    case 'noOp':
      return has({ entry: after.last }) && after.last.index === before.last.index + 1;
    case 'sendBeforeFsync':
      return has({ sent: after.last.index, durable: after.stored.lastIndex });
    case 'rejectionHints': {
      const rejection = use.step === 'sent' ? reply : message;
      return has({ rejectedIndex: index, hint: { term: rejection?.logTerm, index: rejection?.rejectHint } });
    }
    case 'configAtApply':
      return use.step === 'cannotCampaign'
        ? after.role !== 'StateLeader' && reply === undefined && (after.applied < after.commit || !after.voters.includes(member))
        : use.step === 'notMember' && same(before.terms, after.terms);
    case 'staleMessage':
      if (use.step === 'olderTerm') return has({ term, currentTerm: before.term }) && term < before.term;
      return use.step === 'wrongRole'
        ? has({ role: after.role })
        : has({ follower: from, index, matchIndex: after.peers.get(from)?.matchIndex });
    case 'preVote':
      if (use.step === 'answered') return has({ term, candidate: from, isGranted: isAccepted });
      return (
        has({ term: before.term + 1 }) &&
        (use.step === 'started'
          ? after.role === 'StatePreCandidate'
          : isTally(use) && has({ isWon: after.role === 'StateCandidate' }))
      );
    case 'transfer':
      if (use.step === 'handedOver') return sent.some((other) => other.type === 'MsgTimeoutNow' && other.to === use.transferee);
      if (use.step === 'proposalDropped') return type === 'MsgProp' && same(before.last, after.last);
      return has(use.step === 'requested' ? { transferee: from } : { leader: from });
    case 'separateHeartbeats':
      if (use.step === 'received') return has({ leader: from, leaderCommit: message.commit });
      if (use.step === 'acknowledged')
        return has({ follower: from, matchIndex: after.peers.get(from)?.matchIndex, lastIndex: after.last.index });
      return has({ commit: after.commit, commits: sent.map(({ to, commit }) => ({ to, commit })).sort((a, b) => a.to - b.to) });
    case 'checkQuorum':
      return use.step === 'checked'
        ? type === 'MsgCheckQuorum' &&
            has({ active: before.active, hasQuorum: after.role === 'StateLeader' }) &&
            isConfigOf(before, use.config)
        : has({ candidate: from, leader: before.lead }) && reply === undefined;
    case 'forwarding':
      return use.step === 'forwarded' ? has({ leader: reply?.to }) : reply === undefined;
    case 'readIndex':
      if (use.step === 'confirmed') return has({ count: after.confirmedReads - before.confirmedReads });
      if (use.step === 'known') return has({ index, applied: before.applied });
      return (
        type === 'MsgReadIndex' &&
        has(
          use.step === 'accepted'
            ? { index: before.commit }
            : { term: before.term, committed: { term: before.terms[before.commit], index: before.commit } },
        )
      );
    case 'persist':
    case 'apply':
    case 'persistedCommit':
      return false;
  }
}
