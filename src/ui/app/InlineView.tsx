/** On a phone, the view that a caption opens, in place of the cluster diagram. Buttons switch between the two. */
import { type ReactNode, useState } from 'react';
import { useMessages } from '../core/appContext.tsx';
import { isPanel, type PanelId } from '../core/stores/panels.ts';
import type { DockView } from '../core/stores/settings.ts';
import { LazyView } from '../regions/dock/Dock.tsx';
import { LazyPanel } from '../regions/panels/LazyPanel.tsx';
import tabs from '../regions/panels/PhoneTabs.module.css';
import { TimelineBar } from '../regions/timeline/TimelineBar.tsx';
import styles from './InlineView.module.css';

export function InlineView({ view, cluster }: { readonly view: PanelId | DockView; readonly cluster: ReactNode }) {
  const { chrome, panels, workbench } = useMessages();
  const [showsCluster, setShowsCluster] = useState(false);
  const name = isPanel(view) ? panels.names[view] : workbench.tabs[view];
  return (
    <div className={`${tabs.inspect} ${styles.inline}`}>
      <fieldset className={tabs.choice} aria-label={panels.inspect}>
        {[false, true].map((isCluster) => (
          <button
            key={String(isCluster)}
            type="button"
            className={tabs.chip}
            aria-pressed={isCluster === showsCluster}
            onClick={() => setShowsCluster(isCluster)}
          >
            {isCluster ? chrome.tabs.stage : name}
          </button>
        ))}
      </fieldset>
      <div className={styles.content}>{showsCluster ? cluster : contentOf(view)}</div>
    </div>
  );
}

function contentOf(view: PanelId | DockView): ReactNode {
  if (isPanel(view)) return <LazyPanel panel={view} />;
  return view === 'timeline' ? <TimelineBar form="tall" /> : <LazyView view={view} />;
}
