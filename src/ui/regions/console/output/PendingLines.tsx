/**
 * The end of the scrollback: the lines that are queued behind the running command, and those of an unfinished multi-line command.
 */
import { waitingCommands } from '../../../../console/index.ts';
import { isolateBidiControls } from '../../../components/isolateBidiControls.tsx';
import { useAnnouncement } from '../../../core/announcer/useAnnouncement.ts';
import { useMessages } from '../../../core/appContext.tsx';
import type { ConsoleTab } from '../../../core/consoles/consoles.ts';
import styles from './Scrollback.module.css';

/** The rest of a longer paste is only counted. */
const MAX_QUEUED_LINES = 100;

interface PendingLinesProps {
  /** DOM id for the unfinished command. */
  readonly id?: string;
  readonly tab: Pick<ConsoleTab, 'session' | 'begun'>;
  readonly prompt: string;
  /** The queue belongs to the present, so the past does not show it. */
  readonly isLive: boolean;
  /** Runs the queued lines in another session. Undefined: that is not offered. */
  readonly onMoveQueue?: (() => void) | undefined;
}

export function PendingLines({ id, tab: { session, begun }, prompt, isLive, onMoveQueue }: PendingLinesProps) {
  const { console: messages, announcements } = useMessages();
  useAnnouncement(onMoveQueue !== undefined && announcements.queued(messages.moveQueue));
  const queued = waitingCommands(session.queue);
  const begunLines = begun.split('\n').slice(0, -1);
  return (
    <>
      {isLive && queued.length > 0 && (
        <div className={styles.queue} data-landmark={begun === '' ? 'queue' : undefined}>
          {queued.slice(0, MAX_QUEUED_LINES).map((text, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the lines have no identity and no state
            <div key={at} className={styles.line} data-queued>
              <span translate="no">{isolateBidiControls(prompt + text.trimEnd())}</span>{' '}
              <span className={styles.queueNote}>
                {messages.queued}{' '}
                {at === 0 && onMoveQueue !== undefined && (
                  <button type="button" className={styles.more} onClick={onMoveQueue}>
                    {messages.moveQueue}
                  </button>
                )}
              </span>
            </div>
          ))}
          {queued.length > MAX_QUEUED_LINES && messages.moreQueued(queued.length - MAX_QUEUED_LINES)}
        </div>
      )}
      {begun !== '' && (
        <div id={id}>
          {begunLines.map((line, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: lines are only appended
            <div key={at} className={styles.line} translate="no">
              <span className={styles.prompt} aria-hidden="true">
                {at === 0 ? prompt : '> '}
              </span>
              {isolateBidiControls(line)}
            </div>
          ))}
        </div>
      )}
    </>
  );
}
