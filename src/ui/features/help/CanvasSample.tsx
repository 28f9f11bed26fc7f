/** A small canvas for the legend, painted by the stage's own drawing functions in the current theme. */
import { useRef } from 'react';
import { useApp } from '../../core/appContext.tsx';
import { usePainter } from '../../core/hooks.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import type { Pen } from '../../regions/stage/canvas/glyphShapes.ts';
import styles from './LegendSections.module.css';

/** Side length, px. */
const SIDE = 64;

/** @param draw paints around the origin, which is the canvas's centre */
export function CanvasSample({ draw }: { readonly draw: (pen: Pen, tokens: Tokens) => void }) {
  const { tokens } = useApp();
  const canvas = useRef<HTMLCanvasElement>(null);
  const paintedVersion = useRef<number>(undefined);
  usePainter(() => {
    if (paintedVersion.current === tokens.version()) return;
    const pen = canvas.current?.getContext('2d');
    if (pen == null) return;
    paintedVersion.current = tokens.version();
    pen.canvas.width = pen.canvas.height = Math.round(SIDE * devicePixelRatio);
    pen.scale(devicePixelRatio, devicePixelRatio);
    pen.translate(SIDE / 2, SIDE / 2);
    draw(pen, tokens);
  });
  return <canvas ref={canvas} className={styles.layer} style={{ width: SIDE, height: SIDE }} />;
}
