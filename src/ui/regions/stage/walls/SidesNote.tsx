/** The note that says how to choose the sides of a partition, or that the clock waits meanwhile. */
import { useMemo } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import { textWidth } from '../../../core/format/textWidth.ts';
import { useRunState, useStageTool } from '../../../core/hooks.ts';
import { createPlacer, EDGE, maximizeButtonRect } from '../geometry/labelPlacer.ts';
import { linkSegments, type StageLayout } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import { gridOver, type Rect } from '../geometry/primitives.ts';
import styles from './Walls.module.css';
import type { WallView } from './Walls.tsx';

/** The free space for the note, near the top; or else on links, or in the top right corner. Undefined while there is no note. */
export function useSidesNoteRect(
  layout: StageLayout,
  walls: readonly WallView[],
  captions: readonly Rect[],
  offersMoves: boolean,
): Rect | undefined {
  const { howToChooseSides, clockWaits } = useMessages().stage;
  const isShown = useStageTool((tool) => tool.showsMoveButtons) && offersMoves;
  return useMemo(() => {
    if (!isShown) return undefined;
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
      walls: walls.map(({ segment }) => segment),
      labels: [maximizeButtonRect(layout), ...captions],
    });
    const free = place({ candidates: candidates() }) ?? place({ candidates: candidates(), isOpaque: true });
    return free ?? { ...sizeOf(3), x: box.width - sizeOf(3).width - EDGE.y, y: EDGE.y };
  }, [isShown, layout, walls, captions, howToChooseSides, clockWaits]);
}

export function SidesNote({ rect, fontSize }: { readonly rect: Rect; readonly fontSize: number }) {
  const messages = useMessages().stage;
  const isClockWaiting = useRunState(({ playing, isClockHeld }) => playing && isClockHeld);
  return (
    <p className={styles.note} role="status" style={{ left: rect.x, top: rect.y, width: rect.width, fontSize }}>
      {isClockWaiting ? messages.clockWaits : messages.howToChooseSides}
    </p>
  );
}
