/** Hooks for the revisions of a store: when they change, the log entries that created them, and their highlight. */

import { deepEqual } from '../../../../base/index.ts';
import { entryOfRevision, type RevisionOrigin } from '../../../../view/index.ts';
import { useFrame, useSelection } from '../../../core/hooks.ts';
import type { Selectable, Selection } from '../../../core/stores/selection.ts';
import { highlightFor } from '../../log/highlight.ts';

/** A key for `useHistoryQuery` that changes with a member's store: when it stops, restarts or applies an entry. */
export function useStoreQueryKey(member: number): string {
  return useFrame((frame) => {
    const found = frame.members[member - 1];
    return `${member} ${found?.health} ${found?.since} ${found?.appliedIndex}`;
  });
}

/** The log entry that created each revision, where the trace has it. @param revisions in a stable order */
export function useRevisionEntries(revisions: readonly number[]): ReadonlyMap<number, RevisionOrigin> {
  const entries = useFrame((frame) => revisions.map((revision) => entryOfRevision(frame, revision)), deepEqual);
  const byRevision = new Map<number, RevisionOrigin>();
  revisions.forEach((revision, at) => {
    const entry = entries[at];
    if (entry !== undefined) byRevision.set(revision, entry);
  });
  return byRevision;
}

/** Whether a revision is related to the item that is selected or hovered anywhere on the page. */
export function useRevisionHighlight(): (revision: number) => 'selected' | 'related' | undefined {
  const selected = useRelatedRevisions((state) => state.selected);
  const hovered = useRelatedRevisions((state) => state.hovered);
  return (revision) => (selected.includes(revision) ? 'selected' : hovered.includes(revision) ? 'related' : undefined);
}

function useRelatedRevisions(select: (selection: Selection) => Selectable | undefined): readonly number[] {
  const target = useSelection(select);
  return useFrame((frame) => highlightFor(frame, target).revisions, deepEqual);
}
