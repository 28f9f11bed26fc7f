/** Checks the branch tree against a naive model that stores each branch's full history, under random forks and deletions. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { BranchTree } from '../../../../src/ui/core/stores/branches.ts';
import { layoutTracks } from '../../../../src/ui/regions/timeline/branches/trackLayout.ts';
import {
  branchOf,
  forkBranch,
  removeBranch,
  singleBranchTree,
  switchBranch,
} from '../../../../src/ui/session/branches/branchTree.ts';
import { scaled } from '../../../scale.ts';

/** For each second of a branch's history, the branch that created it. */
type Lineage = readonly number[];

const LENGTH = 30;

const step = fc.record({
  is: fc.constantFrom('fork', 'switch', 'delete'),
  which: fc.nat(20),
  at: fc.integer({ min: 1, max: LENGTH - 1 }),
});

/** When two branches diverge, virtual µs. Undefined: one of them does not exist. */
function divergenceTime(tree: BranchTree, a: number, b: number): number | undefined {
  const ancestries = [ancestryOf(tree, a), ancestryOf(tree, b)] as const;
  for (const [id, until] of ancestries[0]) {
    const other = ancestries[1].get(id);
    if (other !== undefined) return Math.min(until, other);
  }
  return undefined;
}

/** The branch and its ancestors, nearest first, each with the time until which it shares their history. */
function ancestryOf(tree: BranchTree, id: number): ReadonlyMap<number, number> {
  const ancestry = new Map<number, number>();
  let until = Number.POSITIVE_INFINITY;
  for (
    let branch = branchOf(tree, id);
    branch !== undefined;
    branch = branch.from === undefined ? undefined : branchOf(tree, branch.from)
  ) {
    ancestry.set(branch.id, until);
    until = Math.min(until, branch.forkAt);
  }
  return ancestry;
}

test('branches diverge where their histories do, even after others were deleted', { tags: 'long' }, async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 25 }), (steps) => {
      let tree = singleBranchTree();
      const lineages = new Map<number, Lineage>([[1, Array.from({ length: LENGTH }, () => 1)]]);
      for (const { is, which, at } of steps) {
        const { id = 0 } = tree.branches[which % tree.branches.length] ?? {};
        if (is === 'switch') tree = switchBranch(tree, id);
        else if (is === 'delete') tree = removeBranch(tree, id);
        else {
          const before = lineages.get(tree.present) ?? [];
          tree = forkBranch(tree, at);
          lineages.set(tree.present, [...before.slice(0, at), ...Array.from({ length: LENGTH - at }, () => tree.present)]);
        }
      }
      for (const a of tree.branches)
        for (const b of tree.branches) {
          if (a === b) continue;
          const one = lineages.get(a.id) ?? [];
          const other = lineages.get(b.id) ?? [];
          expect(divergenceTime(tree, a.id, b.id)).toBe(one.findIndex((writer, second) => writer !== other[second]));
        }
      expect(branchOf(tree, tree.present)).toBeDefined();
    }),
    { numRuns: scaled(300) },
  );
});

test('no fork runs through another branch', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
      let tree = singleBranchTree();
      for (const { is, which, at } of steps) {
        const { id = 0 } = tree.branches[which % tree.branches.length] ?? {};
        tree = is === 'fork' ? forkBranch(tree, at) : is === 'switch' ? switchBranch(tree, id) : removeBranch(tree, id);
      }
      const rows = layoutTracks(tree);
      expect(rows.map(({ branch }) => branch.id).sort((a, b) => a - b)).toEqual(tree.branches.map(({ id }) => id));
      rows.forEach(({ branch, rowsToParent }, at) => {
        expect(rows[at - rowsToParent]?.branch.id).toBe(branch.from ?? branch.id);
        for (const { branch: crossed } of rows.slice(at - rowsToParent + 1, at))
          expect(crossed.forkAt).toBeGreaterThanOrEqual(branch.forkAt);
      });
    }),
    { numRuns: scaled(300) },
  );
});
