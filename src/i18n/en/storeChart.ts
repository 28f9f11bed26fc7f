/** Messages of the Store view's chart. */
import type { LockRole, StoreLag } from '../../view/index.ts';
import { plural } from './lists.ts';

const LOCK_STATES = { holds: 'holds', waits: 'waits', held: 'held it', waited: 'waited' };
const ELECTION_STATES = { ...LOCK_STATES, holds: 'has won', held: 'had won' };

export const storeChart = {
  table: 'Versions of each key',
  revision: 'revision',
  raftIndex: 'Raft index',
  now: 'now',
  ruler: 'Revision to show',
  rulerHint: 'Drag to see an earlier revision',
  rulerValue: (revision: number, newest: number) => (revision === newest ? `${revision}, the latest` : `${revision} of ${newest}`),
  earlier: 'Earlier revisions',
  later: (newest: number) => `Later revisions, now ${newest}`,
  keysAbove: (count: number) => `${plural(count, 'key')} above`,
  keysBelow: (count: number) => `${plural(count, 'key')} below`,
  empty: 'The store is empty.',
  emptyWithHint: 'The store is empty. Type this in the console:',
  behind: (member: string, { revision, clusterRevision }: StoreLag) =>
    `${member} is behind: it is at revision ${revision}, and the cluster at ${clusterRevision}.`,
  notYetStored: 'not in this store yet',
  stopped: (member: string) => `${member} is not running, so its store cannot be read.`,
  compacted: 'compacted',
  gaps: { deleted: 'deleted', expired: 'lease expired', revoked: 'lease revoked' },
  notch: (isSingleKey: boolean): string => (isSingleKey ? 'no such key' : 'no key in this range'),
  /** Below a key: its part in the request. */
  roles: {
    read: 'returned',
    written: 'written',
    deleted: 'deleted',
    absent: 'absent',
    counted: 'counted',
    omitted: 'left out',
    compared: 'compared',
    inCompare: 'in the compare',
    watched: 'watched',
  },
  inRange: (role: string | undefined) => (role === undefined ? 'in range' : `in range, ${role}`),
  client: (client: number) => `client ${client}`,
  paused: 'paused',
  lockState: ({ kind, state }: LockRole) => (kind === 'lock' ? LOCK_STATES : ELECTION_STATES)[state],
  since: (revision: number) => `since rev ${revision}`,
  position: (position: number) => `number ${position} in the queue`,
  lease: (id: string) => `lease ${id}`,
  secondsLeft: (seconds: string) => `lease: ${seconds} s left`,
  secondsLeftShort: (seconds: string) => `${seconds} s left`,
  renewals: (count: number) => plural(count, 'keep-alive'),
  leaseStates: { paused: 'no leader', ended: 'expiring' },
  request: {
    waiting: 'no response yet',
    read: (revision: number) => `read at revision ${revision}`,
    readFrom: (member: string, revision: number) => `${member} was still at revision ${revision}`,
    error: (reason: string) => `Error. ${reason}`,
    unchanged: 'no new revision',
    expected: (expected: string) => `expected ${expected}`,
    found: (field: string, actual: string) => `${field} was\u00a0${actual}`,
    verdict: (holds: boolean): string => (holds ? 'true' : 'false'),
  },
  watch: {
    name: (member: string | undefined) => (member === undefined ? 'watch' : `watch on ${member}`),
    from: (revision: number) => (revision === 0 ? 'starting' : `from revision ${revision}`),
    resumed: (revision: number) => `resumed from revision ${revision}`,
    delivered: (count: number) => `${plural(count, 'event')} received`,
    pending: (count: number) => `${count} still to come`,
    canceled: 'ended: cancelled',
    compacted: (revision: number) => `ended: compacted to revision ${revision}`,
    failed: (message: string) => `ended: ${message}`,
    more: (count: number) => `${count} more in Watches`,
  },
};
