/** The dock's views on a phone, which share its Timeline tab. */
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useWorkbench } from '../../core/hooks.ts';
import { DOCK_VIEWS } from '../../core/stores/settings.ts';
import styles from '../panels/PhoneTabs.module.css';
import { TimelineBar } from '../timeline/TimelineBar.tsx';
import { LazyView } from './Dock.tsx';

export function PhoneTimeTab() {
  const messages = useMessages().workbench;
  const { workbench } = useApp();
  const shown = useWorkbench((state) => state.dockView ?? 'timeline');
  return (
    <div className={styles.inspect}>
      <fieldset className={styles.choice} aria-label={messages.dock}>
        {DOCK_VIEWS.map((view) => (
          <button
            key={view}
            type="button"
            className={styles.chip}
            aria-pressed={view === shown}
            onClick={() => workbench.getState().revealDockView(view)}
          >
            {messages.tabs[view]}
          </button>
        ))}
      </fieldset>
      {shown === 'timeline' ? <TimelineBar form="tall" /> : <LazyView view={shown} />}
    </div>
  );
}
