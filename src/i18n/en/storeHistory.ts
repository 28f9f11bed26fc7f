/** Messages of a watch's events, expired leases, locks and elections, and a key's link to its log entry. */
import type { PastLock } from '../../view/index.ts';

export const storeHistory = {
  entryColumn: 'entry',
  showEntry: (key: string, index: number) => `Inspect entry ${index}, which last changed ${key}`,
  events: {
    title: (count: number) => (count === 0 ? 'No events yet' : count === 1 ? '1 event' : `${count} events, newest first`),
    revision: (revision: number) => `rev ${revision}`,
    more: (count: number) => `Show ${count} earlier`,
    fewer: 'Show fewer',
    omitted: (count: number) => `${count} earlier events are not listed. Rewind to see them.`,
  },
  expired: {
    title: 'Recently expired',
    at: (clock: string) => `Revoked at ${clock}`,
    entry: (index: number) => `entry ${index}`,
    deleted: (count: number) => (count === 0 ? 'no keys deleted' : count === 1 ? '1 key deleted' : `${count} keys deleted`),
    why: 'Why?',
  },
  locks: {
    region: 'Locks and elections',
    kinds: { lock: 'Lock', election: 'Election' },
    order: 'lowest create_revision first',
    holds: (kind: PastLock['kind']): string => (kind === 'lock' ? 'holder' : 'elected'),
    waits: (position: number) => `waiter ${position}`,
    otherKey: (key: string) => `key ${key}`,
    lease: (id: string) => `lease ${id}`,
    more: (count: number) => `${count} more waiting`,
  },
};
