/** The results of `lock`, `elect` and `watch`. An election's winner is never called the leader, which is Raft's word on this page. */
import type { CommandResult, LockDeparture, LockOwner, LockStatus } from '../../view/index.ts';
import { plural } from './lists.ts';

export type BlockingResult = Extract<CommandResult, { type: 'lock' | 'observer' | 'watching' | 'watchBehind' | 'watchCompacted' }>;
type Wording = readonly [short: string, full: string];

const LOSSES = { expired: 'lease expired', revoked: 'lease was revoked', deleted: 'key was deleted' };

export function describeBlocking(result: BlockingResult, member: string): Wording {
  switch (result.type) {
    case 'lock':
      return describeLock(result.status);
    case 'observer': {
      const winner = result.winner === undefined ? '' : `, which ${ownerName(result.winner)} has won`;
      return ['observing', `Client ${result.client} observes election ${result.name}${winner}.`];
    }
    case 'watching': {
      const { client, clientFault, replayed, revision } = result;
      if (clientFault === 'paused') return ['paused', `Client ${client} is paused, and reads no watch events until it resumes.`];
      if (clientFault === 'isolated') return ['isolated', `Client ${client} is isolated, so no new events reach its watch.`];
      if (replayed === 0) return ['watching', `Client ${client} watches for changes from revision ${revision} on.`];
      return [
        `${replayed} replayed`,
        `The watch replayed ${plural(replayed, 'past event')} from revision ${revision} on, and stays open.`,
      ];
    }
    case 'watchBehind':
      return [
        `behind: ${result.revision} of ${result.clusterRevision}`,
        `This watch may be late: ${member} is at revision ${result.revision}, the cluster at ${result.clusterRevision}.`,
      ];
    case 'watchCompacted':
      return [
        'ended: compacted',
        `Compacted to revision ${result.compactedTo}, so the watch may have lost events. Read again, and watch from after that read.`,
      ];
  }
}

function describeLock(status: LockStatus): Wording {
  const isLock = status.kind === 'lock';
  const [subject, target] = [`Client ${status.client}`, `${status.kind} ${status.name}`];
  const holds = isLock ? 'holds' : 'has won';
  switch (status.state) {
    case 'waiting': {
      const holder = ownerName(status.holder);
      const place = status.position > 1 ? ` It is waiter ${status.position}.` : '';
      return [`waits for ${holder}`, `${subject} waits: ${holder} ${holds} ${target}.${place}`];
    }
    case 'holding': {
      const { previous, waiters, isUnaware } = status;
      const [first, second] = waiters;
      const queue =
        first === undefined ? '' : second === undefined ? `; ${ownerName(first)} waits` : `; ${waiters.length} others wait`;
      const rest = previous === undefined ? queue : `: ${describeHandOver(previous, isLock)}`;
      return [
        isUnaware ? 'not told yet' : isLock ? 'holds the lock' : 'elected',
        `${subject} ${holds} ${target}${isUnaware ? ', but has not learned it yet' : ''}${rest}.`,
      ];
    }
    case 'left': {
      const { cause, index, isUnaware } = status.departure;
      const next = status.successor === undefined ? '' : ` It passed to ${ownerName(status.successor)}.`;
      if (cause === 'released') {
        if (!status.wasHolder) return ['gave up', `${subject} stopped waiting for ${target}.`];
        return isLock
          ? ['released', `${subject} released ${target}.${next}`]
          : ['resigned', `${subject} resigned from ${target}.${next}`];
      }
      const lost = status.wasHolder ? target : `its place in the queue of ${target}`;
      return [
        isUnaware ? 'lost it, unaware' : status.wasHolder ? 'lost it' : 'lost its place',
        `${subject} lost ${lost}${isUnaware ? ' and does not know' : ''}: its ${LOSSES[cause]} (entry ${index}).${next}`,
      ];
    }
  }
}

function describeHandOver(previous: LockDeparture, isLock: boolean): string {
  const { client, cause, index, revision, isUnaware } = previous;
  const name = ownerName(previous);
  if (cause === 'released')
    return `${name} ${isLock ? 'released it' : 'resigned'}${revision === undefined ? '' : ` at revision ${revision}`}`;
  if (client === 0) return `${name} was deleted (entry ${index})`;
  return `${name}’s ${LOSSES[cause]} (entry ${index})${isUnaware ? `, and ${name} does not know` : ''}`;
}

function ownerName({ client, key }: LockOwner): string {
  return client === 0 ? `key ${key}` : `client ${client}`;
}
