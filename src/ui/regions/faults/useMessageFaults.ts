/**
 * The faults of one message, for the inspector and the stage's menu. For one that has already arrived, they start a branch at a
 * time when it was in flight.
 */
import { canDuplicate, type MessageDetails, singleMessageFault, timeOfBroadcast, timeOnLink } from '../../../view/index.ts';
import type { Fault } from '../../../workers/index.ts';
import { SLOW_LATENCY } from '../../core/actions/faultActions.ts';
import { isOffered } from '../../core/actions/offeredActions.ts';
import { type AppServices, useApp, useMessages } from '../../core/appContext.tsx';
import { usePageState, usePublishedFrame } from '../../core/hooks.ts';
import { isReadOnly } from '../../core/stores/activity.ts';

interface MessageFault {
  readonly id: 'dropMessage' | 'deliverOnly' | 'release' | 'delayMessage' | 'duplicateMessage';
  readonly text: string;
  readonly disabledReason: string | undefined;
  readonly act: () => void;
}

export function useMessageFaults(message: MessageDetails): readonly MessageFault[] {
  const texts = useMessages().inspector.message.faults;
  const app = useApp();
  const { fate, otherCopies } = message;
  const isOnlyCopy = usePublishedFrame(({ flights }) =>
    otherCopies.every(({ flight }) => flights.some(({ id, lostAt }) => id === flight && lostAt !== undefined)),
  );
  const mayDrop = usePageState((page) => isOffered('drop', page.challengeActions));
  if (fate.type === 'lost' || !mayDrop) return [];
  const target = singleMessageFault(message);
  const item = (
    text: string,
    fault: (Fault & { type: MessageFault['id'] }) | undefined,
    disabledReason?: string,
  ): MessageFault => ({
    id: fault?.type ?? 'deliverOnly',
    text,
    disabledReason,
    act() {
      if (disabledReason !== undefined) app.actions.refuse(disabledReason);
      else if (fault === undefined) void actInFlight(app, message, timeOfBroadcast, () => app.actions.deliverOnly(message));
      else void actInFlight(app, message, timeOnLink, () => app.actions.inject(fault));
    },
  });
  return [
    item(texts.drop, { type: 'dropMessage', ...target }),
    ...(otherCopies.length > 0 ? [item(texts.deliverOnly, undefined, isOnlyCopy ? texts.isOnlyCopy : undefined)] : []),
    ...(fate.type === 'held'
      ? [item(texts.release(message.type), { type: 'release', links: target.links, message: target.message })]
      : [
          item(texts.delay(SLOW_LATENCY / 1_000), { type: 'delayMessage', ...target, delay: SLOW_LATENCY }),
          item(
            texts.duplicate,
            { type: 'duplicateMessage', ...target },
            canDuplicate(target.message) ? undefined : texts.neverDuplicated,
          ),
        ]),
  ];
}

/** Acts at a time when the message is in flight, even if the playhead has moved since the user saw it. */
async function actInFlight(app: AppServices, message: MessageDetails, timeOf: typeof timeOnLink, act: () => void): Promise<void> {
  const { run } = app.runs.getState();
  const wasPlaying = run.keepsPlaying();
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
  await manager?.startBranch(() => {
    if (wasPlaying) app.runs.getState().run.play();
    act();
    // A new run clears the selection, but the message has the same id in the branch.
    app.selection.getState().select({ type: 'flight', flight: message.flight, sentAt: message.sentAt });
  });
}
