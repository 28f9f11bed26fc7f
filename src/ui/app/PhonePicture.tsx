/** The picture on a phone's first tab: the cluster, the view that a text speaks of, or a small cluster with its log. */
import { ChunkError } from '../components/ChunkError.tsx';
import { ErrorBoundary } from '../components/ErrorBoundary.tsx';
import { useDrawn } from '../core/drawn/drawnContext.ts';
import { isSimplified } from '../core/drawn/drawnParts.ts';
import { useActivity, useFrame, usePageState } from '../core/hooks.ts';
import { lazyComponent } from '../core/lazy/lazyComponent.tsx';
import { inlineViewOf } from '../core/stores/subject.ts';
import { ReplicatedLog } from '../regions/log/ReplicatedLog.tsx';
import { Stage } from '../regions/stage/Stage.tsx';
import styles from './PhonePicture.module.css';

const InlineView = lazyComponent(() => import('./InlineView.tsx').then((module) => module.InlineView), ChunkError);

/** The log of more members leaves the cluster too little height. */
const MAX_MEMBERS_WITH_LOG = 3;

export function PhonePicture() {
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const isSmall = useFrame(({ members }) => members.length <= MAX_MEMBERS_WITH_LOG);
  const subjectView = usePageState((page) => inlineViewOf(page.subject));
  const isTaskAboutLog = usePageState(({ picture }) => picture.challengeParts?.includes('log'));
  const view = subjectView ?? (isTaskAboutLog && !isSmall ? 'log' : undefined);
  const drawn = useDrawn();
  const hasOwnParts = usePageState(
    ({ picture }) => (picture.stopParts ?? picture.branchParts ?? picture.challengeParts) !== undefined,
  );
  const namesLog = drawn.log === true && isSimplified(drawn) && hasOwnParts;
  const hasLog = isInLesson && isSmall && (view === 'log' || (view === undefined && namesLog));
  if (view !== undefined && !hasLog)
    return (
      <ErrorBoundary key={view}>
        <InlineView
          view={view}
          startsWithCluster={subjectView === undefined}
          cluster={<Stage hasMiniLogs hasRevisions={view === 'store'} />}
        />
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
