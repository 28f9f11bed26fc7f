/** Hooks that relate revisions to the log entries that created them and to the current highlight. */

import { entryOfRevision, type MadeBy } from '../../../../view/index.ts';
import { useFrame, useSelection } from '../../../core/hooks.ts';
import { litBy } from '../../log/highlight.ts';
import { same } from '../../log/deepEqual.ts';
import type { Selection, Thing } from '../../../core/stores/selection.ts';

/** The log entry that created each revision, where the trace has it. @param revisions in a stable order */
export function useMadeBy(revisions: readonly number[]): ReadonlyMap<number, MadeBy> {
  const entries = useFrame((frame) => revisions.map((revision) => entryOfRevision(frame, revision)), same);
  const byRevision = new Map<number, MadeBy>();
  revisions.forEach((revision, at) => {
    const entry = entries[at];
    if (entry !== undefined) byRevision.set(revision, entry);
  });
  return byRevision;
}

/** Whether a revision is related to the item that is selected or hovered anywhere on the page. */
export function useIsLit(): (revision: number) => 'selected' | 'lit' | undefined {
  const selected = useRelatedRevisions((state) => state.selected);
  const hovered = useRelatedRevisions((state) => state.hovered);
  return (revision) => (selected.includes(revision) ? 'selected' : hovered.includes(revision) ? 'lit' : undefined);
}

function useRelatedRevisions(select: (selection: Selection) => Thing | undefined): readonly number[] {
  const target = useSelection(select);
  return useFrame((frame) => litBy(frame, target).revisions, same);
}
