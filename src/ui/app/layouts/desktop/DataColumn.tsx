/** The desktop's right column: the chosen view, the console, and the scrubber. */

import { memo, useState } from 'react';
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
import { RegionHeading } from '../../../components/outline/RegionHeading.tsx';
import { ResizeHandle } from '../../../components/ResizeHandle.tsx';
import { useApp } from '../../../core/appContext.tsx';
import { isStoreColumn } from '../../../core/arrangement/desktopLayout.ts';
import { useArrangement, useHasChallenge } from '../../../core/hooks.ts';
import type { Selectable } from '../../../core/stores/selection.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { Scrubber } from '../../../regions/timeline/Scrubber.tsx';
import { Area, Console } from '../parts/areas.tsx';
import styles from './DataColumn.module.css';
import { Sidebar } from './Sidebar.tsx';

export const DataColumn = memo(function DataColumn() {
  const layout = useArrangement((shown) => shown.desktop);
  const isImage = useArrangement((shown) => shown.isImage);
  const drawn = useDrawn();
  const hasLanes = layout.column === 'timeline';
  // An image has a scrubber of its own, across both columns.
  const hasScrubber = !isImage && (drawn.timeline || hasLanes);
  const hasLog = (layout.column === 'log' || layout.column === 'largeLog') && layout.panels !== 'instead';
  // A stop gives the Store the width that its keys need.
  const isResizable = layout.grid === 'columns' && (drawn.quickActions || !isStoreColumn(layout.column));
  return (
    <div className={styles.column}>
      {isResizable && <ResizeHandle region="column" side="left" />}
      <div className={styles.regions}>
        {layout.column !== undefined && layout.column !== 'console' && <RegionHeading region={hasLog ? 'log' : 'view'} />}
        <ErrorBoundary>{layout.column !== undefined && <Sidebar layout={layout} />}</ErrorBoundary>
        {!isImage && <ConsoleArea />}
      </div>
      {/* The annotations move from the scrubber to the lanes while those are visible. */}
      <ErrorBoundary>{hasScrubber && <Scrubber hidesAnnotations={hasLanes} />}</ErrorBoundary>
    </div>
  );
});

const ConsoleArea = memo(function ConsoleArea() {
  const { arrangement } = useApp();
  const isOpen = useArrangement((shown) => shown.isConsoleOpen);
  const isCovered = useArrangement(({ maximized = 'console' }) => maximized !== 'console');
  const fillsColumn = useArrangement(({ desktop, maximized }) => desktop.column === 'console' || maximized === 'console');
  const isProjected = useArrangement((shown) => shown.isProjected);
  // A projector shows the closed console only in a challenge. Pressing / opens it, for the whole class to see.
  const isUnseen = !useHasChallenge() && isProjected && !isOpen;
  const { prompt } = useDrawn();
  const question = useArrangement(({ desktop, selected }) => (desktop.fitsAnswer ? selected : undefined));
  const [questionWhenTyped, setQuestionWhenTyped] = useState<Selectable>();
  return (
    <Area
      region="console"
      className={styles.console}
      data-surface
      data-is-open={isOpen || undefined}
      data-fills-column={fillsColumn || undefined}
      data-is-covered={isCovered || undefined}
      data-is-newer-than-answer={(question !== undefined && question === questionWhenTyped) || undefined}
      data-unseen={isUnseen || undefined}
      data-maximizable="console"
      hidden={!prompt && !isOpen}
      onInput={() => setQuestionWhenTyped(question)}
      // A maximized region hides the console, but the prompt can still be given the focus.
      onFocusCapture={() => isCovered && arrangement.dispatch({ type: 'set', maximized: undefined })}
    >
      <RegionHeading region="console" />
      {isOpen && !fillsColumn && !isCovered && <ResizeHandle region="console" side="top" />}
      <Console form="column" />
    </Area>
  );
});
