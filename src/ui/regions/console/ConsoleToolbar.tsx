/** The console's toolbar: session tabs, the pending request, the Go code button and the collapse button. */
import { useHouse, useWords } from '../../core/appContext.tsx';
import { PHONE, useMedia } from '../../core/hooks.ts';
import { Icon } from '../../components/Icon.tsx';
import type { ConsoleStore, ConsoleTab } from '../../core/stores/consoles.ts';
import styles from './ConsolePane.module.css';
import type { Standing } from './RoleGlyph.tsx';
import { Tabs } from './SessionTabs.tsx';
import { WaitingCall } from './PendingRequest.tsx';

interface ConsoleToolbarProps {
  readonly store: ConsoleStore;
  readonly tabs: readonly ConsoleTab[];
  /** Client id of the active session. */
  readonly active: number;
  readonly open: boolean;
  readonly standings: readonly Standing[];
  /** DOM id of the tab panel. */
  readonly panel: string;
  readonly onPick: () => void;
  readonly onCollapse: () => void;
}

export function Bar({ store, tabs, active, open, standings, panel, onPick, onCollapse }: ConsoleToolbarProps) {
  const words = useWords().console;
  const { arrivals } = useHouse();
  const phone = useMedia(PHONE);
  return (
    <div className={styles.bar}>
      <Tabs store={store} tabs={tabs} active={active} standings={standings} panel={panel} onPick={onPick} />
      <div className={styles.right}>
        <WaitingCall client={active} />
        {open && !phone && (
          <button
            type="button"
            className={styles.go}
            data-action="go"
            title={words.goTitle}
            aria-label={words.goTitle}
            onClick={() => arrivals.getState().open('go')}
          >
            {words.go}
          </button>
        )}
        {phone && open ? (
          <button type="button" className={styles.done} onClick={onCollapse}>
            {words.done}
          </button>
        ) : (
          <button
            type="button"
            className={styles.icon}
            data-turn={!open || undefined}
            aria-label={open ? words.fold : words.open}
            aria-expanded={open}
            onClick={() => (open ? onCollapse() : store.getState().setOpen(true))}
          >
            <Icon name="down" />
          </button>
        )}
      </div>
    </div>
  );
}
