/** The lab's search for a counterexample: starts and cancels it, shows its progress, and opens the result as a run. */

import { type ReactNode, useRef } from 'react';
import type { Messages } from '../../../../i18n/index.ts';
import { needsPaperCluster, type SavedRun, type UnsafeSwitch } from '../../../../workers/index.ts';
import { Button } from '../../../components/Button.tsx';
import { ChunkError } from '../../../components/ChunkError.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { SCENE } from '../../../core/stores/activity.ts';
import { openSaved } from '../../../session/importRun.ts';
import styles from './CounterexampleSearch.module.css';
import { SEARCH_TIMEOUT_MS, type SearchStatus, useSearch } from './useSearch.ts';

interface Props {
  readonly unsafe: readonly UnsafeSwitch[];
  /** Called before the result replaces the current run. */
  readonly onOpen: () => void;
}

type SearchMessages = Messages['counterexampleSearch'];

/** A change of the switches ends the search and discards its result. */
export function CounterexampleSearch(props: Props) {
  return <SearchControls key={props.unsafe.join()} {...props} />;
}

function SearchControls({ unsafe, onOpen }: Props) {
  const messages = useMessages().counterexampleSearch;
  const app = useApp();
  const { status, start, cancel } = useSearch(unsafe, messages.stuck);
  const mainButton = useRef<HTMLButtonElement>(null);

  function open(found: SavedRun): void {
    onOpen();
    openSaved(app, { ...found, title: messages.runTitle }, { activity: SCENE });
  }

  function searchAgain(): void {
    mainButton.current?.focus(); // the clicked button disappears
    start();
  }

  const isRunning = status.phase === 'searching' || status.phase === 'shrinking';
  // One button for all three, so that it keeps the focus.
  const main =
    status.phase === 'found'
      ? { label: messages.open, onClick: () => open(status.run) }
      : { label: isRunning ? messages.cancel : messages.start, onClick: isRunning ? cancel : start };
  return (
    <section className={styles.search} aria-label={messages.name} data-phase={status.phase}>
      <div className={styles.text}>
        {/* The count changes several times a second, so it is outside the live region. */}
        <span role="status">{describe(messages, status, unsafe)}</span>{' '}
        {status.phase === 'searching' && messages.tried(status.tries)}
        {status.phase === 'shrinking' && messages.actionsLeft(status.actions)}
        {status.phase === 'searching' && (
          <progress aria-label={messages.timeUsed} max={SEARCH_TIMEOUT_MS} value={status.elapsedMs} />
        )}
      </div>
      <div className={styles.buttons}>
        {status.phase === 'found' && (
          <Button kind="quiet" onClick={searchAgain}>
            {messages.again}
          </Button>
        )}
        <Button ref={mainButton} data-kind={status.phase === 'found' ? 'primary' : 'plain'} onClick={main.onClick}>
          {main.label}
        </Button>
      </div>
    </section>
  );
}

function describe(messages: SearchMessages, status: SearchStatus, unsafe: Props['unsafe']): ReactNode {
  switch (status.phase) {
    case 'idle':
      if (unsafe.length === 0) return messages.aboutNoSwitch;
      if (needsPaperCluster(unsafe)) return messages.aboutPaper;
      return unsafe.every((name) => name === 'no-check-quorum') ? messages.aboutAvailability : messages.about;
    case 'found': {
      const found = messages.found(status.tries, status.run.journal.length, status.run.scenario.members);
      return status.stall === undefined ? found : `${found} ${messages.stuck(status.stall)}`;
    }
    case 'notFound':
    case 'cancelled':
      return messages[status.phase](status.tries);
    case 'notLoaded':
      return <ChunkError />;
    case 'failed':
      return messages.failed(status.error);
    default:
      return messages[status.phase];
  }
}
