/** Paints laid-out diagrams on a canvas in the page's theme, and measures their texts. */

import { type CanvasSize, prepareCanvas } from '../../core/rendering/prepareCanvas.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import type { DiagramInput, DiagramScene } from './layout/primitives.ts';
import { fontsOf, measureOf, paintDiagram, paletteOf } from './paint.ts';

type Style = Pick<DiagramInput, 'fontSize' | 'palette' | 'measure'>;

interface DiagramCanvas {
  /** Whether the inputs, the theme or the fonts differ from those of the previous call. */
  hasChanged(inputs: readonly unknown[]): boolean;
  /** The same object until the size or the theme changes. */
  styleOf(fontSize: number): Style;
  paint(canvas: HTMLCanvasElement, size: CanvasSize, scene: DiagramScene, style: Style): void;
}

export function createDiagramCanvas(tokens: Tokens): DiagramCanvas {
  let previous: readonly unknown[] = [];
  let cached: { readonly key: string; readonly style: Style } | undefined;
  return {
    hasChanged(inputs) {
      const before = previous;
      previous = [tokens.version(), ...inputs];
      return previous.some((value, i) => value !== before[i]);
    },
    styleOf(fontSize) {
      const key = `${tokens.version()} ${fontSize}`;
      if (cached?.key !== key)
        cached = { key, style: { fontSize, palette: paletteOf(tokens), measure: measureOf(tokens, fontSize) } };
      return cached.style;
    },
    paint(canvas, size, scene, { fontSize, palette }) {
      const context = prepareCanvas(canvas, size);
      if (context !== undefined) paintDiagram(context, scene, palette, fontsOf(tokens, fontSize));
    },
  };
}

/** Text, and everything with it, grows by up to half where there is room, as in a maximized view on a projector. */
export function fontSizeOf(tokens: Tokens, width: number, rowHeight: number): number {
  const minSize = tokens.px('--fs-0');
  return Math.round(Math.max(minSize, Math.min(1.5 * minSize, width / 80, rowHeight / 4)));
}
