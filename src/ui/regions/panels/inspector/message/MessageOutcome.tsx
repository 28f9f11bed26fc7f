/** What has become of a message at the playhead. */

import { memberName, unreachable } from '../../../../../base/index.ts';
import { isPaused, type MessageDetails } from '../../../../../view/index.ts';
import { useApp } from '../../../../core/appContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { useActivity, useFrame, useRun } from '../../../../core/hooks.ts';
import { isReadOnly } from '../../../../core/stores/activity.ts';
import { LinkButton } from '../parts/parts.tsx';
import { useFollowCause } from '../parts/useFollowCause.ts';
import { useInspectorTexts } from '../parts/useInspectorTexts.ts';
import { Effect } from './MessageHandling.tsx';

interface OutcomeProps {
  readonly message: MessageDetails;
  readonly playhead: number;
}

export function MessageOutcome({ message, playhead }: OutcomeProps) {
  const texts = useInspectorTexts().message;
  const follow = useFollowCause();
  const { flight, sentAt, to, fate } = message;
  switch (fate.type) {
    case 'unsent':
      return (
        <p>
          {texts.unsent}{' '}
          <LinkButton onClick={() => follow({ type: 'flight', flight, sentAt }, sentAt)}>{texts.goToSending}</LinkButton>
        </p>
      );
    case 'held':
      return <p>{texts.held}</p>;
    case 'lost':
      return <p>{texts.lost(memberName(to))}</p>;
    case 'inFlight':
      return <InFlight message={message} playhead={playhead} arrivesAt={fate.arrivesAt} />;
    case 'received':
      return fate.handling && <Effect member={to} handling={fate.handling} />;
    default:
      return unreachable(fate);
  }
}

function InFlight({ message: { flight, sentAt, to }, playhead, arrivesAt }: OutcomeProps & { readonly arrivesAt: number }) {
  const texts = useInspectorTexts().message;
  const name = memberName(to);
  const run = useRun();
  const { scheduler } = useApp();
  const follow = useFollowCause();
  const isWaiting = useFrame((frame) => isPaused(frame, to)) && playhead >= arrivesAt;
  // A lesson simulates its run only as far as the current step.
  const canAdvance = !useActivity(isReadOnly);
  if (isWaiting) return <p>{texts.waits(name)}</p>;
  const isRecorded = arrivesAt < run.live();
  const goToArrival = () => {
    follow({ type: 'flight', flight, sentAt }, Math.min(arrivesAt, run.live()));
    if (arrivesAt >= run.live()) void run.advanceTo(arrivesAt + 1).then(() => scheduler.wake());
  };
  return (
    <p>
      {texts.inFlight(name, formatClock(arrivesAt))}{' '}
      {(isRecorded || canAdvance) && <LinkButton onClick={goToArrival}>{texts.goToArrival}</LinkButton>}
    </p>
  );
}
