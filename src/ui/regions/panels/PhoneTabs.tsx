/** The panels on a phone: the Inspect tab, which those without a tab of their own share. */

import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { hasOwnTab, PANELS } from '../../core/views/viewIds.ts';
import { LazyPanel } from './LazyPanel.tsx';
import styles from './PhoneTabs.module.css';

const INSPECTED = PANELS.filter((panel) => !hasOwnTab(panel));

export function InspectTab() {
  const messages = useMessages().panels;
  const { arrangement } = useApp();
  const inspected = useArrangement((shown) => shown.phonePanel);
  return (
    <div className={styles.inspect}>
      {INSPECTED.length > 1 && (
        <fieldset className={styles.choice} aria-label={messages.inspect}>
          {INSPECTED.map((panel) => (
            <button
              key={panel}
              type="button"
              className={styles.chip}
              aria-pressed={panel === inspected}
              onClick={() => arrangement.dispatch({ type: 'showPanel', panel })}
            >
              {messages.names[panel]}
            </button>
          ))}
        </fieldset>
      )}
      <LazyPanel key={inspected} panel={inspected} />
    </div>
  );
}
