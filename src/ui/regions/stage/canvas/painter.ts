/** Holds the latest state and options of the stage's canvas and paints them. Runs on the main thread or in the painter worker. */
import { termHue } from '../../../core/theme/termHue.ts';
import { inside } from '../geometry/primitives.ts';
import { createGlyphStore } from './glyphCache.ts';
import { paintStage, type StageInk, type StagePen } from './paint.ts';
import { type PictureNews, type StageColours, type StageLook, type StagePicture, withNews } from './canvasState.ts';

export interface Painter {
  look(look: StageLook): void;
  /** Applies a change to the canvas state. */
  show(delta: PictureNews): void;
  paint(time: number): void;
}

/** The subset of HTMLCanvasElement and OffscreenCanvas that the painter uses. */
export interface Paintable {
  width: number;
  height: number;
  getContext(type: '2d'): StagePen | null;
}

export function createPainter(canvas: Paintable): Painter {
  const glyphs = createGlyphStore();
  const pen = canvas.getContext('2d');
  let look: StageLook | undefined;
  let ink: StageInk | undefined;
  let picture: StagePicture = { flights: [], calls: [], walls: [], cut: [], members: [], rings: [] };
  return {
    look(next) {
      if (look?.colours !== next.colours || look.scale !== next.scale) {
        glyphs.clear();
        ink = inkOf(next.colours);
      }
      look = next;
    },
    show(delta) {
      picture = withNews(picture, delta);
    },
    paint(time) {
      if (look === undefined || ink === undefined || pen === null) return;
      const { layout, colours, sunk, lit, paused, scale } = look;
      const width = Math.round(layout.box.width * scale);
      const height = Math.round(layout.box.height * scale);
      // Setting the size clears a canvas, so it is set only right before painting.
      if (canvas.width !== width) canvas.width = width;
      if (canvas.height !== height) canvas.height = height;
      pen.setTransform(scale, 0, 0, scale, 0, 0);
      pen.clearRect(0, 0, layout.box.width, layout.box.height);
      paintStage(pen, {
        picture:
          paused.length === 0 ? picture : { ...picture, rings: picture.rings.filter((ring) => !paused.includes(ring.ordinal)) },
        time,
        layout,
        ink,
        glyphs,
        scale,
        lit,
        ground: (point) => (sunk.some((polygon) => inside(polygon, point)) ? colours.sunk : colours.stage),
      });
    },
  };
}

function inkOf(colours: StageColours): StageInk {
  return { ...colours, hue: (term) => colours.hues[termHue(term)] ?? colours.ink2 };
}
