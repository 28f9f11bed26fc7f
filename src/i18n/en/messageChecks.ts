/** The sentences that say which check decided what a member did with a message. */
import type { Check } from '../../view/index.ts';
import { list, plural } from './lists.ts';

/** `self` receives the message, and `peer` has sent it. */
export interface CheckNames {
  readonly self: string;
  readonly peer: string;
  readonly nameOf: (member: number) => string;
  readonly isPreVote: boolean;
}

export type CheckSentences = {
  readonly [Type in Check['type']]: (check: Check & { readonly type: Type }, names: CheckNames) => string;
};

const position = ({ term, index }: { readonly term: number; readonly index: number }) => `term ${term}, index ${index}`;
const entries = (count: number) => plural(count, 'entry', 'entries');
const ROLES = {
  StateFollower: 'a follower',
  StatePreCandidate: 'a pre-candidate',
  StateCandidate: 'a candidate',
  StateLeader: 'the leader',
};

export const messageChecks: CheckSentences = {
  voteGranted: ({ candidateLast, ownLast }, { self, peer, isPreVote }) =>
    `${self} grants its ${isPreVote ? 'pre-vote' : 'vote, which was free'}: ${peer}’s last entry (${position(candidateLast)}) is at least as up-to-date as its own (${position(ownLast)}).`,
  logBehind: ({ candidateLast, ownLast }, { self, peer }) =>
    `${self} rejects it: ${peer}’s last entry (${position(candidateLast)}) is less up-to-date than its own (${position(ownLast)}). The higher term wins, then the higher index.`,
  alreadyVoted: ({ term, vote }, { self, nameOf }) =>
    `${self} rejects it: a member has one vote per term, and in term ${term} it has voted for ${nameOf(vote) === self ? 'itself' : nameOf(vote)}.`,
  leaderAlive: ({ lead, heardAgo }, { self, nameOf }) =>
    nameOf(lead) === self
      ? `${self} does not grant it, because it is the leader itself.`
      : `${self} does not grant it, because it still follows ${nameOf(lead)}, which it heard from ${Math.round(heardAgo / 1000)} ms before.`,
  staleTerm: ({ term, currentTerm }, { self }) =>
    `${self} does not accept it: its term ${term} is lower than ${self}’s current term ${currentTerm}.`,
  appendAccepted: ({ prev, appended, truncatedFrom, matchIndex }, { self }) => {
    const match =
      prev.index === 0
        ? 'it starts at the beginning of the log'
        : `its entry ${prev.index} has term ${prev.term}, as prevLogTerm requires`;
    const effect =
      truncatedFrom > 0
        ? `It deletes its conflicting entries from index ${truncatedFrom} on, and appends ${entries(appended)}`
        : appended > 0
          ? `It appends ${entries(appended)}`
          : 'There is nothing new to append';
    return `${self} accepts it: ${match}. ${effect}. The logs match up to index ${matchIndex}.`;
  },
  prevMissing: ({ prev, lastIndex, hint }, { self }) =>
    `${self} rejects it: its log ends at index ${lastIndex}, so it has no entry at prevLogIndex ${prev.index}. ${rejectionHint(hint)}`,
  prevMismatch: ({ prev, ownTerm, hint }, { self }) =>
    `${self} rejects it: its entry ${prev.index} has term ${ownTerm}, but prevLogTerm is ${prev.term}. ${rejectionHint(hint)}`,
  belowCommit: ({ prev, commit }, { self }) =>
    `prevLogIndex ${prev.index} is below ${self}’s commit index ${commit}, so ${self} appends nothing and reports index ${commit}.`,
  heartbeatAccepted: ({ leaderCommit }, { self, peer }) =>
    `${self} accepts ${peer} as its leader and resets its election timer. It may commit up to index ${leaderCommit}. In etcd a heartbeat does not compare the logs.`,
  snapshotInstalled: ({ snapshot }, { self }) =>
    `${self}’s log lacks the snapshot’s last entry (${position(snapshot)}), so it replaces its log and its store with the snapshot.`,
  snapshotIgnored: ({ snapshot, commit, reason }, { self }) =>
    `${self} does not install it: ${
      {
        committed: `the snapshot ends at index ${snapshot.index}, and its commit index is already ${commit}`,
        inLog: `its log already has the snapshot’s last entry (${position(snapshot)}), so it only commits up to there`,
        notMember: 'it is not in the snapshot’s configuration',
      }[reason]
    }.`,
  ackCounted: ({ before, after, quorumAt, commit }, { self, peer }) =>
    `${self} ${after.matchIndex === before.matchIndex ? `confirms ${peer}’s matchIndex of` : `raises ${peer}’s matchIndex from ${before.matchIndex} to`} ${after.matchIndex}. ${
      quorumAt.index > commit
        ? `A quorum has the log up to index ${quorumAt.index}, but that entry is of the earlier term ${quorumAt.term}, so the commit index stays ${commit}.`
        : `It knows that a quorum has the log up to index ${quorumAt.index}, and its commit index is ${commit}.`
    }`,
  staleAck: ({ index, matchIndex }, { self, peer }) =>
    `It confirms index ${index}, and ${peer}’s matchIndex is already ${matchIndex}, so ${self} learns nothing new about that log.`,
  backedOff: ({ rejectedIndex, hint, before, after }, { self, peer }) =>
    `The logs do not match at index ${rejectedIndex}, so ${self} lowers ${peer}’s nextIndex from ${before.nextIndex} to ${after.nextIndex}. ${
      before.state === 'StateProbe'
        ? `etcd uses the hint (${position(hint)}), which can skip many entries; the paper decrements by 1.`
        : `It resumes after matchIndex ${before.matchIndex}, one probe at a time.`
    }`,
  staleRejection: ({ rejectedIndex, progress }, { self, peer }) =>
    `It rejects an earlier attempt at index ${rejectedIndex}, so ${self} leaves ${peer}’s nextIndex at ${progress.nextIndex}.`,
  heartbeatAcked: ({ progress, lastIndex, confirmedReads }, { self, peer }) =>
    `${self} notes that ${peer} is active. Its matchIndex is ${progress.matchIndex}, and ${self}’s log ends at ${lastIndex}.${
      confirmedReads > 0
        ? ` This response completes the quorum for ${confirmedReads === 1 ? '1 read' : `${confirmedReads} reads`}.`
        : ''
    }`,
  proposalAppended: ({ index, count }, { self }) => `${self} is the leader, so it appends ${entries(count)} at index ${index}.`,
  forwarded: ({ lead }, { self, nameOf }) => `${self} is not the leader, so it forwards the message to ${nameOf(lead)}.`,
  dropped: ({ reason }, { self }) =>
    `${self} drops it, because ${
      {
        noLeader: 'it knows no leader',
        transfer: 'it is transferring its leadership',
        removed: 'it has been removed from the cluster',
        tooLarge: 'its log holds too much uncommitted data',
      }[reason]
    }.`,
  readAccepted: ({ index, needsQuorum }, { self }) =>
    `${self} takes its commit index ${index} as the read index. ${needsQuorum ? 'Before it responds, a quorum must confirm that it is still the leader.' : 'It needs no confirmation from other members.'}`,
  readPostponed: ({ term, committed }, { self }) =>
    `${self} postpones the read: its last committed entry (${position(committed)}) is not yet one of its own term ${term}.`,
  readIndexKnown: ({ index, applied }, { self }) =>
    `${self} may serve the read once it has applied index ${index}. It has applied up to ${applied}.`,
  transfer: ({ transferee, isAccepted }, { self, nameOf }) =>
    `${self} ${isAccepted ? 'starts' : 'does not start'} a transfer of its leadership to ${nameOf(transferee)}.`,
  timeoutNow: ({ isCampaigning }, { self }) =>
    isCampaigning
      ? `${self} starts an election at once, without PreVote.`
      : `${self} does not campaign: it cannot be promoted, or has a configuration change to apply first.`,
  voteCounted: ({ isGranted, tally, config, result }, { self, peer, nameOf, isPreVote }) => {
    const kind = isPreVote ? 'pre-vote' : 'vote';
    const needed =
      config.quorumOutgoing > 0 ? `${config.quorum} of the new voters and ${config.quorumOutgoing} of the old` : config.quorum;
    const granted = tally.granted.length === 0 ? '0' : `${tally.granted.length} (${list(tally.granted.map(nameOf))})`;
    const outcome = {
      won: isPreVote ? 'so it starts the election' : 'so it becomes the leader',
      lost: 'and can no longer get them',
      pending: 'so it keeps waiting',
    };
    return `${self} counts ${peer}’s ${isGranted ? kind : 'rejection'}. It has ${granted} and needs ${needed}, ${outcome[result]}.`;
  },
  higherTerm: ({ term, currentTerm }, { self }) =>
    `Its term ${term} is higher than ${self}’s term ${currentTerm}, so ${self} becomes a follower in term ${term}.`,
  wrongRole: ({ role }, { self }) => `${self} ignores it: it is now ${ROLES[role]}, which has no use for this message.`,
  unknownSender: ({ isRemoved }, { self, peer }) =>
    `${self} ignores it, because ${peer} ${isRemoved ? 'has been removed from the cluster' : 'is not in its configuration'}.`,
  threw: (_check, { self }) => `${self} stopped with an internal error while it handled this message.`,
};

/** Terms never decrease along a log, so the sender has no entry of a higher term up to the hint. etcd: findConflictByTerm. */
function rejectionHint({ index, term }: { readonly index: number; readonly term: number }): string {
  if (index === 0) return 'Its hint is index 0: the logs have no entry in common.';
  if (term === 0) return `Its hint is index ${index}, without a term: the logs can match only up to there.`;
  return `Its hint is index ${index} with term ${term}: the logs can match only at an index up to ${index} where the leader’s entry has term ${term} or lower.`;
}
