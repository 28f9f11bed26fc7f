/** The console's toolbar: session tabs, the pending request, the Go code button and the collapse button. */

import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { PHONE, useMedia } from '../../core/hooks.ts';
import type { ConsoleStore, ConsoleTab } from '../../core/stores/consoles.ts';
import styles from './ConsolePane.module.css';
import { PendingRequest } from './PendingRequest.tsx';
import type { MemberSummary } from './RoleGlyph.tsx';
import { SessionTabs } from './SessionTabs.tsx';

interface ConsoleToolbarProps {
  readonly store: ConsoleStore;
  readonly tabs: readonly ConsoleTab[];
  /** Client id of the active session. */
  readonly active: number;
  readonly open: boolean;
  readonly standings: readonly MemberSummary[];
  /** DOM id of the tab panel. */
  readonly panel: string;
  readonly onPick: () => void;
  readonly onCollapse: () => void;
}

export function ConsoleToolbar({ store, tabs, active, open, standings, panel, onPick, onCollapse }: ConsoleToolbarProps) {
  const messages = useMessages().console;
  const { overlay } = useApp();
  const phone = useMedia(PHONE);
  return (
    <div className={styles.bar}>
      <SessionTabs store={store} tabs={tabs} active={active} standings={standings} panel={panel} onPick={onPick} />
      <div className={styles.right}>
        <PendingRequest client={active} />
        {open && !phone && (
          <button
            type="button"
            className={styles.go}
            data-action="go"
            title={messages.goTitle}
            aria-label={messages.goTitle}
            onClick={() => overlay.getState().open('goCode')}
          >
            {messages.go}
          </button>
        )}
        {phone && open ? (
          <button type="button" className={styles.done} onClick={onCollapse}>
            {messages.done}
          </button>
        ) : (
          <button
            type="button"
            className={styles.icon}
            data-turn={!open || undefined}
            aria-label={open ? messages.fold : messages.open}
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
