/** Lays the diagram out again at a size for slides, without the playhead, and records it for the image export. It needs no DOM. */
import { sequenceClients } from '../../../view/index.ts';
import { createCanvasRecorder } from '../../components/image/canvasRecorder.ts';
import { type DisplayList, parseColour } from '../../components/image/displayList.ts';
import type { DiagramInput } from './layout/primitives.ts';
import { layoutSequence } from './layoutSequence.ts';
import { type Fonts, paintDiagram } from './paint.ts';
import { clientsOf } from './plain/geometry.ts';

export const WIDTH = 1280;
export const FONT_SIZE = 14;
const ROW_HEIGHT = 76;
const MARGIN = 12;
/** Further clients share a row. */
const MAX_CLIENT_ROWS = 4;

/**
 * @param fonts at `FONT_SIZE`, like `shown.measure`
 * @param notice a warning line above the diagram; '' for none
 */
export function toDisplayList(shown: DiagramInput, fonts: Fonts, title: string, notice = ''): DisplayList {
  const clients = shown.exchange === undefined ? sequenceClients(shown.index) : clientsOf(shown.exchange);
  const rows = shown.members + Math.min(MAX_CLIENT_ROWS, clients.length);
  const height = (rows + 0.6) * ROW_HEIGHT;
  const diagram = layoutSequence({ ...shown, playhead: undefined, width: WIDTH - 2 * MARGIN, height, fontSize: FONT_SIZE });
  const { context, parts } = createCanvasRecorder();
  const top = notice === '' ? MARGIN : 2 * MARGIN + FONT_SIZE;
  if (notice !== '') {
    context.font = fonts.bold;
    context.fillStyle = shown.palette.fault;
    context.fillText(notice, MARGIN, MARGIN + FONT_SIZE);
  }
  context.translate(MARGIN, top);
  paintDiagram(context, diagram, shown.palette, fonts);
  const background = parseColour(shown.palette.background) ?? { hex: '#ffffff', alpha: 1 };
  return { width: WIDTH, height: Math.round(height) + top + MARGIN, background, parts: parts(), title };
}
