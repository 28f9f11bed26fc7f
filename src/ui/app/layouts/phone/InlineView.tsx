/** On a phone, the subject of a step, a row or a caption, in place of the cluster diagram. Buttons switch between the two. */
import type { ReactNode } from 'react';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useArrangement, useStageTool } from '../../../core/hooks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { SubjectRegion } from '../../../core/views/subject.ts';
import { isPanel } from '../../../core/views/viewIds.ts';
import { viewNamesOf } from '../../../core/views/viewNames.ts';
import { Changes } from '../../../regions/changes/Changes.tsx';
import { ReplicatedLog } from '../../../regions/log/ReplicatedLog.tsx';
import { LazyPanel } from '../../../regions/panels/LazyPanel.tsx';
import { ViewChoice } from '../../../regions/panels/PhoneTabs.tsx';
import { WatchAndLeaseCards } from '../../../regions/stage/clients/ClientList.tsx';
import { StageFooter } from '../../../regions/stage/StageFooter.tsx';
import { LazyStore } from '../../../regions/store/LazyStore.tsx';
import { LazyView } from '../../../regions/views/LazyView.tsx';
import { Area, Console } from '../parts/areas.tsx';
import styles from './PhonePicture.module.css';

type InlineViewId = Exclude<SubjectRegion, 'stage'>;

interface InlineViewProps {
  readonly view: InlineViewId;
  readonly cluster: ReactNode;
  readonly hasChoice: boolean;
}

export function InlineView({ view, cluster, hasChoice }: InlineViewProps) {
  const messages = useMessages();
  const { arrangement } = useApp();
  const isClusterChosen = useArrangement((shown) => shown.showsCluster);
  // The Cut a link tool acts on the diagram.
  const showsCluster = useStageTool(({ mode }) => mode !== 'none') || isClusterChosen;
  const names = { ...viewNamesOf(messages), stage: messages.chrome.tabs.stage, changes: messages.changes.title };
  return (
    <ViewChoice
      className={styles.inline}
      isFixed={!hasChoice}
      label={messages.panels.inspect}
      ids={[view, 'stage']}
      names={names}
      chosen={showsCluster ? 'stage' : view}
      onChoose={(id) => arrangement.dispatch({ type: 'set', showsCluster: id === 'stage' })}
    >
      {showsCluster ? (
        cluster
      ) : (
        <Area region={view} className={styles.view}>
          {contentOf(view)}
        </Area>
      )}
    </ViewChoice>
  );
}

function contentOf(view: InlineViewId): ReactNode {
  if (view === 'log') return <ReplicatedLog form="bare" />;
  if (view === 'store') return <InlineStore />;
  if (view === 'changes') return <Changes />;
  if (view === 'console') return <Console form="touch" />;
  if (isPanel(view)) return <LazyPanel panel={view} />;
  return <LazyView view={view} />;
}

/** The log is below the Store while a step speaks of both. */
function InlineStore() {
  const needsLog = useArrangement(({ subject }) => subject?.needsLog);
  const { elapsed } = useDrawn();
  return (
    <>
      <LazyStore />
      <WatchAndLeaseCards />
      {elapsed && <StageFooter />}
      {needsLog && <ReplicatedLog form="bare" />}
    </>
  );
}
