/** The picture on a phone's first tab: the cluster, the view that a text speaks of, or a small cluster with its log. */
import { ChunkError } from '../../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
import { useArrangement } from '../../../core/hooks.ts';
import { lazyComponent } from '../../../core/lazy/lazyComponent.tsx';
import { useIsPastMarked } from '../../../core/playhead/useIsPastMarked.ts';
import { ReplicatedLog } from '../../../regions/log/ReplicatedLog.tsx';
import { Stage } from '../../../regions/stage/Stage.tsx';
import { Area, StageArea } from '../parts/areas.tsx';
import styles from './PhonePicture.module.css';

const InlineView = lazyComponent(() => import('./InlineView.tsx').then((module) => module.InlineView), ChunkError);

interface PhonePictureProps {
  /** The tab bar is shown. */
  readonly hasTabs: boolean;
  /** Buttons switch between a view and the cluster. */
  readonly hasChoice: boolean;
}

export function PhonePicture({ hasTabs, hasChoice }: PhonePictureProps) {
  const view = useArrangement((shown) => shown.inlineView);
  const hasLog = useArrangement((shown) => shown.hasInlineLog);
  const isStop = useArrangement((shown) => shown.isStop);
  const isAboutLog = useArrangement(({ subject }) => subject?.region === 'log');
  const isPastMarked = useIsPastMarked();
  const cluster = (
    <StageArea>
      <Stage animatesResize={isStop} hasMiniLogs={!hasLog} hasRevisions={view === 'store'} isPastMarked={isPastMarked} />
    </StageArea>
  );
  // A challenge only offers the log, which the tab bar does too.
  const repeatsTab = hasTabs && view === 'log' && !isAboutLog;
  if (view !== undefined && !repeatsTab)
    return (
      <ErrorBoundary key={view}>
        <InlineView view={view} cluster={cluster} hasChoice={hasChoice} />
      </ErrorBoundary>
    );
  return (
    <div className={styles.cluster} data-about-log={(hasLog && isAboutLog) || undefined}>
      {cluster}
      {hasLog && (
        <Area region="log" className={styles.log}>
          <ReplicatedLog form="bare" />
        </Area>
      )}
    </div>
  );
}
