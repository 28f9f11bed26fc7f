/** Tells a screen reader once that the playhead has left live, as the frame around the cluster tells a viewer. */
import { useMessages } from '../../../core/appContext.tsx';
import { useIsPastMarked } from '../../../core/useIsPastMarked.ts';

export function PastAnnouncement() {
  const { past } = useMessages().stage;
  return (
    <p className="visually-hidden" aria-live="polite" data-past-announcement>
      {useIsPastMarked() && past}
    </p>
  );
}
