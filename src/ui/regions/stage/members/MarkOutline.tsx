/** Outlines a member, a value or a card that the text names. */
import { round } from '../geometry/svgPaths.ts';

/** From the box to the middle of the outline, px. */
const OFFSET = 2.5;

export function MarkOutline({ x, y, width, height, rx }: Readonly<Record<'x' | 'y' | 'width' | 'height' | 'rx', number>>) {
  const rect = {
    x: round(x - OFFSET),
    y: round(y - OFFSET),
    width: round(width + 2 * OFFSET),
    height: round(height + 2 * OFFSET),
    rx: round(rx + OFFSET),
  };
  // The first stroke is wider, and forms the edges of the second.
  return (
    <g data-mark-outline>
      <rect {...rect} />
      <rect {...rect} />
    </g>
  );
}
