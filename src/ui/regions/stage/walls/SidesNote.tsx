import { useMessages } from '../../../core/appContext.tsx';
import { useFrame, useRunState, useTimedFrame } from '../../../core/hooks.ts';
import type { Rect } from '../geometry/primitives.ts';
import styles from './Walls.module.css';

export function SidesNote({ rect, fontSize }: { readonly rect: Rect; readonly fontSize: number }) {
  const messages = useMessages().stage;
  const isClockWaiting = useRunState(({ playing, isClockHeld }) => playing && isClockHeld);
  // After an election timeout, the partition's consequences are the subject.
  const since = useFrame(({ walls }) => walls.at(-1)?.since ?? 0);
  const timeouts = useTimedFrame(({ time, timing }) => Math.floor((time - since) / timing.electionTimeout));
  if (timeouts > 0 && !isClockWaiting) return undefined;
  return (
    <p className={styles.note} role="status" style={{ left: rect.x, top: rect.y, width: rect.width, fontSize }}>
      {isClockWaiting ? messages.clockWaits : messages.howToChooseSides}
    </p>
  );
}
