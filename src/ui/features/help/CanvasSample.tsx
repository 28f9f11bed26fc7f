/** A small canvas for the legend, painted by the stage's own drawing functions in the current theme. */
import { useRef, useState } from 'react';
import { useApp } from '../../core/appContext.tsx';
import { usePainter } from '../../core/hooks.ts';
import { createLatestCache } from '../../core/rendering/latestCache.ts';
import { prepareCanvas } from '../../core/rendering/prepareCanvas.ts';
import { usePixelRatio, useRestoredContexts } from '../../core/size/useCanvasSize.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import type { Pen } from '../../regions/stage/canvas/glyphShapes.ts';
import styles from './LegendSections.module.css';

/** Side length, px. */
const SIDE = 64;

/** @param draw paints around the origin, which is the canvas's centre */
export function CanvasSample({ draw }: { readonly draw: (pen: Pen, tokens: Tokens) => void }) {
  const { tokens } = useApp();
  const canvas = useRef<HTMLCanvasElement>(null);
  const pixelRatio = usePixelRatio();
  const restoredContexts = useRestoredContexts();
  const [ifChanged] = useState(createLatestCache<void>);
  usePainter(() => ifChanged([tokens.version(), pixelRatio, restoredContexts], paint));

  function paint(): void {
    const pen = prepareCanvas(canvas.current, { width: SIDE, height: SIDE, pixelRatio });
    if (pen === undefined) return;
    pen.translate(SIDE / 2, SIDE / 2);
    draw(pen, tokens);
  }

  return <canvas ref={canvas} className={styles.layer} style={{ width: SIDE, height: SIDE }} />;
}
