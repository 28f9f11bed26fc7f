/** One interface for sending updates to the stage's painter, whether it runs on the main thread or in a worker. */
import { WEB_FONTS } from '../../../core/fonts/webFonts.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { createPainter, type Paintable } from './painter.ts';
import type { PainterReply, PainterUpdate } from './painterWorker.ts';

export interface PainterClient {
  send(update: PainterUpdate): void;
}

/** Paints synchronously on the main thread. */
export function mainThreadPainter(canvas: HTMLCanvasElement): PainterClient {
  const painter = createPainter(canvas as Paintable);
  let lastTime = 0;
  canvas.addEventListener('contextrestored', () => painter.paint(lastTime));
  return {
    send({ options, delta, labels, time = lastTime }) {
      if (options !== undefined) painter.setOptions(options);
      if (delta !== undefined) painter.update(delta);
      if (labels !== undefined) painter.setLabels(labels);
      lastTime = time;
      painter.paint(time);
    },
  };
}

/**
 * Transfers the canvas to the worker, permanently. After a layout change the canvas is hidden until the worker reports that it has
 * painted the new layout.
 */
export function workerPainter(worker: Worker, canvas: HTMLCanvasElement): PainterClient {
  const offscreen = canvas.transferControlToOffscreen();
  worker.postMessage({ canvas: offscreen, fonts: WEB_FONTS } satisfies PainterUpdate, [offscreen]);
  let layout: StageLayout | undefined;
  let optionsSent = 0;
  worker.addEventListener('message', ({ data }: MessageEvent<PainterReply>) => {
    if (data === optionsSent) canvas.style.visibility = '';
  });
  return {
    send(update) {
      if (update.options !== undefined) {
        optionsSent++;
        if (layout !== undefined && layout !== update.options.layout) canvas.style.visibility = 'hidden';
        layout = update.options.layout;
      }
      worker.postMessage(update);
    },
  };
}
