/** Connects the chart to the run: queries the window that fits, and follows the request and the selection. */

import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { keyBytes } from '../../../base/index.ts';
import { entryOfRevision, leaseClock, type StoreWindow } from '../../../view/index.ts';
import { useApp } from '../../core/appContext.tsx';
import type { SelectedBar } from '../../core/arrangement/opened.ts';
import { useActivity, useArrangement, useRun, useRunState, useSelection, useTimedFrame } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import { useAnimatesChanges } from '../../core/playhead/useAnimatesChanges.ts';
import { useHasInspector } from '../../core/selection/inspectorContext.ts';
import { deselectAtNextCommand } from '../../core/selection/storeNavigation.ts';
import { useNamed } from '../../core/selection/useMention.ts';
import { useHighlight } from '../log/highlight.ts';
import type { ChartCapacity } from './chart/chartLayout.ts';
import { StoreChart } from './chart/StoreChart.tsx';
import { drawnItemOf, useStoreChart } from './useStoreChart.ts';

const FOLLOW_REQUEST = {};

export function LiveStoreChart() {
  const run = useRun();
  const app = useApp();
  const isFullPage = useHasInspector();
  const isGuided = useActivity(({ type }) => type === 'lesson' || type === 'tutorial');
  const { hover } = app.selection.getState();
  const { dispatch } = app.arrangement;
  const selectedBar = useArrangement((shown) => shown.selectedBar);
  const revision = useArrangement((shown) => shown.revision);
  const takesFocus = useArrangement((shown) => shown.focusTarget === 'bar');
  const [capacity, setCapacity] = useState<ChartCapacity>({ rows: 6, columns: 7 });
  const [position, setPosition] = useKeptState<Omit<StoreWindow, keyof ChartCapacity>>('storeChart.position', FOLLOW_REQUEST);
  const keys = useNamed('key');
  const revisions = useNamed('revision');
  const data = useStoreChart({ ...capacity, ...position, named: { keys: keys.map(keyBytes), revisions: revisions.map(Number) } });
  useEffect(
    () => setPosition((own) => (keys.length + revisions.length > 0 ? FOLLOW_REQUEST : own)),
    [keys, revisions, setPosition],
  );
  const isEmpty = useTimedFrame(({ changes, initialStore }) => changes.size + initialStore.values.size) === 0;

  const call = data && (data.request?.call ?? 0);
  const previousCall = useRef(call);
  /** A bar that was selected before the request began is not kept in view. */
  const outdatedBar = useRef<SelectedBar>(undefined);
  useEffect(() => {
    if (previousCall.current !== undefined && previousCall.current !== call) {
      setPosition(FOLLOW_REQUEST);
      outdatedBar.current = selectedBar;
    }
    previousCall.current = call;
  }, [call, selectedBar, setPosition]);

  // The query reveals a selected entry, unless the window has been scrolled.
  const drawn = useSelection(drawnItemOf, shallow);
  useEffect(() => {
    if (drawn?.type === 'entry') setPosition(FOLLOW_REQUEST);
  }, [drawn, setPosition]);

  // Outlives the chart, because a phone's console is on another tab.
  const drawnSelection = useSelection((selection) => drawnItemOf(selection) && selection.selected);
  useEffect(() => drawnSelection && deselectAtNextCommand(app), [app, drawnSelection]);

  const revealBar = (bar: SelectedBar) => {
    if (bar !== outdatedBar.current) setPosition({ reveal: { key: bar.key, revision: bar.modRevision } });
  };

  const countdowns = useTimedFrame(({ time }) =>
    data?.leases
      .map((lease) => leaseClock(lease, time))
      .map((clock) => (clock.type === 'running' ? clock.seconds : clock.type))
      .join(),
  );
  const takeFocus = (grid: HTMLElement | null) => {
    if (grid === null) return;
    grid.focus({ preventScroll: true });
    dispatch({ type: 'set', focusTarget: undefined });
  };
  // A grid that appears later must not take the focus from the console.
  const hasNoGrid = data !== undefined && (!data.isUp || data.rowCount === 0);
  useEffect(() => {
    if (takesFocus && hasNoGrid) dispatch({ type: 'set', focusTarget: undefined });
  }, [takesFocus, hasNoGrid, dispatch]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the time matters only when a countdown shows another second
  const now = useMemo(() => run.playhead(), [run, data, countdowns]);
  const entryOf = useCallback((written: number) => entryOfRevision(run.frame(), written), [run]);
  const client = useTimedFrame(
    ({ callIndex: { byCall, log } }) => (byCall.get(call ?? 0)?.result ?? log.open.get(call ?? 0))?.client,
  );
  const named = useRunState(({ annotations }) => annotations.clients)?.find((each) => each.client === client);
  return (
    <StoreChart
      data={data}
      isEmpty={isEmpty}
      scroll={position}
      now={now}
      selectedBar={selectedBar}
      chosenRevision={revision}
      highlightedRevisions={useHighlight().revisions}
      animates={useAnimatesChanges()}
      suggestsCommand={isFullPage && !isGuided}
      entryOf={entryOf}
      sender={named?.client}
      onCapacity={setCapacity}
      onScroll={setPosition}
      gridRef={takesFocus ? takeFocus : undefined}
      onHoverRevision={(hovered) => hover(hovered === undefined ? undefined : { type: 'revision', revision: hovered })}
      onSelectionOutOfView={revealBar}
      onSelectBar={(bar) => dispatch({ type: 'selectBar', bar })}
      onChooseRevision={(chosen) => dispatch({ type: 'set', revision: chosen })}
    />
  );
}
