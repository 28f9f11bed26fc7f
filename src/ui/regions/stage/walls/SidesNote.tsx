/** The note that says how to choose the sides of a partition, or that the clock waits meanwhile. */
import { useMessages } from '../../../core/appContext.tsx';
import { useFrame, useRunState, useTimedFrame } from '../../../core/hooks.ts';
import { useClientCards } from '../clients/ClientLayer.tsx';
import styles from './Walls.module.css';

export function SidesNote({ fontSize }: { readonly fontSize: number }) {
  const rect = useClientCards().note;
  const messages = useMessages().stage;
  const isClockWaiting = useRunState(({ playing, isClockHeld }) => playing && isClockHeld);
  // After an election timeout, the partition's consequences are the subject.
  const since = useFrame(({ walls }) => walls.at(-1)?.since ?? 0);
  const timeouts = useTimedFrame(({ time, timing }) => Math.floor((time - since) / timing.electionTimeout));
  if (rect === undefined || (timeouts > 0 && !isClockWaiting)) return undefined;
  return (
    <p className={styles.note} style={{ left: rect.x, top: rect.y, width: rect.width, fontSize }}>
      {isClockWaiting ? messages.clockWaits : messages.howToChooseSides}
    </p>
  );
}
