/** An invisible element over a part of the stage, to which a menu or tooltip is anchored. */
import { type ReactNode, useState } from 'react';
import type { Point } from './primitives.ts';

interface StageAnchorProps {
  /** In the stage's coordinates, px. */
  readonly center: Point;
  readonly radius: number;
  readonly children: (anchor: Element) => ReactNode;
}

export function StageAnchor({ center: { x, y }, radius, children }: StageAnchorProps) {
  const [anchor, setAnchor] = useState<Element | null>(null);
  const area = { left: x - radius, top: y - radius, width: 2 * radius, height: 2 * radius };
  return (
    <>
      <span ref={setAnchor} style={{ position: 'absolute', pointerEvents: 'none', ...area }} />
      {anchor !== null && children(anchor)}
    </>
  );
}
