/** Undo deletes a branch only while the action that began it is all that the branch holds. */
import type { Run } from '../../../workers/index.ts';
import type { BranchTree } from '../../core/stores/branches.ts';
import { userStateOf } from '../../core/stores/userState.ts';
import { branchOf, removeBranch, updateBranch } from './branchTree.ts';

/** The id of the branch that Undo returns to from `run`, which is the tree's current branch. Undefined: Undo stays in it. */
export function returnTargetOf(run: Run, tree: BranchTree): number | undefined {
  const { returnsTo } = userStateOf(run).getState();
  const branch = branchOf(tree, tree.present);
  if (returnsTo === undefined || branch === undefined || branchOf(tree, returnsTo) === undefined) return undefined;
  const hasChild = tree.branches.some(({ from }) => from === branch.id);
  return hasChild || branch.name !== '' || hasOutsideInput(run, branch.forkAt) ? undefined : returnsTo;
}

/** Whether a script or a real client has acted since that time. Unlike the page's controls, they do not call `keepBranch`. */
function hasOutsideInput(run: Run, since: number): boolean {
  const executed = run.journal().flatMap(({ at, action }) => (at >= since ? action : []));
  return [...executed, ...run.pendingActions()].some(
    (action) => run.inputOf(action) !== undefined && run.actorOf(action) !== 'user',
  );
}

/** Removes a branch. One that is then alone no longer differs from anything, so its next fork names it anew. */
export function withoutFork(tree: BranchTree, id: number): BranchTree {
  const rest = removeBranch(tree, id);
  return rest.branches.length > 1 ? rest : updateBranch(rest, rest.present, { difference: undefined });
}
