/** On a phone, the view that a caption opens, in place of the cluster diagram. Buttons switch between the two. */
import { type ReactNode, useState } from 'react';
import { useMessages } from '../core/appContext.tsx';
import { useStageTool } from '../core/hooks.ts';
import type { InlineViewId } from '../core/stores/pageState.ts';
import { isPanel } from '../core/stores/panels.ts';
import { LazyView } from '../regions/dock/Dock.tsx';
import { ReplicatedLog } from '../regions/log/ReplicatedLog.tsx';
import { LazyPanel } from '../regions/panels/LazyPanel.tsx';
import tabs from '../regions/panels/PhoneTabs.module.css';
import { TimelineBar } from '../regions/timeline/TimelineBar.tsx';
import styles from './InlineView.module.css';

export function InlineView({ view, cluster }: { readonly view: InlineViewId; readonly cluster: ReactNode }) {
  const { chrome, log, panels, workbench } = useMessages();
  const [isClusterChosen, setClusterChosen] = useState(false);
  // The Cut a link tool acts on the diagram.
  const showsCluster = useStageTool(({ mode }) => mode !== 'none') || isClusterChosen;
  const name = view === 'log' ? log.title : isPanel(view) ? panels.names[view] : workbench.tabs[view];
  return (
    <div className={`${tabs.inspect} ${styles.inline}`}>
      <fieldset className={tabs.choice} aria-label={panels.inspect}>
        {[false, true].map((isCluster) => (
          <button
            key={String(isCluster)}
            type="button"
            className={tabs.chip}
            aria-pressed={isCluster === showsCluster}
            onClick={() => setClusterChosen(isCluster)}
          >
            {isCluster ? chrome.tabs.stage : name}
          </button>
        ))}
      </fieldset>
      <div className={styles.content}>{showsCluster ? cluster : contentOf(view)}</div>
    </div>
  );
}

function contentOf(view: InlineViewId): ReactNode {
  if (view === 'log') return <ReplicatedLog />;
  if (isPanel(view)) return <LazyPanel panel={view} />;
  return view === 'timeline' ? <TimelineBar form="tall" /> : <LazyView view={view} />;
}
