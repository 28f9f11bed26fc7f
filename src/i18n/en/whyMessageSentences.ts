/** Sentences about messages between members: why one was sent, and what its receiver did with it. */
import { unreachable } from '../../base/index.ts';
import type { ReasonOf } from '../../view/index.ts';
import { entries, position, ROLE_NAMES, type Sentences, voteNoun, type Wording } from './whyWording.ts';

type MessageType = ReasonOf<'received'>['message'];

const MESSAGE_NAMES: Readonly<Partial<Record<MessageType, string>>> = {
  MsgApp: 'AppendEntries',
  MsgAppResp: 'AppendEntries response',
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'heartbeat response',
  MsgVote: 'RequestVote',
  MsgVoteResp: 'vote response',
  MsgPreVote: 'PreVote request',
  MsgPreVoteResp: 'pre-vote response',
  MsgSnap: 'snapshot',
  MsgProp: 'forwarded proposal',
  MsgReadIndex: 'ReadIndex request',
  MsgReadIndexResp: 'ReadIndex response',
  MsgTransferLeader: 'transfer request',
  MsgTimeoutNow: 'TimeoutNow',
};

export function messageName(type: MessageType | undefined): string {
  return type === undefined ? 'message' : (MESSAGE_NAMES[type] ?? type);
}

export function sent({ from, to, message }: ReasonOf<'sent'>, { name }: Wording): Sentences {
  const [a, b] = [name(from), name(to)];
  const { type, term, index, logTerm, reject } = message;
  switch (type) {
    case 'MsgApp':
      return message.entries > 0
        ? [
            `${a} sent ${entries(index + 1, index + message.entries)} to ${b}.`,
            `The leader sends each follower its log from that follower’s nextIndex on.`,
          ]
        : [
            `${a} sent ${b} an empty AppendEntries with commit index ${message.commit}.`,
            `It also checks that their logs match at ${position({ term: logTerm, index })}.`,
          ];
    case 'MsgAppResp':
      if (reject) return [`${a} rejected ${b}’s AppendEntries.`, `Its log does not match the leader’s at index ${index}.`];
      return index === 0
        ? [`${a} told ${b} that its term is ${term}.`]
        : [`${a} acknowledged the entries up to ${index} to ${b}.`, 'A follower responds only after they are on its disk.'];
    case 'MsgHeartbeat':
      return message.hasContext
        ? [`${a} sent ${b} a heartbeat for a read.`, `Responses from a quorum confirm that it still leads term ${term}.`]
        : [`${a} sent ${b} a heartbeat.`, `It resets ${b}’s election timer, so that ${a} stays the leader of term ${term}.`];
    case 'MsgHeartbeatResp':
      return [`${a} responded to ${b}’s heartbeat.`, 'The leader counts these responses to check that it still has a quorum.'];
    case 'MsgVote':
    case 'MsgPreVote':
      return [
        `${a} asked ${b} for its ${voteNoun(type === 'MsgPreVote')} for term ${term}.`,
        `It asks every voter, and states that its log ends at ${position({ term: logTerm, index })}.`,
      ];
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return [`${a} sent ${b} its ${reject ? 'rejection' : voteNoun(type === 'MsgPreVoteResp')}.`];
    case 'MsgSnap':
      return [`${a} sent ${b} a snapshot at index ${index}.`, `It has compacted the entries that ${b} needs next.`];
    case 'MsgProp':
      return [`${a} forwarded a proposal to ${b}.`, 'Only the leader appends new entries.'];
    case 'MsgReadIndex':
      return [`${a} asked ${b} for a read index.`, 'Only the leader knows the latest commit index.'];
    case 'MsgReadIndexResp':
      return [`${a} sent ${b} read index ${index}.`, `${b} serves the read once it has applied that entry.`];
    case 'MsgTimeoutNow':
      return [`${a} told ${b} to start an election now.`, `It is transferring leadership, and ${b} has its whole log.`];
    default:
      return [`${a} sent ${b} a ${messageName(type)}.`];
  }
}

const DROP_REASONS = {
  noLeader: 'it knew no leader',
  transfer: 'a leadership transfer was in progress',
  removed: 'it had been removed from the cluster',
  tooLarge: 'too many entries were uncommitted',
};

export function received({ from, to, message, check }: ReasonOf<'received'>, { name }: Wording): Sentences {
  const [a, b] = [name(from), name(to)];
  const what = `${a}’s ${messageName(message)}`;
  const arrived = `${b} received ${what}.`;
  switch (check?.type) {
    case undefined:
    case 'threw':
      return [arrived];
    case 'staleTerm':
      return [`${b} did not accept ${what}.`, `Its term ${check.term} is below ${b}’s term ${check.currentTerm}.`];
    case 'higherTerm':
      return [arrived, `Its term ${check.term} is above ${b}’s term ${check.currentTerm}.`];
    case 'appendAccepted':
      return [`${b} accepted ${what}.`, `Their logs match at ${position(check.prev)}.`];
    case 'prevMissing':
      return [`${b} rejected ${what}.`, `prevLogIndex is ${check.prev.index}, but its log ends at index ${check.lastIndex}.`];
    case 'prevMismatch':
      return [
        `${b} rejected ${what}.`,
        `Its entry ${check.prev.index} has term ${check.ownTerm}, but prevLogTerm is ${check.prev.term}.`,
      ];
    case 'belowCommit':
      return [
        arrived,
        `prevLogIndex ${check.prev.index} is below its commit index ${check.commit}, so it only reports that index.`,
      ];
    case 'heartbeatAccepted':
      return [arrived, 'It reset its election timer.'];
    case 'snapshotInstalled':
      return [arrived, `Its log lacks the snapshot’s last entry, ${position(check.snapshot)}.`];
    case 'snapshotIgnored':
      return [
        `${b} did not install ${what}.`,
        check.reason === 'notMember'
          ? `The snapshot’s configuration does not include ${b}.`
          : `It already has entry ${check.snapshot.index}.`,
      ];
    case 'ackCounted':
      return [
        `${b} received ${a}’s acknowledgement up to index ${check.after.matchIndex}.`,
        `A quorum now stores the log up to ${position(check.quorumAt)}.`,
      ];
    case 'staleAck':
      return [arrived, `It changes nothing: ${a}’s matchIndex is already ${check.matchIndex}.`];
    case 'backedOff':
      return [
        `${b} received ${a}’s rejection at index ${check.rejectedIndex}.`,
        `It moved ${a}’s nextIndex from ${check.before.nextIndex} to ${check.after.nextIndex}.`,
      ];
    case 'staleRejection':
      return [`${b} ignored ${a}’s outdated rejection at index ${check.rejectedIndex}.`];
    case 'heartbeatAcked':
      return [arrived, `${a} counts as active in the next quorum check.`];
    case 'proposalAppended':
      return [arrived, `As the leader, it appended it at index ${check.index}.`];
    case 'forwarded':
      return [`${b} passed ${what} on to ${name(check.lead)}.`, 'It is not the leader.'];
    case 'dropped':
      return [`${b} dropped ${what}: ${DROP_REASONS[check.reason]}.`];
    case 'readAccepted':
      return [arrived, `It noted its commit index, ${check.index}, as the read index.`];
    case 'readPostponed':
      return [`${b} postponed ${what}.`, `It has not committed an entry of term ${check.term} yet.`];
    case 'readIndexKnown':
      return [`${b} received read index ${check.index} from ${a}.`, `It had applied the entries up to ${check.applied}.`];
    case 'transfer':
      return [`${b} ${check.isAccepted ? 'accepted' : 'ignored'} a request to transfer leadership to ${name(check.transferee)}.`];
    case 'timeoutNow':
      return [arrived, check.isCampaigning ? 'It starts an election at once.' : 'It is not able to campaign now.'];
    case 'voteCounted':
      return [
        `${b} received ${a}’s ${check.isGranted ? voteNoun(message === 'MsgPreVoteResp') : 'rejection'}.`,
        `It has counted ${check.tally.granted.length} for and ${check.tally.rejected.length} against.`,
      ];
    case 'wrongRole':
      return [`${b} ignored ${what}.`, `A ${ROLE_NAMES[check.role]} has no use for it.`];
    case 'unknownSender':
      return [`${b} ignored ${what}.`, `${a} is not in its configuration.`];
    default:
      return unreachable(check);
  }
}
