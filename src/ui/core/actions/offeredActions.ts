/** Hides the buttons and menu items that a challenge forbids or does not offer. */
import { type Frame, presentOrdinals } from '../../../view/index.ts';
import type { ActionKind, QuickAction } from '../../../workers/index.ts';
import type { ChallengeActions } from '../stores/pageState.ts';

/** The kind of action of each quick action, and of each item of the stage's menus, by its id. */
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
  first: ['first'],
  'split-vote': ['timeout'],
  transferLeadership: ['moveLeader'],
  promote: ['member'],
  // No challenge offers joint consensus, which etcdctl lacks. It still counts as a `member` action.
  replace: [],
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

/**
 * @param id e.g. `stop`, or `cut-1-2` for a kind of `cut`
 * @param actions undefined: all
 */
export function isOffered(id: string, actions: ChallengeActions | undefined): boolean {
  // A move to the other side cuts some links and heals others.
  if (id === 'move') return isOffered('cut', actions) && isOffered('heal', actions);
  const needed = KINDS[id] ?? KINDS[id.split('-')[0] ?? ''];
  if (actions === undefined || needed === undefined) return true;
  // A member's menu sends the same put as the quick action. Its other items let the user choose the target.
  if (id === 'put' && actions.hiddenActions?.includes(id)) return false;
  return needed.some((kind) => actions.allowed.includes(kind));
}

export function isQuickActionOffered(
  id: QuickAction | 'startAll' | 'resume' | 'send',
  actions: ChallengeActions | undefined,
): boolean {
  // A challenge has no name by which it could hide these.
  if (id === 'startAll' || id === 'resume' || id === 'send') return actions === undefined;
  return isOffered(id, actions) && !actions?.hiddenActions?.includes(id);
}

/** A single member has no link to slow down. */
export function canSlowAll(frame: Frame, actions: ChallengeActions | undefined): boolean {
  return isOffered('slow', actions) && presentOrdinals(frame).length > 1;
}
