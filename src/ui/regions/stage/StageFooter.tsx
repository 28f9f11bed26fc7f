/** The row below the members: the settings that a lesson’s stop names, and the virtual time since the last action. */
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useFrame, useRun, useTimedFrame } from '../../core/hooks.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './Stage.module.css';

/** px at scale 1 */
export const FOOTER_HEIGHT = 32;

export function isFooterPart(part: string): boolean {
  return part === 'elapsed' || part === 'timeouts' || part === 'preVote';
}

export function StageFooter() {
  const messages = useMessages().stage;
  const { tokens } = useApp();
  const drawn = useDrawn();
  const timeouts = useFrame(({ timing }) => messages.timeouts(timing.heartbeat / 1_000, timing.electionTimeout / 1_000_000));
  const preVote = useFrame(({ timing }) => timing.preVote);
  return (
    <div className={styles.footer} style={{ minHeight: FOOTER_HEIGHT * tokens.scale() }} data-stage-footer>
      {drawn.timeouts && <p data-setting>{timeouts}</p>}
      {drawn.preVote && <p data-setting>{messages.preVoteSetting(preVote)}</p>}
      {drawn.elapsed && <ElapsedTime />}
    </div>
  );
}

function ElapsedTime() {
  const messages = useMessages().stage;
  const run = useRun();
  const names: Partial<Record<string, string>> = messages.elapsedSince;
  // A stop holds the clock at the moment that its text speaks of. Elsewhere it runs on, and a request's latency would be lost.
  const endsAtResponse = useArrangement((shown) => !shown.isStop);
  const text = useTimedFrame(({ time, callIndex }) => {
    const last = run.journal().findLast(({ at }) => at < time);
    if (last === undefined) return undefined;
    const { action, at } = last;
    const result = endsAtResponse && action.type === 'call' ? callIndex.byCall.get(action.call)?.result : undefined;
    if (result !== undefined && result.at <= time)
      return (result.request === 'put' ? messages.putTook : messages.requestTook)(formatElapsed(result.at - at));
    const type = action.type === 'call' && action.request.type in names ? action.request.type : action.type;
    return messages.elapsed(formatElapsed(time - at), names[type] ?? messages.elapsedSince.other);
  });
  return text && <p role="timer">{text}</p>;
}

function formatElapsed(duration: number): string {
  const ms = Math.round(duration / 1_000);
  return ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(2)} s`;
}
