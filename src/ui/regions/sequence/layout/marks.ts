/** Lays out the events that happen on one lane, such as an fsync or a commit, and the faults. */
import { faultBandsIn, firstIdAfter, type Lane, type SequenceEvent } from '../../../../view/index.ts';
import type { Transfer } from './messages.ts';
import { boxAround } from './occupancy.ts';
import type { MarkShape } from './primitives.ts';
import { clampedX, emphasisOf, FADED, type LabelAnchor, RANK, type Sheet, sidesOf } from './sheet.ts';

type LaneEvent = Exclude<SequenceEvent, Transfer>;

const SHAPES: Readonly<Record<Exclude<LaneEvent['type'], 'fault'>, MarkShape>> = {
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
  truncate: RANK.client,
  snapshot: RANK.client,
  abort: RANK.client,
  refusal: RANK.message,
  commit: RANK.commit,
};

/** Below this scale, px per µs, the marks of one write would merge, and only those in `OVERVIEW_MARKS` are drawn. */
const MIN_SCALE_FOR_ALL_MARKS = 1.2 / 1_000;
const OVERVIEW_MARKS: readonly LaneEvent['type'][] = ['commit', 'truncate', 'snapshot', 'stop', 'boot', 'abort'];

/** A member that only learns who leads needs no mark: the arrow that tells it is there. */
function isOnlyNewLeader(event: LaneEvent): boolean {
  if (event.type !== 'role') return false;
  const { role, term, vote, leader, previous } = event;
  return leader !== 0 && role === previous?.role && term === previous.term && vote === previous.vote;
}

/** A mark that would cover its predecessor on the lane stands beside it, unless that moves it too far from its time. */
export function layoutMarks(sheet: Sheet, events: readonly LaneEvent[]): void {
  const { index, layers, palette, scale, pitch, fontSize, highlight } = sheet;
  const size = Math.min(0.45 * pitch, (pitch > 50 && !sheet.isNarrow ? 12 : 10) * scale);
  const termAt = createTermLookup(sheet);
  const isOverview = sheet.plot.width / (sheet.range.to - sheet.range.from) < MIN_SCALE_FOR_ALL_MARKS;
  const maxShift = isOverview ? 0.5 * size : 3.5 * size;
  const latestX = new Map<number, number>();
  for (const event of events) {
    const lane = index.columns.from[event.id] ?? 0;
    const y = sheet.yOf(lane);
    if (event.type === 'fault' || y === undefined) continue;
    const emphasis = emphasisOf(sheet, event);
    const isSelected = emphasis === 'selected';
    const isMinor = isOverview ? !OVERVIEW_MARKS.includes(event.type) : isOnlyNewLeader(event);
    const trueX = sheet.xOf(event.at);
    const besideX = Math.max(trueX, (latestX.get(y) ?? Number.NEGATIVE_INFINITY) + size + 1.5);
    const isCrowded = besideX - trueX > maxShift;
    if ((isMinor || (isCrowded && event.type !== 'stop')) && !isSelected) continue;
    const x = isCrowded ? trueX : besideX;
    latestX.set(y, x);
    const shape = SHAPES[event.type];
    const term = 'term' in event ? event.term : termAt(lane, event.at);
    const colour =
      event.type === 'stop' && event.reason !== 'removed' ? palette.fault : lane < 0 ? palette.ink : palette.term(term);
    const point = { x, y };
    layers.marks.push({ type: 'mark', ...point, shape, size, colour, alpha: emphasis === 'faded' ? FADED : 1 });
    if (isSelected) layers.labels.push({ type: 'mark', ...point, shape: 'ring', size: 2 * size, colour: palette.ink });
    sheet.targets.push({ id: event.id, from: point, to: point });
    if (emphasis === 'faded') continue;
    sheet.occupancy.addBox(boxAround(point, size, 0.5 * size));
    const distance = (isSelected ? size : size / 2) + 0.55 * fontSize;
    const texts = isOverview && !isSelected && event.type === 'commit' ? [] : sheet.labels.event(event);
    sheet.labelRequests.push({
      texts,
      // Where the lanes are close, a label that would repeat on each of them is shown once.
      group: pitch > 3.2 * fontSize || isSelected || event.type === 'truncate' ? undefined : texts[0],
      anchors: sidesOf(sheet, y).flatMap((side): LabelAnchor[] => [
        { x: x - size / 2, y: y + side * distance, side: 'right' },
        { x: x + size / 2, y: y + side * distance, side: 'left' },
      ]),
      colour: isSelected ? palette.ink : palette.muted,
      font: isSelected ? 'bold' : 'plain',
      rank: isSelected ? RANK.selected : (LABEL_RANKS[event.type] ?? RANK.detail),
      id: event.id,
    });
  }
  const y = sheet.yOf(highlight?.lane ?? 0);
  if (highlight?.at === undefined || y === undefined || highlight.at < sheet.range.from || highlight.at > sheet.range.to) return;
  layers.labels.push({ type: 'mark', x: sheet.xOf(highlight.at), y, shape: 'ring', size: 2 * size, colour: palette.ink });
}

function createTermLookup({ segments, range }: Sheet): (lane: Lane, time: number) => number {
  const visible = segments.filter(({ from, to }) => from <= range.to && to >= range.from);
  return (lane, time) => visible.findLast(({ member, from }) => member === lane && from <= time)?.term ?? 0;
}

/** A lasting fault is a band over the lanes that it affects. Its start, and every other fault or repair, is a vertical line. */
export function layoutFaults(sheet: Sheet, events: readonly LaneEvent[]): void {
  const { index, range, plot, pitch, palette, layers, fontSize, scale } = sheet;
  if (sheet.filter.hidden.includes('fault')) return;
  const anchorsAt = (x: number, ys: readonly number[]) =>
    ys.flatMap((y): LabelAnchor[] => [
      { x: x + 5, y, side: 'right' },
      { x: x - 5, y, side: 'left' },
    ]);
  const gaps = [plot.y + 0.55 * fontSize, ...sheet.rows.slice(1).map(({ y }) => y - pitch / 2)];
  const lastId = firstIdAfter(index, range.to);
  const bandIds = new Set<number>();
  const drawn = new Set<string>();
  for (const { id, from, to, members, description } of faultBandsIn(index, range)) {
    const x = clampedX(sheet, from);
    const width = Math.max(1, clampedX(sheet, Math.min(to, sheet.live)) - x);
    const key = `${Math.round(x)} ${Math.round(width)} ${members}`;
    if (id >= lastId || drawn.has(key)) continue;
    drawn.add(key);
    bandIds.add(id);
    const ys = members.flatMap((member) => sheet.yOf(member) ?? []);
    for (const y of ys)
      layers.bands.push({ type: 'box', x, y: y - pitch / 2, width, height: pitch, colour: palette.fault, alpha: 0.09 });
    const offset = Math.max(0.8 * fontSize, pitch / 2 - 0.7 * fontSize);
    const labelYs = ys.flatMap((y) => [y - offset, y + offset]);
    const anchors = labelYs.map((y): LabelAnchor => ({ x: Math.max(x, plot.x) + 8, y, side: 'right' }));
    sheet.labelRequests.push({
      texts: sheet.labels.action(description),
      anchors,
      colour: palette.fault,
      font: 'bold',
      rank: RANK.fault,
      id,
    });
  }
  for (const event of events) {
    if (event.type !== 'fault') continue;
    const x = sheet.xOf(event.at);
    const colour = event.isHarmful ? palette.fault : palette.muted;
    const [from, to] = [
      { x, y: plot.y },
      { x, y: plot.y + plot.height },
    ];
    const width = (emphasisOf(sheet, event) === 'selected' ? 3 : 1.25) * scale;
    layers.bands.push({ type: 'line', from, to, width, colour, dash: event.isHarmful ? undefined : [5, 3] });
    sheet.targets.push({ id: event.id, from, to });
    if (bandIds.has(event.id)) continue;
    const texts = sheet.labels.action(event.description);
    sheet.labelRequests.push({ texts, anchors: anchorsAt(x, gaps), colour, font: 'bold', rank: RANK.fault, id: event.id });
  }
}
