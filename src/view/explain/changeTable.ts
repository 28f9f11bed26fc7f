/** The table that decides how the headline treats each type of change. A new type does not compile without its row. */
import type { Change } from '../frame/changeTypes.ts';

/** The ranks ascend. They decide only among changes that happen together, and the newer of two equal ones wins. */
const RANKS = [
  'none',
  'fault',
  'member',
  'client',
  'absence',
  'network',
  'request',
  'role',
  'outcome',
  'availability',
  'lostData',
] as const;

interface ChangeTraits {
  /** A change with the rank `none` is only listed, and never takes the large line. */
  readonly rank: (typeof RANKS)[number];
  /** A challenge keeps the change out of the headline, because it could be the answer. */
  readonly isWithheld: boolean;
  /** The change also outranks later changes, until the next action or until its condition is over. */
  readonly isLasting?: true;
}

/**
 * An action has the row `command` if it makes a request, `network` if it leaves a shape that needs words, and otherwise `action`.
 * The outcome of a message has the row `ruleOutcome` if its fault stays in effect.
 */
const CHANGE_TABLE: Readonly<Record<Change['type'] | 'command' | 'network' | 'ruleOutcome', ChangeTraits>> = {
  committedLoss: { rank: 'lostData', isWithheld: true, isLasting: true },
  writeLost: { rank: 'lostData', isWithheld: true, isLasting: true },
  writeDiscarded: { rank: 'lostData', isWithheld: true, isLasting: true },
  newCluster: { rank: 'lostData', isWithheld: true, isLasting: true },
  breach: { rank: 'lostData', isWithheld: false },
  majorityLost: { rank: 'availability', isWithheld: false, isLasting: true },
  alarm: { rank: 'availability', isWithheld: false },
  result: { rank: 'outcome', isWithheld: true },
  tookEffect: { rank: 'outcome', isWithheld: true },
  watching: { rank: 'outcome', isWithheld: true },
  lock: { rank: 'outcome', isWithheld: true },
  leaseExpired: { rank: 'outcome', isWithheld: false },
  majorityBack: { rank: 'outcome', isWithheld: false },
  elected: { rank: 'outcome', isWithheld: false },
  transfer: { rank: 'outcome', isWithheld: false },
  exited: { rank: 'outcome', isWithheld: false },
  threw: { rank: 'outcome', isWithheld: false },
  steppedDown: { rank: 'role', isWithheld: false },
  notElected: { rank: 'role', isWithheld: false },
  command: { rank: 'request', isWithheld: false },
  waits: { rank: 'request', isWithheld: false },
  network: { rank: 'network', isWithheld: false },
  stopped: { rank: 'absence', isWithheld: false },
  paused: { rank: 'absence', isWithheld: false },
  blocked: { rank: 'absence', isWithheld: false },
  cutOff: { rank: 'absence', isWithheld: false },
  watchEvents: { rank: 'client', isWithheld: true },
  watchMissed: { rank: 'client', isWithheld: true },
  watchBroken: { rank: 'client', isWithheld: true },
  watchResumed: { rank: 'client', isWithheld: true },
  leasesRestarted: { rank: 'client', isWithheld: true },
  autoCompacted: { rank: 'client', isWithheld: false },
  membership: { rank: 'member', isWithheld: false },
  transferFailed: { rank: 'member', isWithheld: false },
  joint: { rank: 'member', isWithheld: false },
  shuttingDown: { rank: 'member', isWithheld: false },
  exitedRemoved: { rank: 'member', isWithheld: false },
  missedHeartbeats: { rank: 'member', isWithheld: false },
  starting: { rank: 'member', isWithheld: false },
  follows: { rank: 'member', isWithheld: false },
  fallsBehind: { rank: 'member', isWithheld: false },
  caughtUp: { rank: 'member', isWithheld: false },
  replaces: { rank: 'member', isWithheld: false },
  dropped: { rank: 'member', isWithheld: false },
  messageOutcome: { rank: 'member', isWithheld: true },
  action: { rank: 'fault', isWithheld: false },
  campaigned: { rank: 'none', isWithheld: false },
  campaignFailed: { rank: 'none', isWithheld: false },
  splitVote: { rank: 'none', isWithheld: false },
  oldLog: { rank: 'none', isWithheld: false },
  watchSkipped: { rank: 'none', isWithheld: true },
  ruleOutcome: { rank: 'none', isWithheld: true },
  storedOn: { rank: 'none', isWithheld: true },
};

export function traitsOf(change: Change): ChangeTraits {
  if (change.type === 'messageOutcome' && change.isRule) return CHANGE_TABLE.ruleOutcome;
  if (change.type !== 'action') return CHANGE_TABLE[change.type];
  if (change.call !== undefined) return CHANGE_TABLE.command;
  return change.network?.shape ? CHANGE_TABLE.network : CHANGE_TABLE.action;
}

export function outranks(one: Change, other: Change): boolean {
  return RANKS.indexOf(traitsOf(one).rank) > RANKS.indexOf(traitsOf(other).rank);
}
