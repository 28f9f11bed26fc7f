/** Holds the latest state and options of the stage's canvas and paints them. Runs on the main thread or in the painter worker. */

import { type Canvas, prepareCanvas } from '../../../core/rendering/prepareCanvas.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import { inside } from '../geometry/primitives.ts';
import { applyCanvasDelta, type CanvasDelta, type CanvasState, type PaintOptions } from './canvasState.ts';
import { drawnFlights } from './drawnFlights.ts';
import { paintStage, type StagePalette, type StagePen } from './paint.ts';
import type { FlightLabel } from './paintLabels.ts';

export interface StagePainter {
  setOptions(options: PaintOptions): void;
  /** Applies a change to the canvas state. */
  update(delta: CanvasDelta): void;
  setLabels(labels: readonly FlightLabel[]): void;
  paint(time: number): void;
}

export type Paintable = Canvas<StagePen>;

export function createPainter(canvas: Paintable): StagePainter {
  // Firefox throws if a worker asks a transferred canvas for its context a second time.
  const context = canvas.getContext('2d');
  let options: PaintOptions | undefined;
  let palette: StagePalette | undefined;
  let state: CanvasState = { flights: [], cut: [], members: [], rings: [] };
  let labels: readonly FlightLabel[] = [];
  return {
    setOptions(next) {
      palette = paletteOf(next);
      options = next;
    },
    update(delta) {
      state = applyCanvasDelta(state, delta);
    },
    setLabels(next) {
      labels = next;
    },
    paint(time) {
      if (options === undefined || palette === undefined) return;
      const { layout, barriers, colours, drawn, shaded, highlighted, paused, scale } = options;
      const pen = prepareCanvas(canvas, { ...layout.box, pixelRatio: scale }, context);
      if (pen === undefined) return;
      const rings = state.rings.filter(
        ({ ordinal, isLeader }) => (isLeader ? drawn.quorum : drawn.timers) && !paused.includes(ordinal),
      );
      paintStage(pen, {
        state: { ...state, rings, flights: drawnFlights(state.flights, drawn) },
        time,
        layout,
        barriers,
        palette,
        labels,
        highlighted,
        backgroundAt: (point) => (shaded.some((polygon) => inside(polygon, point)) ? colours.shaded : colours.stage),
      });
    },
  };
}

function paletteOf({ colours, drawn }: PaintOptions): StagePalette {
  const hueOf = drawn.terms ? termHue : () => 0;
  return {
    ...colours,
    hue: (term) => colours.hues[hueOf(term)] ?? colours.foreground2,
    fill: (term) => colours.fills[hueOf(term)] ?? colours.stage,
  };
}
