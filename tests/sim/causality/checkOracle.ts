/** Derives from Raft's rules which check must have decided each message, and compares it with the event log's. */
import type { CausalEvent, EventLog, EventOf } from '../../../src/sim/index.ts';

export function* checkProblems(events: readonly CausalEvent[], log: EventLog): Generator<string> {
  for (const event of events) {
    if (event.kind === 'receive' && !isTrue(event)) yield `${event.id}: ${event.message.type} ${JSON.stringify(event.check)}`;
    if (event.kind === 'commit' && event.isLeader) {
      const holders = event.progress.filter(({ matchIndex }) => matchIndex >= event.index).map(({ member }) => member);
      const cause = event.cause && log.get(event.cause);
      const isAck = cause?.kind === 'receive' && cause.message.type === 'MsgAppResp' && cause.message.index >= event.index;
      const hasQuorum = event.config.voters.filter((voter) => holders.includes(voter)).length >= event.config.quorum;
      if (!hasQuorum || (cause?.kind === 'receive' && !isAck)) yield `${event.id} has no quorum by ${cause?.id}`;
    }
    if (event.kind === 'role' && (event.reason === 'elected' || event.reason === 'preVoteWon')) {
      if (event.tally.granted.length < event.config.quorum) yield `${event.id} has too few votes`;
    }
    if (event.kind === 'response' && event.response?.type === 'txn') {
      const cause = event.cause && log.get(event.cause);
      const txn = event.txn ?? (cause?.kind === 'apply' ? cause.txn : undefined);
      if (txn?.succeeded !== event.response.succeeded) yield `${event.id} took the other branch`;
    }
    if (event.kind === 'response' && event.response?.type === 'watch' && event.response.events.length > 0) {
      const cause = event.cause && log.get(event.cause);
      const revision = event.response.events.at(-1)?.kv.modRevision ?? 0;
      const isSource =
        cause?.kind === 'apply' && (cause.entry === undefined ? cause.revision >= revision : cause.revision === revision);
      if (!isSource) yield `${event.id} has revision ${revision} from ${cause?.id}`;
    }
  }
}

function isTrue({ message, check, before, after, replies }: EventOf<'receive'>): boolean {
  const [reply] = replies;
  const isUpToDate = (message.logTerm - before.lastTerm || message.index - before.lastIndex) >= 0;
  const isUnchanged = after.commit === before.commit && after.lastIndex === before.lastIndex;
  switch (check.type) {
    case 'voteGranted':
      return isUpToDate && reply?.reject === false;
    case 'logBehind':
      return !isUpToDate && reply?.reject === true;
    case 'alreadyVoted':
      return message.term === before.term && check.vote === before.vote && reply?.reject === true;
    case 'leaderAlive':
      return check.lead === before.lead && after.term === before.term && reply?.reject !== false;
    case 'staleTerm':
      return message.term < before.term && isUnchanged;
    case 'higherTerm':
      return after.term === message.term && after.term > before.term && after.role === 'StateFollower';
    case 'appendAccepted':
      return (
        reply?.reject === false &&
        check.matchIndex === message.index + message.entries.length &&
        after.lastIndex === (check.truncatedFrom > 0 ? check.truncatedFrom - 1 : before.lastIndex) + check.appended
      );
    case 'prevMissing':
      return message.index > before.lastIndex && reply?.rejectHint === check.hint.index;
    case 'prevMismatch':
      return message.index <= before.lastIndex && check.ownTerm !== message.logTerm && reply?.reject === true;
    case 'belowCommit':
      return message.index < before.commit && reply?.index === before.commit;
    case 'snapshotInstalled':
      return after.firstIndex === check.snapshot.index + 1 && after.lastIndex === check.snapshot.index;
    case 'snapshotIgnored':
      return after.lastIndex === before.lastIndex && reply?.index === after.commit;
    case 'ackCounted':
      return (
        check.after.matchIndex === message.index &&
        (check.quorumAt.term === after.term ? check.quorumAt.index <= after.commit : isUnchanged)
      );
    case 'staleAck':
      return message.index <= check.matchIndex && replies.length === 0;
    case 'backedOff':
    case 'staleRejection': {
      const { state, matchIndex, nextIndex } = check.type === 'backedOff' ? check.before : check.progress;
      return (
        (state === 'StateReplicate' ? message.index > matchIndex : message.index === nextIndex - 1) === (check.type === 'backedOff')
      );
    }
    case 'voteCounted':
      return (check.result === 'pending') === (before.role === after.role) && check.isGranted === !message.reject;
    case 'proposalAppended':
      return after.lastIndex === before.lastIndex + message.entries.length;
    case 'forwarded':
      return reply?.type === message.type;
    case 'wrongRole':
    case 'dropped':
    case 'unknownSender':
      return isUnchanged && replies.length === 0 && after.role === before.role;
    default:
      return check.type !== 'threw';
  }
}
