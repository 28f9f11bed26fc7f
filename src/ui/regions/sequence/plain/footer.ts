/** Lays out the line below the lanes: the pauses that are left out, the times of both ends, and a key to the marks in use. */
import { duration } from '../../../../i18n/index.ts';
import { formatClock } from '../../../core/format/formatTime.ts';
import type { Primitive } from '../layout/primitives.ts';
import type { LayoutContext } from '../layout/sheet.ts';
import type { PlainGeometry } from './geometry.ts';

/** A stretch of the line, px. */
interface Extent {
  readonly left: number;
  readonly right: number;
}

export function layoutFooter(context: LayoutContext, pauses: PlainGeometry['pauses']): void {
  const { plot, frame, palette, labels, measure, fontSize, range, width } = context;
  const y = plot.y + plot.height + 0.75 * fontSize;
  const taken: Extent[] = [];
  const isFree = (left: number, right: number) =>
    left >= 0 && right <= width && taken.every((each) => right + fontSize <= each.left || left >= each.right + fontSize);

  /** @param share the part of the text that stands left of `x` */
  function addText(texts: readonly string[], x: number, share: number, colour: string): void {
    for (const text of texts) {
      const textWidth = measure(text, 'plain');
      const left = Math.min(x - share * textWidth, width - textWidth);
      if (!isFree(left, left + textWidth)) continue;
      taken.push({ left, right: left + textWidth });
      frame.push({ type: 'text', x: left, y, text, font: 'plain', colour });
      return;
    }
  }

  for (const pause of pauses) {
    addText([labels.plain.later(duration(pause.duration)), duration(pause.duration)], pause.x, 0.5, palette.foreground);
  }
  if (pauses.length === 0 && !context.exchange?.isUnfolding)
    addText([duration(range.to - range.from)], plot.x + plot.width, 1, palette.muted);
  addText([formatClock(range.from)], 8, 0, palette.muted);

  let left = plot.x + 0.2 * plot.width;
  for (const { text, sampleAt } of keyItems(context)) {
    const itemWidth = 1.5 * fontSize + measure(text, 'plain');
    const start = [left, ...taken.map(({ right }) => right + fontSize)]
      .sort((a, b) => a - b)
      .find((x) => x >= left && isFree(x, x + itemWidth));
    if (start === undefined) continue;
    frame.push(sampleAt(start + 0.55 * fontSize, y));
    frame.push({ type: 'text', x: start + 1.5 * fontSize, y, text, font: 'plain', colour: palette.muted });
    left = start + itemWidth + fontSize;
  }
}

interface KeyItem {
  readonly text: string;
  sampleAt(x: number, y: number): Primitive;
}

/** Only the marks that the diagram has drawn without a label need a key. */
function keyItems({ layers, labels, exchange, fontSize, scale, palette }: LayoutContext): readonly KeyItem[] {
  const { key } = labels.plain;
  const samples = [
    { text: key.fsync, sample: layers.marks.find((each) => each.type === 'mark' && each.shape === 'fsync') },
    { text: key.commit, sample: layers.marks.find((each) => each.type === 'mark' && each.shape === 'commit') },
    { text: key.lost, sample: layers.marks.find((each) => each.type === 'slash') },
  ];
  const items = samples.flatMap(({ text, sample }): KeyItem[] =>
    sample?.type === 'mark' || sample?.type === 'slash'
      ? [{ text, sampleAt: (x, y) => ({ ...sample, x, y, size: 10 * scale }) }]
      : [],
  );
  const pathAt = (x: number, y: number): Primitive => ({
    type: 'line',
    from: { x: x - 0.6 * fontSize, y },
    to: { x: x + 0.7 * fontSize, y },
    width: 2.2 * scale,
    head: 7 * scale,
    colour: palette.foreground,
  });
  const hasPath = exchange !== undefined && exchange.path.size > 2 && exchange.openRequest === undefined;
  return hasPath ? [...items, { text: key.path, sampleAt: pathAt }] : items;
}
