/** Queries the historian for the operations around a time, and chooses between them and those of a violation. */

import { useMemo } from 'react';
import { keyBytes } from '../../../base/index.ts';
import { type HistoryConflict, type HistoryOperation, historyVerdict, type OrderVerdict } from '../../../view/index.ts';
import { useDisclosedUntil, useDisclosure } from '../../core/disclosureContext.tsx';
import { useRun, useSequenceView, useTimedFrame } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import { useHistoryQuery } from '../../core/playhead/useHistoryQuery.ts';
import type { ShownHistory } from './historyController.ts';

/** The most operations that are loaded at a time. It bounds the cost of a query and a layout, however long the run is. */
const PAGE_SIZE = 200;

interface HistoryState {
  /** Undefined until the first result. */
  readonly shown: ShownHistory | undefined;
  /** Undefined while the playhead is before the violation. */
  readonly conflict: HistoryConflict | undefined;
  /** At the playhead. Undefined until the first result. */
  readonly verdict: OrderVerdict | undefined;
  toggleOnlyConflict(): void;
}

/**
 * The history is read at live, like the sequence diagram's, so that bars stand still while the playhead moves through them.
 *
 * @param centre undefined: the playhead
 */
export function useShownHistory(centre: number | undefined): HistoryState {
  const run = useRun();
  const { outcomes } = useDisclosure();
  const key = useSequenceView((view) => view.historyKey);
  const live = Math.min(useDisclosedUntil(), useTimedFrame(run.live));
  const playhead = useTimedFrame((frame) => frame.time);
  const around = Math.floor(centre ?? playhead);
  const page = useHistoryQuery(`${live} ${around} ${key}`, async (history) => ({
    ...(await history.query('clientHistory', live + 1, { around, key: keyBytes(key), limit: PAGE_SIZE })),
    until: live,
  }));
  const conflict = page?.conflict !== undefined && page.conflict.time <= playhead ? page.conflict : undefined;
  const [wantsAll, setWantsAll] = useKeptState('history.wantsAll', false);
  const isWithheld = (page?.until ?? 0) > live;
  const shown = useMemo((): ShownHistory | undefined => {
    if (page === undefined || isWithheld) return undefined;
    const conflicting = conflict?.calls ?? [];
    if (conflict === undefined || wantsAll) {
      const { earlier, later } = page;
      const operations = outcomes ? page.operations : page.operations.map(withoutUnknownEffect);
      // The scale must not reach across operations that are not loaded.
      const until = later > 0 ? Math.max(...operations.map(({ called, returned }) => returned ?? called)) : page.until;
      return { operations, until, conflicting, hasEarlier: earlier > 0, hasLater: later > 0, isOnlyConflict: false };
    }
    const operations = conflict.operations
      .map((operation) => ({ ...operation, point: undefined }))
      .sort((a, b) => a.called - b.called);
    return { operations, until: conflict.time, conflicting, hasEarlier: false, hasLater: false, isOnlyConflict: true };
  }, [page, isWithheld, conflict, wantsAll, outcomes]);
  const verdict = page === undefined || isWithheld ? undefined : historyVerdict(page, playhead);
  return { shown, conflict, verdict, toggleOnlyConflict: () => setWantsAll(!wantsAll) };
}

/** Only a response tells a client that its write took effect. */
function withoutUnknownEffect(operation: HistoryOperation): HistoryOperation {
  return operation.status === 'ok' ? operation : { ...operation, point: undefined };
}
