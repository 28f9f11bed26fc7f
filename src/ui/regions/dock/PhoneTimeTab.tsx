/** The dock's views on a phone, which share its Timeline tab. */

import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { DOCK_VIEWS } from '../../core/views/viewIds.ts';
import styles from '../panels/PhoneTabs.module.css';
import { TimelineBar } from '../timeline/TimelineBar.tsx';
import { LazyView } from './Dock.tsx';

export function PhoneTimeTab() {
  const messages = useMessages().workbench;
  const { arrangement } = useApp();
  const shown = useArrangement(({ dockView }) => dockView ?? 'timeline');
  return (
    <div className={styles.inspect}>
      <fieldset className={styles.choice} aria-label={messages.dock}>
        {DOCK_VIEWS.map((view) => (
          <button
            key={view}
            type="button"
            className={styles.chip}
            aria-pressed={view === shown}
            onClick={() => arrangement.dispatch({ type: 'showDockTab', tab: view })}
          >
            {messages.tabs[view]}
          </button>
        ))}
      </fieldset>
      {shown === 'timeline' ? <TimelineBar form="tall" /> : <LazyView view={shown} />}
    </div>
  );
}
