/**
 * A seeded random run for moment-by-moment inspection: diverging preset logs, frequent snapshots, one-way and two-way cuts, crashes,
 * learners, membership changes, transfers, election timeouts, puts, reads and transactions. The frame and the real members are
 * always of the same instant.
 */
import { below, chance, createPrng, type Prng, pick, ZERO_ID } from '../../src/base/index.ts';
import { healAll } from '../../src/cli/sim/randomPlan.ts';
import { rangeRequest } from '../../src/console/program/defaultRequests.ts';
import {
  type Action,
  actInline,
  type ChaosKind,
  createInlineRun,
  drawChaos,
  drawLinks,
  drawPartition,
  freshScenario,
  type InlineRun,
  leaderInline,
  MAX_MEMBERS,
  MILLISECOND,
  ordinalsUpTo,
  type Scenario,
  SECOND,
} from '../../src/sim/index.ts';
import { areConnected, leaders, type Truth } from './groundTruth.ts';
import { type Moment, observe } from './observedRun.ts';

/** The line that draws a partition. */
const LINE = { x1: 0.5, y1: 0, x2: 0.5, y2: 1 };

/** With heartbeats alone in flight, one step in this many yields a moment. */
const IDLE_STRIDES = 40;

/**
 * Runs for this many virtual seconds, and yields a moment every few ms while anything but heartbeats is in flight.
 *
 * @param kinds further faults, drawn as for Chaos
 */
export function observeRandomRun(seed: number, seconds: number, kinds: readonly ChaosKind[], look: (moment: Moment) => void): void {
  const members = 3 + 2 * (seed % 3);
  const prng = createPrng(seed, 'lived');
  const run = createInlineRun({
    ...freshScenario(members, seed),
    snapshotCount: pick(prng, [3, 8, 40]),
    catchUpEntries: below(prng, 3),
    bandwidth: 500_000,
    ...(seed % 4 !== 0 && { logs: drawLogs(prng, members) }),
  });
  const advance = observe(run, members);
  const calls = { next: 1 };
  let nextActionAt = below(prng, 3 * SECOND);
  const targets = { members: ordinalsUpTo(members), clients: [1, 2, 3] };
  const faults = [...drawChaos({ seed, ...targets, kinds, start: SECOND, end: seconds * SECOND }).actions];
  for (let step = 0; run.kernel.now < seconds * SECOND; step++) {
    while (faults[0] !== undefined && faults[0].at <= run.kernel.now) {
      actInline(run, faults[0].action);
      faults.shift();
    }
    if (run.kernel.now >= nextActionAt) {
      for (const action of drawActions(run, prng, calls)) actInline(run, action);
      nextActionAt = run.kernel.now + below(prng, 700 * MILLISECOND);
    }
    const moment = advance(run.kernel.now + 1 + below(prng, 10 * MILLISECOND));
    const isBusy = moment.frame.flights.some(({ kind, lostAt }) => lostAt === undefined && !kind.startsWith('heartbeat'));
    if (isBusy || isSnapshotDue(moment.truth) || step % IDLE_STRIDES === 0) look(moment);
  }
}

/** The leader reaches a member whose next entry it has compacted. Only heartbeats are in flight until it notices. */
function isSnapshotDue(truth: Truth): boolean {
  const [leader] = leaders(truth);
  return (
    leader !== undefined &&
    truth.memberStates.some((one) => one.last + 1 < leader.first && areConnected(truth, leader.ordinal, one.ordinal))
  );
}

/** Logs as in Figure 7: in each of several terms, a member that can be elected appends entries and replicates them to a few. */
function drawLogs(prng: Prng, members: number): NonNullable<Scenario['logs']> {
  let logs: readonly (readonly number[])[] = Array.from({ length: members }, () => [1, 1]);
  const lastTerm = 3 + below(prng, 5);
  const isBehind = (one: readonly number[], other: readonly number[]) =>
    ((one.at(-1) ?? 0) - (other.at(-1) ?? 0) || one.length - other.length) < 0;
  for (let term = 2; term <= lastTerm; term++) {
    const electable = [...logs.entries()].filter(([, log]) => 2 * logs.filter((other) => !isBehind(log, other)).length > members);
    const [leader, before] = pick(prng, electable);
    const grown = [...before, ...new Array<number>(1 + below(prng, 3)).fill(term)];
    logs = logs.map((log, i) => {
      if (i === leader) return grown;
      const sent = chance(prng, 1, 4) ? grown.slice(0, 1 + below(prng, grown.length)) : [];
      return sent.every((each, at) => log[at] === each) ? log : sent;
    });
  }
  return Object.fromEntries(logs.map((terms, i) => [i + 1, { terms, term: lastTerm, vote: 0, commit: 2 }]));
}

function drawActions(run: InlineRun, prng: Prng, calls: { next: number }): readonly Action[] {
  const { kernel, hosts } = run;
  const places = kernel.members.map(({ ordinal }) => ordinal);
  const membership = kernel.membership.members;
  const leader = leaderInline(run);
  const ask = (request: Extract<Action, { type: 'call' }>['request'], member = pick(prng, places)): Action => ({
    type: 'call',
    client: 1 + below(prng, 3),
    call: calls.next++,
    endpoints: [member],
    request,
    timeout: 5 * SECOND,
    requireLeader: false,
    text: request.type === 'txn' ? 'txn' : 'a call',
  });
  const [key, value] = [`k${below(prng, 3)}`, `v${calls.next}`];
  const put = { type: 'put', key, value, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false } as const;
  const peerUrls = [`http://n${Math.min(MAX_MEMBERS, places.length + 1)}:2380`];
  switch (below(prng, 21)) {
    case 0:
      return [{ type: 'crash', member: leader === 0 ? pick(prng, places) : leader }];
    case 1:
      return [{ type: 'crash', member: pick(prng, places) }];
    case 2:
    case 3:
      return places.filter((member) => !hosts.has(member)).map((member) => ({ type: 'restart', member }));
    case 4:
      return [{ type: 'cut', cause: 'hand', links: drawLinks(prng, ordinalsUpTo(places.length)) }];
    case 5:
      // With a write at the old leader, which may never be committed.
      return [
        { type: 'cut', cause: 'wall:1', links: drawPartition(prng, ordinalsUpTo(places.length)), wall: LINE },
        ask(put, leader || 1),
      ];
    case 6:
    case 7:
      return [healAll(MAX_MEMBERS)];
    case 8:
      return [ask({ type: 'memberAdd', peerUrls, isLearner: chance(prng, 2, 3) }, leader || 1)];
    case 9:
      return [
        ask(
          { type: 'memberPromote', id: (membership.find(({ isLearner }) => isLearner) ?? pick(prng, membership)).id },
          leader || 1,
        ),
      ];
    case 10:
      return membership.length > 3 ? [ask({ type: 'memberRemove', id: pick(prng, membership).id }, leader || 1)] : [];
    case 11:
      return [ask({ type: 'moveLeader', targetId: pick(prng, membership).id }, leader || 1)];
    case 12:
      return [{ type: 'electionTimeout', members: places.filter(() => chance(prng, 1, 2)) }];
    case 13:
      return [ask(rangeRequest(key, ''))];
    case 14:
    case 15: {
      const compare = {
        key,
        rangeEnd: '',
        target: 'version',
        result: pick(prng, ['equal', 'greater'] as const),
        version: 0,
      } as const;
      return [ask({ type: 'txn', compare: [compare], success: [put], failure: [rangeRequest(key, '')] })];
    }
    case 16:
      // Enough entries for a compaction, which leaves a stopped member in need of a snapshot.
      return [1, 2, 3, 4, 5].map((i) => ask({ ...put, value: `${value}x${i}` }, leader || 1));
    case 17: {
      const member = pick(prng, places);
      return [
        { type: 'restart', member },
        { type: 'crash', member },
      ];
    }
    default:
      return [ask(put)];
  }
}
