/** Assigns each branch a row below its parent. Pure. */
import type { Branch, BranchTree } from '../../../core/stores/branches.ts';

export interface TrackRow {
  readonly branch: Branch;
  /** Distance in rows to its parent; 0 for the root. */
  readonly rowsToParent: number;
}

/** The latest fork comes directly below its parent, so that no fork line crosses another branch. */
export function layoutTracks({ branches }: BranchTree): readonly TrackRow[] {
  const rows: TrackRow[] = [];
  const place = (branch: Branch, parentAt: number): void => {
    const at = rows.length;
    rows.push({ branch, rowsToParent: parentAt < 0 ? 0 : at - parentAt });
    const children = branches.filter(({ from }) => from === branch.id).sort((a, b) => b.forkAt - a.forkAt || b.id - a.id);
    for (const child of children) place(child, at);
  };
  for (const branch of branches) if (branch.from === undefined) place(branch, -1);
  return rows;
}
