/** Lays out messages, requests and responses: an arrow from lane to lane with a glyph, or a slash where it was lost. */
import type { SequenceEvent } from '../../../../view/index.ts';
import { boxAround } from './occupancy.ts';
import type { DiagramPoint, GlyphKind } from './primitives.ts';
import { type Emphasis, emphasisOf, FADED, type LayoutContext, RANK } from './sheet.ts';

export type ArrowEvent = Extract<SequenceEvent, { readonly type: 'message' | 'request' | 'response' }>;

export function isTransfer(event: SequenceEvent): event is ArrowEvent {
  return event.type === 'message' || event.type === 'request' || event.type === 'response';
}

export interface Arrow {
  readonly event: ArrowEvent;
  readonly emphasis: Emphasis;
  readonly colour: string;
  /** The visible part. */
  readonly from: DiagramPoint;
  readonly to: DiagramPoint;
  /** `open`: it leaves the plot, or is still in flight at live time. */
  readonly ending: 'arrived' | 'lost' | 'open';
  /** The px between its sending and its arrival. */
  readonly run: number;
}

/** Below this run, the arrows of a burst merge, and a glyph could not be attributed to one of them. */
const MIN_RUN_FOR_GLYPH = 7;
const RESPONSES: readonly GlyphKind[] = ['ack', 'heartbeatAck', 'preVoteGranted', 'voteGranted', 'readIndexAnswer', 'commit'];

export interface LineStyle {
  readonly width: number;
  readonly head: number;
  readonly alpha: number;
}

const USUAL_LINE: LineStyle = { width: 1.4, head: 7, alpha: 1 };
const MINOR_LINE: LineStyle = { width: 0.9, head: 7, alpha: 0.7 };
const SELECTED_LINE: LineStyle = { width: 2.5, head: 10, alpha: 1 };

export function layoutMessages(sheet: LayoutContext, events: readonly ArrowEvent[]): void {
  const drawn = new Set<string>();
  const arrows = events.flatMap((event) => {
    const arrow = arrowOf(sheet, event);
    if (arrow === undefined) return [];
    const key = `${Math.round(arrow.from.x)} ${arrow.from.y} ${Math.round(arrow.to.x)} ${arrow.to.y} ${arrow.emphasis}`;
    if (!drawn.has(key)) addLine(sheet, arrow, RESPONSES.includes(glyphOf(event)) ? MINOR_LINE : USUAL_LINE);
    drawn.add(key);
    return arrow;
  });
  const priority = ({ emphasis, ending }: Arrow) => (emphasis === 'selected' ? 2 : ending === 'lost' ? 1 : 0);
  const deliveredGroups = new Set(
    arrows.flatMap(({ event, ending }) => (event.type === 'message' && ending !== 'lost' ? groupOf(event) : [])),
  );
  for (const arrow of arrows.sort((a, b) => priority(b) - priority(a))) addGlyph(sheet, arrow, deliveredGroups);
}

export function arrowOf(sheet: LayoutContext, event: ArrowEvent): Arrow | undefined {
  const { index, plot, pitch, palette, live } = sheet;
  const fromY = sheet.yOf(index.columns.from[event.id] ?? 0);
  const toY = sheet.yOf(index.columns.to[event.id] ?? 0);
  if (fromY === undefined || toY === undefined) return undefined;
  const loss = event.type === 'response' || (event.loss?.at ?? 0) > live ? undefined : event.loss;
  const isHeld = loss === undefined && !Number.isFinite(event.arrivesAt);
  const endsAt = loss?.at ?? (isHeld ? live : event.arrivesAt);
  let endY = toY;
  if (isHeld || (loss !== undefined && loss.cause !== 'stopped')) {
    // It ends between two lanes, so that it does not seem to reach a member. One to a stopped member ends on that lane.
    const gaps = Math.round(Math.abs(toY - fromY) / pitch);
    const crossedGaps = Math.min(gaps - 1, Math.floor((gaps * (endsAt - event.at)) / (event.arrivesAt - event.at)));
    endY = fromY + Math.sign(toY - fromY) * (crossedGaps + 0.5) * pitch;
  }
  const fromX = sheet.xOf(event.at);
  const endX = sheet.xOf(endsAt);
  const left = Math.max(fromX, plot.x);
  const right = Math.min(endX, plot.x + plot.width, sheet.xOf(live));
  if (right < left) return undefined;
  const pointAt = (x: number) => ({ x, y: fromY + ((x - fromX) / (endX - fromX)) * (endY - fromY) });
  const emphasis = emphasisOf(sheet, event);
  return {
    event,
    emphasis,
    colour: event.type === 'message' ? palette.term(event.term) : palette.foreground,
    from: left === fromX ? { x: fromX, y: fromY } : pointAt(left),
    to: right === endX ? { x: endX, y: endY } : pointAt(right),
    ending: right < endX || isHeld ? 'open' : loss === undefined ? 'arrived' : 'lost',
    run: sheet.xOf(isHeld ? live : event.arrivesAt) - fromX,
  };
}

export function addLine(
  { layers, occupancy, targets, palette, scale, live }: LayoutContext,
  { event, emphasis, colour, from, to, ending, run }: Arrow,
  unselected: LineStyle,
): void {
  const isSelected = emphasis === 'selected';
  const isLost = event.type !== 'response' && event.loss !== undefined && event.loss.at <= live;
  const { width, head, alpha } = isSelected ? SELECTED_LINE : unselected;
  // The head stops short of the lane's middle, where a mark or a leader's thick line would hide it.
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const fraction = ending === 'arrived' && length > 12 * scale ? 1 - (5 * scale) / length : 1;
  layers.arrows.push({
    type: 'line',
    from,
    to: { x: from.x + fraction * (to.x - from.x), y: from.y + fraction * (to.y - from.y) },
    colour: isSelected ? palette.foreground : colour,
    width: width * scale,
    dash: isLost ? [4 * scale, 3 * scale] : undefined,
    head: ending === 'arrived' && (run >= MIN_RUN_FOR_GLYPH || event.type !== 'message') ? head * scale : undefined,
    alpha: emphasis === 'faded' ? FADED : alpha,
  });
  if (emphasis !== 'faded') occupancy.addLine(from, to);
  targets.push({ id: event.id, from, to });
}

/** @param deliveredGroups the groups that have a delivered message, whose label names the lost ones too */
function addGlyph(sheet: LayoutContext, arrow: Arrow, deliveredGroups: ReadonlySet<string>): void {
  const { event, emphasis, colour, ending, to, run } = arrow;
  const { layers, occupancy, palette, pitch, scale, fontSize } = sheet;
  const size = Math.min(23, Math.max(11, Math.min(0.56 * pitch, (sheet.isNarrow ? 15 : 19) * scale)));
  const isFaded = emphasis === 'faded';
  const isClient = event.type !== 'message';
  const hasSpace = !isFaded && (isClient || emphasis === 'selected' || run >= MIN_RUN_FOR_GLYPH);
  const spots = !hasSpace ? [] : ending === 'lost' ? [to] : glyphSpots(sheet, arrow);
  const spot = spots.find((point) => Number.isFinite(occupancy.costOf(boxAround(point, 0.7 * size))));
  const kind = glyphOf(event);
  if (spot !== undefined) {
    occupancy.addBox(boxAround(spot, 0.9 * size));
    layers.marks.push({ type: 'glyph', ...spot, kind, size, count: event.type === 'message' ? event.count : 0, colour });
    sheet.targets.push({ id: event.id, from: spot, to: spot });
  }
  if (ending === 'lost') {
    layers.marks.push({ type: 'slash', ...to, size: spot ? size : 0.6 * size, colour: palette.fault, alpha: isFaded ? FADED : 1 });
  }
  const labelPoint = spot ?? (emphasis === 'selected' ? spots[0] : undefined);
  if (labelPoint === undefined) return;
  const gap = 0.45 * size + 4;
  const offsets = pitch > 3.5 * fontSize ? [0, -0.9 * fontSize, 0.9 * fontSize] : [0];
  const isDetail = RESPONSES.includes(kind) || event.type === 'response';
  const isLabelledByGroup =
    ending === 'lost' && emphasis !== 'selected' && event.type === 'message' && deliveredGroups.has(groupOf(event));
  const texts = isLabelledByGroup ? [] : sheet.labels.event(event);
  const textColour = isDetail && emphasis !== 'selected' ? palette.muted : palette.foreground;
  function rank(): number {
    if (emphasis === 'selected') return RANK.selected;
    if (isDetail) return RANK.detail;
    if (isLabelledByGroup) return RANK.commit;
    return isClient ? RANK.major : RANK.message;
  }
  sheet.labelRequests.push({
    texts: ending === 'lost' ? [...texts.map(sheet.labels.lost), sheet.labels.lost('')] : texts,
    anchors: offsets.flatMap((dy) => {
      const y = labelPoint.y + dy;
      const lane = sheet.rows.some((row) => row.y === y) && { onLaneUntil: Number.POSITIVE_INFINITY };
      return [
        { x: labelPoint.x + gap, y, side: 'right', ...lane } as const,
        { x: labelPoint.x - gap, y, side: 'left', ...lane } as const,
      ];
    }),
    colour: ending === 'lost' ? palette.fault : textColour,
    font: emphasis === 'selected' ? 'bold' : 'plain',
    rank: rank(),
    group: event.type === 'message' && emphasis !== 'selected' ? `${groupOf(event)} ${ending === 'lost'}` : undefined,
    id: event.id,
  });
}

/** The messages of a broadcast share a label, and so do equal acknowledgements and votes. */
function groupOf({ message, from, to, at, term, index, count, effect }: Extract<ArrowEvent, { readonly type: 'message' }>): string {
  const isReply = message === 'ack' || message === 'voteGranted' || message === 'preVoteGranted';
  return `${message} ${effect} ${index} ${count} ${isReply ? `${to} ${term}` : `${from} ${at}`}`;
}

/** The points of an arrow midway between two lanes, the nearest to the receiver first, and then some others. */
export function glyphSpots({ rows, pitch }: LayoutContext, { from, to }: Arrow): DiagramPoint[] {
  const at = (fraction: number) => ({ x: from.x + fraction * (to.x - from.x), y: from.y + fraction * (to.y - from.y) });
  const fractionsAt = (offset: number) =>
    rows
      .map(({ y }) => (y + offset * pitch - from.y) / (to.y - from.y))
      .filter((fraction) => fraction > 0 && fraction < 1)
      .sort((a, b) => b - a);
  const fractions = (pitch > 50 ? [0.5, 0.28, 0.72] : [0.5]).flatMap(fractionsAt);
  return (fractions.length > 0 ? fractions : [0.5]).map(at);
}

function glyphOf(event: ArrowEvent): GlyphKind {
  if (event.type === 'request') return 'request';
  if (event.type === 'response') return event.outcome === 'stream' ? 'watch' : event.outcome === 'error' ? 'error' : 'answer';
  return event.message === 'heartbeat' && event.carriesRead ? 'readHeartbeat' : event.message;
}
