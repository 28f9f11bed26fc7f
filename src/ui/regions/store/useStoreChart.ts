/** Queries the chart's data at the playhead, for the chosen member and the selected or latest request. */
import { useCallback, useMemo, useRef } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import {
  entryText,
  type Frame,
  revisionOfEntry,
  type StoreChartData,
  type StoreWindow,
  storeSubject,
  withoutOutcomes,
  withoutPredictions,
  withTraceFacts,
} from '../../../view/index.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useArrangement, useClearedAt, usePageState, useRun, useRunState, useSelection } from '../../core/hooks.ts';
import { useHistoryQuery } from '../../core/playhead/useHistoryQuery.ts';
import { markedItemOf, type Selectable, type Selection } from '../../core/stores/selection.ts';

/** Real time between two queries while a workload plays. Each of its writes moves every bar. */
const WORKLOAD_INTERVAL_MS = 500;

/** Undefined until the first result. Each result is of one instant, and stays until the next has arrived. */
export function useStoreChart(window: StoreWindow): StoreChartData | undefined {
  const run = useRun();
  const member = useArrangement((shown) => shown.storeMember);
  const selected = useSelection(drawnItemOf, shallow);
  const since = usePageState((page) => page.lessonView?.requestsFrom);
  const clearedAt = useClearedAt();
  // A stop may speak of any watch.
  const hasStops = useRunState(({ annotations }) => annotations.marks.length > 0);
  const options = useMemo(() => ({ since, clearedAt: hasStops ? undefined : clearedAt }), [since, hasStops, clearedAt]);
  const { outcomes, predictions } = useDisclosure();
  // Changes when a resumed run has been backfilled.
  const replayCheck = useRunState((state) => state.replayCheck);
  const hasLeases = useRef(false);
  const frameKey = useCallback(
    (nowMs: number) => {
      const frame = run.frame();
      if (run.state().playing && frame.faults.workload !== undefined) return `${Math.floor(nowMs / WORKLOAD_INTERVAL_MS)}`;
      const subject = storeSubject(frame, member, callOf(frame, selected), options);
      const stores = frame.members.map(({ health, since, appliedIndex }) => [health, since, appliedIndex]);
      // The frame does not record lease renewals, the arrival of watch events, or the workload's responses.
      const dependsOnTime = hasLeases.current || subject.watches.length > 0 || subject.request?.state === 'waiting';
      return JSON.stringify([
        subject,
        stores,
        frame.faults.pausedClients,
        frame.faults.isolatedClients,
        dependsOnTime && frame.time,
      ]);
    },
    [run, member, selected, options],
  );

  async function query(_: unknown, time: number): Promise<StoreChartData> {
    const frame = run.frame();
    const subject = storeSubject(frame, member, callOf(frame, selected), options);
    const revision = selected?.type === 'entry' ? revisionOfEntry(frame, selected.term, selected.index) : 0;
    const reveal = window.reveal ?? (revision > 0 ? { revision } : undefined);
    // Following the workload's newest change would scroll the rows several times a second.
    const staysAtTop = frame.faults.workload !== undefined && subject.request === undefined && reveal === undefined;
    const firstRow = window.firstRow ?? (staysAtTop ? 0 : undefined);
    const chart = await run.query('storeChart', time, subject, { ...window, reveal, firstRow });
    hasLeases.current = chart.leases.length > 0;
    return withTraceFacts(frame, chart);
  }
  const data = useHistoryQuery(JSON.stringify([member, window, selected, options, replayCheck]), query, frameKey);
  // Filtered here, because a query's result would arrive some frames after the question.
  return useMemo(() => {
    const known = data && !outcomes ? withoutOutcomes(run.frame(), data) : data;
    return known && !predictions ? withoutPredictions(known) : known;
  }, [run, data, outcomes, predictions]);
}

/** The request or entry that is selected, or that the selected question is about. */
export function drawnItemOf({ selected }: Pick<Selection, 'selected'>): Selectable | undefined {
  const item = markedItemOf(selected);
  return item?.type === 'call' || item?.type === 'entry' ? item : undefined;
}

/** 0 for an entry that no client requested. */
function callOf(frame: Frame, selected: Selectable | undefined): number | undefined {
  if (selected?.type === 'entry') return entryText(frame.texts, selected.term, selected.index)?.call ?? 0;
  return selected?.type === 'call' ? selected.call : undefined;
}
