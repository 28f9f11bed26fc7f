/**
 * The results of `lock`, `elect` and `watch`. An election's winner is never called the leader, which is Raft's word on this page.
 */
import type { CommandResult, LockOwner, LockStatus, RequestedRange } from '../../view/index.ts';
import type { ClientName, NamePlace, Names } from './clientName.ts';
import { plural } from './lists.ts';
import { lockWording } from './lockWording.ts';

export type BlockingResult = Extract<CommandResult, { type: 'lock' | 'observer' | 'watching' | 'watchBehind' | 'watchCompacted' }>;
type Wording = readonly [short: string, statement: string, detail?: string];

const LOSSES = { expired: 'lease expired', revoked: 'lease was revoked', deleted: 'key was deleted' };
const NOT_RAFT = 'This does not choose Raft’s leader; see move-leader.';

const election = (name: string) => `application election “${name}”`;

const WORDS_BY_KIND = {
  lock: {
    target: (name: string) => `lock ${name}`,
    holds: 'holds',
    got: 'got',
    holding: 'holds the lock',
    gotIt: 'got the lock',
    released: 'released',
    releasedFrom: 'released',
    releasedIt: 'released it',
    lost: 'lost',
    lostPlace: 'lost its place in line for',
  },
  election: {
    target: election,
    holds: 'has won',
    got: 'won',
    holding: 'elected',
    gotIt: 'won',
    released: 'resigned',
    releasedFrom: 'resigned from',
    releasedIt: 'resigned',
    lost: 'is out of',
    lostPlace: 'is out of',
  },
};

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
  const words = WORDS_BY_KIND[status.kind];
  const subject = client(status.client, 'start');
  const target = words.target(status.name);
  const name = (owner: LockOwner, place: NamePlace = 'start') => ownerName(owner, client, place);
  return lockWording(status, {
    waiting(owner) {
      const holder = name(owner, 'within');
      const statement = isPast ? `queued behind ${holder} for` : `waits: ${holder} ${words.holds}`;
      return [`waits for ${holder}`, `${subject} ${statement} ${target}.`];
    },
    holding(isUnaware) {
      const holds = `${subject} ${isPast ? words.got : words.holds} ${target}`;
      return isUnaware ? ['not told yet', `${holds}, but does not know yet.`] : [words.holding, `${holds}.`];
    },
    gaveUp: ['gave up', `${subject} stopped waiting for ${target}.`],
    released: [words.released, `${subject} ${words.releasedFrom} ${target}.`],
    lost(wasHolder, isUnaware) {
      const unaware = isUnaware ? ', unaware' : '';
      if (wasHolder) return [`lost it${unaware}`, `${subject} ${words.lost} ${target}${unaware}.`];
      return ['lost its place', `${subject} ${words.lostPlace} ${target}${unaware}.`];
    },
    position: (position) => `It is waiter ${position}.`,
    waiter: (waiter) => `${name(waiter)} waits.`,
    waiters: (count) => `${count} others wait.`,
    previousReleased: (owner) =>
      `${name(owner)} ${words.releasedIt}${owner.revision === undefined ? '' : ` at revision ${owner.revision}`}.`,
    previousDeleted: (owner) => `${name(owner)} was deleted (entry ${owner.index}).`,
    previousLost: (owner, cause) =>
      `${name(owner)}’s ${LOSSES[cause]} (entry ${owner.index})${owner.isUnaware ? `, and ${name(owner, 'within')} does not know` : ''}.`,
    loss: (cause, index, successor) => `Its ${LOSSES[cause]} (entry ${index}). ${successor}`.trim(),
    successor: (successor) => `${name(successor)} ${words.gotIt} next.`,
  });
}

function ownerName(owner: LockOwner, client: ClientName, place: NamePlace): string {
  return owner.client === 0 ? `${place === 'start' ? 'Key' : 'key'} ${owner.key}` : client(owner.client, place);
}
