/** Exports the visible range as SVG or PNG. The diagram is laid out again at a size for slides, without the playhead. */
import { sequenceClients } from '../../../view/index.ts';
import type { Tokens } from '../../core/theme/cssTokens.ts';
import { createCanvasRecorder } from '../../features/imageExport/canvasRecorder.ts';
import { type DisplayList, parseColour } from '../../features/imageExport/displayList.ts';
import { fetchFonts } from '../../features/imageExport/fetchFonts.ts';
import { rasterize, toPng } from '../../features/imageExport/png.ts';
import { toSvg } from '../../features/imageExport/svg.ts';
import { layoutDiagram } from './layout/layoutDiagram.ts';
import type { DiagramInput } from './layout/primitives.ts';
import { createMeasure, type Fonts, fontsOf, PRINT_PALETTE, paintDiagram } from './paint.ts';

export interface ImageFormat {
  readonly type: 'svg' | 'png';
  /** Black on white. */
  readonly isPrint: boolean;
}

const WIDTH = 1280;
const ROW_HEIGHT = 76;
const FONT_SIZE = 14;
const MARGIN = 12;
const PNG_WIDTH = 2 * WIDTH;
/** Further clients share a row. */
const MAX_CLIENT_ROWS = 4;

export async function exportImage(
  shown: DiagramInput,
  { type, isPrint }: ImageFormat,
  tokens: Tokens,
  title: string,
): Promise<Blob> {
  const fonts = fontsOf(tokens, FONT_SIZE);
  const image = toDisplayList(
    { ...shown, measure: createMeasure(fonts), palette: isPrint ? PRINT_PALETTE : shown.palette },
    fonts,
    title,
  );
  if (type === 'svg') return new Blob([toSvg(image, await fetchFonts(), WIDTH)], { type: 'image/svg+xml' });
  const canvas = document.createElement('canvas');
  rasterize(canvas, image, PNG_WIDTH);
  return toPng(canvas);
}

/** @param fonts at `FONT_SIZE`, like `shown.measure` */
export function toDisplayList(shown: DiagramInput, fonts: Fonts, title: string): DisplayList {
  const rows = shown.members + Math.min(MAX_CLIENT_ROWS, sequenceClients(shown.index).length);
  const height = (rows + 0.6) * ROW_HEIGHT;
  const diagram = layoutDiagram({ ...shown, playhead: undefined, width: WIDTH - 2 * MARGIN, height, fontSize: FONT_SIZE });
  const { context, parts } = createCanvasRecorder();
  context.translate(MARGIN, MARGIN);
  paintDiagram(context, diagram, shown.palette, fonts);
  const background = parseColour(shown.palette.paper) ?? { hex: '#ffffff', alpha: 1 };
  return { width: WIDTH, height: Math.round(height) + 2 * MARGIN, background, parts: parts(), title };
}
