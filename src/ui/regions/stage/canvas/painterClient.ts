/** One interface for sending updates to the stage's painter, whether it runs on the main thread or in a worker. */
import { lettersInUse } from '../../../core/fonts/webFonts.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { createPainter, type Paintable } from './painter.ts';
import type { PainterNews, PainterSays } from './painterWorker.ts';

export interface Hand {
  tell(update: PainterNews): void;
}

/** Paints synchronously on the main thread. */
export function nearHand(canvas: HTMLCanvasElement): Hand {
  const painter = createPainter(canvas as Paintable);
  return {
    tell({ look, picture, time }) {
      if (look !== undefined) painter.look(look);
      if (picture !== undefined) painter.show(picture);
      if (time !== undefined) painter.paint(time);
    },
  };
}

/**
 * Transfers the canvas to the worker, permanently. After a layout change the canvas is hidden until the worker reports that it has
 * painted the new layout.
 */
export function farHand(worker: Worker, canvas: HTMLCanvasElement): Hand {
  const offscreen = canvas.transferControlToOffscreen();
  worker.postMessage({ canvas: offscreen, letters: lettersInUse() } satisfies PainterNews, [offscreen]);
  let layout: StageLayout | undefined;
  let optionsSent = 0;
  worker.addEventListener('message', ({ data }: MessageEvent<PainterSays>) => {
    if (data === optionsSent) canvas.style.visibility = '';
  });
  return {
    tell(update) {
      if (update.look !== undefined) {
        optionsSent++;
        if (layout !== undefined && layout !== update.look.layout) canvas.style.visibility = 'hidden';
        layout = update.look.layout;
      }
      worker.postMessage(update);
    },
  };
}
