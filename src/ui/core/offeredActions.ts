/** Hides the buttons and menu items that a challenge forbids, or that have no part in a lesson. */
import type { ActionKind } from '../../workers/index.ts';

/** The kind of action of each button of the action bar, and of each item of the stage's menus, by its id. */
const KINDS: Readonly<Record<string, readonly ActionKind[]>> = {
  stop: ['stop'],
  start: ['start'],
  pause: ['pause'],
  resume: ['pause'],
  cut: ['cut'],
  split: ['cut'],
  isolate: ['cut'],
  heal: ['heal'],
  rejoin: ['heal'],
  slow: ['slow'],
  resetLatency: ['slow', 'heal'],
  put: ['write'],
  timeout: ['timeout'],
  'split-vote': ['timeout'],
  transferLeadership: ['moveLeader'],
  promote: ['member'],
  replace: ['member'],
  remove: ['member'],
  addLearner: ['member'],
  addMember: ['member'],
  shutdown: ['stop'],
  data: ['wipe', 'start', 'forceNewCluster'],
  machine: ['disk', 'clock'],
  'by-type': ['messages'],
  drop: ['messages'],
  release: ['messages'],
  loss: ['messages'],
  duplicate: ['messages'],
  reorder: ['messages'],
  faults: ['workload', 'messages', 'disk', 'clock', 'clients'],
};

/** @param id e.g. `stop`, or `cut-1-2` for a kind of `cut` @param kinds undefined: all */
export function isOffered(id: string, kinds: readonly ActionKind[] | undefined): boolean {
  const needed = KINDS[id] ?? KINDS[id.split('-')[0] ?? ''];
  return kinds === undefined || needed === undefined || needed.some((kind) => kinds.includes(kind));
}
