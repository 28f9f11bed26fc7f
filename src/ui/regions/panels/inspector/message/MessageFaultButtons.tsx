/** Drops, delays or duplicates the inspected message, or drops its other copies. For one that has already arrived, this starts a branch at a time when it was in flight. */
import { canDuplicate, type MessageDetails, singleMessageFault, timeOfBroadcast, timeOnLink } from '../../../../../view/index.ts';
import type { Fault } from '../../../../../workers/index.ts';
import { Button } from '../../../../components/Button.tsx';
import { SLOW_LATENCY } from '../../../../core/actions/faultActions.ts';
import { type AppServices, useApp } from '../../../../core/appContext.tsx';
import { useFrame, usePageState } from '../../../../core/hooks.ts';
import { isOffered } from '../../../../core/offeredActions.ts';
import { isReadOnly } from '../../../../core/stores/activity.ts';
import { Note } from '../parts/parts.tsx';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import styles from './MessageFaultButtons.module.css';

export function MessageFaultButtons({ message }: { readonly message: MessageDetails }) {
  const texts = useInspectorTexts().message.faults;
  const app = useApp();
  const { fate, otherCopies } = message;
  const isOnlyCopy = useFrame(({ flights }) =>
    otherCopies.every(({ flight }) => flights.some(({ id, lostAt }) => id === flight && lostAt !== undefined)),
  );
  const mayDrop = usePageState((page) => isOffered('drop', page.challengeActions));
  if (fate.type === 'lost') return undefined;
  const inject = (fault: Fault) => actInFlight(app, message, timeOnLink, () => app.actions.inject(fault));
  const deliverOnly = () => actInFlight(app, message, timeOfBroadcast, () => app.actions.deliverOnly(message));
  const target = singleMessageFault(message);
  const button = (text: string, fault: Fault, disabledReason?: string) => (
    <Button
      data-cluster-action={fault.type}
      aria-disabled={disabledReason !== undefined}
      title={disabledReason}
      onClick={() => (disabledReason === undefined ? void inject(fault) : app.actions.refuse(disabledReason))}
    >
      {text}
    </Button>
  );
  return (
    <div className={styles.faults}>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset brings a border and a legend of its own */}
      <div role="group" aria-label={texts.label} className={styles.buttons}>
        {button(texts.drop, { type: 'dropMessage', ...target })}
        {mayDrop && otherCopies.length > 0 && (
          <Button data-cluster-action="deliverOnly" aria-disabled={isOnlyCopy} onClick={() => isOnlyCopy || void deliverOnly()}>
            {texts.deliverOnly}
          </Button>
        )}
        {fate.type === 'held' ? (
          button(texts.release(message.type), { type: 'release', links: target.links, message: target.message })
        ) : (
          <>
            {button(texts.delay(SLOW_LATENCY / 1_000), { type: 'delayMessage', ...target, delay: SLOW_LATENCY })}
            {button(
              texts.duplicate,
              { type: 'duplicateMessage', ...target },
              canDuplicate(target.message) ? undefined : texts.neverDuplicated,
            )}
          </>
        )}
      </div>
      {fate.type === 'received' && <Note>{texts.rewinds}</Note>}
    </div>
  );
}

/** Acts at a time when the message is in flight, even if the playhead has moved since the user saw it. */
async function actInFlight(app: AppServices, message: MessageDetails, timeOf: typeof timeOnLink, act: () => void): Promise<void> {
  const { run } = app.runs.getState();
  const wasPlaying = run.state().playing;
  // An advance that is under way could carry the run past the message's arrival.
  run.pause();
  await run.whenIdle();
  if (app.runs.getState().run !== run) return;
  const time = timeOf(run.frame(), message);
  if (time !== run.playhead()) run.seek(time);
  if (run.state().atLive && !isReadOnly(app.runs.getState().activity)) {
    if (wasPlaying) run.play();
    act();
    return;
  }
  const manager = await app.branches.getState().loadManager();
  manager?.startBranch(() => {
    if (wasPlaying) app.runs.getState().run.play();
    act();
    // A new run clears the selection, but the message has the same id in the branch.
    app.selection.getState().select({ type: 'flight', flight: message.flight, sentAt: message.sentAt });
  });
}
