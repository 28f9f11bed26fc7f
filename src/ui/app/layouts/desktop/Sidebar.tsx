/** The right column above the console: the tabs, the chosen view, and the open panels below it or in its place. */

import { memo, useState } from 'react';
import { CloseButton } from '../../../components/Button.tsx';
import { MaximizeButton } from '../../../components/MaximizeButton.tsx';
import { RegionHeading } from '../../../components/outline/RegionHeading.tsx';
import { ToolsSlot, ViewHeader } from '../../../components/ViewHeader.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { type DesktopLayout, isStoreColumn } from '../../../core/arrangement/desktopLayout.ts';
import { useArrangement, usePageState, useSettings } from '../../../core/hooks.ts';
import { useAfterFirstPaint } from '../../../core/lazy/afterFirstPaint.ts';
import { useIsStepping } from '../../../core/playhead/useStep.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { isSimplified } from '../../../core/views/drawnParts.ts';
import { isTimeView, type TimeView } from '../../../core/views/viewIds.ts';
import { useIsWelcomeShown, Welcome } from '../../../learn/welcome/Welcome.tsx';
import { Changes } from '../../../regions/changes/Changes.tsx';
import { DataTable } from '../../../regions/data/DataTable.tsx';
import { useHasData } from '../../../regions/data/useHasData.ts';
import { Legend } from '../../../regions/log/Legend.tsx';
import { ReplicatedLog } from '../../../regions/log/ReplicatedLog.tsx';
import { LazyPanel } from '../../../regions/panels/LazyPanel.tsx';
import { LazyStore } from '../../../regions/store/LazyStore.tsx';
import { LazyView } from '../../../regions/views/LazyView.tsx';
import { ViewTabs } from '../../../regions/views/ViewTabs.tsx';
import { Area } from '../parts/areas.tsx';
import styles from './Sidebar.module.css';

export function Sidebar({ layout }: { readonly layout: DesktopLayout }) {
  const { column, panels } = layout;
  const drawn = useDrawn();
  const isImage = useArrangement((shown) => shown.isImage);
  const hasTabs = !isImage && drawn.prompt && (drawn.log || drawn.panels || column !== 'console');
  const [tools, setTools] = useState<HTMLElement | null>(null);
  const slot = hasTabs ? tools : undefined;
  // An image is captured from its first paint.
  const mayDrawLog = useAfterFirstPaint() || isImage;
  const hasLog = mayDrawLog && (column === 'log' || column === 'largeLog');
  const hasChanges = useArrangement((shown) => shown.hasChanges);
  const hasRoomForData = useArrangement((shown) => layout.dataRows > 0 || shown.maximized === 'view');
  const hasData = useHasData() && hasRoomForData;
  // Large cells have a legend of their own.
  const hasLegend = useArrangement(({ givenLength }) => givenLength === undefined);
  return (
    <div className={styles.sidebar}>
      {hasTabs && <ViewTabs toolsRef={setTools} />}
      <div className={styles.views}>
        <ToolsSlot value={slot}>
          {hasLog && drawn.log && <LogView isEnlarged={layout.isLogEnlarged} />}
          {isStoreColumn(column) && <StoreView />}
          {isTimeView(column) && <TimeViewArea view={column} hasHeader={!hasTabs} />}
        </ToolsSlot>
        {hasLog && hasData && panels !== 'below' && <DataArea hasLegend={hasLegend && layout.hasLegendAboveData} />}
        {hasLog && hasChanges && panels !== 'below' && <ChangesArea hasLegend={hasLegend && !hasData} />}
        {(panels === 'below' || panels === 'instead') && (
          <ToolsSlot value={panels === 'instead' ? slot : undefined}>
            <OpenPanels />
          </ToolsSlot>
        )}
      </div>
    </div>
  );
}

const LogView = memo(function LogView({ isEnlarged }: { readonly isEnlarged: boolean }) {
  const showsProgress = usePageState((page) => page.showsProgress);
  const hasPanelBelow = useArrangement(({ desktop }) => desktop.panels === 'below');
  const isStepping = useIsStepping();
  const isUnguided = useArrangement((shown) => shown.isUnguided);
  const givenLength = useArrangement((shown) => shown.givenLength);
  const range = useArrangement((shown) => shown.logRange);
  const hasRoomToSpare = useArrangement(
    ({ isStop, maximized, desktop }) => desktop.column === 'largeLog' || maximized === 'view' || (isStop && !isEnlarged),
  );
  return (
    <Area
      region="log"
      className={styles.log}
      data-maximizable="view"
      data-is-unguided={isUnguided || undefined}
      data-tall={showsProgress || (isStepping && !hasPanelBelow) || undefined}
    >
      <ReplicatedLog
        range={range}
        isEnlarged={isEnlarged}
        form={hasRoomToSpare || givenLength !== undefined ? undefined : 'compact'}
        isFreePlay={isUnguided}
        keepsHeight={hasPanelBelow}
        givenLength={givenLength}
      />
    </Area>
  );
});

function DataArea({ hasLegend }: { readonly hasLegend: boolean }) {
  const drawn = useDrawn();
  return (
    <>
      <div className={styles.logLegend} data-maximizable="view">
        {hasLegend && !isSimplified(drawn) && <Legend />}
      </div>
      <Area className={styles.data} data-maximizable="view">
        <RegionHeading region="data" />
        <DataTable />
      </Area>
    </>
  );
}

function ChangesArea({ hasLegend }: { readonly hasLegend: boolean }) {
  const isPresentationMode = useSettings((settings) => settings.isPresentationMode);
  const isWelcomeShown = useIsWelcomeShown();
  const drawn = useDrawn();
  return (
    <Area region="changes" className={styles.list} data-maximizable="quorum">
      <div className={styles.legend}>{hasLegend && !isSimplified(drawn) && !isWelcomeShown && <Legend />}</div>
      <Changes placeholder={isWelcomeShown && <Welcome />} isBrief={isPresentationMode} />
      <MaximizeButton region="quorum" isInCorner />
    </Area>
  );
}

/** A text that speaks of both has the log below the Store, with a heading of its own. */
function StoreView() {
  const needsLog = useArrangement(({ subject }) => subject?.region === 'store' && subject.needsLog);
  return (
    <Area region="store" className={styles.store} data-maximizable="view">
      <LazyStore />
      <ToolsSlot value={undefined}>{needsLog && <ReplicatedLog />}</ToolsSlot>
    </Area>
  );
}

function TimeViewArea({ view, hasHeader }: { readonly view: TimeView; readonly hasHeader: boolean }) {
  const { panels, workbench } = useMessages();
  const { dispatch } = useApp().arrangement;
  const title = workbench.tabs[view];
  return (
    <>
      {hasHeader && (
        <ViewHeader className={styles.header} title={title}>
          <CloseButton label={panels.close(title)} onClick={() => dispatch({ type: 'showRegion', region: 'log' })} />
        </ViewHeader>
      )}
      <Area region={view} className={styles.timeView} data-maximizable="view">
        <LazyView view={view} />
      </Area>
    </>
  );
}

export function OpenPanels() {
  const panels = useArrangement((shown) => shown.panels);
  return (
    <div className={styles.panels} data-maximizable="panel">
      {panels.map((panel) => (
        <Area key={panel} region={panel === 'rules' ? undefined : panel} className={styles.panel}>
          <LazyPanel panel={panel} />
        </Area>
      ))}
    </div>
  );
}
