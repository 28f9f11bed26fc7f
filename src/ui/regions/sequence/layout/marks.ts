/** Lays out the events that happen on one lane, such as an fsync or a commit. */
import type { Lane, LaneSegment, SequenceEvent } from '../../../../view/index.ts';
import type { ArrowEvent } from './messages.ts';
import { boxAround } from './occupancy.ts';
import type { DiagramPoint, MarkShape } from './primitives.ts';
import { type Emphasis, emphasisOf, FADED, type LabelAnchor, type LayoutContext, RANK, sidesOf } from './sheet.ts';

export type LaneEvent = Exclude<SequenceEvent, ArrowEvent>;

export const SHAPES: Readonly<Record<Exclude<LaneEvent['type'], 'fault'>, MarkShape>> = {
  append: 'append',
  fsync: 'fsync',
  commit: 'commit',
  apply: 'apply',
  truncate: 'truncate',
  snapshot: 'snapshot',
  compact: 'snapshot',
  refusal: 'refusal',
  abort: 'refusal',
  stop: 'cross',
  boot: 'dot',
  role: 'dot',
};

const LABEL_RANKS: Partial<Record<LaneEvent['type'], number>> = {
  truncate: RANK.major,
  snapshot: RANK.major,
  abort: RANK.major,
  refusal: RANK.message,
  commit: RANK.commit,
};

/** Below this scale, px per µs, the marks of one write would merge, and only those in `OVERVIEW_MARKS` are drawn. */
const MIN_SCALE_FOR_ALL_MARKS = 1.2 / 1_000;
const OVERVIEW_MARKS: readonly LaneEvent['type'][] = ['commit', 'truncate', 'snapshot', 'stop', 'boot', 'abort'];

/** Learning the leader needs no mark, because the leader's message is already drawn. */
function isOnlyNewLeader(event: LaneEvent): boolean {
  if (event.type !== 'role') return false;
  const { role, term, vote, leader, previous } = event;
  return leader !== 0 && role === previous?.role && term === previous.term && vote === previous.vote;
}

interface Mark extends DiagramPoint {
  readonly event: LaneEvent;
  readonly emphasis: Emphasis;
  readonly isAtLeader: boolean;
}

/** The appends of one instant on a lane, one for each term, become one event. So do its applies. A selected event stays apart. */
function mergeBatches(context: LayoutContext, events: readonly LaneEvent[]): LaneEvent[] {
  const merged: LaneEvent[] = [];
  for (const event of events) {
    const last = merged.at(-1);
    const isJoined =
      last?.at === event.at &&
      context.index.columns.from[last.id] === context.index.columns.from[event.id] &&
      [last, event].every((each) => emphasisOf(context, each) !== 'selected');
    if (isJoined && last.type === 'append' && event.type === 'append' && event.index === last.index + last.count)
      merged.splice(-1, 1, { ...event, index: last.index, count: last.count + event.count });
    else if (isJoined && last.type === 'apply' && event.type === 'apply') merged.splice(-1, 1, event);
    else merged.push(event);
  }
  return merged;
}

/** A mark that would cover its predecessor on the lane stands beside it, unless that moves it too far from its time. */
export function layoutMarks(context: LayoutContext, events: readonly LaneEvent[]): void {
  const { index, layers, palette, scale, pitch, highlight } = context;
  const size = Math.min(0.45 * pitch, (pitch > 50 && !context.isNarrow ? 12 : 10) * scale);
  const segmentAt = createSegmentLookup(context);
  const isOverview = context.plot.width / (context.range.to - context.range.from) < MIN_SCALE_FOR_ALL_MARKS;
  const maxShift = isOverview ? 0.5 * size : 3.5 * size;
  const marks: Mark[] = [];
  const latestX = new Map<number, number>();
  for (const event of mergeBatches(context, events)) {
    const lane = index.columns.from[event.id] ?? 0;
    const y = context.yOf(lane);
    if (event.type === 'fault' || y === undefined) continue;
    const emphasis = emphasisOf(context, event);
    const isSelected = emphasis === 'selected';
    const isMinor = isOverview ? !OVERVIEW_MARKS.includes(event.type) : isOnlyNewLeader(event);
    const trueX = context.xOf(event.at);
    const besideX = Math.max(trueX, (latestX.get(y) ?? Number.NEGATIVE_INFINITY) + size + 1.5);
    const isCrowded = besideX - trueX > maxShift;
    if ((isMinor || (isCrowded && event.type !== 'stop')) && !isSelected) continue;
    const x = isCrowded ? trueX : besideX;
    latestX.set(y, x);
    const shape = SHAPES[event.type];
    const segment = segmentAt(lane, event.at);
    const term = 'term' in event ? event.term : (segment?.term ?? 0);
    const colour =
      event.type === 'stop' && event.reason !== 'removed' ? palette.fault : lane < 0 ? palette.foreground : palette.term(term);
    const point = { x, y };
    layers.marks.push({ type: 'mark', ...point, shape, size, colour, alpha: emphasis === 'faded' ? FADED : 1 });
    if (isSelected) layers.labels.push({ type: 'mark', ...point, shape: 'ring', size: 2 * size, colour: palette.foreground });
    context.targets.push({ id: event.id, from: point, to: point });
    context.occupancy.addBox(boxAround(point, size, 0.5 * size));
    marks.push({ ...point, event, emphasis, isAtLeader: segment?.role === 'leader' });
  }
  for (const mark of marks) {
    const isLabelled = mark.emphasis === 'normal' ? !isOverview || mark.event.type !== 'commit' : mark.emphasis === 'selected';
    if (isLabelled) requestLabel(context, mark, marks, size);
  }
  const y = context.yOf(highlight?.lane ?? 0);
  if (highlight?.at === undefined || y === undefined || highlight.at < context.range.from || highlight.at > context.range.to)
    return;
  layers.labels.push({ type: 'mark', x: context.xOf(highlight.at), y, shape: 'ring', size: 2 * size, colour: palette.foreground });
}

/** A label extends away from the neighbouring marks, because above one it would be read as that mark's label. */
function requestLabel(
  context: LayoutContext,
  { x, y, event, emphasis, isAtLeader }: Mark,
  marks: readonly Mark[],
  size: number,
): void {
  const { palette, pitch, fontSize } = context;
  const isSelected = emphasis === 'selected';
  const texts = context.labels.event(event);
  const width = context.measure(texts[0] ?? '', 'plain');
  const isFree = (direction: number) =>
    isSelected || !marks.some((other) => other.y === y && direction * (other.x - x) > 0 && direction * (other.x - x) < width);
  const sides = (['right', 'left'] as const).filter((side) => isFree(side === 'right' ? 1 : -1));
  const xOf = (side: LabelAnchor['side'], offset: number) => x + (side === 'right' ? offset : -offset);
  const distance = (isSelected ? size : size / 2) + 0.55 * fontSize;
  const isDecision = event.type === 'commit' && isAtLeader;
  context.labelRequests.push({
    texts,
    // Where the lanes are close, a label that would repeat on each of them is shown once.
    group: pitch > 3.2 * fontSize || isSelected || event.type === 'truncate' ? undefined : texts[0],
    anchors: [
      ...sidesOf(context, y).flatMap((dy) => sides.map((side) => ({ x: xOf(side, -size / 2), y: y + dy * distance, side }))),
      ...sides.map((side) => ({ x: xOf(side, size + 2), y, side, onLaneUntil: Number.POSITIVE_INFINITY })),
    ],
    colour: isSelected || isDecision ? palette.foreground : palette.muted,
    font: isSelected || isDecision ? 'bold' : 'plain',
    rank: isSelected ? RANK.selected : isDecision ? RANK.term : (LABEL_RANKS[event.type] ?? RANK.detail),
    id: event.id,
  });
}

export function createSegmentLookup({ segments, range }: LayoutContext): (lane: Lane, time: number) => LaneSegment | undefined {
  const visible = segments.filter(({ from, to }) => from <= range.to && to >= range.from);
  return (lane, time) => visible.findLast(({ member, from }) => member === lane && from <= time);
}
