/** Gives a canvas its size and pixel ratio at the start of a paint. It also runs in the stage's painter worker. */

/** The width and height are in CSS px. */
export interface CanvasSize {
  readonly width: number;
  readonly height: number;
  /** Device pixels per CSS px. */
  readonly pixelRatio: number;
}

/** The part of HTMLCanvasElement and OffscreenCanvas that painting needs. */
export interface Canvas<Context> {
  width: number;
  height: number;
  getContext(type: '2d'): Context | null;
}

/** Clears the canvas, and returns a context that draws in CSS px. */
export function prepareCanvas<Context extends ClearableContext = CanvasRenderingContext2D>(
  canvas: Canvas<NoInfer<Context>> | null,
  { width, height, pixelRatio }: CanvasSize,
  context: Context | null | undefined = canvas?.getContext('2d'),
): Context | undefined {
  if (canvas === null || context == null) return undefined;
  const pixelWidth = Math.round(width * pixelRatio);
  const pixelHeight = Math.round(height * pixelRatio);
  // Setting a dimension resets the canvas, even if the value is the same.
  if (canvas.width !== pixelWidth) canvas.width = pixelWidth;
  if (canvas.height !== pixelHeight) canvas.height = pixelHeight;
  context.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
  context.clearRect(0, 0, width, height);
  return context;
}

type ClearableContext = Pick<CanvasRenderingContext2D, 'setTransform' | 'clearRect'>;
