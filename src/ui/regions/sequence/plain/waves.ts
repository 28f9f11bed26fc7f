/** Lays out the plain diagram's arrows. A wave is the messages of one kind that say the same, and has one label. */
import type { SequenceExchange } from '../../../../view/index.ts';
import { type Arrow, type ArrowEvent, addLine, arrowOf, glyphSpots, type LineStyle } from '../layout/messages.ts';
import { boxAround } from '../layout/occupancy.ts';
import { anchorsOnLane, type LabelAnchor, type LayoutContext, RANK } from '../layout/sheet.ts';
import { isBusy } from './geometry.ts';

const STRONG_LINE: LineStyle = { width: 2.2, head: 9, alpha: 1 };
const QUIET_LINE: LineStyle = { width: 1, head: 6, alpha: 0.5 };

export function layoutWaves(context: LayoutContext, exchange: SequenceExchange, events: readonly ArrowEvent[]): void {
  const { layers, palette, scale, occupancy } = context;
  const deciding = events.filter(({ id }) => exchange.path.has(id));
  const isStrong = ({ event }: Arrow) => deciding.some((each) => each === event || isCountedBefore(event, each));
  const arrows = events.flatMap((event) => arrowOf(context, event) ?? []);
  const waves = new Map<string, Arrow[]>();
  for (const arrow of arrows.sort((a, b) => Number(isStrong(a)) - Number(isStrong(b)))) {
    addLine(context, arrow, isStrong(arrow) ? STRONG_LINE : QUIET_LINE);
    if (isStrong(arrow)) keepLabelsOff(context, arrow);
    if (arrow.ending === 'lost') {
      layers.marks.push({ type: 'slash', ...arrow.to, size: 11 * scale, colour: palette.fault });
      occupancy.addBox(boxAround(arrow.to, 7 * scale));
    }
    const key = waveOf(exchange, arrow);
    waves.set(key, [...(waves.get(key) ?? []), arrow]);
  }
  connectPath(context, arrows.filter(isStrong));
  // A repair is told by the repaired members' own messages.
  const isRelevant = ({ event }: Arrow) =>
    exchange.repair === undefined
      ? !isBusy(exchange)
      : event.type === 'message' && event.message === 'ack' && exchange.repair.members.includes(event.from);
  const hasOutcome = ({ event }: Arrow) =>
    event.type === 'message' && exchange.outcome?.messages.some(({ flight }) => flight === event.flight);
  for (const [key, wave] of waves) {
    const isImportant = wave.some((arrow) => isStrong(arrow) || hasOutcome(arrow) || arrow.emphasis === 'selected');
    if (isImportant || wave.some(isRelevant)) requestLabel(context, exchange, key, wave, isImportant);
  }
  requestWaitingLabel(context, exchange);
}

/** A strong arrow counts as three lines, so that a label rather crosses a quiet one. */
function keepLabelsOff({ occupancy }: LayoutContext, { from, to }: Arrow): void {
  for (const offset of [-3, 3]) occupancy.addLine({ x: from.x, y: from.y + offset }, { x: to.x, y: to.y + offset });
}

/** Whether a reply counts towards the majority that the `last` one completes. */
function isCountedBefore(reply: ArrowEvent, last: ArrowEvent): boolean {
  if (reply.type !== 'message' || last.type !== 'message' || reply.loss !== undefined) return false;
  const isCounted =
    last.message === 'heartbeatAck' ? last.carriesRead : ['ack', 'voteGranted', 'preVoteGranted'].includes(last.message);
  const isAlike = (['message', 'to', 'term', 'index', 'carriesRead'] as const).every((field) => reply[field] === last[field]);
  return isCounted && isAlike && reply.arrivesAt <= last.arrivesAt;
}

/** Between two strong arrows, the path follows the lane, for example while a member waits for its disk. */
function connectPath({ layers, scale }: LayoutContext, strong: readonly Arrow[]): void {
  for (const { from, colour, event } of strong) {
    const before = strong.findLast((each) => each.to.y === from.y && each.to.x <= from.x && each.event.id < event.id);
    if (before !== undefined && from.x - before.to.x < 40 * scale)
      layers.arrows.push({ type: 'line', from: before.to, to: from, width: STRONG_LINE.width * scale, colour });
  }
}

function waveOf({ parts }: SequenceExchange, { event }: Arrow): string {
  if (event.type !== 'message') return String(event.id);
  const { message, term, index, count, effect, at } = event;
  const isDropped = event.loss?.cause === 'dropped';
  return [parts.findIndex(({ to }) => at <= to), message, term, message === 'commit' ? 0 : index, count, effect, isDropped].join();
}

function requestLabel(
  context: LayoutContext,
  exchange: SequenceExchange,
  group: string,
  wave: readonly Arrow[],
  isImportant: boolean,
): void {
  const { labels, palette } = context;
  const delivered = wave.filter(({ ending }) => ending !== 'lost');
  const labelled = delivered.length > 0 ? delivered : wave;
  const last = labelled.at(-1);
  if (last === undefined) return;
  const { event } = last;
  const names = labels.plain.event(event, exchange);
  const isRefused = event.type === 'request' && event.loss?.cause === 'stopped';
  const texts = delivered.length > 0 ? names : names.map(isRefused ? labels.plain.refused : labels.lost);
  const isClient = event.type !== 'message';
  const usualRank = isImportant ? RANK.term : RANK.major;
  const left = Math.min(...labelled.map(({ from }) => from.x));
  const right = Math.max(...labelled.map(({ to }) => to.x));
  // The label of a narrow wave has to stand beside it.
  const inset = right - left > 8 * context.fontSize ? context.fontSize : -context.fontSize;
  for (const arrow of labelled.toReversed()) {
    context.labelRequests.push({
      texts,
      anchors: isClient ? clientAnchors(context, arrow) : messageAnchors(context, arrow),
      colour: delivered.length > 0 ? arrow.colour : palette.fault,
      font: isClient ? 'bold' : 'plain',
      rank: isClient && isImportant ? RANK.selected : usualRank,
      within: isClient ? undefined : [left + inset, right - inset],
      group,
      id: arrow.event.id,
    });
  }
}

/** A request and its response are named on the client's lane, where they begin and end. */
function clientAnchors({ fontSize }: LayoutContext, { event, from, to }: Arrow): readonly LabelAnchor[] {
  const { x, y } = event.type === 'request' ? from : to;
  return [-0.75, 0.85].flatMap((dy): LabelAnchor[] => [
    { x: x + (dy < 0 ? -0.4 : 0.9) * fontSize, y: y + dy * fontSize, side: 'right' },
    { x: x + (dy < 0 ? 0.4 : -0.9) * fontSize, y: y + dy * fontSize, side: 'left' },
  ]);
}

/** Positions between two lanes that touch the arrow. The flatter it is, the further a text must keep from its middle. */
function messageAnchors(context: LayoutContext, arrow: Arrow): readonly LabelAnchor[] {
  const { from, to } = arrow;
  const gap = 5 + Math.min(3, Math.abs((to.x - from.x) / (to.y - from.y))) * 0.5 * context.fontSize;
  return glyphSpots(context, arrow).flatMap(({ x, y }): LabelAnchor[] => [
    { x: x - gap, y, side: 'left' },
    { x: x + gap, y, side: 'right' },
    { x, y, side: 'centre' },
  ]);
}

function requestWaitingLabel(context: LayoutContext, { openRequest, isUnfolding }: SequenceExchange): void {
  const { plot, labels, palette } = context;
  const y = openRequest?.type === 'request' && !isUnfolding ? context.yOf(-openRequest.client) : undefined;
  if (y === undefined) return;
  const anchors = anchorsOnLane(context, y, plot.x + plot.width / 2, plot.x + plot.width).reverse();
  context.labelRequests.push({
    texts: [labels.plain.noResponse],
    anchors,
    colour: palette.foreground,
    font: 'bold',
    rank: RANK.fault,
  });
}
