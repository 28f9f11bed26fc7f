/**
 * Silence is no way to be right: in the situations that a class tries first, the availability model has an answer to every
 * question.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { momentsOf } from '../../../src/cli/sim/claims/moments.ts';
import { freshScenario, PRESET_FIELDS } from '../../../src/sim/index.ts';
import { canAnyCommit, canServe, groupOf, isAvailable, modelOf, toleranceOf } from '../../../src/view/index.ts';
import { seedsOf } from '../../scale.ts';

it.each(['etcd', 'paper'] as const)('nothing is uncertain in the %s cluster with only crashes, pauses and partitions', (kind) => {
  const uncertain: string[] = [];
  for (const seed of seedsOf(4)) {
    const scenario = { ...freshScenario(3 + (seed % 3), seed), ...PRESET_FIELDS[kind] };
    for (const { frame } of momentsOf({ scenario, disturbances: ['crash', 'pause', 'partition', 'isolate'] }, 60)) {
      const model = modelOf(frame);
      const answers = {
        cluster: [isAvailable(model)],
        tolerance: [isAvailable(model) === 'yes' && toleranceOf(model) === undefined ? 'uncertain' : 'known'],
        group: frame.members.map((member) => canAnyCommit(model, groupOf(model, member))),
        write: frame.members.map((member) => canServe(model, member, 'write')),
        read: frame.members.map((member) => canServe(model, member, 'read')),
      };
      for (const [question, each] of Object.entries(answers))
        if (each.includes('uncertain')) uncertain.push(`seed ${seed}, ${frame.time} µs, ${question}: ${each}`);
    }
  }
  expect(uncertain).toEqual([]);
});
