/** In a manual challenge, a start is refused exactly if the kernel would delete the member's data. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ZERO_ID } from '../../src/base/index.ts';
import { createLatestFrame } from '../../src/cli/shell/latestFrame.ts';
import { advanceInline, SECOND } from '../../src/sim/index.ts';
import { planFaults } from '../../src/view/procedures/planFaults.ts';
import { scaled } from '../scale.ts';
import { act, ask, createCluster, healAll, isolate, leaderOf } from '../sim/support.ts';

const STEP = fc.tuple(
  fc.constantFrom(
    'crash',
    'shutdown',
    'wipe',
    'restart',
    'startExisting',
    'forceNewCluster',
    'startWiped',
    'replace',
    'replace',
    'isolate',
    'heal',
  ),
  fc.constantFrom(1, 3, 3, 3),
);

test('the refusal to start on old data agrees with the kernel', { tags: ['long'] }, async () => {
  let refusals = 0;
  const property = fc.property(fc.array(STEP, { minLength: 3, maxLength: 8 }), (steps) => {
    const cluster = createCluster(3, { scenario: { boot: 'etcd', electionTimeouts: { 1: [10], 2: [14], 3: [18] } } });
    const { kernel } = cluster.run;
    const frame = createLatestFrame(kernel.scenario, 3);
    const pass = (seconds: number) => frame.add(advanceInline(cluster.run, kernel.now + seconds * SECOND), kernel.now);
    const listedAt = (member: number) => kernel.membership.members.find(({ id }) => kernel.places.get(id) === member)?.id;
    const isRefused = (member: number) => !planFaults(frame.get(), kernel.scenario, new Map(), [{ type: 'restart', member }]).ok;
    pass(8);
    for (const [type, member] of steps) {
      const leader = [leaderOf(cluster) || 2];
      // Forced from an empty log, a member gets etcd's default peer URL, so its machine can be added twice. The frame misses that.
      if (type === 'forceNewCluster' && frame.get().members[member - 1]?.commitIndex === 0) continue;
      if (type === 'isolate') isolate(cluster, [member]);
      else if (type === 'heal') healAll(cluster);
      else if (type === 'startWiped')
        for (const each of ['crash', 'wipe', 'startExisting'] as const) act(cluster, { type: each, member });
      else if (type === 'replace') {
        ask(cluster, { type: 'memberRemove', id: listedAt(member) ?? ZERO_ID }, leader);
        pass(8);
        ask(cluster, { type: 'memberAdd', peerUrls: [`http://n${member}:2380`], isLearner: true }, [leaderOf(cluster) || 2]);
      } else if (!(/^(?:restart|startExisting)$/.test(type) && isRefused(member))) act(cluster, { type, member });
      pass(8);
      for (const { ordinal, id, isUp, dataDir } of kernel.members.slice(0, 3)) {
        if (isUp) continue;
        const wouldDelete = dataDir !== 'wiped' && (listedAt(ordinal) ?? id) !== id;
        expect(isRefused(ordinal), `n${ordinal}`).toBe(wouldDelete);
        refusals += Number(wouldDelete);
      }
    }
  });
  await fc.assert(property, { numRuns: scaled(20) });
  expect(refusals).toBeGreaterThan(5);
});
