/** A fake 2D canvas context that records drawing calls as a display list, so that messages and the timeline export as vectors. */
import { assert } from '../../../base/index.ts';
import {
  arcPath,
  boxPath,
  type Colour,
  type DisplayItem,
  type Font,
  formatPx,
  IDENTITY,
  type Matrix,
  multiply,
  parseColour,
} from './displayList.ts';

/** The drawing state that `save` and `restore` manage. */
interface DrawingState {
  matrix: Matrix;
  fillStyle: string;
  strokeStyle: string;
  lineWidth: number;
  lineCap: CanvasLineCap;
  lineJoin: CanvasLineJoin;
  dash: readonly number[];
  font: string;
  textAlign: CanvasTextAlign;
  textBaseline: CanvasTextBaseline;
  globalAlpha: number;
  /** The list that receives new items: the root, or the current clip group. */
  into: DisplayItem[];
}

const INITIAL_STATE: Omit<DrawingState, 'into'> = {
  matrix: IDENTITY,
  fillStyle: '#000000',
  strokeStyle: '#000000',
  lineWidth: 1,
  lineCap: 'butt',
  lineJoin: 'miter',
  dash: [],
  font: '10px sans-serif',
  textAlign: 'start',
  textBaseline: 'alphabetic',
  globalAlpha: 1,
};

const FONT = /^(?:(normal|bold|[1-9]00) )?([\d.]+)px (.*)$/;

/** Parses a canvas font string such as `600 12px Inter, sans-serif`. */
function parseFont(css: string): Font {
  const [, weight = '400', size = '10', family = 'sans-serif'] = FONT.exec(css) ?? [];
  return { weight, size: Number(size), family, spacing: 0 };
}

export interface CanvasRecorder {
  /** Implements only the part of the canvas API that the page's painters use. It cannot draw bitmaps. */
  readonly context: CanvasRenderingContext2D;
  /** In canvas pixels. */
  readonly parts: () => readonly DisplayItem[];
}

/** @param measure a real canvas context; needed only if the painter measures text */
export function createCanvasRecorder(measure?: Pick<CanvasRenderingContext2D, 'font' | 'measureText'>): CanvasRecorder {
  let parts: DisplayItem[] = [];
  let state: DrawingState = { ...INITIAL_STATE, into: parts };
  const savedStates: DrawingState[] = [];
  let d = '';

  const point = (x: number, y: number) => `${formatPx(x)} ${formatPx(y)}`;
  /** Draws a line to the point, or starts the path there if it is empty. */
  const lineTo = (x: number, y: number) => {
    d += `${d === '' ? 'M' : 'L'}${point(x, y)}`;
  };
  const colour = (css: string): Colour | undefined => parseColour(css, state.globalAlpha);
  const stroke = () => {
    const { lineWidth: width, lineCap: cap, lineJoin: join, dash } = state;
    const strokeColour = colour(state.strokeStyle);
    return strokeColour && { colour: strokeColour, width, dash, cap, join };
  };
  const draw = (path: string, fill: Colour | undefined, line: ReturnType<typeof stroke>) => {
    if (path !== '' && (fill ?? line) !== undefined)
      state.into.push({ type: 'shape', d: path, matrix: state.matrix, fill, stroke: line });
  };
  const drawText = (text: string, x: number, y: number, fill: Colour | undefined, line: ReturnType<typeof stroke>) => {
    if (text.trim() === '') return;
    const font = parseFont(state.font);
    const anchor = { left: 'start', start: 'start', center: 'middle', right: 'end', end: 'end' } as const;
    // Browsers put the middle of the em square about a third of an em above the baseline.
    const base = state.textBaseline === 'middle' ? font.size * 0.36 : 0;
    state.into.push({
      type: 'text',
      text,
      x,
      y: y + base,
      anchor: anchor[state.textAlign],
      matrix: state.matrix,
      font,
      fill,
      stroke: line,
    });
  };

  const methods = {
    save: () => savedStates.push({ ...state }),
    restore: () => {
      state = savedStates.pop() ?? state;
    },
    setTransform: (...matrix: Matrix) => {
      state.matrix = matrix;
    },
    translate: (x: number, y: number) => {
      state.matrix = multiply(state.matrix, [1, 0, 0, 1, x, y]);
    },
    scale: (x: number, y: number) => {
      state.matrix = multiply(state.matrix, [x, 0, 0, y, 0, 0]);
    },
    beginPath: () => {
      d = '';
    },
    closePath: () => {
      d += 'Z';
    },
    moveTo: (x: number, y: number) => {
      d += `M${point(x, y)}`;
    },
    lineTo,
    quadraticCurveTo: (x1: number, y1: number, x: number, y: number) => {
      d += `Q${point(x1, y1)} ${point(x, y)}`;
    },
    bezierCurveTo: (x1: number, y1: number, x2: number, y2: number, x: number, y: number) => {
      d += `C${point(x1, y1)} ${point(x2, y2)} ${point(x, y)}`;
    },
    arc: (x: number, y: number, radius: number, from: number, to: number, counterclockwise = false) => {
      lineTo(x + radius * Math.cos(from), y + radius * Math.sin(from));
      d += arcPath(x, y, radius, from, to, counterclockwise);
    },
    // Supports right-angled corners only, where the arc starts and ends one radius from the corner.
    arcTo: (x1: number, y1: number, x2: number, y2: number, radius: number) => {
      const last = /(-?[\d.]+) (-?[\d.]+)$/.exec(d);
      const x0 = Number(last?.[1] ?? x1);
      const y0 = Number(last?.[2] ?? y1);
      const incomingLength = Math.hypot(x0 - x1, y0 - y1) || 1;
      const outgoingLength = Math.hypot(x2 - x1, y2 - y1) || 1;
      lineTo(x1 + ((x0 - x1) / incomingLength) * radius, y1 + ((y0 - y1) / incomingLength) * radius);
      const turnsRight = (x1 - x0) * (y2 - y1) - (y1 - y0) * (x2 - x1) > 0;
      const end = point(x1 + ((x2 - x1) / outgoingLength) * radius, y1 + ((y2 - y1) / outgoingLength) * radius);
      d += `A${formatPx(radius)} ${formatPx(radius)} 0 0 ${turnsRight ? 1 : 0} ${end}`;
    },
    rect: (x: number, y: number, width: number, height: number) => {
      d += boxPath(x, y, width, height);
    },
    roundRect: (x: number, y: number, width: number, height: number, radius: number) => {
      d += boxPath(x, y, width, height, [radius, radius, radius, radius]);
    },
    fill: () => draw(d, colour(state.fillStyle), undefined),
    stroke: () => draw(d, undefined, stroke()),
    fillRect: (x: number, y: number, width: number, height: number) =>
      draw(boxPath(x, y, width, height), colour(state.fillStyle), undefined),
    clip: () => {
      const clippedItems: DisplayItem[] = [];
      state.into.push({ type: 'clipped', d, matrix: state.matrix, parts: clippedItems });
      state.into = clippedItems;
    },
    // The painters always clear the whole canvas before they redraw it.
    clearRect: () => {
      parts = [];
      state.into = parts;
    },
    setLineDash: (dash: readonly number[]) => {
      state.dash = [...dash];
    },
    measureText: (text: string) => {
      assert(measure !== undefined, 'a recorder that measures text has a real context', {});
      measure.font = state.font;
      return measure.measureText(text);
    },
    fillText: (text: string, x: number, y: number) => drawText(text, x, y, colour(state.fillStyle), undefined),
    strokeText: (text: string, x: number, y: number) => drawText(text, x, y, undefined, stroke()),
  };
  for (const name of Object.keys(INITIAL_STATE) as (keyof typeof INITIAL_STATE)[]) {
    if (name === 'matrix' || name === 'dash') continue;
    Object.defineProperty(methods, name, {
      get: () => state[name],
      set: (value: never) => {
        state[name] = value;
      },
    });
  }
  return { context: methods as unknown as CanvasRenderingContext2D, parts: () => parts };
}
