/** The picture on a phone's first tab: the cluster, the view that a text speaks of, or a small cluster with its log. */
import { ChunkError } from '../components/ChunkError.tsx';
import { ErrorBoundary } from '../components/ErrorBoundary.tsx';
import { useArrangement } from '../core/hooks.ts';
import { lazyComponent } from '../core/lazy/lazyComponent.tsx';
import { ReplicatedLog } from '../regions/log/ReplicatedLog.tsx';
import { Stage } from '../regions/stage/Stage.tsx';
import styles from './PhonePicture.module.css';

const InlineView = lazyComponent(() => import('./InlineView.tsx').then((module) => module.InlineView), ChunkError);

export function PhonePicture() {
  const view = useArrangement((shown) => shown.inlineView);
  const hasLog = useArrangement((shown) => shown.hasInlineLog);
  if (view !== undefined)
    return (
      <ErrorBoundary key={view}>
        <InlineView view={view} cluster={<Stage hasMiniLogs hasRevisions={view === 'store'} />} />
      </ErrorBoundary>
    );
  return (
    <div className={hasLog ? styles.withLog : styles.alone}>
      <ErrorBoundary>
        <Stage hasMiniLogs={!hasLog} />
        {hasLog && <ReplicatedLog />}
      </ErrorBoundary>
    </div>
  );
}
