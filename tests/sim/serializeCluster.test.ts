/**
 * A run serialized in mid-execution continues exactly like one that never stopped. Runs with membership changes, snapshots, faults
 * and requests are stopped at random times and cloned as a worker or IndexedDB would; they end with the same trace and members.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pack, unpack } from '../../src/base/index.ts';
import { initialSizeOf, runChurn } from '../../src/cli/sim/membershipChurn.ts';
import {
  advanceInline,
  createInlineRun,
  deserializeCluster,
  digestsInline,
  ETCD_RULES,
  type InlineRun,
  SECOND,
  type SerializedCluster,
  serializeCluster,
  traceDigest,
} from '../../src/sim/index.ts';
import { scaled } from '../scale.ts';

/**
 * A deserialized copy.
 *
 * @param hasFullJournal it gets the whole journal, not only the remaining entries
 */
function roundTrip(run: InlineRun, hasFullJournal: boolean): InlineRun {
  const { scenario, journal, done } = run.kernel;
  const read = unpack(structuredClone(pack([serializeCluster(run)])));
  return deserializeCluster(read(0) as SerializedCluster, scenario, hasFullJournal ? journal : journal.slice(done));
}

test('continues as if it had never stopped', async () => {
  await fc.assert(
    fc.property(
      fc.nat(10_000),
      fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 1, maxLength: 4 }),
      (seed, stops) => {
        const { run: whole } = runChurn({ seed, members: initialSizeOf(seed), duration: 6 * SECOND, rules: ETCD_RULES });
        const { scenario, journal, now: end } = whole.kernel;
        let run = createInlineRun(scenario, { journal });
        for (const [i, stop] of [...stops].sort((a, b) => a - b).entries()) {
          advanceInline(run, Math.round(stop * end));
          run = roundTrip(run, i % 2 === 0);
        }
        advanceInline(run, end);
        expect(traceDigest(run.kernel.hash)).toBe(traceDigest(whole.kernel.hash));
        expect(digestsInline(run)).toEqual(digestsInline(whole));
      },
    ),
    { numRuns: scaled(2) },
  );
});
