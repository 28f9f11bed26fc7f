/** Fits an exchange into the width. Time is to scale within each of its parts, and each pause between them takes a fixed width. */
import { type Lane, type SequenceExchange, type TimeRange, WORKLOAD_CLIENT } from '../../../../view/index.ts';
import type { DiagramInput } from '../layout/primitives.ts';
import { clientCapacity, shareLastRow, stackRows } from '../layout/rows.ts';
import { type DiagramGeometry, NARROW } from '../layout/sheet.ts';

export interface PlainGeometry extends DiagramGeometry {
  /** The time at the right edge. */
  readonly endTime: number;
  /** The middle of each pause, and its duration. */
  readonly pauses: readonly { readonly x: number; readonly duration: number }[];
}

/** A forwarded write takes about this many steps, and an election this many. */
const USUAL_STEPS = { request: 4.8, other: 6 };

/** While an exchange unfolds, its last part has room for the rest, so that the diagram stands still. */
function shownParts({ parts, isUnfolding, openRequest }: SequenceExchange, { index }: DiagramInput): readonly TimeRange[] {
  const last = parts.at(-1);
  if (last === undefined || !isUnfolding) return parts;
  const steps = openRequest === undefined ? USUAL_STEPS.other : USUAL_STEPS.request;
  return parts.with(-1, { from: last.from, to: Math.max(last.to, last.from + steps * index.recording.timing.slowestStep) });
}

export function clientsOf({ events }: SequenceExchange): readonly Lane[] {
  const clients = new Set(events.flatMap((event) => ('client' in event ? event.client : [])));
  return [...clients].sort((a, b) => a - b).map((client) => -client);
}

/** A workload's messages are drawn, but their marks and labels would bury those of the exchange. */
export function isBusy(exchange: SequenceExchange): boolean {
  return clientsOf(exchange).includes(-WORKLOAD_CLIENT);
}

export function lineHeightOf({ fontSize }: DiagramInput): number {
  return fontSize + 8;
}

export function plainGeometry(input: DiagramInput, exchange: SequenceExchange): PlainGeometry {
  const { width, fontSize, measure } = input;
  // The phases have a line above the lanes, and the key has one below. An earlier exchange says so in a line of its own.
  const top = (exchange.earlier === undefined ? 1 : 2) * lineHeightOf(input);
  const available = input.height - top - lineHeightOf(input);
  const clients = clientsOf(exchange);
  const clientRows = shareLastRow(clients, clients, clientCapacity(input, available));
  const { rows, pitch, height } = stackRows(input, clientRows, { top, height: available, margin: 0.15 });
  const left = Math.round(16 + Math.max(...rows.map(({ name }) => measure(name, 'bold'))));
  const plot = { x: left, y: top, width: Math.max(1, width - left - 8), height };

  const parts = shownParts(exchange, input);
  const unit = width < NARROW ? 0.6 * fontSize : fontSize;
  // An exchange that begins with a fault or a repair has room to show what held before.
  const lead = exchange.events[0]?.type === 'fault' && !exchange.events[0].isHarmful ? 6 * unit : unit;
  const start = plot.x + lead;
  const pauseWidth = Math.min(5 * unit, plot.width / (3 * parts.length));
  const scaledWidth = plot.width - lead - 3 * unit - (parts.length - 1) * pauseWidth;
  // A part with slow messages gets no more room than a usual election, so that it does not squeeze the others.
  const weights = parts.map(({ from, to }) => Math.min(to - from, USUAL_STEPS.other * input.index.recording.timing.slowestStep));
  const pxPerWeight = scaledWidth / Math.max(1, sumOf(weights));
  const knots = parts.flatMap(({ from, to }, i) => {
    const x = start + i * pauseWidth + sumOf(weights.slice(0, i)) * pxPerWeight;
    return [
      { time: from, x },
      { time: to, x: x + (weights[i] ?? 0) * pxPerWeight },
    ];
  });

  /** After the last part, time goes on at the same scale, so a slow message leaves the plot. */
  function xOf(time: number): number {
    const after = knots.findIndex((knot) => knot.time >= time);
    const next = knots.at(after);
    const previous = after === 0 ? undefined : knots.at(after - 1);
    if (next === undefined || previous === undefined) return time === next?.time ? next.x : plot.x;
    if (next.time === previous.time) return plot.x + plot.width;
    return previous.x + ((time - previous.time) / (next.time - previous.time)) * (next.x - previous.x);
  }

  const pauses = parts.slice(1).map(({ from }, i) => ({ x: xOf(from) - pauseWidth / 2, duration: from - (parts[i]?.to ?? 0) }));
  const { from = 0, to = 0 } = parts.at(-1) ?? {};
  const timePerPx = (to - from) / Math.max(1, xOf(to) - xOf(from));
  const endTime = to + Math.max(1, (plot.x + plot.width - xOf(to)) * timePerPx);
  return { plot, rows, pitch, xOf, pauses, endTime };
}

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, each) => sum + each, 0);
}
