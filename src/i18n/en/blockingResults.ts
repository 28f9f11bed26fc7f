/**
 * The results of `lock`, `elect` and `watch`. An election's winner is never called the leader, which is Raft's word on this page.
 */
import type { CommandResult, LockDeparture, LockOwner, LockStatus, RequestedRange } from '../../view/index.ts';
import type { ClientName, NamePlace, Names } from './clientName.ts';
import { plural } from './lists.ts';

export type BlockingResult = Extract<CommandResult, { type: 'lock' | 'observer' | 'watching' | 'watchBehind' | 'watchCompacted' }>;
type Wording = readonly [short: string, statement: string, detail?: string];

const LOSSES = { expired: 'lease expired', revoked: 'lease was revoked', deleted: 'key was deleted' };
const NOT_RAFT = 'This does not choose Raft’s leader; see move-leader.';

const election = (name: string) => `application election “${name}”`;

export function describeBlocking(result: BlockingResult, names: Names): Wording {
  const subject = names.client(result.client, 'start');
  switch (result.type) {
    case 'lock': {
      const [short, statement, detail = ''] = describeLock(result.status, names.client);
      return [short, statement, result.status.kind === 'lock' ? detail : `${detail} ${NOT_RAFT}`.trim()];
    }
    case 'observer': {
      const { winner, name } = result;
      if (winner === undefined) return ['observing', `${subject} began to observe ${election(name)}.`, NOT_RAFT];
      return [
        'observing',
        `${ownerName(winner, names.client, 'start')} has won ${election(name)}.`,
        `${subject} observes it. ${NOT_RAFT}`,
      ];
    }
    case 'watching': {
      const { clientFault, replayed, revision, isRevisionChosen } = result;
      const keys = describeKeys(result.keys);
      if (clientFault === 'paused') return ['paused', `${subject} is paused, and reads no watch events until it resumes.`];
      if (clientFault === 'isolated') return ['isolated', `${subject} is isolated, so no new events reach its watch.`];
      const exclusion = result.keys.is === 'range' ? ` The range excludes ${result.keys.end}.` : '';
      if (replayed > 0)
        return [
          `${replayed} replayed`,
          `${subject}’s watch of ${keys} replayed ${plural(replayed, 'past event')} from revision ${revision}.`,
          `It stays open.${exclusion}`,
        ];
      if (isRevisionChosen) return ['watching', `${subject} began to watch ${keys}, from revision ${revision}.`, exclusion];
      return ['watching', `${subject} began to watch ${keys}.`, `It gets changes from revision ${revision} on.${exclusion}`];
    }
    case 'watchBehind':
      return [
        `${names.member(result.member)} is behind`,
        `${subject}’s watch may be late, because ${names.member(result.member)} is behind.`,
        `It is at revision ${result.revision}, the cluster at ${result.clusterRevision}.`,
      ];
    case 'watchCompacted':
      return [
        'ended: compacted',
        `${subject}’s watch ended: its revisions were compacted.`,
        `It may have lost events before revision ${result.compactedTo}. Read again, and watch from after that read.`,
      ];
  }
}

function describeKeys(keys: RequestedRange): string {
  if (keys.is === 'all') return 'all keys';
  if (keys.is === 'key') return `the key ${keys.key}`;
  if (keys.is === 'prefix') return `the prefix ${keys.prefix}`;
  return keys.is === 'from' ? `all keys from ${keys.key} on` : `the keys from ${keys.key} up to ${keys.end}`;
}

export function describeLock(status: LockStatus, client: ClientName, isPast = false): Wording {
  const isLock = status.kind === 'lock';
  const subject = client(status.client, 'start');
  const target = isLock ? `lock ${status.name}` : election(status.name);
  const verb = isLock ? { past: 'got', present: 'holds' } : { past: 'won', present: 'has won' };
  const holds = isPast ? verb.past : verb.present;
  switch (status.state) {
    case 'waiting': {
      const holder = ownerName(status.holder, client, 'within');
      const place = status.position > 1 ? `It is waiter ${status.position}.` : '';
      return [
        `waits for ${holder}`,
        isPast ? `${subject} queued behind ${holder} for ${target}.` : `${subject} waits: ${holder} ${holds} ${target}.`,
        place,
      ];
    }
    case 'holding': {
      const { previous, waiters, isUnaware } = status;
      const [first, second] = waiters;
      const queue = first && (second ? `${waiters.length} others wait.` : `${ownerName(first, client, 'start')} waits.`);
      const holding = isLock ? 'holds the lock' : 'elected';
      return [
        isUnaware ? 'not told yet' : holding,
        `${subject} ${holds} ${target}${isUnaware ? ', but does not know yet' : ''}.`,
        previous === undefined ? (queue ?? '') : describeHandOver(previous, isLock, client),
      ];
    }
    case 'left': {
      const { departure, successor, wasHolder } = status;
      const { cause, index, isUnaware } = departure;
      const next = successor ? `${ownerName(successor, client, 'start')} ${isLock ? 'got the lock' : 'won'} next.` : '';
      if (cause === 'released') {
        if (!wasHolder) return ['gave up', `${subject} stopped waiting for ${target}.`];
        return isLock
          ? ['released', `${subject} released ${target}.`, next]
          : ['resigned', `${subject} resigned from ${target}.`, next];
      }
      const lost = !isLock ? 'is out of' : wasHolder ? 'lost' : 'lost its place in line for';
      const holderLoss = isUnaware ? 'lost it, unaware' : 'lost it';
      return [
        wasHolder ? holderLoss : 'lost its place',
        `${subject} ${lost} ${target}${isUnaware ? ', unaware' : ''}.`,
        `Its ${LOSSES[cause]} (entry ${index}). ${next}`.trim(),
      ];
    }
  }
}

function describeHandOver(previous: LockDeparture, isLock: boolean, client: ClientName): string {
  const { cause, index, revision, isUnaware } = previous;
  const name = ownerName(previous, client, 'start');
  if (cause === 'released')
    return `${name} ${isLock ? 'released it' : 'resigned'}${revision === undefined ? '' : ` at revision ${revision}`}.`;
  if (previous.client === 0) return `${name} was deleted (entry ${index}).`;
  return `${name}’s ${LOSSES[cause]} (entry ${index})${isUnaware ? `, and ${client(previous.client, 'within')} does not know` : ''}.`;
}

function ownerName(owner: LockOwner, client: ClientName, place: NamePlace): string {
  return owner.client === 0 ? `${place === 'start' ? 'Key' : 'key'} ${owner.key}` : client(owner.client, place);
}
