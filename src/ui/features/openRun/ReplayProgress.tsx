/** A progress bar with a cancel button, shown while a stored or shared run replays to its opening time. */

import { useEffect, useState } from 'react';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useBranches, useRun } from '../../core/hooks.ts';
import { replaceRun, returnToPreviousRun } from '../../session/replaceRun.ts';
import styles from './ReplayProgress.module.css';

/** Shorter replays show no progress bar, ms. */
const SHOW_AFTER_MS = 700;
const POLL_INTERVAL_MS = 100;

export function ReplayProgress() {
  const messages = useMessages().share;
  const app = useApp();
  const pendingBranch = useBranches((branches) => branches.pending);
  const shown = useRun();
  const run = pendingBranch?.run ?? shown;
  function cancelOpening(): void {
    const sessions = app.sessions(run);
    const { activity } = app.runs.getState();
    returnToPreviousRun(app, { disposesPrevious: true });
    const undo = () => replaceRun(app, { run: run.recreate(), activity, sessions });
    app.toasts.getState().show({ text: ({ persistence }) => persistence.openCancelled, undo, tone: 'done' });
  }
  const [live, setLive] = useState<number>();
  useEffect(() => {
    let polls = 0;
    const timer = setInterval(() => {
      if (++polls * POLL_INTERVAL_MS >= SHOW_AFTER_MS) setLive(run.live());
    }, POLL_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [run]);
  // Before the first advance there is no progress to estimate from.
  if (live === undefined || (live === 0 && pendingBranch === undefined) || live >= run.openAt) return undefined;
  return (
    <div className={styles.card} data-region="opening">
      <label htmlFor="on-its-way">{messages.opening}</label>
      <progress id="on-its-way" max={run.openAt} value={live} />
      <p>
        <span className={styles.clock}>{messages.openingAt(formatClock(live), formatClock(run.openAt))}</span>
        <Button onClick={pendingBranch?.cancel ?? cancelOpening}>{messages.cancel}</Button>
      </p>
    </div>
  );
}
