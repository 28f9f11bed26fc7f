/** Futures of one beginning, as data; pure. */
import type { Branch, Tree } from '../stores/branches.ts';

/** One future, which is on the page. */
export function alone(): Tree {
  const first: Branch = { id: 1, from: undefined, forkAt: 0, end: 0, difference: undefined, name: '' };
  return { branches: [first], present: first.id };
}

export function branchOf(tree: Tree, id: number): Branch | undefined {
  return tree.branches.find((branch) => branch.id === id);
}

/** @param part what changes of it */
export function changed(tree: Tree, id: number, part: Partial<Branch>): Tree {
  return { ...tree, branches: tree.branches.map((branch) => (branch.id === id ? { ...branch, ...part } : branch)) };
}

/** This branch is on the page. */
export function switched(tree: Tree, to: number): Tree {
  return { ...tree, present: to };
}

/** Another branch leaves the present one, and is on the page from now on. */
export function forked(tree: Tree, forkAt: number): Tree {
  const id = 1 + Math.max(...tree.branches.map((branch) => branch.id));
  let from = branchOf(tree, tree.present);
  // What was before the present one began is the past of another.
  while (from?.from !== undefined && from.forkAt >= forkAt) from = branchOf(tree, from.from);
  const branch: Branch = { id, from: from?.id, forkAt, end: forkAt, difference: undefined, name: '' };
  return { branches: [...tree.branches, branch], present: id };
}

/** One that is not on the page goes. Of those that left it, the one that was with it longest takes its place; the others leave that one. */
export function without(tree: Tree, id: number): Tree {
  const gone = branchOf(tree, id);
  if (gone === undefined || id === tree.present) return tree;
  const left = tree.branches.filter((branch) => branch.from === id);
  const heir = left.reduce<Branch | undefined>(
    (last, branch) => (last !== undefined && last.forkAt >= branch.forkAt ? last : branch),
    undefined,
  );
  const branches = tree.branches.flatMap((branch): readonly Branch[] => {
    if (branch === gone) return [];
    if (branch === heir) return [{ ...branch, from: gone.from, forkAt: gone.forkAt }];
    return branch.from === id ? [{ ...branch, from: heir?.id }] : [branch];
  });
  return { ...tree, branches };
}

/** Where two branches part, µs; undefined: one of them is not there. */
export function partingOf(tree: Tree, a: number, b: number): number | undefined {
  const ways = [wayTo(tree, a), wayTo(tree, b)] as const;
  for (const [id, until] of ways[0]) {
    const other = ways[1].get(id);
    if (other !== undefined) return Math.min(until, other);
  }
  return undefined;
}

/** Each branch that this one has been a part of, the newest first, with the time until which it was. */
function wayTo(tree: Tree, id: number): ReadonlyMap<number, number> {
  const way = new Map<number, number>();
  let until = Number.POSITIVE_INFINITY;
  for (
    let branch = branchOf(tree, id);
    branch !== undefined;
    branch = branch.from === undefined ? undefined : branchOf(tree, branch.from)
  ) {
    way.set(branch.id, until);
    until = Math.min(until, branch.forkAt);
  }
  return way;
}
