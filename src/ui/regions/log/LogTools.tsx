/** The note and the buttons in the log's header. */
import { type LogRow, needsRepair } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, usePageState, useRun } from '../../core/hooks.ts';
import { useKeptFlag } from '../../core/keptState.ts';
import { useIsStepping } from '../../core/playhead/useStep.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { ProgressIcon, ZoomIcon } from './icons.tsx';
import styles from './ReplicatedLog.module.css';

interface HeaderNoteProps {
  /** A nextIndex is drawn, and nothing else says what its marker means. */
  readonly namesMarker: boolean;
  /** `CellLegend` says what a cell's number means. */
  readonly hasLegend: boolean;
}

export function HeaderNote({ namesMarker, hasLegend }: HeaderNoteProps) {
  const { log } = useMessages();
  const { terms, notes } = useDrawn();
  return (
    <small className={styles.note}>
      {namesMarker ? (
        <span>
          <ProgressIcon marker="next" /> nextIndex
        </span>
      ) : (
        terms && notes && !hasLegend && <span>{log.cellNumber}</span>
      )}
    </small>
  );
}

/**
 * The legend below large cells. At a step it explains the dashed cells, if there are any.
 *
 * @param namesMarker a nextIndex is drawn
 */
export function CellLegend({ namesMarker, rows }: { readonly namesMarker: boolean; readonly rows: readonly LogRow[] }) {
  const { log } = useMessages();
  const { terms } = useDrawn();
  const hasDashes = useIsStepping() && rows.some(({ cells }) => cells.some(({ fill }) => fill === 'memory'));
  return (
    <p className={styles.cellLegend}>
      {terms && <span>{hasDashes ? log.dashedCells : log.cellParts}</span>}
      {namesMarker && (
        <span>
          <ProgressIcon marker="next" /> {log.nextIndexMeaning}
        </span>
      )}
    </p>
  );
}

/** Whether the markers have had a repair to show in this run, or have been used. Their button then stays. */
export function useOffersProgress(showsProgress: boolean): boolean {
  const [isOffered, offer] = useKeptFlag('log.offersProgress', useRun());
  const { panels } = useDrawn();
  const isUseful = useFrame((frame) => panels && needsRepair(frame)) || showsProgress;
  if (isUseful && !isOffered) offer();
  return isOffered;
}

export function ProgressButton() {
  const { log } = useMessages();
  const { pageState } = useApp();
  const showsProgress = usePageState((page) => page.showsProgress);
  return (
    <button
      type="button"
      className={styles.progress}
      data-control
      aria-label={log.progress}
      title={log.progress}
      aria-pressed={showsProgress}
      onClick={() => pageState.setState({ showsProgress: !showsProgress })}
    >
      <ProgressIcon marker="next" />
      nextIndex
    </button>
  );
}

export function ZoomButton({ isZoomed, onChange }: { readonly isZoomed: boolean; readonly onChange: (isZoomed: boolean) => void }) {
  const { log } = useMessages();
  const label = isZoomed ? log.zoomOut : log.zoomIn;
  return (
    <button type="button" className={styles.zoom} data-control aria-label={label} title={label} onClick={() => onChange(!isZoomed)}>
      <ZoomIcon direction={isZoomed ? 'out' : 'in'} />
    </button>
  );
}
