/** Lays out the lanes: their names, and a line whose colour is the member's term and whose style is its role. */
import { type LaneSegment, type SequenceKind, sampleEvents } from '../../../../view/index.ts';
import type { Primitive } from './primitives.ts';
import { anchorsOnLane, clampedX, FADED, type LaneRow, type LayoutContext, RANK } from './sheet.ts';

/** The distance between two ticks of folded events, px. */
const TICK_PITCH = 3;
/** Folded heartbeats are omitted if they would be closer than this on average, px. */
const MIN_HEARTBEAT_PITCH = 9;

export function layoutLanes(context: LayoutContext): void {
  const { rows, plot, range, live, palette, layers, frame, highlight, scale, fontSize } = context;
  const visible = context.segments.filter(({ from, to }) => from <= range.to && to >= range.from);
  const liveX = clampedX(context, live);
  for (const row of rows) {
    const { y, name, lanes } = row;
    const lane = lanes[0] ?? 0;
    const line = (from: number, to: number) => ({ type: 'line', from: { x: from, y }, to: { x: to, y } }) as const;
    if (highlight?.lane === lane && highlight.at === undefined) {
      layers.bands.push({
        type: 'box',
        ...plot,
        y: y - 0.6 * fontSize,
        height: 1.2 * fontSize,
        colour: palette.foreground,
        alpha: 0.09,
      });
    }
    frame.push({ type: 'text', x: 8, y, text: name, font: 'bold', colour: lane > 0 ? palette.foreground : palette.muted });
    context.occupancy.addLane(y);
    if (lane < 0) layers.lanes.push({ ...line(plot.x, liveX), width: scale, colour: palette.muted });
    else
      layoutSegments(
        context,
        row,
        visible.filter(({ member }) => member === lane),
      );
    if (live < range.to)
      layers.lanes.push({ ...line(liveX + 6, plot.x + plot.width), width: 1.5, dash: [1.5, 6], colour: palette.rule });
    const cone = highlight?.cone;
    if (cone === undefined) continue;
    const from = clampedX(context, Math.max(...lanes.map(cone.pastUntil)));
    const width = clampedX(context, Math.min(...lanes.map(cone.futureFrom))) - from;
    if (width > 0)
      layers.lanes.push({
        type: 'box',
        x: from,
        y: y - 5 * scale,
        width,
        height: 10 * scale,
        colour: palette.background,
        alpha: 0.72,
      });
  }
}

/** The term at the left edge stands beside the lane's name. Every other term, and each role, is written on the lane. */
function layoutSegments(context: LayoutContext, { y, name }: LaneRow, segments: readonly LaneSegment[]): void {
  const { palette, labels, plot, scale } = context;
  let drawnUntil = Number.NEGATIVE_INFINITY;
  let firstTerm = 0;
  for (const segment of segments) {
    const from = clampedX(context, segment.from);
    const to = clampedX(context, segment.to);
    if (to < drawnUntil + 1) continue;
    const { role, term } = segment;
    const colour = role === 'stopped' ? palette.muted : palette.term(term);
    context.layers.lanes.push(...roleLine(role, from, to, y, colour, scale));
    const isFirst = drawnUntil === Number.NEGATIVE_INFINITY && from <= plot.x + 1;
    drawnUntil = to;
    const hasTerm = role !== 'stopped' && term > 0;
    if (isFirst && hasTerm) {
      const text = context.isNarrow ? String(term) : labels.term(term);
      context.frame.push({ type: 'text', x: 14 + context.measure(name, 'bold'), y, text, font: 'plain', colour });
      firstTerm = term;
    }
    if (isFirst && role === 'follower') continue;
    const roleText = labels.role(segment);
    const termText = labels.term(term);
    const withTerm = role === 'follower' ? [termText, String(term)] : [`${roleText} · ${termText}`, roleText, String(term)];
    context.labelRequests.push({
      texts: hasTerm && term !== firstTerm ? withTerm : [roleText],
      // A label must not reach beyond its segment, where it would be untrue.
      anchors: anchorsOnLane(context, y, from, to >= clampedX(context, context.live) ? plot.x + plot.width : to),
      colour,
      font: 'bold',
      rank: role === 'stopped' ? RANK.detail : RANK.term,
    });
  }
}

/** Thick for a leader, plain for a follower, double for a pre-candidate, slotted for a candidate, and dotted while stopped. */
export function roleLine(
  role: LaneSegment['role'],
  from: number,
  to: number,
  y: number,
  colour: string,
  scale: number,
): Primitive[] {
  const line = (width: number, offset = 0, dash?: readonly number[]): Primitive => ({
    type: 'line',
    from: { x: from, y: y + offset * scale },
    to: { x: to, y: y + offset * scale },
    width: width * scale,
    dash: dash?.map((length) => length * scale),
    colour,
  });
  switch (role) {
    case 'leader':
      return [line(6)];
    case 'follower':
      return [line(2)];
    case 'preCandidate':
      return [line(1, -2.5), line(1, 2.5)];
    case 'candidate':
      return [line(1, -2.5), line(1, 2.5), line(4, 0, [4, 3])];
    case 'stopped':
      return [line(1.25, 0, [2, 4])];
  }
}

/** Draws folded kinds as ticks below the sender's lane, and their lost messages as red slashes below those. */
export function layoutTicks(context: LayoutContext, folded: readonly SequenceKind[]): void {
  const { index, range, plot, palette, scale, highlight } = context;
  const slots = Math.ceil(plot.width / TICK_PITCH);
  const add = ({ lanes, y }: LaneRow, kinds: readonly SequenceKind[], isLost: boolean, isHeartbeat: boolean) => {
    const ids = [...sampleEvents(index, range, slots, { kinds, lanes, isLost })].filter(
      (id) => id >= 0 && ((isLost ? index.columns.end : index.columns.at)[id] ?? 0) <= context.live,
    );
    if (ids.length === 0 || (isHeartbeat && ids.length * MIN_HEARTBEAT_PITCH > plot.width)) return;
    const xOf = (id: number) => context.xOf(index.columns.at[id] ?? 0);
    const style = {
      type: 'ticks',
      y: y + (isLost && !isHeartbeat ? 10 : 4) * scale,
      height: (isLost || isHeartbeat ? 4 : 6) * scale,
      slant: isLost ? 3 * scale : 0,
      colour: isLost ? palette.fault : palette.muted,
    } as const;
    const isFaded = (id: number) => highlight?.cone?.includes(id) === false;
    context.layers.arrows.push({ ...style, xs: ids.filter((id) => !isFaded(id)).map(xOf) });
    if (highlight?.cone !== undefined) context.layers.arrows.push({ ...style, xs: ids.filter(isFaded).map(xOf), alpha: FADED });
    if (isHeartbeat) return;
    for (const id of ids) {
      const point = { x: xOf(id), y: style.y + style.height / 2 };
      context.targets.push({ id, from: point, to: point });
    }
  };
  for (const row of context.rows) {
    for (const isLost of [false, true]) {
      if (folded.length > 0) add(row, folded, isLost, false);
      else if (context.filter.hidden.includes('heartbeat')) add(row, ['heartbeat'], isLost, true);
    }
  }
}
