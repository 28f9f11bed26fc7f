/**
 * The `electionTimeout` action has the effects of a real timeout. One alone is ignored while a leader is heard. A quorum of them at
 * once, without a leader, always splits the vote, whenever the leader stopped.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  digestsInline,
  freshScenario,
  MILLISECOND,
  ROW_KIND,
  type Row,
  SECOND,
  traceDigest,
} from '../../src/sim/index.ts';
import { act, ask, type Cluster, createCluster, createLedCluster, followersOf, leaderOf, pass, put } from './support.ts';

const CANDIDATE = 2;
const LEADER = 3;

const termOf = ({ run }: Cluster, member: number) => run.hosts.get(member)?.member.raft.term ?? 0;
const roles = (rows: readonly Row[], role: number, term: number) =>
  rows.filter((row) => row.kind === ROW_KIND.role && row.p === role && row.term === term).map((row) => row.a);

describe('one timer', () => {
  test('that is triggered during a pause expires when the member resumes', () => {
    const cluster = createLedCluster(3);
    const [member = 0] = followersOf(cluster);
    act(cluster, { type: 'pause', member });
    act(cluster, { type: 'electionTimeout', members: [member] });
    pass(cluster, 2 * SECOND);
    const resumedAt = cluster.run.kernel.now;
    const before = cluster.rows.length;
    act(cluster, { type: 'resume', member });
    pass(cluster, SECOND);
    expect(cluster.rows.slice(before).filter(({ time }) => time < resumedAt)).toEqual([]);
    expect(cluster.failedMembers).toEqual([]);
  });

  test('is ignored while a leader is heard: the member campaigns and becomes a follower again', () => {
    const cluster = createLedCluster(5);
    const leader = leaderOf(cluster);
    const [shortTimeout = 0] = followersOf(cluster);
    const term = termOf(cluster, leader);
    const before = cluster.rows.length;
    act(cluster, { type: 'electionTimeout', members: [shortTimeout] });
    pass(cluster, SECOND);
    const since = cluster.rows.slice(before).filter((row) => row.kind === ROW_KIND.role && row.a === shortTimeout);
    expect(since.map((row) => [row.p, row.term, row.r])).toEqual([
      [1, term, 0],
      [0, term, leader],
    ]);
    expect(leaderOf(cluster)).toBe(leader);
  });

  test('without PreVote and CheckQuorum it takes over', () => {
    const cluster = createLedCluster(5, { scenario: { preVote: false, checkQuorum: false } });
    const [shortTimeout = 0] = followersOf(cluster);
    act(cluster, { type: 'electionTimeout', members: [shortTimeout] });
    pass(cluster, 100 * MILLISECOND);
    expect(leaderOf(cluster)).toBe(shortTimeout);
  });

  test('has no effect on a leader, a stopped member or an empty slot', () => {
    const cluster = createLedCluster(3);
    const [stopped = 0] = followersOf(cluster);
    act(cluster, { type: 'crash', member: stopped });
    pass(cluster, SECOND);
    const before = cluster.rows.length;
    act(cluster, { type: 'electionTimeout', members: [leaderOf(cluster), stopped, 7] });
    pass(cluster, SECOND);
    expect(cluster.rows.slice(before).filter((row) => row.kind === ROW_KIND.role)).toEqual([]);
  });
});

describe('several timers at once', () => {
  /** Stops the leader, possibly during a write, and expires the timers of `count` other members at once. */
  function splitVote(members: number, count: number, seed: number): { readonly cluster: Cluster; readonly term: number } {
    const cluster = createLedCluster(members, { seed });
    const leader = leaderOf(cluster);
    ask(cluster, put('color', 'green'), [leader]);
    pass(cluster, (seed * 7_919) % (130 * MILLISECOND));
    const term = termOf(cluster, leader) + 1;
    const timers = followersOf(cluster).slice(-count);
    act(cluster, { type: 'crash', member: leader });
    act(cluster, { type: 'electionTimeout', members: timers });
    pass(cluster, 100 * MILLISECOND);
    return { cluster, term };
  }

  test.each([
    [3, 2],
    [5, 3],
    [5, 4],
    [9, 8],
  ])('of %i members %i campaign: each votes for itself, and none wins', (members, count) => {
    for (let seed = 1; seed <= 12; seed++) {
      const { cluster, term } = splitVote(members, count, seed);
      const label = `seed ${seed}`;
      expect(roles(cluster.rows, CANDIDATE, term).length, label).toBe(count);
      expect(roles(cluster.rows, LEADER, term), label).toEqual([]);
    }
  });

  test('with all five running and no leader yet, three timeouts may elect one, and four never do', () => {
    const wins = (count: number) =>
      Array.from({ length: 12 }, (_, i) => {
        const cluster = createCluster(5, { seed: i + 1 });
        pass(cluster, 60 * MILLISECOND);
        act(cluster, { type: 'electionTimeout', members: [1, 2, 3, 4].slice(0, count) });
        pass(cluster, 60 * MILLISECOND);
        return leaderOf(cluster) > 0;
      }).filter(Boolean).length;
    expect(wins(3)).toBeGreaterThan(0);
    expect(wins(4)).toBe(0);
  });

  test('a later term finds a leader', () => {
    const { cluster, term } = splitVote(5, 4, 1);
    pass(cluster, 5 * SECOND);
    const leader = leaderOf(cluster);
    expect(leader).toBeGreaterThan(0);
    expect(termOf(cluster, leader)).toBeGreaterThan(term);
  });

  test('the journal reproduces it exactly, with every pacing', () => {
    const { cluster } = splitVote(5, 3, 4);
    pass(cluster, 3 * SECOND);
    const { kernel } = cluster.run;
    for (const pacing of ['horizons', 'oneByOne'] as const) {
      const again = createInlineRun(kernel.scenario, { journal: kernel.journal, pacing });
      advanceInline(again, kernel.now);
      expect(traceDigest(again.kernel.hash)).toBe(traceDigest(kernel.hash));
      expect(digestsInline(again)).toEqual(digestsInline(cluster.run));
    }
  });
});

test('a triggered timeout has the same effect as a natural one', () => {
  // Of two identical clusters, one waits for its first timeout, which comes with a tick; in the other it is triggered an instant
  // earlier.
  const natural = createInlineRun(freshScenario(3, 5));
  const rows = [...advanceInline(natural, 3 * SECOND).rows];
  const first = rows.find((row) => row.kind === ROW_KIND.role && row.p === 1);
  if (first === undefined) throw new Error('no member campaigns in the first three seconds');
  const triggered = createInlineRun(freshScenario(3, 5));
  advanceInline(triggered, first.time - 1);
  const action: Action = { type: 'electionTimeout', members: [first.a] };
  actInline(triggered, action);
  const sends = (all: readonly Row[], from: number) =>
    all
      .filter((row) => row.kind === ROW_KIND.send && row.a === first.a && row.time >= from)
      .slice(0, 2)
      .map(({ time, b, term, index, p }) => [time - from, b, term, index, p]);
  expect(sends(advanceInline(triggered, 3 * SECOND).rows, first.time - 1)).toEqual(sends(rows, first.time));
});
