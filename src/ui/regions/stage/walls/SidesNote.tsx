/** The note that says how to choose the sides of a partition, or that the clock waits meanwhile. */
import { useMemo } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import { textWidth } from '../../../core/format/textWidth.ts';
import { useFrame, useRunState, useTimedFrame } from '../../../core/hooks.ts';
import { createPlacer, maximizeButtonRect } from '../geometry/labelPlacer.ts';
import { linkSegments, type StageLayout } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import { gridOver, type Rect, type Segment } from '../geometry/primitives.ts';
import { moveButtonRects } from './moveButtonRects.ts';
import styles from './Walls.module.css';

/**
 * While the move buttons are shown: the free space for the note, near the top, or else on links, if there is any. `captions`
 * gains the note and the buttons, so that other labels avoid them.
 */
export function useSidesNote(
  layout: StageLayout,
  walls: readonly Segment[],
  captions: readonly Rect[],
  isShown: boolean,
): { readonly note?: Rect; readonly captions: readonly Rect[] } {
  const { howToChooseSides, clockWaits } = useMessages().stage;
  return useMemo(() => {
    if (!isShown) return { captions };
    const occupied = [...captions, ...moveButtonRects(layout)];
    const { box, fontSize } = layout;
    const length = Math.max(textWidth(howToChooseSides, layout), textWidth(clockWaits, layout));
    // The extra width is for the padding, and for lines that break early.
    const sizeOf = (lines: number) => ({ width: length / lines + 2.5 * fontSize, height: lines * lineHeight(layout) + 6 });
    function* candidates() {
      for (const lines of [1, 2, 3]) yield* gridOver(box, sizeOf(lines), ({ x, y }) => 4 * y - x);
    }
    const place = createPlacer({
      ring: layout,
      links: linkSegments(layout),
      walls,
      labels: [maximizeButtonRect(layout), ...occupied],
    });
    const note = place({ candidates: candidates() }) ?? place({ candidates: candidates(), isOpaque: true });
    return note === undefined ? { captions: occupied } : { note, captions: [...occupied, note] };
  }, [isShown, layout, walls, captions, howToChooseSides, clockWaits]);
}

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
