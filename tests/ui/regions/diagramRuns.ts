/**
 * The runs that every diagram of time must be able to tell. Each has five members, and begins to act at 8 s, when n3 leads term 1.
 * Client N is connected to member N. Each run is paused at its end.
 */
import type { Scenario } from '../../../src/sim/index.ts';
import type { Run } from '../../../src/workers/index.ts';
import { openCluster } from './headline/typedCluster.ts';

/** A console line, the virtual seconds that pass after it, and the client that types it. */
type Step = readonly [line: string, seconds: number, client?: number];

export async function typedRun(steps: readonly Step[], settings: Partial<Scenario> = {}, members = 5): Promise<Run> {
  const { run, enter } = openCluster(members, settings);
  for (const [line, seconds, client] of steps) await enter(line, seconds, client);
  return run;
}

/** n1 and n2 time out together and get two votes each, because each reaches only one other member. */
const SPLIT_VOTE: readonly Step[] = [
  ['fault slow 1-5 300ms', 0.05],
  ['fault slow 2-4 300ms', 0.05],
  ['fault stop 3', 1.2],
  ['fault timeout 1,2', 4],
];

const LOST_WRITE: readonly Step[] = [
  ['put x 1', 1],
  ['fault split 3,4 | 1,2,5', 0.1],
  ['put x 2', 3, 3],
  ['put x 3', 3.4],
  ['fault heal', 2],
];

/** n3 appends two entries that the next leader overwrites. */
const LOG_REPAIR: readonly Step[] = [
  ['fault isolate 3', 0.1],
  ['put a 1 --command-timeout=300ms', 0.4, 3],
  ['put b 1 --command-timeout=300ms', 3, 3],
  ['put c 1', 0.3],
  ['put d 1', 0.3],
  ['fault rejoin 3', 1],
];

const ROLLING_RESTART: readonly Step[] = [1, 2, 3, 4, 5].flatMap((member): Step[] => [
  [`fault shutdown ${member}`, 1.5],
  [`fault start ${member}`, 1.5],
]);

const FOLLOWER_REJOINS: readonly Step[] = [
  ['fault isolate 5', 6],
  ['fault rejoin 5', 4],
];

export const DIAGRAM_RUNS = {
  put: () => typedRun([['put color blue', 0.5]]),
  get: () =>
    typedRun([
      ['put color blue', 1],
      ['get color', 0.5],
    ]),
  crash: () => typedRun([['fault stop 3', 3]]),
  splitVote: () => typedRun(SPLIT_VOTE, { preVote: false }),
  lostWrite: () => typedRun(LOST_WRITE),
  logRepair: () => typedRun(LOG_REPAIR),
  rollingRestart: () => typedRun(ROLLING_RESTART),
  preVoteOn: () => typedRun(FOLLOWER_REJOINS),
  preVoteOff: () => typedRun(FOLLOWER_REJOINS, { preVote: false }),
} satisfies Record<string, () => Promise<Run>>;
