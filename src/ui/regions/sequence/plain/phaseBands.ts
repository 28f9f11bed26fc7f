/** Lays out the phases as alternating bands, with their names above the lanes. */
import type { ExchangePhase, SequenceExchange } from '../../../../view/index.ts';
import type { LayoutContext } from '../layout/sheet.ts';
import { lineHeightOf } from './geometry.ts';

export function layoutPhases(context: LayoutContext, phases: readonly ExchangePhase[]): void {
  const { plot, palette, frame, layers, labels, measure, fontSize, width, xOf } = context;
  const bands = phases.map(({ from, to }, i) => ({
    left: xOf(from),
    right: i === phases.length - 1 ? plot.x + plot.width : xOf(to),
  }));
  for (const { left, right } of bands.filter((_, i) => i % 2 === 0)) {
    const band = { type: 'box', x: left, width: right - left, colour: palette.foreground, alpha: 0.05 } as const;
    frame.push({ ...band, y: plot.y - lineHeightOf(context), height: lineHeightOf(context) });
    layers.lanes.push({ ...band, y: plot.y, height: plot.height });
  }
  const gap = 0.8 * fontSize;
  const namesOf = (choice: number) => phases.map(({ phase }) => labels.plain.phase(phase)[choice] ?? '');
  const placementOf = (names: readonly string[]) => {
    const widths = names.map((name) => measure(name, 'bold'));
    const xs = spreadApart(
      bands.map(({ left, right }, i) => (left + right - (widths[i] ?? 0)) / 2),
      widths.map((each) => each + gap),
      width + gap - 4,
    );
    // A name that has moved off its band would be read as the name of another.
    const isOverBand = bands.every(
      ({ left, right }, i) => (xs[i] ?? 0) <= right + gap && (xs[i] ?? 0) + (widths[i] ?? 0) >= left - gap,
    );
    return { names, xs, isOverBand };
  };
  const full = placementOf(namesOf(0));
  const { names, xs } = full.isOverBand && (full.xs[0] ?? 0) >= 0 && !context.isNarrow ? full : placementOf(namesOf(1));
  names.forEach((text, i) => {
    const x = xs[i] ?? 0;
    if (x >= 0) frame.push({ type: 'text', x, y: headingY(context), text, font: 'bold', colour: palette.foreground });
  });
}

/** Moves items from their wanted left ends, so that they neither overlap nor pass `limit`. They keep their order. */
function spreadApart(wanted: readonly number[], widths: readonly number[], limit: number): readonly number[] {
  const xs = [...wanted];
  for (let i = 0, free = 0; i < xs.length; i++) {
    xs[i] = Math.max(xs[i] ?? 0, free);
    free = (xs[i] ?? 0) + (widths[i] ?? 0);
  }
  for (let i = xs.length - 1, free = limit; i >= 0; i--) {
    free = Math.min(xs[i] ?? 0, free - (widths[i] ?? 0));
    xs[i] = free;
  }
  return xs;
}

/** The diagram of a repair has its title in place of the phases. */
export function layoutTitle(context: LayoutContext, texts: readonly string[]): void {
  const { plot, frame, palette, measure } = context;
  const text = texts.find((each) => measure(each, 'bold') <= plot.width);
  if (text === undefined) return;
  const x = plot.x + (plot.width - measure(text, 'bold')) / 2;
  frame.push({ type: 'text', x, y: headingY(context), text, font: 'bold', colour: palette.foreground });
}

/** The first line says that the diagram does not show what the headline speaks of. */
export function layoutEarlierNote(context: LayoutContext, subject: NonNullable<SequenceExchange['earlier']>): void {
  const { frame, palette, labels, measure, width, range } = context;
  const text = labels.plain.earlier(subject, range.from).find((each) => measure(each, 'bold') <= width - 16) ?? '';
  const height = lineHeightOf(context);
  frame.push({ type: 'box', x: 0, y: 0, width, height: height - 2, colour: palette.foreground, alpha: 0.1 });
  frame.push({ type: 'text', x: 8, y: height / 2, text, font: 'bold', colour: palette.foreground });
}

function headingY(context: LayoutContext): number {
  return context.plot.y - lineHeightOf(context) / 2 + 1;
}
