/**
 * A seeded random run for moment-by-moment inspection: one-way and two-way cuts, crashes, learners, membership changes, transfers,
 * election timeouts and continuous calls. The frame and the real members are always of the same instant.
 */
import { below, chance, createPrng, type Prng, pick, ZERO_ID } from '../../src/base/index.ts';
import { drawLinks, drawPartition, healAll } from '../../src/cli/sim/randomPlan.ts';
import { rangeRequest } from '../../src/console/program/defaultRequests.ts';
import {
  type Action,
  actInline,
  createInlineRun,
  freshScenario,
  type InlineRun,
  leaderInline,
  MAX_MEMBERS,
  MILLISECOND,
  SECOND,
} from '../../src/sim/index.ts';
import { type Moment, observe } from './observedRun.ts';

/** The line that draws a partition. */
const LINE = { x1: 0.5, y1: 0, x2: 0.5, y2: 1 };

/** Runs for this many virtual seconds and yields a moment every 30 ms on average. */
export function liveAndLook(seed: number, seconds: number, look: (moment: Moment) => void): void {
  const members = 3 + 2 * (seed % 3);
  const run = createInlineRun({ ...freshScenario(members, seed), snapshotCount: 40, catchUpEntries: 5 });
  const advance = observe(run, members);
  const prng = createPrng(seed, 'lived');
  const calls = { next: 1 };
  let nextAct = 3 * SECOND;
  while (run.kernel.now < seconds * SECOND) {
    if (run.kernel.now >= nextAct) {
      for (const action of drawActs(run, prng, calls)) actInline(run, action);
      nextAct = run.kernel.now + below(prng, 700 * MILLISECOND);
    }
    look(advance(run.kernel.now + 1 + below(prng, chance(prng, 1, 3) ? 150 * MILLISECOND : 6 * MILLISECOND)));
  }
}

function drawActs(run: InlineRun, prng: Prng, calls: { next: number }): readonly Action[] {
  const { kernel, hosts } = run;
  const places = kernel.members.map(({ ordinal }) => ordinal);
  const roster = kernel.roster.members;
  const leader = leaderInline(run);
  const ask = (request: Extract<Action, { type: 'call' }>['request'], member = pick(prng, places)): Action => ({
    type: 'call',
    client: 1 + below(prng, 3),
    call: calls.next++,
    endpoints: [member],
    request,
    timeout: 5 * SECOND,
    requireLeader: false,
    text: 'a call',
  });
  const [key, value] = [`k${below(prng, 3)}`, `v${calls.next}`];
  const put = { type: 'put', key, value, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false } as const;
  const peerUrls = [`http://n${Math.min(MAX_MEMBERS, places.length + 1)}:2380`];
  switch (below(prng, 16)) {
    case 0:
      return [{ type: 'crash', member: leader === 0 ? pick(prng, places) : leader }];
    case 1:
      return [{ type: 'crash', member: pick(prng, places) }];
    case 2:
    case 3:
      return places.filter((member) => !hosts.has(member)).map((member) => ({ type: 'restart', member }));
    case 4:
      return [{ type: 'cut', cause: 'hand', links: drawLinks(prng, places.length) }];
    case 5:
      // With a write at the old leader, which may never be committed.
      return [{ type: 'cut', cause: 'wall:1', links: drawPartition(prng, places.length), wall: LINE }, ask(put, leader || 1)];
    case 6:
    case 7:
      return [healAll(MAX_MEMBERS)];
    case 8:
      return [ask({ type: 'memberAdd', peerUrls, isLearner: chance(prng, 2, 3) }, leader || 1)];
    case 9:
      return [
        ask({ type: 'memberPromote', id: (roster.find(({ isLearner }) => isLearner) ?? pick(prng, roster)).id }, leader || 1),
      ];
    case 10:
      return roster.length > 3 ? [ask({ type: 'memberRemove', id: pick(prng, roster).id }, leader || 1)] : [];
    case 11:
      return [ask({ type: 'moveLeader', targetId: pick(prng, roster).id }, leader || 1)];
    case 12:
      return [{ type: 'electionTimeout', members: places.filter(() => chance(prng, 1, 2)) }];
    case 13:
      return [ask(rangeRequest(key, ''))];
    default:
      return [ask(put)];
  }
}
