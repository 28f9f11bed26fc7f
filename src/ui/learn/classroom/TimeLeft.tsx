/** The clock and the remaining class time in the presenter notes. */
import { useEffect, useState } from 'react';
import { useMessages } from '../../core/appContext.tsx';
import type { PresenterCommand, ProjectorState } from './channelProtocol.ts';
import { MAX_MINUTES, minutesOf, parseMinutes } from './classDuration.ts';
import styles from './PresenterNotes.module.css';

interface TimeLeftProps {
  readonly projectorState: ProjectorState;
  readonly press: (command: PresenterCommand) => void;
}

/** Enough for a display in minutes. */
const REFRESH_INTERVAL_MS = 5_000;

export function TimeLeft({ projectorState, press }: TimeLeftProps) {
  const messages = useMessages().classroom;
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), REFRESH_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
  const [typed, setTyped] = useState(String(projectorState.minutes));
  const { gone, left } = minutesOf(projectorState, now);
  const time = new Date(now).toLocaleTimeString(projectorState.language, { hour: '2-digit', minute: '2-digit', hour12: false });
  return (
    <div className={styles.time}>
      <time>{time}</time>
      <b data-over={left < 0} title={messages.elapsed(gone)}>
        {messages.remaining(left)}
      </b>
      <label>
        {messages.of}{' '}
        <input
          type="number"
          min={1}
          max={MAX_MINUTES}
          value={typed}
          aria-label={messages.minutes}
          onChange={({ target }) => {
            setTyped(target.value);
            const minutes = parseMinutes(target.value);
            if (minutes !== undefined) press({ type: 'minutes', minutes });
          }}
        />
      </label>
    </div>
  );
}
