/** Lays out the plain diagram's marks on the lanes: what is on disk, committed or deleted, and what changed a role. */
import type { SequenceEvent, SequenceExchange } from '../../../../view/index.ts';
import { createSegmentLookup, type LaneEvent, SHAPES } from '../layout/marks.ts';
import { boxAround } from '../layout/occupancy.ts';
import { emphasisOf, type LabelAnchor, type LayoutContext, RANK } from '../layout/sheet.ts';
import { isBusy } from './geometry.ts';

export function layoutPlainMarks(context: LayoutContext, exchange: SequenceExchange, events: readonly LaneEvent[]): void {
  const { index, layers, palette, scale, pitch, labels } = context;
  const size = Math.min(0.45 * pitch, (context.isNarrow ? 9 : 11) * scale);
  const segmentAt = createSegmentLookup(context);
  const latestX = new Map<number, number>();
  for (const event of events) {
    const lane = index.columns.from[event.id] ?? 0;
    const y = context.yOf(lane);
    if (event.type === 'fault' || y === undefined) continue;
    const segment = segmentAt(lane, event.at);
    const isSelected = emphasisOf(context, event) === 'selected';
    const texts = isSelected ? labels.event(event) : labels.plain.event(event, exchange);
    const isOwnEntry = event.type === 'append' && segment?.role === 'leader' && exchange.path.has(event.id);
    if (isOwnEntry) requestLabel(context, event, texts, context.xOf(event.at), y, size);
    if (!isSelected && !hasMark(exchange, event, texts)) continue;
    // A mark that would cover the previous one stands beside it.
    const x = Math.max(context.xOf(event.at), (latestX.get(y) ?? Number.NEGATIVE_INFINITY) + size + 1);
    if (x - context.xOf(event.at) > 2.5 * size && texts.length === 0) continue;
    latestX.set(y, x);
    const point = { x, y };
    const term = 'term' in event ? event.term : (segment?.term ?? 0);
    const isFault = ['stop', 'abort', 'truncate'].includes(event.type);
    const colour = isFault ? palette.fault : palette.term(term);
    const isDecision = exchange.counts.has(event.id) && exchange.path.has(event.id);
    layers.marks.push({ type: 'mark', ...point, shape: SHAPES[event.type], size: isDecision ? 1.3 * size : size, colour });
    if (isSelected) layers.labels.push({ type: 'mark', ...point, shape: 'ring', size: 2 * size, colour: palette.foreground });
    context.targets.push({ id: event.id, from: point, to: point });
    context.occupancy.addBox(boxAround(point, size, 0.7 * size));
    if (!isOwnEntry) requestLabel(context, event, texts, x, y, size);
  }
}

/** The outcome of a delayed or repeated message stands where it arrives. */
export function layoutArrivals(context: LayoutContext, { events, outcome }: SequenceExchange): void {
  if (outcome === undefined || outcome.fault === 'lost') return;
  const texts = context.labels.plain.arrival(outcome.outcome);
  for (const event of events) {
    if (event.type !== 'message' || !outcome.messages.some(({ flight }) => flight === event.flight)) continue;
    const y = context.yOf(event.to);
    if (y !== undefined) requestLabel(context, event, texts, context.xOf(event.arrivesAt), y, 11 * context.scale);
  }
}

/** An event without a mark is told by its arrow, or by the style of its lane. */
function hasMark(exchange: SequenceExchange, event: LaneEvent, texts: readonly string[]): boolean {
  const { events, path, phases, repair } = exchange;
  const isAboutEntry = event.type === 'fsync' || event.type === 'commit';
  if (isAboutEntry && repair !== undefined && !repair.members.includes(event.member)) return false;
  if (isAboutEntry && !path.has(event.id) && (isBusy(exchange) || phases.some(({ phase }) => phase === 'leader'))) return false;
  switch (event.type) {
    case 'role':
      return texts.length > 0 || event.role !== 'follower';
    case 'fsync':
      // A hollow square after a filled one would suggest that the entry is no longer committed.
      return !events.some((each) => isCommitOn(each, event.member) && each.index >= event.index && each.id < event.id);
    case 'refusal':
      return !event.refusal.isAnswered;
    case 'append':
    case 'apply':
      return false;
    default:
      return true;
  }
}

function isCommitOn(event: SequenceEvent, member: number): event is SequenceEvent & { readonly index: number } {
  return event.type === 'commit' && event.member === member;
}

function requestLabel(
  context: LayoutContext,
  event: SequenceEvent,
  texts: readonly string[],
  x: number,
  y: number,
  size: number,
): void {
  const { fontSize, palette } = context;
  const isSelected = emphasisOf(context, event) === 'selected';
  const distance = (isSelected ? size : size / 2) + 0.85 * fontSize;
  const anchors = [-distance, distance].flatMap((dy): LabelAnchor[] => [
    { x, y: y + dy, side: 'centre' },
    { x: x + size / 2, y: y + dy, side: 'right' },
    { x: x - size / 2, y: y + dy, side: 'left' },
  ]);
  const isMinor = !isSelected && (event.type === 'append' || event.type === 'refusal');
  context.labelRequests.push({
    texts,
    anchors,
    colour: event.type === 'abort' || event.type === 'truncate' ? palette.fault : palette.foreground,
    font: isMinor ? 'plain' : 'bold',
    rank: isMinor ? RANK.major : isSelected ? RANK.selected : RANK.fault,
    group: (event.type === 'refusal' || event.type === 'message') && !isSelected ? texts[0] : undefined,
    id: event.id,
  });
}
