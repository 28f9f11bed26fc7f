/** Immutable operations on the branch tree. Pure. */
import { type Branch, type BranchTree, ORIGINAL_BRANCH } from '../../core/stores/branches.ts';

export function singleBranchTree(id = ORIGINAL_BRANCH): BranchTree {
  const first: Branch = { id, from: undefined, forkAt: 0, end: 0, difference: undefined, name: '' };
  return { branches: [first], present: first.id };
}

export function branchOf(tree: BranchTree, id: number): Branch | undefined {
  return tree.branches.find((branch) => branch.id === id);
}

/** @param part the fields to change */
export function updateBranch(tree: BranchTree, id: number, part: Partial<Branch>): BranchTree {
  return { ...tree, branches: tree.branches.map((branch) => (branch.id === id ? { ...branch, ...part } : branch)) };
}

/** Makes another branch current. */
export function switchBranch(tree: BranchTree, to: number): BranchTree {
  return { ...tree, present: to };
}

/** Adds a branch that forks from the current one, and makes it current. */
export function forkBranch(tree: BranchTree, forkAt: number): BranchTree {
  const id = 1 + Math.max(...tree.branches.map((branch) => branch.id));
  let from = branchOf(tree, tree.present);
  // A fork from before the current branch began belongs to an ancestor.
  while (from?.from !== undefined && from.forkAt >= forkAt) from = branchOf(tree, from.from);
  const branch: Branch = { id, from: from?.id, forkAt, end: forkAt, difference: undefined, name: '' };
  return { branches: [...tree.branches, branch], present: id };
}

/** Removes a branch other than the current one. Its latest child takes its place and adopts the other children. */
export function removeBranch(tree: BranchTree, id: number): BranchTree {
  const removed = branchOf(tree, id);
  if (removed === undefined || id === tree.present) return tree;
  const children = tree.branches.filter((branch) => branch.from === id);
  const successor = children.reduce<Branch | undefined>(
    (last, branch) => (last !== undefined && last.forkAt >= branch.forkAt ? last : branch),
    undefined,
  );
  const branches = tree.branches.flatMap((branch): readonly Branch[] => {
    if (branch === removed) return [];
    if (branch === successor) return [{ ...branch, from: removed.from, forkAt: removed.forkAt }];
    return branch.from === id ? [{ ...branch, from: successor?.id }] : [branch];
  });
  return { ...tree, branches };
}

/** An earlier state of the tree, with the names that the user has given since. */
export function withNamesOf(current: BranchTree, earlier: BranchTree): BranchTree {
  const branches = earlier.branches.map((branch) => ({ ...branch, name: (branchOf(current, branch.id) ?? branch).name }));
  return { ...earlier, branches };
}
