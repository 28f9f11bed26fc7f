/**
 * Plays what a teacher would show, in a random order and at random members. In a random run the next command soon takes the large
 * line, and some situations hardly ever arise. Here each one has the time to play out.
 */
import { createPrng, formatHex } from '../../../src/base/index.ts';

import {
  actInline,
  advanceInline,
  createInlineRun,
  type Fault,
  freshScenario,
  type Links,
  leaderInline,
  linksAmong,
  type Row,
  SECOND,
  shuffled,
} from '../../../src/sim/index.ts';
import { createConsoles, type RecordedRun } from './randomRuns.ts';

/** A step is a fault, a line that a client types at a member, or a wait in seconds. */
type Step = Fault | readonly [client: number, line: string, member: number] | number;

const MEMBERS = [1, 2, 3];
const HEAL: Fault = { type: 'heal', cause: 'all', links: linksAmong(MEMBERS) };
const cut = (...links: Links): Fault => ({ type: 'cut', cause: 'hand', links });
const isolate = (member: number) => cut(...linksAmong(MEMBERS).filter((link) => link.includes(member)));
const disks = (members: readonly number[], syncTime?: number | 'stall') =>
  members.map((member): Fault => ({ type: 'disk', member, ...(syncTime && { syncTime }) }));

const EPISODES: Record<string, (leader: number, follower: number, other: number) => readonly Step[]> = {
  oneWayCuts: (leader, follower) => [cut([leader, follower]), 0.3, HEAL, 0.3, cut([follower, leader]), 0.3, HEAL],
  clocks: (_, member) =>
    [{ rate: 0.5 }, { rate: 2 }, { jump: -SECOND }, {}].flatMap((clock) => [{ type: 'clock', member, ...clock } as const, 0.2]),
  twoLeases: (leader) => [
    [1, 'lease grant 2', leader],
    0.03,
    [1, 'put k1 a --lease=LEASE', leader],
    [2, 'lease grant 2', leader],
    0.03,
    [2, 'put k2 b --lease=LEASE', leader],
    3,
  ],
  noHeartbeats: (leader, follower) => [
    { type: 'drop', message: 'MsgHeartbeat', links: [[leader, follower]] },
    2.2,
    { type: 'release', message: 'MsgHeartbeat', links: [[leader, follower]] },
  ],
  ignoredCampaign: (_, follower) => [{ type: 'electionTimeout', members: [follower] }],
  oldLog: (leader, member) => [
    isolate(member),
    [1, 'put k0 c', leader],
    0.3,
    { type: 'crash', member: leader },
    HEAL,
    { type: 'timeoutFirst', member },
    3,
    { type: 'restart', member: leader },
  ],
  lostWrite: (leader) => [isolate(leader), [1, 'put k0 d', leader], [2, 'get k0', leader], 3, HEAL, 2],
  lostTail: (leader) => [isolate(leader), [4, 'put k1 h', leader], [5, 'del k2', leader], 3, HEAL, 2],
  stalledDisks: (leader, ...others) => [
    ...disks(others, 'stall'),
    [2, 'put k0 e', leader],
    0.5,
    ...disks(others, 2 * SECOND),
    0.2,
    ...disks(others),
  ],
  lateWatch: (leader, follower) => [
    [3, 'watch k0', follower],
    0.1,
    [1, 'put k0/a e', leader],
    0.1,
    isolate(follower),
    [1, 'put k0 f', leader],
    [2, 'put k0 g', leader],
    0.6,
    HEAL,
  ],
};

export function stagedRun(seed: number): RecordedRun {
  const scenario = freshScenario(MEMBERS.length, seed);
  const prng = createPrng(seed, 'episodes');
  const run = createInlineRun(scenario);
  const consoles = createConsoles(run);
  const rows: Row[] = [];
  let lease = '0';
  function wait(seconds: number): void {
    const released = advanceInline(run, run.kernel.now + Math.round(seconds * SECOND));
    rows.push(...released.rows);
    consoles.dispatch(released);
    for (const each of released.notifications)
      if (each.type === 'end' && each.outcome.type === 'ok' && each.outcome.response.type === 'leaseGrant')
        lease = formatHex(each.outcome.response.id);
  }
  for (const episode of shuffled(prng, Object.values(EPISODES))) {
    while (leaderInline(run) === 0) wait(1);
    const leader = leaderInline(run);
    const [follower = 0, other = 0] = shuffled(prng, MEMBERS).filter((member) => member !== leader);
    for (const step of [0.2, ...episode(leader, follower, other), 0.6]) {
      if (typeof step === 'number') wait(step);
      else if ('type' in step) actInline(run, step);
      else consoles.enter(step[0], step[1].replace('LEASE', lease), [step[2]]);
    }
  }
  return { scenario, journal: run.kernel.journal, rows, end: run.kernel.now };
}
