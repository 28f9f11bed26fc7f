/** The virtual time since the last action, in a row below the members. */
import { useMessages } from '../../core/appContext.tsx';
import { useFrameValue, useRun } from '../../core/hooks.ts';
import styles from './Stage.module.css';

/** px */
export const ELAPSED_HEIGHT = 32;

export function ElapsedTime() {
  const messages = useMessages().stage;
  const run = useRun();
  const lastBefore = (time: number) => run.journal().findLast(({ at }) => at < time);
  const names: Partial<Record<string, string>> = messages.elapsedSince;
  const type = useFrameValue(({ time }) => {
    const action = lastBefore(time)?.action;
    return action?.type === 'call' && action.request.type in names ? action.request.type : action?.type;
  });
  const ms = useFrameValue(({ time }) => {
    const last = lastBefore(time);
    return last && Math.round((time - last.at) / 1_000);
  });
  if (type === undefined || ms === undefined) return undefined;
  return (
    <p className={styles.elapsed} style={{ height: ELAPSED_HEIGHT }} role="timer">
      {messages.elapsed(ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(2)} s`, names[type] ?? messages.elapsedSince.other)}
    </p>
  );
}
