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

  layoutKey(context, widestGap(taken, width, 2 * fontSize), y);
}

/** @param margin is kept from everything that is taken */
function widestGap(taken: readonly Extent[], width: number, margin: number): Extent {
  const sorted = taken.toSorted((a, b) => a.left - b.left);
  const gaps = [...sorted, undefined].map((next, i) => ({
    left: (sorted[i - 1]?.right ?? 0) + margin,
    right: next === undefined ? width - 8 : next.left - margin,
  }));
  return gaps.reduce((widest, gap) => (gap.right - gap.left > widest.right - widest.left ? gap : widest));
}

/** The key stays in one piece, so that no duration is read as one of its items. */
function layoutKey(context: LayoutContext, room: Extent, y: number): void {
  const { frame, palette, measure, fontSize } = context;
  const widthOf = (items: readonly KeyItem[]) =>
    items.reduce((sum, { text }) => sum + 2.5 * fontSize + measure(text, 'plain'), -fontSize);
  const items = keyItems(context).filter((_, i, all) => widthOf(all.slice(0, i + 1)) <= room.right - room.left);
  let x = (room.left + room.right - widthOf(items)) / 2;
  for (const item of items) {
    frame.push(item.sampleAt(x + 0.55 * fontSize, y));
    frame.push({ type: 'text', x: x + 1.5 * fontSize, y, text: item.text, font: 'plain', colour: palette.muted });
    x += widthOf([item]) + fontSize;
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
