/** Rasterizes a display list on a canvas, for the PNG export and the preview. */
import type { Colour, DisplayItem, DisplayList, Stroke } from './displayList.ts';

/** @param outputWidth the canvas is resized to this width in px, keeping the image's aspect ratio */
export function rasterize(canvas: HTMLCanvasElement, { width, height, background, parts }: DisplayList, outputWidth: number): void {
  const scale = outputWidth / width;
  canvas.width = outputWidth;
  canvas.height = Math.round(height * scale);
  const context = canvas.getContext('2d');
  if (context === null) return;
  context.scale(scale, scale);
  context.textRendering = 'geometricPrecision';
  context.fillStyle = cssColour(background);
  context.fillRect(0, 0, width, height);
  for (const part of parts) draw(context, part);
}

/** Rejects if the canvas is too large for the browser. */
export function toPng(canvas: HTMLCanvasElement): Promise<Blob> {
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('the picture is too large')) : resolve(blob)), 'image/png');
  });
}

function draw(context: CanvasRenderingContext2D, part: DisplayItem): void {
  context.save();
  context.transform(...part.matrix);
  if (part.type === 'clipped') {
    context.clip(new Path2D(part.d));
    // The children have absolute transforms, so undo the clip's.
    const { a, b, c, d, e, f } = new DOMMatrix([...part.matrix]).inverse();
    context.transform(a, b, c, d, e, f);
    for (const each of part.parts) draw(context, each);
  } else if (part.type === 'shape') {
    const path = new Path2D(part.d);
    if (part.fill !== undefined) {
      context.fillStyle = cssColour(part.fill);
      context.fill(path);
    }
    if (part.stroke !== undefined) {
      applyStroke(context, part.stroke);
      context.stroke(path);
    }
  } else {
    const { font, text, x, y, fill, stroke } = part;
    context.font = `${font.weight} ${font.size}px ${font.family}`;
    context.textAlign = part.anchor === 'middle' ? 'center' : part.anchor;
    // Not supported in every browser. Without it the text is slightly wider.
    if ('letterSpacing' in context) context.letterSpacing = `${font.spacing}px`;
    if (stroke !== undefined) {
      applyStroke(context, stroke);
      context.strokeText(text, x, y);
    }
    if (fill !== undefined) {
      context.fillStyle = cssColour(fill);
      context.fillText(text, x, y);
    }
  }
  context.restore();
}

function applyStroke(context: CanvasRenderingContext2D, { colour, width, dash, cap, join }: Stroke): void {
  context.strokeStyle = cssColour(colour);
  context.lineWidth = width;
  context.setLineDash([...dash]);
  context.lineCap = cap;
  context.lineJoin = join;
}

function cssColour({ hex, alpha }: Colour): string {
  const byte = Math.round(alpha * 255);
  return alpha === 1 ? hex : `${hex}${byte.toString(16).padStart(2, '0')}`;
}
