/**
 * Randomized runs with membership changes (`npm run sim -- --lives`; `docs/dev/simulation.md` has the result of 2,000). No member
 * throws, Raft's invariants hold at every row, acknowledged writes survive, and the journal gives the same run with `oneByOne`
 * pacing and in the historian.
 *
 * @module-tag long
 */
import { describe, expect, it } from 'vitest';
import { ZERO_ID } from '../../src/base/index.ts';
import type { Counts } from '../../src/cli/sim/checkedRun.ts';
import { type ChurnCounts, initialSizeOf, PATCHED_RULES, runChurn } from '../../src/cli/sim/membershipChurn.ts';
import {
  advanceInline,
  createHistory,
  createInlineRun,
  describeViolation,
  digestsInline,
  ETCD_RULES,
  replayHistory,
  SECOND,
  traceDigest,
} from '../../src/sim/index.ts';
import { seedsOf } from '../scale.ts';
import { act, ask, createLedCluster, endOf, followersOf, get, leaderOf, pass, put } from './support.ts';

/** The named seeds pass through a joint configuration. */
const SEEDS = seedsOf(8, [15, 19, 22]);

function runOf(seed: number) {
  return { seed, members: initialSizeOf(seed), duration: 30 * SECOND };
}

describe('clusters that change their members', () => {
  it(`complete ${SEEDS.length} random runs without violating an invariant`, () => {
    const total: Record<string, number> = {};
    const failures: string[] = [];
    for (const seed of SEEDS) {
      const { report, counts } = runChurn(runOf(seed));
      for (const [what, count] of Object.entries({ ...report.counts, ...counts })) total[what] = (total[what] ?? 0) + count;
      for (const violation of report.violations) {
        failures.push(`${describeViolation(violation)}\n  again: npm run sim -- --lives --seed ${seed}`);
      }
    }
    console.info(`${SEEDS.length} lives:`, JSON.stringify(total));
    expect(failures).toEqual([]);
    const common: (keyof Counts | keyof ChurnCounts)[] = [
      'changes',
      'joints',
      'transfers',
      'joins',
      'exits',
      'compactions',
      'snapshots',
      'overwritten',
      'crashes',
      'leaderChanges',
      'readBack',
    ];
    for (const what of common) expect(total[what], what).toBeGreaterThan(SEEDS.length / 4);
  });

  it.each([
    ["etcd's rule lets it", ETCD_RULES, 'old'],
    ['the mended rule does not let it', PATCHED_RULES, undefined],
  ])('regression: a removed leader that leaves one voter behind answers reads from an old store; %s', (_, rules, wanted) => {
    const cluster = createLedCluster(2, { rules });
    pass(cluster, 5 * SECOND); // members must have been connected for this long
    const leader = leaderOf(cluster);
    const [other = 0] = followersOf(cluster);
    const valueIn = (call: number) => {
      const outcome = endOf(cluster, call)?.outcome;
      return outcome?.type === 'ok' && outcome.response.type === 'range' ? outcome.response.kvs[0]?.value : undefined;
    };
    ask(cluster, put('key', 'old'), [leader]);
    pass(cluster, SECOND);
    const id = cluster.run.hosts.get(leader)?.member.config.id ?? ZERO_ID;
    ask(cluster, { type: 'memberRemove', id }, [leader]);
    pass(cluster, 100_000);
    act(cluster, { type: 'pause', member: leader }); // it has applied its removal, and would end within the second
    pass(cluster, 5 * SECOND);
    const written = ask(cluster, put('key', 'new'), [other]);
    pass(cluster, SECOND);
    expect(endOf(cluster, written)?.outcome.type).toBe('ok');
    const read = ask(cluster, get('key'), [leader]);
    pass(cluster, 10_000); // it waits in the stopped process's inbox
    act(cluster, { type: 'resume', member: leader });
    pass(cluster, 5 * SECOND);
    expect(valueIn(read)).toBe(wanted);
  });

  it('are the same run by horizons, one by one, and in the historian', () => {
    for (const seed of seedsOf(2)) {
      const options = runOf(seed);
      const { run } = runChurn({ ...options, rules: ETCD_RULES }); // as a worker, which cannot be sent rules
      const { scenario, journal, now } = run.kernel;
      const again = createInlineRun(scenario, { journal, pacing: 'oneByOne' });
      advanceInline(again, now);
      expect(traceDigest(again.kernel.hash), `seed ${seed}`).toBe(traceDigest(run.kernel.hash));
      expect(digestsInline(again), `seed ${seed}`).toEqual(digestsInline(run));
      const history = createHistory(scenario);
      expect(replayHistory(history, journal, now), `seed ${seed}`).toBe(traceDigest(run.kernel.hash));
      expect(digestsInline(history.run), `seed ${seed}`).toEqual(digestsInline(run));
    }
  });
});
